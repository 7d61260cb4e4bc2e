typedef T { bit a };
chan c = [256] of { T };
proctype P(chan q) { T t; for (t in q) { skip }; assert(false) }
init { T t; do :: len(c) < 256 -> c!t :: else -> break od; run P(c) }
