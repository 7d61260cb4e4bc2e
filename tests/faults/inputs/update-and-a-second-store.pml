byte x;
active proctype P(){ atomic{ x++; x=0 } }
active proctype Q(){ byte r; r=x; assert(r==0) }
