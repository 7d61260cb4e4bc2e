// rule: A process in front of a block is at the labels of its first statement, also if that is a loop.
// cairn: verified 1 0
// cairn --spin: violated invalid-end-state 1 0
// spin: 1 1 1
// note: only after a round
byte x;
inline serve() { end: do :: x == 1 -> x = 0 od }
active proctype P() { serve() }
