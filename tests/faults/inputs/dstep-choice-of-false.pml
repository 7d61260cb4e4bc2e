/* No option can be taken, which inside a d_step is an error. */
byte g;
active proctype P() { d_step { g = 1; if :: false fi } }
