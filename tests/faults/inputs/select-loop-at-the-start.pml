int g;
active proctype P(){ int i=-300000; L: do :: i<3 -> i++ :: break od; g=i; i=0; goto L }
active proctype Q(){ assert(g!=2) }
