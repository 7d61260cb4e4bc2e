#define N 2
#define Node 0 .. N - 1
byte g;
byte a[N] = 1;
chan bag = [2] unordered of { byte, byte };
mtype = { ask, tell }; chan box[N] = [2] unordered of { mtype, byte };
active [N] proctype P() {
  byte x; byte v = _pid; 
  end: do
  :: each (i5 : Node where i5 == _pid) { box[i5]??<ask, eval(x)> }
  :: any (i6 : Node where i6 < 0) g == 1 -> d_step { a[i6] = (a[(i6 + 1) % N]); each (i7 : 0 .. 1) { g = 1 - g }; x = (count (i8 : Node where a[_pid] != 1) { a[i8] } < 2) }
  :: any (i9 : Node) bag!1 + 256, i9
  od
}
ltl f { forall (i10 : 0 .. 1) { (g != i10) } }

