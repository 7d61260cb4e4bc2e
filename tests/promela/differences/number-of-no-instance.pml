// rule: P[i] names an instance of P.
// cairn: rejected
// spin: 10 14 0
active proctype Q() { skip; L: skip }
active proctype P() { assert(!Q[1]@L) }
