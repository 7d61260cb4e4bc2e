byte x,y,a=9,b=9;
inline fence(){skip}
active proctype P(){ byte r; atomic{ x++; r=y }; a=r }
init { byte r; y=1; fence(); r=x; a!=9; assert(a+r>0) }
