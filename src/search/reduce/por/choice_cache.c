/* choice_cache.c - the tables and decision trees of cached choices. See choice_cache.h. */
#include "search/reduce/por/choice_cache.h"

#include <assert.h>
#include <string.h>

enum {
  MAX_WORDS = 64,     /* a model with more control words is not cached */
  KEYS = 1 << 15,     /* capacity for the words of all controls */
  CONTROLS = 1 << 12, /* capacity for controls */
  EVENTS = 1 << 13,   /* capacity for lists of events */
  NODES = 1 << 16,    /* capacity for nodes of decision trees */
  CHOICES = 1 << 14,
  POOL_SIZE = 1 << 17,
  RATE_PERIOD = 1 << 13, /* lookups after which the hit rate is checked */
  SHARE = 16             /* the cache takes at most 1/16 of the budget */
};

/* ---- opening ---- */

#define CACHE_BYTES                                                                            \
  (KEYS * sizeof(uint64_t) + CONTROLS * (sizeof(struct cached_control) + sizeof(uint32_t)) +   \
   EVENTS * (sizeof(struct cached_events) + sizeof(uint32_t)) +                                \
   NODES * sizeof(struct decision_node) + CHOICES * sizeof(struct reduction_choice) +          \
   POOL_SIZE * sizeof(uint32_t))

static void *alloc_array(struct choice_cache *r, size_t n, size_t size) {
  return budget_alloc(r->budget, BUDGET_OTHER, n * size);
}

static void free_array(struct choice_cache *r, void *at, size_t n, size_t size) {
  budget_free(r->budget, BUDGET_OTHER, at, n * size);
}

/* True if the slot holds the process's location, or tells whether the process exists. */
static bool is_slot_of(const struct ts_process *it, uint32_t slot) {
  return it->location_slot == slot || it->live_slot == slot || it->tag_slot == slot;
}

/* Adds the bytes of a slot to the control words. False if there are too many words. */
static bool add_slot(struct choice_cache *r, const struct ts_slot *slot) {
  for (uint32_t i = slot->offset; i < slot->offset + slot->bytes; i++) {
    uint32_t k = 0;
    uint8_t bits[8] = {0};
    uint64_t mask;
    bits[i % 8] = 0xFF;
    memcpy(&mask, bits, sizeof mask);
    while (k < r->n_words && r->word[k].word != i / 8)
      k++;
    if (k == MAX_WORDS)
      return false;
    if (k == r->n_words)
      r->word[r->n_words++] = (struct control_word){i / 8, 0};
    r->word[k].mask |= mask;
  }
  return true;
}

/* False if there are too many control words, or none. */
static bool find_control_words(struct choice_cache *r) {
  const struct ts_control *c = r->shape->control;
  for (uint32_t p = 0; p < c->n_processes; p++) {
    const uint32_t slot[] = {c->process[p].location_slot, c->process[p].live_slot,
                             c->process[p].tag_slot};
    for (uint32_t i = 0; i < 3; i++) {
      bool known = slot[i] == TS_NONE || (p > 0 && is_slot_of(&c->process[p - 1], slot[i]));
      if (!known && !add_slot(r, &r->shape->slot[slot[i]]))
        return false;
    }
  }
  return r->n_words > 0;
}

/* Switches the cache off if the model or the memory limit does not suit it. */
bool choice_cache_open(struct choice_cache *r, const struct ts_shape *shape,
                       struct guard_cache *guards, struct budget *budget) {
  *r = (struct choice_cache){.shape = shape, .guards = guards, .budget = budget};
  r->word = alloc_array(r, MAX_WORDS, sizeof *r->word);
  if (r->word == NULL)
    return false;
  if (!find_control_words(r) || CACHE_BYTES > budget_limit(budget) / SHARE) {
    for (uint32_t i = 0; i <= CACHED_STRATEGIES; i++)
      r->rate[i].off = true;
    return true;
  }
  r->max_controls = MIN_OF(KEYS / r->n_words, CONTROLS);
  r->key = alloc_array(r, KEYS, sizeof *r->key);
  r->controls = alloc_array(r, CONTROLS, sizeof *r->controls);
  r->events = alloc_array(r, EVENTS, sizeof *r->events);
  r->node = alloc_array(r, NODES, sizeof *r->node);
  r->choice = alloc_array(r, CHOICES, sizeof *r->choice);
  r->pool = alloc_array(r, POOL_SIZE, sizeof *r->pool);
  r->control_table = alloc_array(r, CONTROLS, sizeof *r->control_table);
  r->events_table = alloc_array(r, EVENTS, sizeof *r->events_table);
  return r->key != NULL && r->controls != NULL && r->events != NULL && r->node != NULL &&
         r->choice != NULL && r->pool != NULL && r->control_table != NULL &&
         r->events_table != NULL;
}

void choice_cache_close(struct choice_cache *r) {
  if (r->budget == NULL)
    return;
  free_array(r, r->word, MAX_WORDS, sizeof *r->word);
  free_array(r, r->key, KEYS, sizeof *r->key);
  free_array(r, r->controls, CONTROLS, sizeof *r->controls);
  free_array(r, r->events, EVENTS, sizeof *r->events);
  free_array(r, r->node, NODES, sizeof *r->node);
  free_array(r, r->choice, CHOICES, sizeof *r->choice);
  free_array(r, r->pool, POOL_SIZE, sizeof *r->pool);
  free_array(r, r->control_table, CONTROLS, sizeof *r->control_table);
  free_array(r, r->events_table, EVENTS, sizeof *r->events_table);
}

/* Empties the cache when some table is full. */
static void clear_cache(struct choice_cache *r) {
  r->n_controls = 0;
  r->n_events = 0;
  r->n_nodes = 0;
  r->n_choices = 0;
  r->n_pooled = 0;
  r->this_control = 0;
  r->this_events = 0;
  memset(r->control_table, 0, CONTROLS * sizeof *r->control_table);
  memset(r->events_table, 0, EVENTS * sizeof *r->events_table);
}

/* ---- hit rates ---- */

/* Counts a lookup. Switches that part off for good if fewer than half of a period's lookups
 * hit. */
static void count(struct hit_rate *rate, bool is_hit) {
  rate->hits += is_hit ? 1 : 0;
  rate->lookups++;
  if (rate->lookups < RATE_PERIOD)
    return;
  rate->off = 2 * rate->hits < rate->lookups;
  rate->lookups = 0;
  rate->hits = 0;
}

/* ---- controls ---- */

#define MIX 0x9E3779B97F4A7C15u

static inline uint64_t mixed(uint64_t sum, uint64_t with) {
  sum = (sum ^ with) * MIX;
  return sum ^ sum >> 32;
}

/* Words beyond the end of the state read as 0. */
static inline uint64_t read_word(const struct control_word *control, const uint8_t *row,
                                 uint32_t length) {
  uint64_t word;
  if (8 * control->word >= length)
    return 0;
  memcpy(&word, row + 8 * (size_t)control->word, sizeof word);
  return word & control->mask;
}

/* memcmp() would wait for the stores to `now`, as its loads are wider. */
static inline bool is_same_key(const uint64_t *key, const uint64_t *now, uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    if (key[i] != now[i])
      return false;
  return true;
}

void choice_cache_begin(struct choice_cache *r, uint32_t length) {
  uint64_t now[MAX_WORDS], sum = 0;
  const uint32_t n = r->n_words;
  r->this_control = 0;
  r->this_events = 0;
  r->has_events = false;
  r->guards->is_logging = false;
  if (r->rate[0].off)
    return;
  for (uint32_t i = 0; i < n; i++) {
    now[i] = read_word(&r->word[i], r->guards->row, length);
    sum = mixed(sum, now[i]);
  }
  uint32_t *first = &r->control_table[sum % CONTROLS], at = *first;
  while (at != 0 && !is_same_key(r->key + (size_t)(at - 1) * n, now, n))
    at = r->controls[at - 1].next;
  count(&r->rate[0], at != 0);
  if (at == 0 && r->n_controls == r->max_controls)
    clear_cache(r);
  if (at == 0) {
    at = ++r->n_controls;
    memcpy(r->key + (size_t)(at - 1) * n, now, n * sizeof *now);
    r->controls[at - 1] = (struct cached_control){*first, 0, TS_NONE};
    *first = at;
  }
  r->this_control = at;
}

const uint32_t *choice_cache_local(const struct choice_cache *r, uint32_t *n) {
  if (r->this_control == 0 || r->controls[r->this_control - 1].n_local == TS_NONE)
    return NULL;
  *n = r->controls[r->this_control - 1].n_local;
  return r->pool + r->controls[r->this_control - 1].first_local;
}

void choice_cache_add_local(struct choice_cache *r, const uint32_t *local, uint32_t n) {
  if (r->this_control == 0 || n > POOL_SIZE - r->n_pooled)
    return;
  memcpy(r->pool + r->n_pooled, local, n * sizeof *local);
  r->controls[r->this_control - 1].first_local = r->n_pooled;
  r->controls[r->this_control - 1].n_local = n;
  r->n_pooled += n;
}

/* ---- lists of events ---- */

static bool is_same(const struct choice_cache *r, const struct cached_events *it,
                    const struct ts_edge *edge, uint32_t n) {
  const uint32_t *action = r->pool + it->action;
  if (it->control != r->this_control || it->n != n)
    return false;
  for (uint32_t i = 0; i < n; i++)
    if (action[i] != edge[i].event.action)
      return false;
  return true;
}

/* Finds or adds the list and sets r->this_events, which is 0 if the cache had to be cleared. */
static void find_events(struct choice_cache *r, const struct ts_edge *edge, uint32_t n) {
  uint64_t sum = r->this_control;
  for (uint32_t i = 0; i < n; i++)
    sum = (sum ^ edge[i].event.action) * MIX;
  sum ^= sum >> 32;
  r->has_events = true;
  uint32_t *first = &r->events_table[sum % EVENTS], at = *first;
  while (at != 0 && !is_same(r, &r->events[at - 1], edge, n))
    at = r->events[at - 1].next;
  r->this_events = at;
  if (at != 0)
    return;
  if (r->n_events == EVENTS || n > POOL_SIZE - r->n_pooled) {
    clear_cache(r);
    return;
  }
  struct cached_events *it = &r->events[r->n_events];
  *it = (struct cached_events){*first, r->this_control, n, r->n_pooled, {0}};
  for (uint32_t i = 0; i < n; i++)
    r->pool[r->n_pooled++] = edge[i].event.action;
  *first = ++r->n_events;
  r->this_events = *first;
}

/* ---- decision trees ---- */

/* The child of node `at` for this answer, or 0. */
static uint32_t child_of(const struct choice_cache *r, uint32_t at, uint32_t answer) {
  uint32_t next = r->node[at - 1].first;
  while (next != 0 && r->node[next - 1].answer != answer)
    next = r->node[next - 1].next;
  return next;
}

const struct reduction_choice *choice_cache_find(struct choice_cache *r,
                                                 enum por_strategy strategy,
                                                 const struct ts_edge *edge, uint32_t n) {
  uint32_t kind = (uint32_t)strategy - POR_CLUSTER;
  struct hit_rate *rate = &r->rate[1 + kind];
  r->guards->is_logging = false;
  if (rate->off || n > REDUCTION_MAX_EVENTS)
    return NULL;
  if (!r->has_events && r->this_control != 0)
    find_events(r, edge, n);
  if (r->this_events == 0)
    return NULL;
  uint32_t at = r->events[r->this_events - 1].root[kind];
  while (at != 0 && r->node[at - 1].query != GUARD_QUERY_NONE)
    at = child_of(r, at, guard_cache_answer(r->guards, r->node[at - 1].query));
  count(rate, at != 0);
  if (at != 0)
    return &r->choice[r->node[at - 1].first];
  guard_cache_start_log(r->guards);
  return NULL;
}

/* Prepends a node to a list of siblings. */
static uint32_t add_node(struct choice_cache *r, uint32_t *list, uint32_t query,
                         uint32_t answer) {
  r->node[r->n_nodes] = (struct decision_node){query, answer, *list, 0};
  *list = ++r->n_nodes;
  return r->n_nodes;
}

/* Finds or adds the child of node `at` for this answer, or the root if `at` is 0. */
static uint32_t follow(struct choice_cache *r, uint32_t *root, uint32_t at, uint32_t answer,
                       uint32_t query) {
  uint32_t next = at == 0 ? *root : child_of(r, at, answer);
  assert(next == 0 || r->node[next - 1].query == query);
  if (next != 0)
    return next;
  return add_node(r, at == 0 ? root : &r->node[at - 1].first, query, answer);
}

void choice_cache_add(struct choice_cache *r, enum por_strategy strategy,
                      const struct reduction_choice *choice) {
  struct guard_cache *guards = r->guards;
  if (!guards->is_logging || r->this_events == 0)
    return;
  guards->is_logging = false;
  if (guards->overflowed)
    return;
  if (r->n_nodes + guards->n_logged + 1 > NODES || r->n_choices == CHOICES) {
    clear_cache(r);
    return;
  }
  uint32_t *root = &r->events[r->this_events - 1].root[strategy - POR_CLUSTER];
  uint32_t at = 0, answer = 0;
  for (uint32_t i = 0; i < guards->n_logged; i++) {
    at = follow(r, root, at, answer, guards->log[i]);
    answer = guard_cache_answer(guards, guards->log[i]);
  }
  at = follow(r, root, at, answer, GUARD_QUERY_NONE);
  r->node[at - 1].first = r->n_choices;
  r->choice[r->n_choices++] = *choice;
}
