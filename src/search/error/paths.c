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

/* Fires the first n events of a path, which so far hold only the successors' indices, to find
 * what they are. False if the path is broken. */
static bool name_events(struct search *s, struct ts_event *event, uint64_t n) {
  uint32_t length = 0;
  const uint8_t *row = worker_walk_initial(s->worker, event[0].choice, &length);
  for (uint64_t i = 1; i < n; i++)
    if (!worker_follow(s->worker, row, &length, event[i - 1].action, event[i].choice,
                       &event[i]))
      return false;
  return true;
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
    if (id == STORE_NONE) /* the file was damaged since the first pass */
      return PATH_BROKEN;
    struct parents_step step = parents_get(&s->parents, &cursor, id);
    event[i] = (struct ts_event){TS_NONE, step.nth};
    id = step.parent;
  }
  return name_events(s, event, n) ? n : PATH_BROKEN;
}

struct store_link path_stored_link(struct search *s, uint64_t number) {
  struct store_link link;
  if (search_defers(s) && s->store_kind->deferral->link(s->store, number, &link))
    return link;
  s->has_lost_links = true;
  search_limit(s, SEARCH_MEMORY);
  return (struct store_link){.parent = STORE_NONE};
}

/* The links from before a migration come first, and have indices in place of events. */
static uint64_t path_from_store(struct search *s, uint64_t number, struct ts_event *event) {
  uint64_t n = 0, unnamed = 0;
  if (event != NULL && s->has_lost_links)
    return PATH_BROKEN;
  for (; number != STORE_NONE; n++) {
    const struct store_link link = path_stored_link(s, number);
    if (event != NULL)
      event[n] = link.event;
    unnamed += link.event.action == TS_NONE ? 1 : 0;
    number = link.parent;
  }
  if (event == NULL || n == 0)
    return n;
  path_reverse(event, n);
  return !s->has_lost_links && name_events(s, event, unnamed) ? n : PATH_BROKEN;
}

static const struct path_source from_store = {
    .kind = PATH_FROM_STORE, .is_durable = true, .path = path_from_store};

void path_reverse(struct ts_event *event, uint64_t n) {
  for (uint64_t i = 0; i < n / 2; i++) {
    const struct ts_event later = event[i];
    event[i] = event[n - 1 - i];
    event[n - 1 - i] = later;
  }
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
  if (source->kind == PATH_FROM_STORE)
    return to;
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

/* The watch stays, since this may be called from the loop over the watches. */
bool path_source_hand_over(struct search *s, store_link_taker *take, void *context) {
  struct parents_walk walk = {0};
  bool fine = true;
  while (fine && walk.id < s->parents.n) {
    const struct parents_step step = parents_next(&s->parents, &walk);
    fine = take(context, (struct store_link){step.parent, {TS_NONE, step.nth}});
  }
  parents_free(&s->parents);
  budget_free(s->budget, BUDGET_OPEN, s->path_source.fresh, FRESH_BYTES);
  s->path_source = from_store;
  return fine;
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
  else if (s->options->parents && search_defers(s))
    s->path_source = from_store;
  else if (s->options->parents)
    return path_source_keep_parents(s);
  return true;
}
