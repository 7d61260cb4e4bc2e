// rule: The arguments of an inline replace its parameters in all of its text.
// asks: --property safety --keep-going --allow-c
// cairn: verified 4 3
// cairn --spin: violated assertion 4 3
// spin: 4 4 1
// note: Spin leaves embedded C
inline set(v) { c_code { now.v = 1; } }
byte v, w;
active proctype P() { set(w); assert(v == 0 && w < 2) }
