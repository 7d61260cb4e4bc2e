/* por_check.h - tests the conditions on which the proof of partial order reduction rests.
 *
 * The search reports how it expanded each state. The conditions are then tested with the
 * successor function alone, so a mistake in the static analysis shows even where the verdict
 * happens to be right:
 *   - each reduced set is persistent, and its events are invisible (persistence.h);
 *   - no event is postponed forever;
 *   - the claim cannot count steps;
 *   - under weak fairness, no fair run is hidden (fair_check.h).
 * Of a product, the states of the system are tested, and the atoms of the claim are visible.
 * The method and its limits: src/search/reduce/PROOFS.md.
 */
#ifndef CAIRN_TS_CHECK_POR_CHECK_H
#define CAIRN_TS_CHECK_POR_CHECK_H

#include "ts/check/commutation.h"

struct por_check;

struct por_check_report {
  const char *complaint; /* the first condition that failed, or NULL; owned by the check */
  uint64_t sets;         /* reduced sets that were tested */
  uint64_t bounded;      /* sets whose outside steps were followed only part way */
  uint64_t outside;      /* states reached by steps outside a set, in which it was tested */
  bool lacked_memory;    /* some test was not made */
};

/* For searches of a model or of a product, which must outlive the check. NULL if the budget is
 * exhausted. */
struct por_check *por_check_open(const struct ts *, struct budget *);
/* Likewise, with the parts of the product given apart. */
struct por_check *por_check_open_for(const struct commutation_subject *, struct budget *);
void por_check_close(struct por_check *); /* accepts NULL */

struct por_check_expansion {
  const uint8_t *state; /* a whole row */
  uint32_t length;
  const struct ts_edge *chosen; /* the events of the reduced set */
  uint32_t n_chosen;            /* 0 if the state was fully expanded */
  const struct ts_batch *batch; /* the search's batch, whose tick can end a long test */
  bool is_fair;                 /* only weakly fair cycles count */
  uint64_t credit;              /* work for the states outside the set; 0: the check decides */
};

/* Records an expansion and tests its reduced set. Thread-safe. */
void por_check_add(struct por_check *, struct por_check_expansion);

/* After the search: tests that no event is postponed forever. States that were never expanded
 * count as fully expanded. Unless it `has_all` expansions, it tests only the claim. */
void por_check_proviso(struct por_check *, bool has_all);

struct por_check_report por_check_report(const struct por_check *);

#endif
