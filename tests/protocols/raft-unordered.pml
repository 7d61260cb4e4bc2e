/* Raft with log replication: N servers, T terms, logs of L entries, and at most K messages under way,
 * which may be reordered, lost or duplicated. A server may restart. An entry is its term, and a leader
 * may send from any position, which covers every policy for nextIndex.
 * With BUG, a leader also commits entries of earlier terms by counting replicas. That needs T=4, its default.
 * With ELECTED, the search starts after server 0 has won the first term. */
#if defined(BUG) && !defined(T) && !defined(L)
#define T 4
#define L 1
#endif
#ifndef N
#define N 3
#endif
#ifndef T
#define T 2
#endif
#ifndef L
#define L 2
#endif
#ifndef K
#define K 1
#endif
#define Server 0 .. N-1
#define Index 0 .. L-1
#define me _pid
mtype = { FOLLOWER, CANDIDATE, LEADER, ASK, VOTE, APPEND, ACK };

byte term[N], log[N][L];                      /* on disk; 0 is no entry */
byte votedFor[N] = N;
mtype role[N] = FOLLOWER;                     /* lost in a restart */
byte commit[N], match[N][N];
bool granted[N][N];
byte chosen[L], chosenIn[L];                  /* history: what was committed, and in which term */

/* A message has a kind, sender, term, log position, term there, entry, commit index. */
chan inbox[N] = [K] unordered of { mtype, byte, byte, byte, byte, byte, byte };

let size(s) = count (i : Index) { log[s][i] != 0 };
let termAt(s, n) = (n == 0 -> 0 : log[s][n-1]);
let entryAfter(s, n) = (n < L -> log[s][n] : 0);
let room = sum (s : Server) { len(inbox[s]) } < K;
let min(a, b) = (a < b -> a : b);

inline send(to, what, a, b, c, d) { if :: room -> inbox[to]!what, me, term[me], a, b, c, d :: else fi }

inline become(r) { role[me] = r; each (p : Server) { granted[me][p] = false; match[me][p] = 0 } }

inline handle() {
  if :: t > term[me] -> term[me] = t; votedFor[me] = N; become(FOLLOWER) :: else fi;
  if
  :: t == term[me] && kind == ASK && (votedFor[me] == N || votedFor[me] == from)
     && (posTerm > termAt(me, size(me)) || posTerm == termAt(me, size(me)) && pos >= size(me)) ->
     votedFor[me] = from; send(from, VOTE, 0, 0, 0, 0)
  :: t == term[me] && kind == VOTE && role[me] == CANDIDATE ->
     granted[me][from] = true;
     if :: 1 + count (p : Server) { granted[me][p] } > N / 2 -> become(LEADER) :: else fi
  :: t == term[me] && kind == APPEND ->
     become(FOLLOWER);
     if
     :: termAt(me, pos) == posTerm ->
        if
        :: entry != 0 ->
           if :: log[me][pos] != entry -> each (i : Index where i > pos) { log[me][i] = 0 } :: else fi;
           log[me][pos] = entry; pos++
        :: else
        fi;
        if :: min(done, pos) > commit[me] -> commit[me] = min(done, pos) :: else fi;
        if :: pos > 0 -> send(from, ACK, pos, 0, 0, 0) :: else fi
     :: else
     fi
  :: t == term[me] && kind == ACK && role[me] == LEADER && pos > match[me][from] -> match[me][from] = pos
  :: else
  fi
}

#ifdef ELECTED
initially { each (s : 0 .. N/2) { term[s] = 1; votedFor[s] = 0 }; role[0] = LEADER }
#endif

active [N] proctype server() {
  byte kind, from, t, pos, posTerm, entry, done;      /* the message in hand */
end: do
  :: d_step { role[me] != LEADER && term[me] < T -> term[me]++; votedFor[me] = me; become(CANDIDATE) }
  :: any (p : Server where p != me) d_step { role[me] == CANDIDATE && room ->
       send(p, ASK, size(me), termAt(me, size(me)), 0, 0) }
  :: d_step { role[me] == LEADER && size(me) < L -> log[me][size(me)] = term[me] }
  :: any (p : Server, n : 0 .. L where p != me) d_step { role[me] == LEADER && n <= size(me) && room ->
       send(p, APPEND, n, termAt(me, n), entryAfter(me, n), commit[me]) }
  :: any (n : 1 .. L) d_step { role[me] == LEADER && n > commit[me] && 1 + count (p : Server) { match[me][p] >= n } > N / 2
#ifndef BUG
       && termAt(me, n) == term[me]
#endif
       -> commit[me] = n;
       each (i : 0 .. n-1 where chosen[i] == 0 || term[me] < chosenIn[i]) { chosen[i] = log[me][i]; chosenIn[i] = term[me] } }
  :: d_step { inbox[me]?kind, from, t, pos, posTerm, entry, done; handle() }
  :: d_step { inbox[me]?<kind, from, t, pos, posTerm, entry, done>; handle() }
  :: inbox[me]?_, _, _, _, _, _, _
  :: d_step { become(FOLLOWER); commit[me] = 0 }                                 /* restart */
  od
}

let leads(s) = role[s] == LEADER;
ltl election_safety { [] forall (a : Server, b : a+1 .. N-1) { leads(a) && leads(b) -> term[a] != term[b] } }
ltl log_matching { [] forall (a : Server, b : a+1 .. N-1, i : Index where log[a][i] != 0 && log[a][i] == log[b][i]) {
  forall (j : 0 .. i-1) { log[a][j] == log[b][j] } } }
ltl leader_completeness { [] forall (s : Server, i : Index where leads(s) && chosen[i] != 0 && term[s] >= chosenIn[i]) {
  log[s][i] == chosen[i] } }
ltl state_machine_safety { [] forall (s : Server, i : Index where i < commit[s]) { log[s][i] == chosen[i] } }
ltl append_only { [] forall (s : Server, i : Index where old(leads(s)) && leads(s)) { old(log[s][i]) == 0 || unchanged(log[s][i]) } }
