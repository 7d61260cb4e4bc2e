/* The process waits in front of the block, which begins with a loop that has an end label. */
bit b;
active proctype P() { skip; { end: do :: b == 1 od } }
