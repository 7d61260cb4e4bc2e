/* Peterson's lock, which needs a fence on real processors.
 *
 * A thread raises its flag and gives the turn away, and then reads the other's flag. With a store
 * buffer, that load can run before the stores arrive, so both threads see the other flag down.
 * Define FENCED to put a fence between the stores and the load.
 *
 * cairn test: --expect verified
 * cairn test: --memory-model tso --expect violated
 * cairn test: --memory-model tso -D FENCED --expect verified
 * cairn test: --memory-model pso -D FENCED --expect violated
 */
inline fence() { skip }

bool flag[2];
byte turn;
byte inside; /* only for the assertion */

active [2] proctype thread() {
  do
  :: flag[_pid] = true;
     turn = 1 - _pid;
#ifdef FENCED
     fence();
#endif
     !flag[1 - _pid] || turn == _pid;
     inside++;
     assert(inside == 1);
     inside--;
     flag[_pid] = false
  od
}
