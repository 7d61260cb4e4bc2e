// rule: An argument names the caller's variable, whatever the inline declares.
// cairn: verified 4 3
// spin: refused
inline test(given) { byte i = 1; assert(given == 0) }
active proctype P() { byte i; test(i) }
