/* A backup takes over when it has heard no heartbeat of the primary for T ticks (docs/tasks/patterns.md#deadlines).
 *
 * cairn test: --expect verified
 *          The backup takes over after a crash, and only then.
 * cairn test: -D T=3 --claim no_false_alarm --expect violated
 *          A heartbeat and the backup's timer may be due at the same tick.
 * cairn test: --claim none --reachable '!crashed && left[BEAT] == 1' --expect verified
 *          Time passes while the primary is alive.
 * Try:     cairn check models/heartbeat.pml --vary T=1..5 --vary-all */
#ifndef T
#define T 4
#endif

/* The timers: until the next heartbeat, until the backup takes over, and until a message must have arrived. */
#define BEAT 0
#define WATCH 1
#define DELIVERY 2
#define Timer BEAT .. DELIVERY
byte left[3];
#define START(t, ticks) left[t] = ticks
#define EXPIRED(t) (left[t] == 0)
#define COUNT_DOWN(t) left[t] = (left[t] > 0 -> left[t] - 1 : 0)

/* A step has to happen before the next tick. */
#define DUE ((!crashed && EXPIRED(BEAT)) || (len(net) > 0 && EXPIRED(DELIVERY)))

mtype = { beat };
chan net = [2] of { mtype };
bool crashed, took_over;

active proctype primary() {
  do
  :: atomic { EXPIRED(BEAT) -> net!beat; START(DELIVERY, 1); START(BEAT, 2) }
  :: crashed = true; break
  od
}

active proctype backup() {
  START(WATCH, T);
  do
  :: atomic { net?beat -> START(WATCH, T) }
  :: EXPIRED(WATCH) -> took_over = true; break
  od
}

active proctype clock() {
end:
  do
  :: atomic {
       !DUE && exists (t : Timer) { !EXPIRED(t) } ->
       each (t : Timer) { COUNT_DOWN(t) }
     }
  od
}

ltl no_false_alarm { [] (took_over -> crashed) }
ltl takes_over { [] (crashed -> <> took_over) }
