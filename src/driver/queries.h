/* queries.h - formulas of the Model Checking Contest (--queries). */
#ifndef CAIRN_DRIVER_QUERIES_H
#define CAIRN_DRIVER_QUERIES_H

#include "driver/load/loader.h"

#include "net/query.h"
#include "report/outcome.h"

/* Reads the formulas that the options name, once the net is parsed. False after an error. */
bool queries_load(struct net_queries *, struct loaded *);
/* Records the queries that the outcome's search has decided, and stores all answers so far in
 * the outcome. `is_live` is true if no terminal component has refuted liveness. */
void queries_answer(struct net_queries *, const struct loaded *, struct outcome *,
                    bool is_live);

#endif
