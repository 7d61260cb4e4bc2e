byte depth;
init { depth = 5; depth = 6; depth = 7; assert(depth < 7) }
ltl f { [] (depth < 5) }
