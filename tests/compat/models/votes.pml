/* Voters answer candidates over a network without order. With FICKLE, a voter may answer both. */
#define Candidate 0 .. 1
#define Voter 0 .. 2
chan net = [3] unordered of { byte, byte };
bool asked[2][3], voted[3][2];
byte first, tally = 252;

let votes(c) = count (v : Voter) { voted[v][c] };
let elected(c) = 2 * votes(c) > 3;
#ifdef FICKLE
let is_free(v) = true;
#else
let is_free(v) = forall (c : Candidate) { !voted[v][c] };
#endif

initially { select (first : 0 .. 1); each (v : Voter where v != 2) { net!v, first; asked[first][v] = true } }

active proctype candidates() {
end: do
  :: any (c : Candidate, v : Voter) fair d_step { !asked[c][v] && nfull(net) -> asked[c][v] = true; net!v, c }
  od
}

active proctype voters() {
end: do
  :: any (v : Voter) strongly fair any (c : Candidate) d_step { net?v, c; voted[v][c] = is_free(v); tally++ }
  od
}

ltl one_leader { [] (sum (c : Candidate) { elected(c) } <= 1) }
ltl some_leader { <> exists (c : Candidate) { elected(c) } }
ltl each_leads { forall (c : Candidate) { <> elected(c) } }
ltl votes_stay { [] forall (v : Voter, c : Candidate where old(voted[v][c])) { unchanged(voted[v][c]) } }
