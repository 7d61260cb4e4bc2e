/* The specification of a transaction, which twophase.pml refines (docs/tasks/refinement.md).
 * The order of the names in the mtype does not matter.
 * cairn test: --expect verified */
#ifndef N
#define N 3
#endif
mtype = { ABORT, COMMIT, BUSY, READY };
show mtype site[N] = BUSY;
let some(x) = exists (s : 0 .. N-1) { site[s] == x };
active [N] proctype participant() {
end: do
  :: d_step { site[_pid] == BUSY -> site[_pid] = READY }
  :: d_step { site[_pid] == READY && !some(BUSY) && !some(ABORT) -> site[_pid] = COMMIT }
  :: d_step { (site[_pid] == BUSY || site[_pid] == READY) && !some(COMMIT) -> site[_pid] = ABORT }
  od
}
