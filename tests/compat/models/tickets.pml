/* Two clerks hand out tickets, but not always in order. With RACE, both can give the same one. */
byte next;
let issued = next;
active [2] proctype clerk() {
  byte mine;
end: do
#ifdef RACE
  :: d_step { next < 4 -> mine = next };
     d_step { printf("DEBUG clerk %d\n", _pid); next = mine + 1; printf("ticket %d\n", mine); mine = 0 }
#else
  :: d_step { next < 4 -> mine = next; next++ }; d_step { printf("ticket %d\n", mine); mine = 0 }
#endif
  od
}
