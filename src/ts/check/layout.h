/* layout.h - checks that the slots, variables and components of a shape fit together. */
#ifndef CAIRN_TS_CHECK_LAYOUT_H
#define CAIRN_TS_CHECK_LAYOUT_H

#include "ts/ts.h"

/* A description of the first broken invariant, or NULL. */
const char *layout_check(const struct ts_shape *);

#endif
