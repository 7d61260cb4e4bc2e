/* sets.h - the figures of the symbolic engine, as text and as JSON. */
#ifndef CAIRN_REPORT_SETS_H
#define CAIRN_REPORT_SETS_H

#include "report/format/json.h"
#include "report/outcome.h"

/* The lines that replace those about states, events and the store. */
void sets_print(const struct outcome *, FILE *);
/* Writes the keys "engine", "abstraction" and "sets". */
void sets_write(const struct outcome *, struct json *);
/* The line with the number of initial states, if the model chooses them. */
void sets_print_initial(const struct outcome *, FILE *);

#endif
