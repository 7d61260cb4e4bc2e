/* sampler.c - see sampler.h. */
#include "search/symbolic/sampler.h"

#include "ts/product/invariant.h"

#include "base/bits.h"

#include <string.h>

enum {
  PATH_WORK = 8,
  LAST_PATH_WORK =
      3000000,        /* how far a path may exceed `until`; it may have billions of steps */
  FIRST_LENGTH = 200, /* the length of the first walk; it doubles up to LENGTHS times */
  LENGTHS = 7,
  PATIENCE = 40 /* blocked paths per process, after which a walk tries `timeout`, then ends */
};

static uint32_t choose(struct stepper_path *path, uint32_t n) {
  return (uint32_t)(bits_next_random(&((struct sampler *)path)->random) % n);
}

static void execute(struct stepper_path *path, uint32_t action, uint32_t) {
  struct sampler *w = (struct sampler *)path;
  w->action = w->action == TS_NONE ? action : w->action;
  w->work++;
  if (w->work > w->until + LAST_PATH_WORK)
    longjmp(w->out_of_work, 1);
}

void sampler_open(struct sampler *w, const bool *is_variable, struct arena *arena) {
  const struct ts_stepper *stepper = w->follower->stepper;
  w->arena = arena;
  w->cells = ARENA_ARRAY(arena, stepper_cells(stepper), int32_t);
  w->recorder = (struct recorder){.path = {.choose = choose, .execute = execute},
                                  .cells = w->cells,
                                  .is_variable = is_variable};
  recorder_open(&w->recorder, stepper, arena);
}

bool sampler_goes_on(const struct sampler *w) {
  return w->work < w->until && !atomic_load_explicit(w->stop, memory_order_relaxed);
}

static enum stepper_end follow(struct sampler *w, struct path_request request) {
  recorder_clear(&w->recorder);
  const enum stepper_end end = follower_follow(w->follower, request, &w->recorder);
  w->work += PATH_WORK + w->recorder.n_touched;
  return end;
}

/* ---- steps ---- */

static bool take_step(struct sampler *w, bool timeout) {
  const struct recorder *r = &w->recorder;
  w->process = choose(&w->recorder.path, w->follower->stepper->n_processes);
  w->action = TS_NONE;
  const enum stepper_end end = follow(w, (struct path_request){NULL, w->process, timeout});
  for (uint32_t i = 0; i < r->n_touched && end == TS_PASSED; i++)
    w->cells[r->touched[i]] =
        recorder_result(&r->access[r->touched[i]], w->cells[r->touched[i]]);
  w->visit(w, end);
  return end == TS_PASSED;
}

/* Not inlined, which keeps its variables out of the frame that calls setjmp(). */
static __attribute__((noinline)) uint64_t take_steps(struct sampler *w, uint64_t steps) {
  const uint64_t patience = (uint64_t)PATIENCE * w->follower->stepper->n_processes;
  uint64_t n = 0;
  for (uint64_t idle = 0; n < steps && idle < patience + patience / 2 && sampler_goes_on(w);) {
    const bool has_moved = take_step(w, idle >= patience);
    idle = has_moved ? 0 : idle + 1;
    n += has_moved ? 1 : 0;
  }
  return n;
}

uint64_t sampler_walk(struct sampler *w, const int32_t *from, uint64_t steps) {
  const uint32_t n_cells = stepper_cells(w->follower->stepper);
  memmove(w->cells, from, n_cells * sizeof *w->cells);
  w->work += 1 + n_cells / 16;
  if (setjmp(w->out_of_work) != 0)
    return 0;
  return take_steps(w, steps);
}

uint64_t sampler_length(uint32_t k) {
  return (uint64_t)FIRST_LENGTH << k % LENGTHS;
}

/* ---- conditions ---- */

/* The result is that of a leaf. */
static enum stepper_end evaluate(struct sampler *w, const struct ts_condition *c) {
  if (c->kind == TS_LEAF)
    return follow(w, (struct path_request){.leaf = c});
  const enum stepper_end neutral = c->kind == TS_OR ? TS_BLOCKED : TS_PASSED;
  enum stepper_end end = neutral;
  for (const struct ts_condition *x = c->operand; x != NULL && end == neutral; x = x->next)
    end = evaluate(w, x);
  if (c->kind == TS_NOT && end != TS_FAILED)
    return end == TS_PASSED ? TS_BLOCKED : TS_PASSED;
  return end;
}

static enum stepper_end value_of(struct sampler *w, enum ts_condition_of of, uint32_t index) {
  const struct ts_stepper *stepper = w->follower->stepper;
  const struct ts_shape *shape = stepper->shape;
  if (w->condition == NULL)
    w->condition =
        ARENA_ARRAY(w->arena, shape->n_properties + shape->n_atoms + 1u, struct ts_condition *);
  struct ts_condition **c = &w->condition[index + (of == TS_OF_ATOM ? shape->n_properties : 0)];
  if (*c == NULL)
    *c = stepper->condition(stepper, of, index, w->arena);
  return evaluate(w, *c);
}

/* True if all atoms are defined. */
static bool read_letter(struct sampler *w, const struct claim *claim, uint64_t *letter) {
  bool is_defined = true;
  for (uint32_t i = 0; i < claim->n_atoms; i++) {
    const enum stepper_end value = value_of(w, TS_OF_ATOM, claim->first_atom + i);
    is_defined &= value != TS_FAILED;
    *letter |= (uint64_t)(value == TS_PASSED) << i;
  }
  return is_defined;
}

void sampler_test(struct sampler *w, const struct symbolic_options *o, bool *holds) {
  const struct ts_stepper *stepper = w->follower->stepper;
  if (stepper_is_inner(stepper, w->cells))
    return;
  for (uint32_t i = 0; i < stepper->shape->n_properties && !o->ignores_properties; i++)
    holds[0] &= value_of(w, TS_OF_PROPERTY, i) == TS_PASSED;
  for (uint32_t i = 1; i < o->n_questions; i++) {
    const struct claim *claim = o->question[i].claim;
    uint64_t letter = 0, unused = 0;
    const bool is_defined = claim == NULL || read_letter(w, claim, &letter);
    for (uint32_t k = 0; claim != NULL && k < claim->n_pairs; k++)
      read_letter(w, &claim->premise[k], &unused);
    if (o->question[i].kind == SYMBOLIC_INVARIANT)
      holds[i] &= is_defined && invariant_wait_on(claim, letter) != TS_NONE;
  }
}
