/* swarm.c - swarm verification. See swarm.h.
 *
 * The result does not depend on timing. A *wave* is the runs that execute at the same time.
 * Among those that find an error, the one with the least work wins, and the lowest index breaks
 * ties. So a run may be abandoned as soon as its work exceeds that of a known error, and
 * whatever it did beyond that point is discarded.
 */
#include "driver/attempt/swarm.h"

#include "driver/observe/visitor.h"

#include "base/bits.h"
#include "base/capture.h"
#include "base/clock.h"
#include "base/sink.h"
#include "search/rules_traits.h"
#include "transport/pool.h"

#include <pthread.h>
#include <stdlib.h>

enum {
  MAX_SAMPLES = 64,
  PADDING = 128 /* bytes between blocks, so that they share no cache line */
};

static const uint64_t MIN_SHARE = UINT64_C(4) << 20; /* the smallest budget for a run */

/* The working state of one run. */
struct member {
  struct swarm *swarm;
  struct budget *share;
  void *block;            /* this run's private findings about a net (visitor.c), or NULL */
  struct samples_of_run { /* taken whenever the work has doubled */
    uint32_t n;
    struct {
      uint64_t work, stored;
    } at[MAX_SAMPLES];
  } samples;
};

struct swarm {
  const struct swarm_wave *wave;
  struct swarm_run *run;
  struct member *member;
  struct pool *pool;
  _Atomic uint64_t min_work; /* the least work of a run that has ended the swarm */
  atomic_bool is_stopped;    /* progress() has returned false, or a rank was interrupted */
  uint32_t n_over;           /* the runs of other ranks that are known to be over */
  double began;
  pthread_t caller;
  pthread_mutex_t lock; /* held around calls of stop_compiler() */
};

/* ---- the messages between ranks ---- */

/* What the runs of a wave know of each other. */
struct swarm_news {
  uint64_t min_work; /* the least work that has ended the swarm; else UINT64_MAX */
  uint64_t is_interrupted;
};

struct swarm_extra { /* what a run has besides its result; it holds no pointers */
  void *at;
  size_t bytes;
};

static const double WAIT_SECONDS = 1;
static const char stream_name[] = "the result of a run";

/* Tells the other runs that this one is over. */
static void swarm_announce(const struct swarm_wave *wave, struct swarm_news news) {
  struct ranks *ranks = wave->ranks;
  for (uint32_t rank = 0; rank < wave->n; rank++)
    if (rank != ranks->me)
      ranks->post(ranks, rank, RANKS_WORK, &news, sizeof news);
}

/* Adds what other runs have announced to the news, and counts them in *n_over. If it `waits`,
 * it returns only when all are over. */
static void swarm_listen(const struct swarm_wave *wave, bool waits, struct swarm_news *news,
                         uint32_t *n_over) {
  struct ranks_message message;
  while (*n_over + 1 < wave->n) {
    if (!wave->ranks->fetch(wave->ranks, RANKS_WORK, waits ? WAIT_SECONDS : 0, &message)) {
      if (waits)
        continue;
      return;
    }
    const struct swarm_news *other = message.bytes;
    news->min_work = MIN_OF(other->min_work, news->min_work);
    news->is_interrupted |= other->is_interrupted;
    ++*n_over;
    free(message.bytes);
  }
}

/* A checkpoint holds only complete results, so it lacks these members. */
static bool serialize_run(struct search_result *r, const struct ts_shape *shape,
                          struct swarm_extra samples, struct swarm_extra block,
                          struct sink *sink) {
  bool has_no_replay = r->internal_error != NULL;
  sink_pass(sink, &r->limit, sizeof r->limit);
  sink_pass(sink, &r->ended_by, sizeof r->ended_by);
  sink_pass(sink, &r->limit_fault, sizeof r->limit_fault);
  sink_pass(sink, &r->has_failed_event, sizeof r->has_failed_event);
  sink_pass(sink, &has_no_replay, sizeof has_no_replay);
  if (has_no_replay && r->internal_error == NULL)
    r->internal_error =
        r->ended_by == SEARCH_NO_LIMIT ? search_no_replay : search_replay_stopped;
  sink_pass(sink, samples.at, samples.bytes);
  sink_pass(sink, block.at, block.bytes);
  return search_result_serialize(r, shape, sink) && sink_commit(sink);
}

/* NULL if memory ran out. */
static char *write_run(const struct swarm_wave *wave, struct search_result *r,
                       struct swarm_extra samples, struct swarm_extra block, size_t *size) {
  struct capture bytes = {0};
  struct sink *sink = sink_open(wave->budget);
  bool fine = sink != NULL && capture_open(&bytes);
  if (fine) {
    sink_write_stream(sink, bytes.out, stream_name);
    fine = serialize_run(r, wave->ts->shape, samples, block, sink);
  }
  sink_close(sink);
  if (!fine)
    capture_free(&bytes);
  char *text = capture_close(&bytes);
  *size = bytes.size;
  return text;
}

static bool read_run(const struct swarm_wave *wave, const struct ranks_message *message,
                     struct search_result *r, struct swarm_extra samples,
                     struct swarm_extra block) {
  struct sink *sink = message->size == 0 ? NULL : sink_open(wave->budget);
  FILE *stream = sink == NULL ? NULL : fmemopen(message->bytes, message->size, "r");
  bool fine = stream != NULL;
  if (fine) {
    sink_read_stream(sink, stream, stream_name);
    fine = serialize_run(r, wave->ts->shape, samples, block, sink);
    fclose(stream);
  }
  sink_close(sink);
  return fine;
}

static void receive_run(const struct swarm_wave *wave, struct search_result *r,
                        struct swarm_extra samples, struct swarm_extra block) {
  struct ranks_message message;
  while (!wave->ranks->fetch(wave->ranks, RANKS_WORK, WAIT_SECONDS, &message))
    continue;
  *r = (struct search_result){.budget = wave->budget};
  bool fine = read_run(wave, &message, r, samples, block);
  free(message.bytes);
  struct search_options replaying = *wave->options;
  replaying.shortens = false;
  if (fine && r->error.kind != SEARCH_NO_ERROR && r->internal_error == NULL)
    fine = search_adopt_trail(wave->ts, &replaying, r) || r->internal_error != NULL;
  if (r->internal_error != NULL)
    r->verdict = SEARCH_INCONCLUSIVE;
  if (fine)
    return;
  search_result_free(r);
  *r = swarm_without_memory(wave);
}

/* Collective: moves a run from its rank to rank 0, which replays its trail. The result there
 * reports the memory limit if that has failed. Other ranks ignore the last arguments. The
 * ranks meet first, so that the next message for rank 0 is that of this run. */
static void swarm_collect(const struct swarm_wave *wave, uint32_t run, struct search_result *r,
                          struct swarm_extra samples, struct swarm_extra block) {
  struct ranks *ranks = wave->ranks;
  uint8_t nothing = 0;
  ranks->merge(ranks, &nothing, sizeof nothing);
  if (ranks->me == 0) {
    receive_run(wave, r, samples, block);
  } else if (ranks->me == run) {
    size_t size = 0;
    char *bytes = write_run(wave, r, samples, block, &size);
    ranks->post(ranks, 0, RANKS_WORK, bytes != NULL ? bytes : "", bytes != NULL ? size : 0);
    free(bytes);
    search_result_free(r);
  }
}

/* ---- the swarm ---- */

/* The result has an error, is exhaustive, has answered all queries, or calls for a restart with
 * more process slots. */
bool swarm_is_ended_by(const struct search_result *r) {
  return r->error.kind != SEARCH_NO_ERROR || r->guarantee == SEARCH_EXACT ||
         r->limit == SEARCH_PROCESS_SLOTS || r->limit == SEARCH_ANSWERED;
}

/* A table of fixed size may take four fifths of a run's share; the rest is for open states. */
uint32_t swarm_width(const struct search_options *options, const struct budget *budget,
                     uint32_t threads) {
  const uint64_t table = options->store.size + options->store.size / 4;
  const uint64_t fit = budget_left_nominal(budget) / MAX_OF(table, MIN_SHARE);
  threads =
      pool_fit((struct pool_threads){threads, options->parallel.stack_bytes, NULL}, budget);
  return (uint32_t)MAX_OF(1, MIN_OF(fit, threads));
}

/* ---- one run ---- */

static void listen_to_ranks(struct swarm *s, bool waits) {
  struct swarm_news news = {.min_work = atomic_load(&s->min_work)};
  swarm_listen(s->wave, waits, &news, &s->n_over);
  atomic_store(&s->min_work, news.min_work);
  if (news.is_interrupted)
    atomic_store(&s->is_stopped, true);
}

/* The pause callback: samples the state count, and abandons a run that can no longer win. */
static bool may_win(void *member, const struct search_stats *stats, uint64_t work,
                    uint64_t *due) {
  struct member *m = member;
  if (work >= *due && m->samples.n < MAX_SAMPLES) {
    m->samples.at[m->samples.n].work = work;
    m->samples.at[m->samples.n++].stored = stats->stored;
    *due = 2 * work + 1;
  }
  if (m->swarm->wave->ranks != NULL)
    listen_to_ranks(m->swarm, false);
  return work <= atomic_load(&m->swarm->min_work);
}

/* The caller's progress() is invoked only on the caller's own thread. */
static bool show_progress(void *member, const struct search_stats *stats) {
  struct swarm *s = ((struct member *)member)->swarm;
  const struct search_options *options = s->wave->options;
  if (options->progress != NULL && pthread_equal(pthread_self(), s->caller) &&
      !options->progress(options->context, stats))
    atomic_store(&s->is_stopped, true);
  return !atomic_load(&s->is_stopped) && !clock_stop_requested();
}

/* Passes on, one thread at a time, a run's request to stop the background compiler. */
static void stop_compiler(void *member) {
  struct swarm *s = ((struct member *)member)->swarm;
  pthread_mutex_lock(&s->lock);
  s->wave->options->stop_compiler(s->wave->options->context);
  pthread_mutex_unlock(&s->lock);
}

/* Records a state in the run's block. False ends the run, once the block answers every
 * query. */
static bool visit(void *member, const struct search_visited *visited) {
  const struct member *m = member;
  const struct search_options *options = m->swarm->wave->options;
  return !options->summary->visit(options->visitor, m->block, visited->state,
                                  visited->length) ||
         !visitor_is_done(options->visitor, m->block);
}

/* The first run has the order that was asked for. Reductions that depend on the order of
 * actions need the successors in firing order. */
static enum search_siblings siblings_of(const struct search_options *options, uint32_t run) {
  if (run == 0 || !rules_is_path(options->order.kind) ||
      rules_by_discovery(&options->reduce) != NULL)
    return options->order.siblings;
  return run == 1 && options->order.siblings == SEARCH_AS_FIRED ? SEARCH_REVERSED
                                                                : SEARCH_SHUFFLED;
}

/* Executes run i of the wave, and lowers min_work if its result ends the swarm. */
static void make_run(void *swarm, uint32_t i) {
  struct swarm *s = swarm;
  struct member *m = &s->member[i];
  struct search_result *result = &s->run[i].result;
  struct search_options options = *s->wave->options;
  options.seed += s->wave->first + i;
  options.order.siblings = siblings_of(&options, s->wave->first + i);
  options.pause = (struct search_pause_options){.call = may_win, .context = m};
  options.progress = show_progress;
  options.found = NULL;
  options.disk.folder = NULL;
  options.stop_compiler = options.stop_compiler == NULL ? NULL : stop_compiler;
  options.visit = m->block == NULL ? NULL : visit;
  options.context = options.visitor = m;
  options.summary = NULL;
  if (options.limit.seconds > 0) /* it may have waited for a thread */
    options.limit.seconds = search_seconds_until(s->began + options.limit.seconds);
  search_run(s->wave->ts, &options, m->share, result);
  result->budget = s->wave->budget; /* the result outlives the share, and is charged here too */
  uint64_t min_work = atomic_load(&s->min_work);
  while (swarm_is_ended_by(result) && result->work < min_work &&
         !atomic_compare_exchange_weak(&s->min_work, &min_work, result->work))
    continue;
}

/* ---- a wave ---- */

static size_t block_bytes(const struct swarm *s) {
  return s->wave->options->summary == NULL ? 0 : s->wave->options->summary->bytes + PADDING;
}

/* Gives each run its block and its share of the budget. False if memory ran out. */
static bool open_members(struct swarm *s) {
  const struct swarm_wave *wave = s->wave;
  const struct search_options *options = wave->options;
  const uint64_t own = options->parallel.own_bytes;
  uint64_t each = budget_left_nominal(wave->budget) / (wave->ranks == NULL ? wave->n : 1);
  each = own > 0 && own < each ? own : each;
  const uint64_t share = each > block_bytes(s) ? each - block_bytes(s) : 0;
  for (uint32_t i = 0; i < wave->n && block_bytes(s) > 0; i++) {
    s->member[i].block = budget_alloc(wave->budget, BUDGET_OTHER, block_bytes(s));
    if (s->member[i].block == NULL)
      return false;
    options->summary->begin(options->visitor, s->member[i].block);
  }
  for (uint32_t i = 0; i < wave->n; i++) {
    s->member[i].swarm = s;
    s->member[i].share = budget_share(wave->budget, share);
    if (s->member[i].share == NULL)
      return false;
  }
  return true;
}

static void close_members(struct swarm *s) {
  for (uint32_t i = 0; s->member != NULL && i < s->wave->n; i++) {
    budget_free(s->wave->budget, BUDGET_OTHER, s->member[i].block, block_bytes(s));
    budget_close(s->member[i].share);
  }
  budget_free(s->wave->budget, BUDGET_OTHER, s->member, s->wave->n * sizeof *s->member);
}

/* Discards run `i` if it did more work than the winner; otherwise merges its summary. */
static void finish_run(struct swarm *s, uint32_t i) {
  const struct search_options *options = s->wave->options;
  const struct member *m = &s->member[i];
  struct swarm_run *run = &s->run[i];
  const uint64_t min_work = atomic_load(&s->min_work);
  run->is_stopped = run->result.work > min_work;
  run->stored = 0;
  if (run->is_stopped) {
    search_result_free(&run->result);
    for (uint32_t k = 0; k < m->samples.n && m->samples.at[k].work <= min_work; k++)
      run->stored = m->samples.at[k].stored;
  } else if (m->block != NULL) {
    options->summary->merge(options->visitor, m->block);
  }
}

/* Rank i makes run i, and rank 0 collects them. */
static void search_on_ranks(struct swarm *s) {
  const struct swarm_wave *wave = s->wave;
  const uint32_t me = wave->ranks->me;
  if (me < wave->n) {
    const struct search_result *result = &s->run[me].result;
    make_run(s, me);
    swarm_announce(wave, (struct swarm_news){
                             .min_work = swarm_is_ended_by(result) ? result->work : UINT64_MAX,
                             .is_interrupted = result->ended_by == SEARCH_INTERRUPTED});
    listen_to_ranks(s, true);
  }
  for (uint32_t i = 1; i < wave->n; i++) {
    struct member *m = &s->member[i];
    swarm_collect(wave, i, &s->run[i].result,
                  (struct swarm_extra){&m->samples, sizeof m->samples},
                  (struct swarm_extra){m->block, block_bytes(s)});
  }
}

/* False if memory ran out. */
static bool make_runs(struct swarm *s, bool is_ready) {
  const struct swarm_wave *wave = s->wave;
  if (wave->ranks != NULL) {
    uint8_t has_failed = !is_ready;
    wave->ranks->merge(wave->ranks, &has_failed, sizeof has_failed);
    if (!is_ready || has_failed)
      return false;
    search_on_ranks(s);
    return true;
  }
  if (is_ready)
    pool_run(s->pool, make_run, s, POOL_LONG);
  return is_ready;
}

void swarm_search(const struct swarm_wave *wave, struct swarm_run *run) {
  const struct pool_threads threads = {wave->ranks == NULL ? wave->n : 1,
                                       wave->options->parallel.stack_bytes, NULL};
  struct swarm s = {.wave = wave,
                    .run = run,
                    .pool = pool_open(wave->n, threads, wave->budget),
                    .min_work = UINT64_MAX,
                    .began = clock_now(),
                    .caller = pthread_self(),
                    .lock = PTHREAD_MUTEX_INITIALIZER};
  s.member = budget_alloc(wave->budget, BUDGET_OTHER, wave->n * sizeof *s.member);
  const bool has_run =
      make_runs(&s, run != NULL && s.pool != NULL && s.member != NULL && open_members(&s));
  const bool gets_runs = run != NULL && (wave->ranks == NULL || wave->ranks->me == 0);
  for (uint32_t i = 0; i < wave->n && gets_runs; i++)
    if (has_run)
      finish_run(&s, i);
    else
      run[i] = (struct swarm_run){.result = swarm_without_memory(wave)};
  pool_close(s.pool);
  close_members(&s);
  pthread_mutex_destroy(&s.lock);
}
