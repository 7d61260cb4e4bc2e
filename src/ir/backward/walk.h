/* walk.h - the tables and the working state for undoing an action. Used only by this folder and
 * native/emit/backward; see predecessors.c.
 *
 * Here *the row* is the working copy of the state that becomes a predecessor. An *unknown* is a
 * slot of it that the action overwrote, and whose old value is not yet determined.
 */
#ifndef CAIRN_IR_BACKWARD_WALK_H
#define CAIRN_IR_BACKWARD_WALK_H

#include "ir/backward/boxes.h"
#include "ir/values/bounds.h"
#include "ir/values/flatten.h"
#include "ir/values/pairs.h"
#include "ir/values/partial_state.h"

/* Limits. The first five bound, in order: the values of one unknown that an index or a
 * calculation depends on; and, per action, the values of all such unknowns together, the
 * candidate states, the values given to unknowns before the first step, and the temporaries.
 * For unfiltered predecessors all but the last are scaled up (undo.limit_scale), enough for one
 * variable of 16 bits or two of eight. */
enum {
  UNDO_MAX_VALUES = 4096,
  UNDO_MAX_TRIED = 16384,
  UNDO_MAX_CANDIDATES = 256,
  UNDO_MAX_FILLED = 1024,
  UNDO_MAX_TEMPORARIES = 256,
  /* Steps in one event, and steps undone for one final step. */
  UNDO_MAX_STEPS = 128,
  UNDO_MAX_WORK = 4096,
  UNDO_MAX_FIRED = 64, /* events fired in one batch */
  UNDO_SEEN_WORDS = 1 << 15,
  UNDO_SEEN_BUCKETS = 1 << 11,
  UNDO_MAX_FIELDS = 32,
  UNDO_EVENT_TEMPORARIES = 1024,
  UNDO_UNFILTERED_SCALE = 16
};

/* Additional tables for a model with process instances. */
struct undo_instances {
  const struct flat_model *flat;
  /* by process: the steps that initialise it when it is created */
  const struct small_steps *start;
  const bool *may_continue; /* by action: its event may include further steps */
  const bool *may_start;    /* by action: a state may be stored at its source location */
  const bool *never_last;   /* by action: no event ends with it */
  const bool *may_follow;   /* by action: its process may already have control at its source */
  const uint32_t *hidden;   /* slots that are zero in every state */
  uint32_t n_hidden;
  bool any_chains;
};

/* A hash set of the partial states met while undoing one state, each with a tag. Its size is
 * fixed, because nothing may be allocated there. */
struct undo_seen {
  uint32_t n;
  uint32_t bucket[UNDO_SEEN_BUCKETS]; /* record numbers, from 1; 0 if empty */
  uint64_t record[UNDO_SEEN_WORDS]; /* each record: the tag, the row, the bitmap of unknowns */
};

/* The results of analysing a model, shared by all walks. */
struct undo {
  const struct ir_model *model;           /* flattened: it has no instances */
  const struct undo_instances *instances; /* NULL if the original model has none */
  const struct ir_actions *actions;
  const struct ts_shape *shape;
  const struct small_steps *steps; /* by action */
  const struct bounds *bounds;
  const struct pairs *pairs; /* NULL if not available */
  const uint32_t *first;     /* by process: the index of its first location in `start` */
  const uint32_t *start; /* by location: where the actions that lead to it begin in `order` */
  const uint32_t *order;
  bool commits; /* some location is committed */
  /* an action fires whenever no committed process precedes it, its guards hold and no step
   * fails */
  bool is_plain;
  uint32_t limit_scale; /* multiplies the limits on values; its square, those on candidates */
  const struct undo *unfiltered; /* the variant without reachability filters */
  bool *compiled;                /* by action: compiled code counts its predecessors */
  bool lists;                    /* compiled code also lists them */
  bool has_rest;
  /* like `start` and `order`, but without compiled actions */
  const uint32_t *rest_start, *rest;
};

/* An intermediate value of an action, as far as the steps undone so far reveal it. */
struct temporary {
  int32_t value;
  bool known;
  const struct ir_type *type; /* the type it was truncated to, or NULL */
};

/* The message of a rendezvous whose receive has been undone, but not yet its send. */
struct undo_offer {
  const struct ir_channel *channel; /* NULL if there is no offer */
  uint32_t receiver;                /* the receiver's process slot */
  struct temporary value[UNDO_MAX_FIELDS];
};

/* A backtracking search for the predecessors of the state `after`. Steps are undone in place on
 * `row`. */
struct walk {
  struct partial_state row;
  const struct undo *u;
  const struct ts *ts;
  const uint8_t *after;
  uint32_t length;
  uint8_t *fired, *now; /* scratch rows for firing; the result of pairs_read() for the state */
  struct temporary *temporary, *all_temporaries;
  const struct small_steps *steps;
  uint32_t action;
  uint32_t skip, n;      /* predecessors of this action to skip, and found so far */
  uint32_t n_candidates; /* candidate states tried for this action */
  uint64_t filled;       /* values given to unknowns before its first step */
  uint64_t tried;        /* values given to unknowns between its steps */
  struct ts_batch *out;  /* NULL to count only */
  struct boxes *boxes;   /* if not NULL, collects rows with their remaining unknowns */
  bool full, gave_up;
  /* Undoes steps k-1 down to 0. */
  void (*undo_steps)(struct walk *, uint32_t k);
  /* With instances: the actions of the event, the last one first. `work` counts those undone,
   * to limit the search. */
  uint32_t path[UNDO_MAX_STEPS], n_path, work, n_temporaries;
  struct undo_seen *seen;
  uint64_t *others; /* a `skip` set for ts_code.successors, holding all actions */
  /* called when all of `steps` are undone; NULL means undo_event_start() */
  void (*then)(struct walk *);
  const struct undo_creation *creation;
  struct undo_offer offer;
  struct ts_event event;  /* the event that was found */
  uint32_t source_length; /* the length of the predecessor */
  /* If not NULL, only this event is wanted. */
  const struct ts_event *only;
};

/* True if the batch is full or a limit was exceeded. */
static inline bool undo_is_stopped(const struct walk *w) {
  return w->full || w->gave_up || w->row.overflowed;
}

/* Charges the enumeration of `values` to the limits. False, with w->gave_up set, if that
 * exceeds them. */
static inline bool undo_may_try(struct walk *w, const struct values *values) {
  const uint64_t n = values_count(values), patience = w->u->limit_scale;
  w->tried += n;
  w->gave_up |= n > patience * UNDO_MAX_VALUES || w->tried > patience * UNDO_MAX_TRIED;
  return !w->gave_up;
}

/* Charges one more candidate state. False, with w->gave_up set, if there are too many. */
static inline bool undo_may_fire(struct walk *w) {
  w->gave_up |= ++w->n_candidates > w->u->limit_scale * w->u->limit_scale * UNDO_MAX_CANDIDATES;
  return !w->gave_up;
}

/* Arithmetic that saturates at UINT64_MAX. */
static inline uint64_t undo_times(uint64_t a, uint64_t b) {
  return b > 0 && a > UINT64_MAX / b ? UINT64_MAX : a * b;
}

static inline uint64_t undo_plus(uint64_t a, uint64_t b) {
  return a > UINT64_MAX - b ? UINT64_MAX : a + b;
}

/* Reports the row as a predecessor if firing w->event from it yields the state. */
void undo_fire(struct walk *);

/* Call when all steps are undone: fills the remaining unknowns and reports the predecessors. */
void undo_event_start(struct walk *);

typedef void undo_resume(struct walk *, uint32_t k, uint32_t argument);
/* Picks an unknown that the expression depends on, and calls `resume` with each of its possible
 * values, passing on k and `argument`. Gives up if they are too many. */
void undo_enumerate(struct walk *, const struct ir_expr *, undo_resume *resume, uint32_t k,
                    uint32_t argument);

/* Fills the unknowns that a conjunct of the guard determines. False if a conjunct is known to
 * be false. */
bool undo_holds(struct walk *, const struct ir_expr *);

/* The next unknown to fill, or TS_NONE. When boxes are collected, independent unknowns are left
 * unfilled. */
uint32_t undo_next_unknown(const struct walk *);
/* Adds the row to w->boxes, with the possible values of its unknowns. */
void undo_add_box(struct walk *);

/* Undoes all events of the joint step of a synchronous system. The row must have no changes
 * yet. */
void undo_joint_step(struct walk *, uint32_t action);
/* An upper bound on the candidates that undo_joint_step() fires in any state. */
uint64_t undo_joint_candidates(const struct undo *);

/* ---- with instances ---- */

/* Flattens the model and sets u->model, actions, steps and instances. With `reached`, the
 * tables need only hold for reachable states. */
void undo_flatten(struct undo *, const struct ir_model *, const struct ir_actions *,
                  bool reached);
/* Flattens the model and runs the value analyses. False if there are too many actions. */
bool undo_open_instances(struct undo *, const struct ir_model *, const struct ir_actions *,
                         const struct ts_shape *);
/* The location of a process, as an offset into its part of `start`. Returns its number of
 * locations if it may just have terminated, and otherwise TS_NONE if it does not exist. */
uint32_t undo_location(const struct walk *, uint32_t process);
/* Undoes all events whose last step is the action. */
void undo_last(struct walk *, uint32_t action);
/* Undoes the steps, using a fresh range of temporaries, and then calls w->then. Gives up if
 * they are incomplete. */
void undo_nested(struct walk *, const struct small_steps *);
/* Records the row under `tag`. False if it was recorded before, or if the set is full, which
 * sets w->gave_up. */
bool undo_is_new(struct walk *, uint32_t tag);
/* Fires w->action from the row, and reports each event that leads to the state. */
void undo_fire_instances(struct walk *);
/* Reports the row as a predecessor through w->event, unless w->only asks for another event. */
void undo_found(struct walk *);

/* The number of live processes in the row. */
uint32_t undo_n_live(const struct walk *);
/* True if this instance exists in the row. */
bool undo_is_live(const struct walk *, uint32_t process);

/* Undo step k: a channel operation, a `run`, or the termination of a process. */
void undo_channel_op(struct walk *, uint32_t k, uint32_t unused);
void undo_run(struct walk *, uint32_t k);
void undo_end(struct walk *, uint32_t k);

#endif
