// Each instance claims the channel that its own local selects. The array is assigned, so it is read from the state.
chan a = [1] of { bit }, b = [1] of { bit }, q[2];
proctype P(byte x) { xs q[x]; q[x]!1 }
init { atomic { q[0] = a; q[1] = b; run P(0); run P(1) } }
