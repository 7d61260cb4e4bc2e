// Only the receiving half of the rendezvous conflicts with T.
chan c = [0] of { byte };
byte g;
active proctype S() { c!1 }
active proctype R() { c?g }
active proctype T() { byte m; m = g; assert(m == 1) }
