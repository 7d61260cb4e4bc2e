/* One seat alone writes a[1], and the second process there finds what the first one has left. */
bit a[3];
proctype P() { a[_pid] = 1 - a[_pid]; skip }
init { run P(); _nr_pr == 1; run P() }
