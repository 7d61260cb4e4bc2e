int i;
active proctype P() { atomic { do :: i < 9000 -> i = 9000 :: i < 9000 -> i++ :: i < 9000 -> i = i + 2 :: else -> break od; skip } }
