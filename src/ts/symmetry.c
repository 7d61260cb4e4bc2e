/* symmetry.c - renames states, and chooses representatives. See symmetry.h.
 *
 * Each member gets a key from the slots that concern it, and the members are sorted by their
 * keys. A state is only ever changed by the group's renamings, so poor keys cost duplicates,
 * and never a verdict.
 *
 * Where keys tie and members refer to each other, each key absorbs the keys of the members that
 * it is linked to. If a tie outlasts that, one of its members is singled out, and the process
 * repeats (individualisation and refinement).
 */
#include "ts/symmetry.h"

#include <assert.h>
#include <string.h>

static inline int32_t read_place(struct ts_place place, const uint8_t *state) {
  const uint8_t *at = state + place.offset;
  if (__builtin_expect(place.bytes == 1 && !place.is_signed, 1))
    return at[0];
  if (place.bytes == 1)
    return (int8_t)at[0];
  const uint32_t low = at[0] | (uint32_t)at[1] << 8;
  if (place.bytes == 2)
    return place.is_signed ? (int16_t)low : (int32_t)low;
  return (int32_t)(low | (uint32_t)at[2] << 16 | (uint32_t)at[3] << 24);
}

int32_t symmetry_read(struct ts_place place, const uint8_t *state) {
  return read_place(place, state);
}

bool symmetry_applies(const struct ts_group *g, const uint8_t *state) {
  if (g->live.bytes > 0 && state[g->live.offset] != g->n_processes)
    return false;
  for (uint32_t i = 0; i < g->n_processes; i++) {
    const struct ts_replica *p = &g->process[i];
    if (p->is_covered != NULL && !p->is_covered[read_place(p->location, state)])
      return false;
  }
  return true;
}

double symmetry_order(const struct ts_group *g) {
  double order = 1;
  for (uint32_t i = 0; i < g->n_classes; i++)
    for (uint32_t k = g->class[i].is_ring ? g->class[i].n : 2; k <= g->class[i].n; k++)
      order *= k;
  return order;
}

uint32_t symmetry_first_state(const struct ts_group *g, const struct claim *claim) {
  if (g == NULL || !g->parts.move_state)
    return TS_NONE;
  uint32_t i = 0;
  while (i + 1 < TS_AUTOMATA && g->parts.automaton[i].first != claim->first)
    i++;
  assert(g->parts.automaton[i].first == claim->first);
  return g->parts.automaton[i].first_state;
}

bool symmetry_moves_goals(const struct ts_group *g, bool is_fair_to_processes) {
  return g != NULL && (g->parts.move_pair || g->parts.move_condition ||
                       (is_fair_to_processes && g->parts.move_fair_process));
}

void symmetry_identity(const struct ts_group *g, uint8_t *who) {
  for (uint32_t i = 0; i < g->n_members; i++)
    who[i] = (uint8_t)i;
}

/* ---- renaming ---- */

static inline void apply_move(const struct ts_move *m, const uint8_t *old, uint8_t *state) {
  int32_t value = read_place(m->from, old);
  const uint32_t index = (uint32_t)value - (uint32_t)m->low;
  if (m->known != NULL && m->known[read_place(m->condition, state)] != TS_NOT_KNOWN)
    value = (int32_t)m->known[read_place(m->condition, state)];
  else if (index < m->n && (m->known != NULL || m->condition.bytes == 0 ||
                            m->index < (uint32_t)read_place(m->condition, old)))
    value = m->map[index];
  if (m->from.bytes == 1)
    state[m->to] = (uint8_t)value;
  else
    ts_write(state + m->to, m->from.bytes, (uint32_t)value);
}

/* Most copies are a few bytes, for which a call of memcpy() would dominate. */
static inline void apply_copy(const struct ts_copy *c, const uint8_t *old, uint8_t *state) {
  const uint8_t *from = old + c->from;
  uint8_t *to = state + c->to;
  const uint32_t n = c->bytes;
  if (n > 16) {
    memcpy(to, from, n);
  } else if (n >= 8) {
    memcpy(to, from, 8);
    memcpy(to + n - 8, from + n - 8, 8);
  } else if (n >= 4) {
    memcpy(to, from, 4);
    memcpy(to + n - 4, from + n - 4, 4);
  } else {
    to[0] = from[0];
    to[n / 2] = from[n / 2];
    to[n - 1] = from[n - 1];
  }
}

static struct ts_place bag_cell(const struct ts_bag *bag, uint32_t message, uint32_t field) {
  struct ts_place cell = bag->field[field];
  cell.offset += message * cell.bytes;
  return cell;
}

/* Swaps a message with the one before it if that is greater. False if it is not. */
static bool sink_message(const struct ts_bag *bag, uint32_t i, uint8_t *state) {
  uint32_t f = 0;
  while (f < bag->n_fields &&
         read_place(bag_cell(bag, i - 1, f), state) == read_place(bag_cell(bag, i, f), state))
    f++;
  if (f == bag->n_fields ||
      read_place(bag_cell(bag, i - 1, f), state) < read_place(bag_cell(bag, i, f), state))
    return false;
  for (; f < bag->n_fields; f++) {
    const struct ts_place a = bag_cell(bag, i - 1, f), b = bag_cell(bag, i, f);
    const int32_t greater = read_place(a, state);
    ts_write(state + a.offset, a.bytes, (uint32_t)read_place(b, state));
    ts_write(state + b.offset, b.bytes, (uint32_t)greater);
  }
  return true;
}

static void sort_bag(const struct ts_bag *bag, uint8_t *state) {
  const uint32_t n = (uint32_t)read_place(bag->count, state);
  for (uint32_t i = 1; i < n; i++) {
    uint32_t k = i;
    while (k > 0 && sink_message(bag, k, state))
      k--;
  }
}

void symmetry_rename(const struct ts_renaming *r, uint8_t *state, uint32_t length) {
  uint8_t old[TS_MAX_BYTES];
  memcpy(old, state, length);
  for (uint32_t i = 0; i < r->n_copies; i++)
    apply_copy(&r->copy[i], old, state);
  for (uint32_t i = 0; i < r->n_moves; i++)
    apply_move(&r->move[i], old, state);
  for (uint32_t i = 0; i < r->n_bags; i++)
    sort_bag(&r->bag[i], state);
}

/* ---- keys ---- */

/* A value that concerns several members. */
struct link {
  uint32_t first, n, salt;
};

struct keys {
  uint32_t of[TS_MAX_MEMBERS];
  uint32_t n_links;
  struct link link[TS_MAX_FEATURES + 1]; /* and one for the state of a claim */
};

static inline uint32_t mix(uint32_t a, uint32_t b) {
  const uint64_t product = (a + UINT64_C(0x9E3779B9) * b + 1) * UINT64_C(0xD6E8FEB86659FD93);
  return (uint32_t)(((product ^ product >> 32) * UINT64_C(0xD6E8FEB86659FD93)) >> 32);
}

/* The roles of a feature's value, which is given as its distance from `low`. */
static inline struct link roles_of(const struct ts_feature *f, uint32_t value) {
  const uint32_t index = f->is_unordered ? 0 : f->index;
  if (f->n == 0 && value != 0)
    return (struct link){f->first[0], f->first[1] - f->first[0], index * 0x10001u + value};
  if (value < f->n)
    return (struct link){f->first[value], f->first[value + 1] - f->first[value], index};
  return (struct link){0, 0, 0};
}

static inline uint32_t salted(uint32_t weight, uint32_t salt) {
  return salt == 0 ? weight : mix(weight, salt);
}

void symmetry_tabulate(struct ts_feature *f, const struct ts_role *role, uint32_t *term,
                       uint32_t n) {
  f->member = role[f->first[0]].member;
  f->term = term;
  for (f->n_terms = 0; f->n_terms < n; f->n_terms++) {
    const struct link l = roles_of(f, f->n_terms);
    if (l.n > 1 || (l.n == 1 && role[l.first].member != f->member))
      return;
    term[f->n_terms] = l.n == 0 ? 0 : salted(role[l.first].weight, l.salt);
  }
}

static void add_roles(const struct ts_group *g, struct link l, struct keys *keys) {
  for (const struct ts_role *r = g->role + l.first; r < g->role + l.first + l.n; r++)
    keys->of[r->member] += salted(r->weight, l.salt);
  if (l.n > 1)
    keys->link[keys->n_links++] = l;
}

static void compute_keys(const struct ts_group *g, const uint8_t *state, struct keys *keys) {
  keys->n_links = 0;
  memset(keys->of, 0, g->n_members * sizeof *keys->of);
  if (g->n_features == 0)
    return;
  const struct ts_feature *const end = g->feature + g->n_features;
  for (const struct ts_feature *f = g->feature; f < end; f++) {
    if (f->condition.bytes > 0) {
      const uint32_t value = (uint32_t)read_place(f->condition, state);
      if (f->known != NULL ? f->known[value] != TS_NOT_KNOWN : f->index >= value) {
        f += f->n_later;
        continue;
      }
    }
    const uint32_t value = (uint32_t)read_place(f->place, state) - (uint32_t)f->low;
    if (__builtin_expect(value < f->n_terms, 1))
      keys->of[f->member] += f->term[value];
    else
      add_roles(g, roles_of(f, value), keys);
  }
}

/* Counts the linked members whose key another member of their class has too, and sets *least to
 * one of them with the least key. */
static uint32_t count_ties(const struct ts_group *g, const struct keys *keys,
                           const bool *is_linked, uint32_t *least) {
  uint32_t ties = 0;
  for (const struct ts_class *c = g->class; c < g->class + g->n_classes; c++)
    for (uint32_t i = c->first; i < c->first + c->n && !c->is_ring; i++)
      for (uint32_t k = c->first; k < i && is_linked[i]; k++)
        if (keys->of[k] == keys->of[i]) {
          *least = ties++ == 0 || keys->of[i] < keys->of[*least] ? i : *least;
          break;
        }
  return ties;
}

static void follow_links(const struct ts_group *g, struct keys *keys) {
  uint32_t old[TS_MAX_MEMBERS];
  memcpy(old, keys->of, g->n_members * sizeof *old);
  for (const struct link *l = keys->link; l < keys->link + keys->n_links; l++) {
    const struct ts_role *role = g->role + l->first;
    uint32_t all = l->salt;
    for (uint32_t k = 0; k < l->n; k++)
      all += mix(role[k].weight, old[role[k].member]);
    for (uint32_t k = 0; k < l->n; k++)
      keys->of[role[k].member] += mix(all, role[k].weight);
  }
}

static void break_ties(const struct ts_group *g, struct keys *keys) {
  bool is_linked[TS_MAX_MEMBERS];
  uint32_t least = 0;
  memset(is_linked, 0, g->n_members);
  for (const struct link *l = keys->link; l < keys->link + keys->n_links; l++)
    for (uint32_t k = 0; k < l->n; k++)
      is_linked[g->role[l->first + k].member] = true;
  uint32_t ties = count_ties(g, keys, is_linked, &least);
  for (uint32_t round = 0; ties > 0 && round < 2 * g->n_members; round++) {
    const uint32_t before = ties;
    follow_links(g, keys);
    ties = count_ties(g, keys, is_linked, &least);
    if (ties == before) {
      keys->of[least] = mix(keys->of[least], round);
      ties = count_ties(g, keys, is_linked, &least);
    }
  }
}

/* ---- sorting ---- */

/* A state and some parts that are being renamed. `key` and `who` are by member. `state` and
 * `who` may be NULL. */
struct sorting {
  uint8_t *state;
  uint32_t length;
  uint32_t *part, n_parts;
  uint32_t *key;
  uint8_t *who;
  uint64_t changed;
};

static void apply(const struct ts_renaming *r, struct sorting *s) {
  if (s->state != NULL)
    symmetry_rename(r, s->state, s->length);
  for (uint32_t i = 0; i < s->n_parts; i++)
    s->part[i] = r->part[s->part[i]];
  s->changed |= r->changed;
}

/* Applies a renaming that swaps members i and k. */
static void swap_members(const struct ts_renaming *r, uint32_t i, uint32_t k,
                         struct sorting *s) {
  const uint32_t key = s->key[i];
  s->key[i] = s->key[k];
  s->key[k] = key;
  apply(r, s);
  if (s->who != NULL) {
    const uint8_t who = s->who[i];
    s->who[i] = s->who[k];
    s->who[k] = who;
  }
}

/* Insertion sort, since a successor of a sorted state is almost sorted. */
static void sort_by_neighbours(const struct ts_class *c, struct sorting *s) {
  const uint32_t *key = s->key + c->first;
  for (uint32_t i = 1; i < c->n; i++)
    for (uint32_t k = i; k > 0 && key[k - 1] > key[k]; k--)
      swap_members(&c->renaming[k - 1], c->first + k - 1, c->first + k, s);
}

/* Sorts the keys alone first. Each swap then brings a member to a place for its key, and leaves
 * those alone that are at one. */
static void sort_by_swaps(const struct ts_class *c, struct sorting *s) {
  const uint32_t *key = s->key + c->first;
  uint32_t sorted[TS_MAX_MEMBERS];
  for (uint32_t i = 0; i < c->n; i++) {
    uint32_t k = i;
    for (; k > 0 && sorted[k - 1] > key[i]; k--)
      sorted[k] = sorted[k - 1];
    sorted[k] = key[i];
  }
  for (uint32_t i = 0; i + 1 < c->n; i++) {
    if (key[i] == sorted[i])
      continue;
    uint32_t k = i + 1;
    while (k + 1 < c->n && (key[k] != sorted[i] || key[k] == sorted[k]))
      k++;
    swap_members(&c->swap[symmetry_swap(i, k)], c->first + i, c->first + k, s);
  }
}

/* Compares the keys of a ring as they are read from two starting points. */
static int compare_starts(const uint32_t *key, uint32_t n, uint32_t a, uint32_t b) {
  for (uint32_t i = 0; i < n; i++) {
    if (key[a] != key[b])
      return key[a] < key[b] ? -1 : 1;
    a = a + 1 == n ? 0 : a + 1;
    b = b + 1 == n ? 0 : b + 1;
  }
  return 0;
}

/* Writes the state in which member `start` of the ring has become the first. */
static void rotate_into(const struct ts_class *c, const struct sorting *s, uint32_t start,
                        uint8_t *row) {
  memcpy(row, s->state, s->length);
  if (start > 0)
    symmetry_rename(&c->renaming[c->n - start - 1], row, s->length);
}

/* Among the starting points with the same keys as `best`, the one that gives the least state.
 */
static uint32_t least_rotation(const struct ts_class *c, const struct sorting *s,
                               uint32_t best) {
  uint8_t least[TS_MAX_BYTES], row[TS_MAX_BYTES];
  rotate_into(c, s, best, least);
  for (uint32_t start = best + 1; start < c->n; start++) {
    if (compare_starts(s->key + c->first, c->n, start, best) != 0)
      continue;
    rotate_into(c, s, start, row);
    if (memcmp(row, least, s->length) < 0) {
      memcpy(least, row, s->length);
      best = start;
    }
  }
  return best;
}

static void rotate_class(const struct ts_class *c, struct sorting *s) {
  uint32_t best = 0;
  bool is_tied = false;
  for (uint32_t start = 1; start < c->n; start++) {
    const int order = compare_starts(s->key + c->first, c->n, start, best);
    is_tied = order == 0 || (order > 0 && is_tied);
    best = order < 0 ? start : best;
  }
  assert(!is_tied || s->state != NULL);
  best = is_tied ? least_rotation(c, s, best) : best;
  if (best == 0)
    return;
  apply(&c->renaming[c->n - best - 1], s);
  if (s->who != NULL) {
    uint8_t old[TS_MAX_MEMBERS];
    memcpy(old, s->who + c->first, c->n);
    for (uint32_t i = 0; i < c->n; i++)
      s->who[c->first + i] = old[(i + best) % c->n];
  }
}

static uint64_t sort_all(const struct ts_group *g, struct sorting *s) {
  for (const struct ts_class *c = g->class; c < g->class + g->n_classes; c++)
    if (c->is_ring)
      rotate_class(c, s);
    else if (c->swap != NULL)
      sort_by_swaps(c, s);
    else
      sort_by_neighbours(c, s);
  return s->changed;
}

uint64_t symmetry_represent(const struct ts_group *g, uint8_t *state, uint32_t length,
                            uint32_t *claim_state, uint8_t *who) {
  struct keys keys;
  if (!symmetry_applies(g, state))
    return 0;
  compute_keys(g, state, &keys);
  if (claim_state != NULL) {
    const uint32_t *first = &g->parts.first_role[*claim_state - g->parts.first_state];
    add_roles(g, (struct link){first[0], first[1] - first[0], 0}, &keys);
  }
  if (keys.n_links > 0)
    break_ties(g, &keys);
  return sort_all(
      g, &(struct sorting){state, length, claim_state, claim_state != NULL, keys.of, who, 0});
}

static void arrange(const struct ts_group *g, struct sorting s, const uint8_t *who) {
  uint32_t key[TS_MAX_MEMBERS] = {0};
  for (uint32_t i = 0; i < g->n_members; i++)
    key[who[i]] = i;
  s.key = key;
  sort_all(g, &s);
}

void symmetry_arrange(const struct ts_group *g, uint8_t *state, uint32_t length,
                      const uint8_t *who) {
  if (symmetry_applies(g, state))
    arrange(g, (struct sorting){.state = state, .length = length}, who);
}

void symmetry_arrange_parts(const struct ts_group *g, uint32_t *part, uint32_t n,
                            const uint8_t *who) {
  arrange(g, (struct sorting){.part = part, .n_parts = n}, who);
}
