/* One event of Counter takes billions of steps. */
int x;
active proctype Loop() { byte n; do :: n++ od }
active proctype Counter() { atomic { do :: x++ od } }
