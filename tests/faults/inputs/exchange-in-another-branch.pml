byte x,y,a=9,b=9;
inline fence(){skip}
active proctype P(){ byte r; bool swap;
 atomic{ if :: swap -> r=x; x=1 :: else -> x=1 fi };
#ifdef F
 fence();
#endif
 a=y }
active proctype Q(){ y=1; fence(); b=x }
active proctype O(){ timeout; assert(a+b>0) }
