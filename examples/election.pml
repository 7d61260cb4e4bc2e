/* The model of election.c. The first node to get the lock leads, and the others follow it. */
#define NODES 3
#define NONE 255

byte leader = NONE;

active [NODES] proctype node() {
  printf("node %d starts\n", _pid);
  if
  :: atomic { leader == NONE -> leader = _pid; printf("node %d leads\n", _pid) }
  :: atomic { leader != NONE -> printf("node %d follows %d\n", _pid, leader) }
  fi
}
