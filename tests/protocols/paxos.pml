/* Single-decree Paxos with A acceptors, B ballots and K values. A set of messages is an array
 * that is indexed by their fields, and a quorum is a bit mask.
 * With BUG, a leader may ignore the votes that the promises report. */
#ifndef A
#define A 3
#endif
#ifndef B
#define B 2
#endif
#ifndef K
#define K 2
#endif
#define Acceptor 0 .. A-1
#define Ballot 0 .. B-1
#define Value 0 .. K-1
#define Group 1 .. (1 << A) - 1
typedef Promise { bool sent; short ballot; byte value }
short floor[A] = -1, lastBallot[A] = -1;
byte lastValue[A];
bool asked[B], proposed[B][K], voted[A][B][K];
Promise promise[A][B];

let member(a, q) = q >> a & 1;
let quorum(q) = count (a : Acceptor) { member(a, q) } == A / 2 + 1;
let newest(a, q, b) = forall (c : Acceptor where member(c, q)) { promise[c][b].ballot <= promise[a][b].ballot };
let supports(q, b, v) = forall (a : Acceptor where member(a, q)) { promise[a][b].sent }
#ifndef BUG
  && exists (a : Acceptor where member(a, q)) { newest(a, q, b) && (promise[a][b].ballot < 0 || promise[a][b].value == v) }
#endif
  ;

active [A] proctype acceptor() {
  do
  :: any (b : Ballot) d_step { asked[b] && b > floor[_pid] ->
       floor[_pid] = b; promise[_pid][b].sent = true;
       promise[_pid][b].ballot = lastBallot[_pid]; promise[_pid][b].value = lastValue[_pid] }
  :: any (b : Ballot, v : Value) d_step { proposed[b][v] && b >= floor[_pid] ->
       floor[_pid] = b; lastBallot[_pid] = b; lastValue[_pid] = v; voted[_pid][b][v] = true }
  od
}
active proctype leaders() {
  do
  :: any (b : Ballot) asked[b] = true
  :: any (b : Ballot, v : Value) d_step {
       !exists (w : Value) { proposed[b][w] } && exists (q : Group where quorum(q)) { supports(q, b, v) } ->
       proposed[b][v] = true }
  od
}

let chosen(v) = exists (b : Ballot) { count (a : Acceptor) { voted[a][b][v] } > A / 2 };
ltl agreement { [] (count (v : Value) { chosen(v) } <= 1) }
