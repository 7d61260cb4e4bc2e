/* included.c - a model in C whose #include is continued. */
#include \
    "grid.c"
