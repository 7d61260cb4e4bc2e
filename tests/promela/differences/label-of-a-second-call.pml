// rule: A label belongs to its call of an inline.
// cairn: verified 7 6
// spin: refused
byte x;
inline count() { skip; L: x++ }
active proctype P() { L: x++; count(); count() }
