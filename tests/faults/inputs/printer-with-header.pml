#include "printer-count.h"
active proctype P() { printf("%d pages\n", PAGES); assert(false) }
