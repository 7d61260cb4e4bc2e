// rule: The channels of an array of structures are numbered field by field.
// cairn: verified 4 3
// spin: 4 4 1
typedef T { chan a = [1] of { bit }; chan b = [1] of { bit } };
T t[2];
active proctype P() { byte n; n = t[1].a; assert(n == 2) }
