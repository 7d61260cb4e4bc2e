/* A leader announces one epoch after another, and a follower checks each.
 *
 * cairn test: --expect verified
 *          The epochs wrap around after LAST.
 * Try:     cairn check models/epochs.pml -D LAST=1000000000 --time 2
 *          reaches the limit, and the profile names the variable that is to blame. */
#ifndef LAST
#define LAST 3
#endif

int epoch;
bool is_announced;
chan news = [1] of { int };

active proctype Leader() {
  do
  :: !is_announced -> epoch = (epoch + 1) % (LAST + 1); is_announced = true; news ! epoch
  od
}

active proctype Follower() {
  int heard;
  do
  :: news ? heard -> assert(heard == epoch); is_announced = false
  od
}

/* The last epoch comes again and again:
 * cairn test: --ltl '[] <> (epoch == LAST)' */
