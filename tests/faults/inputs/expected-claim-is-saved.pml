byte depth;
init { depth = 5; assert(depth < 7) }
ltl f { [] (depth < 5) }
