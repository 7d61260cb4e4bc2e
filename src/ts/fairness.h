/* fairness.h - the conditions of fairness that a model states.
 *
 * A *condition* is a set of steps of one process. An event *takes* it if the process begins
 * its part of the event with one of these, and a state *enables* it likewise (ts_mover says
 * which). A receive by which control *returns* to a process within an event takes conditions,
 * but enables none. A fair run takes a weak condition infinitely often if it is always enabled
 * from some point on, and a strong one if it is enabled infinitely often. A run may also *stop*
 * in any state that enables none.
 */
#ifndef CAIRN_TS_FAIRNESS_H
#define CAIRN_TS_FAIRNESS_H

#include "base/source.h"
#include "ts/claim.h"
#include "ts/ts.h"

#define TS_MAX_FAIR_CONDITIONS 4096u

struct ts_fair_condition {
  const struct ts_owner *owner;
  struct ts_position position; /* of the mark, which all its conditions share */
  const char *values;          /* those of the binders to the left of the mark, or NULL */
  const char *action;          /* as in struct ts_call, if that is all of the option; or NULL */
  bool is_strong;
  bool is_of_process; /* the mark is on the proctype, and not on an option */
};

struct ts_fairness {
  uint32_t n_conditions; /* 0 if all marks are `unfair` */
  const struct ts_fair_condition *condition;
  const uint64_t *idle; /* a bitmap of the actions whose events cannot enable a condition */
  /* Control may return by a receive that, as a first step, would enable a further condition. */
  bool may_return;
};

/* A choice that a step makes, for advice on where a mark belongs. Each copy under a binder has
 * its own. */
struct ts_choice {
  enum ts_choice_kind {
    TS_CHOICE_OPTION,  /* an option that can take a mark */
    TS_CHOICE_VALUE,   /* the value of a select */
    TS_CHOICE_MESSAGE, /* the message that is received from an unordered channel */
    TS_CHOICE_ATOMIC,  /* any of these within an atomic sequence */
    TS_CHOICE_OTHER    /* an option that cannot take a mark for another reason */
  } kind;
  bool is_strong;                /* the option is marked `strongly fair` */
  uint32_t mark, mark_end, body; /* offsets of its mark, which may be empty, and its sequence */
  struct span text;              /* the option, from its `::` on */
  const char *family;            /* of a select: a marked `if` that can replace it */
  const struct ts_choice *outer; /* the option that the same step opens, or NULL */
};

/* Those under which a product is searched; NULL for any other system. */
static inline const struct ts_fairness *ts_assumed_fairness(const struct ts_shape *shape) {
  return shape->product_of != NULL && shape->product_of->assumes_fairness ? shape->fairness
                                                                          : NULL;
}

/* True if the model's language has marks of fairness, and its memory model allows them. */
static inline bool ts_may_state_fairness(const struct ts_shape *shape) {
  return ts_notes(shape)->n_statements > 0 && ts_notes(shape)->weak == NULL;
}

/* The type of a process as its author names it. */
static inline const char *ts_written_type(const struct ts_owner *owner) {
  return strcmp(owner->type, ":init:") == 0 ? "init" : owner->type;
}

#endif
