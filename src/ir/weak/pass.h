/* pass.h - the state of the pass for weak memory, and its stages. Private to this folder.
 *
 * A *cell* is one scalar or array element that has the role TS_DELAYED. A *reference* is a
 * VARIABLE or ELEMENT expression.
 */
#ifndef CAIRN_IR_WEAK_PASS_H
#define CAIRN_IR_WEAK_PASS_H

#include "ir/ir.h"
#include "ir/weak/options.h"

#include "base/diag.h"

/* The limit on the processes that are alive at once, under TS_RA or with liveness claims. Each
 * takes two of a claim's 64 atoms. */
enum { WEAK_MAX_PROCESSES = 16 };

struct weak_references {
  const struct ir_expr **at;
  uint32_t n, capacity;
};

struct weak_edge {
  struct ir_edge edge;
  bool locks_all;                   /* all its accesses to memory are locked */
  struct weak_references exchanged; /* references that are locked in any case */
  /* Under TS_RA: its loads of those, or without any all its loads, are locked only if this
   * holds (failing.c); NULL: always. */
  struct ir_expr *stores_if;
  bool looks_locked;       /* by the usual guess, whatever this reading does */
  bool is_surely_locked;   /* its stores are locked in every reading */
  bool continues_exchange; /* its exchange was a fence at the load, and is none here */
  bool is_fence, is_channel_fence;
  bool needs_empty_buffer;          /* it waits for an empty buffer, in place of a guard */
  const struct ir_variable *tested; /* the wait is only for stores to this; NULL: all */
  bool is_set_up;     /* in init, before another process can move: its stores are not delayed */
  bool follows_store; /* its event may have delayed a store */
  uint32_t added_for; /* for an added fence: the `fence_place` of the edges before it; or 0 */
};

struct weak_edges {
  struct weak_edge *at;
  uint32_t n, capacity;
};

/* A template while it is rewritten. Between the stages, its edges are sorted by location. */
struct weak_process {
  struct ir_process *process;
  bool is_init;
  bool is_direct;   /* it is init, and acts directly on memory in this reading */
  bool has_escapes; /* some edge belongs to an `unless` */
  struct weak_edges edges;
  struct {
    struct ir_location *at;
    uint32_t n, capacity;
  } locations;
  const bool *is_stored; /* by location: it may be there in a stored state; see graph.h */
  const bool *is_tested; /* by original location: a remote reference to a label names it */
  bool *writes;          /* by global; for init, none counts */
};

/* Its writers are counted by instances, and without init. */
struct weak_global {
  enum ts_weak_role role[TS_READINGS];
  enum ts_weak_role given; /* by an option; or TS_ROLES */
  uint32_t first_cell;
  uint32_t n_writers;
  bool is_shared;         /* several processes use it, and init counts */
  bool is_loaded;         /* by a process, and not only in its own update */
  bool shares_elements;   /* some store has another index than _pid, or none */
  bool is_stored_by_init; /* init stores to it after its set-up */
  bool is_per_process;    /* every access has the index _pid, and no property sees it */
};

struct weak_cell {
  struct ir_variable *variable;
  uint32_t index;
};

struct weak {
  struct ir_model *model;
  struct arena *arena;
  struct diag *diag;
  const struct weak_options *options;
  struct ts_weak *notes;
  enum ts_reading reading;      /* for weak_role(): the usual one until weak_number_cells() */
  struct weak_process *process; /* by template */
  uint32_t n_globals;           /* the globals of the original model */
  struct weak_global *global;   /* by ir_variable.position */
  struct {
    struct weak_cell *at;
    uint32_t n, capacity;
  } cells;
  bool has_claims;      /* other than goals, which test single states */
  bool counts_steps;    /* one of them is not known to ignore stuttering */
  bool checks_liveness; /* one of them needs fair commits */
  /* A global that is 1 after an event which has committed a full buffer, but not the stores
   * that came next. Its later values do not matter. NULL if no claim needs it (claims.h). */
  struct ir_variable *was_full;
  /* Likewise, after a fence or a locked step has committed a store of an earlier event. */
  struct ir_variable *was_forced;
};

/* True unless an old trail asks for the rules before revision 5. Records that they matter. */
static inline bool weak_revised(struct weak *w) {
  w->model->revised |= IR_REVISION_5;
  return !(w->model->legacy.unrevised & IR_REVISION_5);
}

static inline bool weak_is_reference(const struct ir_expr *x) {
  return x != NULL && (x->kind == IR_VARIABLE || x->kind == IR_ELEMENT);
}

/* The role of what a reference names. Locals, the variables of this pass and expressions of
 * other kinds count as TS_PRIVATE. */
static inline enum ts_weak_role weak_role_in(const struct weak *w, const struct ir_expr *x,
                                             enum ts_reading reading) {
  if (!weak_is_reference(x))
    return TS_PRIVATE;
  const uint32_t i = x->variable->position;
  return i < w->n_globals && w->model->global[i] == x->variable ? w->global[i].role[reading]
                                                                : TS_PRIVATE;
}

static inline enum ts_weak_role weak_role(const struct weak *w, const struct ir_expr *x) {
  return weak_role_in(w, x, w->reading);
}

/* A variable that may be a ghost must not order the others. */
static inline bool weak_is_sure_memory(const struct weak *w, const struct ir_expr *x) {
  return weak_role_in(w, x, TS_READ_PLAIN) == TS_DELAYED;
}

/* True if some reading delays it. */
static inline bool weak_may_be_memory(const struct weak *w, const struct ir_expr *x) {
  return weak_role_in(w, x, TS_READ_WEAK) == TS_DELAYED;
}

/* The position of the global that an expression refers to, or TS_NONE. */
static inline uint32_t weak_global_of(const struct ir_expr *x) {
  return weak_is_reference(x) && x->variable->owner == NULL ? x->variable->position : TS_NONE;
}

/* True if the edge stores to what is memory in this reading. */
static inline bool weak_stores_in(const struct weak *w, const struct ir_edge *e,
                                  enum ts_reading reading) {
  for (uint32_t i = 0; i < e->n_effects; i++)
    if (weak_role_in(w, e->effect[i].target, reading) == TS_DELAYED)
      return true;
  return false;
}

/* True if the edge starts a process or stores a strong variable. */
static inline bool weak_has_fencing_effect(const struct weak *w, const struct ir_edge *e) {
  for (uint32_t i = 0; i < e->n_effects; i++)
    if (e->effect[i].kind == IR_RUN || weak_role(w, e->effect[i].target) == TS_STRONG)
      return true;
  return false;
}

/* The cells that a reference to memory may denote. */
static inline struct ts_range weak_cells(const struct weak *w, const struct ir_expr *x) {
  const uint32_t first = w->global[x->variable->position].first_cell;
  const bool is_known = x->kind == IR_ELEMENT && x->a->kind == IR_CONST &&
                        (uint32_t)x->a->value < x->variable->length;
  return is_known ? (struct ts_range){first + (uint32_t)x->a->value, 1}
                  : (struct ts_range){first, x->variable->length};
}

/* The stages, in their order. Those that return false have reported an error. */

/* places.c: makes fences of the calls that --barrier names. */
bool weak_mark_barriers(struct weak *);
/* roles.c: gives each global its role in each reading. It needs the next function. */
bool weak_assign_roles(struct weak *);
/* init.c: sets `is_set_up`, once the writers of each global are counted. */
void weak_mark_set_up(struct weak *, struct weak_process *init);
/* locks.c: marks and lists the locked steps. It needs the next function. */
bool weak_find_locks(struct weak *);
/* init.c: notes the guesses about init, and clears `is_direct` if this reading doubts them. */
void weak_read_init(struct weak *, struct weak_process *init);
/* places.c: lists the places of fences, and applies --fence and --no-fence. */
bool weak_place_fences(struct weak *);
/* roles.c: turns to the roles of this reading. */
bool weak_number_cells(struct weak *);
/* late_fences.c: sets `follows_store`, and reads the fences within an event. */
void weak_read_late_fences(struct weak *, struct weak_process *);
/* write_backs.c: makes a branch of each store that may only write the value back. */
void weak_split_write_backs(struct weak *, struct weak_process *);
/* failing.c: sets `stores_if`. */
void weak_find_failing(struct weak *, struct weak_process *);
/* buffers.c and views.c: rewrite the edges for TS_TSO or TS_PSO, and for TS_RA. */
bool weak_add_buffers(struct weak *);
bool weak_add_views(struct weak *);

#endif
