chan c = [1] of { bit };
byte a[2];
init { c!1; c?a[len(c)]; assert(a[0]) }
