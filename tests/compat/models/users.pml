/* Symmetric processes, for checkpoints that hold representatives. */
byte owner = 255, rounds[4];
active [4] proctype user() {
  do
  :: atomic { owner == 255 -> owner = _pid };
     rounds[_pid] = (rounds[_pid] + 1) % 5;
     assert(owner == _pid && rounds[_pid] < 5);
     owner = 255
  od
}
