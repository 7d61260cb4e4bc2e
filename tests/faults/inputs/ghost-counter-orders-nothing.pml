byte x,y,a=9,b=9,n;
inline fence(){skip}
active proctype P(){ x=1; atomic{n++};
#ifdef F
 fence();
#endif
 if :: y==0 -> L: skip :: else fi }
active proctype Q(){ atomic{n++}; y=1 }
ltl p { [] (n<=2 && (P@L -> x==1)) }
