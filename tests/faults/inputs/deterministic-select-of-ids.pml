bit f[2];
D_proctype L(){ byte j; atomic{select(j:0..1); f[j]=1; j=0} }
proctype P(byte k){ end: f[k] }
init { atomic{run L(); run P(0); run P(1)} }
