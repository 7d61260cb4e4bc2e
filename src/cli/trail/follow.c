/* follow.c - a depth-first search for a run with the statements of a trail. See follow.h.
 *
 * The trail is taken as one sequence of statements, since an edit may change where its events
 * end. Names are not unique, and they fix neither the value of a `select` nor the edge of a
 * claim. So the search backtracks, and tries first what resembles the recorded event most.
 *
 * A name that the model no longer has stands for the statement that now has its place in the
 * process. A changed guard is thus followed for as long as it holds.
 */
#include "cli/trail/follow.h"

#include "ts/starts.h"

#include "base/guard.h"
#include "base/hash_table.h"
#include "report/trail/cause.h"
#include "report/trail/steps_label.h"
#include "ts/events.h"
#include "ts/memory.h"

#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

/* The events that may be fired: this many, and WORK_PER_STEP for each recorded statement. */
enum { WORK = 200000, WORK_PER_STEP = 64 };
enum { WORK_PER_TICK = 256 }; /* within a long event, which an edit may have made endless */

/* What a recorded statement is in the edited model. */
struct match {
  uint32_t name;      /* the first recorded statement with the same name */
  uint32_t first;     /* under that one: the first action with the name, or TS_NONE */
  uint32_t likeliest; /* action, which may have another name; or TS_NONE */
};

struct node {
  const struct node *parent;
  uint32_t initial; /* without a parent: the number of the initial state */
  struct ts_edge edge;
  uint32_t n_events, n_cycle;
  uint32_t position, event; /* the next recorded statement, and the event that contains it */
  uint64_t anchor;          /* the hash of the state in which the cycle began */
  uint64_t marks;           /* passed since then */
  uint8_t *state;
};

struct follower {
  const struct follow_request *request;
  const struct statements *recorded;
  struct arena *arena;
  struct match *match;   /* by recorded statement */
  uint32_t *name, *next; /* by action: as in struct match, or TS_NONE; the next with its name */
  const char **text;     /* by action: its name */
  uint32_t end, cycle;   /* positions; `cycle` is TS_NONE if none is to be closed */
  struct {
    struct node **at;
    uint32_t n, capacity;
  } stack;
  struct {
    uint64_t *at;
    uint32_t n, capacity;
  } keys; /* one for each node so far */
  struct hash_table seen;
  struct inside inside;
  uint8_t *row;
  int64_t work;
  const struct node *furthest;
  uint32_t instead, fault; /* what happened instead at `furthest`: an action, a fault */
};

/* ---- names ---- */

/* Ignores blanks. Only the beginning counts, since long texts are cut by their layout. */
static uint64_t hash_name(const char *name) {
  char text[64];
  size_t n = 0;
  for (; *name != '\0' && n < sizeof text; name++)
    if (*name != ' ')
      text[n++] = *name;
  return XXH3_64bits(text, n);
}

static uint32_t find_name(const struct follower *f, const struct hash_table *names,
                          const char *name) {
  for (struct hash_probe p = hash_table_probe(names, hash_name(name)); hash_table_next(&p);)
    if (cause_is_same(f->recorded->at[p.number].name, name))
      return p.number;
  return TS_NONE;
}

static bool is_of_process(const char *name, const char *other) {
  const char *colon = strstr(name, ": ");
  return colon != NULL && strncmp(name, other, (size_t)(colon + 2 - name)) == 0;
}

/* Chooses the likeliest action for each statement. `shift` is by how much the edit has moved
 * the previous statement of the process. */
static void choose_likeliest(struct follower *f) {
  const struct ts_shape *shape = f->request->ts->shape;
  const uint32_t *rank = statements_ranks(f->arena, shape);
  int64_t shift = 0;
  for (uint32_t i = 0; i < f->recorded->n; i++) {
    const struct statement *s = &f->recorded->at[i];
    shift = i > 0 && is_of_process(s->name, s[-1].name) ? shift : 0;
    const int64_t place = s->rank + shift;
    uint32_t best = f->match[f->match[i].name].first;
    for (uint32_t a = best; a != TS_NONE; a = f->next[a])
      best = llabs(rank[a] - place) < llabs(rank[best] - place) ? a : best;
    for (uint32_t a = 0; best == TS_NONE && a < shape->n_actions; a++)
      if (rank[a] == place && f->name[a] == TS_NONE && is_of_process(s->name, f->text[a]))
        best = a;
    f->match[i].likeliest = best;
    shift = best == TS_NONE ? shift : (int64_t)rank[best] - s->rank;
  }
}

static void match_names(struct follower *f) {
  const struct ts_shape *shape = f->request->ts->shape;
  f->text = ARENA_ARRAY(f->arena, shape->n_actions + 1u, const char *);
  struct hash_table names = {0};
  f->match = ARENA_ARRAY(f->arena, f->recorded->n + 1u, struct match);
  f->name = ARENA_ARRAY(f->arena, shape->n_actions + 1u, uint32_t);
  f->next = ARENA_ARRAY(f->arena, shape->n_actions + 1u, uint32_t);
  for (uint32_t i = 0; i < f->recorded->n; i++) {
    const uint32_t same = find_name(f, &names, f->recorded->at[i].name);
    f->match[i] = (struct match){same == TS_NONE ? i : same, TS_NONE, TS_NONE};
    if (same == TS_NONE)
      hash_table_add(f->arena, &names, hash_name(f->recorded->at[i].name), i);
  }
  for (uint32_t a = shape->n_actions; a-- > 0;) {
    f->text[a] = statements_name(f->arena, shape, a);
    f->name[a] = find_name(f, &names, f->text[a]);
    f->next[a] = f->name[a] == TS_NONE ? TS_NONE : f->match[f->name[a]].first;
    if (f->name[a] != TS_NONE)
      f->match[f->name[a]].first = a;
  }
  choose_likeliest(f);
}

static const struct statement *statement_at(const struct follower *f, uint32_t position) {
  return statements_find(f->recorded, f->recorded->step[position]);
}

static const struct match *match_at(const struct follower *f, uint32_t position) {
  return &f->match[statement_at(f, position) - f->recorded->at];
}

/* ---- the search ---- */

/* Pushes a copy of the node, with the state in f->row, unless there has been an equal one. */
static void push(struct follower *f, struct node node) {
  const struct ts_shape *shape = f->request->ts->shape;
  const bool has_state = node.edge.kind != TS_MODEL_ERROR;
  const uint64_t hash = has_state ? XXH3_64bits(f->row, node.edge.length) : 0;
  node.anchor = node.position == f->cycle ? hash : node.anchor;
  const uint64_t part[] = {hash, node.anchor, node.marks, node.position,
                           node.edge.kind == TS_FINE ? TS_NONE : node.edge.fault};
  const uint64_t key = XXH3_64bits(part, sizeof part);
  for (struct hash_probe p = hash_table_probe(&f->seen, key); hash_table_next(&p);)
    if (f->keys.at[p.number] == key)
      return;
  hash_table_add(f->arena, &f->seen, key, f->keys.n);
  *ARENA_PUSH(f->arena, &f->keys) = key;
  while (node.position < f->end && f->recorded->first[node.event + 1] <= node.position)
    node.event++;
  node.state = arena_alloc(f->arena, ts_stride(shape) + 8u);
  ts_copy(shape, node.state, f->row, has_state ? node.edge.length : 0);
  struct node *copy = ARENA_NEW(f->arena, struct node);
  *copy = node;
  *ARENA_PUSH(f->arena, &f->stack) = copy;
}

/* Pushes the successor in f->row if the event has the next statements. */
static void try_event(struct follower *f, const struct node *from, const struct ts_edge *edge) {
  const struct ts *ts = f->request->ts;
  uint32_t step[STEPS_INNER], to = from->position + 1;
  const uint32_t n =
      steps_inner(ts, &f->inside, from->state, from->edge.length, edge->event, step);
  for (uint32_t i = 1; i < n && to < f->end; i++, to++) {
    const struct match *m = match_at(f, to);
    if (f->name[step[i]] != m->name && step[i] != m->likeliest) {
      f->instead = from == f->furthest ? step[i] : f->instead;
      return;
    }
  }
  if (edge->kind == TS_MODEL_ERROR && to < f->end) {
    f->fault = from == f->furthest ? edge->fault : f->fault;
    return;
  }
  const bool is_in_cycle = from->position >= f->cycle;
  if (!is_in_cycle && to > f->cycle)
    return;
  struct node next = {.parent = from,
                      .edge = *edge,
                      .n_events = from->n_events + 1,
                      .n_cycle = from->n_cycle + (is_in_cycle ? 1 : 0),
                      .position = to,
                      .event = from->event,
                      .anchor = from->anchor,
                      .marks = from->marks};
  if (is_in_cycle && ts_code(ts)->marks != NULL)
    next.marks |= ts_code(ts)->marks(ts, from->state, from->edge.length, edge->event);
  push(f, next);
}

static int32_t tick(void *follower) {
  struct follower *f = follower;
  f->work = guard_tick(NULL) ? 0 : f->work - WORK_PER_TICK;
  return f->work <= 0;
}

static void try_action(struct follower *f, const struct node *from, uint32_t action) {
  const struct ts *ts = f->request->ts;
  struct ts_edge edge = {0};
  struct ts_batch one = {.edge = &edge,
                         .rows = f->row,
                         .stride = ts_stride(ts->shape),
                         .capacity = 1,
                         .tick = tick,
                         .context = f};
  struct ts_events events = ts_events_of(ts, from->state, from->edge.length, &one);
  events.cursor.action = action;
  while (events.status == TS_MORE && events.cursor.action == action && f->work-- > 0)
    if (ts_events_next_batch(&events) && one.n == 1 && edge.event.action == action)
      try_event(f, from, &edge);
}

/* The model error of a `provided` clause is an event of whichever action of its process comes
 * first, so at the end of such a run any of them will do. */
static void try_process(struct follower *f, const struct node *from) {
  const struct ts_shape *shape = f->request->ts->shape;
  const struct search_error *error = &f->request->file->error;
  if (f->request->accepts == NULL || from->position + 1 < f->end || !error->in_last_event ||
      error->kind != SEARCH_MODEL_ERROR)
    return;
  for (uint32_t a = 0; a < shape->n_actions; a++)
    if (is_of_process(statement_at(f, from->position)->name, f->text[a]))
      try_action(f, from, a);
}

/* Pushes the successors with the likeliest first, and then reverses them. */
static void expand(struct follower *f, const struct node *from) {
  const struct match *m = match_at(f, from->position);
  const uint32_t choice =
      f->request->file->error.trail.event[from->event].choice / f->request->claim_edges;
  const uint32_t first = f->stack.n;
  if (m->likeliest != TS_NONE)
    try_action(f, from, m->likeliest);
  for (uint32_t i = first; i < f->stack.n; i++)
    if (f->stack.at[i]->edge.event.choice == choice) {
      struct node *best = f->stack.at[i];
      f->stack.at[i] = f->stack.at[first];
      f->stack.at[first] = best;
    }
  for (uint32_t a = f->match[m->name].first; a != TS_NONE; a = f->next[a])
    if (a != m->likeliest)
      try_action(f, from, a);
  try_process(f, from);
  for (uint32_t i = first, k = f->stack.n; i + 1 < k; i++) {
    struct node *swap = f->stack.at[i];
    f->stack.at[i] = f->stack.at[--k];
    f->stack.at[k] = swap;
  }
}

static struct search_trail run_to(const struct node *last, struct ts_event *event) {
  const struct node *node = last;
  for (; node->parent != NULL; node = node->parent)
    event[node->n_events - 1] = node->edge.event;
  return (struct search_trail){node->initial, last->n_events, last->n_cycle, event};
}

/* Returns the node of the run that is accepted, or NULL. */
static const struct node *search(struct follower *f, struct ts_event *event) {
  const struct follow_request *r = f->request;
  while (f->stack.n > 0 && f->work > 0) {
    const struct node *node = f->stack.at[--f->stack.n];
    f->work = guard_must_stop() ? 0 : f->work;
    if (node->position > f->furthest->position) {
      f->furthest = node;
      f->instead = f->fault = TS_NONE;
    }
    if (node->position < f->end) {
      expand(f, node);
    } else {
      const struct search_trail run = run_to(node, event);
      if (r->accepts == NULL || r->accepts(r->context, &run, &node->edge))
        return node;
      f->work -= run.n_events;
    }
  }
  return NULL;
}

/* The same from each initial state, beginning with the recorded one, since an edit may have
 * given it another number. */
static const struct node *search_all(struct follower *f, struct ts_event *event) {
  const struct ts *ts = f->request->ts;
  const uint32_t n = ts->shape->n_initial, recorded = f->request->file->error.trail.initial;
  const uint32_t first = starts_has_number(ts->shape, recorded) ? recorded : recorded % n;
  const struct node *accepted = NULL;
  for (uint32_t i = 0; i < n && accepted == NULL && f->work > 0; i++, f->work--) {
    const uint32_t which = i == 0 ? first : (first + i) % n;
    memset(f->row, 0, ts_stride(ts->shape));
    push(f, (struct node){.initial = which,
                          .edge.length = ts_code(ts)->initial(ts, which, f->row)});
    if (i == 0)
      f->furthest = f->stack.at[0];
    accepted = search(f, event);
  }
  return accepted;
}

/* Without the claim, the run has no cycle to close, and lacks the final steps of the claim
 * alone. */
static void set_bounds(struct follower *f) {
  const struct trailfile *file = f->request->file;
  const struct search_trail *trail = &file->error.trail;
  const bool has_claim = f->request->ts->shape->product_of != NULL;
  f->end = f->recorded->first[trail->n_events];
  f->cycle = trail->n_cycle > 0 && (has_claim || file->error.kind == SEARCH_UNBOUNDED)
                 ? f->recorded->first[trail->n_events - trail->n_cycle]
                 : TS_NONE;
  while (file->claim != NULL && !has_claim && f->end > 0 &&
         is_of_process("claim: ", statement_at(f, f->end - 1)->name) &&
         match_at(f, f->end - 1)->likeliest == TS_NONE)
    f->end--;
  f->work = WORK + (int64_t)WORK_PER_STEP * f->end;
}

static void close_inside(void *inside) {
  inside_close(inside);
}

struct follow_result follow_trail(const struct follow_request *r, struct arena *outer) {
  const struct trailfile *file = r->file;
  const struct ts *ts = r->ts;
  struct ts_event *event = ARENA_ARRAY(
      outer, file->statements.first[file->error.trail.n_events] + (size_t)1, struct ts_event);
  struct arena *arena = arena_open_nested(outer);
  struct follower *f = ARENA_NEW(arena, struct follower);
  *f = (struct follower){.request = r,
                         .recorded = &file->statements,
                         .arena = arena,
                         .instead = TS_NONE,
                         .fault = TS_NONE};
  f->row = arena_alloc(arena, ts_stride(ts->shape) + 8u);
  arena_at_close(arena, close_inside, &f->inside);
  if (!inside_open(&f->inside, ts, arena_budget(arena)))
    arena_fail(arena);
  match_names(f);
  set_bounds(f);
  ts_memory_request(ts, TS_MEMORY_RESET);
  const struct node *accepted = search_all(f, event);
  const struct node *last = accepted != NULL ? accepted : f->furthest;
  struct follow_result result = {.run = run_to(last, event),
                                 .is_accepted = accepted != NULL,
                                 .is_cut = accepted == NULL && f->work <= 0,
                                 .action = TS_NONE,
                                 .instead = f->instead,
                                 .fault = f->fault};
  if (last->position < f->end) {
    result.wanted = statement_at(f, last->position)->name;
    result.action = match_at(f, last->position)->likeliest;
  }
  arena_close(arena);
  return result;
}
