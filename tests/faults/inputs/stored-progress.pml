/* The checkpoint of this name is from before progress labels were checked by default. */
byte a;
bit b;
active proctype user() { do :: a++ :: b = 1 - b; progress: skip od }
