/* The first `each` is empty, so the option begins with the wait for g, and `else` is taken. */
#define N 0
bit g;
active proctype P() {
  if
  :: each (k : 1 .. N) { g }; each (i : 0 .. 1 where i != _pid) { g }
  :: else -> assert(false)
  fi
}
