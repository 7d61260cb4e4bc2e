/* Has slips that a check refuses. The trail and the checkpoints of this name are older than that. */
#ifndef USERS
#define USERS 2
#endif
mtype = { idle, busy };
let millis(days) = days * 24 * 3600 * 1000;
chan q = [1] of { byte };
byte level, n;
int lease;
active proctype logger() { byte level; lease = millis(30); for (n : idle .. busy) { skip } }
active [USERS] proctype user() {
  do
  :: d_step { n < 40 -> n++ }
  :: n == 40 -> break
  od;
cs: assert(0 <= level <= 3 && q[0] != 7 && !user[1 - _pid]@cs && n < LIMIT)
}
ltl answered { [] n > 0 -> <> n == 40 }
