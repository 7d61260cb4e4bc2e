/* partition.c - opens, saves and closes one partition of a parallel search.
 *
 * A partition is a search of its own. It has the options of the whole, adjusted where they
 * refer to all states. It reports no progress itself; the coordinator reads its status.
 */
#include "search/error/paths.h"
#include "search/lifecycle.h"
#include "search/migration/migration.h"
#include "search/parallel/team.h"
#include "search/polling.h"
#include "search/tree/tree.h"

#include "base/array.h"
#include "base/clock.h"
#include "base/guard.h"
#include "base/record.h"
#include "store/arrays/save.h"

/* Declares what the cycle search OWCTY (owcty.c) needs. It logs no arcs, unlike the
 * sequential engine. */
static const struct engine engine_partition = {
    .name = "partition",
    .needs = ENGINE_ORDER | ENGINE_CYCLES | ENGINE_GETS | ENGINE_ONE_MARK | ENGINE_AFTER};

static uint8_t *summary_of(const struct partition *p) {
  return p->team->summaries + p->me * team_summary_bytes(p->team);
}

static bool summarise(void *partition, const struct search_visited *visited) {
  struct partition *p = partition;
  const struct search_options *whole = p->team->whole.options;
  p->has_news |=
      whole->summary->visit(whole->visitor, summary_of(p), visited->state, visited->length);
  return true;
}

static bool may_continue(void *, const struct search_stats *) {
  return !clock_stop_requested();
}

/* The worker is the first member of its partition. */
static bool owns(const struct worker *w, const uint8_t *row, uint64_t raw) {
  const struct partition *p = (const struct partition *)(const void *)w;
  return wire_owner(p->team, row, raw) == p->me;
}

/* Only its owner can tell whether a successor is new; it then records the depth limit
 * (round.c). */
static bool has_new_state(struct worker *, const struct open *, uint32_t) {
  return false;
}

/* A state's parent may be in another partition, and all partitions begin a level together. */
static void configure_order(struct frontier_config *config) {
  config->uses_parents = false;
  config->needs_origins = false;
  config->external_levels = true;
}

/* Observes the store's answers, and logs the parents of new states for counterexamples. Returns
 * `from` if memory ran out. */
static uint32_t keep_parents(void *partition, struct rows *rows, uint32_t from, uint32_t to,
                             bool put) {
  struct partition *p = partition;
  if (!put || search_defers(&p->search))
    return to;
  return parent_log_add(&p->parent_log, rows, from, to) ? to : from;
}

static bool hand_over_links(struct worker *w, store_link_taker *take, void *context) {
  return parent_log_hand_over(&((struct partition *)(void *)w)->parent_log, take, context);
}

/* The options of the whole, with the store's sizes and the disk divided among the partitions.
 * What concerns all states, such as their limits and the cache size, is left to the
 * coordinator. */
static struct search_options options_of(struct partition *p) {
  const struct search_options *whole = p->team->whole.options;
  struct search_options options = *whole;
  const uint32_t n = p->team->transport.n;
  assert(whole->visit == NULL || whole->summary != NULL);
  options.store.size = (whole->store.size + n - 1) / n;
  options.store.migrate_after = (whole->store.migrate_after + n - 1) / n;
  options.disk.limit = whole->disk.limit > 0 ? MAX_OF(whole->disk.limit / n, 1) : 0;
  options.disk.parts = n;
  options.disk.cap = whole->disk.cap / p->team->transport.n_local;
  options.sorted = NULL;
  if (options.forget.cache_size > 0)
    options.forget.cache_size = UINT64_MAX; /* caching.c sets its share */
  options.limit.states = 0;
  options.limit.visits = 0;
  options.limit.deep.allows = NULL;
  options.parents = false;
  options.pause = (struct search_pause_options){0};
  options.progress = may_continue;
  options.stop_compiler = NULL;
  options.visit = whole->summary == NULL ? NULL : summarise;
  options.visitor = p;
  return options;
}

#define FIELD(...) RECORD_FIELD(struct partition_progress, __VA_ARGS__)
static const struct record_field progress_fields[] = {
    FIELD("taken", taken, 0),
    FIELD("level_end", level_end, 8),
    FIELD("rows", rows, 16),
    FIELD("unrefs", unrefs, 24),
    FIELD("head", head, 32),
    FIELD("tail", tail, 40),
    FIELD("shipped", shipped, 48),
    FIELD("room", capacity, 72),
    FIELD("most", max_capacity, 80),
    FIELD("rest.action", rest.action, 88),
    FIELD("rest.choice", rest.choice, 92),
    FIELD("nth", nth, 96),
    FIELD("rest_nth", rest_nth, 100),
    FIELD("sent", sent, 104),
    FIELD("is_partial", is_partial, 108),
};
#undef FIELD

/* Saves or loads the rows in transit. During a cycle check the breadth-first search has none,
 * and OWCTY's are not saved. */
static void serialize_boxes(struct partition *p, struct sink *sink) {
  const struct transport *transport = &p->team->transport;
  struct partition_progress at = p->at;
  const bool is_empty = p->team->is_sweeping;
  struct rows fired = p->fired;
  if (is_empty) {
    at.rows = 0;
    at.sent = 0;
    fired.batch.n = 0;
  }
  record_serialize(RECORD(progress_fields, 112), &at, sink);
  rows_serialize(&fired, sink);
  for (uint32_t i = 0; i < transport->n; i++) {
    struct box *box = transport_outbox(transport, p->me, i);
    uint64_t used = is_empty || !transport_is_posted(transport, p->me, i) ? 0 : box->used;
    sink_pass_count(sink, &used, transport->capacity);
    sink_pass(sink, box->data, used);
    if (sink_is_reading(sink) && used > 0)
      transport_post(transport, p->me, i, used);
  }
  if (sink_is_reading(sink)) {
    p->at = at;
    p->fired = fired;
  }
}

static bool serialize_words(struct partition *p, struct sink *sink, enum budget_purpose purpose,
                            uint64_t **words, uint64_t *capacity, uint64_t *n) {
  void *array = *words;
  const bool fine =
      array_serialize(sink, p->budget, purpose, &array, capacity, n, sizeof **words);
  *words = array;
  return fine;
}

/* Saves or loads what a partition has beyond a sequential search. */
static bool serialize_own(struct partition *p, struct sink *sink) {
  sink_section(sink, "partition");
  sink_expect(sink, p->me, "holds another partition");
  serialize_boxes(p, sink);
  waiting_serialize(p, sink);
  if (p->team->summaries != NULL)
    sink_pass(sink, summary_of(p), team_summary_bytes(p->team));
  return parent_log_serialize(&p->parent_log, sink) &&
         serialize_words(p, sink, BUDGET_OPEN, &p->unref, &p->unref_capacity, &p->n_unrefs) &&
         serialize_words(p, sink, BUDGET_OTHER, &p->targets, &p->target_capacity,
                         &p->n_targets);
}

void partition_save(struct partition *p, struct sink *sink) {
  search_save(&p->search, sink);
  serialize_own(p, sink);
}

static uint32_t arrived_rows(const struct partition *p) {
  return rows_batch_size(p->search.shape) + 1;
}

/* Padded with a cache line, because the next block may belong to another thread. */
static size_t cursor_bytes(const struct partition *p) {
  return p->team->transport.n * (sizeof *p->out + sizeof *p->in + sizeof *p->opened) +
         arrived_rows(p) * sizeof *p->arrived.encoded + 128;
}

/* Allocates the batches and the positions in the boxes. A packed state must fit in a box's row
 * after at most 24 bytes of other fields (wire.c). */
static bool open_rows(struct partition *p) {
  const struct ts_shape *shape = p->search.shape;
  const struct frontier_config config = {.shape = shape,
                                         .budget = p->budget,
                                         .truncated = p->result.truncated,
                                         .reached = p->result.reached,
                                         .endless = p->result.endless,
                                         .effort = &p->worker.stats.inner,
                                         .tick = worker_tick,
                                         .context = &p->worker};
  p->out = budget_alloc(p->budget, BUDGET_OPEN, cursor_bytes(p));
  if (p->out == NULL || !rows_open(&p->arrived, shape, p->budget, arrived_rows(p)))
    return false;
  p->in = (struct inbox *)(void *)(p->out + p->team->transport.n);
  struct codec_state *encoded = (struct codec_state *)(void *)(p->in + p->team->transport.n);
  p->arrived.encoded = p->search.codec == NULL ? NULL : encoded;
  p->opened = (uint32_t *)(void *)(encoded + arrived_rows(p));
  p->pack = p->team->is_packed ? pack_open_sparse(shape, p->budget) : NULL;
  assert(p->pack == NULL || pack_bytes(p->pack) + 24 <= wire_row_bytes(p->team));
  return (p->pack != NULL || !p->team->is_packed) &&
         frontier_rows_open(&p->fired, &config,
                            rows_batch_size(shape) + rows_max_events(shape)) &&
         waiting_open(p);
}

/* The proviso of partial order reduction is deferred until the owners of the successors have
 * answered (waiting.c).
 *
 * p->parent_log replaces the sequential search's way of rebuilding paths. */
static bool open_parts(struct partition *p) {
  const struct team *t = p->team;
  const struct search_options *whole = t->whole.options;
  struct worker *w = &p->worker;
  p->search.is_partition = true;
  p->search.witness = p->witness;
  p->search.began = t->whole.began;
  w->clock.overdue_at = t->worker.clock.overdue_at;
  w->overrides =
      (struct worker_overrides){.owns = owns,
                                .has_new_state = has_new_state,
                                .configure_order = configure_order,
                                .hand_over_links = whole->parents ? hand_over_links : NULL,
                                .defers_proviso = true};
  w->engine = t->finds_cycles ? &engine_partition : w->engine;
  if (t->whole.halves != NULL) {
    if (!search_open_halves(&p->search))
      return false;
    memcpy(p->search.halves, t->whole.halves, store_halves_bytes(p->search.shape));
  }
  if (!search_open_parts(&p->search) || !open_rows(p))
    return false;
  path_source_close(&p->search);
  if (whole->parents)
    watches_add(
        &w->watches,
        (struct watch){.events = WATCH_ANSWERED, .context = p, .answered = keep_parents});
  if (p->me != 0)
    cost_model_follow(&w->reducer.cost_model);
  if (t->keeps_nodes)
    caching_open(p);
  if (whole->summary != NULL)
    whole->summary->begin(whole->visitor, summary_of(p));
  p->at.is_partial = true; /* the root is still to be fired */
  return whole->checkpoint.resume == NULL || serialize_own(p, whole->checkpoint.resume);
}

bool partition_open(struct partition *p) {
  const struct guard_stop outer =
      guard_stop_by((struct guard_stop){.must_stop = worker_must_stop, .context = &p->worker});
  const bool fine = open_parts(p);
  guard_stop_by(outer);
  return fine;
}

/* If a checkpoint is wanted, two partitions are opened regardless, or the few of a rank. */
bool partition_is_too_late(struct team *t, uint32_t opened) {
  const bool saves = t->whole.options->checkpoint.write != NULL;
  return worker_is_overdue(&t->worker) &&
         (!saves || (opened >= 2 && t->transport.ranks == NULL));
}

bool partition_create(struct team *t, uint32_t i) {
  struct budget *budget = budget_share(t->whole.budget, t->share);
  struct partition *p =
      budget == NULL ? NULL : budget_map(budget, BUDGET_OTHER, sizeof *p, false);
  if (p == NULL) {
    budget_close(budget);
    return false;
  }
  t->partition[i - t->transport.first] = p;
  p->team = t;
  p->me = i;
  p->status = &t->status[i];
  p->budget = budget;
  p->parent_log.budget = budget;
  p->options = options_of(p);
  search_begin(&p->search, &p->worker, t->whole.ts, &p->options, budget, &p->result);
  return true;
}

void partition_close(struct partition *p) {
  if (p == NULL)
    return;
  struct budget *budget = p->budget;
  search_close_parts(&p->search);
  search_result_free(&p->result);
  rows_close(&p->fired, budget);
  rows_close(&p->arrived, budget);
  pack_close(p->pack);
  waiting_close(p);
  parent_log_free(&p->parent_log);
  budget_free(budget, BUDGET_OPEN, p->out, cursor_bytes(p));
  array_free(budget, BUDGET_OPEN, p->unref, p->unref_capacity * sizeof *p->unref);
  array_free(budget, BUDGET_OTHER, p->targets, p->target_capacity * sizeof *p->targets);
  budget_unmap(budget, BUDGET_OTHER, p, sizeof *p);
  budget_close(budget);
}
