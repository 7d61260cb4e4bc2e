/* methods.h - parses the options that select the search order, store and forgetting method. */
#ifndef CAIRN_DRIVER_METHODS_METHODS_H
#define CAIRN_DRIVER_METHODS_METHODS_H

#include "driver/load/loader.h"

#include "search/forget/forget.h"
#include "search/forget/strategy.h"
#include "search/rules.h"

#define METHODS_MESSAGE_SIZE 500u
/* The average number of visits per state at which a search that forgets gives up. */
#define METHODS_MAX_VISITS   20u

struct methods {
  struct strategy strategy;
  const char *strategy_text;              /* the strategy of --forget, or NULL */
  const char *reduce_text;                /* all that --reduce names, or NULL */
  const struct reduction_kind *automatic; /* what --reduce auto may choose, or NULL */
  bool chooses_chain;                     /* --reduce auto also decides on chain reduction */
  struct measure order_measure, progress;
  uint32_t order_expression;           /* index into loaded.measure, or TS_NONE */
  uint32_t first_progress, n_progress; /* the range of --progress in loaded.measure */
  uint32_t level;                      /* the level of --progress auto, or TS_NONE */
  struct rules_case combination;
  const struct rule *broken; /* the rule that refuses the combination, or NULL */
};

/* The default order for an engine; NULL stands for reachability. */
const struct frontier_kind *methods_order(const struct engine *);
/* The search for cycles that the options name or need, or else the one with the usual name. */
const struct engine *methods_engine(const struct config *, const struct search_options *,
                                    const char *usual);

/* Reads --order, --store, --forget, --progress and --reduce into the search options, and adds
 * the expressions that must be loaded with the model. Returns a message, in the arena, about an
 * invalid value or combination, or NULL. Rules that depend on the engine are checked later, by
 * plan_choose(), once the properties are known. */
const char *methods_read(struct methods *, const struct config *, struct loaded *,
                         struct search_options *);

/* The result of checking a `cairn check` command line without its model. */
struct methods_judged {
  const char *why;                /* an error message, or NULL */
  const struct rules_case *about; /* NULL if the error is not in the combination */
  const struct rule *broken;      /* the first rule that is broken, or NULL */
};

/* Checks the arguments, given as to main(). The result points into the arena or into them. */
void methods_judge(struct arena *, int argc, char **argv, struct methods_judged *);

/* Sets up the measures and the action order. Call it after each compilation of the model.
 * Returns an error message, or NULL. */
const char *methods_measure(struct methods *, const struct config *, struct loaded *,
                            const struct ts *, struct search_options *);

/* After methods_read(): true if the methods can search for cycles that meet the pairs of a
 * claim (ts/claim.h). Otherwise premises must be translated.
 *
 * Only an engine that can be fair takes pairs. So this asks whether the rules (search/rules.h)
 * allow the engine of --cycles, by default `scc`, with the other options. Threads are no
 * obstacle, since a task with pairs gets only one. Ranks are, unless the plan may leave them
 * idle or each has runs of its own. */
bool methods_take_pairs(const struct methods *, const struct config *);

#endif
