#define N 3
#define Node 0 .. N - 1
byte a[N] = 1;
bool m[N][N] = { 1, 0, 0, 1 };
let ok(p) = exists (i1 : Node) { a[i1] != 1 };
let fine(p) = count (i2 : Node where m[p][p]) { ok((i2 + 1) % N) } >= 1;
initially { byte x; select (x : 0 .. 1); if :: any (i3 : 0 .. 1, i4 : Node) a[i4] = (sum (i5 : 0 .. 1 where i5 < 0) { m[(i4 + 1) % N][i4] - x } + 18) % 2 :: else fi; a[1] = x }
active proctype Q() { a[0] = 1 - m[2][0]; end: false }
active [N] proctype P() {
  byte x; 
  if
  :: each (i6 : Node where i6 < (_pid - 1)) { m[i6][i6] = 1 - a[((_pid - 1) + 1) % N] }
  :: any (i7 : Node, i8 : i7 + 1 .. N - 1 where x == 1) m[(_pid - 1)][i8] == x -> d_step { fine((_pid - 1)); each (i9 : i8 + 1 .. N - 1 where i9 < 1) { a[i7] = 1 }; a[i8] = 0 }
  :: else -> a[(_pid - 1)] = 1
  fi;
  if
  :: each (i10 : Node) { a[(i10 + 1) % N] = ((fine(i10) || x == x)) }
  fi
}

