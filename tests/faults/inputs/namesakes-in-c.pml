inline f(v) { byte k = v; c_expr { Pinit->k > 0 } }
init { f(1); f(2) }
