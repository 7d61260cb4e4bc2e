// rule: A statement that is executed is not listed as unreached.
// cairn: verified 3 2
// spin: 3 3 0
// prints: (?s)^(?!.*x == 0)
// script: spin -a m.pml && cc -w -o pan pan.c && ./pan
// script prints: m.pml:2, state .*x==0
byte x;
active proctype P() { atomic { do :: x == 0 -> break :: x == 1 -> x = 2 od } }
