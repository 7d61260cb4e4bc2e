/* The claim follows only three steps. Its stutter closure would follow all. */
bit p;
int n;
active proctype P() { do :: n++; assert(n != 0) od }
never { !p; !p; !p; p }
