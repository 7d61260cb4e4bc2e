#undef N
#define N 2
active [N] proctype P() { skip }
