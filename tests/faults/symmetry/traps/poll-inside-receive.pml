chan q = [2] of { byte, bit }; bit g[2];
active [2] proctype p() { q!_pid,1; end: false }
active proctype r() { byte v; len(q) == 2; q?v,g[q?[eval(v + 1),_]]; assert(!g[1]); end: false }
