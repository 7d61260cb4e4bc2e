/* The claim needs three steps before p changes, which merging would make one. */
byte p;
active proctype P() { byte x; x = 1; x = 2; x = 3; p = x }
never { do :: true :: !p; !p; !p; !p; p -> break od }
