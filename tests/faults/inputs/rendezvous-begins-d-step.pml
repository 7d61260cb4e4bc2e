chan c = [0] of { bit };
active proctype P() { end: d_step { c!1; assert(false) } }
