// rule: A process of higher priority that becomes executable interrupts an atomic sequence.
// cairn: violated assertion 7 6
// note: Spin merges its statements
// spin: 7 7 1
// script: spin -a m.pml && cc -w -DNOREDUCE -o pan pan.c && ./pan
// script prints: errors: 0
bit opened, logged;
active proctype door() priority 1 { atomic { opened = 1; logged = 1 } }
active proctype alarm() priority 2 { opened -> assert(logged) }
