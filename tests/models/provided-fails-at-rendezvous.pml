// expect: violated model-error
// also: cc
// The clause fails in one interleaving only, while its process waits for a rendezvous.
chan c = [0] of { bit };
byte i, j;
active proctype Waiter() provided (4 / (2 - i - j)) { end: c?_ }
active proctype A() { i = 1; i = 0 }
active proctype B() { j = 1; j = 0 }
