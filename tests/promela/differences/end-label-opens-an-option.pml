// rule: A label marks the location before its statement, and never the one after it.
// cairn: violated invalid-end-state 2 1
// cairn --spin: verified 2 1
// spin: 2 2 0
// note: applies this label
// mends: it reports the label as placed incorrectly
byte x;
active proctype P() { if :: end: x == 0 -> x == 1 fi }
