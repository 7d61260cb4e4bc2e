/* por_check.c - the tests of --check por: of the reduced sets (persistence.h), of the proviso,
 * and that the claim cannot count steps. Words the first failure. See por_check.h. */
#include "ts/check/por_check.h"

#include "ts/check/checker.h"
#include "ts/check/fingerprints.h"
#include "ts/check/persistence.h"
#include "ts/claim.h"
#include "ts/list.h"
#include "ts/product/claim_steps.h"
#include "ts/product/product.h"
#include "ts/product/shape.h"

#include "base/array.h"
#include "base/bits.h"

#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <xxhash.h>

enum { STUTTER_CHECK_LETTERS = 16 };

/* The first distinct letters of a search. All zero: there are none yet. */
struct stutter_check {
  uint64_t letter[STUTTER_CHECK_LETTERS];
  uint32_t n;
};

struct por_check {
  const struct ts *system;
  const struct claim *claim; /* the product's claim; NULL: the system itself is searched */
  struct budget *budget;
  pthread_mutex_t mutex;
  struct list_poll poll;
  struct commutation *commutation;
  struct persistence *persistence;
  struct reduced_graph *graph;
  struct fair_check *fair; /* opened by the first expansion under fairness */
  struct stutter_check letters;
  uint64_t *set; /* bitmap of the actions of the reduced set being tested */
  size_t set_bytes;
  struct por_check_report report;
  char complaint[CHECK_SENTENCE];
};

/* ---- the graph of the reduced sets ---- */

/* The events of all reduced sets of a search, as a graph, to test that no other event is
 * postponed forever (the ignoring problem).
 *
 * A state may be expanded more than once, and then has the edges of all its reduced sets.
 *
 * The proviso for safety properties requires that a fully expanded state can be reached; the
 * one for cycles, that every cycle has one.
 *
 * A state without a reduced expansion is safe. For safety properties, so is one that was also
 * expanded fully or has one safe successor. For the cycle condition, all its successors must be
 * safe. Any state that is left over violates the proviso.
 */

struct reduced_graph;

/* Nodes and arcs are numbered from 1, so that 0 means none. */
struct node {
  uint64_t set;      /* id of its last reduced set, or 0 */
  uint32_t action;   /* one of that set */
  uint32_t first_in; /* the list of arcs into it */
  uint32_t n_out;
  uint32_t missing;   /* successors that have yet to become safe */
  uint32_t next_safe; /* the list of safe nodes whose predecessors were not updated yet */
  bool is_full;
};

struct arc {
  uint32_t from, next_in;
};

struct reduced_graph {
  struct budget *budget;
  struct fingerprints numbers;
  struct node *node;
  struct arc *arc;
  uint64_t node_capacity, arc_capacity;
  uint32_t n_nodes, n_arcs;
};

/* NULL if the budget is exhausted. */
static struct reduced_graph *reduced_graph_open(struct budget *budget) {
  struct reduced_graph *g = budget_alloc(budget, BUDGET_OTHER, sizeof *g);
  if (g != NULL) {
    g->budget = budget;
    g->numbers.budget = budget;
  }
  return g;
}

/* Accepts NULL. */
static void reduced_graph_close(struct reduced_graph *g) {
  if (g == NULL)
    return;
  fingerprints_clear(&g->numbers);
  array_free(g->budget, BUDGET_OTHER, g->node, g->node_capacity * sizeof *g->node);
  array_free(g->budget, BUDGET_OTHER, g->arc, g->arc_capacity * sizeof *g->arc);
  budget_free(g->budget, BUDGET_OTHER, g, sizeof *g);
}

/* The array, grown so that it has an item after the n-th. NULL if that is impossible. */
static void *reserve(struct budget *budget, void *array, uint32_t n, uint64_t *capacity,
                     size_t item) {
  if (n == UINT32_MAX)
    return NULL;
  return n + 1 < *capacity ? array : array_grow(budget, BUDGET_OTHER, array, capacity, item);
}

/* The node of a state, which is added if need be. 0 if the budget is exhausted. */
static uint32_t node_of(struct reduced_graph *g, const uint8_t *state, uint32_t length) {
  uint32_t *number = fingerprints_at(&g->numbers, state, length, 0);
  if (number == NULL)
    return 0;
  if (*number == 0) {
    struct node *node =
        reserve(g->budget, g->node, g->n_nodes, &g->node_capacity, sizeof *node);
    if (node == NULL)
      return 0;
    g->node = node;
    *number = ++g->n_nodes;
  }
  return *number;
}

static bool add_arc(struct reduced_graph *g, uint32_t from, uint32_t to) {
  struct arc *arc = reserve(g->budget, g->arc, g->n_arcs, &g->arc_capacity, sizeof *arc);
  if (arc == NULL)
    return false;
  g->arc = arc;
  arc[++g->n_arcs] = (struct arc){from, g->node[to].first_in};
  g->node[to].first_in = g->n_arcs;
  g->node[from].n_out++;
  return true;
}

/* Add an expansion: with the reduced set `id` (not 0), which has these successors, or a full
 * one. False if the budget is exhausted; the graph is then incomplete. */
static bool reduced_graph_add(struct reduced_graph *g, const uint8_t *state, uint32_t length,
                              uint64_t id, const struct list *successors) {
  const uint32_t from = node_of(g, state, length);
  if (from == 0)
    return false;
  g->node[from].set = id;
  for (uint32_t i = 0; i < successors->batch.n; i++) {
    const struct ts_edge *edge = &successors->batch.edge[i];
    if (edge->kind == TS_MODEL_ERROR)
      continue;
    const uint32_t to = node_of(g, list_row(successors, i), edge->length);
    if (to == 0 || !add_arc(g, from, to))
      return false;
    g->node[from].action = edge->event.action;
  }
  return true;
}

static bool reduced_graph_add_full(struct reduced_graph *g, const uint8_t *state,
                                   uint32_t length) {
  const uint32_t node = node_of(g, state, length);
  if (node != 0)
    g->node[node].is_full = true;
  return node != 0;
}

/* The id of the reduced set that was last added for a state, or 0. */
static uint64_t reduced_graph_set(struct reduced_graph *g, const uint8_t *state,
                                  uint32_t length) {
  const uint32_t node = node_of(g, state, length);
  return node == 0 ? 0 : g->node[node].set;
}

static void push_safe(struct reduced_graph *g, uint32_t node, uint32_t *first) {
  g->node[node].next_safe = *first;
  *first = node;
}

/* Looks for a state that reaches no fully expanded or unexpanded state, or with `every_cycle`,
 * for one that reaches a cycle of reduced expansions. Returns an action of its reduced set, or
 * TS_NONE if there is no such state. */
static uint32_t reduced_graph_find_ignoring(struct reduced_graph *g, bool every_cycle) {
  uint32_t first = 0;
  for (uint32_t i = g->n_nodes; i > 0; i--) {
    struct node *node = &g->node[i];
    node->missing = every_cycle ? node->n_out : (uint32_t)(node->n_out > 0 && !node->is_full);
    if (node->missing == 0)
      push_safe(g, i, &first);
  }
  while (first != 0) {
    const struct node *safe = &g->node[first];
    first = safe->next_safe;
    for (uint32_t a = safe->first_in; a != 0; a = g->arc[a].next_in) {
      struct node *from = &g->node[g->arc[a].from];
      if (from->missing == 0)
        continue;
      from->missing--;
      if (from->missing == 0)
        push_safe(g, g->arc[a].from, &first);
    }
  }
  for (uint32_t i = g->n_nodes; i > 0; i--) /* the latest state is likely to be on the cycle */
    if (g->node[i].missing > 0)
      return g->node[i].action;
  return TS_NONE;
}

/* ---- stutter invariance ---- */

/* Tests that a claim cannot count steps, on words of the letters that occur in a search.
 *
 * Partial order reduction changes how many invisible steps lie between visible ones, so a claim
 * must not notice that. This is the part of --check por that does not trust the front end's
 * proof of stutter invariance, nor its construction of a stutter closure.
 *
 * It collects the letters that occur in the search. Then it runs the claim's edges on pairs of
 * random words u v v v..., which differ only in how often each letter is repeated.
 *
 * A set of the claim's states is one word. An edge with a mark is accepting.
 */

enum {
  MAX_STATES = 64,
  PAIRS = 500,
  MAX_BLOCKS = 3, /* the most blocks in u, and in v */
  MAX_REPEATS = 3 /* how often a block repeats its letter, at most */
};

struct word {
  uint64_t letter[MAX_BLOCKS * MAX_REPEATS];
  uint32_t n;
};

/* Where runs of the claim are: all of them, and those that have passed a mark. */
struct runs {
  uint64_t at, marked;
  bool has_failed; /* one has reached an error */
};

/* Records the claim's letter in a state of the system. */
static void stutter_check_add(struct stutter_check *c, const struct ts *system,
                              const struct claim *claim, const uint8_t *state,
                              uint32_t length) {
  uint32_t fault = TS_NONE, i = 0;
  if (c->n == STUTTER_CHECK_LETTERS || claim->n_atoms == 0)
    return;
  c->letter[c->n] = claim_letter(system, claim, state, length, &fault);
  while (c->letter[i] != c->letter[c->n])
    i++;
  c->n += i == c->n && fault == TS_NONE ? 1 : 0;
}

static struct runs read_word(const struct claim *c, uint64_t from, const struct word *w) {
  struct runs r = {.at = from};
  for (uint32_t i = 0; i < w->n; i++) {
    const struct runs old = r;
    r.at = 0;
    r.marked = 0;
    for (const struct claim_edge *e = c->edge; e < c->edge + c->first[c->n_states]; e++) {
      if (!(old.at >> e->from & 1) || !product_edge_enabled(e, w->letter[i]))
        continue;
      r.at |= UINT64_C(1) << e->to;
      r.marked |= ((old.marked >> e->from | e->marks) & 1) << e->to;
      r.has_failed |= e->fault != 0 || (c->is_error != NULL && c->is_error[e->to]);
    }
  }
  return r;
}

/* Adds the states that repetitions of v lead to. */
static struct runs repeat_word(const struct claim *c, struct runs r, const struct word *v) {
  for (uint64_t fresh = r.at; fresh != 0;) {
    const struct runs next = read_word(c, fresh, v);
    fresh = next.at & ~r.at;
    r.at |= fresh;
    r.has_failed |= next.has_failed;
  }
  return r;
}

/* Bit 0: the claim follows u. Bit 1: u v v v... violates it, by an error or by a cycle through
 * a mark. */
static unsigned outcome(const struct claim *c, const struct word *u, const struct word *v) {
  const struct runs stem = read_word(c, UINT64_C(1) << c->initial, u);
  const struct runs all = repeat_word(c, stem, v);
  if (all.has_failed || (c->is_error != NULL && c->is_error[c->initial]))
    return 3;
  for (uint32_t s = 0; s < c->n_states && c->has_cycles; s++) {
    const struct runs lap = {.at = read_word(c, all.at & UINT64_C(1) << s, v).marked};
    if (repeat_word(c, lap, v).at >> s & 1)
      return 3;
  }
  return stem.at != 0;
}

/* Makes two random words that differ only in repetitions. */
static void make_pair(const struct stutter_check *c, uint64_t *seed, struct word pair[2]) {
  pair[0].n = 0;
  pair[1].n = 0;
  for (uint64_t blocks = 1 + bits_next_random(seed) % MAX_BLOCKS; blocks > 0; blocks--) {
    const uint64_t letter = c->letter[bits_next_random(seed) % c->n];
    for (struct word *w = pair; w < pair + 2; w++)
      for (uint64_t n = 1 + bits_next_random(seed) % MAX_REPEATS; n > 0; n--)
        w->letter[w->n++] = letter;
  }
}

/* Excludes claims with several acceptance sets, and those that take several edges in one step
 * (through transient states). */
static bool is_testable(const struct claim *c) {
  return c->n_states <= MAX_STATES && c->n_marks <= 1 && c->first_transient == 0;
}

/* False if the claim rejects a word, or stops following it, although the same word with
 * other repetitions violates it or is followed. For a stutter closure, the latter is asked
 * of the original claim. Claims of more than 64 states or several marks are not tested. The
 * converse is not required, since a closure may accept more. */
static bool stutter_check_passes(const struct stutter_check *c, const struct claim *claim) {
  const struct claim *original = claim->original != NULL ? claim->original : claim;
  uint64_t seed = 1;
  if (c->n < 2 || !is_testable(claim) || !is_testable(original))
    return true;
  for (uint32_t i = 0; i < PAIRS; i++) {
    struct word u[2], v[2];
    make_pair(c, &seed, u);
    make_pair(c, &seed, v);
    if (outcome(original, &u[0], &v[0]) & ~outcome(claim, &u[1], &v[1]))
      return false;
  }
  return true;
}

/* ---- opening and closing ---- */

struct por_check *por_check_open_for(const struct commutation_subject *subject,
                                     struct budget *budget) {
  struct por_check *c = budget_alloc(budget, BUDGET_OTHER, sizeof *c);
  if (c == NULL)
    return NULL;
  c->claim = subject->claim;
  c->system = subject->system;
  c->budget = budget;
  pthread_mutex_init(&c->mutex, NULL);
  c->set_bytes = BITS_WORDS(c->system->shape->n_actions + 1) * sizeof *c->set;
  c->set = budget_alloc(budget, BUDGET_OTHER, c->set_bytes);
  c->commutation = commutation_open(subject, &c->poll, budget);
  c->persistence = persistence_open(c->system->shape, budget);
  c->graph = reduced_graph_open(budget);
  if (c->set != NULL && c->commutation != NULL && c->persistence != NULL && c->graph != NULL)
    return c;
  por_check_close(c);
  return NULL;
}

struct por_check *por_check_open(const struct ts *ts, struct budget *budget) {
  const struct claim *claim = ts->shape->product_of;
  const struct ts *system = claim == NULL ? ts : ts_product_model(ts);
  return por_check_open_for(&(struct commutation_subject){.system = system, .claim = claim},
                            budget);
}

void por_check_close(struct por_check *c) {
  if (c == NULL)
    return;
  fair_check_close(c->fair);
  reduced_graph_close(c->graph);
  persistence_close(c->persistence);
  commutation_close(c->commutation);
  budget_free(c->budget, BUDGET_OTHER, c->set, c->set_bytes);
  pthread_mutex_destroy(&c->mutex);
  budget_free(c->budget, BUDGET_OTHER, c, sizeof *c);
}

/* ---- complaints ---- */

/* `other` is an action that ends the sentence, or TS_NONE. `state` may be NULL. */
static void complain(struct por_check *c, uint32_t chosen, const char *what, uint32_t other,
                     const uint8_t *state) {
  const struct ts_shape *shape = c->system->shape;
  char set[CHECK_SENTENCE], phrase[CHECK_SENTENCE];
  check_describe(shape, "the reduced set with", chosen, NULL, set);
  snprintf(phrase, sizeof phrase, "%.400s %.400s", set, what);
  check_describe(shape, phrase, other, state, c->complaint);
  c->report.complaint = c->complaint;
}

/* ---- the tests ---- */

static void test_persistence(struct por_check *c, const struct por_check_expansion *e,
                             uint64_t id) {
  const struct persistence_task task = {c->commutation, id,      e->state, e->length,
                                        &c->poll,       c->fair, c->set,   e->credit};
  const struct persistence_result result = persistence_test(c->persistence, &task);
  c->report.sets++;
  c->report.bounded += result.is_bounded ? 1 : 0;
  c->report.outside += result.states;
  c->report.lacked_memory |= result.has_failed && !c->poll.is_stopped;
  if (result.fault.what != NULL)
    complain(c, result.fault.chosen, result.fault.what, result.fault.other, result.state);
}

/* Records and tests a reduced set, unless the state had the same one last time. The set must
 * not depend on the claim's state and, without a claim, must have all outcomes of its
 * actions. */
static void test_set(struct por_check *c, const struct por_check_expansion *e) {
  const uint32_t action = e->chosen->event.action;
  memset(c->set, 0, c->set_bytes);
  for (uint32_t i = 0; i < e->n_chosen; i++)
    bits_set(c->set, e->chosen[i].event.action);
  /* The set's id is never 0, which means that a state has no set yet. */
  const uint64_t id = XXH3_64bits(c->set, c->set_bytes) | 1;
  const uint64_t earlier = reduced_graph_set(c->graph, e->state, e->length);
  if (earlier == id)
    return;
  if (earlier != 0 && c->claim != NULL) {
    complain(c, action, "depends on the state of the claim", TS_NONE, e->state);
    return;
  }
  list_poll_begin(&c->poll, e->batch);
  commutation_select(c->commutation, c->set);
  const struct list *next = commutation_chosen(c->commutation, e->state, e->length);
  if (next == NULL || !reduced_graph_add(c->graph, e->state, e->length, id, next))
    c->report.lacked_memory = !c->poll.is_stopped;
  else if (c->claim == NULL && next->batch.n != e->n_chosen)
    complain(c, action, "has only some outcomes of its steps", TS_NONE, e->state);
  else
    test_persistence(c, e, id);
}

/* Under fairness, every expanded state may show that some action can be disabled. */
static void test_fairness(struct por_check *c, const struct por_check_expansion *e) {
  struct commutation_fault fault = {0};
  if (c->fair == NULL)
    c->fair = fair_check_open(c->system, &c->poll, c->budget);
  list_poll_begin(&c->poll, e->batch);
  if (c->fair == NULL || !fair_check_state(c->fair, e->state, e->length, NULL, &fault))
    c->report.lacked_memory = !c->poll.is_stopped;
  if (fault.what != NULL)
    complain(c, fault.chosen, fault.what, fault.other, NULL);
}

void por_check_add(struct por_check *c, struct por_check_expansion e) {
  if (c->claim != NULL) {
    e.state = ts_product_system(e.state);
    e.length -= PRODUCT_BYTES;
  }
  pthread_mutex_lock(&c->mutex);
  if (c->claim != NULL)
    stutter_check_add(&c->letters, c->system, c->claim, e.state, e.length);
  if (e.is_fair && c->system->shape->control != NULL && c->report.complaint == NULL &&
      !c->report.lacked_memory)
    test_fairness(c, &e);
  if (c->report.complaint == NULL && !c->report.lacked_memory) {
    if (e.n_chosen > 0)
      test_set(c, &e);
    else
      c->report.lacked_memory = !reduced_graph_add_full(c->graph, e.state, e.length);
  }
  pthread_mutex_unlock(&c->mutex);
}

/* True if a deadlock is all that the search can find in this model. Deadlocks are preserved
 * without a proviso. */
static bool has_only_deadlocks(const struct ts_shape *shape) {
  return shape->n_faults == 0 && shape->n_properties == 0 && ts_notes(shape)->n_statements == 0;
}

/* With a claim, every cycle must have a fully expanded state, and the claim must not count
 * steps if it says so. */
void por_check_proviso(struct por_check *c, bool has_all) {
  if (c->report.complaint != NULL || c->report.lacked_memory ||
      (c->claim == NULL && has_only_deadlocks(c->system->shape)))
    return;
  const uint32_t action =
      has_all ? reduced_graph_find_ignoring(c->graph, c->claim != NULL) : TS_NONE;
  if (action != TS_NONE)
    complain(c, action,
             c->claim != NULL ? "leads to a cycle without a fully expanded state"
                              : "leads to no fully expanded state",
             TS_NONE, NULL);
  if (action == TS_NONE && c->claim != NULL && c->claim->stutter_invariant &&
      !stutter_check_passes(&c->letters, c->claim)) {
    snprintf(c->complaint, sizeof c->complaint, "%.200s counts steps", c->claim->description);
    c->report.complaint = c->complaint;
  }
}

struct por_check_report por_check_report(const struct por_check *c) {
  return c->report;
}
