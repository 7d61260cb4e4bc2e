/* Leader election in a one-way ring of N stations (Peterson; Dolev, Klawe and Rodeh; 1982).
 *
 * Every station starts as a candidate and stands for its own number. In each round a candidate
 * learns the numbers of the two candidates before it. If the nearer of these is the largest of
 * the three, the candidate stands for that number from then on. Otherwise it only relays messages.
 * A candidate that hears its own number is the last one, and announces the result.
 * Option: -D N=STATIONS.
 *
 * cairn test: --expect verified
 * Try:     -D N=6 --plan none, with and without --reduce por */
#ifndef N
#define N 4
#endif

mtype = {nearer, farther, elected};
chan link[N] = [N + 1] of {mtype, byte};

active [N] proctype Station() {
  chan in = link[_pid], out = link[(_pid + 1) % N];
  byte mine = _pid + 1, near, far;
  xr in;
  xs out;

  do
  :: out!nearer(mine);
     in?nearer(near);
     if
     :: near == mine -> out!elected(mine); in?elected(near); goto done
     :: else -> out!farther(near)
     fi;
     in?farther(far);
     if
     :: near > mine && near > far -> mine = near
     :: else -> break
     fi
  od;

  do
  :: in?nearer(near) -> out!nearer(near)
  :: in?farther(far) -> out!farther(far)
  :: in?elected(near) -> out!elected(near); break
  od;
done:
  assert(near == N)
}

/* The election ends:
 * cairn test: --ltl '<> Station[0]@done' */
