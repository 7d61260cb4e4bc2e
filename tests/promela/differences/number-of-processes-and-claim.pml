// rule: _nr_pr is the number of processes; a never claim is none.
// cairn: verified 2 1
// cairn --spin: violated claim-violated 3 2
// spin: 2 2 1
// asks: --claim never_0
// note: _nr_pr does not count the claim
byte n;
active proctype P() { n = _nr_pr; end: false }
never { n == 0; n == 2 }
