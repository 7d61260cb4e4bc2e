#ifndef N
#define N 2
#endif
active [N] proctype P() { skip }
