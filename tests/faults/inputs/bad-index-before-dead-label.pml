byte a[1], i = 1;
active proctype P() { end: do :: i == 0 od; dead: skip }
init { assert(!P[a[i]]@dead) }
