// rule: An else waits until no other option is executable, also at the start of an escape.
// cairn: verified 3 2
// cairn --spin: violated assertion 4 4
// spin: 4 5 1
// note: this else waits
byte x;
active proctype P() { { x = 1; x = 2 } unless { if :: x == 0 :: else -> assert(false) fi } }
