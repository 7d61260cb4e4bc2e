/* variants.h - several compiled versions of one model that exist at the same time.
 *
 * Searches differ in their reductions, a counterexample is shown without dead variable
 * reduction, and a search may need more process slots. A variant never changes once it is
 * compiled, so that one search can run during a pause of another.
 */
#ifndef CAIRN_DRIVER_LOAD_VARIANTS_H
#define CAIRN_DRIVER_LOAD_VARIANTS_H

#include "driver/load/loader.h"

struct variant_key {
  uint32_t reductions;  /* enum ts_reduction */
  uint32_t control;     /* 1: with the facts for partial order reduction */
  uint32_t layout_size; /* process slots; for a net, bits per counter (0: as loaded) */
  uint32_t slice;       /* 1 + the query whose slice of a net it is; 0: the whole model */
  uint32_t is_brief;    /* 1: as in struct loaded */
  uint32_t conditions;  /* enum language_listing: what replaces its claims */
  uint32_t observed;    /* enum loaded_observed */
};

struct variant {
  struct variant *next;
  struct variant_key key;
  struct loaded *loaded; /* the original, or `copy` */
  struct loaded copy;
  struct profile *profile; /* shared by its searches; may be NULL */
  uint64_t bytes;          /* about what its model takes; 0 for the first variant */
  uint32_t users;
  bool is_retired;
};

struct variants {
  struct variant first;          /* the model as it was loaded */
  const struct net_query *query; /* the queries to which `slice` refers */
  const char *const *invariant;  /* the texts of --invariant, for `conditions` */
  uint32_t n_invariants;
  bool ignores_deadline; /* set while compiling for a result that is already known */
  double parse_seconds, compile_seconds;
  int status; /* after a failure, as in struct loaded */
  char why[600];
};

/* A model is compared with the reduced specification if its own data are reduced, since only
 * then is a counterexample replayed in another variant. */
static inline enum loaded_observed variants_observed_with(unsigned reductions) {
  return reductions & (REDUCE_DEAD | REDUCE_SLICE) ? LOADED_REDUCED : LOADED_WHOLE;
}

/* The model must be compiled. */
void variants_open(struct variants *, struct loaded *);
/* Returns the variant with this key, compiling it if necessary, and adds a user to it. NULL
 * after a failure, which is not printed. A model that is neither compiled nor a net has only
 * one variant. */
struct variant *variants_take(struct variants *, struct variant_key);
/* NULL is allowed. */
void variants_release(struct variants *, struct variant *);
/* Declares that no further search will use the variant. It is closed once it has no users. */
void variants_retire(struct variants *, struct variant *);
/* Closes those that have no users, except the first. They are compiled again if needed. */
void variants_close_unused(struct variants *);
/* The bytes of all but the first. */
uint64_t variants_bytes(const struct variants *);
void variants_close(struct variants *);
/* Like variants_take(), for a variant that fires few events. */
struct variant *variants_take_brief(struct variants *, unsigned reductions,
                                    uint32_t layout_size, enum loaded_observed);

#endif
