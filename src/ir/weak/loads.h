/* loads.h - finds what a statement reads outside its own process, and can replace its loads.
 *
 * Expressions are never changed in place. What is returned shares the unchanged parts.
 */
#ifndef CAIRN_IR_WEAK_LOADS_H
#define CAIRN_IR_WEAK_LOADS_H

#include "ir/weak/pass.h"

struct weak_load {
  /* A reference to a global, whose index is already rewritten; or an expression of the kind
   * FOREIGN, LIVE, TIMEOUT, LENGTH, FREE_SPACE or POLL. */
  struct ir_expr *source;
  struct ir_expr *value;          /* what replaces it */
  struct ir_expr *condition;      /* under which it is evaluated, as after &&; NULL: always */
  const struct ir_effect *effect; /* the original that has it; NULL: a guard or a message */
  const struct weak_edge *edge;   /* the edge that has the load; NULL: it is plain */
  bool is_locked;
  struct ir_expr *locked_if; /* the rewritten `stores_if` of a locked one, or NULL */
  bool is_observed;  /* its effect prints a line that is compared with a specification */
  bool is_inherited; /* from the guard of an earlier option, which an `else` tests too */
};

struct weak_loads {
  struct weak_load *at;
  uint32_t n, capacity;
};

struct weak_reader {
  struct weak *weak;
  /* Returns what stands for a load from memory. NULL: loads stay as they are. */
  struct ir_expr *(*replace)(void *context, const struct weak_load *);
  void *context;
  struct weak_loads loads; /* found by the latest call below, in the order of evaluation */
};

/* Returns edge i with its guard and its channel operation rewritten. */
struct ir_edge weak_read_conditions(struct weak_reader *, const struct weak_process *,
                                    uint32_t i);
/* Returns effect k with its expressions rewritten, including the index of its target. */
struct ir_effect weak_read_effect(struct weak_reader *, const struct weak_edge *, uint32_t k);

/* All loads of edge i, as they are. */
struct weak_loads weak_edge_loads(struct weak *, const struct weak_process *, uint32_t i);
/* Those of a template's initialisers. */
struct weak_loads weak_start_loads(struct weak *, const struct ir_process *);

/* True if two references, or other expressions, are written alike. */
bool weak_is_same(const struct ir_expr *, const struct ir_expr *);
/* True of !c and c, of a == b and a != b, and of < and >=, or <= and >, in that order. */
bool weak_negates(const struct ir_expr *, const struct ir_expr *);
bool weak_is_among(struct weak_references, const struct ir_expr *);
bool weak_assigns(const struct ir_edge *, const struct ir_expr *reference);
bool weak_changes_index(const struct ir_edge *, const struct ir_expr *reference);
/* True if the edge's accesses to this reference are locked. */
bool weak_locks(const struct weak *, const struct weak_edge *, const struct ir_expr *);
/* True if edge i is part of a locked instruction. An `else` is, beside an exchange. */
bool weak_is_locked(struct weak *, const struct weak_process *, uint32_t i);
/* True if effect k is a plain store to memory. */
bool weak_delays(const struct weak *, const struct weak_edge *, uint32_t k);
/* True of the x on the right of x = f(x). */
bool weak_is_update(const struct weak_load *);
/* True of a[_pid]. */
bool weak_is_own_element(const struct ir_expr *reference);
/* True if edge i may block until another process has moved. The roles must be assigned. */
bool weak_may_wait(struct weak *, const struct weak_process *, uint32_t i);

/* False for what an assertion or an unobserved print reads, which the modelled program does not
 * load. */
static inline bool weak_is_program_load(const struct weak_load *load) {
  return load->effect == NULL || load->is_observed ||
         (load->effect->kind != IR_ASSERT && load->effect->kind != IR_PRINT);
}

static inline bool weak_is_channel_load(const struct weak_load *load) {
  const enum ir_expr_kind kind = load->source->kind;
  return kind == IR_LENGTH || kind == IR_FREE_SPACE || kind == IR_POLL;
}

#endif
