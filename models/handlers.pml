/* Each of N nodes tells all others its number, and keeps the largest that it hears
 * (docs/tasks/patterns.md#atomic-handlers).
 *
 * cairn test: --expect verified
 * cairn test: -D STEPWISE --expect verified
 *          Without atomic, the verdict is the same, but there are many more states.
 * cairn test: -D N=2 -D SHARED --expect verified
 * cairn test: -D N=2 -D SHARED -D STEPWISE --expect violated
 *          If the nodes count in shared memory, an atomic handler hides their race. */
#ifndef N
#define N 3
#endif

chan inbox[N] = [N - 1] of { byte };
byte finished, total;

inline handle() {
  if
  :: number > largest -> largest = number
  :: else
  fi;
#ifdef SHARED
  number = total; total = number + 1;
#endif
  heard++;
  number = 0 /* so that the old value does not tell states apart */
}

inline broadcast() {
  for (i : 0 .. N - 1) {
    if
    :: i != _pid -> inbox[i]!_pid
    :: else
    fi
  }
}

active [N] proctype node() {
  byte i, number, heard, largest = _pid;
#ifdef STEPWISE
  broadcast();
#else
  atomic { broadcast() };
#endif
  do
#ifdef STEPWISE
  :: inbox[_pid]?number -> handle()
#else
  :: atomic { inbox[_pid]?number -> handle() }
#endif
  :: heard == N - 1 -> break
  od;
  assert(largest == N - 1);
  finished++;
#ifdef SHARED
  assert(finished < N || total == N * (N - 1))
#endif
}
