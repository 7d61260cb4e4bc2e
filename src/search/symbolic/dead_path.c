/* dead_path.c - see dead_path.h.
 *
 * The origin of a datum is 1 plus the cell that had the value when the path began.
 */
#include "search/symbolic/dead_path.h"

struct use { /* of a cell, by the current path */
  bool is_listed;
  bool is_tested; /* its old value */
  bool is_written;
  bool is_settled; /* it has been set to 0 if it is dead after the path */
  uint32_t origin; /* of its new value */
};

struct dead_path {
  struct follower follower;
  const struct dead_rules *rules;
  void (*take)(void *context, struct dead_demand); /* NULL: it zeroes and checks */
  void *context;
  struct use *of; /* by cell */
  uint32_t *listed, n_listed;
  struct dead_refutation refutation;
};

static struct dead_path *self(struct stepper_path *path) {
  return (struct dead_path *)path;
}

static struct stepper_path *outer(const struct dead_path *p) {
  return follower_outer(&p->follower);
}

/* ---- tests and copies ---- */

static struct use *list(struct dead_path *p, uint32_t cell) {
  if (!p->of[cell].is_listed)
    p->listed[p->n_listed++] = cell;
  p->of[cell].is_listed = true;
  return &p->of[cell];
}

static uint32_t origin_of(const struct dead_path *p, uint32_t cell) {
  return p->of[cell].is_written ? p->of[cell].origin : cell + 1;
}

static void note_test(struct dead_path *p, uint32_t origin) {
  if (origin != 0)
    list(p, origin - 1)->is_tested = true;
}

/* Notes a test of the cell's current value, and returns the path that knows it. */
static struct stepper_path *testing(struct stepper_path *path, uint32_t cell) {
  note_test(self(path), origin_of(self(path), cell));
  return outer(self(path));
}

static void note_write(struct dead_path *p, uint32_t cell, uint32_t origin) {
  struct use *u = list(p, cell);
  u->is_written = true;
  u->origin = origin;
}

static int32_t read_cell(struct stepper_path *path, uint32_t cell) {
  struct stepper_path *recorder = testing(path, cell);
  return recorder->read(recorder, cell);
}

static bool is_at_least(struct stepper_path *path, uint32_t cell, int64_t bound) {
  struct stepper_path *recorder = testing(path, cell);
  return recorder->is_at_least(recorder, cell, bound);
}

static void add(struct stepper_path *path, uint32_t cell, int32_t amount) {
  struct stepper_path *recorder = testing(path, cell);
  note_write(self(path), cell, 0);
  recorder->add(recorder, cell, amount);
}

static int32_t total(struct stepper_path *path, const struct stepper_term *term, uint32_t n) {
  struct stepper_path *recorder = outer(self(path));
  for (const struct stepper_term *t = term; t < term + n; t++)
    testing(path, t->cell);
  return recorder->total != NULL ? recorder->total(recorder, term, n)
                                 : stepper_add_terms(recorder, term, n);
}

static struct stepper_datum get(struct stepper_path *path, uint32_t cell) {
  struct stepper_path *recorder = outer(self(path));
  const int32_t value = recorder->read(recorder, cell);
  return (struct stepper_datum){value, value, origin_of(self(path), cell)};
}

static void put(struct stepper_path *path, uint32_t cell, struct stepper_datum d) {
  struct stepper_path *recorder = outer(self(path));
  note_write(self(path), cell, d.origin);
  recorder->write(recorder, cell, d.low);
}

static int32_t resolve(struct stepper_path *path, struct stepper_datum d) {
  note_test(self(path), d.origin);
  return d.low;
}

static void write_cell(struct stepper_path *path, uint32_t cell, int32_t value) {
  put(path, cell, stepper_known(value));
}

/* ---- keys ---- */

struct dead_span dead_span_before(const struct recorder *r, uint32_t key) {
  return key == TS_NONE ? dead_span_of(0, 0)
                        : dead_span_of(r->access[key].low, r->access[key].high);
}

struct dead_span dead_span_after(const struct recorder *r, uint32_t key) {
  if (key == TS_NONE)
    return dead_span_of(0, 0);
  const struct recorder_access *a = &r->access[key];
  return a->is_set ? dead_span_of(a->by, a->by)
                   : dead_span_of((int64_t)a->low + a->by, (int64_t)a->high + a->by);
}

static bool may_change(const struct recorder_access *a) {
  return a->is_set ? a->low != a->high || a->low != a->by : a->by != 0;
}

/* ---- zeroing ---- */

/* Sets the rule's cell to 0 if the rule applies now. The key is read only if that is open. */
static bool try_zeroing(const struct dead_path *p, const struct dead_rule *rule) {
  const struct dead_span now = dead_span_after(p->follower.outer, rule->key);
  if (!dead_has_any(rule->table, now))
    return false;
  if (!dead_has_all(rule->table, now)) {
    const int32_t value = outer(p)->read(outer(p), rule->key);
    if (!dead_has_all(rule->table, dead_span_of(value, value)))
      return false;
  }
  outer(p)->write(outer(p), rule->cell, 0);
  return true;
}

/* False if the rule cannot have come to apply: its cell is then 0 already, or not dead by it.
 */
static bool may_begin_to_apply(const struct dead_path *p, const struct dead_rule *rule) {
  const struct recorder *r = p->follower.outer;
  return rule->key != TS_NONE && may_change(&r->access[rule->key]) &&
         !dead_has_all(rule->table, dead_span_before(r, rule->key));
}

/* Sets the cell to 0 if it is dead now. That depends on its keys, so they go first. */
static void settle(struct dead_path *p, uint32_t cell) {
  const struct dead_rules *rules = p->rules;
  if (rules->first[cell] == rules->first[cell + 1] || p->of[cell].is_settled)
    return;
  struct use *u = list(p, cell);
  const struct recorder_access *a = &p->follower.outer->access[cell];
  bool is_zero = u->is_written && a->is_set && a->by == 0 && u->origin == 0;
  u->is_settled = true;
  for (uint32_t i = rules->first[cell]; i < rules->first[cell + 1] && !is_zero; i++) {
    const struct dead_rule *rule = &rules->rule[i];
    if (rule->key != TS_NONE)
      settle(p, rule->key);
    is_zero = (u->is_written || may_begin_to_apply(p, rule)) && try_zeroing(p, rule);
  }
}

/* A cell that is not written, and whose keys stay, is still 0 if it is dead. */
static void zero_dead_cells(struct dead_path *p) {
  const struct dead_rules *rules = p->rules;
  for (uint32_t i = 0; i < p->n_listed; i++) {
    const uint32_t cell = p->listed[i];
    settle(p, cell);
    if (!may_change(&p->follower.outer->access[cell]))
      continue;
    for (uint32_t k = rules->first_keyed[cell]; k < rules->first_keyed[cell + 1]; k++)
      settle(p, rules->rule[rules->keyed[k]].cell);
  }
}

/* ---- demands ---- */

static bool is_dead_after(const struct dead_path *p, uint32_t cell) {
  const struct dead_rules *rules = p->rules;
  for (uint32_t i = rules->first[cell]; i < rules->first[cell + 1]; i++)
    if (dead_has_all(rules->rule[i].table,
                     dead_span_after(p->follower.outer, rules->rule[i].key)))
      return true;
  return false;
}

static void demand(struct dead_path *p, struct dead_demand d) {
  if (p->take != NULL) {
    p->take(p->context, d);
    return;
  }
  for (const struct dead_rule *rule = p->rules->rule + d.first; rule < p->rules->rule + d.end;
       rule++) {
    const struct dead_span before = dead_span_before(p->follower.outer, rule->key);
    if (dead_has_any(rule->table, before) &&
        (d.target == TS_NONE || !is_dead_after(p, d.target))) {
      p->refutation = (struct dead_refutation){rule->cell, rule->key, before};
      p->follower.is_refuted = true;
    }
  }
}

static void demand_live(struct dead_path *p, uint32_t cell, uint32_t target) {
  demand(p,
         (struct dead_demand){cell, p->rules->first[cell], p->rules->first[cell + 1], target});
}

/* The cell may also have been changed by zeroing, or not at all. */
static void demand_for_write(struct dead_path *p, uint32_t written) {
  const struct dead_rules *rules = p->rules;
  if (p->of[written].origin != 0)
    demand_live(p, p->of[written].origin - 1, written);
  if (!may_change(&p->follower.outer->access[written]))
    return;
  for (uint32_t i = rules->first_keyed[written]; i < rules->first_keyed[written + 1]; i++) {
    const uint32_t k = rules->keyed[i], cell = rules->rule[k].cell;
    if (!p->of[cell].is_written)
      demand(p, (struct dead_demand){cell, k, k + 1, cell});
  }
}

/* ---- paths ---- */

static enum stepper_end follow(struct follower *follower, struct path_request request) {
  struct dead_path *p = (struct dead_path *)follower;
  while (p->n_listed > 0)
    p->of[p->listed[--p->n_listed]] = (struct use){.is_listed = false};
  const enum stepper_end end = follower_run(follower, request);
  const bool has_successor = end == TS_PASSED && request.leaf == NULL;
  if (has_successor && p->take == NULL)
    zero_dead_cells(p);
  for (uint32_t i = 0; i < p->n_listed; i++) {
    const uint32_t cell = p->listed[i];
    if (p->of[cell].is_tested)
      demand_live(p, cell, TS_NONE);
    if (has_successor)
      demand_for_write(p, cell);
  }
  return follower->is_refuted ? TS_BLOCKED : end;
}

struct follower *dead_path_observe(const struct dead_rules *rules,
                                   void (*take)(void *context, struct dead_demand),
                                   void *context, struct arena *arena) {
  const struct stepper_path path = {.read = read_cell,
                                    .is_at_least = is_at_least,
                                    .write = write_cell,
                                    .add = add,
                                    .total = total,
                                    .get = get,
                                    .put = put,
                                    .resolve = resolve};
  struct dead_path *p = ARENA_NEW(arena, struct dead_path);
  *p =
      (struct dead_path){.follower = follower_make(path, rules->stepper, follow),
                         .rules = rules,
                         .take = take,
                         .context = context,
                         .of = ARENA_ARRAY(arena, stepper_cells(rules->stepper), struct use),
                         .listed = ARENA_ARRAY(arena, stepper_cells(rules->stepper), uint32_t)};
  return &p->follower;
}

static struct follower *open_follower(struct state_view *view, struct arena *arena) {
  return dead_path_observe((const struct dead_rules *)view, NULL, NULL, arena);
}

struct state_view *dead_path_view(struct dead_rules *rules) {
  rules->view.open_follower = open_follower;
  return &rules->view;
}

const struct dead_refutation *dead_path_refutation(const struct follower *f) {
  return f->is_refuted ? &((const struct dead_path *)f)->refutation : NULL;
}
