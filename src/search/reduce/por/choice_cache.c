/* choice_cache.c - the tables and decision trees of cached choices. See choice_cache.h. */
#include "search/reduce/por/choice_cache.h"

#include <assert.h>
#include <string.h>

enum {
  PARTS = 64,       /* a model with more control words is not cached */
  KEYS = 1 << 15,   /* capacity for the words of all controls */
  WHERES = 1 << 12, /* for controls */
  EVENTS = 1 << 13, /* for lists of events */
  NODES = 1 << 16,  /* for nodes of decision trees */
  CHOICES = 1 << 14,
  NUMBERS = 1 << 17,
  OFTEN = 1 << 13, /* lookups after which the hit rate is checked */
  SHARE = 16       /* the cache takes at most 1/16 of the budget */
};

/* ---- opening ---- */

/* The size of the whole cache. */
#define ROOM                                                                                   \
  (KEYS * sizeof(uint64_t) + WHERES * (sizeof(struct recall_where) + sizeof(uint32_t)) +       \
   EVENTS * (sizeof(struct recall_events) + sizeof(uint32_t)) +                                \
   NODES * sizeof(struct recall_node) + CHOICES * sizeof(struct reduction_choice) +            \
   NUMBERS * sizeof(uint32_t))

static void *room(struct recall *r, size_t n, size_t size) {
  return budget_alloc(r->budget, BUDGET_OTHER, n * size);
}

static void give_back(struct recall *r, void *at, size_t n, size_t size) {
  budget_free(r->budget, BUDGET_OTHER, at, n * size);
}

static bool is_slot_of(const struct ts_process *it, uint32_t slot) {
  return it->location_slot == slot || it->live_slot == slot || it->tag_slot == slot;
}

/* Adds a slot's bytes to the control words. False if there are too many words. */
static bool add_slot(struct recall *r, const struct ts_slot *slot) {
  for (uint32_t i = slot->offset; i < slot->offset + slot->bytes; i++) {
    uint32_t k = 0;
    uint8_t bits[8] = {0};
    uint64_t mask;
    bits[i % 8] = 0xFF;
    memcpy(&mask, bits, sizeof mask);
    while (k < r->n_parts && r->part[k].word != i / 8)
      k++;
    if (k == PARTS)
      return false;
    if (k == r->n_parts)
      r->part[r->n_parts++] = (struct recall_part){i / 8, 0};
    r->part[k].mask |= mask;
  }
  return true;
}

/* False if there are too many control words, or none. */
static bool find_parts(struct recall *r) {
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
  return r->n_parts > 0;
}

bool recall_open(struct recall *r, const struct ts_shape *shape, struct seen *seen,
                 struct budget *budget) {
  *r = (struct recall){.shape = shape, .seen = seen, .budget = budget};
  r->part = room(r, PARTS, sizeof *r->part);
  if (r->part == NULL)
    return false;
  if (!find_parts(r) || ROOM > budget_limit(budget) / SHARE) {
    for (uint32_t i = 0; i <= RECALL_KINDS; i++)
      r->rate[i].off = true;
    return true;
  }
  r->most_wheres = KEYS / r->n_parts < WHERES ? KEYS / r->n_parts : WHERES;
  r->key = room(r, KEYS, sizeof *r->key);
  r->wheres = room(r, WHERES, sizeof *r->wheres);
  r->events = room(r, EVENTS, sizeof *r->events);
  r->node = room(r, NODES, sizeof *r->node);
  r->choice = room(r, CHOICES, sizeof *r->choice);
  r->number = room(r, NUMBERS, sizeof *r->number);
  r->by_where = room(r, WHERES, sizeof *r->by_where);
  r->by_events = room(r, EVENTS, sizeof *r->by_events);
  return r->key != NULL && r->wheres != NULL && r->events != NULL && r->node != NULL &&
         r->choice != NULL && r->number != NULL && r->by_where != NULL && r->by_events != NULL;
}

void recall_close(struct recall *r) {
  if (r->budget == NULL)
    return;
  give_back(r, r->part, PARTS, sizeof *r->part);
  give_back(r, r->key, KEYS, sizeof *r->key);
  give_back(r, r->wheres, WHERES, sizeof *r->wheres);
  give_back(r, r->events, EVENTS, sizeof *r->events);
  give_back(r, r->node, NODES, sizeof *r->node);
  give_back(r, r->choice, CHOICES, sizeof *r->choice);
  give_back(r, r->number, NUMBERS, sizeof *r->number);
  give_back(r, r->by_where, WHERES, sizeof *r->by_where);
  give_back(r, r->by_events, EVENTS, sizeof *r->by_events);
}

/* Empties the cache when some table is full. */
static void begin_anew(struct recall *r) {
  r->n_wheres = r->n_events = r->n_nodes = r->n_choices = r->n_numbers = 0;
  r->where = r->at = 0;
  memset(r->by_where, 0, WHERES * sizeof *r->by_where);
  memset(r->by_events, 0, EVENTS * sizeof *r->by_events);
}

/* ---- hit rates ---- */

/* Counts a lookup. Switches that part off for good if fewer than half of a period's lookups
 * hit. */
static void count(struct recall_rate *rate, bool known) {
  rate->known += known;
  if (++rate->asked < OFTEN)
    return;
  rate->off = 2 * rate->known < rate->asked;
  rate->asked = rate->known = 0;
}

/* ---- controls ---- */

#define MIX 0x9E3779B97F4A7C15u

static inline uint64_t mixed(uint64_t sum, uint64_t with) {
  sum = (sum ^ with) * MIX;
  return sum ^ sum >> 32;
}

/* Words beyond the end of the state read as 0. */
static inline uint64_t part_of(const struct recall_part *part, const uint8_t *row,
                               uint32_t length) {
  uint64_t word;
  if (8 * part->word >= length)
    return 0;
  memcpy(&word, row + 8 * (size_t)part->word, sizeof word);
  return word & part->mask;
}

void recall_look(struct recall *r, uint32_t length) {
  uint64_t now[PARTS], sum = 0;
  const uint32_t n = r->n_parts;
  r->where = r->at = 0;
  r->has_events = r->seen->lists = false;
  if (r->rate[0].off)
    return;
  for (uint32_t i = 0; i < n; i++) {
    now[i] = part_of(&r->part[i], r->seen->row, length);
    sum = mixed(sum, now[i]);
  }
  uint32_t *first = &r->by_where[sum % WHERES], at = *first;
  while (at != 0 && memcmp(r->key + (size_t)(at - 1) * n, now, n * sizeof *now) != 0)
    at = r->wheres[at - 1].next;
  count(&r->rate[0], at != 0);
  if (at == 0 && r->n_wheres == r->most_wheres)
    begin_anew(r);
  if (at == 0) {
    at = ++r->n_wheres;
    memcpy(r->key + (size_t)(at - 1) * n, now, n * sizeof *now);
    r->wheres[at - 1] = (struct recall_where){*first, 0, TS_NONE};
    *first = at;
  }
  r->where = at;
}

const uint32_t *recall_guesses(const struct recall *r, uint32_t *n) {
  if (r->where == 0 || r->wheres[r->where - 1].n_guesses == TS_NONE)
    return NULL;
  *n = r->wheres[r->where - 1].n_guesses;
  return r->number + r->wheres[r->where - 1].guess;
}

void recall_keep_guesses(struct recall *r, const uint32_t *guess, uint32_t n) {
  if (r->where == 0 || n > NUMBERS - r->n_numbers)
    return;
  memcpy(r->number + r->n_numbers, guess, n * sizeof *guess);
  r->wheres[r->where - 1].guess = r->n_numbers;
  r->wheres[r->where - 1].n_guesses = n;
  r->n_numbers += n;
}

/* ---- lists of events ---- */

static bool is_same(const struct recall *r, const struct recall_events *it,
                    const struct ts_edge *edge, uint32_t n) {
  const uint32_t *action = r->number + it->action;
  if (it->where != r->where || it->n != n)
    return false;
  for (uint32_t i = 0; i < n; i++)
    if (action[i] != edge[i].event.action)
      return false;
  return true;
}

/* Finds or adds the list and sets r->this_events, which is 0 if the cache had to be cleared. */
static void find_events(struct recall *r, const struct ts_edge *edge, uint32_t n) {
  uint64_t sum = r->where;
  for (uint32_t i = 0; i < n; i++)
    sum = (sum ^ edge[i].event.action) * MIX;
  sum ^= sum >> 32;
  r->has_events = true;
  uint32_t *first = &r->by_events[sum % EVENTS], at = *first;
  while (at != 0 && !is_same(r, &r->events[at - 1], edge, n))
    at = r->events[at - 1].next;
  r->at = at;
  if (at != 0)
    return;
  if (r->n_events == EVENTS || n > NUMBERS - r->n_numbers) {
    begin_anew(r);
    return;
  }
  struct recall_events *it = &r->events[r->n_events];
  *it = (struct recall_events){*first, r->where, n, r->n_numbers, {0}};
  for (uint32_t i = 0; i < n; i++)
    r->number[r->n_numbers++] = edge[i].event.action;
  r->at = *first = ++r->n_events;
}

/* ---- decision trees ---- */

/* The child of node `at` for this answer, or 0. */
static uint32_t next_of(const struct recall *r, uint32_t at, uint32_t answer) {
  uint32_t next = r->node[at - 1].first;
  while (next != 0 && r->node[next - 1].answer != answer)
    next = r->node[next - 1].next;
  return next;
}

const struct reduction_choice *recall_find(struct recall *r, enum search_grade grade,
                                           const struct ts_edge *edge, uint32_t n) {
  uint32_t kind = (uint32_t)grade - SEARCH_GRADE_CLUSTER;
  struct recall_rate *rate = &r->rate[1 + kind];
  r->seen->lists = false;
  if (rate->off || n > REDUCTION_EVENTS)
    return NULL;
  if (!r->has_events && r->where != 0)
    find_events(r, edge, n);
  if (r->at == 0)
    return NULL;
  uint32_t at = r->events[r->at - 1].root[kind];
  while (at != 0 && r->node[at - 1].question != SEEN_NO_QUESTION)
    at = next_of(r, at, seen_answer(r->seen, r->node[at - 1].question));
  count(rate, at != 0);
  if (at != 0)
    return &r->choice[r->node[at - 1].first];
  seen_list(r->seen);
  return NULL;
}

static uint32_t add_node(struct recall *r, uint32_t *before, uint32_t question,
                         uint32_t answer) {
  r->node[r->n_nodes] = (struct recall_node){question, answer, *before, 0};
  return *before = ++r->n_nodes;
}

/* Finds or adds the child of node `at` for this answer, or the root if `at` is 0. */
static uint32_t follow(struct recall *r, uint32_t *root, uint32_t at, uint32_t answer,
                       uint32_t question) {
  uint32_t next = at == 0 ? *root : next_of(r, at, answer);
  assert(next == 0 || r->node[next - 1].question == question);
  if (next != 0)
    return next;
  return add_node(r, at == 0 ? root : &r->node[at - 1].first, question, answer);
}

void recall_keep(struct recall *r, enum search_grade grade,
                 const struct reduction_choice *choice) {
  struct seen *seen = r->seen;
  if (!seen->lists || r->at == 0)
    return;
  seen->lists = false;
  if (seen->is_cut)
    return;
  if (r->n_nodes + seen->n_listed + 1 > NODES || r->n_choices == CHOICES) {
    begin_anew(r);
    return;
  }
  uint32_t *root = &r->events[r->at - 1].root[grade - SEARCH_GRADE_CLUSTER];
  uint32_t at = 0, answer = 0;
  for (uint32_t i = 0; i < seen->n_listed; i++) {
    at = follow(r, root, at, answer, seen->listed[i]);
    answer = seen_answer(seen, seen->listed[i]);
  }
  at = follow(r, root, at, answer, SEEN_NO_QUESTION);
  r->node[at - 1].first = r->n_choices;
  r->choice[r->n_choices++] = *choice;
}
