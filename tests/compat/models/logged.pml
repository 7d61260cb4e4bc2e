byte n;
active proctype P() {
  do
  :: printf("n is %d\n", n); n = n + STEP; assert(n != 1)
  od
}
