/* lasso.c - validates and records counterexamples that end in a cycle.
 *
 * A lossy store may confuse two states and close a spurious cycle. Its lassos are therefore
 * replayed at once; a spurious one is dropped and the search continues. With an exact store, a
 * lasso that does not replay is an internal error.
 */
#include "search/error/errors.h"
#include "search/error/trail.h"
#include "search/error/walk.h"
#include "ts/product/premises.h"

#include "base/arena.h"
#include "base/bits.h"

#include <string.h>

/* Zeroes the inert slots: the data that has no effect on anything else. A cycle that changes
 * only such data can be repeated forever. */
static void clear_inert(const struct ts_shape *shape, uint8_t *state) {
  for (uint32_t i = 0; i < shape->n_slots; i++)
    if (shape->slot[i].is_inert && ts_slot_exists(shape, i, state))
      memset(state + shape->slot[i].offset, 0, shape->slot[i].bytes);
}

/* True if the trail replays and its cycle closes with all marks and meets all pairs. Pairs that
 * a symmetry renames are left to the replay of the real run. Overwrites the batch's rows. */
static bool cycles_in(const struct ts *ts, const struct search_trail *trail,
                      struct ts_batch *rows, bool ignores_inert) {
  if (ts->shape->n_marks == 0 || trail->n_cycle > trail->n_events)
    return false;
  const uint32_t n_stem = trail->n_events - trail->n_cycle;
  uint64_t missing = bits_lowest(ts->shape->n_marks);
  uint8_t *start = walk_row(rows, 0), *end = walk_row(rows, 1); /* of the cycle */
  const struct ts_group *group = ts->shape->renamings;
  uint32_t start_length = 0;
  struct premise_tally tally = {{0}, {0}};
  struct search_walk walk;
  for (walk_begin(&walk, ts, trail, rows); search_walk_next(&walk);) {
    if (walk.edge != NULL && walk.edge->kind == TS_MODEL_ERROR)
      return false;
    if (walk.edge != NULL && walk.n > n_stem) {
      missing &= ~ts_code(ts)->marks(ts, walk.before, walk.before_length, walk.edge->event);
      if (ts->shape->product_of != NULL && (group == NULL || !group->parts.move_pair))
        premises_read(ts, walk.state, walk.length, tally.triggered, tally.met);
    }
    if (walk.n == n_stem) {
      memcpy(start, walk.state, rows->stride);
      start_length = walk.length;
    }
  }
  if (walk.has_failed || trail->n_cycle == 0 || missing != 0 || !premises_are_met(&tally) ||
      walk.length != start_length)
    return false;
  memcpy(end, walk.state, rows->stride);
  if (ignores_inert) {
    clear_inert(ts->shape, start);
    clear_inert(ts->shape, end);
  }
  return memcmp(start, end, start_length) == 0;
}

/* Writes the letter of each state of a run, over all atoms of the formula. The last state of a
 * lasso is left out. */
static void read_letters(const struct ts *ts, const struct claim_whole *whole,
                         const struct search_trail *trail, struct ts_batch *rows,
                         uint64_t *letter) {
  struct search_walk walk;
  uint32_t fault;
  const uint32_t n = trail->n_events + (trail->n_cycle == 0 ? 1 : 0);
  for (walk_begin(&walk, ts, trail, rows); search_walk_next(&walk) && walk.n < n;)
    for (uint32_t i = 0; i < whole->n_atoms; i += 64)
      *letter++ = ts_code(ts)->letter(ts, walk.state, walk.length, whole->first_atom + i,
                                      MIN_OF(64u, whole->n_atoms - i), &fault);
}

/* True if the formula, as it was written, holds on a lasso that the claim accepts. That would
 * be a mistake in how its premises were found. The test is left out if memory is short. */
static bool satisfies_formula(const struct ts *ts, const struct search_trail *trail,
                              struct ts_batch *rows, struct budget *budget) {
  const struct claim *claim = ts->shape->product_of;
  if (claim == NULL || claim->whole == NULL || claim->original != NULL)
    return false;
  const uint32_t n = trail->n_events;
  const size_t words = (claim->whole->n_atoms + 63) / 64, bytes = n * words * sizeof(uint64_t);
  uint64_t *letter = budget_alloc(budget, BUDGET_OTHER, bytes);
  bool *holds = budget_alloc(budget, BUDGET_OTHER, n * sizeof *holds), is_satisfied = false;
  if (letter != NULL && holds != NULL) {
    const struct claim_lasso lasso = {n, n - trail->n_cycle, words, letter};
    read_letters(ts, claim->whole, trail, rows, letter);
    is_satisfied =
        claim->whole->evaluate(claim->whole->formula, &lasso, budget, holds) && holds[0];
  }
  budget_free(budget, BUDGET_OTHER, letter, bytes);
  budget_free(budget, BUDGET_OTHER, holds, n * sizeof *holds);
  return is_satisfied;
}

/* The trail may come from a search of the sliced model, which lacks the inert data, so that
 * data need not repeat. False also if memory ran out. */
bool search_trail_cycles(const struct ts *ts, const struct search_trail *trail,
                         struct budget *budget) {
  struct ts_batch rows;
  size_t bytes;
  if (!walk_open(&rows, &bytes, ts->shape, budget))
    return false;
  const bool cycles =
      cycles_in(ts, trail, &rows, true) && !satisfies_formula(ts, trail, &rows, budget);
  walk_close(&rows, bytes, budget);
  return cycles;
}

struct claim_blame search_trail_failing(const struct ts *ts, const struct search_trail *trail,
                                        struct arena *arena) {
  const struct claim *claim = ts->shape->product_of;
  struct ts_batch rows;
  size_t bytes;
  if (claim == NULL || claim->copies == NULL)
    return (struct claim_blame){0};
  const struct claim_whole *whole = &claim->copies->whole;
  const uint32_t n_cycle = MAX_OF(trail->n_cycle, 1); /* a finite run repeats its last state */
  const uint32_t n = trail->n_events - trail->n_cycle + n_cycle;
  const size_t words = (whole->n_atoms + 63) / 64;
  uint64_t *letter = ARENA_ARRAY(arena, n * words + 1, uint64_t);
  if (!walk_open(&rows, &bytes, ts->shape, arena_budget(arena)))
    return (struct claim_blame){0};
  read_letters(ts, whole, trail, &rows, letter);
  walk_close(&rows, bytes, arena_budget(arena));
  return claim->copies->failing(whole->formula,
                                &(struct claim_lasso){n, n - n_cycle, words, letter}, arena);
}

bool worker_trail_cycles(struct worker *w, const struct search_trail *trail) {
  return cycles_in(w->search->ts, trail, &w->walk, false);
}

enum search_error_kind search_cycle_error(const struct claim *claim) {
  return claim != NULL && claim->kind == CLAIM_PROGRESS ? SEARCH_NONPROGRESS
                                                        : SEARCH_ACCEPTANCE;
}

bool worker_note_cycle(struct worker *w, const struct ts_event *event, uint64_t n,
                       uint64_t n_cycle) {
  struct search *s = w->search;
  struct search_error *error = &s->result->error;
  const bool exact = s->store_kind->has & STORE_EXACT;
  struct search_trail trail = {.initial = TS_NONE};
  if (n > 0)
    trail = (struct search_trail){event[0].choice, (uint32_t)(n - 1), (uint32_t)n_cycle,
                                  (struct ts_event *)(uintptr_t)(event + 1)};
  if (n >= TS_NONE)
    return false;
  if (w->was_aborted)
    return true;
  if (!exact && n > 0 && !worker_trail_cycles(w, &trail))
    return true;
  if (!worker_count_error(w))
    return true;
  const enum search_error_kind kind = search_cycle_error(s->shape->product_of);
  search_emit_lasso(s, &(struct search_error){.kind = kind, .index = TS_NONE, .trail = trail});
  if (error->kind != SEARCH_NO_ERROR)
    return true;
  *error = (struct search_error){.kind = kind, .index = TS_NONE, .trail.initial = TS_NONE};
  if (n == 0)
    return true; /* no trail is wanted */
  s->result->trail_bytes = n * sizeof *event;
  error->trail.event = budget_alloc(s->budget, BUDGET_OTHER, s->result->trail_bytes);
  if (error->trail.event == NULL)
    return true; /* the verdict stands without its trail */
  memcpy(error->trail.event, event + 1, (n - 1) * sizeof *event);
  error->trail.initial = trail.initial;
  error->trail.n_events = trail.n_events;
  error->trail.n_cycle = trail.n_cycle;
  s->kept_trail = error->trail.event;
  return true;
}
