/* The priority only orders the set-up. */
byte rounds, done;
init priority 2 { rounds = 5 }
active [3] proctype worker() {
  byte k;
  do :: k < rounds -> k++ :: else -> break od;
  done++;
#ifdef BAD
  assert(done < 3)
#endif
}
