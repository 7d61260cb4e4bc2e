/* symmetry_keys.c - see symmetry_keys.h.
 *
 * A key is a sum over the slots that concern its member, so a successor's keys follow from
 * those of its origin and the slots that differ.
 *
 * Where keys tie and members refer to each other, each key absorbs the keys of the members that
 * it is linked to. If a tie outlasts that, one of its members is singled out, and the process
 * repeats (individualisation and refinement).
 */
#include "ts/symmetry_keys.h"

#include "base/bits.h"

#include <string.h>

static inline uint32_t mix(uint32_t a, uint32_t b) {
  const uint64_t product = (a + UINT64_C(0x9E3779B9) * b + 1) * UINT64_C(0xD6E8FEB86659FD93);
  return (uint32_t)(((product ^ product >> 32) * UINT64_C(0xD6E8FEB86659FD93)) >> 32);
}

/* The roles of a feature's value, which is given as its distance from `low`. */
static inline struct ts_link roles_of(const struct ts_feature *f, uint32_t value) {
  const uint32_t index = f->is_unordered ? 0 : f->index;
  if (f->n == 0 && value != 0)
    return (struct ts_link){f->first[0], f->first[1] - f->first[0], index * 0x10001u + value};
  if (value < f->n)
    return (struct ts_link){f->first[value], f->first[value + 1] - f->first[value], index};
  return (struct ts_link){0, 0, 0};
}

static inline uint32_t salted(uint32_t weight, uint32_t salt) {
  return salt == 0 ? weight : mix(weight, salt);
}

void symmetry_tabulate(struct ts_feature *f, const struct ts_role *role, uint32_t *term,
                       uint32_t n) {
  f->member = role[f->first[0]].member;
  f->term = term;
  for (f->n_terms = 0; f->n_terms < n; f->n_terms++) {
    const struct ts_link l = roles_of(f, f->n_terms);
    if (l.n > 1 || (l.n == 1 && role[l.first].member != f->member))
      return;
    term[f->n_terms] = l.n == 0 ? 0 : salted(role[l.first].weight, l.salt);
  }
}

static void add_roles(const struct ts_group *g, struct ts_link l, struct ts_keys *keys) {
  for (const struct ts_role *r = g->role + l.first; r < g->role + l.first + l.n; r++)
    keys->of[r->member] += salted(r->weight, l.salt);
  if (l.n > 1)
    keys->link[keys->n_links++] = l;
}

static void remove_roles(const struct ts_group *g, struct ts_link l, struct ts_keys *keys) {
  for (const struct ts_role *r = g->role + l.first; r < g->role + l.first + l.n; r++)
    keys->of[r->member] -= salted(r->weight, l.salt);
  if (l.n <= 1)
    return;
  struct ts_link *own = keys->link;
  while (own->first != l.first || own->n != l.n || own->salt != l.salt)
    own++;
  *own = keys->link[--keys->n_links];
}

/* Adds what a feature of the state contributes to the keys, or else removes it. False if the
 * feature is unused. */
static inline bool account(const struct ts_group *g, const struct ts_feature *f,
                           const uint8_t *state, bool adds, struct ts_keys *keys) {
  if (f->condition.bytes > 0) {
    const uint32_t value = (uint32_t)symmetry_read(f->condition, state);
    if (f->known != NULL ? f->known[value] != TS_NOT_KNOWN : f->index >= value)
      return false;
  }
  const uint32_t value = (uint32_t)symmetry_read(f->place, state) - (uint32_t)f->low;
  if (__builtin_expect(value < f->n_terms, 1))
    keys->of[f->member] += adds ? f->term[value] : -f->term[value];
  else
    (adds ? add_roles : remove_roles)(g, roles_of(f, value), keys);
  return true;
}

static void compute_keys(const struct ts_group *g, const uint8_t *state, struct ts_keys *keys) {
  keys->n_links = 0;
  memset(keys->of, 0, g->n_members * sizeof *keys->of);
  for (uint32_t i = 0; i < g->n_features; i++)
    if (!account(g, &g->feature[i], state, true, keys))
      i += g->feature[i].n_later;
}

void symmetry_open_origin(struct ts_origin *origin, const struct ts_group *g,
                          const uint8_t *state, uint32_t n_successors) {
  origin->state = n_successors > 1 && symmetry_applies(g, state) ? state : NULL;
  if (origin->state != NULL)
    compute_keys(g, state, &origin->keys);
}

/* Gives what compute_keys() would, apart from the order of the links. */
static void update_keys(const struct ts_group *g, const struct ts_origin *origin,
                        const uint8_t *state, struct ts_keys *keys) {
  uint64_t is_done[BITS_WORDS(TS_MAX_FEATURES)];
  memset(is_done, 0, BITS_WORDS(g->n_features) * sizeof *is_done);
  memcpy(keys->of, origin->keys.of, g->n_members * sizeof *keys->of);
  keys->n_links = origin->keys.n_links;
  memcpy(keys->link, origin->keys.link, keys->n_links * sizeof *keys->link);
  for (uint32_t at = 0; at < g->read_bytes; at += 8)
    for (uint64_t rest = bits_load(origin->state + at) ^ bits_load(state + at); rest != 0;) {
      const uint32_t byte = (uint32_t)__builtin_ctzll(rest) / 8;
      rest &= ~(UINT64_C(0xFF) << 8 * byte);
      for (uint32_t i = g->readers.start[at + byte]; i < g->readers.start[at + byte + 1]; i++) {
        const uint32_t feature = g->readers.item[i];
        if (bits_test(is_done, feature))
          continue;
        bits_set(is_done, feature);
        (void)account(g, &g->feature[feature], origin->state, false, keys);
        (void)account(g, &g->feature[feature], state, true, keys);
      }
    }
}

/* ---- ties ---- */

/* Counts the linked members whose key another member of their class has too, and sets *least to
 * one of them with the least key. */
static uint32_t count_ties(const struct ts_group *g, const struct ts_keys *keys,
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

static void follow_links(const struct ts_group *g, struct ts_keys *keys) {
  uint32_t old[TS_MAX_MEMBERS];
  memcpy(old, keys->of, g->n_members * sizeof *old);
  for (const struct ts_link *l = keys->link; l < keys->link + keys->n_links; l++) {
    const struct ts_role *role = g->role + l->first;
    uint32_t all = l->salt;
    for (uint32_t k = 0; k < l->n; k++)
      all += mix(role[k].weight, old[role[k].member]);
    for (uint32_t k = 0; k < l->n; k++)
      keys->of[role[k].member] += mix(all, role[k].weight);
  }
}

static void break_ties(const struct ts_group *g, struct ts_keys *keys) {
  bool is_linked[TS_MAX_MEMBERS];
  uint32_t least = 0;
  memset(is_linked, 0, g->n_members);
  for (const struct ts_link *l = keys->link; l < keys->link + keys->n_links; l++)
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

void symmetry_find_keys(const struct ts_group *g, const struct ts_origin *origin,
                        const uint8_t *state, const uint32_t *claim_state,
                        struct ts_keys *keys) {
  if (origin != NULL && origin->state != NULL)
    update_keys(g, origin, state, keys);
  else
    compute_keys(g, state, keys);
  if (claim_state != NULL) {
    const uint32_t *first = g->parts.first_role, q = *claim_state - g->parts.first_state;
    add_roles(g, (struct ts_link){first[q], first[q + 1] - first[q], 0}, keys);
  }
  if (keys->n_links > 0)
    break_ties(g, keys);
}
