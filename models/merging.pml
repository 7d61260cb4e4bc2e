/* A lift that starts on any of three floors, and then moves up and down.
 * It is the automaton with which Holzmann explains statement merging. A test and the move behind
 * it become one step, and half of the states vanish.
 *
 * cairn test: --expect verified
 * Try:     --plan none, with and without --reduce merge */
#ifdef GLOBAL
byte floor;
#endif

active proctype Lift() {
#ifndef GLOBAL
  byte floor;
#endif
  select (floor : 0 .. 2);
  do
  :: floor != 2 -> floor++
  :: floor != 0 -> floor--
  od
}

/* The lift stays in the shaft, and keeps passing the middle floor:
 * cairn test: --invariant 'Lift:floor <= 2' --ltl '[] <> (Lift:floor == 1)' */
