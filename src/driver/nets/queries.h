/* queries.h - formulas of the Model Checking Contest (--queries). */
#ifndef CAIRN_DRIVER_NETS_QUERIES_H
#define CAIRN_DRIVER_NETS_QUERIES_H

#include "driver/nets/tasks.h"

#include "net/query.h"
#include "report/outcome.h"
#include "report/result/audit.h"

/* Reads the formulas that the options name, once the net is parsed. False after an error. */
bool queries_load(struct plan *);

/* True if a task can still answer something. `is_large` says that its first
 * search was cut short; a last open query is then left to its own search. The shared search
 * must end while an answer is withdrawn. */
bool queries_need(const struct plan *, const struct plan_task *, bool is_large);
/* True if --trail asks for the run that has decided the query, and none is known. */
bool queries_lacks_witness(const struct plan *, const struct net_query *);
/* What the visitor of a search for this query (or NULL) evaluates: `own` for a bound, and
 * otherwise NULL. */
struct net_queries *queries_of_slice(const struct net_query *, const struct net_model *slice,
                                     struct net_queries *own);

/* Records what a complete search, or one for a claim, has shown. `own` is from
 * queries_of_slice(), and `is_live` is true if no terminal component has refuted liveness. */
void queries_record(struct net_queries *, const struct plan_task *, const struct outcome *,
                    const struct net_queries *own, bool is_live);
/* As in the JSON. */
const char *queries_technique(enum net_technique);
struct outcome_answer queries_answer(const struct plan *, const struct audit_summary *,
                                     struct net_query *);
/* Stores all answers in the outcome. Needs no memory if that has no result. */
void queries_report(const struct plan *, const struct audit_summary *, struct outcome *);

#endif
