/* Long makes steps inside sequences omit the rest. The step at which P blocks must not: the
   assertion fails only if Q reads h before P resumes. */
#define R4(s) s; s; s; s
#define R1024(s) R4(R4(R4(R4(R4(s)))))
bit g, h, waits;
active proctype Long() { end: false; atomic { R1024(skip) } }
active proctype Q() { bit x; waits; g = 1; x = h; assert(x) }
active proctype P() { atomic { waits = 1; g; skip; h = 1 } }
