// rule: P@L means the label of the process itself, if it has one.
// cairn: violated assertion 9 9
// cairn --spin: verified 11 12
// spin: 11 13 0
byte x;
inline count() { skip; L: x++ }
active proctype P() { count(); L: x++ }
active proctype Q() { end: atomic { P@L -> assert(x == 0) } }
