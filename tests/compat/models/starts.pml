/* 8,192 initial states, of which one fails. With -D BLOCKS, a condition is false in another. */
bool b[13];
byte n;
initially {
  each (i : 0 .. 12) { if :: b[i] = true :: skip fi };
#ifdef BLOCKS
  exists (i : 0 .. 12) { b[i] }
#endif
}
active proctype P() { n = count (i : 0 .. 12) { b[i] }; assert(!(n == 3 && b[2] && b[7] && b[11])) }
