/* The event with y == 1 comes after 2^40 paths. With LAST there is no partial order reduction. */
byte y, a, b;
active proctype P() {
  byte i;
  do
  :: atomic {
       skip;
       if :: y = 1 :: y = 2 fi;
       do :: i < 40 -> if :: skip :: skip fi; i++ :: else -> i = 0; break od
     }
  od
}
active proctype Q() {
  do
#ifdef LAST
  :: _last < 2 -> a = (a + 1) % 12
#else
  :: a = (a + 1) % 12
#endif
  :: b = (b + 1) % 12
  od
}
ltl bounded { [] (a < 12) }
ltl low { [] (y != 1 || a + b < 3) }
ltl late { [] (a + b < 22) }
ltl small { [] (b < 12) }
