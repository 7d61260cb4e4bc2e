/* A spin lock, for the tutorial (docs/guide/tutorial.md).
 *
 * Run:     cairn check models/lock.pml
 * Expect:  violated: both users find the lock free, and both go in.
 * Try:     cairn check models/lock.pml -D FIXED
 *          tests and takes the lock in one step: verified. */
bool busy;
byte inside;

active [2] proctype user() {
  do
  :: skip;
#ifdef FIXED
waits: atomic { !busy -> busy = true };
#else
waits: !busy -> busy = true;
#endif
works: inside++;
     assert(inside == 1);
     inside--;
     busy = false
  od
}
