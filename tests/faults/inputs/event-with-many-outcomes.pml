/* The atomic sequence has 2^40 outcomes. The assertion keeps them from being sliced away. */
byte a[40];
active proctype Chooser() { byte i; atomic { for (i : 0 .. 39) { if :: a[i] = 1 :: a[i] = 2 fi } } }
active [2] proctype Loop() { byte n; do :: n++; assert(a[n % 40] < 3) od }
