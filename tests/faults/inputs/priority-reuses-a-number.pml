/* Each process preempts the atomic sequence and ends, so the next one gets the same number. */
proctype A(byte a) { assert(a != BAD) }
proctype B() { skip }
init { atomic { run A(1) priority 5; run B() priority 5; run A(2) priority 5 } }
