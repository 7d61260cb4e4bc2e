/* A token goes round three lossy links, while a clock ticks. */
byte at, tried = 9, passed = 9, clock;
active proctype ring() {
  do
  :: d_step { tried = at; passed = 9 }
  :: d_step { tried = at; passed = at; at = (at + 1) % 3 }
  :: d_step { tried = at; passed = 9; clock = (clock + 1) % 40 }
  od
}
#define FAIR(i) ([] <> (tried == i) -> [] <> (passed == i))
ltl goes_round { (FAIR(0) && FAIR(1) && FAIR(2)) -> [] <> (at == 2) }
ltl stuck { (FAIR(0) && FAIR(2)) -> [] <> (at == 2) }
