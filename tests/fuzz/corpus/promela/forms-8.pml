#define N 2
#define Node 0 .. N - 1
byte a[N] = 0;
bool m[N][N];
chan bag = [2] unordered of { byte, byte };
chan link[N][N] = [1] of { byte };
active [N] proctype P() {
  byte x; 
  if
  :: any (i3 : 1 .. 1 where m[_pid][_pid] == 0) m[(_pid + 1) % N][_pid] = 1 - m[_pid][_pid]
  :: each (i4 : Node) { bag!1, i4 }
  :: any (i5 : Node where i5 < 0) link[i5][i5]!x
  fi;
  if
  :: d_step { each (i6 : Node where i6 != _pid) { a[(i6 + 1) % N] = (exists (i7 : Node) { m[(i7 + 1) % N][i7] == 0 }) }; a[_pid] = x }
  :: any (i9 : Node) bag!x, _pid
  fi
}

