/* C candidates ask N voters, and a majority elects (docs/tasks/patterns.md#sets-of-messages).
 *
 * cairn test: --expect verified
 * cairn test: --vary N=2..5 --expect verified
 * cairn test: -D HALF --expect verified
 * cairn test: -D HALF -D N=4 --expect violated
 *          Half of the votes are enough only if N is odd.
 * cairn test: --reachable 'exists (c : Candidate) { leads[c] }' --expect verified */
#ifndef N
#define N 3
#endif
#ifndef C
#define C 2
#endif
#define Voter 0 .. N-1
#define Candidate 0 .. C-1

bool asked[C], voted[N][C]; /* the messages that have been sent */
bool leads[C];

let votes(c) = count (v : Voter) { voted[v][c] };
#ifdef HALF
let quorum(c) = 2 * votes(c) >= N;
#else
let quorum(c) = 2 * votes(c) > N;
#endif
let undecided(v) = !exists (c : Candidate) { voted[v][c] };

active [N] proctype voter() {
end:
  do
  :: any (c : Candidate) d_step { asked[c] && undecided(_pid) -> voted[_pid][c] = true }
  od
}

active proctype candidates() {
  do
  :: any (c : Candidate) asked[c] = true
  :: any (c : Candidate where quorum(c)) leads[c] = true
  od
}

ltl one_leader { [] (count (c : Candidate) { leads[c] } <= 1) }
