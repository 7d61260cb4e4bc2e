/* C clients ask for sets of R resources, which are bit masks. A client may give back a part or all at any
 * time. Nothing is fair, so only `exclusive` holds. */
#ifndef C
#define C 3
#endif
#ifndef R
#define R 2
#endif
#define Client 0 .. C-1
#define Resource 0 .. R-1
#define Bundle 1 .. (1 << R) - 1
byte wants[C], holds[C];

let within(s, t) = (s & ~t) == 0;
let free(s) = forall (c : Client) { (holds[c] & s) == 0 };

active [C] proctype client() {
  do
  :: any (s : Bundle) d_step { wants[_pid] == 0 && holds[_pid] == 0 -> wants[_pid] = s }
  :: any (s : Bundle) d_step { within(s, holds[_pid]) -> holds[_pid] = holds[_pid] & ~s }
  :: d_step { holds[_pid] != 0 -> holds[_pid] = 0 }
  od
}
active proctype allocator() {
  do
  :: any (c : Client) any (s : Bundle)
     d_step { within(s, wants[c]) && free(s) -> holds[c] = holds[c] | s; wants[c] = wants[c] & ~s }
  od
}

ltl exclusive { [] forall (c : Client, d : c+1 .. C-1) { (holds[c] & holds[d]) == 0 } }
ltl returns { forall (c : Client) { [] (wants[c] == 0 -> <> (holds[c] == 0)) } }
ltl obtains { forall (c : Client, r : Resource) { [] (within(1 << r, wants[c]) -> <> within(1 << r, holds[c])) } }
ltl content { forall (c : Client) { [] <> (wants[c] == 0) } }
