/* Counters that start anywhere. Only the first must rise, and any may fall back. */
byte c[2], clock;
initially { each (i : 0 .. 1) { select (c[i] : 0 .. 1) } }
active proctype P() {
end: do
  :: fair d_step { c[0] < 9 -> c[0]++ }
  :: d_step { c[1] < 9 -> c[1]++ }
  :: d_step { c[1] == 9 -> c[1] = 0; clock = (clock + 1) % 5 }
  od
}
ltl first { <> (c[0] == 9) }
ltl second { <> (c[1] == 9) }
ltl rises { [] forall (i : 0 .. 1) { c[i] >= old(c[i]) } }
ltl first_rises { [] (c[0] >= old(c[0])) }
