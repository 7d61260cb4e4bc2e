/* midway.c - see midway.h. All instances of a template share the entries of its locations. */
#include "ts/describe/midway.h"

#include "ts/describe/explain.h"
#include "ts/fairness.h"

#include <string.h>

struct instance {
  const struct ts_variable *location;
  uint32_t first; /* the entry of its template's location 0 */
  bool is_first;  /* it is the first instance of its template */
};

struct count {
  uint64_t states, sample; /* the latter is the last that was counted */
};

struct midway {
  const struct ts_shape *shape;
  struct budget *budget;
  struct instance *instance;
  struct ts_handler *handler; /* by entry */
  struct count *count;        /* by entry; used for roots */
  uint32_t n_instances, n_entries;
  uint64_t samples, states;
};

static bool is_process(const struct ts_variable *v) {
  return v->is_location && v->scope.owner != NULL && v->n_slots == 1;
}

static const char *type_of(const struct instance *i) {
  return i->location->scope.owner->type;
}

static size_t own_bytes(uint32_t n_instances) {
  return sizeof(struct midway) + n_instances * sizeof(struct instance);
}

static size_t entry_bytes(const struct midway *m) {
  return m->n_entries * (sizeof *m->handler + sizeof *m->count);
}

static void list_instances(struct midway *m) {
  for (uint32_t i = 0; i < m->shape->n_variables; i++) {
    if (!is_process(&m->shape->variable[i]))
      continue;
    struct instance *own = &m->instance[m->n_instances++], *same = m->instance;
    own->location = &m->shape->variable[i];
    while (strcmp(type_of(same), type_of(own)) != 0)
      same++;
    own->is_first = same == own;
    own->first = own->is_first ? m->n_entries : same->first;
    m->n_entries += own->is_first ? own->location->n_values : 0;
  }
}

static bool find_handlers(struct midway *m, const struct ts_explain *explain) {
  m->count = budget_alloc(m->budget, BUDGET_OTHER, entry_bytes(m));
  if (m->count == NULL)
    return false;
  m->handler = (struct ts_handler *)(void *)(m->count + m->n_entries);
  for (uint32_t j = 0; j < m->n_instances; j++) {
    const struct instance *i = &m->instance[j];
    if (i->is_first &&
        !explain->handlers(explain, type_of(i), m->handler + i->first, m->budget))
      return false;
  }
  return true;
}

struct midway *midway_open(const struct ts_shape *shape, struct budget *budget,
                           uint64_t allowed) {
  const struct ts_explain *explain = ts_notes(shape)->explain;
  uint32_t n = 0;
  for (uint32_t i = 0; i < shape->n_variables; i++)
    n += is_process(&shape->variable[i]) ? 1 : 0;
  if (n < 2 || explain == NULL || explain->handlers == NULL || own_bytes(n) > allowed)
    return NULL;
  struct midway *m = budget_alloc(budget, BUDGET_OTHER, own_bytes(n));
  if (m == NULL)
    return NULL;
  *m = (struct midway){
      .shape = shape, .budget = budget, .instance = (struct instance *)(void *)(m + 1)};
  list_instances(m);
  if (own_bytes(n) + entry_bytes(m) <= allowed && find_handlers(m, explain))
    return m;
  midway_close(m);
  return NULL;
}

void midway_close(struct midway *m) {
  if (m == NULL)
    return;
  budget_free(m->budget, BUDGET_OTHER, m->count, entry_bytes(m));
  budget_free(m->budget, BUDGET_OTHER, m, own_bytes(m->n_instances));
}

void midway_add(struct midway *m, const uint8_t *state, uint64_t weight) {
  uint32_t n_busy = 0;
  bool is_midway = false;
  if (m == NULL)
    return;
  m->samples++;
  for (uint32_t j = 0; j < m->n_instances; j++) {
    const struct instance *i = &m->instance[j];
    const uint32_t slot = i->location->first_slot;
    const int64_t at = ts_value(&m->shape->slot[slot], state);
    if (!ts_slot_exists(m->shape, slot, state) || at >= i->location->n_values)
      continue;
    n_busy += m->handler[i->first + at].is_busy;
    const uint32_t root = m->handler[i->first + at].root;
    if (root == TS_NONE)
      continue;
    struct count *count = &m->count[i->first + root];
    count->states += count->sample == m->samples ? 0 : weight;
    count->sample = m->samples;
    is_midway = true;
  }
  m->states += is_midway && n_busy > 1 ? weight : 0;
}

static void insert(struct midway_table *t, struct midway_handler h) {
  uint32_t at = t->n < MIDWAY_LISTED ? t->n++ : MIDWAY_LISTED;
  for (; at > 0 && t->handler[at - 1].states < h.states; at--)
    if (at < MIDWAY_LISTED)
      t->handler[at] = t->handler[at - 1];
  if (at < MIDWAY_LISTED)
    t->handler[at] = h;
}

struct midway_table midway_rank(const struct midway *m) {
  struct midway_table t = {.states = m == NULL ? 0 : m->states};
  for (uint32_t i = 0; m != NULL && i < m->n_instances; i++) {
    const struct instance *own = &m->instance[i];
    for (uint32_t k = 0; own->is_first && k < own->location->n_values; k++) {
      const struct ts_handler *h = &m->handler[own->first + k];
      const uint64_t states = m->count[own->first + k].states;
      if (states > 0)
        insert(&t, (struct midway_handler){ts_written_type(own->location->scope.owner), h->file,
                                           h->first_line, h->last_line, states});
    }
  }
  return t;
}
