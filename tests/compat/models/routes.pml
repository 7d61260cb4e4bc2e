/* A recursive definition, min and max, a binder over messages, named actions, and a condition in `initially`. */
#define Node 0 .. 3
bool edge[4][4];
chan news = [2] of { byte };
let path(a, b, k) = k > 0 && (edge[a][b] || exists (c : Node) { edge[a][c] && path(c, b, k - 1) });
initially { each (n : 0 .. 1) { if :: edge[n][n + 1] = true :: skip fi }; !path(0, 2, 3) }
inline Link(n) { d_step { !edge[n][(n + 1) % 4] && nfull(news) -> edge[n][(n + 1) % 4] = true; news!n } }
inline Cut(n) { d_step { edge[n][(n + 1) % 4] -> edge[n][(n + 1) % 4] = false } }
active proctype network() {
  do
  :: any (n : Node) Link(n)
  :: any (n : Node) Cut(n)
  :: news?_
  od
}
ltl acyclic { [] !path(0, 0, 4) }
ltl bounded { [] (forall (news ? n) { n <= max (m : Node) { m } } && min (m : Node) { edge[m][m] } == 0) }
