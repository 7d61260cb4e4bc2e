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

struct weak_edge {
  struct ir_edge edge;
  bool is_locked, is_fence;
};

struct weak_edges {
  struct weak_edge *at;
  uint32_t n, capacity;
};

/* A template while it is rewritten. Between the stages, its edges are sorted by location. */
struct weak_process {
  struct ir_process *process;
  bool is_direct; /* it is init, which acts directly on memory */
  struct weak_edges edges;
  struct {
    struct ir_location *at;
    uint32_t n, capacity;
  } locations;
  const bool *is_stored; /* by location: the process may be there in a stored state */
};

struct weak_global {
  enum ts_weak_role role;
  uint32_t first_cell;
  bool is_shared; /* several processes use it, and init counts */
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
  struct weak_process *process; /* by template */
  uint32_t n_globals;           /* of the original model */
  struct weak_global *global;   /* by ir_variable.position */
  struct {
    struct weak_cell *at;
    uint32_t n, capacity;
  } cells;
  bool has_claims;      /* other than goals, which test single states */
  bool counts_steps;    /* one of them is not known to ignore stuttering */
  bool checks_liveness; /* one of them needs fair commits */
};

/* The role of what a reference names. Locals, the variables of this pass and expressions of
 * other kinds count as TS_PRIVATE. */
static inline enum ts_weak_role weak_role(const struct weak *w, const struct ir_expr *x) {
  if (x == NULL || (x->kind != IR_VARIABLE && x->kind != IR_ELEMENT))
    return TS_PRIVATE;
  const uint32_t i = x->variable->position;
  return i < w->n_globals && w->model->global[i] == x->variable ? w->global[i].role
                                                                : TS_PRIVATE;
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

/* roles.c: gives each global its role, numbers the cells and marks the locked steps. */
bool weak_assign_roles(struct weak *);
/* places.c: lists the places of fences, and applies --fence and --no-fence. */
bool weak_place_fences(struct weak *);
/* buffers.c and views.c: rewrite the edges for TS_TSO or TS_PSO, and for TS_RA. */
bool weak_add_buffers(struct weak *);
bool weak_add_views(struct weak *);

#endif
