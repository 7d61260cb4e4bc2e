/* An element of `a` can fail by its index, or by holding no channel. */
chan q = [1] of { byte };
chan a[2];
byte i;
short n;
active proctype P() {
  a[0] = q;
  a[i]!1;
  do
  :: n < 300 -> n++
#if CASE == 1
  :: n == 3 -> i = 1; a[i]!2
#elif CASE == 2
  :: n == 3 -> i = 2; a[i]!2
#endif
  od
}
#if CASE == 3
never { do :: assert(n != 3) od }
#endif
