/* outputs.h - the JSON, JUnit and trail files of a verification. */
#ifndef CAIRN_DRIVER_OUTPUT_OUTPUTS_H
#define CAIRN_DRIVER_OUTPUT_OUTPUTS_H

#include "driver/output/rerun.h"
#include "driver/plan/plan.h"

#include "report/outcome.h"

/* Tests, before the search, that the JSON and JUnit files can be written. False after a
 * message. */
bool outputs_probe(const struct options *, struct outcome *);
/* Once the model is parsed: why an output would overwrite another file, or NULL. */
const char *outputs_refusal(const struct loaded *, const char *checkpoint);
/* Writes the trail of a counterexample in `ts`, which is this variant of the model or a product
 * of it. Sets outcome->trail_file, or warns. */
void outputs_write_trail(const struct plan *, const struct loaded *, const struct ts *ts,
                         struct rerun *, struct outcome *);
/* Writes the JSON and JUnit files that were asked for. False after a message, which
 * is left out if outputs_refusal() `has_refused` a file already. */
bool outputs_write_reports(const struct loaded *, const struct outcome *, bool has_refused);

/* The contents of a trail file for this search, except for the error and the fairness. */
struct trailfile outputs_trail(const struct plan *, const struct loaded *, const struct rerun *,
                               const struct outcome *);
/* Writes the file, with the statements of the run in `ts` unless that is NULL. False, with
 * errno set, if it cannot be written. */
bool outputs_save_trail(const char *path, const struct trailfile *, const struct ts *ts,
                        struct budget *);

/* Saves a trail under the name in `rerun`, or else warns. Returns the name if the file can be
 * read back. */
const char *outputs_offer_trail(const struct loaded *, const struct trailfile *,
                                const struct ts *, struct rerun *);

/* Writes the reports of a check that cannot go on, with nothing but the reason. Any thread may
 * call it. */
void outputs_write_lost(const struct options *, const char *reason);

/* False if --trail names a stream, such as a pipe, in which a second trail would follow the
 * first. */
bool outputs_may_replace_trail(const struct plan *);

#endif
