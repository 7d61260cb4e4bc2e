active [2] proctype P() { skip; cs: d_step { skip; assert(P[0]@cs + P[1]@cs <= 1) }; skip }
