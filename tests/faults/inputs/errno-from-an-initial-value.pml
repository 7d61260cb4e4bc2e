c_decl {
\#include <errno.h>
\#include <stdlib.h>
}
int x;
c_state "long v" "Global" "strtol(getenv(K),0,10)"
c_decl { char K[]="BIG"; }
init { assert(c_expr{errno==0}) }
