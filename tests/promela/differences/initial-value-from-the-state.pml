// rule: The initial value of a global is a constant.
// cairn: rejected
// spin: 3 3 0
byte n = _nr_pr;
init { assert(n == 0) }
