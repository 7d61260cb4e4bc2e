/* The first option of init has an event only once A has set g. */
chan c = [0] of { bit };
bit g;
proctype R() { atomic { c?_; do :: g -> break :: else od }; assert(false) }
active proctype A() { g = 1; end: do :: false od }
init { if :: atomic { run R(); c!1 } :: skip fi; end: do :: false od }
