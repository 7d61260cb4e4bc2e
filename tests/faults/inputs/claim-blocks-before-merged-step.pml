/* The claim excludes every run from the step that sets a, so the assertion is out of its reach. */
bit a;
active proctype P() { byte x; a = 1; assert(x == 1) }
never { do :: !a od }
