c_decl {
\#include "step-in-c-header.h"
}
byte x;
active proctype P() { c_code { now.x = STEP; }; assert(x == 0) }
