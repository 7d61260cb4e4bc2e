/* With i fixed to 3, the guard compares a[3] with 8, a value that is nowhere in its text. */
byte a[4], i = 3, v = 8;
bit t;
active proctype A() { if :: a[i] == i + 5 -> assert(false) :: t = 1 fi }
active proctype B() { byte k; k = v; a[3] = k }
active proctype C() { end: false; i = 0; v = 1 }
active proctype D() { byte n; end: do :: n < 200 -> n++ od }
