// replicated
#define N 2
#define Node 0 .. N - 1
byte a[N] = 1;
typedef T { byte f[2][1] }; T t[N];
let ok(p) = exists (i1 : Node where a[i1]) { t[i1].f[1][0] == 1 };
active [N] proctype P() {
  byte x; 
  end: do
  :: any (i5 : Node where i5 != _pid) d_step { t[_pid].f[1][0] != x; t[i5].f[x][0] = x }
  :: any (i6 : 0 .. 1 where i6 != 1) a[_pid] != i6 -> atomic { t[_pid].f[0][0]; each (i7 : Node where ok(_pid)) { x = (!(a[i7])) } }
  od
}
ltl f { [] (exists (i8 in P where ok(i8)) { sum (i9 : 0 .. 1 where P[i8]:x) { t[i8].f[1][0] - i9 } == 2 }) }

