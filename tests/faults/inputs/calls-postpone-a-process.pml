/* Every cycle of calls passes a state in which only a removal is possible. Other must still get its turn. */
active proctype Other() { byte x; x = 1; assert(x == 0) }
proctype Called(chan back) { back!0 }
init {
  chan back = [0] of { bit };
  do :: run Called(back); back?0 od
}
