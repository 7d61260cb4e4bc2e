chan q = [2] of { bit };
active [2] proctype P() { xs q; q!1 }
