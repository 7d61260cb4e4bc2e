/* The checkpoints of this name are from release 1.2.0, which took -D N=3 and left out accept labels. */
#define N 2
byte a, b;
init {
  do :: a < 40 -> a++ :: b < 40 -> b++ :: a + b == 40 * N -> break od;
#ifdef STUCK
accept: do :: skip od
#else
accept: skip
#endif
}
