/* refinement.h - the check of --refines: each finite sequence of the model's observations is
 * one of the specification.
 *
 * Its task searches a variant of the model whose monitor holds a set of the specification's
 * nodes (ts/refine/subsets.h). An observation that the set cannot make is a fault with
 * `is_rejection`. See src/ir/PROOFS.md.
 *
 * Unless it says otherwise, a function may be called while other threads search such a variant.
 */
#ifndef CAIRN_DRIVER_REFINE_REFINEMENT_H
#define CAIRN_DRIVER_REFINE_REFINEMENT_H

#include "driver/load/loader.h"

#include "report/outcome.h"

/* Call it between loaded_parse() and loaded_compile(). Loads the specification, and sets the
 * model's `refinement` and `observer`, which are closed with its arena. The options have --only
 * and
 * --ignore. The deadline may be 0.
 * False after a message. */
[[nodiscard]] bool refinement_open(struct loaded *, const struct options *, double deadline);

/* True if the specification shows values. */
bool refinement_shows_values(const struct refinement *);
/* True if the monitor reads nothing but whole lines, as the symbolic engine needs. */
bool refinement_reads_lines_only(const struct refinement *);

/* The next four take an observed variant. */

struct search_covering refinement_covering(const struct loaded *);

/* Why its specification has been cut short, so that no rejection counts; or NULL. */
const char *refinement_limit(const struct loaded *);
/* Why a complete search without a rejection shows nothing; or NULL. */
const char *refinement_doubt(const struct loaded *);
/* Compares a sample of the reduced specification's moves with those of the whole one. False if
 * that rejects one. */
[[nodiscard]] bool refinement_audit(const struct loaded *);

/* What was observed. The result lives in the model's arena. */
const struct outcome_refinement *refinement_report(struct refinement *,
                                                   const struct outcome *safety);

struct refinement_omissions {
  struct refinement_omission {
    const char *why;
    struct ts_position position;
  } *at;
  uint32_t n, capacity;
};

/* Call it when no search runs. Lists where steps of the specification were left out; a place
 * may be listed twice. */
struct refinement_omissions refinement_omissions(struct refinement *);

struct refinement_statements {
  const struct ts_statement **at;
  uint32_t n, capacity;
};

/* After a proof on this variant: the specification's prints and assignments to shown variables
 * that no matched step has executed, each place once. If memory runs out, it jumps to the guard
 * of the model's arena. */
struct refinement_statements refinement_unmatched(const struct loaded *);
/* True if that list has an entry, or if memory has run out. */
bool refinement_has_unmatched(const struct loaded *);

#endif
