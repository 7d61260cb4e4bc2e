/* real_sets.c - compares a state's events with the paths of the model's stepper (ts/stepper.h).
 *
 * This is part of --self-check and of the audit. The two must give the same successors, and
 * agree on properties, atoms and valid ends. A path also shows what a step really reads and
 * writes, even where the values at hand hide it.
 */
#include "ts/check/checker.h"

#include "ts/claim.h"
#include "ts/recorder.h"
#include "ts/sets.h"

enum { MAX_PATHS = 4096, MAX_CHOICES = 64 }; /* beyond them, a state is checked in part */
enum { CELLS_PER_WORK = 16 };

struct real_sets {
  struct recorder recorder;
  struct arena *arena;
  struct list_poll *poll;
  jmp_buf stopped;
  const struct ts_condition **condition; /* the properties, the atoms and the valid end */
  struct {
    uint32_t *at, n, capacity;
  } atoms; /* the atoms that are compared */
  uint8_t *row;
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

static void spend(struct real_sets *r, uint64_t work) {
  if (list_poll_stops(r->poll, work))
    longjmp(r->stopped, 1);
}

static void execute(struct stepper_path *path, uint32_t action, uint32_t) {
  struct real_sets *r = (struct real_sets *)path;
  spend(r, 1);
  r->action = r->action == TS_NONE ? action : r->action;
}

/* Advances the last choice that has another alternative. False if there is none. */
static bool next_path(struct real_sets *r) {
  for (r->n_fixed = r->n_chosen; r->n_fixed > 0; r->n_fixed--) {
    const uint32_t last = r->n_fixed - 1;
    r->choice[last]++;
    if (r->choice[last] != r->limit[last])
      return true;
  }
  return false;
}

/* Hidden variables have no bits, and are in no set. The stepper reads a location also to learn
 * whether its process exists, which the compiled code knows from other slots. */
static bool check_accesses(struct check *check) {
  const struct real_sets *r = check->real;
  const struct ts_shape *shape = check->shape;
  const struct ts_event event = {r->action, 0};
  char name[160];
  for (uint32_t i = 0; i < r->recorder.n_touched && !check->ignores_sets; i++) {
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
  stepper_decode(stepper, r->after, r->row);
  spend(r, (stepper_cells(stepper) + all->n) / CELLS_PER_WORK);
  for (uint32_t i = 0; i < all->n; i++)
    if (memcmp(r->row, list_row(&check->original, i), all->stride) == 0) {
      r->is_found[i] = true;
      is_found = true;
    }
  return is_found || check_complain(check, &(struct ts_event){r->action, 0},
                                    "interpreted, it leads to a state that is no successor");
}

static bool follow_process(struct check *check, uint32_t process, bool timeout) {
  struct real_sets *r = check->real;
  const struct ts_stepper *stepper = check->inner->stepper;
  r->n_fixed = 0;
  do {
    recorder_clear(&r->recorder);
    spend(r, 1);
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

static enum stepper_end evaluate(struct check *check, const struct ts_condition *c) {
  const struct ts_stepper *stepper = check->inner->stepper;
  if (c->kind == TS_LEAF)
    return stepper->test(stepper, c, &check->real->recorder.path);
  const enum stepper_end neutral = c->kind == TS_AND ? TS_PASSED : TS_BLOCKED;
  enum stepper_end end = neutral;
  for (const struct ts_condition *x = c->operand; x != NULL && end == neutral; x = x->next)
    end = evaluate(check, x);
  return c->kind != TS_NOT || end == TS_FAILED ? end
         : end == TS_PASSED                    ? TS_BLOCKED
                                               : TS_PASSED;
}

/* All properties hold in the state. */
static bool compare_conditions(struct check *check, const uint8_t *state, uint32_t length) {
  const struct ts_shape *shape = check->shape;
  const struct ts_condition *const *c = check->real->condition;
  recorder_clear(&check->real->recorder);
  for (uint32_t i = 0; i < shape->n_properties; i++)
    if (evaluate(check, *c++) != TS_PASSED)
      return check_complain(check, NULL, "interpreted, '%s' fails", shape->property[i].text);
  for (uint32_t k = 0; k < check->real->atoms.n; k++) {
    const uint32_t i = check->real->atoms.at[k];
    uint32_t fault = TS_NONE;
    const bool holds =
        check->inner_code->letter(check->inner, state, length, i, 1, &fault) != 0;
    if (evaluate(check, *c++) != (fault != TS_NONE ? TS_FAILED
                                  : holds          ? TS_PASSED
                                                   : TS_BLOCKED))
      return check_complain(check, NULL, "interpreted, '%s' has another value",
                            shape->atom[i].text);
  }
  return check->real->has_moved || check->real->is_partial ||
         (evaluate(check, *c) == TS_PASSED) == ts_is_valid_end(check->inner, state, length) ||
         check_complain(check, NULL, "interpreted, other states are valid ends");
}

static bool compare(struct check *check, const uint8_t *state, uint32_t length) {
  struct real_sets *r = check->real;
  const struct ts_stepper *stepper = check->inner->stepper;
  const struct ts_batch *all = &check->original.batch;
  if (!stepper_encode(stepper, state, r->cells))
    return true;
  spend(r, stepper_cells(stepper) / CELLS_PER_WORK);
  memset(r->is_found, 0, all->n);
  r->n_paths = 0;
  r->has_moved = false;
  r->is_partial = false;
  for (uint32_t pass = 0;
       pass < (stepper->has_timeout ? 2u : 1u) && !r->has_moved && !r->is_partial; pass++)
    for (uint32_t i = 0; i < stepper->n_processes; i++)
      if (!follow_process(check, i, pass == 1))
        return false;
  for (uint32_t i = 0; i < all->n && !r->is_partial; i++)
    if (!r->is_found[i])
      return check_complain(check, &all->edge[i].event,
                            "no interpreted step has its successor");
  return r->condition == NULL || compare_conditions(check, state, length);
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
  if (setjmp(check->real->stopped) != 0)
    return false;
  return compare(check, state, length);
}

static void add_atoms(struct real_sets *r, uint32_t first, uint32_t n) {
  for (uint32_t i = first; i < first + n; i++)
    *ARENA_PUSH(r->arena, &r->atoms) = i;
}

/* Each claim has an audit, so comparing all atoms in each would take quadratic time. */
static void choose_atoms(struct real_sets *r, const struct check *check) {
  if (check->claim == NULL) {
    add_atoms(r, 0, check->inner->stepper->shape->n_atoms);
    return;
  }
  add_atoms(r, check->claim->first_atom, claim_n_all_atoms(check->claim));
  for (uint32_t i = 0; i < check->n_riders; i++)
    if (check->riders[i] != NULL)
      add_atoms(r, check->riders[i]->first_atom, check->riders[i]->n_atoms);
}

static void add_conditions(struct real_sets *r, const struct ts_stepper *stepper) {
  const uint32_t properties = stepper->shape->n_properties, atoms = r->atoms.n;
  r->condition = ARENA_ARRAY(r->arena, properties + atoms + 1u, const struct ts_condition *);
  for (uint32_t i = 0; i < properties; i++)
    r->condition[i] = stepper->condition(stepper, TS_OF_PROPERTY, i, r->arena);
  for (uint32_t i = 0; i < atoms; i++)
    r->condition[properties + i] =
        stepper->condition(stepper, TS_OF_ATOM, r->atoms.at[i], r->arena);
  r->condition[properties + atoms] = stepper->condition(stepper, TS_OF_VALID_END, 0, r->arena);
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
  r->row = arena_alloc(r->arena, ts_stride(stepper->shape) + 8u);
  if (stepper->holds == NULL) /* the conditions of a net have sums, and a test of their own */
    add_conditions(r, stepper);
}

bool check_real_sets_open(struct check *check) {
  const struct ts_stepper *stepper = check->inner->stepper;
  if (stepper == NULL || stepper->obstacle != NULL)
    return true;
  check->real = budget_alloc(check->budget, BUDGET_OTHER, sizeof *check->real);
  if (check->real == NULL)
    return false;
  check->real->arena = arena_open(check->budget, BUDGET_OTHER);
  if (check->real->arena == NULL)
    return false;
  jmp_buf out_of_memory;
  arena_guard(check->real->arena, &out_of_memory);
  if (setjmp(out_of_memory) != 0)
    return false;
  check->real->poll = &check->poll;
  choose_atoms(check->real, check);
  fill(check->real, stepper);
  return true;
}

void check_real_sets_close(struct check *check) {
  if (check->real != NULL)
    arena_close(check->real->arena);
  budget_free(check->budget, BUDGET_OTHER, check->real, sizeof *check->real);
}
