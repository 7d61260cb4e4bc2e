#ifndef SIZE
#define SIZE 2
#endif
