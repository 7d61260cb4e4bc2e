#define AND &&
#define GT >
byte x;
active proctype P() { x = 1 }
