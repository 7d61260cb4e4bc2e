// rule: P@L holds at the label of each call of an inline.
// cairn: violated assertion 14 17
// cairn --spin: verified 14 16
// spin: 14 17 0
// note: only the first
byte x;
inline count() { skip; L: x++ }
active proctype P() { count(); count() }
active proctype Q() { end: atomic { P@L -> assert(x == 0) } }
