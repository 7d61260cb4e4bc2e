/* A lock server takes a request only while the lock is free (docs/tasks/patterns.md#guarded-receives).
 *
 * cairn test: --expect verified
 * cairn test: -D EAGER --expect violated
 *          The server commits to a receive before there is a message, and then misses its shutdown.
 * cairn test: -D FIFO --expect violated
 *          A request that has to wait blocks the release behind it. */
mtype = { acquire, release, stop };
chan inbox = [3] of { mtype, byte }; /* the second field is the number of a client */
chan granted[2] = [1] of { bit };
byte finished;

active [2] proctype client() {
  inbox!acquire, _pid;
  granted[_pid]?_;
  inbox!release, _pid;
  finished++
}

active proctype operator() {
  finished == 2 -> inbox!stop, 0
}

active proctype server() {
  bool busy;
  byte who;
  do
#if defined(EAGER)
  :: !busy -> inbox??acquire, who; busy = true; granted[who]!1
#elif defined(FIFO)
  :: atomic { !busy && inbox?[acquire, _] -> inbox?acquire, who };
     busy = true; granted[who]!1
#else
  :: atomic { !busy && inbox??[acquire, _] -> inbox??acquire, who };
     busy = true; granted[who]!1
#endif
#ifdef FIFO
  :: inbox?release, _ -> busy = false
#else
  :: inbox??release, _ -> busy = false
#endif
  :: inbox?stop, _ -> break
  od
}
