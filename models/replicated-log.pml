/* A replicated log in the style of Kafka, with in-sync replicas and a high watermark.
 *
 * The leader commits a record when every in-sync replica has acknowledged it. It may drop a replica that lags from the
 * in-sync set. If the leader is down, a controller elects another from that set, and so begins a new epoch.
 * The model assumes that logs are on disk, that a request and its reply are one step, and that the controller never
 * suspects a live leader. Options: -D N=REPLICAS, -D RECORDS=LENGTH, -D CRASHES=NUMBER.
 *
 * cairn test: --expect verified
 *          The producer, crashes and restarts are not fair, so no proof relies on them.
 * cairn test: -D RECORDS=1 -D CRASHES=1 --vary N=2..4 --expect verified
 *          Without the rule about inherited records, this fails for four replicas.
 * cairn test: --property safety --reachable 'epoch == 3 && committed[0] == 1 && committed[1] == 3' --expect verified
 *          The log is still usable after two elections.
 * cairn test: -D BUG -D N=2 --expect durable=violated --expect grows=violated --expect truthful=violated
 *          A replica restarts, cuts its log back to its own watermark, which is stale, and is elected.
 * cairn test: -D STALL --expect commits=violated
 *          The leader drops a dead replica, but does not then advance its watermark. Only liveness fails. */
#ifndef N
#define N 3
#endif
#ifndef RECORDS
#define RECORDS 2
#endif
#ifndef CRASHES
#define CRASHES 2
#endif
#define me _pid
#define Replica 0 .. N-1
#define Offset 0 .. RECORDS-1

byte log[N][RECORDS];   /* a record is the epoch in which it was written; 0 is no record */
byte watermark[N];      /* how many records the replica knows to be committed */
byte acked[N];          /* the length that the replica has reported to the current leader */
bool following[N];      /* since the last election or crash, the replica has removed what the leader lacks */
bool in_sync[N] = true, down[N];
byte leader, epoch = 1, crashes;
byte committed[RECORDS]; /* what the producer has been told; only the properties read it */

let length(r) = count (k : Offset) { log[r][k] != 0 };
let connected(r) = r != leader && !down[r] && !down[leader];
let follows(r) = connected(r) && following[r];
let lags(r) = r != leader && in_sync[r] && acked[r] < length(leader);
let replicated(k) = k < length(leader) && forall (r : Replica where r != leader && in_sync[r]) { acked[r] > k };
/* A new leader's watermark may be stale, so a replica that rejoins also needs all records of earlier epochs. */
let inherited = count (k : Offset) { log[leader][k] != 0 && log[leader][k] < epoch };
let caught_up(r) = acked[r] >= watermark[leader] && acked[r] >= inherited;
let electable(r) = in_sync[r] && !down[r];

inline commit() {
  each (k : Offset where k >= watermark[leader] && replicated(k)) { committed[k] = log[leader][k]; watermark[leader]++ }
}
#ifdef STALL
inline drop(r) { in_sync[r] = false }
#else
inline drop(r) { in_sync[r] = false; commit() }
#endif

/* Only options are fair. A fair proctype would have to restart, which would hide the flaw of -D STALL. */
active [N] proctype replica() {
end: do
  :: fair d_step { connected(me) && !following[me] -> following[me] = true;
       each (k : Offset where log[me][k] != log[leader][k]) { log[me][k] = 0 } }
  :: fair d_step { follows(me) && length(me) < length(leader) -> log[me][length(me)] = log[leader][length(me)] }
  :: fair d_step { follows(me) && acked[me] < length(me) -> acked[me] = length(me); commit() }
  :: d_step { follows(me) && watermark[me] < watermark[leader] && watermark[me] < length(me) -> watermark[me]++ }
  :: d_step { follows(me) && !in_sync[me] && caught_up(me) -> in_sync[me] = true }
  /* The leader must drop a dead replica in the end, and may drop one that is only slow. */
  :: any (r : Replica) fair d_step { leader == me && !down[me] && lags(r) && down[r] -> drop(r) }
  :: any (r : Replica) d_step { leader == me && !down[me] && lags(r) && !down[r] -> drop(r) }
  :: d_step { !down[me] && crashes < CRASHES -> crashes++; down[me] = true; following[me] = false }
  :: d_step { down[me] -> down[me] = false;
#ifdef BUG
       each (k : Offset where k >= watermark[me]) { log[me][k] = 0 }
#endif
     }
  od
}

active fair proctype controller() {
end: do
  :: any (r : Replica) d_step { down[leader] && electable(r) -> in_sync[leader] = false; leader = r; epoch++;
       each (f : Replica) { following[f] = false; acked[f] = 0 }; commit() }
  od
}

active proctype producer() {
end: do :: d_step { !down[leader] && length(leader) < RECORDS -> log[leader][length(leader)] = epoch; commit() } od
}

ltl durable { [] forall (r : Replica, k : Offset where in_sync[r] && committed[k]) { log[r][k] == committed[k] } }
ltl truthful { [] forall (r : Replica, k : Offset where k < watermark[r]) { log[r][k] && log[r][k] == committed[k] } }
ltl grows { [] forall (k : Offset where old(committed[k]) != 0) { unchanged(committed[k]) } }
ltl commits { forall (k : Offset) { [] (length(leader) > k -> <> (watermark[leader] > k || down[leader])) } }
ltl elects { [] (down[leader] -> <> (!down[leader] || !exists (r : Replica) { electable(r) })) }
