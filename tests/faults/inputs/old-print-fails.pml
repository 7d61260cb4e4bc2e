byte a[2], i = 2;
active proctype P() { printf("%d\n", a[i]); _ = a[i - 1]; assert(i == 0) }
