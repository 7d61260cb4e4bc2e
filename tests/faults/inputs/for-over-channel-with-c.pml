typedef T { bit a };
chan c = [2] of { T };
init { T t; for (t in c) { skip }; c_code { ; } }
