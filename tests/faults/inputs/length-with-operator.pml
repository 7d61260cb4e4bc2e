/* The array has 8 elements, as in Spin. The trail is of release 1.1.0, where it had 10. */
byte width = 5 + 5;
byte a[width], i = 9;
init { a[i] = 1; assert(a[i] == 0) }
