/* A writer sends its versions to N replicas, over a network that reorders, loses and duplicates
 * (docs/tasks/patterns.md#a-network-without-order).
 *
 * cairn test: --expect verified
 * cairn test: -D TRUSTING --expect violated
 *          A replica that takes every update goes back to an older version.
 * cairn test: --reachable 'forall (r in replica) { has[r] == LAST }' --expect verified */
#ifndef N
#define N 2
#endif
#define LAST 2

chan net = [N * LAST] unordered of { byte, byte }; /* a replica, and a version */
byte latest, has[N];

inline apply() {
  if
#ifndef TRUSTING
  :: version < has[_pid] /* it is late */
#endif
  :: else -> assert(version >= has[_pid]); has[_pid] = version
  fi
}

active [N] proctype replica() {
  byte version;
end:
  do
  :: d_step { net?eval(_pid), version; apply() }
  :: d_step { net?<eval(_pid), version>; apply() } /* a duplicate remains */
  :: net?eval(_pid), _                             /* the message is lost */
  od
}

active proctype writer() {
end:
  do
  :: d_step { latest < LAST -> latest++; each (r in replica) { net!r, latest } }
  od
}
