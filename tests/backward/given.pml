/* The parameter is the first channel in all states that are reached; its type has room for the other one. */
chan a = [1] of { bit };
chan b = [1] of { bit };
proctype P(chan c) { do :: c!1 :: len(c) > 0 -> c?_ od }
init { run P(a) }
