/* The trail was written when the layout overlooked that priorities can interrupt an atomic sequence. */
proctype A() { skip }
proctype B() { assert(false) }
init { atomic { run A() priority 1; run B() priority 1 } }
