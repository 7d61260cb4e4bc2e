// rule: _pid is the number of the process that evaluates it, and a claim is none.
// asks: --claim never_0
// cairn: rejected
// spin: 1 2 0
active proctype P() { false }
never { do :: _pid == 0 od }
