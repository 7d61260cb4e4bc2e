byte d[21];
active proctype D0() { do :: d_step { d[1] < 4 -> d[0] = (d[0] + 1) % 5 } od }
active proctype D1() { do :: d_step { d[2] < 4 -> d[1] = (d[1] + 1) % 5 } od }
active proctype D2() { do :: d_step { d[3] < 4 -> d[2] = (d[2] + 1) % 5 } od }
active proctype D3() { do :: d_step { d[4] < 4 -> d[3] = (d[3] + 1) % 5 } od }
active proctype D4() { do :: d_step { d[5] < 4 -> d[4] = (d[4] + 1) % 5 } od }
active proctype D5() { do :: d_step { d[6] < 4 -> d[5] = (d[5] + 1) % 5 } od }
active proctype D6() { do :: d_step { d[7] < 4 -> d[6] = (d[6] + 1) % 5 } od }
active proctype D7() { do :: d_step { d[8] < 4 -> d[7] = (d[7] + 1) % 5 } od }
active proctype D8() { do :: d_step { d[9] < 4 -> d[8] = (d[8] + 1) % 5 } od }
active proctype D9() { do :: d_step { d[10] < 4 -> d[9] = (d[9] + 1) % 5 } od }
active proctype D10() { do :: d_step { d[11] < 4 -> d[10] = (d[10] + 1) % 5 } od }
active proctype D11() { do :: d_step { d[12] < 4 -> d[11] = (d[11] + 1) % 5 } od }
active proctype D12() { do :: d_step { d[13] < 4 -> d[12] = (d[12] + 1) % 5 } od }
active proctype D13() { do :: d_step { d[14] < 4 -> d[13] = (d[13] + 1) % 5 } od }
active proctype D14() { do :: d_step { d[15] < 4 -> d[14] = (d[14] + 1) % 5 } od }
active proctype D15() { do :: d_step { d[16] < 4 -> d[15] = (d[15] + 1) % 5 } od }
active proctype D16() { do :: d_step { d[17] < 4 -> d[16] = (d[16] + 1) % 5 } od }
active proctype D17() { do :: d_step { d[18] < 4 -> d[17] = (d[17] + 1) % 5 } od }
active proctype D18() { do :: d_step { d[19] < 4 -> d[18] = (d[18] + 1) % 5 } od }
active proctype D19() { do :: d_step { d[20] < 4 -> d[19] = (d[19] + 1) % 5 } od }
byte a[4];
active [4] proctype P() {
  do :: d_step { a[_pid % 4] = (a[_pid % 4] * 5 + a[(_pid + 1) % 4] * 3 + a[(_pid + 3) % 4] + 1) % 13;
                 assert(a[_pid % 4] < 13) }
     :: a[0] == 99 -> a[0] = 0
  od
}
