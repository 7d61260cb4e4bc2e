/* A voter may crash and restart, and must still vote only once (docs/tasks/patterns.md#crashes).
 *
 * cairn test: --expect verified
 *          The vote is on disk before it is sent.
 * cairn test: -D HASTY --expect violated
 *          The voter answers first, crashes, and votes again.
 * cairn test: -D HASTY -D CRASHES=0 --expect verified
 *          Without a crash, the order makes no difference.
 * cairn test: --reachable 'votes == 1 && voter:crashes == CRASHES' --expect verified */
#ifndef CRASHES
#define CRASHES 2
#endif

mtype = { yes, no };
chan requests = [2] of { byte }; /* the number of a candidate */
chan answers[2] = [1] of { mtype };
byte votes;

active [2] proctype candidate() {
  requests!_pid;
end: /* a crash may lose the request */
  if
  :: answers[_pid]?yes -> votes++; assert(votes == 1)
  :: answers[_pid]?no
  fi
}

inline may_crash() {
  if
  :: crashes < CRASHES -> crashes++; who = 0; goto restart
  :: skip
  fi
}

active proctype voter() {
  bool voted, on_disk;
  byte who, crashes;
restart:
  voted = on_disk;
end:
  do
  :: requests?who ->
     if
     :: voted -> answers[who]!no
     :: else ->
        voted = true;
#ifdef HASTY
        answers[who]!yes; may_crash(); on_disk = true
#else
        on_disk = true; may_crash(); answers[who]!yes
#endif
     fi
  :: crashes < CRASHES -> crashes++; who = 0; goto restart
  od
}
