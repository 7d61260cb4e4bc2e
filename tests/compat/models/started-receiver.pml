/* The receiver does not exist until the step that sends to it. */
chan c = [0] of { bit };
bit g;
proctype R() { short n; c?g; end: do :: n < 400 -> n++ od }
active proctype A() { end: !g; assert(g); end2: do :: false od }
init { atomic { run R(); c!1 }; end: do :: false od }
