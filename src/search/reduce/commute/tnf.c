/* tnf.c - follows only paths in trace normal form.
 *
 * Bosnacki, Elkind, Genest, Peled, "On commutativity based edge lean search", section 4. Among
 * the paths that differ only in the order of commuting events, the least is the normal form.
 * Whether an extended path is still normal depends on its summary: its actions in the order of
 * their last occurrence. By lemma 4, action a may be skipped if the summary has an action b > a
 * such that a is independent of b and of everything after b.
 *
 * The reduction saves events and stack depth, but no states. It needs depth-first search, whose
 * stack it mirrors in `path`.
 *
 * The summary is a doubly linked list, so an action moves to the end in constant time, and one
 * record per stack entry undoes that move.
 *
 * States can be missed only if an event leads back to the stack.
 */
#include "search/reduce/reduce.h"

#include "base/array.h"
#include "search/stack/on_stack.h"
#include "store/arrays/save.h"
#include "ts/independence.h"

#include "base/bits.h"

#include <assert.h>
#include <string.h>

#define END    UINT32_MAX        /* no action: the end of the list */
#define ABSENT (UINT32_MAX - 1u) /* not in the list */

struct link {
  uint32_t prev, next;
};

/* Undoes a push: the action that moved to the end of the summary, and its former successor
 * there. */
struct undo_record {
  uint32_t action, next;
};

/* The summary is in `link`, by action, and ends at `last`. */
struct reduction {
  struct independence *independence;
  struct budget *budget;
  uint32_t n_actions, last;
  bool by_rank, found_cycle, out_of_memory;
  struct link *link;
  uint64_t *skip, *commuting; /* bitmaps of actions, for find_skipped() */
  struct path path;
  struct undo_record *undo; /* one for each state on the path */
  uint64_t capacity;
};

static size_t row_bytes(const struct reduction *r) {
  return (BITS_WORDS(r->n_actions) + (size_t)1) * sizeof(uint64_t);
}

static void tnf_close(struct reduction *r) {
  independence_close(r->independence);
  path_free(&r->path);
  array_free(r->budget, BUDGET_OPEN, r->undo, r->capacity * sizeof *r->undo);
  budget_free(r->budget, BUDGET_OTHER, r->skip, row_bytes(r));
  budget_free(r->budget, BUDGET_OTHER, r->commuting, row_bytes(r));
  budget_free(r->budget, BUDGET_OTHER, r->link, (r->n_actions + (size_t)1) * sizeof *r->link);
  budget_free(r->budget, BUDGET_OTHER, r, sizeof *r);
}

static struct reduction *tnf_open(const struct reduction_config *config) {
  struct budget *budget = config->budget;
  struct reduction *r = budget_alloc(budget, BUDGET_OTHER, sizeof *r);
  if (r == NULL)
    return NULL;
  r->budget = budget;
  r->path.budget = budget;
  r->n_actions = config->shape->n_actions;
  r->by_rank = config->rank != NULL;
  r->last = END;
  r->independence = independence_open(config->shape, config->rank, budget);
  r->skip = budget_alloc(budget, BUDGET_OTHER, row_bytes(r));
  r->commuting = budget_alloc(budget, BUDGET_OTHER, row_bytes(r));
  r->link = budget_alloc(budget, BUDGET_OTHER, (r->n_actions + (size_t)1) * sizeof *r->link);
  if (r->independence == NULL || r->skip == NULL || r->commuting == NULL || r->link == NULL) {
    tnf_close(r);
    return NULL;
  }
  for (uint32_t a = 0; a < r->n_actions; a++)
    r->link[a].next = ABSENT;
  return r;
}

static void unlink_action(struct reduction *r, uint32_t a) {
  struct link *link = &r->link[a];
  if (link->prev != END)
    r->link[link->prev].next = link->next;
  if (link->next != END)
    r->link[link->next].prev = link->prev;
  else
    r->last = link->prev;
  link->next = ABSENT;
}

/* Inserts action `a` before the action `after`, which may be END. */
static void link_action(struct reduction *r, uint32_t a, uint32_t after) {
  struct link *link = &r->link[a];
  link->next = after;
  link->prev = after == END ? r->last : r->link[after].prev;
  if (link->prev != END)
    r->link[link->prev].next = a;
  if (after == END)
    r->last = a;
  else
    r->link[after].prev = a;
}

static void pop(struct reduction *r) {
  struct undo_record undo = r->undo[r->path.n - 1];
  path_pop(&r->path);
  if (undo.action == TS_NONE)
    return;
  unlink_action(r, undo.action);
  if (undo.next != ABSENT)
    link_action(r, undo.action, undo.next);
}

/* Pushes the state with hash `raw`, and moves the action that reached it to the end of the
 * summary. An initial state has the action TS_NONE. */
static bool push(struct reduction *r, uint32_t action, uint64_t raw) {
  if (r->path.n == r->capacity) {
    struct undo_record *undo =
        array_grow(r->budget, BUDGET_OPEN, r->undo, &r->capacity, sizeof *undo);
    if (undo == NULL)
      return false;
    r->undo = undo;
  }
  if (!path_push(&r->path, raw))
    return false;
  struct undo_record *undo = &r->undo[r->path.n - 1];
  *undo = (struct undo_record){action, ABSENT};
  if (action == TS_NONE)
    return true;
  undo->next = r->link[action].next;
  if (undo->next != ABSENT)
    unlink_action(r, action);
  link_action(r, action, END);
  return true;
}

/* Applies lemma 4 to all actions at once. It walks the summary backwards until no action is
 * independent of all those passed. Returns the actions to skip, or NULL for none. */
static const uint64_t *find_skipped(struct reduction *r) {
  uint32_t words = BITS_WORDS(r->n_actions);
  uint64_t found = 0;
  memset(r->skip, 0, words * sizeof *r->skip);
  memset(r->commuting, 0xFF, words * sizeof *r->commuting);
  for (uint32_t b = r->last; b != END; b = r->link[b].prev) {
    const uint64_t *independent = independence_of(r->independence, b);
    const uint64_t *smaller = independence_before(r->independence, b);
    uint64_t remaining = 0;
    if (independent == NULL)
      break;
    for (uint32_t w = 0; w < words; w++) {
      r->commuting[w] &= independent[w];
      r->skip[w] |= r->commuting[w] & smaller[w];
      remaining |= r->commuting[w];
      found |= r->skip[w];
    }
    if (remaining == 0)
      break;
  }
  return found == 0 ? NULL : r->skip;
}

/* Brings the path and its summary in line with the depth-first stack, pushing the state if it
 * is fired for the first time. Returns the actions to skip there. */
static const uint64_t *tnf_skip(struct reduction *r, const struct open *open) {
  bool begins = open_is_unfired(open);
  uint64_t keep = open->depth + (begins ? 0 : 1);
  while (r->path.n > keep)
    pop(r);
  if (r->out_of_memory)
    return NULL;
  assert(r->path.n == keep && (!begins || open->hashed));
  if (begins && !push(r, open->by.action, open->raw)) {
    r->out_of_memory = true;
    return NULL;
  }
  return find_skipped(r);
}

/* Inspects the successors just fired, and notes if states may have been missed. `by_rank` means
 * that the order of actions is not the model's own. */
static void tnf_fired(struct reduction *r, const struct open *open, uint32_t from, bool done) {
  const struct rows *rows = open->into;
  if (r->by_rank && !done)
    r->found_cycle =
        true; /* events in several batches cannot be sorted, so states may be missed */
  for (uint32_t i = from; i < rows->batch.n && !r->found_cycle; i++)
    r->found_cycle = path_has(&r->path, rows->raw[i]);
}

static bool tnf_serialize(struct reduction *r, struct sink *sink) {
  void *undo = r->undo;
  sink_section(sink, "tnf");
  sink_pass(sink, &r->last, sizeof r->last);
  sink_pass(sink, &r->found_cycle, sizeof r->found_cycle);
  sink_pass(sink, r->link, r->n_actions * sizeof *r->link);
  if (!path_serialize(&r->path, sink))
    return false;
  if (!sink_is_reading(sink)) {
    array_save(sink, r->undo, r->capacity, r->path.n, sizeof *r->undo);
    return true;
  }
  bool ok =
      array_load(sink, r->budget, BUDGET_OPEN, &undo, &r->capacity, r->path.n, sizeof *r->undo);
  r->undo = undo;
  return ok;
}

static bool tnf_may_lose(const struct reduction *r) {
  return r->found_cycle;
}

static bool tnf_failed(const struct reduction *r) {
  return r->out_of_memory;
}

const struct reduction_kind reduction_tnf = {
    .name = "tnf",
    .summary =
        "trace normal forms, for --order dfs: of the paths that differ only in the order of "
        "independent transitions, explore one; stops if a transition leads back to the stack",
    .traits = REDUCTION_PATH | REDUCTION_ORDERED | REDUCTION_OBSERVES | REDUCTION_MAY_LOSE |
              REDUCTION_ALLOCATES,
    .open = tnf_open,
    .close = tnf_close,
    .skip = tnf_skip,
    .serialize = tnf_serialize,
    .fired = tnf_fired,
    .may_lose = tnf_may_lose,
    .failed = tnf_failed,
};
