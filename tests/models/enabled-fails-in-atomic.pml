// expect: violated model-error
// also: cc
// Only enabled() evaluates the guard of Q while the index is out of range.
byte a[2], i;
active proctype Q() { end: a[i] }
active proctype P() { atomic { i = 2; enabled(0) || i; i = 0 } }
