// rule: A for runs over the indices of the array that it names.
// cairn: verified 14 13
// note: length of the field
// spin: 11 11 1
typedef T { byte a[3] };
T t[2];
init { byte x; for (x in t[0].a) { skip }; assert(x == 3) }
