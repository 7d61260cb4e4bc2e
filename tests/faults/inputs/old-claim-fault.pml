byte a[2], i;
active proctype P() { _ = a[i]; i = 1 }
never { do :: assert(i == 0) od }
