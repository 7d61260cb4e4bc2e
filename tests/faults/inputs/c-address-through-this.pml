c_state "int *p" "Local A"
active proctype A() {
  int x;
  c_code { PA->p = &(((P0 *)_this)->x); };
  c_code { *PA->p = 1; };
  assert(x == 0)
}
