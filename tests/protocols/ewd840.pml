/* Termination detection on a ring with a token and instant messages (Dijkstra, Feijen and van Gasteren).
 * With BUG, a node that passes the token stays dirty. */
#ifndef N
#define N 3
#endif
#define Node 0 .. N-1
bool busy[N], dirty[N], tainted = true;
byte holder;

initially {
  each (i : Node) { if :: any (b : 0 .. 1, d : 0 .. 1) busy[i] = b; dirty[i] = d fi };
  if :: any (i : Node) holder = i fi
}
active [N] proctype node() {
end: do
  :: any (j : Node where j != _pid) d_step { busy[_pid] -> busy[j] = true; dirty[_pid] = dirty[_pid] || j > _pid }
  :: d_step { busy[_pid] -> busy[_pid] = false }
  od
}
active proctype token() {
end: do
  :: d_step { holder == 0 && (tainted || dirty[0]) -> holder = N-1; tainted = false; dirty[0] = false }
  :: d_step { holder > 0 && (!busy[holder] || dirty[holder] || tainted) ->
       tainted = tainted || dirty[holder];
#ifndef BUG
       dirty[holder] = false;
#endif
       holder-- }
  od
}

let quiet = forall (i : Node) { !busy[i] };
let announced = holder == 0 && !tainted && !dirty[0] && !busy[0];
ltl sound { [] (announced -> quiet) }
ltl inductive { [] (tainted || forall (i : Node where i > holder) { !busy[i] } || exists (i : Node where i <= holder) { dirty[i] }) }
ltl noticed { [] (quiet -> <> announced) }
