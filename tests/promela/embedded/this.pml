// The forms of Spin's model extractor: the running process, a mutex and a join.
int lock, owner;
active [2] proctype P() {
  byte n;
  atomic { c_expr { spin_mutex_free(&now.lock) }; c_code { spin_mutex_lock(&now.lock); } };
  c_code { now.owner = ((P0 *)_this)->_pid; ((P0 *)_this)->n = 3; };
  assert(owner == _pid && n == 3);
  c_code { spin_mutex_unlock(&now.lock); }
}
proctype Q() { short m = 5; c_code { ((P1 *) _this )->m += ((P0 *)_this)->_pid; }; assert(m == 5 + _pid) }
init { pid q; c_code { spin_mutex_init(&now.owner, 0); }; q = run Q(); c_expr { spin_join(Pinit->q, 0) }; assert(_nr_pr == 3) }
