/* graph.c - `cairn graph`: the state space, or a part of it, in the format of another tool.
 *
 * States are found and numbered breadth-first. Those to be shown are selected and counted
 * before anything is written, because a picture that is too large is refused and AUT begins
 * with the counts. States and edges are then written in the order of their numbers.
 *
 * Edges are not kept, so each pass computes successors again.
 */
#include "cli/command.h"
#include "cli/common/expand.h"
#include "driver/load/loader.h"
#include "driver/output/target.h"
#include "driver/single_claim.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "report/format/number.h"
#include "report/format/outfile.h"
#include "report/graph/graph.h"
#include "store/store.h"
#include "ts/describe/inside.h"
#include "ts/hash.h"
#include "ts/product/product.h"

#include <errno.h>
#include <string.h>

/* Without --max-states, larger pictures are refused. */
#define GRAPH_READABLE       100u
/* The default of --depth with --around. */
#define GRAPH_DEFAULT_RADIUS 2u

struct explore {
  const struct options *o;
  struct loaded loaded;
  struct state_graph graph;
  /* recovers the statements inside an atomic event, for the labels of edges */
  struct inside inside;
  const struct store_kind *kind;
  struct store *store;
  struct store_work *work;
  struct hash *hash;
  struct expand expand;
  /* by row of `expand`: its hash, its number, and the store's answer */
  uint64_t *row_hash, *id;
  uint8_t *answer;
  uint32_t n_rows;    /* their capacity */
  struct ts *product; /* the model with a claim, or NULL */
  uint8_t *row;       /* the state being expanded */
  uint64_t limit;     /* states that may be shown */
  /* --depth and --around were given; with neither, all states are shown */
  bool has_depth, is_around;
  uint64_t depth, around;
  uint64_t n_found;          /* states numbered so far, level by level */
  uint64_t level, level_end; /* the level being expanded; the first number of the next one */
  /* the greatest depth with at most GRAPH_READABLE states, and their number */
  uint64_t readable_depth, n_readable;
  uint64_t n_first;    /* without --around: the states below this number are shown */
  uint32_t *distance;  /* with --around: each state's distance from the centre */
  uint64_t n_measured; /* length of `distance` */
};

static bool out_of_memory(struct explore *e) {
  return loaded_fail(&e->loaded, EXIT_INCONCLUSIVE, "the memory budget was reached");
}

static const size_t ROW_BYTES = 2 * sizeof(uint64_t) + 1; /* of `row_hash`, `id` and `answer` */

static bool make_room(struct explore *e) {
  const uint32_t n = e->expand.batch.capacity;
  if (e->n_rows >= n)
    return true;
  uint64_t *block = budget_alloc(e->loaded.budget, BUDGET_OTHER, n * ROW_BYTES);
  if (block == NULL)
    return false;
  budget_free(e->loaded.budget, BUDGET_OTHER, e->row_hash, e->n_rows * ROW_BYTES);
  e->n_rows = n;
  e->row_hash = block;
  e->id = block + n;
  e->answer = (uint8_t *)(e->id + n);
  return true;
}

/* Sets e->id for the rows of e->expand, and stores those that are new. A failed event gets
 * STORE_NONE. The store takes the rows between such events at once, so that their cache misses
 * overlap. */
static bool number_rows(struct explore *e) {
  const struct ts_batch *batch = &e->expand.batch;
  if (!make_room(e))
    return out_of_memory(e);
  struct rows rows = {.batch = *batch, .hash = e->row_hash, .ref = e->id, .answer = e->answer};
  for (uint32_t from = 0, to = 0; from < batch->n; from = ++to) {
    for (; to < batch->n && batch->edge[to].kind != TS_MODEL_ERROR; to++)
      e->row_hash[to] =
          hash_finish(hash_raw(e->hash, expand_row(&e->expand, to), batch->edge[to].length));
    if (from < to && e->kind->put(e->work, &rows, from, to) < to)
      return out_of_memory(e);
    for (uint32_t i = from; i < to; i++)
      e->n_found += e->answer[i] == STORE_NEW;
    if (to < batch->n)
      e->id[to] = STORE_NONE;
  }
  return true;
}

static bool is_picture(const struct explore *e) {
  return e->o->value[OPTION_FORMAT].number == OPTIONS_DOT;
}

/* Fails because there are too many states, and suggests how to show a readable part. */
static bool too_many(struct explore *e) {
  struct number most = number_grouped(e->limit);
  char part[120] = "";
  if (!is_picture(e))
    return loaded_fail(&e->loaded, EXIT_INCONCLUSIVE,
                       "the model has more than %s states; --max-states allows more", most.at);
  if (e->has_depth || e->is_around)
    return loaded_fail(&e->loaded, EXIT_INCONCLUSIVE,
                       "more than %s states are within %llu events, too many for a readable "
                       "picture: try a smaller --depth; --max-states allows more",
                       most.at, (unsigned long long)e->depth);
  if (e->readable_depth > 0)
    snprintf(part, sizeof part, "--depth %llu shows the first %llu, ",
             (unsigned long long)e->readable_depth, (unsigned long long)e->n_readable);
  return loaded_fail(&e->loaded, EXIT_INCONCLUSIVE,
                     "the model has more than %s states, too many for a readable picture: "
                     "%s--around STATE those near a state, by its number; --max-states allows "
                     "more, and --format aut writes all of them for other tools",
                     most.at, part);
}

/* Stores initial state `which`, using the batch as scratch space, and sets *id to its
 * number. */
static bool put_initial(struct explore *e, uint32_t which, uint64_t *id) {
  struct ts_batch *batch = &e->expand.batch;
  memset(batch->rows, 0, batch->stride);
  batch->n = 1;
  batch->edge[0] = (struct ts_edge){
      .length = ts_code(e->graph.ts)->initial(e->graph.ts, which, batch->rows)};
  if (!number_rows(e))
    return false;
  *id = e->id[0];
  return true;
}

/* Loads state `id` into e->row, its successors into e->expand, and their numbers into e->id. */
static bool expand_id(struct explore *e, uint64_t id, uint32_t *length) {
  *length = e->kind->get(e->work, id, e->row);
  const bool is_expanded = expand_state(&e->expand, e->row, *length);
  if (clock_stop_requested())
    return loaded_fail(&e->loaded, EXIT_INCONCLUSIVE, "interrupted");
  return is_expanded ? number_rows(e) : out_of_memory(e);
}

static bool shows_all(const struct explore *e) {
  return !e->has_depth && !e->is_around;
}

static bool is_shown(const struct explore *e, uint64_t id) {
  return e->is_around ? id < e->n_measured && e->distance[id] <= e->depth : id < e->n_first;
}

/* Numbers the successors of a state. With `counts`, also counts its edges that are written. */
static bool find_next(struct explore *e, uint64_t from, bool counts) {
  uint32_t length;
  if (!expand_id(e, from, &length))
    return false;
  for (uint32_t i = 0; i < e->expand.batch.n; i++) {
    const bool fails = e->expand.batch.edge[i].kind == TS_MODEL_ERROR;
    if (counts && fails)
      e->graph.n_failed++;
    if (counts && (fails || shows_all(e) || is_shown(e, e->id[i])))
      e->graph.n_edges++;
  }
  return true;
}

/* Numbers the states breadth-first. With --depth it goes one level further than is shown, for
 * the edges that lead there. */
static bool find_states(struct explore *e) {
  uint64_t id, from = 0;
  for (uint32_t i = 0; i < e->graph.ts->shape->n_initial; i++)
    if (!put_initial(e, i, &id))
      return false;
  for (e->level_end = e->n_found; from < e->n_found; from++) {
    if (from == e->level_end) {
      e->level++;
      e->level_end = e->n_found;
    }
    if (e->level_end <= GRAPH_READABLE) {
      e->readable_depth = e->level;
      e->n_readable = e->level_end;
    }
    if (e->has_depth && !e->is_around && e->level > e->depth)
      break;
    if (!find_next(e, from, shows_all(e)))
      return false;
    const bool are_shown = !e->has_depth || e->level < e->depth;
    if (e->n_found > e->limit && are_shown && !e->is_around)
      return too_many(e);
  }
  e->n_first = from;
  return true;
}

/* ---- the part that is shown ---- */

/* Extends the neighbourhood over the edges of `from`, in either direction: a state next to one
 * at `distance` gets distance + 1. */
static bool extend_distances(struct explore *e, uint64_t from, uint32_t distance) {
  uint32_t length;
  if (!expand_id(e, from, &length))
    return false;
  for (uint32_t i = 0; i < e->expand.batch.n; i++) {
    if (e->expand.batch.edge[i].kind == TS_MODEL_ERROR)
      continue;
    const uint64_t id = e->id[i];
    if (e->distance[from] == distance && e->distance[id] > distance)
      e->distance[id] = distance + 1;
    else if (e->distance[id] == distance && e->distance[from] > distance)
      e->distance[from] = distance + 1;
  }
  return true;
}

/* Computes the distances for --around. Predecessors are not available, so each increment of the
 * distance takes a pass over all states. */
static bool measure_distances(struct explore *e) {
  e->n_measured = e->n_found;
  e->distance = budget_alloc(e->loaded.budget, BUDGET_OTHER, e->n_found * sizeof *e->distance);
  if (e->distance == NULL)
    return out_of_memory(e);
  for (uint64_t i = 0; i < e->n_found; i++)
    e->distance[i] = i == e->around ? 0 : UINT32_MAX;
  for (uint32_t d = 0; d < e->depth; d++)
    for (uint64_t from = 0; from < e->n_measured; from++)
      if (!extend_distances(e, from, d))
        return false;
  return true;
}

/* Selects and counts the states and edges to be shown. Several initial states add one edge
 * each, from the extra root that AUT needs. */
static bool choose_states(struct explore *e) {
  const uint32_t n_initial = e->graph.ts->shape->n_initial;
  const uint64_t n = e->n_found;
  if (e->is_around && e->around >= n)
    return loaded_fail(&e->loaded, EXIT_INVALID,
                       "--around %llu: the model has %s states, which are numbered from 0",
                       (unsigned long long)e->around, number_grouped(n).at);
  if (e->is_around && !measure_distances(e))
    return false;
  e->graph.n_edges += n_initial == 1 ? 0 : n_initial;
  if (shows_all(e)) {
    e->graph.n_states = n;
    return true;
  }
  for (uint64_t from = 0; from < n; from++) {
    if (!is_shown(e, from))
      continue;
    if (++e->graph.n_states > e->limit)
      return too_many(e);
    if (!find_next(e, from, true))
      return false;
  }
  return true;
}

/* Replaces *id by its successor under the event. False if memory ran out or the user
 * interrupted. */
static bool follow(struct explore *e, struct ts_event event, uint64_t *id) {
  uint32_t length;
  if (!expand_id(e, *id, &length))
    return false;
  for (uint32_t i = 0; i < e->expand.batch.n; i++) {
    const struct ts_edge *edge = &e->expand.batch.edge[i];
    if (edge->event.action == event.action && edge->event.choice == event.choice &&
        edge->kind != TS_MODEL_ERROR)
      *id = e->id[i];
  }
  return true;
}

/* Searches for a run that the claim accepts, and marks its edges to be drawn in red. */
static bool mark_run(struct explore *e) {
  struct search_result result;
  uint64_t id;
  if (e->product == NULL)
    return true;
  single_claim_search(&e->loaded, e->product, &result);
  const struct search_trail *trail = &result.error.trail;
  const bool found = result.error.kind != SEARCH_NO_ERROR && trail->initial != TS_NONE;
  struct graph_mark *mark =
      found ? arena_alloc(e->loaded.arena, (trail->n_events + (size_t)1) * sizeof *mark) : NULL;
  bool ok = !found || (mark != NULL ? put_initial(e, trail->initial, &id) : out_of_memory(e));
  for (uint32_t i = 0; ok && mark != NULL && i < trail->n_events; i++) {
    mark[i] = (struct graph_mark){id, trail->event[i]};
    ok = follow(e, trail->event[i], &id);
  }
  e->graph.mark = mark;
  e->graph.n_marks = found ? trail->n_events : 0;
  search_result_free(&result);
  return ok;
}

/* Writes a state and its edges. The state comes first, so a first pass finds out whether any
 * edge leaves the part that is shown. */
static bool write_state(struct explore *e, const struct graph_format *format, uint64_t from) {
  const struct state_graph *g = &e->graph;
  uint32_t length;
  bool is_truncated = false;
  if (!expand_id(e, from, &length))
    return false;
  for (uint32_t i = 0; i < e->expand.batch.n; i++)
    is_truncated |= e->expand.batch.edge[i].kind != TS_MODEL_ERROR && !is_shown(e, e->id[i]);
  const bool stuck = e->expand.batch.n == 0 && !ts_is_valid_end(g->ts, e->row, length);
  format->state(g, from, e->row, length,
                stuck          ? GRAPH_DEADLOCK
                : is_truncated ? GRAPH_TRUNCATED
                               : GRAPH_PLAIN);
  for (uint32_t i = 0; i < e->expand.batch.n; i++) {
    const struct ts_edge *edge = &e->expand.batch.edge[i];
    if (edge->kind == TS_MODEL_ERROR || is_shown(e, e->id[i]))
      format->edge(g, from, e->row, length, edge, e->id[i]);
  }
  return true;
}

static bool write_graph(struct explore *e, const struct graph_format *format) {
  const struct state_graph *g = &e->graph;
  uint64_t id;
  format->begin(g);
  for (uint32_t i = 0; i < g->ts->shape->n_initial; i++) {
    if (!put_initial(e, i, &id))
      return false;
    if (is_shown(e, id))
      format->initial(g, id);
  }
  for (uint64_t from = 0, n = e->n_found; from < n && !ferror(g->out); from++)
    if (is_shown(e, from) && !write_state(e, format, from))
      return false;
  format->end(g);
  return true;
}

static bool write_file(struct explore *e) {
  static const struct graph_format *const format[] = {[OPTIONS_DOT] = &graph_dot,
                                                      [OPTIONS_AUT] = &graph_aut};
  const char *path = e->o->value[OPTION_OUTPUT].text;
  const bool is_aut = e->o->value[OPTION_FORMAT].number == OPTIONS_AUT;
  const struct target target = {OPTION_OUTPUT, path == NULL ? "-" : path,
                                is_aut ? &outfile_unmarked : &outfile_graph,
                                e->o->value[OPTION_FORCE].given};
  char why[TARGET_MESSAGE_SIZE];
  struct outfile out;
  if (target_refused_by_model(&target, &e->loaded, why))
    return loaded_fail(&e->loaded, EXIT_INVALID, "%s", why);
  if (!outfile_open(&out, target.path))
    return loaded_fail(&e->loaded, EXIT_INVALID, "%s: %s", path, strerror(errno));
  e->graph.out = out.file;
  if (!write_graph(e, format[e->o->value[OPTION_FORMAT].number])) {
    outfile_abandon(&out);
    return false;
  }
  /* main() flushes standard output and checks it for errors. */
  if (out.file != stdout && !outfile_commit(&out))
    return loaded_fail(&e->loaded, EXIT_INCONCLUSIVE, "%s: %s", path, strerror(errno));
  return true;
}

static bool open_parts(struct explore *e) {
  struct budget *budget = e->loaded.budget;
  if (!single_claim_open(&e->loaded, &e->product))
    return false;
  e->graph.ts = e->product != NULL ? e->product : e->loaded.ts;
  const struct ts_shape *shape = e->graph.ts->shape;
  struct store_config config = {.shape = shape, .budget = budget};
  bool inside = inside_open(&e->inside, e->graph.ts, budget);
  e->graph.inside = &e->inside;
  e->kind = store_by_name("full");
  e->store = e->kind->open(&config);
  if (e->store != NULL)
    e->work = e->kind->begin(e->store);
  e->hash = hash_open(shape, 0, budget);
  e->row = budget_alloc(budget, BUDGET_OTHER, ts_stride(shape) + 8u);
  bool expand = expand_open(&e->expand, e->graph.ts, budget);
  return (e->work != NULL && e->hash != NULL && e->row != NULL && expand && inside) ||
         out_of_memory(e);
}

static void close_parts(struct explore *e) {
  struct budget *budget = e->loaded.budget;
  if (e->work != NULL)
    e->kind->end(e->work);
  if (e->store != NULL)
    e->kind->close(e->store);
  if (e->hash != NULL)
    hash_close(e->hash);
  if (e->distance != NULL)
    budget_free(budget, BUDGET_OTHER, e->distance, e->n_measured * sizeof *e->distance);
  budget_free(budget, BUDGET_OTHER, e->row_hash, e->n_rows * ROW_BYTES);
  if (e->row != NULL)
    budget_free(budget, BUDGET_OTHER, e->row, ts_stride(e->graph.ts->shape) + 8u);
  if (e->inside.budget != NULL)
    inside_close(&e->inside);
  if (e->expand.budget != NULL)
    expand_close(&e->expand);
  ts_product_close(e->product);
}

int command_graph(const struct options *o) {
  struct explore e = {.o = o};
  e.limit = o->value[OPTION_MAX_STATES].number;
  if (!o->value[OPTION_MAX_STATES].given)
    e.limit = o->value[OPTION_FORMAT].number == OPTIONS_DOT ? GRAPH_READABLE : UINT64_MAX;
  e.has_depth = o->value[OPTION_DEPTH].given;
  e.is_around = o->value[OPTION_AROUND].given;
  e.depth = e.has_depth ? o->value[OPTION_DEPTH].number : GRAPH_DEFAULT_RADIUS;
  e.around = o->value[OPTION_AROUND].number;
  clock_watch_signals();
  bool ok = loaded_start(&e.loaded, o);
  /* Leave room for as many processes as Promela allows, so that the state vector never has to
   * grow. */
  e.loaded.process_slots = IR_MAX_LIVE;
  ok = ok && loaded_parse(&e.loaded, NULL, 0) && loaded_compile(&e.loaded, false);
  if (ok) {
    ok = open_parts(&e) && find_states(&e) && choose_states(&e) && mark_run(&e) &&
         write_file(&e);
    close_parts(&e);
  }
  loaded_close(&e.loaded);
  return ok ? 0 : e.loaded.status;
}
