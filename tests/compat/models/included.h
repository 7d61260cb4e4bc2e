enum { SIZE = 30 };
