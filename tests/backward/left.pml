/* A process ends with none, one or two messages in its channel. */
active proctype P() { chan d = [2] of { bit, bit }; do :: d!0,1 :: d!1,1 :: atomic { d?1,_; break } :: break od }
