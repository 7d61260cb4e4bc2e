/* A server lends a resource to one client at a time, for TERM ticks (docs/tasks/patterns.md#timers).
 *
 * cairn test: --expect verified
 *          Two clients never hold the lease at once, however long the system runs.
 * cairn test: -D LATE --expect violated
 *          The client starts its timer only when the grant arrives.
 * Try:     cairn check models/lease.pml -D CLOCK --max-states 20000
 *          A clock that counts up never repeats a state, and the profile names it.
 * cairn test: -D LATE -D CLOCK -D LAST=4 --no-deadlock --expect verified
 * cairn test: -D LATE -D CLOCK -D LAST=5 --no-deadlock --expect violated
 *          A clock that stops too early hides the bug. Try a larger MARGIN with it.
 * cairn test: -D CAPACITY=1 --expect violated
 * cairn test: -D CAPACITY=3 --invariant 'len(net) < 3' --expect verified
 *          A channel that is too short causes a false deadlock. Two messages are enough.
 * cairn test: --ltl '[] <> granted[0]' --fairness weak --expect verified
 * cairn test: -D ANY --ltl '[] <> granted[0]' --fairness strong --expect violated
 *          A server that may choose any request can ignore a client forever, even under fairness.
 * cairn test: --reachable 'HOLDS(0)' --reachable 'HOLDS(1)' --expect verified
 *          A grant can arrive in time, so the assertion does not hold for a trivial reason. */
#ifndef TERM
#define TERM 3
#endif
#ifndef MARGIN
#define MARGIN 2
#endif
#ifndef CAPACITY
#define CAPACITY 2
#endif
#ifndef LAST
#define LAST 1000000000
#endif

/* Timers 0 and 1 belong to the clients, and timer 2 to the server. */
#define SERVER 2
#define Timer 0 .. SERVER

#ifdef CLOCK
int now, deadline[3];
#define START(t, ticks) deadline[t] = now + ticks
#define EXPIRED(t) (now >= deadline[t])
#else
byte left[3];
#define START(t, ticks) left[t] = ticks
#define EXPIRED(t) (left[t] == 0)
#define COUNT_DOWN(t) left[t] = (left[t] > 0 -> left[t] - 1 : 0)
#endif

#define HOLDS(c) (granted[c] && !EXPIRED(c))

mtype = { request, grant };
chan net = [CAPACITY] of { mtype, byte }; /* the second field is the number of a client */
bool granted[2];

active [2] proctype client() {
  do
  :: atomic { net!request, _pid; START(_pid, TERM) };
     net??grant, eval(_pid);
#ifdef LATE
     START(_pid, TERM);
#endif
     granted[_pid] = true;
     assert(count (c in client) { HOLDS(c) } <= 1);
     EXPIRED(_pid) -> granted[_pid] = false
  od
}

active proctype server() {
  byte who;
  do
  :: EXPIRED(SERVER) ->
#ifdef ANY
     if
     :: any (c in client) net??request, c -> who = c
     fi;
#else
     net??request, who; /* the oldest request */
#endif
     START(SERVER, TERM + MARGIN);
     net!grant, who
  od
}

#ifdef CLOCK
active proctype clock() {
  do
  :: atomic { now < LAST -> now++ }
  od
}
#else
active proctype clock() {
end:
  do
  :: atomic {
       exists (t : Timer) { !EXPIRED(t) } ->
       each (t : Timer) { COUNT_DOWN(t) }
     }
  od
}
#endif
