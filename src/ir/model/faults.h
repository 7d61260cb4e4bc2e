/* faults.h - lists and numbers the faults, truncations and prints of a model.
 *
 * The C generator and the interpreter look the numbers up by *construct*: the address of an
 * expression, effect, edge or other part of the IR. A construct is numbered at its first visit.
 *
 * Trails and checkpoints store fault numbers, so the order of visits must never change, nor
 * which checks are omitted. The order is:
 *   1. With instances: the lack of a process slot; the parameters and initialisers of each
 *      template; the trace; then for each template its edges inside d_steps, its `provided`
 *      clause, its rendezvous receives, and the steps that it initiates. Edges are in the order
 *      of ir_edges_in_order(). Templates without instances are skipped.
 *      In a synchronous system: for each process all guards, then all effects; the limit on
 *      combinations.
 *      Otherwise: the actions in order, with the receives of one process grouped by location.
 *      What follows a guard that is ir_is_never() is skipped.
 *   2. Properties, atoms, the changes of claims, and measures.
 *   3. The expressions of compiled predecessors (ir_add_operand_fault()).
 *   4. *Late* faults: those in values that are discarded, as in `_ = a[i]`.
 *
 * Within a step the order is that of evaluation, except that the fault of an assertion, a
 * `run`, a channel lookup or an `xr` or `xs` claim precedes those of its operands. For example,
 * `assert(a[i / n])` has the assertion, the division and the index, in this order. A step on a
 * channel that is not constant is visited once for each kind of channel.
 *
 * A value that may not fit has a cut (IR_TRUNCATION), or a fault (IR_MISFIT) if the model
 * forbids overflow. The cut of an option in a d_step is numbered by its edge.
 */
#ifndef CAIRN_IR_MODEL_FAULTS_H
#define CAIRN_IR_MODEL_FAULTS_H

#include "ir/model/channel_kinds.h"

#include "base/pair_map.h"

/* What a construct may have a number for. */
enum ir_numbered { IR_FAULT, IR_SECOND_FAULT, IR_MISFIT, IR_TRUNCATION, IR_OUTPUT };

/* The number of a fault that was considered and needs no check. */
#define IR_NO_CHECK (PAIR_MAP_NONE - 1)

/* The generator splits expressions that are nested deeper, which affects ir_is_never(). */
#define IR_MAX_HEIGHT 24u

struct ir_faults {
  struct ir_seen *seen; /* in the scope of shared values that is being visited; or NULL */
  /* set by the caller: */
  const struct ir_model *model;
  bool lists_truncations;
  uint32_t max_held; /* unstored states of an atomic sequence; for the message of that limit */

  struct pair_map numbers; /* by construct and enum ir_numbered */
  uint32_t first_late;     /* late faults count from here; set by ir_publish_faults() */
  struct ir_fault_list {
    struct ts_fault *at;
    uint32_t n, capacity;
  } list, late;
  struct {
    struct ts_cut *at;
    uint32_t n, capacity;
  } truncations;
  struct {
    struct ts_print *at;
    uint32_t n, capacity;
  } prints;
  struct channel_kinds kinds;
  bool has_sequences, has_rendezvous; /* some visited step needs unstored states; a partner */
  uint32_t n_checks, n_visits;        /* visits of faults and of expressions so far */
};

/* Numbers a model that is laid out and reduced, in its arena. Sets shape->no_slot_fault. */
void ir_number_faults(struct ir_faults *, const struct ir_actions *, struct ts_shape *);
/* Adds the fault of an ELEMENT, CHECKED or operator, if ir_node_may_fail(). */
void ir_add_operand_fault(struct ir_faults *, const struct ir_expr *);
/* Appends the late faults, and gives the lists to the shape. Nothing may be added later. */
void ir_publish_faults(struct ir_faults *, struct ts_shape *);

/* PAIR_MAP_NONE if the construct has no such number. */
static inline uint32_t ir_number_of(const struct ir_faults *f, const void *construct,
                                    enum ir_numbered what) {
  return pair_map_find(&f->numbers, (uintptr_t)construct, what);
}

/* The construct for an error code of embedded C. Codes count from 1, and their faults are
 * consecutive. */
static inline const void *ir_fragment_error(const struct ir_fragment *c, uint32_t code) {
  return (const char *)c + code;
}

/* True if a value in the range may not fit the type. */
static inline bool ir_may_truncate(struct ir_range value, const struct ir_type *type) {
  const struct ir_range r = ir_type_range(type);
  return value.low < r.low || value.high > r.high;
}

/* True if the effect assigns to an int a sum, difference or product that may wrap. */
static inline bool ir_may_wrap_int(const struct ir_effect *e) {
  const struct ir_expr *target = e->target->kind == IR_FOREIGN ? e->target->b : e->target;
  const enum ir_expr_kind kind = e->value->kind;
  return (kind == IR_ADD || kind == IR_SUB || kind == IR_MUL) &&
         target->variable->type->bits == 32 && ir_wraps(e->value);
}

/* True if an edge inside a d_step is an option whose executability can be tested without any
 * effect. All such options of a location but the first have a cut. */
bool ir_is_testable(const struct channel_kinds *, const struct ir_edge *);

/* For a model without instances: true if the guard's range is 0 alone, and it needs neither a
 * check nor splitting. */
bool ir_is_never(const struct ir_expr *guard);

#endif
