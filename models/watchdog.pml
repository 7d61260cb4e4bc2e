/* A supervisor restarts a service that has been idle for LIMIT ticks (docs/background/search.md).
 *
 * cairn test: --expect verified
 *          A service that is at work is never restarted.
 * Try:     cairn check models/watchdog.pml -D LIMIT=1000000000
 *          The timer is only compared with constants, so the proof needs a few ranges of it.
 *          With -D HASTY, the service begins its work before it resets the timer:
 * cairn test: -D HASTY --expect violated */
#ifndef LIMIT
#define LIMIT 5
#endif

int idle;
bool works;

active proctype Service() {
  do
#ifdef HASTY
  :: works = true; idle = 0; works = false
#else
  :: atomic { works = true; idle = 0 }; works = false
#endif
  od
}

active proctype Supervisor() {
  do
  :: atomic { !works && idle < LIMIT -> idle++ }
  :: atomic { idle == LIMIT -> assert(!works); idle = 0 }
  od
}

/* The service can work, and the timer can expire but never overshoots:
 * cairn test: --reachable works --reachable 'idle == LIMIT' --invariant 'idle <= LIMIT' */
