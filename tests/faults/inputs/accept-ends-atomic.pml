byte x;
active proctype P() { do :: atomic { skip; accept: x = 1 - x } od }
