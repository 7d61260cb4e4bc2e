byte x,y;
proctype A(){ skip; L: y==1; assert(x==1) }
init { atomic{ run A(); A@L; x=1; y=1 } }
