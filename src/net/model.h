/* model.h - a net as a transition system, with its invariants, measures and claims. */
#ifndef CAIRN_NET_MODEL_H
#define CAIRN_NET_MODEL_H

#include "net/layout.h"
#include "net/marking.h"
#include "ts/claim.h"

struct net_backward;

struct net_measure { /* an integer expression that is evaluated in each marking */
  const char *text;
  const struct net_term *value;
};

struct net_options {
  bool backward;         /* predecessors are needed, too */
  uint32_t counter_bits; /* the width of places without a proven bound: 8, 16 or 32; 0: 8 */
  bool is_widened;       /* Cairn chose that width after an overflow; the shape records it */
  const struct net_layout *like; /* as for net_layout() */
  uint32_t n_properties, n_measures;
  const struct net_property *property;
  const struct net_measure *measure;
  uint32_t n_atoms, n_claims;
  const struct net_atom *atom;
  const struct claim *claim;
};

struct net_model {
  struct ts ts;
  struct ts_code code;
  const struct net *net;
  const struct net_layout *layout;
  const struct fire *fire;
  /* NULL: predecessors were not requested or cannot be computed */
  const struct net_backward *backward;
  const struct net_property *property;
  const struct net_measure *measure;
  uint32_t n_properties, counter_bits;
  struct ts_shape *shape; /* the shape of the ts */
  const struct net_atom *atom;
  bool wants_backward;
};

/* Builds the transition system of a net that net_trim() has processed, in the net's arena.
 * Returns NULL, with a message in *why, if a marking is too large. */
struct net_model *net_open(const struct net *, const struct net_options *, const char **why);

/* Opens the same net and properties again, with counters of `bits` bits (0: the default). */
struct net_model *net_widen(const struct net_model *, uint32_t bits, const char **why);

/* Why the predecessors of the net's markings cannot be computed, or NULL if they can. */
const char *net_why_no_predecessors(const struct net *);

/* Appends claims and their atoms to the model. The new claims' atom numbers index `atom`. */
void net_add_claims(struct ts *, const struct net_atom *atom, uint32_t n_atoms,
                    const struct claim *, uint32_t n_claims);

/* The model of a ts that net_open() made. */
static inline const struct net_model *net_model_of(const struct ts *ts) {
  return (const struct net_model *)ts->self;
}

/* The model of any ts, or NULL if it is not a net. */
const struct net_model *net_model_or_null(const struct ts *);

/* The initial marking, in the net's arena. */
const uint8_t *net_initial(const struct net_model *);

/* Whether a declared transition is enabled for some binding. */
bool net_group_enabled(const struct net_model *, uint32_t group, const uint8_t *state);

/* The net as a stepper (ts/stepper.h) with a process for each action, in the net's arena. */
/* It must be the model's own when it is used. With `trusts_units`, the places of a declared
 * unit share a cell. */
const struct ts_stepper *net_stepper(const struct net_model *, bool trusts_units);

#endif
