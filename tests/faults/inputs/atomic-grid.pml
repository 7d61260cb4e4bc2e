/* Paths through the loop are longer than the limit on open choices, unless they are joined. */
byte x,y;
active proctype P(){ atomic{ skip; do :: x=(x+1)%N :: y=(y+1)%N :: break od }; assert(y!=N-1 || x!=N-1) }
