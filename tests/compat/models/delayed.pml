/* Store buffering, with a step between the store and the load whose meaning depends on the memory model. */
inline fence() { skip }
bit flag[2];
byte lock, inside;

active [2] proctype P() {
  byte old;
  flag[_pid] = 1;
#if CASE == 1
  fence();
#elif CASE == 2
  atomic { old = lock; lock = 1 };
#elif CASE == 3
  atomic { if :: lock == 9 -> lock = 1 :: else fi };
#elif CASE == 4
  atomic { old = lock; lock = (old == 9 -> 1 : old) };
#endif
  if
  :: !flag[1 - _pid] -> inside++; assert(inside == 1)
  :: else
  fi
}

active [2] proctype Idler() { skip; skip; skip }
