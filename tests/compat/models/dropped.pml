/* A model error that only the first few states have, in each place where one was dropped. */
byte a[2], i = 2, n;
#if CASE == 1
active proctype P() { printf("%d\n", a[i]); i = 0; end: do :: n++ od }
#elif CASE == 2
active proctype P() { _ = a[i]; i = 0; end: do :: n++ od }
#elif CASE == 3
active proctype P() { byte x = a[i]; i = 0; end: do :: n++ od }
#else
byte k;
active proctype Q() { end: a[k] }
active proctype P() { atomic { k = 2; enabled(0) || k; k = 0 }; end: do :: n++ od }
#endif
