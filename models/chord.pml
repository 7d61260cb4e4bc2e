/* Ring maintenance in Chord, after Pamela Zave's analysis ("How to Make Chord Correct").
 * N identifiers, each member knows R = 2 successors and one predecessor. Members join and fail at
 * will until the environment calms down; from then on the ring must become ideal and stay so.
 *
 *   -D BUG    as first published: the ring may start from, and shrink to, a single member
 *   -D SYNC   a notice takes effect at once, which leaves far fewer states
 *
 * cairn test: -D SYNC --expect verified
 * cairn test: -D SYNC -D BUG -D N=3 --expect violated
 */
#ifndef N
#define N 4
#endif
#define R 2
#define Node 0 .. N-1
#define Slot 0 .. R-1
#define NONE 255
#ifdef BUG
#define BASE 1
#else
#define BASE (R + 1)
#endif

bool up[N];
byte succ[N][R];
byte pred[N];
byte better[N] = NONE; /* a closer successor that the node is about to query */
bool notice[N][N];     /* notice[n][m]: m has told n that it may be n's predecessor */
bool calm;             /* no more joins or failures */

let between(a, x, b) = (a < b -> a < x && x < b : a < x || x < b);
let live(x) = x != NONE && up[x];
let dist(a, b) = (b + N - a - 1) % N;
/* The next member clockwise. */
let after(n) = (n + 1 + min (m : Node where up[m]) { dist(n, m) }) % N;
/* Does the list of n skip over p? */
let skips(n, p) = succ[n][0] != NONE && between(n, p, succ[n][0])
               || succ[n][1] != NONE && between(succ[n][0], p, succ[n][1]);

/* The assumptions about a failure of f: all keep a live successor, and BASE members stay unskipped. */
let survives(f) = forall (n : Node where up[n] && n != f) { exists (s : Slot) { live(succ[n][s]) && succ[n][s] != f } };
#ifdef BUG
let enough(f) = exists (p : Node) { up[p] && p != f };
#else
let enough(f) = count (p : Node where up[p] && p != f) { forall (n : Node where up[n] && n != f) { !skips(n, p) } } >= BASE;
#endif

inline adopt(s) { succ[_pid][1] = succ[s][0]; succ[_pid][0] = s }
inline rectify(n, m) { if :: between(pred[n], m, n) || !up[pred[n]] -> pred[n] = m :: else fi }
#ifdef SYNC
inline notify() { if :: live(succ[_pid][0]) -> rectify(succ[_pid][0], _pid) :: else fi }
#else
inline notify() { if :: live(succ[_pid][0]) -> notice[succ[_pid][0]][_pid] = true :: else fi }
#endif

initially {
  each (n : Node) { if :: up[n] = true :: skip fi };
  count (n : Node) { up[n] } == BASE;
  each (n : Node where up[n]) { succ[n][0] = after(n); pred[after(n)] = n };
  each (n : Node where up[n]) { succ[n][1] = succ[succ[n][0]][0] }
}

active [N] proctype member() {
  do
  :: any (p : Node) d_step { /* join behind p */
       !calm && !up[_pid] && up[p] && between(p, _pid, succ[p][0]) ->
       up[_pid] = true; pred[_pid] = p; each (s : Slot) { succ[_pid][s] = succ[p][s] } }
  :: d_step { /* fail */
       !calm && up[_pid] && survives(_pid) && enough(_pid) ->
       up[_pid] = false; pred[_pid] = 0; better[_pid] = NONE;
       each (s : Slot) { succ[_pid][s] = 0 }; each (m : Node) { notice[_pid][m] = false } }
  :: fair d_step { /* stabilize: ask the first successor */
       up[_pid] && better[_pid] == NONE ->
       if
       :: !live(succ[_pid][0]) -> succ[_pid][0] = succ[_pid][1]; succ[_pid][1] = (succ[_pid][1] + 1) % N
       :: else ->
          adopt(succ[_pid][0]);
          if
          :: between(_pid, pred[succ[_pid][0]], succ[_pid][0]) -> better[_pid] = pred[succ[_pid][0]]
          :: else -> notify()
          fi
       fi }
  :: fair d_step { /* stabilize: ask the closer successor */
       better[_pid] != NONE ->
       if :: up[better[_pid]] -> adopt(better[_pid]) :: else fi;
       better[_pid] = NONE; notify() }
#ifndef SYNC
  :: any (m : Node) fair d_step { notice[_pid][m] -> notice[_pid][m] = false; rectify(_pid, m) }
#endif
  od
}
active proctype environment() { end: do :: d_step { !calm -> calm = true } od }

let best(n) = (live(succ[n][0]) -> succ[n][0] : succ[n][1]);

/* Where k best successors lead from a. */
let hop(a, k) = (k == 0 -> a : best(hop(a, k - 1)));
let reaches(a, b) = exists (k : 1 .. N) { hop(a, k) == b };
let ring(n) = up[n] && reaches(n, n);

let follows(a, b) = up[b] && forall (k : Node where up[k]) { !between(a, k, b) };
let ideal = forall (n : Node where up[n]) { follows(n, succ[n][0]) && succ[n][1] == succ[succ[n][0]][0] && pred[succ[n][0]] == n };
let have_successors = forall (n : Node where up[n]) { live(best(n)) };

ltl one_ring { [] (have_successors && forall (a : Node where ring(a)) { forall (b : Node where ring(b)) { reaches(a, b) } }) }
ltl in_order { [] forall (a : Node where up[a]) { forall (b : Node where up[b] && between(a, b, best(a))) { !(ring(a) && ring(b)) } } }
ltl heals { <> calm -> <> [] ideal }
