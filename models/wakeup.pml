/* A lost wake-up. The worker says that it will sleep, looks for work once more, and sleeps. The
 * producer publishes work, and wakes the worker if that has said so.
 *
 * Each stores one variable and then loads the other. If both stores are delayed, neither sees the
 * other's, and the worker sleeps forever. Define FENCED to put a fence after both stores.
 *
 * cairn test: --expect verified
 * cairn test: --memory-model tso --expect violated
 * cairn test: --memory-model tso -D FENCED --expect verified
 * cairn test: --memory-model ra -D FENCED --expect verified
 */
inline fence() { skip }

bool work, sleeping;
chan alarm = [1] of { bit }; /* the kernel's semaphore */

active proctype worker() {
  sleeping = true;
#ifdef FENCED
  fence();
#endif
  if
  :: work
  :: else -> alarm ? 1
  fi;
  assert(work)
}

active proctype producer() {
  work = true;
#ifdef FENCED
  fence();
#endif
  if
  :: sleeping -> alarm ! 1
  :: else
  fi
}
