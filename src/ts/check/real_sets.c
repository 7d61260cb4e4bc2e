/* real_sets.c - compares a state's events with the paths of the model's stepper (ts/stepper.h).
 *
 * This is part of --self-check. The two must give the same successors. A path also shows what a
 * step really reads and writes, even where the values at hand hide it.
 */
#include "ts/check/checker.h"

#include "ts/recorder.h"
#include "ts/sets.h"

enum { MAX_PATHS = 4096, MAX_CHOICES = 64 }; /* beyond them, a state is checked in part */

struct real_sets {
  struct recorder recorder;
  struct arena *arena;
  int32_t *cells, *after;
  uint8_t *is_found; /* by event: a path leads to its successor */
  uint32_t choice[MAX_CHOICES], limit[MAX_CHOICES], n_chosen, n_fixed;
  uint32_t action; /* the path's first; or TS_NONE */
  uint32_t n_paths;
  bool has_moved, is_partial;
};

static uint32_t choose(struct stepper_path *path, uint32_t n) {
  struct real_sets *r = (struct real_sets *)path;
  r->is_partial |= r->n_chosen == MAX_CHOICES;
  if (r->n_chosen == MAX_CHOICES)
    return 0;
  if (r->n_chosen >= r->n_fixed)
    r->choice[r->n_chosen] = 0;
  r->limit[r->n_chosen] = n;
  return r->choice[r->n_chosen++];
}

static void execute(struct stepper_path *path, uint32_t action, uint32_t statement) {
  struct real_sets *r = (struct real_sets *)path;
  (void)statement;
  r->action = r->action == TS_NONE ? action : r->action;
}

/* Advances the last choice that has another alternative. False if there is none. */
static bool next_path(struct real_sets *r) {
  r->n_fixed = r->n_chosen;
  while (r->n_fixed > 0 && ++r->choice[r->n_fixed - 1] == r->limit[r->n_fixed - 1])
    r->n_fixed--;
  return r->n_fixed > 0;
}

/* Hidden variables have no bits, and are in no set. The stepper reads a location also to learn
 * whether its process exists, which the compiled code knows from other slots. */
static bool check_accesses(struct check *check) {
  const struct real_sets *r = check->real;
  const struct ts_shape *shape = check->shape;
  const struct ts_event event = {r->action, 0};
  char name[160];
  for (uint32_t i = 0; i < r->recorder.n_touched; i++) {
    const uint32_t slot = r->recorder.touched[i];
    const struct recorder_access *a = &r->recorder.access[slot];
    if (slot == shape->n_slots || shape->slot[slot].bits == 0 ||
        stepper_flag(check->inner->stepper, slot).value != 0)
      continue;
    const bool changes = a->is_set ? a->low != a->by || a->high != a->by : a->by != 0;
    if (changes && !sets_contain(shape, &shape->writes, r->action, slot))
      return check_complain(check, &event, "%s is written, but is not in the write set",
                            check_slot_name(check, slot, name));
    if (recorder_has_read(a) && !shape->variable[shape->slot[slot].variable].is_location &&
        !sets_contain(shape, &shape->reads, r->action, slot))
      return check_complain(check, &event, "%s is read, but is not in the read set",
                            check_slot_name(check, slot, name));
  }
  return true;
}

static bool find_successor(struct check *check) {
  struct real_sets *r = check->real;
  const struct ts_stepper *stepper = check->inner->stepper;
  const struct ts_batch *all = &check->original.batch;
  memcpy(r->after, r->cells, stepper_cells(stepper) * sizeof *r->after);
  for (uint32_t i = 0; i < r->recorder.n_touched; i++) {
    const uint32_t cell = r->recorder.touched[i];
    r->after[cell] = recorder_result(&r->recorder.access[cell], r->cells[cell]);
  }
  bool is_found = stepper_is_inner(stepper, r->after);
  r->is_partial |= is_found;
  stepper_decode(stepper, r->after, check->row);
  for (uint32_t i = 0; i < all->n; i++)
    if (memcmp(check->row, list_row(&check->original, i), check->stride) == 0)
      r->is_found[i] = is_found = true;
  return is_found || check_complain(check, &(struct ts_event){r->action, 0},
                                    "interpreted, it leads to a state that is no successor");
}

static bool follow_process(struct check *check, uint32_t process, bool timeout) {
  struct real_sets *r = check->real;
  const struct ts_stepper *stepper = check->inner->stepper;
  r->n_fixed = 0;
  do {
    recorder_clear(&r->recorder);
    r->n_chosen = 0;
    r->action = TS_NONE;
    const enum stepper_end end = stepper->follow(stepper, process, timeout, &r->recorder.path);
    r->has_moved |= r->action != TS_NONE;
    r->is_partial |= end == TS_FAILED && stepper->flag != NULL;
    if (end == TS_FAILED && stepper->flag == NULL)
      return check_complain(check, NULL, "interpreted, a step has a fault, but no event has");
    if (end == TS_PASSED && !(check_accesses(check) && find_successor(check)))
      return false;
    r->is_partial |= ++r->n_paths > MAX_PATHS + stepper->n_processes;
  } while (!r->is_partial && next_path(r));
  return true;
}

static bool compare(struct check *check, const uint8_t *state) {
  struct real_sets *r = check->real;
  const struct ts_stepper *stepper = check->inner->stepper;
  const struct ts_batch *all = &check->original.batch;
  if (!stepper_encode(stepper, state, r->cells))
    return true;
  memset(r->is_found, 0, all->n);
  r->n_paths = 0;
  r->has_moved = r->is_partial = false;
  for (uint32_t pass = 0;
       pass < (stepper->has_timeout ? 2u : 1u) && !r->has_moved && !r->is_partial; pass++)
    for (uint32_t i = 0; i < stepper->n_processes; i++)
      if (!follow_process(check, i, pass == 1))
        return false;
  for (uint32_t i = 0; i < all->n && !r->is_partial; i++)
    if (!r->is_found[i])
      return check_complain(check, &all->edge[i].event,
                            "no interpreted step has its successor");
  return true;
}

/* A path ends at its first fault, so states with an error are left out. */
bool check_real_sets(struct check *check, const uint8_t *state, uint32_t length) {
  const struct ts_batch *all = &check->original.batch;
  uint32_t fault;
  if (check->real == NULL || all->n > MAX_PATHS ||
      check->inner_code->violated(check->inner, state, length, 0, &fault) <
          check->shape->n_properties)
    return true;
  for (uint32_t i = 0; i < all->n; i++)
    if (all->edge[i].kind != TS_FINE)
      return true;
  return compare(check, state);
}

static void fill(struct real_sets *r, const struct ts_stepper *stepper) {
  const uint32_t n = stepper_cells(stepper);
  bool *is_variable = ARENA_ARRAY(r->arena, n, bool);
  memset(is_variable, true, n);
  r->cells = ARENA_ARRAY(r->arena, n, int32_t);
  r->after = ARENA_ARRAY(r->arena, n, int32_t);
  r->is_found = ARENA_ARRAY(r->arena, MAX_PATHS, uint8_t);
  r->recorder = (struct recorder){.path = {.choose = choose, .execute = execute},
                                  .cells = r->cells,
                                  .is_variable = is_variable};
  recorder_open(&r->recorder, stepper, r->arena);
}

bool check_real_sets_open(struct check *check) {
  const struct ts_stepper *stepper = check->inner->stepper;
  if (stepper == NULL || stepper->obstacle != NULL)
    return true;
  check->real = budget_alloc(check->budget, BUDGET_OTHER, sizeof *check->real);
  if (check->real == NULL ||
      (check->real->arena = arena_open(check->budget, BUDGET_OTHER)) == NULL)
    return false;
  jmp_buf out_of_memory;
  arena_guard(check->real->arena, &out_of_memory);
  if (setjmp(out_of_memory) != 0)
    return false;
  fill(check->real, stepper);
  return true;
}

void check_real_sets_close(struct check *check) {
  if (check->real != NULL)
    arena_close(check->real->arena);
  budget_free(check->budget, BUDGET_OTHER, check->real, sizeof *check->real);
}
