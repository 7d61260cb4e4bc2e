/* queries.h - answers the formulas of the Model Checking Contest about a net (--queries).
 *
 * The queries and their answers so far are in plan->queries (net/query.h). Three kinds of task
 * search for answers:
 *
 *   the shared task     visits the markings of the whole net, for all queries but LTL
 *   a slice task        has task->query, and searches only the part of the net that affects it
 *   an LTL task         has task->claim and task->formula, and searches their product
 *
 * Walks, proofs (shortcuts.c) and the symbolic engine may answer a query first. The driver
 * calls the functions below in their order: it loads the queries, runs the tasks that are still
 * needed, records each result, and reports the answers.
 */
#ifndef CAIRN_DRIVER_OBSERVE_QUERIES_H
#define CAIRN_DRIVER_OBSERVE_QUERIES_H

#include "driver/plan/net_plan.h"

#include "net/query.h"
#include "report/outcome.h"
#include "report/result/audit.h"

/* ---- loading ---- */

/* Reads the formulas that the options name, once the net is parsed. False after an error. */
bool queries_load(struct plan *);

/* ---- searching ---- */

/* True if the task should be searched, or searched further. `is_large` says that its first,
 * short search has not reached all markings. */
bool queries_need(const struct plan *, const struct plan_task *, bool is_large);

/* True if a single marking has decided the query, --trail asks for a run to that marking, and
 * none is known yet. */
bool queries_lacks_witness(const struct plan *, const struct net_query *);

/* The search of a slice needs to evaluate a query in each marking only if that asks for a
 * bound. Then this fills `bound` with that one query, restated for the slice, and returns it.
 * For any other query, and for NULL, it returns NULL and leaves `bound` alone. */
struct net_queries *queries_of_slice(const struct net_query *, const struct net_model *slice,
                                     struct net_queries *bound);

/* Enters the answers that follow from the end of a task's search: from its having visited all
 * markings, or from a run that its claim accepts. `bound` is the one that queries_of_slice()
 * got. `is_live` is false if a terminal component has shown that the net is not live. */
void queries_record(struct net_queries *, const struct plan_task *, const struct outcome *,
                    const struct net_queries *bound, bool is_live);

/* ---- reporting ---- */

/* The name of a technique in the JSON. */
const char *queries_technique(enum net_technique);

/* A query's answer for a report. Its `answer` is NULL if there is none yet, or if the audit of
 * its technique has failed. A number is printed into the query, which must outlive it. */
struct outcome_answer queries_answer(const struct plan *, const struct audit_summary *,
                                     struct net_query *);

/* Stores all answers in the outcome, with a reason for each that is missing. If the outcome has
 * no search result, this allocates nothing, so it works after memory has run out. */
void queries_report(const struct plan *, const struct audit_summary *, struct outcome *);

#endif
