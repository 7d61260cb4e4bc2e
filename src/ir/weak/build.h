/* build.h - constructors for the variables, expressions and edges that the pass adds. */
#ifndef CAIRN_IR_WEAK_BUILD_H
#define CAIRN_IR_WEAK_BUILD_H

#include "ir/weak/pass.h"

/* ---- variables; a NULL owner makes a global ---- */

/* A number from 0 to `max`, or with a length other than 0 an array of these. Reports omit it.
 */
struct ir_variable *weak_new_counter(struct weak *, struct ir_process *owner, const char *name,
                                     uint32_t max, uint32_t length);
/* A scalar of a variable's type, which is zero between the steps. Reports omit it. */
struct ir_variable *weak_new_scratch(struct weak *, struct ir_process *owner,
                                     const struct ir_variable *like);
/* A variable with as many elements as `of`, named after it. A NULL type is that of `of`. */
struct ir_variable *weak_new_copy(struct weak *, struct ir_process *owner,
                                  const struct ir_variable *of, const char *suffix,
                                  const struct ir_type *);
/* The unsigned type that holds 0 to `max`. */
const struct ir_type *weak_counter_type(struct weak *, uint32_t max);

/* ---- expressions ---- */

struct ir_expr *weak_node(struct weak *, struct ir_expr);
struct ir_expr *weak_number(struct weak *, uint32_t);
/* A reference to a scalar, for which the index is ignored, or to an element. */
struct ir_expr *weak_at(struct weak *, struct ir_variable *, struct ir_expr *index);
/* The same with a constant index. */
struct ir_expr *weak_element(struct weak *, struct ir_variable *, uint32_t index);
/* A binary operator. Sums and products of constants are folded. */
struct ir_expr *weak_binary(struct weak *, enum ir_expr_kind, struct ir_expr *,
                            struct ir_expr *);
/* The same with a constant as its right operand. */
struct ir_expr *weak_with(struct weak *, enum ir_expr_kind, struct ir_expr *, uint32_t);
/* A conjunction in which NULL stands for true. */
struct ir_expr *weak_and(struct weak *, struct ir_expr *, struct ir_expr *);
/* condition ? a : b; or a if the condition is NULL. */
struct ir_expr *weak_if(struct weak *, struct ir_expr *condition, struct ir_expr *a,
                        struct ir_expr *b);
/* Stands for a load of the reference, and gives `value` instead if the condition holds. */
struct ir_expr *weak_load_if(struct weak *, struct ir_expr *condition, struct ir_expr *value,
                             struct ir_expr *reference);
/* `count`, which raises the fault of a full buffer unless it is below the limit. */
struct ir_expr *weak_below(struct weak *, struct ir_expr *count, uint32_t limit, struct span);

/* "flag[1]" or "node[0].next". */
const char *weak_cell_name(struct weak *, uint32_t cell);

/* ---- edges ---- */

struct weak_builder {
  struct weak *weak;
  struct ir_edge edge; /* without its effects and marks */
  struct {
    struct ir_effect *at;
    uint32_t n, capacity;
  } effects;
  struct {
    struct ir_mark *at;
    uint32_t n, capacity;
  } marks;
};

/* An edge that belongs to no statement, and that reports do not show. */
struct ir_edge weak_implicit_edge(uint32_t from, uint32_t to, const char *text);

/* Appends an effect of the author's. */
void weak_keep(struct weak_builder *, struct ir_effect);
/* Appends an assignment of the pass. */
void weak_assign(struct weak_builder *, struct ir_expr *target, struct ir_expr *value);
/* Likewise, if the reference is also a part of the value. A target must be a node of its own.
 */
void weak_update(struct weak_builder *, const struct ir_expr *reference, struct ir_expr *value);
void weak_set(struct weak_builder *, struct ir_expr *target, uint32_t value);
/* Adds a mark, which is evaluated before the next effect. */
void weak_mark(struct weak_builder *, struct ir_mark);
/* Adds the mark of a load that may get an old value, in the guard or in the next effect. */
void weak_mark_load(struct weak_builder *, struct ir_mark, bool is_in_guard);
/* Appends the finished edge to a list. */
void weak_finish(const struct weak_builder *, struct weak_edges *);

#endif
