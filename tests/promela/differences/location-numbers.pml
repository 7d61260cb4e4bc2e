// rule: The numbers of locations are left to the implementation.
// cairn: verified 4 4
// note: number locations differently
// spin: 4 5 1
init { if :: skip :: skip fi; assert(pc_value(0) == 2) }
