// rule: A goto takes the label of its own process or call.
// cairn: verified 9 8
// cairn --spin: violated assertion 6 5
// note: take another label
// spin: 6 6 1
byte n;
inline count() { skip; L: n++ }
active proctype P() { L: n++; if :: n == 1 -> goto L :: else fi; count(); assert(n == 3) }
