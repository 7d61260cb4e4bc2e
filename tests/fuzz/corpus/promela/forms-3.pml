// replicated
#define N 3
#define Node 0 .. N - 1
byte g;
byte a[N] = 0;
let ok(p) = count (i1 : Node where a[i1]) { g == 0 } >= 2;
active [N] proctype P() {
  byte x; 
  if
  :: d_step { each (i3 : 0 .. 1) { a[_pid] = 1 - g }; a[_pid] = 1 - a[_pid] }
  :: any (i4 : 0 .. 1 where i4 < 0) any (i5 : Node where i5 != _pid) atomic { g; g = i4 }
  fi;
  end: if
  :: any (i6 : Node) g != 0 -> d_step { (x != 0 && ok(_pid)); each (i7 : 0 .. 1) { x = (exists (i8 : Node where i8 != i6) { g }) }; g = x }
  fi
}

