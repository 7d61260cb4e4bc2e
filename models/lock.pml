/* A spin lock, for the tutorial (docs/start/tutorial.md).
 *
 * cairn test: --expect violated
 *          Both users find the lock free, and both go in.
 * cairn test: -D FIXED --expect verified
 *          The lock is tested and taken in one step. */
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
