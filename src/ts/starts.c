/* starts.c - numbers the paths of a set of initial states. See starts.h. */
#include "ts/starts.h"

#include "base/bits.h"

#include <string.h>

bool starts_has_number(const struct ts_shape *shape, uint32_t which) {
  return which < shape->n_initial ||
         (!starts_are_listed(shape->starts) &&
          which - STARTS_SAMPLES <
              MIN_OF(atomic_load(&shape->starts->n_named), STARTS_MAX_NAMED));
}

void starts_read(const struct ts_starts *s, uint32_t which,
                 void (*take)(void *context, uint32_t cell, int32_t value), void *context) {
  const bool is_listed = starts_are_listed(s);
  uint64_t rank = which;
  for (uint32_t cell = 0, node = 0; cell < s->n_cells; cell++) {
    if (!is_listed && which >= STARTS_SAMPLES) {
      take(context, cell, s->named[(size_t)(which - STARTS_SAMPLES) * s->n_cells + cell]);
      continue;
    }
    const struct starts_edge *e = s->edge + s->first_edge[node];
    for (; is_listed && rank >= s->count[e->child]; e++)
      rank -= s->count[e->child];
    if (!is_listed)
      e += bits_next_random(&rank) % (s->first_edge[node + 1] - s->first_edge[node]);
    take(context, cell, e->value);
    node = e->child;
  }
}

struct lookup {
  const struct ts_starts *starts;
  int32_t *value;
  const uint32_t *slot;
  bool *has_failed; /* by node */
  uint64_t rank;
};

static bool find_path(struct lookup *l, uint32_t cell, uint32_t node) {
  const struct ts_starts *s = l->starts;
  uint64_t before = 0;
  if (cell == s->n_cells)
    return true;
  const bool is_free = l->slot != NULL && l->slot[cell] == TS_NONE;
  for (uint32_t i = s->first_edge[node]; i < s->first_edge[node + 1] && !l->has_failed[node];
       i++) {
    const struct starts_edge *e = &s->edge[i];
    if ((is_free || e->value == l->value[cell]) && find_path(l, cell + 1, e->child)) {
      l->value[cell] = e->value;
      l->rank += before;
      return true;
    }
    before += s->count[e->child];
  }
  l->has_failed[node] = true;
  return false;
}

/* NOLINTNEXTLINE(readability-non-const-parameter): the lookup writes to `scratch` */
uint32_t starts_find_number(struct ts_starts *s, int32_t *value, const uint32_t *slot,
                            bool *scratch) {
  struct lookup l = {s, value, slot, scratch, 0};
  if (!find_path(&l, 0, 0))
    return TS_NONE;
  if (starts_are_listed(s))
    return (uint32_t)l.rank;
  const uint32_t i = atomic_fetch_add(&s->n_named, 1);
  if (i >= STARTS_MAX_NAMED)
    return TS_NONE;
  memcpy(s->named + (size_t)i * s->n_cells, value, s->n_cells * sizeof *value);
  return STARTS_SAMPLES + i;
}
