chan c = [1] of { bit };
init { c!1 }
trace { c!0 }
ltl f { [] (len(c) < 2) }
