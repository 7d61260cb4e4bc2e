// rule: An accept label within an atomic sequence counts only if the process stops there.
// cairn: inconclusive 1 1
// spin: 1 1 1
// asks: --property acceptance
bit x;
active proctype P() { do :: atomic { x = 1; accept: x = 0 } od }
