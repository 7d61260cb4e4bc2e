/* relations.c - allocates the relations and computes those of control flow. See relations.h.
 *
 * Timeout steps are left out, because they cannot fire while a step of the chosen set stays
 * enabled (src/search/reduce/PROOFS.md).
 */
#include "search/reduce/por/relations.h"

#include "base/adjacency.h"
#include "base/bits.h"

#include <string.h>

/* ---- memory ---- */

bool relations_open_rows(struct relations *r, struct step_matrix *rows, uint32_t n) {
  rows->n = n + 1;
  rows->at =
      budget_alloc(r->budget, BUDGET_OTHER, (size_t)rows->n * r->words * sizeof *rows->at);
  return rows->at != NULL;
}

static void close_rows(struct relations *r, struct step_matrix *rows) {
  if (rows->at == NULL)
    return;
  budget_free(r->budget, BUDGET_OTHER, rows->at, (size_t)rows->n * r->words * sizeof *rows->at);
  rows->at = NULL;
}

static void close_all_rows(struct relations *r) {
  struct step_matrix *rows[] = {&r->conflicts,      &r->enablers, &r->mismatch_enablers,
                                &r->guard_enablers, &r->incoming, &r->reachable,
                                &r->restarts};
  for (uint32_t i = 0; i < COUNT_OF(rows); i++)
    close_rows(r, rows[i]);
}

static uint64_t *row_of(const struct relations *r, const struct step_matrix *rows, uint32_t i) {
  return rows->at + (size_t)i * r->words;
}

/* The number of pairs of an action and one of its steps. */
static uint32_t n_actions(const struct ts_shape *shape) {
  return shape->control->action_steps.start[shape->n_actions];
}

static size_t first_bytes(const struct relations *r) {
  return (r->control->n_steps + (size_t)2) * sizeof *r->first_action;
}

static size_t channel_bytes(const struct relations *r) {
  return (r->control->n_steps + (size_t)1) * sizeof *r->channel;
}

static size_t action_bytes(const struct relations *r) {
  return (n_actions(r->shape) + (size_t)1) * sizeof *r->action;
}

static size_t keys_bytes(uint32_t n) {
  return (n + (size_t)1) * sizeof(struct index_keys);
}

void relations_close(struct relations *r) {
  if (r == NULL)
    return;
  close_all_rows(r);
  budget_free(r->budget, BUDGET_OTHER, r->first_action, first_bytes(r));
  budget_free(r->budget, BUDGET_OTHER, r->action, action_bytes(r));
  budget_free(r->budget, BUDGET_OTHER, r->channel, channel_bytes(r));
  budget_free(r->budget, BUDGET_OTHER, r->step_keys, keys_bytes(r->control->n_steps));
  budget_free(r->budget, BUDGET_OTHER, r->guard_keys,
              keys_bytes(relations_n_guards(r->control)));
  budget_free(r->budget, BUDGET_OTHER, r, sizeof *r);
}

void relations_drop_rows(struct relations *r) {
  close_all_rows(r);
  r->words = 0;
  r->n_conflict_rows = r->control->n_steps;
  r->n_guard_rows = relations_n_guards(r->control);
  memset(r->step_keys, 0, keys_bytes(r->n_conflict_rows));
  memset(r->guard_keys, 0, keys_bytes(r->n_guard_rows));
}

static bool open_all(struct relations *r) {
  const struct ts_control *c = r->control;
  r->first_action = budget_alloc(r->budget, BUDGET_OTHER, first_bytes(r));
  r->action = budget_alloc(r->budget, BUDGET_OTHER, action_bytes(r));
  r->channel = budget_alloc(r->budget, BUDGET_OTHER, channel_bytes(r));
  r->step_keys = budget_alloc(r->budget, BUDGET_OTHER, keys_bytes(c->n_steps));
  r->guard_keys = budget_alloc(r->budget, BUDGET_OTHER, keys_bytes(relations_n_guards(c)));
  if (r->first_action == NULL || r->action == NULL || r->channel == NULL ||
      r->step_keys == NULL || r->guard_keys == NULL)
    return false;
  r->n_conflict_rows = c->n_steps;
  r->n_guard_rows = relations_n_guards(c);
  return relations_open_rows(r, &r->enablers, c->n_steps) &&
         relations_open_rows(r, &r->mismatch_enablers, c->n_steps) &&
         relations_open_rows(r, &r->incoming, c->n_locations) &&
         relations_open_rows(r, &r->reachable, c->n_locations) &&
         relations_open_rows(r, &r->restarts,
                             c->starts.start[c->n_steps] > 0 ? c->n_processes : 0);
}

/* ---- tables ---- */

static bool is_timeout(const struct ts_control *c, uint32_t step) {
  return c->step[step].flags & TS_STEP_TIMEOUT;
}

static bool can_end(const struct ts_control *c, const struct ts_process *p) {
  for (uint32_t i = c->first_step[p->first + p->n_locations]; i-- > c->first_step[p->first];)
    if (c->step[i].flags & TS_STEP_ENDS)
      return true;
  return false;
}

/* Records that a step leads to its target, and to the initial location of each process that it
 * may start. */
static void add_incoming(struct relations *r, uint32_t step) {
  const struct ts_control *c = r->control;
  bits_set(row_of(r, &r->incoming, c->step[step].to), step);
  for (uint32_t i = c->starts.start[step]; i < c->starts.start[step + 1]; i++) {
    const struct ts_process *started = &c->process[c->starts.item[i]];
    bits_set(row_of(r, &r->incoming, started->initial), step);
    if (can_end(c, started))
      bits_set(row_of(r, &r->restarts, c->starts.item[i]), step);
  }
}

static bool contains(const struct relations *r, const uint64_t *all, const uint64_t *some) {
  for (uint32_t w = 0; w < r->words; w++)
    if (some[w] & ~all[w])
      return false;
  return true;
}

/* Computes the steps reachable from each location, including those of started processes, by
 * iterating to a fixed point or until the work budget is spent. Four words of a row count as
 * one unit of work. */
static void make_reachable(struct relations *r) {
  const struct ts_control *c = r->control;
  const uint32_t n_targets = c->n_steps + c->starts.start[c->n_steps];
  bool again = true;
  while (again && r->work <= RELATIONS_MAX_WORK) {
    again = false;
    r->work += (uint64_t)n_targets * (1 + r->words / 4);
    for (uint32_t l = c->n_locations; l-- > 0;) {
      uint64_t *row = row_of(r, &r->reachable, l);
      for (uint32_t i = c->first_step[l]; i < c->first_step[l + 1]; i++) {
        if (is_timeout(c, i))
          continue;
        uint32_t n = c->starts.start[i + 1] - c->starts.start[i];
        again |= !bits_test(row, i);
        bits_set(row, i);
        for (uint32_t k = 0; k <= n; k++) {
          uint32_t to = k == n ? c->step[i].to
                               : c->process[c->starts.item[c->starts.start[i] + k]].initial;
          if (contains(r, row, row_of(r, &r->reachable, to)))
            continue;
          bits_unite(r->words, row, row_of(r, &r->reachable, to));
          again = true;
        }
      }
    }
  }
}

/* Inverts the steps of each action into the actions of each step. */
static void make_actions(struct relations *r) {
  const struct ts_rows *of = &r->control->action_steps;
  adjacency_reverse(r->shape->n_actions, of->start, of->item, r->control->n_steps,
                    r->first_action, r->action);
}

static void find_channels(struct relations *r) {
  const struct ts_control *c = r->control;
  for (uint32_t k = 0; k < c->n_steps; k++) {
    r->channel[k] = TS_NONE;
    for (uint32_t i = c->first_access[k]; i < c->first_access[k + 1] && c->count_slot != NULL;
         i++)
      if (c->access[i].guard == TS_RECEIVE && (c->access[i].certain & TS_RECEIVE))
        r->channel[k] = c->count_slot[c->access[i].item];
  }
}

static void make_tables(struct relations *r) {
  for (uint32_t i = 0; i < r->control->n_steps; i++)
    if (!is_timeout(r->control, i))
      add_incoming(r, i);
  make_reachable(r);
  make_actions(r);
}

struct relations *relations_open(const struct ts_shape *shape, struct budget *budget) {
  struct relations *r = budget_alloc(budget, BUDGET_OTHER, sizeof *r);
  if (r == NULL)
    return NULL;
  r->shape = shape;
  r->control = shape->control;
  r->budget = budget;
  r->words =
      r->control->n_steps > RELATIONS_MAX_STEPS ? 0 : BITS_WORDS(r->control->n_steps + 1);
  if (open_all(r)) {
    find_channels(r);
    if (r->words > 0)
      make_tables(r);
    return r;
  }
  relations_close(r);
  return NULL;
}
