/* Symmetric processes and values under stated fairness, with a quantified formula. */
#define User 0 .. 3
chan line = [4] of { byte };
bool queued[4];
byte owner = 255, note, last;
active [4] proctype user() {
  do
  :: d_step { !queued[_pid] && owner != _pid -> queued[_pid] = true; line!_pid }
  :: fair d_step { owner == 255 && line?[eval(_pid)] -> line?_; queued[_pid] = false; owner = _pid }
  :: any (v : 1 .. 3) d_step { owner == _pid && note != v -> last = note; note = v; assert(last != note) }
  :: fair d_step { owner == _pid -> owner = 255 }
  od
}
ltl served { forall (i : User) { [] (queued[i] -> <> (owner == i)) } }
ltl waits { forall (i : User) { [] (queued[i] -> (queued[i] W owner == i)) } }
