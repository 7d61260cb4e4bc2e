/* conditions.h - terms and formulas of a net, as conditions of its stepper (ts/stepper.h).
 *
 * A leaf without a subject says that the action `index` is enabled. One with an index other
 * than TS_NONE says that this place exceeds the term's value. Any other is a term.
 */
#ifndef CAIRN_NET_CONDITIONS_H
#define CAIRN_NET_CONDITIONS_H

#include "net/model.h"

#include "ts/stepper.h"

/* The cell of a place, and its value if the place has a token; 0 for a counter. */
static inline struct ts_flag net_cell(const struct net_model *m, uint32_t place) {
  const struct net_encoding spot = m->layout->encoding[place];
  return m->layout->slot[spot.slot].is_unit
             ? (struct ts_flag){spot.slot, (int32_t)spot.value + 1}
             : stepper_flag(m->ts.stepper, spot.slot);
}

struct net_conditions {
  const struct net_model *model;
  struct arena *arena;
};

struct ts_condition *net_condition(struct net_conditions, const struct net_term *);
/* The marking is a final one. */
struct ts_condition *net_condition_final(struct net_conditions);
/* Some binding of a declared transition is enabled. */
struct ts_condition *net_condition_enabled(struct net_conditions, uint32_t group);
/* A declared place holds at most this many tokens, of all colours together. */
struct ts_condition *net_condition_at_most(struct net_conditions, uint32_t group,
                                           int64_t tokens);
/* No declared place holds more than one. */
struct ts_condition *net_condition_safe(struct net_conditions);

/* The next two are of the kind TS_SUM. The value of a term, or NULL if that is not linear. */
struct ts_condition *net_condition_sum(struct net_conditions, const struct net_term *);
/* The tokens of a marking, or those of its fullest place. */
struct ts_condition *net_condition_tokens(struct net_conditions, bool is_largest);

#endif
