/* exempt.h - the option --unfair NAME, which exempts a template's instances from fairness. */
#ifndef CAIRN_DRIVER_LOAD_EXEMPT_H
#define CAIRN_DRIVER_LOAD_EXEMPT_H

#include "driver/load/loaded.h"

/* Sets `is_exempt` in the named templates of the parsed model. */
void exempt_mark(const struct loaded *);

/* An error message if some name is no template of the parsed model; otherwise NULL. */
const char *exempt_unknown(const struct loaded *);

#endif
