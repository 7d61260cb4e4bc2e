// expect: verified states=15
// Initial values that might fail, and do not.
byte a[3] = { 4, 5, 6 };
active [3] proctype P() { byte x = a[_pid]; assert(x == 4 + _pid) }
