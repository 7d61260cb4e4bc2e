/* search.c - opens the parts of a search, decides its verdict, and closes them.
 *
 * In between, run.c runs an engine; read explore.c first. The verdict is never stronger than
 * the guarantee of the weakest part.
 */
#include "search/error/errors.h"
#include "search/error/paths.h"
#include "search/error/trail.h"
#include "search/forget/marks.h"
#include "search/lifecycle.h"
#include "search/migration/migration.h"
#include "search/open.h"
#include "search/polling.h"
#include "search/reduce/apply.h"
#include "search/reduce/covering.h"
#include "search/save.h"
#include "search/shorten/trails.h"
#include "search/tree/tree.h"

#include "ts/describe/profile.h"
#include "ts/memory.h"
#include "ts/samples.h"

#include "base/array.h"
#include "base/clock.h"
#include "base/sink.h"

#include <assert.h>
#include <string.h>

/* The default store is generous until its tables have this part of the budget. */
enum { AMPLE_PART = 64 };

static uint64_t ample_bytes(const struct search *s) {
  const struct search_options *o = s->options;
  if (!(o->store.migrates || o->store.encodes) || o->forget.kind != NULL)
    return 0;
  return budget_limit(s->budget) / AMPLE_PART /
         (o->parallel.partitions > 0 ? o->parallel.partitions : 1);
}

/* Opens the store that the search starts or resumes with. Its `store_bits` per state have one
 * user: the engine, the queue proviso or the forgetting method. */
static bool open_store(struct search *s) {
  const struct search_options *options = s->options;
  struct store_config config = {.parameter = options->store.parameter,
                                .size = options->store.size,
                                .hash_bits = options->store.hash_bits,
                                .rebuild = options->store.rebuild};
  if (options->checkpoint.resume != NULL)
    config = s->store_config;
  else
    s->store_has_marks =
        !(s->store_kind->has & STORE_IDS) && search_wants_marks(s, s->store_kind);
  s->store_bits = s->store_kind->has & STORE_KEEPS_BITS ? s->worker->engine->bits : 0;
  if (s->store_has_marks)
    s->store_bits = PROVISO_MARK_BITS;
  if (options->forget.kind != NULL) {
    if (options->checkpoint.resume == NULL)
      s->marks_candidates = marks_are_useful(options, s->store_kind);
    s->store_bits =
        options->forget.kind->bits(s->shape, options) + (s->marks_candidates ? MARKS_BITS : 0u);
    config.recycles = true;
    s->store_kind = tree_store_kind(s->store_kind);
  }
  config.ample = ample_bytes(s);
  config.codec = s->codec;
  config.shares_codec = s->is_partition;
  s->worker->stats.memory.is_sorted = search_defers(s);
  s->store_config = config;
  return search_open_store(s->worker, s->store_kind, &config, &s->store, &s->worker->store);
}

/* The default store encodes wide states, unless states are removed from it. False if memory ran
 * out. */
static bool open_codec(struct search *s) {
  const struct search_store_options *store = &s->options->store;
  if (!(store->migrates || store->encodes) || s->options->forget.kind != NULL ||
      !codec_is_useful(s->shape))
    return true;
  s->codec = codec_open(s->shape, s->budget);
  return s->codec != NULL;
}

/* The watch that passes new states to options->visit. */
static uint32_t visit(void *context, struct rows *rows, uint32_t from, uint32_t to, bool put) {
  const struct worker *w = context;
  const struct search_options *options = w->search->options;
  /* with --forget, numbers are nodes of the tree of open states, which are reused */
  bool tree = w->search->tree != NULL;
  for (uint32_t i = from; i < to && put && !w->search->stop; i++) {
    const struct ts_edge *edge = &rows->batch.edge[i];
    uint64_t pred = tree || rows->pred[i] == OPEN_UNKNOWN ? STORE_NONE : rows->pred[i];
    const struct search_visited visited = {rows_at(rows, i), edge->length, edge->event, pred};
    if (rows->answer[i] != STORE_OLD && !options->visit(options->visitor, &visited))
      search_limit(w->search, SEARCH_ANSWERED);
  }
  return to;
}

/* Each row that has been fired must soon be stored, and stay. */
static bool may_cover(const struct worker *w) {
  const struct search_options *o = w->search->options;
  return o->reduce.covering.compare != NULL && o->engine == NULL &&
         o->order.kind == frontier_by_name("bfs") && o->parallel.partitions == 0 &&
         o->forget.kind == NULL && o->reduce.check == NULL && w->reducer.secondary == NULL &&
         (o->reduce.kind == NULL || w->reducer.uses_por);
}

bool search_open_parts(struct search *s) {
  struct worker *w = s->worker;
  const struct engine *engine = w->engine;
  struct sink *resume = s->options->checkpoint.resume;
  if (!search_open_notes(s->result, s->shape) || !search_open_halves(s) || !open_codec(s) ||
      (resume != NULL && !search_serialize_head(s, resume)))
    return false;
  s->hash = hash_open(s->shape, s->options->seed, s->budget);
  if (s->hash == NULL || !open_store(s) || !worker_open_walk(w) || !tree_open(w, worker_tick))
    return false;
  if (s->options->reduce.kind != NULL &&
      !reducer_open(&w->reducer, s->shape, s->options, s->budget))
    return false;
  if (may_cover(w)) /* without the memory, the search only stores more states */
    w->reducer.covering = covering_open(&s->options->reduce.covering, s->shape, s->budget);
  w->stats.por.is_used = w->reducer.uses_por;
  if (s->options->reduce.is_audited || s->resumes_samples) {
    s->result->samples = samples_open(s->shape, s->budget);
    w->samples = s->result->samples;
  }
  assert((search_n_pairs(s) == 0 && ts_assumed_fairness(s->shape) == NULL) ||
         !(engine->needs & ENGINE_CYCLES) || (engine->needs & ENGINE_FAIR));
  assert(!(engine->needs & ENGINE_CYCLES) || (engine->needs & ENGINE_RENAMES) ||
         !search_renames_goals(s));
  if (engine->open != NULL && !engine->open(w))
    return false;
  if ((engine->needs & ENGINE_ORDER) && !worker_open_order(w, false))
    return false;
  if (!path_source_open(s) || !search_open_migration(s))
    return false;
  if (s->options->visit != NULL)
    watches_add(&w->watches,
                (struct watch){.events = WATCH_ANSWERED, .context = w, .answered = visit});
  if (s->options->watch != NULL)
    watches_add(&w->watches, *s->options->watch);
  return resume == NULL || ((!s->migration.is_running || search_reopen_migration(s)) &&
                            search_serialize(s, resume));
}

/* Engines allow this to be called twice. */
static void close_engine(struct worker *w) {
  if (w->engine->close != NULL)
    w->engine->close(w);
}

static void close_store(struct search *s) {
  if (s->store != NULL) {
    s->store_kind->end(s->worker->store);
    s->store_kind->close(s->store);
  }
  s->store = NULL;
}

void search_close_parts(struct search *s) {
  struct worker *w = s->worker;
  worker_close_order(w);
  close_engine(w);
  worker_close_walk(w);
  search_close_migration(s);
  rows_close(&s->resolved, s->budget);
  path_source_close(s);
  parents_free(&s->parents);
  reducer_close(&w->reducer, s->budget);
  tree_close(s);
  close_store(s);
  codec_close(s->codec);
  budget_free(s->budget, BUDGET_OTHER, s->halves, store_halves_bytes(s->shape));
  if (s->hash != NULL)
    hash_close(s->hash);
}

#ifndef NDEBUG
/* Asserts the invariants of the statistics, the store and the tree. */
static void check_sums(const struct search *s) {
  const struct worker *w = s->worker;
  const struct search_stats *f = &s->result->stats;
  const char *broken = NULL;
  if (s->result->limit == SEARCH_NO_LIMIT && !search_is_decided(s)) {
    assert(w->found + f->matched == f->events - w->lost + s->shape->n_initial);
    assert(w->found == f->stored + f->forgetting.states + f->por.revisits);
    assert(f->visited == w->found - f->forgetting.dropped);
  }
  if (s->store != NULL)
    broken = s->store_kind->check(w->store);
  if (broken == NULL && s->result->limit == SEARCH_NO_LIMIT && !s->holds_error_node)
    broken = tree_check(s);
  assert(broken == NULL);
}
#endif

/* Only a complete search with an exact store verifies. */
static void judge(struct search *s) {
  struct search_result *result = s->result;
  if (result->limit != SEARCH_NO_LIMIT)
    result->guarantee = SEARCH_PARTIAL;
  else
    result->guarantee = s->store_kind->has & STORE_EXACT ? SEARCH_EXACT : SEARCH_PROBABLE;
  if (result->internal_error != NULL || result->doubt != TS_DOUBT_NONE)
    result->verdict = SEARCH_INCONCLUSIVE;
  else if (result->error.kind != SEARCH_NO_ERROR)
    result->verdict = SEARCH_VIOLATED;
  else if (result->guarantee == SEARCH_EXACT)
    result->verdict = SEARCH_VERIFIED;
  else
    result->verdict = SEARCH_INCONCLUSIVE;
}

/* An error whose path is lost cannot be replayed, which leaves the verdict open. */
static void note_disk(struct search *s) {
  struct search_result *result = s->result;
  result->disk = s->disk;
  if (!s->disk.has_lost_data && !s->has_lost_links)
    return;
  search_limit(s, SEARCH_MEMORY);
  if (result->error.kind != SEARCH_NO_ERROR && !result->is_replayed &&
      (s->has_lost_links || result->internal_error != NULL))
    result->internal_error = s->disk.error != 0 || result->ended_by == SEARCH_MEMORY
                                 ? search_path_lost
                                 : search_replay_stopped;
}

/* A cache fills the memory, and its paths may be very long. Only one source of paths needs the
 * store. */
static void confirm_trail(struct search *s) {
  search_confirm_trail(s);
  if (!s->result->lacks_trail_memory || s->path_source.kind == PATH_FROM_STORE)
    return;
  close_engine(s->worker);
  close_store(s);
  budget_trim();
  search_confirm_trail(s);
}

/* `kept_known` takes a complete search that never evicted states for lack of memory (`caches`).
 */
void search_conclude(struct search *s) {
  struct search_result *result = s->result;
  struct worker *w = s->worker;
  search_report(s);
  note_disk(s);
  result->stats.forgetting.kept_known &= result->limit == SEARCH_NO_LIMIT &&
                                         result->stats.open == 0 &&
                                         !result->stats.forgetting.caches;
  result->has_failed_event = w->lost > 0;
  result->store = s->store_kind;
  if (!result->migration_failed)
    result->next_kind = result->limit == SEARCH_MEMORY ? s->migration.next : NULL;
#ifndef NDEBUG
  check_sums(s);
#endif
  if (!s->options->keep_going && result->stats.errors > 1)
    result->stats.errors = 1;
  if (w->frontier != NULL && (w->order->traits & FRONTIER_LEVELS))
    result->stats.level.width = w->order->widths(w->frontier, &result->level_bytes);
  worker_close_order(w); /* the trail may need its memory */
  const bool may_have_loops = result->stats.por.revisits > 0;
  const bool shortens = (s->options->shortens || may_have_loops) &&
                        result->error.trail.n_cycle == 0 && ts_external(s->ts) == NULL;
  if (shortens)
    confirm_trail(s);
  if (result->error.trail.n_cycle > 0 ||
      (shortens && result->error.trail.initial != TS_NONE && result->internal_error == NULL)) {
    close_engine(w);
    close_store(s);
    search_shorten_trail(s);
  }
  if (result->internal_error == NULL)
    confirm_trail(s);
  note_disk(s); /* the trail was read from it */
  judge(s);
}

/* Discards the parts of a checkpoint that was not loaded completely, so that nothing reads
 * them. */
static void drop_loaded(struct search *s) {
  struct worker *w = s->worker;
  struct search_result *result = s->result;
  worker_close_order(w);
  close_store(s);
  if (result->error.trail.event != NULL)
    budget_free(s->budget, BUDGET_OTHER, result->error.trail.event, result->trail_bytes);
  s->kept_trail = NULL;
  result->trail_bytes = 0;
  result->error = (struct search_error){.index = TS_NONE, .trail = {.initial = TS_NONE}};
  result->n_migrations = 0;
}

void search_give_up(struct search *s) {
  const struct sink *resume = s->options->checkpoint.resume;
  if (resume != NULL)
    drop_loaded(s);
  const enum search_limit reached = search_reached_limit(s);
  if (resume != NULL && !sink_is_ok(resume) && !sink_is_stopped(resume))
    search_limit(s, SEARCH_UNREADABLE);
  else
    search_limit(s, reached != SEARCH_NO_LIMIT ? reached : SEARCH_MEMORY);
}

void search_begin(struct search *s, struct worker *w, const struct ts *ts,
                  const struct search_options *options, struct budget *budget,
                  struct search_result *result) {
  *result = (struct search_result){.budget = budget,
                                   .n_statements = ts_notes(ts->shape)->n_statements};
  result->error.index = TS_NONE;
  result->error.trail.initial = TS_NONE;
  result->next_trail = options->trails.of_errors;
  *s = (struct search){.ts = ts,
                       .shape = ts->shape,
                       .options = options,
                       .budget = budget,
                       .result = result,
                       .store_kind = options->store.kind,
                       .worker = w,
                       .max_depth = options->limit.depth,
                       .watched = options->observer == NULL ? 0 : options->observer->watched,
                       .requests = options->trails.write == NULL ? NULL : ts_trail_requests(ts),
                       .began = clock_now()};
  *w = (struct worker){.search = s,
                       .order = options->order.kind,
                       .engine = options->engine == NULL ? engines[0] : options->engine};
  w->stats.forgetting.is_used = options->forget.kind != NULL;
  w->next_sample = options->profile == NULL ? UINT64_MAX : 0;
  w->sampled = options->profile == NULL ? 0 : profile_states(options->profile);
  parents_init(&s->parents, budget);
  search_set_own_usage(s, (struct search_usage){0});
  worker_begin_clock(w);
}

/* The caller has put the trail together from several searches. Only the parts that a replay
 * needs are opened. */
bool search_adopt_trail(const struct ts *ts, const struct search_options *options,
                        struct search_result *result) {
  struct search s;
  struct worker w;
  struct search_result unused;
  search_begin(&s, &w, ts, options, result->budget, &unused);
  s.result = result;
  s.hash = hash_open(s.shape, options->seed, s.budget);
  const bool is_open = s.hash != NULL && worker_open_walk(&w);
  if (is_open)
    search_confirm_trail(&s);
  if (is_open && options->shortens && result->internal_error == NULL) {
    search_shorten_trail(&s);
    search_confirm_trail(&s);
  }
  search_close_parts(&s);
  return is_open && result->internal_error == NULL;
}

static void *duplicate(struct budget *budget, const void *from, size_t bytes, bool *fine) {
  void *to = from == NULL ? NULL : budget_alloc(budget, BUDGET_OTHER, bytes);
  *fine &= from == NULL || to != NULL;
  return to == NULL ? NULL : memcpy(to, from, bytes);
}

bool search_result_copy(struct search_result *to, const struct search_result *from) {
  bool fine = true;
  assert(from->error.trail.event == NULL);
  *to = *from;
  to->stats.level.width = NULL;
  to->stats.level.known = false;
  to->level_bytes = 0;
  to->samples = NULL;
  to->truncated = duplicate(to->budget, from->truncated, from->truncated_bytes, &fine);
  to->truncated_bytes = to->truncated == NULL ? 0 : from->truncated_bytes;
  to->reached = duplicate(to->budget, from->reached, from->n_statements, &fine);
  to->endless = duplicate(to->budget, from->endless, from->n_statements, &fine);
  return fine;
}

bool search_needs_full_store(const struct search_result *r, const struct ts_shape *shape) {
  return (r->limit == SEARCH_MEMORY || r->limit == SEARCH_TREE ||
          r->limit == SEARCH_REVISITS) &&
         r->stats.forgetting.is_used && (r->store->has & STORE_PAIRS) &&
         r->stats.memory.store.vector_bytes > r->stats.memory.open &&
         r->stats.memory.store.vector_bytes > r->stats.stored * shape->max_bytes;
}

void search_result_trim(struct search_result *result) {
  samples_close(result->samples, result->budget);
  result->samples = NULL;
  array_free(result->budget, BUDGET_OPEN, (uint64_t *)(uintptr_t)result->stats.level.width,
             result->level_bytes);
  result->stats.level.width = NULL;
  result->level_bytes = 0;
}

void search_result_free(struct search_result *result) {
  struct budget *budget = result->budget;
  budget_free(budget, BUDGET_OTHER, result->truncated, result->truncated_bytes);
  search_result_trim(result);
  budget_free(budget, BUDGET_OTHER, result->error.trail.event, result->trail_bytes);
  if (result->reached != NULL)
    budget_free(budget, BUDGET_OTHER, result->reached, result->n_statements);
  if (result->endless != NULL)
    budget_free(budget, BUDGET_OTHER, result->endless, result->n_statements);
  result->truncated = NULL;
  result->reached = NULL;
  result->endless = NULL;
  result->error.trail = (struct search_trail){.initial = TS_NONE};
}
