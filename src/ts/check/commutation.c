/* commutation.c - closes a diamond for each chosen event and each other event of a state.
 *
 * Let b be an event outside the set. Each chosen event that is enabled after b must match one
 * that is enabled before it, and vice versa. Two events match if b leads from the successor of
 * the earlier one to that of the later one, and both orders raise the same faults. So b neither
 * enables nor disables a chosen event, and no chosen event disables b.
 *
 * Events are identified by their actions, because the numbers of outcomes depend on the state.
 */
#include "ts/check/commutation.h"

#include "base/array.h"
#include "base/bits.h"
#include "base/system/sort.h"
#include "ts/check/checker.h"
#include "ts/product/premises.h"

#include <xxhash.h>

enum { LIST_CAPACITY = 4 };

struct path {      /* a chosen event, followed by one outside the set */
  uint64_t hash;   /* covers both actions, their faults and the final state */
  uint32_t chosen; /* the index of the first event */
};

struct commutation {
  const struct ts *ts;
  struct commutation_subject subject;
  struct budget *budget;
  size_t words;
  uint64_t *set, *others;      /* bitmaps of actions, each the complement of the other */
  struct list chosen, outside; /* the state's successors by `set`, and by `others` */
  struct list second;          /* the successors of one such successor */
  struct path *path;           /* sorted by hash */
  uint64_t n_paths, path_capacity;
  struct commutation_fault *fault;
};

struct commutation *commutation_open(const struct commutation_subject *subject,
                                     struct list_poll *poll, struct budget *budget) {
  const struct ts *ts = subject->system;
  struct commutation *c = budget_alloc(budget, BUDGET_OTHER, sizeof *c);
  if (c == NULL)
    return NULL;
  *c = (struct commutation){.ts = ts, .subject = *subject, .budget = budget};
  c->words = BITS_WORDS(ts->shape->n_actions + 1);
  c->set = budget_alloc(budget, BUDGET_OTHER, 2 * c->words * sizeof *c->set);
  if (c->set == NULL || !list_open(&c->chosen, ts->shape, LIST_CAPACITY, budget) ||
      !list_open(&c->outside, ts->shape, LIST_CAPACITY, budget) ||
      !list_open(&c->second, ts->shape, LIST_CAPACITY, budget)) {
    commutation_close(c);
    return NULL;
  }
  c->others = c->set + c->words;
  c->chosen.poll = poll;
  c->outside.poll = poll;
  c->second.poll = poll;
  return c;
}

void commutation_close(struct commutation *c) {
  if (c == NULL)
    return;
  list_free(&c->chosen);
  list_free(&c->outside);
  list_free(&c->second);
  array_free(c->budget, BUDGET_OTHER, c->path, c->path_capacity * sizeof *c->path);
  budget_free(c->budget, BUDGET_OTHER, c->set, 2 * c->words * sizeof *c->set);
  budget_free(c->budget, BUDGET_OTHER, c, sizeof *c);
}

void commutation_select(struct commutation *c, const uint64_t *set) {
  for (size_t w = 0; w < c->words; w++) {
    c->set[w] = set[w];
    c->others[w] = ~set[w];
  }
}

static bool fill(const struct commutation *c, struct list *list, const uint8_t *state,
                 uint32_t length, const uint64_t *skip) {
  return list_fill(list, c->ts, ts_code(c->ts), state, length, skip);
}

const struct list *commutation_chosen(struct commutation *c, const uint8_t *state,
                                      uint32_t length) {
  return fill(c, &c->chosen, state, length, c->others) ? &c->chosen : NULL;
}

/* Records the first failed test, as the end of a sentence about the set. */
static void note_fault(struct commutation *c, const char *what, uint32_t chosen,
                       uint32_t other) {
  if (c->fault->what == NULL)
    *c->fault = (struct commutation_fault){what, chosen, other};
}

/* ---- visibility ---- */

/* A hash of the values of the invariants and of the claims' atoms, with their model errors. */
static uint64_t observe(const struct commutation *c, const uint8_t *state, uint32_t length) {
  const struct ts_code *code = ts_code(c->ts);
  const uint32_t n = c->ts->shape->n_properties;
  uint32_t seen[2] = {0, TS_NONE}; /* a violated invariant, and the fault */
  uint64_t hash = 0;
  for (uint32_t i = 0; i <= c->subject.n_riders; i++) {
    const struct claim *claim = i == 0 ? c->subject.claim : c->subject.riders[i - 1];
    if (claim == NULL)
      continue;
    hash ^= premises_hash_letters(c->ts, claim, state, length, &seen[1]);
    hash += check_step_labels(c->ts, claim, state);
    hash = XXH3_64bits_withSeed(seen, sizeof seen, hash);
  }
  for (; seen[0] < n; seen[0]++) {
    seen[0] = code->violated(c->ts, state, length, seen[0], &seen[1]);
    hash = XXH3_64bits_withSeed(seen, sizeof seen, hash);
  }
  return hash;
}

/* Tests that no chosen event changes an invariant or an atom. */
static void test_invisible(struct commutation *c, const uint8_t *state, uint32_t length) {
  const uint64_t before = observe(c, state, length);
  for (uint32_t i = 0; i < c->chosen.batch.n; i++) {
    const struct ts_edge *t = &c->chosen.batch.edge[i];
    if (t->kind != TS_MODEL_ERROR && observe(c, list_row(&c->chosen, i), t->length) != before)
      note_fault(c, "changes the value of an invariant or a proposition", t->event.action,
                 TS_NONE);
  }
}

/* ---- diamonds ---- */

/* The hash of a path with the events t and b, in either order. If b is a model error there is
 * no final state. */
static uint64_t hash_path(const struct ts_edge *t, const struct ts_edge *b,
                          const uint8_t *state, uint32_t length) {
  const uint32_t label[] = {t->event.action, t->kind, t->kind == TS_FINE ? 0 : t->fault,
                            b->event.action, b->kind, b->kind == TS_FINE ? 0 : b->fault};
  const bool has_state = t->kind != TS_MODEL_ERROR && b->kind != TS_MODEL_ERROR;
  return XXH3_64bits_withSeed(state, has_state ? length : 0, XXH3_64bits(label, sizeof label));
}

static bool add_path(struct commutation *c, struct path path) {
  if (c->n_paths == c->path_capacity) {
    struct path *grown =
        array_grow(c->budget, BUDGET_OTHER, c->path, &c->path_capacity, sizeof *grown);
    if (grown == NULL)
      return false;
    c->path = grown;
  }
  c->path[c->n_paths++] = path;
  return true;
}

static int compare_paths(const void *left, const void *right) {
  const struct path *a = left, *b = right;
  return (a->hash > b->hash) - (a->hash < b->hash);
}

/* Lists the paths that begin with a chosen event. False if the budget is exhausted. */
static bool find_paths(struct commutation *c) {
  c->n_paths = 0;
  for (uint32_t i = 0; i < c->chosen.batch.n; i++) {
    const struct ts_edge *t = &c->chosen.batch.edge[i];
    if (t->kind == TS_MODEL_ERROR)
      continue;
    if (!fill(c, &c->second, list_row(&c->chosen, i), t->length, c->set))
      return false;
    for (uint32_t k = 0; k < c->second.batch.n; k++) {
      const struct ts_edge *b = &c->second.batch.edge[k];
      if (!add_path(c, (struct path){hash_path(t, b, list_row(&c->second, k), b->length), i}))
        return false;
    }
  }
  if (c->n_paths > 1)
    sort_items(c->path, c->n_paths, sizeof *c->path, compare_paths);
  return true;
}

/* Marks each chosen event that begins a path with this hash, by setting the `note` of its edge
 * to 1. False if none does. */
static bool match(struct commutation *c, uint64_t hash) {
  uint64_t low = 0, high = c->n_paths;
  while (low < high) {
    const uint64_t middle = low + (high - low) / 2;
    if (c->path[middle].hash < hash)
      low = middle + 1;
    else
      high = middle;
  }
  for (; high < c->n_paths && c->path[high].hash == hash; high++)
    c->chosen.batch.edge[c->path[high].chosen].note = 1;
  return high > low;
}

/* Tests that the chosen events before and after the outside event b match each other. `after`
 * has those that follow b. */
static void test_event(struct commutation *c, const struct ts_edge *b,
                       const struct list *after) {
  static const char fault[] = "is not persistent: that step does not commute with";
  struct ts_batch *before = &c->chosen.batch;
  for (uint32_t i = 0; i < before->n; i++)
    before->edge[i].note = 0;
  for (uint32_t k = 0; k < after->batch.n; k++) {
    const struct ts_edge *t = &after->batch.edge[k];
    if (!match(c, hash_path(t, b, list_row(after, k), t->length)))
      note_fault(c, fault, t->event.action, b->event.action);
  }
  for (uint32_t i = 0; i < before->n; i++)
    if (before->edge[i].note == 0)
      note_fault(c, fault, before->edge[i].event.action, b->event.action);
}

const struct list *commutation_test(struct commutation *c, const uint8_t *state,
                                    uint32_t length, struct commutation_fault *fault) {
  c->fault = fault;
  fault->what = NULL;
  if (commutation_chosen(c, state, length) == NULL ||
      !fill(c, &c->outside, state, length, c->set) || !find_paths(c))
    return NULL;
  test_invisible(c, state, length);
  for (uint32_t i = 0; i < c->outside.batch.n && fault->what == NULL; i++) {
    const struct ts_edge *b = &c->outside.batch.edge[i];
    if (b->kind == TS_MODEL_ERROR) /* it must remain possible after each chosen event */
      test_event(c, b, &c->chosen);
    else if (fill(c, &c->second, list_row(&c->outside, i), b->length, c->others))
      test_event(c, b, &c->second);
    else
      return NULL;
  }
  return &c->outside;
}
