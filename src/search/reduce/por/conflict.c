/* conflict.c - computes the sets of locations, by backward searches over the steps. See
 * conflict.h.
 *
 * If relations.h has its rows, each set is one search from the steps in a row. Otherwise there
 * is a set for each shared item and kind of access, and a step's set is the union over its
 * accesses. The builder's `row` is the set of locations under construction.
 */
#include "search/reduce/por/conflict.h"

#include "search/reduce/por/relations.h"

#include "base/adjacency.h"
#include "base/bits.h"
#include "base/hash_table.h"

#include <string.h>

#define BACKWARD_REACH_MAX_WORK UINT64_C(100000000) /* words and locations examined */

/* The caller sets the first four members, and zeroes the others. */
struct backward_reach {
  const struct relations *relations;
  const struct ts_control *control;
  struct budget *budget;
  uint32_t words;   /* the length of a set of locations */
  uint32_t *user;   /* by item: the only process that accesses it + 1, UNUSED or MANY */
  uint32_t *shared; /* by item: its number among the shared items, or TS_NONE */
  uint32_t n_shared;
  uint64_t
      *by_access; /* by shared item and kind: the locations that can reach such an access */
  uint64_t *by_conflict; /* like by_access, for any access that conflicts with the kind */
  uint32_t *first_pred, *pred;
  uint64_t *seen; /* the result of the last search */
  uint32_t *stack;
  uint64_t
      work; /* done so far, so that a huge model can be abandoned; the caller adds its own */
};

/* The set of a shared item and a kind of access. `sets` is `by_access` or `by_conflict`. */
static inline uint64_t *backward_reach_set(const struct backward_reach *m, uint64_t *sets,
                                           uint32_t shared, uint32_t kind) {
  return sets + ((uint64_t)shared * TS_ACCESS_KINDS + kind) * m->words;
}

struct conflict_builder {
  struct conflict *conflict;
  const struct relations *relations;
  const struct ts_control *control;
  struct budget *budget;
  struct backward_reach reach;
  uint64_t *row;
  struct hash_table table; /* finds sets by their contents */
};

/* ---- backward searches ---- */

/* The locations from which given steps or accesses can be reached.
 *
 * The search runs backwards over the steps of a process and over the steps that start it. It
 * does not follow timeout steps, which cannot fire while a step of the chosen set stays enabled
 * (src/search/reduce/PROOFS.md).
 */

#define TABLE_SHARE 16u /* the tables by item may each take 1/16 of the budget */

/* m->user[item] is one of these, or 1 + the only process that accesses it. */
enum { UNUSED = 0, MANY = UINT32_MAX };

/* ---- backward searches: shared items and predecessors ---- */

static void note_user(struct backward_reach *m, uint32_t step, uint32_t item) {
  uint32_t *user = &m->user[item], process = m->control->step[step].process + 1;
  *user = *user == UNUSED || *user == process ? process : MANY;
}

/* Numbers the items that several processes access. The others get TS_NONE. */
static void number_shared(struct backward_reach *m) {
  const struct ts_control *c = m->control;
  for (uint32_t s = 0; s < c->n_steps; s++) {
    for (uint32_t i = c->first_access[s]; i < c->first_access[s + 1]; i++)
      note_user(m, s, c->access[i].item);
    for (uint32_t g = relations_first_guard(c, s); g < relations_first_guard(c, s + 1); g++)
      for (uint32_t i = 0; i < c->guard[g].n_accesses; i++)
        note_user(m, s, c->guard_access[c->guard[g].first_access + i].item);
  }
  for (uint32_t i = 0; i < c->n_items; i++)
    m->shared[i] = m->user[i] == MANY ? m->n_shared++ : TS_NONE;
}

/* Adds the source of step s to the predecessors of location `to`, or with `count` only counts
 * it. */
static void add_pred(struct backward_reach *m, uint32_t s, uint32_t to, bool count) {
  if (count)
    adjacency_count(m->first_pred, to);
  else
    m->pred[adjacency_place(m->first_pred, to)] = m->control->step[s].from;
}

/* One pass of a counting sort. A location's predecessors are the sources of the steps that lead
 * there or start a process there. */
static void add_preds(struct backward_reach *m, bool count) {
  const struct ts_control *c = m->control;
  for (uint32_t s = 0; s < c->n_steps; s++) {
    if (c->step[s].flags & TS_STEP_TIMEOUT)
      continue;
    add_pred(m, s, c->step[s].to, count);
    for (uint32_t i = c->starts.start[s]; i < c->starts.start[s + 1]; i++)
      add_pred(m, s, c->process[c->starts.item[i]].initial, count);
  }
}

static void make_preds(struct backward_reach *m) {
  add_preds(m, true);
  adjacency_sum(m->first_pred, m->control->n_locations);
  add_preds(m, false);
}

/* ---- backward searches: backward reachability ---- */

/* Pushes a location onto the stack of *n entries, unless it was seen. */
static void push_location(struct backward_reach *m, uint32_t location, uint32_t *n) {
  if (bits_test(m->seen, location))
    return;
  bits_set(m->seen, location);
  m->stack[(*n)++] = location;
}

/* Adds to `seen` all locations that can reach one of the n on the stack. */
static void reach_backward(struct backward_reach *m, uint32_t n) {
  while (n > 0) {
    uint32_t at = m->stack[--n];
    m->work += 1 + m->first_pred[at + 1] - m->first_pred[at];
    for (uint32_t i = m->first_pred[at]; i < m->first_pred[at + 1]; i++)
      push_location(m, m->pred[i], &n);
  }
}

static void reach_location(struct backward_reach *m, uint32_t location) {
  uint32_t n = 0;
  memset(m->seen, 0, m->words * sizeof *m->seen);
  push_location(m, location, &n);
  reach_backward(m, n);
}

/* Sets `seen` to the locations that can reach a step of the row, ignoring the steps of
 * `process`. */
static void backward_reach_steps(struct backward_reach *m, const uint64_t *row,
                                 uint32_t process) {
  uint32_t n = 0;
  memset(m->seen, 0, m->words * sizeof *m->seen);
  for (uint32_t w = 0; w < m->relations->words; w++)
    for (uint64_t rest = row[w]; rest != 0; rest &= rest - 1, m->work++) {
      const struct ts_step *step = &m->control->step[64 * w + (uint32_t)__builtin_ctzll(rest)];
      if (step->process != process)
        push_location(m, step->from, &n);
    }
  reach_backward(m, n);
}

/* Adds an access at this location to its item's sets. A set that contains a location already
 * contains all that reach it. *is_searched: `seen` holds the result for this location. */
static void add_access(struct backward_reach *m, uint32_t location,
                       const struct ts_access *access, bool *is_searched) {
  const uint32_t shared = m->shared[access->item];
  for (uint32_t kind = 0; kind < TS_ACCESS_KINDS && shared != TS_NONE; kind++) {
    uint64_t *set = backward_reach_set(m, m->by_access, shared, kind);
    if (!(access->kinds >> kind & 1) || bits_test(set, location))
      continue;
    if (!*is_searched)
      reach_location(m, location);
    *is_searched = true;
    m->work += m->words;
    bits_unite(m->words, set, m->seen);
  }
}

/* Begins with the last locations, which most others reach, so that few searches are needed. */
static void find_access_sets(struct backward_reach *m) {
  const struct ts_control *c = m->control;
  for (uint32_t l = c->n_locations; l-- > 0 && m->work <= BACKWARD_REACH_MAX_WORK;) {
    bool is_searched = false;
    for (uint32_t s = c->first_step[l]; s < c->first_step[l + 1]; s++) {
      if (c->step[s].flags & TS_STEP_TIMEOUT)
        continue;
      for (uint32_t i = c->first_access[s]; i < c->first_access[s + 1]; i++)
        add_access(m, l, &c->access[i], &is_searched);
    }
  }
}

/* For each shared item and kind of access, unites the sets of the kinds that conflict with
 * it. */
static void find_conflict_sets(struct backward_reach *m) {
  static const unsigned conflicts[] = TS_ACCESS_CONFLICTS;
  for (uint32_t i = 0; i < m->n_shared; i++)
    for (uint32_t kind = 0; kind < TS_ACCESS_KINDS; kind++)
      for (uint32_t other = 0; other < TS_ACCESS_KINDS; other++)
        if (conflicts[kind] >> other & 1)
          bits_unite(m->words, backward_reach_set(m, m->by_conflict, i, kind),
                     backward_reach_set(m, m->by_access, i, other));
}

/* ---- backward searches: opening and closing ---- */

static size_t item_sets_bytes(const struct backward_reach *m) {
  return (size_t)m->n_shared * TS_ACCESS_KINDS * m->words * sizeof *m->by_access + 8;
}

static uint32_t n_preds(const struct ts_control *c) {
  return c->n_steps + c->starts.start[c->n_steps];
}

/* Computes `shared`, `by_access` and `by_conflict`. False if memory ran out, or if they
 * would cost too much. They are complete only if `work` is still within the limit. Each byte
 * of a table is charged as four operations. Tables that would be too large are reported by
 * putting `work` over its limit. */
static bool backward_reach_find_items(struct backward_reach *m) {
  number_shared(m);
  m->work += item_sets_bytes(m) > budget_limit(m->budget) / TABLE_SHARE
                 ? BACKWARD_REACH_MAX_WORK + 1
                 : 4 * item_sets_bytes(m);
  if (m->work > BACKWARD_REACH_MAX_WORK)
    return false;
  m->by_access = budget_alloc(m->budget, BUDGET_OTHER, item_sets_bytes(m));
  m->by_conflict = budget_alloc(m->budget, BUDGET_OTHER, item_sets_bytes(m));
  if (m->by_access == NULL || m->by_conflict == NULL)
    return false;
  find_access_sets(m);
  find_conflict_sets(m);
  return true;
}

/* Allocates the buffers and finds each location's predecessors. False if memory ran out. */
static bool backward_reach_open(struct backward_reach *m) {
  const struct ts_control *c = m->control;
  size_t set = m->words * sizeof *m->seen;
  m->user = budget_alloc(m->budget, BUDGET_OTHER, (c->n_items + 1u) * sizeof *m->user);
  m->shared = budget_alloc(m->budget, BUDGET_OTHER, (c->n_items + 1u) * sizeof *m->shared);
  m->first_pred = budget_alloc(m->budget, BUDGET_OTHER, (c->n_locations + 2u) * 4);
  m->pred = budget_alloc(m->budget, BUDGET_OTHER, (n_preds(c) + 1u) * 4);
  m->stack = budget_alloc(m->budget, BUDGET_OTHER, (c->n_locations + 1u) * 4);
  m->seen = budget_alloc(m->budget, BUDGET_OTHER, set);
  if (m->user == NULL || m->shared == NULL || m->first_pred == NULL || m->pred == NULL ||
      m->stack == NULL || m->seen == NULL)
    return false;
  make_preds(m);
  return true;
}

/* May also be called if backward_reach_open() failed or was not called. */
static void backward_reach_close(struct backward_reach *m) {
  const struct ts_control *c = m->control;
  size_t set = m->words * sizeof *m->seen;
  budget_free(m->budget, BUDGET_OTHER, m->user, (c->n_items + 1u) * sizeof *m->user);
  budget_free(m->budget, BUDGET_OTHER, m->shared, (c->n_items + 1u) * sizeof *m->shared);
  budget_free(m->budget, BUDGET_OTHER, m->by_access,
              m->by_access == NULL ? 0 : item_sets_bytes(m));
  budget_free(m->budget, BUDGET_OTHER, m->by_conflict,
              m->by_conflict == NULL ? 0 : item_sets_bytes(m));
  budget_free(m->budget, BUDGET_OTHER, m->first_pred, (c->n_locations + 2u) * 4);
  budget_free(m->budget, BUDGET_OTHER, m->pred, (n_preds(c) + 1u) * 4);
  budget_free(m->budget, BUDGET_OTHER, m->stack, (c->n_locations + 1u) * 4);
  budget_free(m->budget, BUDGET_OTHER, m->seen, set);
}

/* ---- memory ---- */

static void close_builder(struct conflict_builder *m) {
  backward_reach_close(&m->reach);
  hash_table_free(m->budget, &m->table);
  budget_free(m->budget, BUDGET_OTHER, m->row, m->conflict->words * sizeof *m->row);
}

/* An estimate of the number of sets. */
static uint64_t n_rows(const struct conflict_builder *m) {
  return 2 * (uint64_t)m->control->n_steps + m->relations->n_conflict_rows +
         m->relations->n_guard_rows;
}

static bool open_builder(struct conflict_builder *m) {
  m->row = budget_alloc(m->budget, BUDGET_OTHER, m->conflict->words * sizeof *m->row);
  return m->row != NULL && backward_reach_open(&m->reach);
}

/* ---- sets ---- */

static uint32_t hash_of(const uint64_t *row, uint32_t words) {
  uint64_t sum = words;
  for (uint32_t w = 0; w < words; w++) {
    sum = (sum ^ row[w]) * UINT64_C(0x9E3779B97F4A7C15);
    sum ^= sum >> 29;
  }
  return (uint32_t)(sum >> 20);
}

/* Reserves space for one more set. False if memory ran out. */
static bool reserve_set(struct conflict *c) {
  size_t bytes = c->words * sizeof *c->set;
  if (c->n_sets < c->capacity)
    return true;
  uint64_t capacity = 2 * c->capacity + 16;
  uint64_t *set =
      budget_realloc(c->budget, BUDGET_OTHER, c->set, c->capacity * bytes, capacity * bytes);
  if (set == NULL)
    return false;
  c->set = set;
  c->capacity = capacity;
  return true;
}

/* Finds or adds the set in `row` and stores its number. False if memory or the work budget ran
 * out. A new set is also charged for fold_locations(), which later scans it. */
static bool intern_row(struct conflict_builder *m, uint32_t *number) {
  struct conflict *c = m->conflict;
  size_t bytes = c->words * sizeof *c->set;
  if (m->reach.work > BACKWARD_REACH_MAX_WORK)
    return false;
  const uint32_t hash = hash_of(m->row, c->words);
  for (struct hash_probe p = hash_table_probe(&m->table, hash); hash_table_next(&p);)
    if (memcmp(conflict_set(c, p.number), m->row, bytes) == 0) {
      *number = p.number;
      return true;
    }
  if (!reserve_set(c) || !hash_table_reserve(m->budget, &m->table))
    return false;
  memcpy(c->set + c->n_sets * c->words, m->row, bytes);
  *number = (uint32_t)c->n_sets++;
  hash_table_insert(&m->table, hash, *number);
  m->reach.work += m->control->n_locations;
  return true;
}

/* Adds to `row` an item's sets for these kinds of access. `sets` is `by_access` or
 * `by_conflict`. */
static void add_item_sets(struct conflict_builder *m, uint32_t item, unsigned kinds,
                          uint64_t *sets) {
  for (uint32_t kind = 0; kind < TS_ACCESS_KINDS && m->reach.shared[item] != TS_NONE; kind++)
    if (kinds >> kind & 1) {
      bits_unite(m->conflict->words, m->row,
                 backward_reach_set(&m->reach, sets, m->reach.shared[item], kind));
      m->reach.work += m->conflict->words;
    }
}

/* True if the step may change something that a property of states reads. */
static bool is_visible(const struct ts_control *c, uint32_t step) {
  static const unsigned conflicts[] = TS_ACCESS_CONFLICTS;
  for (uint32_t i = c->first_access[step]; i < c->first_access[step + 1]; i++)
    for (uint32_t k = 0; k < c->n_visible; k++)
      if (c->visible[k].item == c->access[i].item &&
          (ts_access_lookup(c->access[i].kinds, conflicts) & c->visible[k].kinds))
        return true;
  return false;
}

/* A step has a set for each of these cases. MISMATCH is a receive whose channel is not empty,
 * but whose first message does not match. */
enum step_state { ENABLED, DISABLED, MISMATCH };

/* The kinds of access to the item that may enable a step in this state. A channel with a
 * count_slot is known to have a message then, which no send can change. */
static unsigned enabling(const struct ts_control *c, const struct ts_access *t,
                         enum step_state state) {
  static const unsigned enables[] = TS_ACCESS_ENABLES;
  if (state == MISMATCH && t->guard == TS_RECEIVE && (t->certain & TS_RECEIVE) &&
      c->count_slot && c->count_slot[t->item] != TS_NONE)
    return TS_WRITE | TS_RECEIVE;
  return ts_access_lookup(t->guard, enables);
}

/* Clears bits [from, to). */
static void clear_range(uint64_t *set, uint32_t from, uint32_t to) {
  for (uint32_t w = from >> 6; w <= to >> 6; w++) {
    uint64_t keep = 0;
    if (w == from >> 6)
      keep |= bits_lowest(from & 63);
    if (w == to >> 6)
      keep |= ~bits_lowest(to & 63);
    set[w] &= keep;
  }
}

/* Removes the locations of the step's own process from `row`. */
static void clear_own_process(struct conflict_builder *m, uint32_t step) {
  const struct ts_process *p = &m->control->process[m->control->step[step].process];
  clear_range(m->row, p->first, p->first + p->n_locations);
}

/* Adds a step's set to `row`, computed from the items that it accesses. The `exclusive` kinds
 * are an error for other processes (xr, xs), and so cause no conflict. */
static void add_items(struct conflict_builder *m, uint32_t step, enum step_state state) {
  static const unsigned conflicts[] = TS_ACCESS_CONFLICTS;
  const struct ts_control *c = m->control;
  for (uint32_t i = c->first_access[step]; i < c->first_access[step + 1]; i++) {
    const struct ts_access *t = &c->access[i];
    if (state == ENABLED && t->exclusive != 0)
      add_item_sets(m, t->item, ts_access_lookup(t->kinds, conflicts) & ~(unsigned)t->exclusive,
                    m->reach.by_access);
    else if (state == ENABLED)
      add_item_sets(m, t->item, t->kinds, m->reach.by_conflict);
    else
      add_item_sets(m, t->item, enabling(c, t, state), m->reach.by_access);
  }
}

/* Adds to `row` the locations that can reach a step in one row of a matrix. */
static void add_steps(struct conflict_builder *m, uint32_t step, const struct step_matrix *rows,
                      uint32_t row) {
  backward_reach_steps(&m->reach, relations_row(m->relations, rows, row),
                       m->control->step[step].process);
  bits_unite(m->conflict->words, m->row, m->reach.seen);
}

/* Computes a step's set from matrix row `number`, and stores the set's number in *set. The
 * step's own process is left out, since it is in the process set anyway. Bit n_locations says
 * that the step is visible or otherwise excluded from reduced sets. Fails as intern_row() does.
 *
 * A step is excluded if the proviso relies on it to close a cycle (CLOSES_CYCLE), or if it may
 * enable a process that a weakly fair run starves (ENABLES). An enabled timeout or GLOBAL step
 * is taken to conflict with every other process. */
static bool make_row(struct conflict_builder *m, uint32_t step, enum step_state state,
                     uint32_t number, uint32_t *set) {
  const struct ts_control *c = m->control;
  const struct relations *r = m->relations;
  const unsigned excluded = TS_STEP_CLOSES_CYCLE | TS_STEP_ENABLES;
  bool all = state == ENABLED && (c->step[step].flags & (TS_STEP_TIMEOUT | TS_STEP_GLOBAL));
  memset(m->row, all ? 0xFF : 0, m->conflict->words * sizeof *m->row);
  if (!(c->step[step].flags & TS_STEP_TIMEOUT)) {
    if (r->words == 0)
      add_items(m, step, state);
    else
      add_steps(m, step,
                state == ENABLED    ? &r->conflicts
                : state == DISABLED ? &r->enablers
                                    : &r->mismatch_enablers,
                number);
    clear_own_process(m, step);
    if (state == ENABLED && (is_visible(c, step) || (c->step[step].flags & excluded)))
      bits_set(m->row, c->n_locations);
  }
  return intern_row(m, set);
}

/* Like make_row(), for one of the step's guards. */
static bool make_guard_row(struct conflict_builder *m, uint32_t step, uint32_t guard,
                           uint32_t number) {
  const struct ts_control *c = m->control;
  const struct ts_guard *it = &c->guard[guard];
  memset(m->row, 0, m->conflict->words * sizeof *m->row);
  for (uint32_t i = 0; i < it->n_accesses && m->relations->words == 0; i++) {
    const struct ts_access *t = &c->guard_access[it->first_access + i];
    add_item_sets(m, t->item, t->kinds, m->reach.by_access);
  }
  if (m->relations->words > 0)
    add_steps(m, step, &m->relations->guard_enablers, number);
  clear_own_process(m, step);
  return intern_row(m, &m->conflict->guard[number]);
}

/* Row i of step or guard `number`: first its general row, then one for each combination of
 * array elements that it can index. */
static uint32_t row_number(const struct index_keys *keys, uint32_t number, uint32_t i) {
  return i == 0 ? number : keys->first + i - 1;
}

static bool make_guard_sets(struct conflict_builder *m) {
  const struct ts_control *c = m->control;
  for (uint32_t s = 0; s < c->n_steps; s++)
    for (uint32_t g = relations_first_guard(c, s); g < relations_first_guard(c, s + 1); g++) {
      const struct index_keys *keys = &m->relations->guard_keys[g];
      for (uint32_t i = 0; i <= index_keys_rows(keys); i++)
        if (!make_guard_row(m, s, g, row_number(keys, g, i)))
          return false;
    }
  return true;
}

/* Computes all sets. The empty set is added first, so that it has the number 0. */
static bool make_sets(struct conflict_builder *m) {
  struct conflict *c = m->conflict;
  uint32_t number;
  memset(m->row, 0, c->words * sizeof *m->row);
  if (!intern_row(m, &number))
    return false;
  for (uint32_t s = 0; s < m->control->n_steps; s++) {
    const struct index_keys *keys = &m->relations->step_keys[s];
    for (uint32_t i = 0; i <= index_keys_rows(keys); i++)
      if (!make_row(m, s, ENABLED, row_number(keys, s, i), &c->enabled[row_number(keys, s, i)]))
        return false;
    bool channel = m->relations->channel[s] != TS_NONE;
    if (!make_row(m, s, DISABLED, s, &c->disabled[s]) ||
        (channel && !make_row(m, s, MISMATCH, s, &c->mismatch[s])))
      return false;
  }
  return make_guard_sets(m);
}

/* ---- opening and closing ---- */

/* False only if memory ran out; too much work sets is_abandoned. */
static bool make_all(struct conflict_builder *m) {
  /* the cost of intern_row() */
  m->reach.work = (n_rows(m) - m->control->n_steps) * 4 * m->conflict->words;
  bool made = m->reach.work <= BACKWARD_REACH_MAX_WORK && open_builder(m);
  made =
      made && (m->relations->words > 0 || backward_reach_find_items(&m->reach)) && make_sets(m);
  m->conflict->is_abandoned = !made && m->reach.work > BACKWARD_REACH_MAX_WORK;
  return made || m->conflict->is_abandoned;
}

static size_t guard_bytes(const struct relations *relations) {
  return (relations->n_guard_rows + (size_t)1) * sizeof(uint32_t);
}

static size_t enabled_bytes(const struct relations *relations) {
  return (relations->n_conflict_rows + (size_t)1) * sizeof(uint32_t);
}

static size_t bit_bytes(const struct ts_control *control) {
  return (control->n_locations + (size_t)1) * sizeof(uint32_t);
}

struct conflict *conflict_open(const struct relations *relations, struct budget *budget) {
  const struct ts_control *control = relations->control;
  struct conflict *c = budget_alloc(budget, BUDGET_OTHER, sizeof *c);
  if (c == NULL)
    return NULL;
  c->relations = relations;
  c->control = control;
  c->budget = budget;
  c->words = BITS_WORDS(control->n_locations + 1);
  size_t bytes = (control->n_steps + (size_t)1) * sizeof *c->enabled;
  c->enabled = budget_alloc(budget, BUDGET_OTHER, enabled_bytes(relations));
  c->disabled = budget_alloc(budget, BUDGET_OTHER, bytes);
  c->mismatch = budget_alloc(budget, BUDGET_OTHER, bytes);
  c->guard = budget_alloc(budget, BUDGET_OTHER, guard_bytes(relations));
  c->bit = budget_alloc(budget, BUDGET_OTHER, bit_bytes(control));
  struct conflict_builder m = {
      .conflict = c,
      .relations = relations,
      .control = control,
      .budget = budget,
      .reach = {
          .relations = relations, .control = control, .budget = budget, .words = c->words}};
  bool ok = c->enabled != NULL && c->disabled != NULL && c->mismatch != NULL &&
            c->guard != NULL && c->bit != NULL && make_all(&m);
  close_builder(&m);
  if (ok)
    return c;
  conflict_close(c);
  return NULL;
}

void conflict_close(struct conflict *c) {
  if (c == NULL)
    return;
  size_t bytes = (c->control->n_steps + (size_t)1) * sizeof *c->enabled;
  budget_free(c->budget, BUDGET_OTHER, c->enabled, enabled_bytes(c->relations));
  budget_free(c->budget, BUDGET_OTHER, c->disabled, bytes);
  budget_free(c->budget, BUDGET_OTHER, c->mismatch, bytes);
  budget_free(c->budget, BUDGET_OTHER, c->guard, guard_bytes(c->relations));
  budget_free(c->budget, BUDGET_OTHER, c->bit, bit_bytes(c->control));
  budget_free(c->budget, BUDGET_OTHER, c->set, c->capacity * c->words * sizeof *c->set);
  budget_free(c->budget, BUDGET_OTHER, c, sizeof *c);
}
