// rule: A model cannot rely on how a d_step resolves a choice.
// cairn: violated assertion 4 4
// note: Spin takes the first
// spin: 4 4 0
chan c = [0] of { byte };
active proctype P() { c!1 }
active proctype Q() { d_step { if :: c?1 :: c?_ -> assert(false) fi } }
