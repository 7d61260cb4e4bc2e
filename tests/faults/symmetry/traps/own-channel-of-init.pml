chan c; bit set; byte n;
proctype p() { n++ }
init { chan l = [1] of { bit }; atomic { l!1; c = l; set = 1; run p(); run p() } }
ltl f { [] (!set || len(c) == 1) }
