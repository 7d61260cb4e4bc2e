/* value_sets.c - the values that the expressions of --values take. See examine.h.
 *
 * Each value in a *window* has the condition `expression == value` (lang/conditions.h). So the
 * set is exact for the same reason that a condition is never true, and reductions, threads, the
 * symbolic engine and the audit need no rules of their own. src/ir/PROOFS.md has the argument,
 * also for values outside the window.
 */
#include "driver/examine/examine.h"

#include "lang/conditions.h"

#include "base/exit_status.h"

#include <string.h>

enum { MAX_RANGES = 16384 };

struct value_sets_expression {
  uint32_t first, n_window; /* the claims of the window */
  int32_t low;              /* its first value */
  bool has_outside;         /* two further claims follow */
  bool is_full;             /* a value did not fit into the ranges */
};

/* ---- the set ---- */

/* False if it has no room. */
static bool insert(struct outcome_values *set, int32_t value) {
  struct outcome_range *at = set->range;
  uint32_t i = 0;
  for (uint32_t end = set->n_ranges; i < end;) {
    const uint32_t middle = (i + end) / 2;
    if (at[middle].high + INT64_C(1) < value)
      i = middle + 1;
    else
      end = middle;
  }
  if (i == set->n_ranges || at[i].low - INT64_C(1) > value) {
    if (set->n_ranges == MAX_RANGES)
      return false;
    memmove(at + i + 1, at + i, (set->n_ranges++ - i) * sizeof *at);
    at[i] = (struct outcome_range){value, value};
  }
  at[i] = (struct outcome_range){MIN_OF(at[i].low, value), MAX_OF(at[i].high, value)};
  if (i + 1 < set->n_ranges && at[i].high + 1 == at[i + 1].low) {
    at[i].high = at[i + 1].high;
    memmove(at + i + 1, at + i + 2, (--set->n_ranges - i - 1) * sizeof *at);
  }
  return true;
}

/* ---- the client of the searches ---- */

static bool mark(void *values, const struct ts *ts, struct conditions_visit at) {
  struct value_sets *v = values;
  bool is_new = false;
  for (uint32_t i = 0; i < v->n; i++) {
    struct value_sets_expression *e = &v->expression[i];
    const int32_t value =
        ts_code(ts)->measure(ts, at.state, at.length, ts->shape->n_measures - v->n + i);
    const uint32_t k = MIN_OF((uint32_t)value - (uint32_t)e->low, e->n_window);
    uint32_t fault = TS_NONE;
    if (k < e->n_window && at.is_met[e->first + k])
      continue;
    if (value == 0) /* which also stands for a model error */
      ts_code(ts)->letter(ts, at.state, at.length, ts->shape->claim[e->first].first_atom, 1,
                          &fault);
    if (fault != TS_NONE)
      continue;
    assert(k < e->n_window || e->has_outside);
    is_new |= !at.is_met[e->first + k];
    at.is_met[e->first + k] = true;
    if (k == e->n_window && at.is_whole && !insert(&v->set[i], value))
      e->is_full = true;
  }
  return is_new;
}

static bool needs_whole(void *values, const uint8_t *is_met) {
  const struct value_sets *v = values;
  for (const struct value_sets_expression *e = v->expression; e < v->expression + v->n; e++)
    if (e->has_outside && is_met[e->first + e->n_window])
      return true;
  return false;
}

static bool is_wanted(void *values, const struct claim_condition *c) {
  const struct value_sets *v = values;
  return !v->is_seen[v->expression[c->subject].first + c->number];
}

static void meet(void *values, const struct claim *claim) {
  struct value_sets *v = values;
  const struct claim_condition *c = claim->condition;
  struct value_sets_expression *e = &v->expression[c->subject];
  v->is_seen[e->first + c->number] = true;
  if (c->number < e->n_window && !insert(&v->set[c->subject], e->low + (int32_t)c->number))
    e->is_full = true;
}

void value_sets_search(struct value_sets *v, const struct job_sets *sets, bool is_brief) {
  const struct conditions_client client = {.context = v,
                                           .listing = LANGUAGE_VALUES,
                                           .is_brief = is_brief,
                                           .is_wanted = is_wanted,
                                           .meet = meet,
                                           .mark = mark,
                                           .needs_whole = needs_whole};
  if (v->n == 0 || v->is_settled)
    return;
  v->is_settled = conditions_test(sets, &(struct outcome_vacuity){0}, 0, &client);
  for (uint32_t i = 0; i < v->n; i++)
    v->set[i].is_exact = v->is_settled && !v->expression[i].is_full;
}

/* ---- the expressions ---- */

static void name_values(struct arena *arena, const struct ir_expr *e,
                        struct outcome_values *set) {
  e = e->kind == IR_COND && e->a->kind == IR_ALIVE ? e->b : e;
  e = e->kind == IR_FOREIGN ? e->b : e;
  if (e->kind != IR_VARIABLE && e->kind != IR_ELEMENT)
    return;
  const struct ir_type *type = e->variable->type;
  set->n_names = type->n_values;
  set->name = ARENA_ARRAY(arena, set->n_names + 1, const char *);
  for (uint32_t i = 0; i < set->n_names; i++)
    set->name[i] = type->values[i] == NULL ? NULL : arena_printf(arena, "%s", type->values[i]);
}

/* Every parse of the model lists the same claims as this one. */
static void describe(struct value_sets *v, struct arena *arena, const struct ir_model *m,
                     uint32_t n) {
  v->set = ARENA_ARRAY(arena, n, struct outcome_values);
  v->expression = ARENA_ARRAY(arena, n, struct value_sets_expression);
  v->is_seen = ARENA_ARRAY(arena, m->claims.n, bool);
  for (uint32_t i = 0, first = 0; i < n; i++) {
    const struct ir_measure *measure = &m->measure[m->n_measures - n + i];
    const struct conditions_window w = conditions_window(measure->value);
    v->expression[i] = (struct value_sets_expression){first, w.n, w.low, w.has_outside, false};
    first += w.n + (w.has_outside ? 2 : 0);
    v->set[i].text = arena_printf(arena, "%s", measure->text);
    v->set[i].range =
        ARENA_ARRAY(arena, w.has_outside ? MAX_RANGES : w.n, struct outcome_range);
    name_values(arena, measure->value, &v->set[i]);
  }
  v->n = n;
}

/* The expressions are read in a copy, since they may change the states, and so the trails. */
bool value_sets_open(struct value_sets *v, struct loaded *l) {
  if (l->how.n_values == 0)
    return true;
  if (l->model->embedded != NULL)
    return loaded_fail(l, EXIT_INVALID, "--values is not for models with embedded C");
  struct loaded original = *l, copy;
  original.how.listing = LANGUAGE_VALUES;
  const bool fine = loaded_copy(&copy, &original, true);
  if (fine) {
    describe(v, l->arena, copy.model, l->how.n_values);
  } else if (copy.diag != l->diag && diag_errors(copy.diag) > 0) {
    loaded_print_diag(l, copy.diag);
    l->status = EXIT_INVALID;
    l->why = "an expression of --values is invalid";
  } else {
    loaded_fail(l, copy.status, "%s", copy.why);
  }
  loaded_close_copy(&copy);
  return fine;
}
