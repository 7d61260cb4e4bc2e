/* subsets.c - the subset construction on a specification. See subsets.h.
 *
 * A step that observes o1 ... on and ends in state t is an arc to a chain of n *due* nodes,
 * which ends in the node of t. Chains are shared, so equal remainders are the same node.
 *
 * An entry of a table is indexed last, and a node counts as expanded only once it has all its
 * arcs. So a jump to the guard leaves at most entries to which nothing refers.
 */
#include "ts/refine/subsets.h"

#include "ts/describe/inside.h"
#include "ts/events.h"

#include "base/clock.h"
#include "base/guard.h"
#include "base/system/sort.h"

#include <assert.h>
#include <string.h>
#include <xxhash.h>

enum { BATCH_ROWS = 16, POLL_NODES = 1024, EVENT_NANOSECONDS = 500 };

struct subsets_letter { /* the last one of word i + 1 */
  uint32_t prefix, observation, length;
};

struct subsets_node {
  const uint8_t *row; /* NULL in a due node */
  union {
    struct {
      uint32_t observation, next;
    } due;
    struct {
      uint32_t first_arc, n_arcs; /* n_arcs is TS_NONE until it is expanded */
    };
  };
  uint32_t length, fault;
  uint32_t round; /* of the last closure that had it */
  bool observes;  /* it is due, or has an arc to a node that is */
};

struct subsets_arc {
  uint32_t to;
  struct ts_event event;
  bool is_matched;
};

[[noreturn]] static void give_up(struct subsets *s, const char *limit) {
  s->limit = limit;
  arena_fail(s->arena);
}

/* A counterexample that was found in time still has to be replayed, so there is some grace. */
static int32_t is_overdue(void *subsets) {
  const struct subsets *s = subsets;
  return guard_tick_overdue(NULL) || (s->deadline > 0 && clock_now() > s->deadline + 1);
}

static bool is_due(const struct subsets *s, uint32_t node) {
  return s->nodes.at[node].row == NULL;
}

/* ---- words and nodes ---- */

uint32_t subsets_append(struct subsets *s, uint32_t word, uint32_t observation) {
  const uint32_t known = pair_map_find(&s->word_index, word, observation);
  if (known != PAIR_MAP_NONE)
    return known;
  const uint32_t length = word == SUBSETS_EMPTY_WORD ? 0 : s->words.at[word - 1].length;
  if (length == SUBSETS_MAX_WORD)
    give_up(s, "the specification prints over 4,096 lines in one step");
  *ARENA_PUSH(s->arena, &s->words) = (struct subsets_letter){word, observation, length + 1};
  pair_map_add(s->arena, &s->word_index, word, observation, s->words.n);
  return s->words.n;
}

static uint32_t state_node(struct subsets *s, const uint8_t *row, uint32_t length) {
  const uint32_t stride = ts_stride(s->specification->shape);
  const uint64_t hash = XXH3_64bits(row, stride);
  for (struct hash_probe p = hash_table_probe(&s->state_index, hash); hash_table_next(&p);)
    if (memcmp(s->nodes.at[p.number].row, row, stride) == 0)
      return p.number;
  if (s->n_states == s->max_states && s->max_states > 0)
    give_up(s, "the specification has more states than --max-states allows");
  const uint8_t *copy = memcpy(arena_alloc(s->arena, stride), row, stride);
  *ARENA_PUSH(s->arena, &s->nodes) =
      (struct subsets_node){.row = copy, .n_arcs = TS_NONE, .length = length, .fault = TS_NONE};
  hash_table_add(s->arena, &s->state_index, hash, s->nodes.n - 1);
  s->n_states++;
  return s->nodes.n - 1;
}

static uint32_t due_node(struct subsets *s, uint32_t observation, uint32_t next) {
  const uint32_t known = pair_map_find(&s->due_index, observation, next);
  if (known != PAIR_MAP_NONE)
    return known;
  *ARENA_PUSH(s->arena, &s->nodes) =
      (struct subsets_node){.due = {observation, next}, .observes = true};
  pair_map_add(s->arena, &s->due_index, observation, next, s->nodes.n - 1);
  return s->nodes.n - 1;
}

/* The node for a row that holds the word of its step. Clears that word. */
static uint32_t node_of(struct subsets *s, uint8_t *row, uint32_t length) {
  uint32_t word;
  memcpy(&word, row + s->word_offset, sizeof word);
  memset(row + s->word_offset, 0, sizeof word);
  uint32_t node = state_node(s, row, length);
  for (; word != SUBSETS_EMPTY_WORD; word = s->words.at[word - 1].prefix)
    node = due_node(s, s->words.at[word - 1].observation, node);
  return node;
}

/* A limit is not a failure of the step: leaving the step out could reject a correct model. The
 * monitor rejects only at a limit, which has set `limit` unless it is that of memory. */
static void leave_out(struct subsets *s, uint32_t fault) {
  const struct ts_shape *shape = s->specification->shape;
  if (shape->fault[fault].is_rejection)
    arena_fail(s->arena);
  if (fault + 1 == shape->no_slot_fault)
    give_up(s, "the specification starts too many processes");
  if (shape->fault[fault].is_limit)
    give_up(s, "the specification has a step that exceeds a limit of Cairn");
  s->has_raised[fault] = true;
}

static void expand(struct subsets *s, uint32_t node) {
  const uint32_t first = s->arcs.n;
  struct ts_events events = ts_events_of(s->specification, s->nodes.at[node].row,
                                         s->nodes.at[node].length, &s->batch);
  bool observes = false;
  while (ts_events_next(&events)) {
    const struct ts_edge *edge = events.edge;
    if (edge->kind != TS_FINE) {
      leave_out(s, edge->fault);
      s->nodes.at[node].fault = edge->fault;
      continue;
    }
    uint8_t *row = s->batch.rows + (size_t)(edge - s->batch.edge) * s->batch.stride;
    const uint32_t to = node_of(s, row, edge->length);
    *ARENA_PUSH(s->arena, &s->arcs) = (struct subsets_arc){.to = to, .event = edge->event};
    observes |= is_due(s, to);
  }
  clock_spend((1 + events.n_fired) * EVENT_NANOSECONDS);
  if (ts_events_are_stopped(&events))
    give_up(s, "the specification was not explored in time");
  s->nodes.at[node].first_arc = first;
  s->nodes.at[node].n_arcs = s->arcs.n - first;
  s->nodes.at[node].observes = observes;
}

/* ---- closures and sets ---- */

static void begin_closure(struct subsets *s) {
  s->round++;
  s->closure.n = 0;
}

static void add_to_closure(struct subsets *s, uint32_t node) {
  if (s->nodes.at[node].round == s->round)
    return;
  *ARENA_PUSH(s->arena, &s->closure) = node;
  s->nodes.at[node].round = s->round;
}

/* Adds all nodes to which silent steps lead. */
static void complete_closure(struct subsets *s) {
  for (uint32_t i = 0; i < s->closure.n; i++) {
    const uint32_t node = s->closure.at[i];
    if ((i + 1) % POLL_NODES == 0 && is_overdue(s))
      give_up(s, "the specification was not explored in time");
    if (is_due(s, node))
      continue;
    if (s->nodes.at[node].n_arcs == TS_NONE)
      expand(s, node);
    const struct subsets_node *n = &s->nodes.at[node];
    for (uint32_t k = n->first_arc; k < n->first_arc + n->n_arcs; k++)
      if (!is_due(s, s->arcs.at[k].to))
        add_to_closure(s, s->arcs.at[k].to);
  }
}

static void open_batch(struct subsets *s) {
  const struct ts_shape *shape = s->specification->shape;
  s->batch = (struct ts_batch){.edge = ARENA_ARRAY(s->arena, BATCH_ROWS, struct ts_edge),
                               .rows = arena_array(s->arena, BATCH_ROWS, ts_stride(shape)),
                               .stride = ts_stride(shape),
                               .capacity = BATCH_ROWS,
                               .tick = is_overdue,
                               .context = s};
  s->batch.endless = s->endless = arena_alloc(s->arena, ts_notes(shape)->n_statements + 1);
  s->has_raised = ARENA_ARRAY(s->arena, shape->n_faults + 1, bool);
}

/* The monitor fails on the initial values only for lack of memory. */
static void close_start(struct subsets *s) {
  const struct ts *ts = s->specification;
  if (s->has_raised == NULL)
    open_batch(s);
  begin_closure(s);
  for (uint32_t i = 0; i < ts->shape->n_initial; i++) {
    uint8_t *row = memset(s->batch.rows, 0, s->batch.stride);
    uint32_t fault;
    const uint32_t length = ts_code(ts)->initial(ts, i, row);
    if (ts_code(ts)->violated(ts, row, length, 0, &fault) == ts->shape->n_properties)
      add_to_closure(s, node_of(s, row, length));
    else if (fault != TS_NONE)
      leave_out(s, fault);
    else
      arena_fail(s->arena);
  }
  complete_closure(s);
}

/* Follows a due node if it has this observation. */
static bool follow(struct subsets *s, uint32_t node, uint32_t observation) {
  const bool fits = is_due(s, node) && s->nodes.at[node].due.observation == observation;
  if (fits)
    add_to_closure(s, s->nodes.at[node].due.next);
  return fits;
}

static void close_move(struct subsets *s, uint32_t set, uint32_t observation) {
  const struct subsets_numbers members = s->sets.at[set];
  begin_closure(s);
  for (uint32_t i = 0; i < members.n; i++) {
    const struct subsets_node *n = &s->nodes.at[members.at[i]];
    follow(s, members.at[i], observation);
    for (uint32_t k = 0; n->row != NULL && k < n->n_arcs; k++) {
      struct subsets_arc *arc = &s->arcs.at[n->first_arc + k];
      arc->is_matched |= follow(s, arc->to, observation);
    }
  }
  complete_closure(s);
}

static int compare_numbers(const void *a, const void *b) {
  const uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
  return (x > y) - (x < y);
}

static uint32_t set_of_closure(struct subsets *s) {
  struct subsets_numbers *members = &s->members;
  if (members->capacity <= s->closure.n) {
    members->at = ARENA_ARRAY(s->arena, 2 * (size_t)s->closure.n + 1, uint32_t);
    members->capacity = 2 * s->closure.n + 1;
  }
  members->n = 0;
  for (uint32_t i = 0; i < s->closure.n; i++)
    if (s->nodes.at[s->closure.at[i]].observes)
      members->at[members->n++] = s->closure.at[i];
  sort_items(members->at, members->n, sizeof *members->at, compare_numbers);
  const size_t bytes = members->n * sizeof *members->at;
  const uint64_t hash = XXH3_64bits(members->at, bytes);
  for (struct hash_probe p = hash_table_probe(&s->set_index, hash); hash_table_next(&p);)
    if (s->sets.at[p.number].n == members->n &&
        memcmp(s->sets.at[p.number].at, members->at, bytes) == 0)
      return p.number;
  uint32_t *copy = memcpy(arena_alloc(s->arena, bytes + 1), members->at, bytes);
  *ARENA_PUSH(s->arena, &s->sets) = (struct subsets_numbers){.at = copy, .n = members->n};
  hash_table_add(s->arena, &s->set_index, hash, s->sets.n - 1);
  return s->sets.n - 1;
}

static void make_start(struct subsets *s) {
  if (s->sets.n > 0)
    return;
  close_start(s);
  set_of_closure(s);
  assert(s->sets.n == SUBSETS_START + 1);
}

uint32_t subsets_move(struct subsets *s, uint32_t set, uint32_t observation) {
  const uint32_t known = pair_map_find(&s->move_index, set, observation);
  if (known != PAIR_MAP_NONE)
    return known;
  make_start(s);
  assert(set < s->sets.n);
  close_move(s, set, observation);
  if (s->closure.n == 0)
    return TS_NONE;
  const uint32_t to = set_of_closure(s);
  *ARENA_PUSH(s->arena, &s->moves) = (struct subsets_move){set, observation, to};
  pair_map_add(s->arena, &s->move_index, set, observation, to);
  return to;
}

bool subsets_includes(const struct subsets *s, uint32_t set, uint32_t subset) {
  const struct subsets_numbers *all = &s->sets.at[set], *some = &s->sets.at[subset];
  uint32_t found = 0;
  for (uint32_t i = 0; i < all->n && found < some->n; i++)
    found += all->at[i] == some->at[found];
  return found == some->n;
}

/* ---- for reports ---- */

static void add_offer(struct subsets *s, uint32_t node, struct subsets_numbers *offers) {
  if (is_due(s, node))
    *ARENA_PUSH(s->arena, offers) = s->nodes.at[node].due.observation;
}

struct subsets_numbers subsets_offers(struct subsets *s, uint32_t set) {
  struct subsets_numbers all = {0};
  make_start(s);
  for (uint32_t i = 0; i < s->sets.at[set].n; i++) {
    const struct subsets_node *n = &s->nodes.at[s->sets.at[set].at[i]];
    add_offer(s, s->sets.at[set].at[i], &all);
    for (uint32_t k = 0; n->row != NULL && k < n->n_arcs; k++)
      add_offer(s, s->arcs.at[n->first_arc + k].to, &all);
  }
  if (all.n > 1)
    sort_items(all.at, all.n, sizeof *all.at, compare_numbers);
  struct subsets_numbers distinct = {.at = all.at};
  for (uint32_t i = 0; i < all.n; i++)
    if (i == 0 || all.at[i] != distinct.at[distinct.n - 1])
      distinct.at[distinct.n++] = all.at[i];
  return distinct;
}

uint32_t subsets_states(struct subsets *s, const struct subsets_move *move,
                        struct subsets_state *state, uint32_t capacity) {
  uint32_t n = 0;
  if (move == NULL)
    close_start(s);
  else
    close_move(s, move->from, move->observation);
  for (uint32_t i = 0; i < s->closure.n && n < capacity; i++) {
    const struct subsets_node *node = &s->nodes.at[s->closure.at[i]];
    if (node->row != NULL)
      state[n++] = (struct subsets_state){node->row, node->fault};
  }
  return n;
}

/* Returns how many flags it has cleared, or TS_NONE if memory ran out. */
static uint32_t clear_steps(const struct subsets *s, struct inside *in,
                            const struct subsets_node *from, struct ts_event event,
                            bool *flags) {
  const struct ts *ts = s->specification;
  uint32_t n = 0;
  if (!inside_read(in, ts, from->row, from->length, event))
    return TS_NONE;
  for (uint32_t i = 0; i < in->n_steps; i++) {
    bool *flag = &flags[ts->shape->action[inside_action(in, i)].mover->statement];
    n += *flag;
    *flag = false;
  }
  return n;
}

static enum subsets_steps kind_of(const struct subsets *s, const struct subsets_arc *arc) {
  return arc->is_matched      ? SUBSETS_MATCHED
         : is_due(s, arc->to) ? SUBSETS_UNMATCHED
                              : SUBSETS_SILENT;
}

void subsets_clear_executed(struct subsets *s, unsigned kinds, bool *flag) {
  struct inside in;
  uint32_t left = 0;
  for (uint32_t i = 0; i < ts_notes(s->specification->shape)->n_statements; i++)
    left += flag[i];
  bool is_fine = inside_open(&in, s->specification, arena_budget(s->arena));
  for (uint32_t i = 0; i < s->nodes.n && left > 0 && is_fine; i++) {
    const struct subsets_node *from = &s->nodes.at[i];
    for (uint32_t k = 0; from->row != NULL && from->n_arcs != TS_NONE && k < from->n_arcs;
         k++) {
      const struct subsets_arc *arc = &s->arcs.at[from->first_arc + k];
      const uint32_t n =
          kinds & kind_of(s, arc) ? clear_steps(s, &in, from, arc->event, flag) : 0;
      is_fine &= n != TS_NONE;
      left -= n == TS_NONE ? 0 : n;
    }
  }
  inside_close(&in);
  if (!is_fine)
    arena_fail(s->arena);
}
