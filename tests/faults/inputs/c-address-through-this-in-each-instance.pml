c_state "int *p" "Local A"
active [2] proctype A() { int x; c_code { PA->p = &(((P0 *)_this)->x); }; c_code { *PA->p = ((P0 *)_this)->_pid + 1; }; assert(x == _pid+1) }
