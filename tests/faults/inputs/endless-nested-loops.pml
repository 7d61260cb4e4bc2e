/* Either inner loop can close the cycle. The error is at the statement with which the replay ends. */
byte i, j;
active proctype P() { d_step { skip; do
:: i = 0; do
   :: i < 3 -> i++
   :: else -> break od;
   j = 0; do
   :: j < 4 -> j++
   :: else -> break od od } }
