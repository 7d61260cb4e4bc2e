// rule: An unsigned variable has the declared number of bits.
// cairn: verified 3 2
// note: keeps its width
// spin: 3 3 1
hidden unsigned b : 2;
init { d_step { b = 3; b++; assert(b == 0) } }
