/* Ways to start processes. Action numbers depend on how tightly their number is bounded. */
chan c = [0] of { byte };
byte n, i;
proctype P(chan to) { to!1; n++ }
proctype Q(chan from) { end: do :: from?_ -> assert(n < 1) od }
init {
  int k;
#if CASE == 1
  atomic { run Q(c); for (i : 1 .. 3) { run P(c) } }
#elif CASE == 2
  run Q(c); run P(c); run P(c); do :: k++ od
#elif CASE == 3
  do :: k++ :: break od; atomic { run Q(c); run P(c); run P(c) }
#elif CASE == 4
  if :: i == 1 -> run Q(c) :: else fi; i = 2; run Q(c); run P(c); run P(c)
#else
  if :: run Q(c) :: skip fi; if :: run P(c) :: skip fi; run P(c); run Q(c)
#endif
}
