/* ndfs.c - nested depth-first search for a cycle with an accepting event, on the fly.
 *
 * Courcoubetis, Vardi, Wolper and Yannakakis 1992, with the improvements of Schwoon and
 * Esparza, "A Note on On-The-Fly Verification Algorithms" (TACAS 2005), figure 1. Here events
 * are accepting, not states. Each state has a two-bit colour:
 *
 *   cyan   on the stack of the first search
 *   blue   the first search has backtracked from it
 *   red    the same, and it is on no accepting cycle
 *
 * The first search is the depth-first loop of explore.c, and this engine is its listener. An
 * accepting event to a cyan state closes a cycle at once. The second search starts at the
 * target of an accepting event if that is blue, or when the first search backtracks over the
 * event. It enters only blue states, whose successors are all blue, red or cyan. Reaching a
 * cyan state closes a cycle, because the stack leads from there to the accepting event.
 * Otherwise the visited states become red: they are fully explored and do not reach the stack,
 * so they cannot reach a later one. Each state is thus visited at most twice.
 *
 * A state whose successors are all red becomes red on backtracking, without a second search
 * (Gaiser and Schwoon, "Comparison of algorithms for checking emptiness on Büchi automata",
 * MEMICS 2009, section 3.1). That covers most states that are on no cycle.
 *
 * A cycle stays within one strongly connected component of the claim (ts/product/claim_sccs.h),
 * so events that leave it are ignored. A component without accepting events needs no check. In
 * one with only accepting events, the event that closes a cycle is accepting, so it needs no
 * second search.
 */
#include "search/core.h"
#include "search/engine.h"
#include "search/error/errors.h"
#include "search/error/trail.h"
#include "search/fire.h"
#include "search/migration/migration.h"
#include "search/polling.h"
#include "search/stack/on_stack.h"
#include "search/stack/stack.h"

#include "base/array.h"
#include "store/arrays/save.h"
#include "ts/product/claim_sccs.h"
#include "ts/product/product.h"

enum dfs_colour {
  COLOUR_CYAN, /* on the path; 0, so that a newly stored state is cyan */
  COLOUR_BLUE, /* the first search has backtracked from it */
  COLOUR_RED   /* blue, and excluded from further nested searches */
};

#define COLOURING_BITS 2u

/* Flags of a state on the path. They have their own array, because a ref may use all 64
 * bits. */
enum colouring_flags {
  COLOURING_ACCEPTING = 1, /* it was entered by an accepting event */
  COLOURING_SAME_SCC = 2,  /* its parent is in the same component of the claim */
  COLOURING_ALL_RED = 4    /* all successors so far are red or in other components */
};

struct dfs_colouring {
  struct worker *worker;
  bool in_store;
  uint64_t *path, n, capacity; /* refs of the states on the path; hashes unless in_store */
  uint8_t *flags;              /* enum colouring_flags of each */
  uint64_t flags_capacity;
  uint64_t n_migrated; /* entries of `path` that a migration has updated */
  struct path cyan;    /* the path's hashes, unless in_store */
  const struct store_kind *red_kind;
  struct store *red;
  struct store_work *red_work;
  struct rows probe; /* one row */
};

/* Records that the top state has a successor that is not red. */
static inline void colouring_clear_all_red(struct dfs_colouring *c) {
  c->flags[c->n - 1] &= (uint8_t)~COLOURING_ALL_RED;
}
static inline bool colouring_is_all_red(const struct dfs_colouring *c) {
  return (c->flags[c->n - 1] & COLOURING_ALL_RED) != 0;
}

struct ndfs {
  struct worker *worker;
  const struct ts *ts;
  struct frontier_listener listener;
  const struct claim_scc *part; /* [claim state]: its component; or NULL */
  struct dfs_colouring colouring;
  struct stack red;
  struct rows rows, taken; /* successors in the second search; one row taken off its stack */
};

/* The one acceptance mark is bit 0. */
static bool is_accepting(const struct ndfs *d, const struct open *top, struct ts_event event) {
  return (ts_code(d->ts)->marks(d->ts, top->row, top->length, event) & 1) != 0;
}

/* The claim component of a state. Without that information, all states are in one mixed
 * component. */
static struct claim_scc part_of(const struct ndfs *d, const uint8_t *state) {
  return d->part == NULL ? (struct claim_scc){0, CLAIM_SCC_SOME}
                         : d->part[ts_product_state(state)];
}

/* ---- colours ---- */

/* The state colours of nested depth-first search, and its stack of cyan states.
 *
 * If the store keeps bits per state, the colours are there. With any other store, lossy ones
 * included, cyan states are recognised by their hashes, and a second store of the same kind
 * holds the red ones. A colour is thus as reliable as the store itself.
 */

/* What identifies row i's state on the path: its ref, or else its hash. */
static uint64_t path_key(const struct dfs_colouring *c, const struct rows *rows, uint32_t i) {
  return c->in_store ? rows->ref[i] : rows->raw[i];
}

static bool open_red_store(struct dfs_colouring *c, const struct store_kind *kind) {
  struct search *s = c->worker->search;
  const struct store_config config = {.parameter = s->options->store.parameter,
                                      .size = s->options->store.size,
                                      .hash_bits = s->options->store.hash_bits,
                                      .rebuild = s->options->store.rebuild};
  c->red_kind = kind;
  return rows_open(&c->probe, s->shape, s->budget, 1) &&
         search_open_store(c->worker, kind, &config, &c->red, &c->red_work);
}

static void close_red_store(struct dfs_colouring *c) {
  path_free(&c->cyan);
  rows_close(&c->probe, c->worker->search->budget);
  if (c->red != NULL) {
    c->red_kind->end(c->red_work);
    c->red_kind->close(c->red);
  }
  c->red = NULL;
}

/* False if memory ran out; colouring_close() works even then. */
static bool colouring_open(struct dfs_colouring *c, struct worker *w) {
  struct search *s = w->search;
  *c = (struct dfs_colouring){.worker = w,
                              .in_store = (s->store_kind->has & STORE_KEEPS_BITS) != 0,
                              .cyan.budget = s->budget};
  return c->in_store || open_red_store(c, s->store_kind);
}

static void colouring_close(struct dfs_colouring *c) {
  struct search *s = c->worker->search;
  array_free(s->budget, BUDGET_OPEN, c->path, c->capacity * sizeof *c->path);
  array_free(s->budget, BUDGET_OPEN, c->flags, c->flags_capacity);
  if (!c->in_store)
    close_red_store(c);
}

/* Saves the colours, or loads them after colouring_open(). False if memory ran out or the
 * file was refused. Colours in the store's bits are saved with the store. */
static bool colouring_serialize(struct dfs_colouring *c, struct sink *sink) {
  struct search *s = c->worker->search;
  void *path = c->path, *flags = c->flags;
  uint64_t n = c->n;
  const bool fine =
      array_serialize(sink, s->budget, BUDGET_OPEN, &path, &c->capacity, &c->n,
                      sizeof *c->path) &&
      array_serialize(sink, s->budget, BUDGET_OPEN, &flags, &c->flags_capacity, &n, 1);
  c->path = path;
  c->flags = flags;
  if (s->migration.is_running)
    sink_pass_count(sink, &c->n_migrated, c->n);
  if (!fine || c->in_store)
    return fine;
  if (!path_serialize(&c->cyan, sink))
    return false;
  if (sink_is_reading(sink))
    return c->red_kind->load(c->red, sink);
  c->red_kind->save(c->red, sink);
  return true;
}

/* ---- colours in a migration to another store ---- */

/* The engine's migration callbacks. Colours in store bits stay there. Only releases up to 2.0.0
 * began to move them to a second store, so such a migration is being reopened, with an empty
 * path. */
static bool colouring_begin_migration(struct dfs_colouring *c, const struct store_kind *to) {
  const unsigned has = c->worker->search->store_kind->has;
  c->n_migrated = 0;
  if (!c->in_store)
    return false;
  if (to->has & STORE_KEEPS_BITS)
    return (has & STORE_IDS) != 0;
  assert(c->n == 0);
  if (!open_red_store(c, to)) {
    close_red_store(c);
    return false;
  }
  c->in_store = false;
  return true;
}

static bool colouring_set_red(struct dfs_colouring *c, uint64_t ref, const uint8_t *row,
                              uint32_t length);

/* States migrate in order of insertion, which is also their order on the path. */
static bool colouring_state_migrated(struct dfs_colouring *c,
                                     const struct engine_migrated *state) {
  if (c->in_store) {
    if (c->n_migrated < c->n && c->path[c->n_migrated] == state->old_ref)
      c->path[c->n_migrated++] = state->ref;
    return true;
  }
  return state->bits != COLOUR_RED ||
         colouring_set_red(c, state->ref, state->row, state->length);
}

static bool grow_path(struct dfs_colouring *c) {
  struct budget *budget = c->worker->search->budget;
  if (c->n == c->capacity) {
    uint64_t *more = array_grow(budget, BUDGET_OPEN, c->path, &c->capacity, sizeof *c->path);
    if (more == NULL)
      return false;
    c->path = more;
  }
  if (c->n == c->flags_capacity) {
    uint8_t *more = array_grow(budget, BUDGET_OPEN, c->flags, &c->flags_capacity, 1);
    if (more == NULL)
      return false;
    c->flags = more;
  }
  return true;
}

/* Pushes the newly stored state in row i onto the path. False if memory ran out. */
static bool colouring_push(struct dfs_colouring *c, const struct rows *rows, uint32_t i,
                           unsigned flags) {
  while ((c->n == c->capacity || c->n == c->flags_capacity) && !grow_path(c))
    if (!worker_reclaim(c->worker))
      return false;
  c->path[c->n] = path_key(c, rows, i);
  c->flags[c->n++] = (uint8_t)(c->in_store ? flags : flags & ~(unsigned)COLOURING_ALL_RED);
  return c->in_store || path_push(&c->cyan, rows->raw[i]);
}

/* Pops the top state and sets *ref to its entry in `path`. It becomes red if it has
 * COLOURING_ALL_RED, which only in_store allows, and otherwise blue. Returns its flags. */
static unsigned colouring_pop(struct dfs_colouring *c, uint64_t *ref) {
  const struct store_kind *kind = c->worker->search->store_kind;
  const unsigned flags = c->flags[--c->n];
  *ref = c->path[c->n];
  if (c->in_store)
    kind->set_bits(c->worker->store, *ref,
                   (flags & COLOURING_ALL_RED) != 0 ? COLOUR_RED : COLOUR_BLUE);
  else
    path_pop(&c->cyan);
  return flags;
}

/* The colour of row i, which must be stored and have its ref filled in. */
static enum dfs_colour colouring_get(struct dfs_colouring *c, const struct rows *rows,
                                     uint32_t i) {
  const struct store_kind *kind = c->worker->search->store_kind;
  if (c->in_store)
    return (enum dfs_colour)kind->bits(c->worker->store, rows->ref[i]);
  if (path_has(&c->cyan, rows->raw[i]))
    return COLOUR_CYAN;
  rows_set(&c->probe, rows_at(rows, i), rows->batch.edge[i].length, rows->raw[i]);
  c->red_kind->find(c->red_work, &c->probe, 0, 1);
  return c->probe.answer[0] == STORE_OLD ? COLOUR_RED : COLOUR_BLUE;
}

/* The position of the cyan row i on the path; the initial state has 0. */
static uint64_t colouring_position(const struct dfs_colouring *c, const struct rows *rows,
                                   uint32_t i) {
  const uint64_t key = path_key(c, rows, i);
  uint64_t at = c->n - 1;
  while (at > 0 && c->path[at] != key)
    at--;
  return at;
}

/* Turns a blue state red. False if memory ran out. */
static bool colouring_set_red(struct dfs_colouring *c, uint64_t ref, const uint8_t *row,
                              uint32_t length) {
  struct search *s = c->worker->search;
  if (c->in_store) {
    s->store_kind->set_bits(c->worker->store, ref, COLOUR_RED);
    return true;
  }
  rows_set(&c->probe, row, length, hash_raw(s->hash, row, length));
  return c->red_kind->put(c->red_work, &c->probe, 0, 1) == 1;
}

/* ---- reporting a cycle ---- */

/* Reports the lasso made of the first search's stack, the event `after` if any, the second
 * search's stack if `nested`, and the event of the cyan row i. */
static bool note_cycle(struct ndfs *d, const struct ts_event *after, bool nested,
                       const struct rows *rows, uint32_t i) {
  struct worker *w = d->worker;
  struct budget *budget = w->search->budget;
  const uint64_t path = w->order->path(w->frontier, NULL);
  const uint64_t inner = nested ? stack_path(&d->red, NULL) : 0;
  const uint64_t n = path + (after != NULL ? 1 : 0) + inner + 1;
  if (!worker_wants_cycle(w))
    return worker_note_cycle(w, NULL, 0, 0);
  struct ts_event *event = budget_alloc(budget, BUDGET_OTHER, n * sizeof *event);
  if (event == NULL)
    return false;
  uint64_t at = w->order->path(w->frontier, event);
  if (after != NULL)
    event[at++] = *after;
  if (nested)
    at += stack_path(&d->red, event + at);
  event[at] = rows->batch.edge[i].event;
  const bool fine =
      worker_note_cycle(w, event, n, n - 1 - colouring_position(&d->colouring, rows, i));
  budget_free(budget, BUDGET_OTHER, event, n * sizeof *event);
  return fine;
}

/* ---- the second search ---- */

/* The second ("red") search enters a state: colours it red and pushes it on its own stack,
 * d->red. */
static bool enter_red(struct ndfs *d, const struct ts_edge *edge, const uint8_t *row,
                      uint64_t ref) {
  d->worker->stats.nested++;
  return colouring_set_red(&d->colouring, ref, row, edge->length) &&
         stack_push(&d->red, edge, row, STORE_NONE);
}

/* Removes model errors and the rows of other claim components. */
static void keep_inside(const struct ndfs *d, struct rows *rows, uint32_t part) {
  uint32_t kept = 0;
  for (uint32_t i = 0; i < rows->batch.n; i++)
    if (rows->batch.edge[i].kind != TS_MODEL_ERROR && part_of(d, rows_at(rows, i)).id == part)
      rows_move(rows, kept++, i);
  rows->batch.n = kept;
}

/* Fires the top state from `cursor` on, and pushes its blue successors as waiting rows. Sets
 * *found if one is cyan. False if memory ran out. */
static bool expand_red(struct ndfs *d, struct ts_event cursor, const struct ts_event *after,
                       bool *found) {
  struct worker *w = d->worker;
  struct rows *rows = &d->rows;
  uint32_t length;
  const uint8_t *row = stack_state(&d->red, &length);
  rows->batch.tick = worker_tick;
  rows->batch.context = w;
  rows->batch.n = 0;
  const int32_t left =
      ts_code(d->ts)->successors(d->ts, row, length, &cursor, NULL, &rows->batch);
  if (left == TS_STOPPED)
    return true;
  keep_inside(d, rows, part_of(d, row).id);
  worker_find(w, rows, row, length);
  w->clock.work += rows->batch.n + 1;
  if (left == TS_MORE && !stack_put_cursor(&d->red, cursor))
    return false;
  for (uint32_t i = 0; i < rows->batch.n; i++) {
    if (rows->answer[i] != STORE_OLD) /* a limit kept it out of the store */
      continue;
    const enum dfs_colour colour = colouring_get(&d->colouring, rows, i);
    if (colour == COLOUR_CYAN) {
      *found = true;
      return note_cycle(d, after, true, rows, i);
    }
    if (colour == COLOUR_BLUE && !stack_wait(&d->red, rows, i))
      return false;
  }
  return true;
}

/* Takes one waiting row and enters it, unless it has become red meanwhile. */
static bool take_waiting(struct ndfs *d, bool *entered) {
  struct worker *w = d->worker;
  struct rows *rows = &d->taken;
  stack_take(&d->red, rows);
  w->search->store_kind->find(w->store, rows, 0, 1);
  *entered =
      rows->answer[0] == STORE_OLD && colouring_get(&d->colouring, rows, 0) == COLOUR_BLUE;
  return !*entered || enter_red(d, &rows->batch.edge[0], rows_at(rows, 0), rows->ref[0]);
}

/* One step of the second search. False if memory ran out. */
static bool step_red(struct ndfs *d, const struct ts_event *after, bool *found) {
  static const struct ts_event begin = {0, 0};
  struct open open;
  bool entered;
  switch (stack_top(&d->red)) {
  case STACK_WAITING:
    return take_waiting(d, &entered) && (!entered || expand_red(d, begin, after, found));
  case STACK_PARTIAL:
    stack_resume(&d->red, &open);
    stack_take_cursor(&d->red);
    return expand_red(d, open.cursor, after, found);
  default:
    stack_pop(&d->red);
    return true;
  }
}

/* Runs the second search from a blue state. The event `after` leads to it from the top of the
 * first stack; if NULL, the state is that top itself. */
static bool search_red(struct ndfs *d, const struct ts_event *after, const struct ts_edge *edge,
                       const uint8_t *row, uint64_t ref) {
  struct worker *w = d->worker;
  bool found = false;
  bool fine =
      enter_red(d, edge, row, ref) && expand_red(d, (struct ts_event){0, 0}, after, &found);
  while (fine && !found && !w->search->stop && stack_top(&d->red) != STACK_EMPTY) {
    fine = step_red(d, after, &found);
    if (w->clock.work >= w->clock.next)
      worker_check_limits(w);
  }
  stack_clear(&d->red);
  return fine;
}

/* ---- listening to the first search ---- */

/* CLAIM_SCC_SOME means that the claim component has both accepting and other events. */
static bool entered(void *context, const struct open *top, const struct rows *rows, uint32_t i,
                    bool *keep) {
  struct ndfs *d = context;
  const struct claim_scc to = part_of(d, rows_at(rows, i));
  unsigned flags = to.marks == CLAIM_SCC_SOME ? COLOURING_ALL_RED : 0;
  if (to.marks == CLAIM_SCC_SOME && top->row != NULL && part_of(d, top->row).id == to.id) {
    *keep = is_accepting(d, top, rows->batch.edge[i].event);
    flags |= COLOURING_SAME_SCC | (*keep ? COLOURING_ACCEPTING : 0);
  }
  return colouring_push(&d->colouring, rows, i, flags);
}

/* Handles an event from the top state to row i, an already stored state of the same claim
 * component. `nests`: that component needs second searches. */
static bool visit_stored(struct ndfs *d, const struct open *top, const struct rows *rows,
                         uint32_t i, bool nests) {
  const struct ts_edge *edge = &rows->batch.edge[i];
  const bool accepts = is_accepting(d, top, edge->event);
  if (!accepts && !(nests && colouring_is_all_red(&d->colouring)))
    return true;
  const enum dfs_colour colour = colouring_get(&d->colouring, rows, i);
  if (accepts && colour == COLOUR_CYAN)
    return note_cycle(d, NULL, false, rows, i);
  if (accepts && colour == COLOUR_BLUE && nests)
    return search_red(d, &edge->event, edge, rows_at(rows, i), rows->ref[i]);
  if (nests && colour != COLOUR_RED)
    colouring_clear_all_red(&d->colouring);
  return true;
}

static bool found(void *context, const struct open *top, const struct open_range *range) {
  struct ndfs *d = context;
  const struct rows *rows = range->rows;
  if (top->row == NULL)
    return true;
  const struct claim_scc here = part_of(d, top->row);
  bool fine = here.marks != CLAIM_SCC_NONE;
  for (uint32_t i = range->from; i < range->to && fine; i++) {
    if (i == range->first || rows->answer[i] != STORE_OLD ||
        part_of(d, rows_at(rows, i)).id != here.id)
      continue;
    if (search_is_decided(d->worker->search))
      break;
    fine = visit_stored(d, top, rows, i, here.marks == CLAIM_SCC_SOME);
  }
  return fine || here.marks == CLAIM_SCC_NONE;
}

/* The first search backtracks from `top`. Nothing is left to do if it became red, or was
 * entered from another component. Otherwise an accepting entry event starts the second search,
 * and any other means that the parent has a successor that is not red. */
static bool left(void *context, const struct open *top) {
  struct ndfs *d = context;
  uint64_t ref;
  const unsigned flags = colouring_pop(&d->colouring, &ref);
  if ((flags & (COLOURING_SAME_SCC | COLOURING_ALL_RED)) != COLOURING_SAME_SCC)
    return true;
  if ((flags & COLOURING_ACCEPTING) == 0) {
    colouring_clear_all_red(&d->colouring);
    return true;
  }
  return search_is_decided(d->worker->search) ||
         search_red(d, NULL, &(struct ts_edge){.length = top->length}, top->row, ref);
}

/* ---- the engine ---- */

static void close_ndfs(struct worker *w) {
  struct ndfs *d = w->engine_data;
  struct budget *budget = w->search->budget;
  if (d == NULL)
    return;
  colouring_close(&d->colouring);
  stack_close(&d->red);
  rows_close(&d->rows, budget);
  rows_close(&d->taken, budget);
  budget_free(budget, BUDGET_OTHER, d, sizeof *d);
  w->engine_data = NULL;
  w->listener = NULL;
}

static bool open_ndfs(struct worker *w) {
  struct search *s = w->search;
  struct ndfs *d = budget_alloc(s->budget, BUDGET_OTHER, sizeof *d);
  w->engine_data = d;
  if (d == NULL)
    return false;
  *d = (struct ndfs){.worker = w, .ts = s->ts, .part = s->shape->claim_scc};
  d->listener = (struct frontier_listener){d, entered, found, left};
  w->listener = &d->listener;
  const struct stack_config config = {.shape = s->shape, .budget = s->budget};
  return colouring_open(&d->colouring, w) && stack_open(&d->red, &config) &&
         rows_open(&d->rows, s->shape, s->budget, rows_max_events(s->shape)) &&
         rows_open(&d->taken, s->shape, s->budget, 1);
}

/* No second search is running between two expansions, so only the colours are saved. */
static bool serialize_ndfs(struct worker *w, struct sink *sink) {
  struct ndfs *d = w->engine_data;
  return colouring_serialize(&d->colouring, sink);
}

static bool begin_migration(struct worker *w, const struct store_kind *to) {
  struct ndfs *d = w->engine_data;
  return colouring_begin_migration(&d->colouring, to);
}

static bool state_migrated(struct worker *w, const struct engine_migrated *state) {
  struct ndfs *d = w->engine_data;
  return colouring_state_migrated(&d->colouring, state);
}

const struct engine engine_ndfs = {.name = "ndfs",
                                   .summary = "nested depth-first search",
                                   .needs = ENGINE_ORDER | ENGINE_CYCLES | ENGINE_PATH |
                                            ENGINE_ONE_MARK,
                                   .bits = COLOURING_BITS,
                                   .open = open_ndfs,
                                   .close = close_ndfs,
                                   .run = engine_explore_run,
                                   .serialize = serialize_ndfs,
                                   .begin_migration = begin_migration,
                                   .state_migrated = state_migrated};
