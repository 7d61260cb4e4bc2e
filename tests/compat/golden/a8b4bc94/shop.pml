// cairn test:
// cairn test: -D REFUNDS
#define COUNT visits++
byte till, made, boxed, visits;
active proctype shop() {
  atomic { made++; boxed++ };
  COUNT;
  till = till + 5;
  assert(till == 5);
#ifdef REFUNDS
  till = till - 5;
  assert(till == 0)
#endif
}
active proctype inspector() {
  made > 0;
  if :: boxed > 0 fi;
  assert(made == boxed)
}
