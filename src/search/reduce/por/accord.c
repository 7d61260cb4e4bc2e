/* accord.c - which steps do not accord, and which may enable others. See accord.h.
 *
 * Two steps accord if neither disables the other and, where both are enabled, both orders lead
 * to the same state (Laarman, Pater, van de Pol and Hansen, definition 5). By default, steps
 * with conflicting accesses to an item do not accord. But if one only writes a slot and the
 * other only tests it in guards, they accord unless the written value may make such a guard
 * false. Likewise, a write enables a guard only if it may make it true (guard_effects.h).
 */
#include "search/reduce/por/accord.h"

#include "search/reduce/por/guard_effects.h"

#include "base/adjacency.h"
#include "base/bits.h"

#include <string.h>

enum {
  MAX_ELEMENTS = 64, /* rows for the elements of one step or guard */
  MAX_ROWS = 4096    /* no rows for elements are added beyond this total */
};

/* For each item, the steps that access it, and the numbers of those accesses. Timeout steps are
 * not listed. */
struct accessors {
  uint32_t *first, *step, *access;
};

/* The array elements that a row stands for: one index for each key. */
struct elements {
  const struct index_keys *keys;
  uint32_t index[MAX_INDEX_KEYS];
};

/* ---- keys ---- */

static bool is_key(const struct index_key *key, uint32_t slot, int32_t offset) {
  return key->slot == slot && key->offset == offset;
}

static void add_key(struct index_keys *keys, uint32_t slot, int32_t offset, uint32_t length) {
  for (uint32_t i = 0; i < keys->n; i++)
    if (is_key(&keys->key[i], slot, offset)) {
      keys->key[i].length = MAX_OF(length, keys->key[i].length);
      return;
    }
  if (keys->n < MAX_INDEX_KEYS)
    keys->key[keys->n++] = (struct index_key){slot, offset, length};
}

/* The number of combinations of elements, or 0 if there are too many. */
static uint32_t n_elements(const struct index_keys *keys) {
  uint64_t n = 1;
  for (uint32_t i = 0; i < keys->n; i++)
    n *= keys->key[i].length;
  return n > MAX_ELEMENTS ? 0 : (uint32_t)n;
}

/* Assigns rows for the elements after the *n rows so far. Drops the keys if they need too
 * many. */
static void assign_rows(struct index_keys *keys, uint32_t *n) {
  uint32_t more = keys->n == 0 ? 0 : n_elements(keys);
  if (*n + more > MAX_ROWS)
    more = 0;
  keys->n = more == 0 ? 0 : keys->n;
  keys->first = *n;
  *n += more;
}

/* Adds the index of an element term as a key, if it is a slot, or a slot plus or minus a
 * constant. Terms are in postfix order, so the index ends just before `element`. */
static void add_index(struct index_keys *keys, const struct ts_term *first,
                      const struct ts_term *element) {
  const struct ts_term *t = element - 1;
  if (t >= first && t->kind == TS_TERM_SLOT) {
    add_key(keys, (uint32_t)t->value, 0, element->length);
  } else if (t - 2 >= first && (t->kind == TS_TERM_ADD || t->kind == TS_TERM_SUB) &&
             t[-1].kind == TS_TERM_CONST && t[-2].kind == TS_TERM_SLOT) {
    int32_t by = t[-1].value;
    if (by > -MAX_ROWS && by < MAX_ROWS)
      add_key(keys, (uint32_t)t[-2].value, t->kind == TS_TERM_ADD ? by : -by, element->length);
  }
}

static void find_keys(struct relations *r) {
  const struct ts_control *c = r->control;
  for (uint32_t k = 0; k < c->n_steps && c->first_indexed != NULL; k++) {
    for (uint32_t i = c->first_indexed[k]; i < c->first_indexed[k + 1]; i++)
      add_key(&r->step_keys[k], c->indexed[i].slot, c->indexed[i].offset, c->indexed[i].length);
    assign_rows(&r->step_keys[k], &r->n_conflict_rows);
  }
  for (uint32_t g = 0; g < relations_n_guards(c); g++) {
    const struct ts_term *first = c->term + c->guard[g].first_term;
    for (uint32_t i = 1; i < c->guard[g].n_terms; i++)
      if (first[i].kind == TS_TERM_ELEMENT)
        add_index(&r->guard_keys[g], first, &first[i]);
    assign_rows(&r->guard_keys[g], &r->n_guard_rows);
  }
}

/* Decodes the elements of row keys->first + number. */
static struct elements elements_of(const struct index_keys *keys, uint32_t number) {
  struct elements e = {.keys = keys};
  for (uint32_t i = keys->n; i-- > 0;) {
    e.index[i] = number % keys->key[i].length;
    number /= keys->key[i].length;
  }
  return e;
}

/* ---- guards ---- */

/* Prepares the analysis of a guard. The indices are fixed to the elements `e`, unless that is
 * NULL. */
static void open_guard(struct relations *r, struct guard_effects *a, uint32_t guard,
                       const struct elements *e) {
  *a = (struct guard_effects){
      .shape = r->shape, .guard = &r->control->guard[guard], .work = &r->work};
  for (uint32_t i = 0; e != NULL && i < e->keys->n; i++) {
    a->known_slot[a->n_known] = e->keys->key[i].slot;
    a->known_value[a->n_known++] = (int32_t)e->index[i] - e->keys->key[i].offset;
  }
  guard_effects_open(a);
}

/* True if the guard may read the item. */
static bool may_read(const struct guard_effects *a, uint32_t item) {
  for (uint32_t i = 0; i < a->n; i++)
    if (a->slot[i] == item)
      return true;
  return !a->is_analysed;
}

static bool has_access(const struct ts_control *c, const struct ts_guard *guard,
                       uint32_t item) {
  for (uint32_t i = 0; i < guard->n_accesses; i++)
    if (c->guard_access[guard->first_access + i].item == item)
      return true;
  return false;
}

/* True if step `by` may falsify a guard of `step` that reads the item. */
static bool may_disable(struct relations *r, uint32_t by, uint32_t step, uint32_t item,
                        const struct elements *e) {
  const struct ts_control *c = r->control;
  for (uint32_t g = relations_first_guard(c, step); g < relations_first_guard(c, step + 1);
       g++) {
    struct guard_effects a;
    r->work += c->guard[g].n_accesses;
    if (!has_access(c, &c->guard[g], item))
      continue;
    open_guard(r, &a, g, e);
    if (may_read(&a, item) && guard_effects_may_become(&a, by, false))
      return true;
  }
  return false;
}

/* Charges a pass over the steps that touch an item. False: the budget is spent. */
static bool charge(struct relations *r, const struct accessors *t, uint32_t item) {
  r->work += 1 + t->first[item + 1] - t->first[item];
  return r->work <= RELATIONS_MAX_WORK;
}

/* Adds to `row` the steps that may make the guard true. */
static void find_guard_enablers(struct relations *r, const struct accessors *t, uint64_t *row,
                                uint32_t guard, const struct elements *e) {
  const struct ts_control *c = r->control;
  const struct ts_guard *it = &c->guard[guard];
  struct guard_effects a;
  open_guard(r, &a, guard, e);
  for (uint32_t i = 0; i < it->n_accesses; i++) {
    const struct ts_access *access = &c->guard_access[it->first_access + i];
    if (!may_read(&a, access->item) || !charge(r, t, access->item))
      continue;
    for (uint32_t k = t->first[access->item]; k < t->first[access->item + 1]; k++)
      if ((c->access[t->access[k]].kinds & access->kinds) && !bits_test(row, t->step[k]) &&
          guard_effects_may_become(&a, t->step[k], true))
        bits_set(row, t->step[k]);
  }
}

/* ---- steps ---- */

/* The kinds of an access, with the step's indices fixed to the elements `e`, unless that is
 * NULL. Those in `indexed_only` come only from an array index, and so apply only if it selects
 * this item. */
static unsigned access_kinds(const struct ts_control *c, uint32_t step,
                             const struct ts_access *access, const struct elements *e) {
  unsigned kinds = access->kinds & ~(unsigned)access->indexed_only;
  if (e == NULL || access->indexed_only == 0)
    return access->kinds;
  for (uint32_t i = c->first_indexed[step]; i < c->first_indexed[step + 1]; i++) {
    const struct ts_indexed_access *p = &c->indexed[i];
    uint32_t k = 0;
    if (access->item < p->first || access->item - p->first >= p->length)
      continue;
    while (k < e->keys->n && !is_key(&e->keys->key[k], p->slot, p->offset))
      k++;
    if (k == e->keys->n || access->item - p->first == e->index[k])
      kinds |= p->kinds & access->indexed_only;
  }
  return kinds;
}

/* True if the step reads the item only in its guards. */
static bool only_tests(const struct ts_access *access, unsigned kinds) {
  return kinds == TS_READ && (access->guard_only & TS_READ);
}

static bool only_writes(unsigned kinds) {
  return (kinds & TS_WRITE) && (kinds & ~(unsigned)(TS_READ | TS_WRITE)) == 0;
}

/* Given conflicting kinds of access to an item, true unless the guards show that the two steps
 * accord. They can only for slots, which are the first n_slot_items items. */
static bool do_conflict(struct relations *r, uint32_t step, const struct ts_access *access,
                        unsigned kinds, uint32_t other, const struct ts_access *other_access,
                        const struct elements *e) {
  if (access->item >= r->control->n_slot_items)
    return true;
  if (only_tests(access, kinds) && only_writes(other_access->kinds))
    return may_disable(r, other, step, access->item, e);
  if (only_tests(other_access, other_access->kinds) && only_writes(kinds))
    return may_disable(r, step, other, access->item, NULL);
  return true;
}

/* True if no other process touches the item. Its list is ordered by process. */
static bool is_private(const struct ts_control *c, const struct accessors *t, uint32_t item,
                       uint32_t process) {
  const uint32_t first = t->first[item], end = t->first[item + 1];
  return first == end || (c->step[t->step[first]].process == process &&
                          c->step[t->step[end - 1]].process == process);
}

/* Adds to `row` the conflicting steps of other processes, and the other steps of the same
 * location. The `exclusive` kinds are an error for other processes (xr, xs), and so cause no
 * conflict. */
static void find_conflicts(struct relations *r, const struct accessors *t, uint64_t *row,
                           uint32_t step, const struct elements *e) {
  static const unsigned conflicts[] = TS_ACCESS_CONFLICTS;
  const struct ts_control *c = r->control;
  const struct ts_step *it = &c->step[step];
  for (uint32_t i = c->first_access[step]; i < c->first_access[step + 1]; i++) {
    const struct ts_access *access = &c->access[i];
    if (is_private(c, t, access->item, it->process) || !charge(r, t, access->item))
      continue;
    if (e != NULL && access->indexed_only != 0)
      r->work += c->first_indexed[step + 1] - c->first_indexed[step];
    unsigned kinds = access_kinds(c, step, access, e);
    unsigned conflicting = ts_access_lookup(kinds, conflicts) & ~(unsigned)access->exclusive;
    for (uint32_t k = t->first[access->item]; k < t->first[access->item + 1]; k++) {
      uint32_t other = t->step[k];
      const struct ts_access *other_access = &c->access[t->access[k]];
      if ((other_access->kinds & conflicting) && c->step[other].process != it->process &&
          !bits_test(row, other) && do_conflict(r, step, access, kinds, other, other_access, e))
        bits_set(row, other);
    }
  }
  for (uint32_t i = c->first_step[it->from]; i < c->first_step[it->from + 1]; i++)
    if (i != step && !(c->step[i].flags & TS_STEP_TIMEOUT))
      bits_set(row, i);
}

/* ---- the matrices ---- */

static uint64_t *row_of(const struct relations *r, const struct step_matrix *rows, uint32_t i) {
  return rows->at + (size_t)i * r->words;
}

/* The steps that access an item in one of some kinds. */
struct item_row {
  uint32_t item;
  unsigned kinds;
  uint64_t steps[RELATIONS_MAX_WORDS];
};

/* Adds to `row` the steps that access `last->item` in one of these kinds. Most guards wait for
 * the same kinds, so the result is kept in `last`. */
static void add_accessors(const struct relations *r, const struct accessors *t, uint64_t *row,
                          struct item_row *last, unsigned kinds) {
  if (kinds != last->kinds) {
    last->kinds = kinds;
    memset(last->steps, 0, r->words * sizeof *last->steps);
    for (uint32_t i = t->first[last->item]; i < t->first[last->item + 1]; i++)
      if (r->control->access[t->access[i]].kinds & kinds)
        bits_set(last->steps, t->step[i]);
  }
  bits_unite(r->words, row, last->steps);
}

/* For each step whose guard accesses the item, adds the steps that may enable it through that.
 * A receive whose channel is not empty cannot be enabled by a send. */
static void find_enablers(struct relations *r, const struct accessors *t, uint32_t item) {
  static const unsigned enables[] = TS_ACCESS_ENABLES;
  struct item_row enablers = {.item = item}, mismatch = {.item = item};
  for (uint32_t i = t->first[item]; i < t->first[item + 1]; i++) {
    const uint32_t step = t->step[i];
    const struct ts_access *access = &r->control->access[t->access[i]];
    if (access->guard == 0)
      continue;
    unsigned guard = ts_access_lookup(access->guard, enables);
    bool is_receive = access->guard == TS_RECEIVE && r->channel[step] != TS_NONE;
    add_accessors(r, t, row_of(r, &r->enablers, step), &enablers, guard);
    add_accessors(r, t, row_of(r, &r->mismatch_enablers, step), &mismatch,
                  is_receive ? TS_WRITE | TS_RECEIVE : guard);
  }
}

/* The work that the two matrices of enablers count for: a pass over an item's accessors for
 * each guard that accesses it. That bounds the time for filling them. */
static uint64_t enablers_work(const struct relations *r, const struct accessors *t) {
  const struct ts_control *c = r->control;
  uint64_t work = 0;
  for (const struct ts_access *a = c->access; a < c->access + c->first_access[c->n_steps]; a++)
    work += a->guard == 0 ? 0 : 2 * (1 + t->first[a->item + 1] - t->first[a->item]);
  return work;
}

/* The work that make_rows() certainly charges for conflicts. It is far cheaper to compute than
 * rows that would be dropped. */
static uint64_t least_work(const struct relations *r, const struct accessors *t) {
  const struct ts_control *c = r->control;
  uint64_t work = 0;
  for (uint32_t k = 0; k < c->n_steps; k++)
    for (uint32_t i = c->first_access[k]; i < c->first_access[k + 1]; i++) {
      const uint32_t item = c->access[i].item;
      const uint64_t passes = 1 + index_keys_rows(&r->step_keys[k]);
      if (!is_private(c, t, item, c->step[k].process))
        work += passes * (1 + t->first[item + 1] - t->first[item]);
    }
  return work;
}

/* Fills the matrices of conflicts and enablers for every step and guard, until the work limit
 * is reached. */
static void make_rows(struct relations *r, const struct accessors *t) {
  const struct ts_control *c = r->control;
  r->work += enablers_work(r, t);
  if (r->work + least_work(r, t) > RELATIONS_MAX_WORK)
    r->work = RELATIONS_MAX_WORK + 1;
  for (uint32_t item = 0; item < c->n_items && r->work <= RELATIONS_MAX_WORK; item++)
    find_enablers(r, t, item);
  for (uint32_t k = 0; k < c->n_steps && r->work <= RELATIONS_MAX_WORK; k++) {
    const struct index_keys *keys = &r->step_keys[k];
    find_conflicts(r, t, row_of(r, &r->conflicts, k), k, NULL);
    for (uint32_t i = 0; i < index_keys_rows(keys); i++) {
      struct elements e = elements_of(keys, i);
      find_conflicts(r, t, row_of(r, &r->conflicts, keys->first + i), k, &e);
    }
  }
  for (uint32_t g = 0; g < relations_n_guards(c) && r->work <= RELATIONS_MAX_WORK; g++) {
    const struct index_keys *keys = &r->guard_keys[g];
    find_guard_enablers(r, t, row_of(r, &r->guard_enablers, g), g, NULL);
    for (uint32_t i = 0; i < index_keys_rows(keys); i++) {
      struct elements e = elements_of(keys, i);
      find_guard_enablers(r, t, row_of(r, &r->guard_enablers, keys->first + i), g, &e);
    }
  }
}

/* Sorts the accesses by item. */
static void list_accessors(const struct relations *r, struct accessors *t) {
  const struct ts_control *c = r->control;
  for (uint32_t k = 0; k < c->n_steps; k++)
    for (uint32_t i = c->first_access[k]; i < c->first_access[k + 1]; i++)
      if (!(c->step[k].flags & TS_STEP_TIMEOUT))
        adjacency_count(t->first, c->access[i].item);
  adjacency_sum(t->first, c->n_items);
  for (uint32_t k = 0; k < c->n_steps; k++)
    for (uint32_t i = c->first_access[k]; i < c->first_access[k + 1]; i++) {
      if (c->step[k].flags & TS_STEP_TIMEOUT)
        continue;
      uint32_t at = adjacency_place(t->first, c->access[i].item);
      t->step[at] = k;
      t->access[at] = i;
    }
}

bool accord_make(struct relations *r) {
  const struct ts_control *c = r->control;
  if (r->words == 0)
    return true;
  find_keys(r);
  if (!relations_open_rows(r, &r->conflicts, r->n_conflict_rows) ||
      !relations_open_rows(r, &r->guard_enablers, r->n_guard_rows))
    return false;
  size_t list = (c->first_access[c->n_steps] + (size_t)1) * sizeof(uint32_t);
  size_t items = (c->n_items + (size_t)2) * sizeof(uint32_t);
  struct accessors t = {.first = budget_alloc(r->budget, BUDGET_OTHER, items),
                        .step = budget_alloc(r->budget, BUDGET_OTHER, list),
                        .access = budget_alloc(r->budget, BUDGET_OTHER, list)};
  bool ok = t.first != NULL && t.step != NULL && t.access != NULL;
  if (ok) {
    list_accessors(r, &t);
    make_rows(r, &t);
  }
  budget_free(r->budget, BUDGET_OTHER, t.first, items);
  budget_free(r->budget, BUDGET_OTHER, t.step, list);
  budget_free(r->budget, BUDGET_OTHER, t.access, list);
  if (r->work > RELATIONS_MAX_WORK)
    relations_drop_rows(r);
  return ok;
}
