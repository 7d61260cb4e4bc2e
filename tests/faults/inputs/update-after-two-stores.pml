byte d,e,x;
active proctype P(){ atomic{ d=1; e=1; x++ } }
active proctype Q(){ byte r; r=x; assert(d==e) }
