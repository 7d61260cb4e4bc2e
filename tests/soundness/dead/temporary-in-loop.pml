/* `seen` is live from the load to the store, and dead for the rest of each round. */
byte count;
active [2] proctype P() {
  byte seen;
  do
  :: seen = count; count = (seen + 1) % 3; assert(count < 3)
  od
}
