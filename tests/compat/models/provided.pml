/* Only in the initial state does the provided clause of Client index beyond the array. */
bit open[2] = 1;
byte turn = 2, n;
active proctype Client() provided (open[turn]) { bit t; end: do :: t = 1 - t od }
active proctype Scheduler() { turn = 1; end: do :: n++ od }
