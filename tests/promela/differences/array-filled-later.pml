// rule: An initial value applies to all elements.
// cairn: verified 4 3
// note: only to element 0
// spin: 5 5 1
init { skip; byte a[2] = 3; assert(a[1] == 3) }
