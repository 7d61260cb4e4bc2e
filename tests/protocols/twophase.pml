/* Two-phase commit. A message that was sent stays available for ever, so it is a flag.
 * With BUG, the coordinator commits on the first vote. */
#ifndef N
#define N 3
#endif
#define Site 0 .. N-1
mtype = { BUSY, READY, COMMIT, ABORT };
mtype site[N] = BUSY, decision = BUSY;
bool vote[N], heard[N];

active [N] proctype participant() {
  do
  :: d_step { site[_pid] == BUSY -> site[_pid] = READY; vote[_pid] = true }
  :: d_step { site[_pid] == BUSY -> site[_pid] = ABORT }
  :: d_step { decision != BUSY -> site[_pid] = decision }
  od
}
active proctype coordinator() {
  do
  :: any (s : Site) d_step { decision == BUSY && vote[s] -> heard[s] = true }
#ifdef BUG
  :: d_step { decision == BUSY && exists (s : Site) { heard[s] } -> decision = COMMIT }
#else
  :: d_step { decision == BUSY && forall (s : Site) { heard[s] } -> decision = COMMIT }
#endif
  :: d_step { decision == BUSY -> decision = ABORT }
  od
}

let some(x) = exists (s : Site) { site[s] == x };
ltl consistent { [] !(some(COMMIT) && some(ABORT)) }
