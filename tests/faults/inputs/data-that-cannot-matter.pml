/* Only count[0] and the first field of a message matter. The search ends only if the rest is sliced. */
int count[3], stamp, latest;
chan c = [2] of { bit, int };
proctype Sender(chan out) { do :: out ! 1, stamp; stamp++; count[_pid]++ od }
proctype Receiver(chan in) { do :: in ? 1, latest; printf("%d\n", latest); count[_pid]++ od }
init { count[0] = 1; atomic { run Sender(c); run Receiver(c) }; assert(count[0] == 1) }
ltl quiet { <> [] (count[0] == 0) }
