// expect: verified states=33 events=53
// also: cc
// Clauses that read a parameter, which changes, and a structure that is one.
typedef Slot { byte n }
bool scheduled[2] = { 1, 0 };
byte inside;
proctype Task(byte me) provided (scheduled[me]) {
  inside++;
  assert(inside == 1);
  inside--;
  d_step { scheduled[1 - me] = true; scheduled[me] = false; me = 1 - me };
end: me = 1 - me;
end1: false
}
proctype Watcher(Slot s) provided (scheduled[s.n]) { end: do :: s.n = 1 - s.n od }
init { Slot s; atomic { run Task(0); run Task(1); run Watcher(s) } }
