/* A probe fails after the long count. The 21 steps in which all vote are among 3^20 states. */
byte count, votes;
bit is_counting;
active [20] proctype Voter() { end: if :: d_step { !is_counting; votes++ } :: !is_counting; end1: count > 200 + _pid fi; end2: count > 220 + _pid }
active proctype Clerk() {
end: do
  :: d_step { votes == 0; is_counting = 1; count++; assert(count < 60) }
  :: d_step { votes == 20; assert(false) }
  od
}
