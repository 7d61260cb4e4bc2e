/* initial_states.c - see initial_states.h.
 *
 * A few outcomes are listed by a search. More are computed as a set (ts/starts.h), which is
 * numbered in another order. A checkpoint and most trails know an initial state only by its
 * number, so for them, and for the commands that write such trails, the set only tells whether
 * listing can succeed.
 */
#include "driver/load/initial_states.h"

#include "base/switches.h"
#include "native/starts.h"
#include "search/symbolic/outcomes.h"

#include <string.h>

enum {
  FEW_OUTCOMES = 4096,
  FIRST_WORK = 30000000 /* about three seconds */,
  LAST_WORK = 5 * FIRST_WORK
};

struct initial_states {
  struct outcomes outcomes; /* without a set if they were listed */
  const bool *is_kept;      /* as in struct starts_problem */
};

static bool searches(const struct loaded *l) {
  const enum command c = l->o->command;
  return c != COMMAND_INFO && c != COMMAND_EXPAND && c != COMMAND_LSP;
}

static bool takes_set(const struct loaded *l) {
  const bool is_check = (l->o->command == COMMAND_CHECK || l->o->command == COMMAND_TEST) &&
                        !l->o->is_mutant && !config_has_checkpoint(&l->config) &&
                        l->how.specification == NULL && !l->observed;
  return is_check || l->names_start || !searches(l);
}

/* Why the outcomes must be listed, or NULL. */
static const char *why_listed(const struct loaded *l) {
  const struct config *c = &l->config;
  if (l->names_start || !searches(l))
    return NULL;
  if (!takes_set(l))
    return "only cairn check can do without that, and not with a checkpoint or --refines";
  if (!c->plan.is_symbolic &&
      !(c->plan.may_use_sets && c->plan.chooses_methods && c->methods.explicit_only == NULL))
    return "only the symbolic engine can do without that, and the options rule it out";
  return NULL;
}

static void refuse(struct loaded *l, struct span span, const char *what, const char *hint) {
  diag_error(l->diag, span, "'initially' has more than %s", what);
  diag_hint(l->diag, "%s", hint);
}

static void refuse_listing(struct loaded *l, struct span span, const char *why) {
  refuse(l, span, "1,048,576 outcomes", arena_printf(l->arena, "they must be listed: %s", why));
}

static struct initial_states *find_set(struct loaded *l, struct setup *setup, uint64_t work) {
  const struct starts_problem p = starts_problem_of(setup);
  const uint32_t n = p.ts->shape->n_slots;
  struct initial_states *found = ARENA_NEW(l->arena, struct initial_states);
  found->is_kept = memcpy(arena_alloc(l->arena, n), p.is_kept, n);
  found->outcomes = outcomes_find(
      &(struct outcomes_task){p.ts, p.location, p.is_kept, p.is_stuck, p.may_be_endless, work},
      l->arena);
  return found;
}

/* A copy of the model may hide fewer variables. */
static bool still_fits(const struct initial_states *found, struct setup *setup) {
  const struct starts_problem p = starts_problem_of(setup);
  return memcmp(p.is_kept, found->is_kept, p.ts->shape->n_slots) == 0;
}

static void adopt(struct loaded *l, struct setup *setup, struct span span) {
  const struct outcomes *o = &l->initial_states->outcomes;
  starts_adopt(setup, o->set, o->slot, o->value, o->filter);
  if (starts_are_listed(o->set) || !searches(l))
    return;
  if (ir_starts_reach_locals(l->model))
    refuse_listing(l, span, "the initial value of a local variable depends on them");
  l->config.plan.is_symbolic = true;
}

static enum starts_listing list(struct loaded *l, struct arena *arena, uint32_t most) {
  struct setup *setup = starts_open(l->model, arena, l->diag);
  return setup == NULL ? STARTS_TOO_LONG : starts_list(setup, most, NULL, 0, l->how.dead_ends);
}

/* True if the set has decided the matter, perhaps by an error. */
static bool try_set(struct loaded *l, struct arena *arena, uint64_t work) {
  struct ir_process *process = l->model->starts.setup->active[0];
  const struct ir_process whole = *process;
  ir_split_filters(l->model->starts.setup);
  struct setup *setup = starts_open(l->model, arena, l->diag);
  if (setup == NULL)
    return true;
  if (l->initial_states == NULL || !still_fits(l->initial_states, setup))
    l->initial_states = find_set(l, setup, work);
  const struct outcomes *o = &l->initial_states->outcomes;
  const char *why =
      o->end == OUTCOMES_FOUND && !starts_are_listed(o->set) ? why_listed(l) : NULL;
  if (why != NULL) {
    refuse_listing(l, whole.span, why);
    return true;
  }
  if (o->end == OUTCOMES_FOUND && (takes_set(l) || o->set->n_cells == 0)) {
    adopt(l, setup, whole.span);
    return true;
  }
  if (o->end == OUTCOMES_ERROR && l->how.dead_ends == IR_ENDLESS_FAIL &&
      starts_list(setup, STARTS_MAX_LISTED, o->row, o->length, IR_ENDLESS_FAIL) ==
          STARTS_LISTED)
    return true;
  *process = whole;
  l->initial_states = NULL;
  return false;
}

/* The set gets a few seconds, then the listing its turn, and then the set some more. */
static void find(struct loaded *l, struct arena *arena) {
  static const struct initial_states listed = {.outcomes.end = OUTCOMES_UNKNOWN};
  const struct span span = l->model->starts.setup->active[0]->span;
  const bool is_forced = switches_has_word(switches()->symbolic, "starts") && takes_set(l);
  if (l->initial_states == NULL && !is_forced &&
      (list(l, arena, FEW_OUTCOMES) == STARTS_LISTED || diag_errors(l->diag) > 0))
    return;
  if (l->initial_states != &listed && l->how.dead_ends != IR_BOTH_FAIL &&
      try_set(l, arena, l->initial_states == NULL ? FIRST_WORK : UINT64_MAX))
    return;
  const enum starts_listing listing = list(l, arena, STARTS_MAX_LISTED);
  l->initial_states = listing == STARTS_LISTED ? &listed : NULL;
  if (listing == STARTS_LISTED || (why_listed(l) == NULL && try_set(l, arena, LAST_WORK)))
    return;
  refuse(l, span,
         listing == STARTS_TOO_LONG ? "16,777,216 steps"
                                    : "1,048,576 outcomes, or 4,194,304 partial ones",
         "narrow its ranges, test each condition as early as possible, or let a process make "
         "some of the choices in its first steps");
}

bool initial_states_find(struct loaded *l) {
  if (l->model->starts.setup == NULL)
    return true;
  struct arena *arena = arena_open_nested(l->arena);
  find(l, arena);
  arena_close(arena);
  return diag_errors(l->diag) == 0;
}
