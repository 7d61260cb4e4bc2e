byte x,y,a=9,b=9;
inline fence(){skip}
active proctype P(){ byte r; bool spurious=1; y=1;
 atomic{ r=x; if :: r==0 -> x=2; r=7 :: spurious -> skip fi }; a=r }
active proctype Q(){ x=1; atomic{b=y;y=3} }
active proctype O(){ timeout; assert(a+b>0) }
