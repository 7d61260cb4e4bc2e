// rule: A for is one statement.
// cairn: verified 4 3
// note: Spin puts it in front
// spin: 14 14 1
init { byte x = 5; for (x : 1 .. 3) { skip } unless { x == 5 }; assert(x == 5) }
