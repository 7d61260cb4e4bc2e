c_decl {
\#include "included.h"
}
byte a, b;
active proctype A() { do :: c_code { now.a = (now.a + 1) % SIZE; } od }
active proctype B() { do :: b = (b + 1) % 30 od }
