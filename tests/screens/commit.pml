/* Two-phase commit with a coordinator and seven participants.
   -D HASTY decides before the last vote, -D DEAF stops reading votes after a refusal,
   and -D FORGETFUL never tells the last participant. */
#ifndef N
#define N 7
#endif

mtype = { prepare, yes, no, commit, abort };
chan to_participant[N] = [1] of { mtype };
chan votes = [1] of { mtype };
mtype outcome[N], decision;
byte refusals, finished;

active [N] proctype participant() {
  to_participant[_pid]?prepare;
  if
  :: votes!yes
  :: _pid < 2 -> refusals++; votes!no
  fi;
  atomic {
    to_participant[_pid]?outcome[_pid];
    assert(outcome[_pid] == abort || refusals == 0);
    finished++
  }
}

active proctype coordinator() {
  byte i, counted;
  mtype vote, choice = commit;
  atomic { for (i : 0 .. N - 1) { to_participant[i]!prepare } };
  do
  :: atomic { counted < N -> votes?vote; counted++ };
     if
     :: vote == no -> choice = abort
#ifdef DEAF
        ; break
#endif
     :: else
     fi
#ifdef HASTY
  :: counted == N - 1 -> break
#endif
  :: counted == N -> break
  od;
  decision = choice;
  atomic {
    for (i : 0 .. N - 1) {
#ifdef FORGETFUL
      if :: i == N - 1 -> break :: else fi;
#endif
      to_participant[i]!decision
    }
  }
}

ltl agreement { [] !(outcome[0] == commit && outcome[1] == abort) }
ltl validity { [] (decision == commit -> refusals == 0) }
ltl decides { <> (decision != 0) }
ltl terminates { <> (finished == N) }
