proctype R(byte p) { byte z = 256 - p; assert(z == 0) }
init { d_step { timeout; run R(timeout) } }
