// expect: violated model-error
// also: cc
// The clause fails in one interleaving only, while its process waits for a timeout.
bit open[2] = 1;
byte i, j;
active proctype Waiter() provided (open[i + j]) { timeout }
active proctype A() { i = 1; i = 0 }
active proctype B() { j = 1; j = 0 }
