/* A client waits forever while a heartbeat goes on, which is no deadlock (docs/tasks/liveness.md).
 *
 * cairn test: --claim none --property safety --expect verified
 *          The server may drop the request, but some process can always move.
 * cairn test: --claim answered --expect violated
 * cairn test: --property progress --expect violated
 *          A formula finds the flaw, and so does a progress label.
 * cairn test: -D FIXED --claim answered --expect verified
 * cairn test: -D FIXED --property progress --expect verified */
chan requests = [1] of { bit };
chan replies = [1] of { bit };
bit beat;

active fair proctype client() {
  do
  :: requests!1;
waits: replies?_;
progress: skip
  od
}

active fair proctype server() {
end:
  do
  :: requests?_ -> replies!1
#ifndef FIXED
  :: requests?_ /* overloaded: it drops the request */
#endif
  od
}

active fair proctype heartbeat() {
  do
  :: beat = !beat
  od
}

ltl answered { [] (client@waits -> <> client@progress) }
