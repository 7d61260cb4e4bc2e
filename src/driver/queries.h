/* queries.h - formulas of the Model Checking Contest (--queries). */
#ifndef CAIRN_DRIVER_QUERIES_H
#define CAIRN_DRIVER_QUERIES_H

#include "driver/load/loader.h"

#include "net/query.h"
#include "report/outcome.h"

/* Reads the formulas that the options name, once the net is parsed. False after an error. */
bool queries_load(struct net_queries *, struct loaded *);
/* Records what the outcome's search has decided, and gives the outcome all answers so far.
 * `is_live`: no terminal component has shown the contrary. */
void queries_answer(struct net_queries *, const struct loaded *, struct outcome *,
                    bool is_live);

#endif
