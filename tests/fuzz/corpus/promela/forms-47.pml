// replicated
#define N 2
#define Node 0 .. N - 1
byte g;
byte o;
chan bag = [2] unordered of { byte, byte };
chan link[N][N] = [1] of { byte };
let ok(p) = o != p;
active [N] proctype P() {
  byte x; byte v = _pid; 
  if
  :: d_step { each (i2 : 0 .. 1 where link[v][_pid]?[i2]) { x = 0 }; if :: nfull(link[_pid][_pid]) -> link[_pid][_pid]!x :: full(link[_pid][_pid]) fi; g = (count (i3 : Node) { o != i3 } + 18) % 2 }
  :: any (i4 : 1 .. 0) d_step { link[_pid][_pid]??_; each (i5 : Node where g) { g = i4 }; g = (count (i6 : 0 .. 1) { o != v } + 18) % 2 }
  :: any (i7 : Node) bag!!x, _pid
  fi;
  end: if
  :: any (i8 : Node, i9 : 1 .. 1 where i9 != 1) bag!!x + 256, i8
  :: any (i10 : Node where i10 == _pid) bag!!1, i10
  fi
}

