/* The slot of a large process, after CASE has started small ones that may end or start others. */
byte n;
proctype Leaf() { skip }
proctype Parent() { run Leaf() }
proctype Stays() { end: false }
proctype Large() { short table[600]; table[n] = 1; assert(_pid != PID) }
init {
#if CASE == 1
  run Leaf(); run Stays(); run Parent(); run Large(); run Leaf(); run Leaf()
#elif CASE == 2 /* it needs the first slot beyond the initial layout */
  atomic { do :: n < 8 -> run Stays(); n++ :: else -> break od; run Large() }
  end: do :: _nr_pr == 99 -> run Leaf() od
#endif
}
