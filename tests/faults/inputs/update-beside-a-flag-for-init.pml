byte x,d;
active proctype P(){ atomic{ x++; d=1 } }
init { d==1; assert(x==1) }
