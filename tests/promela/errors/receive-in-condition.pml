chan jobs = [1] of { byte }, box[2] = [1] of { byte, byte };
bool up;
active proctype server() {
  byte job;
  do
  :: up && jobs?job -> skip
  :: jobs?job && up -> skip
  :: (up || box[_pid]??1, eval(job)) -> skip
  :: up && jobs!1
  od
}
ltl arrives { <> (jobs?1) }
active proctype either() { byte job; if :: job > 0 || jobs?job fi }
