proctype P() { byte x; skip }
byte g = P:x;
init { run P() }
