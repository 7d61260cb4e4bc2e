bit a[2];
chan c = [1] of { byte };
init { c!2; c?a[0]; assert(a[0] == 0) }
