/* predecessors.c - emits C code that counts or lists the predecessors through one action.
 *
 * --forget pseudo-root mostly needs just their number. --store comback:backward also uses the
 * lists.
 *
 * This specialises the interpreter (ir/backward/predecessors.c) for an action. It decides
 * statically which slots were overwritten, which of them can be solved for, and in which order
 * the others are enumerated. The result is one C function with a loop for each unknown that
 * something depends on; the other unknowns only multiply the count. The pair analysis filters
 * all values of an unknown at once, as a 64-bit mask. No candidate is fired forward: the code
 * is exact, and tests every evaluation that could be a model error.
 *
 * An unsupported action (an index that reads its own array, or code that grows too large) is
 * left to the interpreter. The two give the same count whenever both have one.
 *
 * If lists are compiled, each action gets a second function, which loops over every unknown and
 * reports each row.
 *
 * Loops do not restore the row, so they must not overwrite what was set outside them and is
 * read inside. pred_slot.loops and pred_gen.copied_at serve to detect that.
 */
#include "native/emit/backward/predecessors.h"

#include <stdio.h>

/* ---- steps ---- */

/* One step evaluates an expression into a temporary, and a later one stores that, so undoing
 * the store reveals the temporary. Records that `cell` holds its value. With `copy`, saves it
 * in a new C variable. */
static void record_stored(struct pred_gen *b, const struct small_step *step, const char *cell,
                          bool copy) {
  struct pred_temporary *t = &b->temporary[step->temporary];
  t->seen = true;
  t->type = step->expr->variable->type;
  if (copy) {
    const uint32_t name = b->names++;
    emit_line(b->e, "const int32_t v%u = %s;", name, cell);
    snprintf(t->text, sizeof t->text, "v%u", name);
  } else {
    snprintf(t->text, sizeof t->text, "%.31s", cell);
  }
}

/* Undoes a store to an already changed slot, which reveals the stored value and becomes unknown
 * again. If it is still unknown, the value was overwritten unread and reveals nothing. */
static void store_again(struct pred_gen *b, const struct small_step *step,
                        struct pred_slot *at) {
  if (at->is_unknown)
    return;
  b->unsupported |=
      at->loops != b->loops; /* the next iteration would read what this one writes */
  record_stored(b, step, pred_cell(b, at).at, true);
  at->is_unknown = true;
  at->is_constant = at->is_bounded = at->checked = false;
}

/* Undoes a store to a fixed slot: its present value is the stored one, and its old one unknown.
 * An alias with a run-time index becomes fixed. `from_state` is a generator whose cells are all
 * in `s`. */
static void store_slot(struct pred_gen *b, const struct small_step *step, uint32_t slot) {
  const struct ir_variable *v = step->expr->variable;
  struct pred_slot *at = pred_find_alias(b, v, NULL, slot - v->first_slot);
  if (b->unsupported || b->unreachable)
    return;
  if (at != NULL) {
    at->slot = slot;
    at->array = NULL;
    store_again(b, step, at);
    return;
  }
  /* If the array is already in the row, the next iteration would read what this one leaves
   * there. */
  b->unsupported |= pred_is_written(b, slot) && pred_was_read(b, v, slot - v->first_slot);
  const struct pred_gen from_state = {.e = b->e, .in = {.work = "s"}};
  record_stored(b, step, pred_cell_of(&from_state, slot).at, false);
  pred_copy_to_row(b, v);
  pred_change(b, slot);
}

/* Declares a C variable i%u that holds the index, and returns its number. */
static uint32_t print_index(struct pred_gen *b, const struct ir_expr *target) {
  const uint32_t name = b->names++;
  char head[40];
  const size_t from = b->e->expr.length;
  emit_index(b->e, &b->in, target);
  snprintf(head, sizeof head, "const uint32_t i%u = (uint32_t)(", name);
  emit_statement(b->e, head, from, ");");
  return name;
}

/* Like store_slot(), for an array element whose index, target->a, is known only at run time. */
static void store_element(struct pred_gen *b, const struct small_step *step) {
  const struct ir_expr *target = step->expr;
  const struct ir_variable *v = target->variable;
  if (pred_mentions(target->a, v) || v->length > PRED_MAX_ELEMENTS) {
    b->unsupported = true;
    return;
  }
  pred_enumerate(b, target->a);
  if (b->unreachable || b->unsupported)
    return;
  const uint32_t name = print_index(b, target);
  struct pred_slot *at = pred_find_alias(b, v, target->a, name);
  if (b->unsupported || b->unreachable)
    return;
  if (at != NULL) {
    at->expr = target->a;
    store_again(b, step, at);
    return;
  }
  /* The next iteration may select another element, and find in the row what this one leaves
   * there. */
  b->unsupported |= pred_is_written(b, v->first_slot) &&
                    b->loops > b->copied_at[b->e->shape->slot[v->first_slot].variable];
  const struct pred_gen from_state = {.e = b->e, .in = {.work = "s"}};
  at = pred_change(b, v->first_slot);
  at->array = v;
  at->index = name;
  at->expr = target->a;
  record_stored(b, step, pred_cell(&from_state, at).at, true);
  pred_copy_to_row(b, v);
}

/* Index expressions that read the stored variable are forgotten, since its value now changes.
 * An index outside the array is a model error, so that the action never completes. */
static void undo_store(struct pred_gen *b, const struct small_step *step) {
  const struct ir_expr *target = step->expr;
  const struct ir_variable *v = target->variable;
  for (uint32_t i = 0; i < b->changed.n; i++)
    if (pred_mentions(b->changed.at[i].expr, v))
      b->changed.at[i].expr = NULL;
  const struct ir_range r =
      target->kind == IR_ELEMENT ? ir_range(target->a) : (struct ir_range){0, 0};
  if (r.low != r.high)
    store_element(b, step);
  else if (r.low >= 0 && r.low < (int64_t)v->length)
    store_slot(b, step, v->first_slot + (uint32_t)r.low);
  else
    b->unreachable = true;
}

/* If the result is known (`seen`), solves for the expression's unknowns, or else loops over
 * them and compares. Otherwise only the checks for model errors are needed. */
static void undo_evaluate(struct pred_gen *b, const struct small_step *step) {
  const struct pred_temporary *t = &b->temporary[step->temporary];
  if (!t->seen) {
    if (!small_steps_may_fail(step->expr))
      return;
    pred_enumerate(b, step->expr);
    if (b->unreachable || b->unsupported)
      return;
    char name[32];
    emit_spill_operand(b->e, &b->in, step->expr, name, sizeof name);
    emit_line(b->e, "(void)%s;", name);
    return;
  }
  const uint32_t bits = ir_type_bits(t->type), own = ir_type_bits(step->type);
  bool certain;
  while (!b->unreachable && !b->unsupported &&
         pred_unknown_in(b, step->expr, &certain) != NULL) {
    const uint32_t solved = pred_solve(b, step->expr, t->text, MIN_OF(own, bits));
    if (solved == bits || (solved == 0 && pred_invert(b, step->expr, step->type, t)))
      return;
    if (solved == 0)
      pred_enumerate_one(b, step->expr);
  }
  if (!b->unreachable && !b->unsupported)
    pred_compare(b, step->expr, step->type, t->type, t->text);
}

/* Puts the process back at the edge's source, and forgets index expressions that read
 * locations. */
static void undo_move(struct pred_gen *b, const struct small_step *step) {
  if (step->edge->from == step->edge->to)
    return;
  for (uint32_t i = 0; i < b->changed.n; i++)
    if (pred_reads_location(b->changed.at[i].expr))
      b->changed.at[i].expr = NULL;
  pred_constant(b, step->process->location_slot, step->edge->from);
}

static void undo_step(struct pred_gen *b, const struct small_step *step) {
  switch (step->kind) {
  case SMALL_EVALUATE:
    undo_evaluate(b, step);
    return;
  case SMALL_STORE:
    undo_store(b, step);
    return;
  case SMALL_MOVE:
    undo_move(b, step);
    return;
  case SMALL_END:
    pred_terminate(b, step);
    return;
  case SMALL_PUT:
  case SMALL_TAKE:
  case SMALL_OPERATE:
    pred_channel_op(b, step);
    return;
  case SMALL_GUARD:
    pred_guard(b, step->expr);
    return;
  case SMALL_MATCH:
    pred_match(b, step);
    return;
  default:
    b->unsupported = true;
    return;
  }
}

/* ---- one action ---- */

/* Checks the unchanged slots that only the moving processes write against their bounds at the
 * source locations. No test is needed if the bounds at the targets, which `s` meets, lie within
 * those at the sources. */
static void check_own(struct pred_gen *b) {
  uint8_t *to = arena_alloc(b->e->arena, ts_stride(b->e->shape));
  for (uint32_t i = 0; i < b->action->n_moves; i++)
    ts_write(to + b->action->move[i].process->location_offset,
             b->action->move[i].process->location_bytes, b->action->move[i].edge->to);
  for (uint32_t i = 0; i < b->action->n_moves && !b->unreachable; i++) {
    uint32_t n;
    const uint32_t *slot = bounds_own(b->u->bounds, b->action->move[i].process, &n);
    for (uint32_t k = 0; k < n && !b->unreachable; k++) {
      const struct values *then = bounds_at(b->u->bounds, slot[k], b->from);
      const struct values *now = bounds_at(b->u->bounds, slot[k], to);
      const struct values both = values_intersect(then, now);
      if (pred_find(b, slot[k]) != NULL || values_count(&both) == values_count(now))
        continue;
      pred_require(b, then, pred_cell_of(b, slot[k]).at, pred_unless(b, slot[k], NULL).at);
    }
  }
}

static void begin_action(struct pred_gen *b, const struct ir_action *action,
                         const struct small_steps *steps) {
  b->action = action;
  b->steps = steps;
  b->names = b->n_decisions = 0;
  b->unsupported = false;
  b->e->temps = 0;
  for (uint32_t i = 0; i < b->action->n_moves; i++)
    ts_write(b->from + b->action->move[i].process->location_offset,
             b->action->move[i].process->location_bytes, b->action->move[i].edge->from);
}

static bool is_supported(const struct pred_gen *b) {
  return !b->steps->is_incomplete && b->steps->n_temporaries <= UNDO_MAX_TEMPORARIES &&
         b->e->shape->max_bytes <= 4096;
}

/* Emits the whole action for one combination of aliasing decisions. */
static void print_case(struct pred_gen *b) {
  struct emit *e = b->e;
  b->changed.n = b->conjunct.n = b->lost.n = 0;
  b->loops = b->decided = 0;
  b->unreachable = false;
  emit_begin_event(e);
  for (uint32_t i = 0; i < b->steps->n_temporaries; i++)
    b->temporary[i] = (struct pred_temporary){.seen = false};
  emit_line(e, "do {");
  e->depth++;
  if (b->lists)
    emit_line(e, "memcpy(row, s, STRIDE);");
  for (b->step = b->steps->n; b->step > 0 && !b->unreachable && !b->unsupported; b->step--)
    undo_step(b, &b->steps->at[b->step - 1]);
  if (!b->unreachable && !b->unsupported)
    check_own(b);
  if (!b->unreachable && !b->unsupported)
    pred_event_start(b);
  for (; b->loops > 0; b->loops--) {
    e->depth--;
    emit_line(e, "}");
  }
  e->depth--;
  emit_line(e, "} while (0);");
}

/* Emits the counting function or, with b->lists, the listing one, which passes each row to the
 * callback in `to`. If the action cannot be compiled, removes the function and any unfinished
 * expression (e->expr), and returns false. */
static bool print_function(struct pred_gen *b, const struct ir_action *action,
                           const struct small_steps *steps, uint32_t number) {
  struct emit *e = b->e;
  const size_t begin = e->out->length, expr = e->expr.length;
  begin_action(b, action, steps);
  if (!is_supported(b))
    return false;
  if (b->lists)
    emit_line(e, "\nstatic uint32_t rows_%u(const uint8_t *s, const struct ts_lister *to) {",
              number);
  else
    emit_line(e, "\nstatic uint32_t before_%u(const uint8_t *s) {", number);
  e->depth = 1;
  emit_line(e, "%suint8_t row[STRIDE];", b->lists ? "__attribute__((aligned(8))) " : "");
  emit_line(e, "uint32_t n = 0;");
  const size_t declarations = e->out->length;
  do {
    print_case(b);
  } while (!b->unsupported && pred_next_case(b));
  /* Loops count their iterations in `tries`, to give up at a limit. It is declared only if
   * used. */
  emit_declare(e, declarations, "tries", "  uint32_t tries = 0;\n");
  emit_line(e, "return n;");
  e->depth = 0;
  emit_line(e, "}");
  if (!b->unsupported && e->out->length - begin < PRED_MAX_CODE)
    return true;
  emit_drop(e, expr);
  if (!e->out->failed) {
    e->out->length = begin;
    e->out->at[begin] = 0;
  }
  return false;
}

bool pred_print(struct pred_gen *b, const struct ir_action *action,
                const struct small_steps *steps, uint32_t first, uint32_t number) {
  b->first = first;
  b->lists = b->u->lists;
  const bool is_listed = !b->lists || print_function(b, action, steps, number);
  b->lists = false;
  return is_listed && print_function(b, action, steps, number);
}

/* In the generated code, a model error rejects the candidate, since the action would not have
 * completed. */
struct pred_gen pred_open_model(struct emit *e, struct undo *u) {
  struct pred_gen b = {.e = e, .u = u, .in = emit_context("s", "row")};
  const uint32_t n_pairs = u->pairs == NULL ? 0 : u->pairs->n;
  u->lists = e->model->wants_lists;
  b.from = arena_alloc(e->arena, ts_stride(e->shape));
  b.domain = ARENA_ARRAY(e->arena, e->shape->n_variables + (size_t)1, struct pred_domain);
  b.copied_at = ARENA_ARRAY(e->arena, e->shape->n_variables + (size_t)1, uint32_t);
  b.possible = ARENA_ARRAY(e->arena, n_pairs + (size_t)1, uint64_t);
  b.table = ARENA_ARRAY(e->arena, (size_t)n_pairs * n_pairs + 1, uint32_t);
  b.temporary = ARENA_ARRAY(e->arena, UNDO_MAX_TEMPORARIES, struct pred_temporary);
  e->helpers |= EMIT_BEFORE;
  emit_escape(&b.in, 0, "(void)", "; continue;");
  return b;
}
