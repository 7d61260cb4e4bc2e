/* open.c - opens a product, and forwards to the system the functions that do not involve the
 * automaton. See product.h. */
#include "ts/product/product.h"

#include "ts/fairness.h"
#include "ts/product/next_state.h"
#include "ts/product/shape.h"
#include "ts/symmetry.h"

/* Dividing the choice by max_edges removes the claim's edge from it. In the stutter step only
 * the claim moves. */
static uint32_t product_steps(const struct ts *ts, const uint8_t *state, uint32_t length,
                              struct ts_event event, uint32_t *action, uint32_t capacity) {
  const struct product *p = product_of(ts);
  if (event.action == p->stutter) {
    if (capacity > 0)
      action[0] = p->stutter;
    return 1;
  }
  event.choice /= p->max_edges;
  return ts_code(p->system)->steps(p->system, state + PRODUCT_BYTES, length - PRODUCT_BYTES,
                                   event, action, capacity);
}

/* A product state has no events only if the automaton rejects the run, which is not a
 * deadlock. */
static int32_t product_ends(const struct ts *, const uint8_t *, uint32_t) {
  return 1;
}

static void product_initial_cuts(const struct ts *ts, uint64_t *truncated) {
  const struct product *p = product_of(ts);
  ts_code(p->system)->initial_cuts(p->system, truncated);
}

static int32_t product_measure(const struct ts *ts, const uint8_t *state, uint32_t length,
                               uint32_t which) {
  const struct product *p = product_of(ts);
  return ts_code(p->system)->measure(p->system, state + PRODUCT_BYTES, length - PRODUCT_BYTES,
                                     which);
}

static uint64_t product_letter(const struct ts *ts, const uint8_t *state, uint32_t length,
                               uint32_t first, uint32_t n, uint32_t *fault) {
  const struct ts *system = product_of(ts)->system;
  return ts_code(system)->letter(system, state + PRODUCT_BYTES, length - PRODUCT_BYTES, first,
                                 n, fault);
}

static struct product *make_product(struct arena *arena, const struct ts *system,
                                    const struct claim *automaton, struct budget *budget) {
  struct product *p = ARENA_NEW(arena, struct product);
  const struct ts_code *code = ts_code(system);
  const struct ts_group *group = system->shape->renamings;
  p->system = system;
  p->automaton = automaton;
  p->arena = arena;
  p->vars = product_vars(arena, system->shape, automaton);
  p->max_edges = product_max_edges(automaton);
  p->stutter = system->shape->n_actions;
  p->renames = group != NULL && (automaton->is_of_steps || group->parts.move_state);
  while (automaton->is_of_steps && !automaton->is_error[p->broken])
    p->broken++;
  p->code =
      (struct ts_code){.abi = TS_ABI,
                       .initial = product_initial,
                       .successors = product_successors,
                       .violated = product_violated,
                       .steps = code->steps == NULL ? NULL : product_steps,
                       .ends = product_ends,
                       .initial_cuts = code->initial_cuts == NULL ? NULL : product_initial_cuts,
                       .measure = code->measure == NULL ? NULL : product_measure,
                       .letter = code->letter == NULL ? NULL : product_letter,
                       .marks = product_marks};
  if (automaton->goal != NULL)
    product_add_backward(p);
  p->ts.shape = product_shape(arena, system->shape, automaton, p->vars,
                              claim_sccs(arena, budget, automaton, group));
  p->ts.self = p;
  p->ts.stateful = system->stateful;
  p->ts.memory = system->memory;
  p->ts.is_serial = system->is_serial;
  atomic_init(&p->ts.code, &p->code);
  return p;
}

/* Everything is allocated in one arena, which jumps to `at` when memory runs out. */
struct ts *ts_product_open(const struct ts *system, const struct claim *automaton,
                           struct budget *budget, const char **why) {
  *why = automaton->too_large != NULL ? automaton->too_large
                                      : "a state of the automaton has more than 1024 edges";
  if (automaton->too_large != NULL || product_max_edges(automaton) > PRODUCT_EDGES)
    return NULL;
  *why = "the model has more than 4,096 conditions of fairness";
  if (automaton->assumes_fairness &&
      system->shape->fairness->n_conditions > TS_MAX_FAIR_CONDITIONS)
    return NULL;
  *why = NULL;
  struct arena *arena = arena_open(budget, BUDGET_MODEL);
  jmp_buf at;
  if (arena == NULL)
    return NULL;
  if (setjmp(at) != 0) {
    arena_close(arena);
    return NULL;
  }
  arena_guard(arena, &at);
  struct product *p = make_product(arena, system, automaton, budget);
  arena_guard(arena, NULL);
  if (p->vars == NULL || p->vars->bytes <= PRODUCT_VAR_BYTES)
    return &p->ts;
  *why = "it has more than 256 bytes of variables";
  arena_close(arena);
  return NULL;
}

void ts_product_close(struct ts *ts) {
  if (ts != NULL)
    arena_close(product_of(ts)->arena);
}
