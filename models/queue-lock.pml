/* A queue lock, whose users differ only in their ids (docs/background/search.md). Each one waits for
 * the user that came before it.
 *
 * cairn test: --expect verified
 *          The plan line names the permutations of the users, so only one of up to 24
 *          similar states is stored.
 * cairn test: -D ORDERED --expect verified
 *          This counts the times that a user waits for one with a higher id. The plan line then says
 *          which statement makes the users differ. */
#ifndef USERS
#define USERS 4
#endif
#define NOBODY 255

byte tail = NOBODY;             /* the user that came last */
byte successor[USERS] = NOBODY;
bool blocked[USERS];
byte inside;
bit parity;

active [USERS] proctype user() {
  byte predecessor;
  do
  :: atomic { predecessor = tail; tail = _pid };
     if
     :: predecessor == NOBODY
     :: else ->
#ifdef ORDERED
        if :: predecessor > _pid -> parity = 1 - parity :: else fi;
        assert(parity <= 1);
#endif
        blocked[_pid] = true;
        successor[predecessor] = _pid;
        !blocked[_pid]
     fi;
     inside++;
     assert(inside == 1);
     inside--;
     if
     :: atomic { tail == _pid -> tail = NOBODY }
     :: successor[_pid] != NOBODY ->
        blocked[successor[_pid]] = false;
        successor[_pid] = NOBODY
     fi
  od
}

/* No user waits forever:
 * cairn test: -D USERS=3 --ltl 'forall (u in user) { [] (blocked[u] -> <> !blocked[u]) }' --fairness weak */
