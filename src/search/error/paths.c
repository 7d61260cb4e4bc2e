/* paths.c - chooses the source of counterexample paths (path_source.h), and records parent
 * links. */
#include "search/error/paths.h"
#include "search/error/trail.h"
#include "search/reduce/choose.h"

enum { FRESH_BYTES = SEARCH_MAX_ROWS * sizeof(uint32_t) };

static uint64_t stack_path(struct search *s, uint64_t number, struct ts_event *event) {
  (void)number; /* the stack leads only to the current state */
  return s->worker->order->path(s->worker->frontier, event);
}

/* Follows the parent links back to an initial state, then fires the events forwards. The store
 * is not used, so it need not be able to return states. */
uint64_t path_from_parents(struct search *s, uint64_t number, struct ts_event *event) {
  struct parents_cursor cursor = {0};
  uint64_t n = 0;
  for (uint64_t id = number; id != STORE_NONE; n++)
    id = parents_get(&s->parents, &cursor, id).parent;
  if (event == NULL || n == 0)
    return n;
  cursor = (struct parents_cursor){0};
  for (uint64_t i = n, id = number; i-- > 0;) {
    struct parents_step step = parents_get(&s->parents, &cursor, id);
    event[i] = (struct ts_event){TS_NONE, step.nth};
    id = step.parent;
  }
  uint32_t length = 0;
  const uint8_t *row = worker_walk_initial(s->worker, event[0].choice, &length);
  for (uint64_t i = 1; i < n; i++)
    if (!worker_follow(s->worker, row, &length, event[i - 1].action, event[i].choice,
                       &event[i]))
      return PATH_BROKEN;
  return n;
}

/* Adds the link of the new state in row i. With partial order reduction, the link also records
 * which reduced set the index refers to: it is the index times (POR_NOTE_MAX + 1), plus the
 * edge's note. */
static bool keep_parent(struct search *s, const struct rows *rows, uint32_t i) {
  const struct ts_edge *edge = &rows->batch.edge[i];
  uint32_t nth = edge->source;
  if (rows->pred[i] == STORE_NONE)
    return parents_add_initial(&s->parents, nth);
  return parents_add(&s->parents, rows->pred[i],
                     s->worker->reducer.uses_por
                         ? (POR_NOTE_MAX + 1) * nth + (edge->note & POR_NOTE_MASK)
                         : nth);
}

/* The watch that records parent links. Rows are answered in firing order, so each one's index
 * among its parent's successors can be counted here: `nth` grows while the parent stays the
 * same, and is masked to 0 otherwise. An answer is 1 for a new state and 0 for an old one, so
 * `fresh` collects the new rows. */
static uint32_t keep_parents(void *context, struct rows *rows, uint32_t from, uint32_t to,
                             bool put) {
  struct search *s = context;
  struct path_source *source = &s->path_source;
  uint64_t pred = source->pred;
  uint32_t *fresh = source->fresh, n = 0, nth = source->nth;
  assert(to - from <= SEARCH_MAX_ROWS && put);
  for (uint32_t i = from; i < to && put; i++) {
    uint32_t same = rows->pred[i] == pred; /* branches would be unpredictable */
    nth = (nth + 1) & (0 - same);
    pred = rows->pred[i];
    rows->batch.edge[i].source = nth;
    fresh[n] = i;
    n += rows->answer[i];
  }
  for (uint32_t k = 0; k < n; k++)
    if (!keep_parent(s, rows, fresh[k])) {
      uint32_t end = fresh[k]; /* the caller may retry from this row */
      if (end > from) {
        source->pred = rows->pred[end - 1];
        source->nth = rows->batch.edge[end - 1].source;
      }
      return end;
    }
  source->pred = pred;
  source->nth = nth;
  return to;
}

bool path_source_keep_parents(struct search *s) {
  s->path_source = (struct path_source){.kind = PATH_FROM_PARENTS,
                                        .is_durable = true,
                                        .path = path_from_parents,
                                        .pred = OPEN_UNKNOWN};
  s->path_source.fresh = budget_alloc(s->budget, BUDGET_OPEN, FRESH_BYTES);
  watches_add(&s->worker->watches,
              (struct watch){.events = WATCH_ANSWERED, .context = s, .answered = keep_parents});
  return s->path_source.fresh != NULL;
}

void path_source_close(struct search *s) {
  if (s->path_source.kind == PATH_FROM_PARENTS) {
    budget_free(s->budget, BUDGET_OPEN, s->path_source.fresh, FRESH_BYTES);
    watches_remove(&s->worker->watches, s);
  }
  s->path_source = (struct path_source){.kind = PATH_NONE, .is_durable = true};
}

/* There is no source if the order has no stack and parent links are switched off. */
bool path_source_open(struct search *s) {
  if (s->path_source.kind != PATH_NONE)
    return true;
  s->path_source.is_durable = true;
  if (s->worker->order->traits & FRONTIER_PATH)
    s->path_source = (struct path_source){.kind = PATH_FROM_STACK, .path = stack_path};
  else if (s->options->parents)
    return path_source_keep_parents(s);
  return true;
}
