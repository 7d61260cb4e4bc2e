/* team.c - runs a job in all partitions, sums their statuses, and keeps their codecs equal.
 *
 * Limits, progress, pauses and checkpoints belong to team.whole, whose worker handles them with
 * the same code as a sequential search. A process puts what it finds into the status of its
 * first partition, so that it takes effect only when all ranks have seen it.
 */
#include "search/parallel/team.h"

#include "search/migration/migration.h"
#include "search/parallel/pace.h"
#include "search/polling.h"
#include "search/save.h"
#include "search/tree/tree.h"

#include "base/clock.h"
#include "base/guard.h"
#include "ts/memory.h"

#include <string.h>

static const double STATS_SECONDS = 0.1;

/* ---- equal codecs ---- */

/* Keeps the codecs of all partitions equal.
 *
 * The partition that computes a successor encodes it, and the partition that owns it stores
 * those bytes. So all need the same codec, which changes only here, between two rounds. A state
 * that it does not cover is sent in full and observed by its sender. The codecs are then
 * extended before its owner reads it.
 */

/* Lets a partition's codec observe its latest states. The scratch row is free between rounds.
 */
static void observe_stored(struct partition *p) {
  const struct search *s = &p->search;
  const uint64_t end = p->worker.stats.stored;
  const uint64_t n = MIN_OF(end / 2, CODEC_SAMPLE / p->team->transport.n + 1);
  uint8_t *row = rows_at(&p->arrived, 0);
  for (uint64_t id = end - n; id < end && (s->store_kind->has & STORE_ENCODES); id++)
    codec_observe(s->codec, row, s->store_kind->get(p->worker.store, id, row));
}

/* Extends every codec for what any of them has observed. */
static void extend_all(struct team *t) {
  size_t words;
  uint64_t *all = codec_observations(t->partition[0]->search.codec, &words);
  for (uint32_t i = 1; i < t->transport.n_local; i++) {
    const uint64_t *own = codec_observations(t->partition[i]->search.codec, &words);
    for (size_t k = 0; k < words; k++)
      all[k] |= own[k];
  }
  transport_merge(&t->transport, all, words * sizeof *all);
  for (uint32_t i = t->transport.n_local; i-- > 0;) {
    struct partition *p = t->partition[i];
    memmove(codec_observations(p->search.codec, &words), all, words * sizeof *all);
    codec_extend(p->search.codec);
    p->has_uncovered = false;
  }
}

/* Collective, after a round: starts, extends or abandons the codecs of all partitions. */
static void codecs_update(struct team *t) {
  const struct codec *codec = t->partition[0]->search.codec;
  if (codec == NULL || t->stop)
    return;
  const bool starts = codec_phase(codec) == CODEC_LEARNING && t->sum.stored >= 2 * CODEC_SAMPLE;
  if (t->sum.flags & STATUS_ABANDONED) {
    for (uint32_t i = 0; i < t->transport.n_local; i++)
      codec_abandon(t->partition[i]->search.codec);
  } else if (starts || (t->sum.flags & STATUS_UNCOVERED)) {
    for (uint32_t i = 0; i < t->transport.n_local && starts; i++)
      observe_stored(t->partition[i]);
    extend_all(t);
  }
}

/* ---- the team ---- */

/* Fills in the status of a partition after a job. */
static void describe(struct partition *p) {
  const struct worker *w = &p->worker;
  struct status *s = p->status;
  s->found = w->found;
  s->stored = w->stats.stored;
  s->visited = w->stats.visited;
  s->events = w->stats.events;
  s->work = w->clock.work;
  s->steps = w->stats.inner.steps;
  s->iterations = w->stats.inner.iterations;
  s->level_end = p->at.level_end;
  s->left = p->at.level_end - p->at.taken;
  s->busy = p->at.is_partial + (p->at.tail - p->at.head) + p->fired.batch.n;
  s->rows = p->at.rows;
  s->pending = search_pending(&p->search);
  s->is_sorted = search_defers(&p->search);
  s->is_migrating = search_is_migrating(&p->search);
  s->error = p->result.error.kind == SEARCH_NO_ERROR ? 0 : 1 + p->search.found.length;
  s->refuted = p->team->whole.watched & ~p->search.watched;
  s->limit = (uint8_t)p->result.limit;
  s->ended_by = (uint8_t)p->result.ended_by;
  s->limit_fault = p->result.limit_fault;
  s->ending = (uint8_t)w->clock.ending;
  s->flags = (p->search.stop ? STATUS_STOP : 0) | (p->at.is_partial ? STATUS_PARTIAL : 0) |
             (p->has_news ? STATUS_NEWS : 0) | (p->has_uncovered ? STATUS_UNCOVERED : 0);
  if (p->search.codec != NULL && codec_phase(p->search.codec) == CODEC_ABANDONED)
    s->flags |= STATUS_ABANDONED;
  s->is_short = p->options.checkpoint.write != NULL && search_is_short_of_memory(&p->search);
  s->n_migrations = (uint8_t)p->result.n_migrations;
  s->store = s->n_migrations == 0 ? 0 : (uint8_t)store_position(p->search.store_kind);
  for (uint32_t g = 0; g < POR_STRATEGIES; g++)
    s->stopped |= (uint8_t)(w->reducer.cost_model.strategy[g].stopped << g);
  if (p->team->keeps_nodes) {
    s->nodes = tree_nodes(&p->search)->n;
    s->unrefs = p->n_unrefs + p->at.unrefs;
    s->flags |= budget_left(p->budget) < budget_limit(p->budget) / 2 ? STATUS_TIGHT : 0;
  }
}

struct task {
  struct team *team;
  team_job *job;
};

/* Runs the job in local partition i. guard_stop_by() lets this partition's limits end a long
 * call in this thread. */
static void run_task(void *context, uint32_t i) {
  const struct task *task = context;
  struct partition *p = task->team->partition[i];
  const struct guard_stop outer =
      guard_stop_by((struct guard_stop){.must_stop = worker_must_stop, .context = &p->worker});
  memset(p->status, 0, offsetof(struct status, padding));
  if (task->job != NULL)
    task->job(p);
  describe(p);
  guard_stop_by(outer);
}

/* Adds a partition's status to the sum. Of the errors, the shortest is kept. */
static void add(struct status *sum, const struct status *s) {
  sum->found += s->found;
  sum->stored += s->stored;
  sum->visited += s->visited;
  sum->events += s->events;
  sum->work += s->work;
  sum->steps += s->steps;
  sum->iterations += s->iterations;
  sum->level_end += s->level_end;
  sum->left += s->left;
  sum->busy += s->busy;
  sum->rows += s->rows;
  sum->crossed += s->crossed;
  sum->bytes += s->bytes;
  sum->load += s->load;
  sum->expanded += s->expanded;
  sum->nodes += s->nodes;
  sum->unrefs += s->unrefs;
  sum->pending += s->pending;
  sum->count += s->count;
  if (s->error != 0 && (sum->error == 0 || s->error < sum->error))
    sum->error = s->error;
  sum->ending = sum->ending != SEARCH_NO_LIMIT ? sum->ending : s->ending;
  sum->refuted |= s->refuted;
  sum->flags |= s->flags;
  sum->stopped |= s->stopped;
  sum->host_bytes += s->host_bytes;
  sum->is_short |= s->is_short;
  sum->is_tied |= s->is_tied;
  sum->is_sorted |= s->is_sorted;
  sum->is_migrating |= s->is_migrating;
  if (s->n_migrations > sum->n_migrations && !s->is_sorted) {
    sum->n_migrations = s->n_migrations;
    sum->store = s->store;
  }
}

static void add_migration(struct team *t, const struct store_kind *to) {
  struct search_result *result = t->whole.result;
  result->migration[result->n_migrations++] =
      (struct search_migration){to, t->sum.stored, clock_now() - t->whole.began};
}

/* The whole counts as migrated to another store as soon as any partition has. Some may come to
 * `sorted` by fewer migrations than others. */
static void note_migrations(struct team *t) {
  const struct search_options *o = t->whole.options;
  const struct search_result *result = t->whole.result;
  const uint32_t n = result->n_migrations;
  t->worker.stats.memory.is_sorted = t->sum.is_sorted;
  if (store_defers(n > 0 ? result->migration[n - 1].to : o->store.kind))
    return;
  while (result->n_migrations < t->sum.n_migrations)
    add_migration(t, store_kinds[t->sum.store]);
  if (!t->sum.is_sorted)
    return;
  add_migration(t, store_by_name("sorted"));
  if (o->sorted != NULL && !t->stop)
    o->sorted(o->context, o, t->sum.stored);
}

/* Updates the running statistics of the whole. `critical` is the load of the busiest partition
 * in this round. */
static void update_stats(struct team *t, uint64_t critical) {
  const struct status *sum = &t->sum;
  struct search_stats *f = &t->worker.stats;
  t->at.stats.crossed += sum->crossed;
  t->at.stats.bytes += sum->bytes;
  t->at.stats.work += sum->load;
  t->at.stats.critical += critical;
  /* The number of open states peaks between the two halves of a round. */
  t->at.peak_open = MAX_OF(t->at.peak_open, sum->found - sum->visited + sum->expanded);
  f->stored = sum->stored;
  f->visited = sum->visited;
  f->events = sum->events;
  f->inner.steps = sum->steps;
  f->inner.iterations = sum->iterations;
  f->open = sum->found - sum->level_end + sum->left;
  f->depth = t->at.levels - (t->at.levels > 0 ? 1 : 0);
  t->at.peak_stored = MAX_OF(t->at.peak_stored, sum->stored);
  t->at.peak_nodes = MAX_OF(t->at.peak_nodes, sum->nodes);
  t->worker.clock.work = sum->work / search_lanes(&t->whole.options->parallel);
  note_migrations(t);
}

/* Completes the statuses of this rank, and zeroes the others, since transport_merge() is a
 * bitwise OR. A pointer must not reach another rank, so that ends the search at once. */
static void describe_rank(struct team *t) {
  const struct transport *transport = &t->transport;
  const struct ranks *ranks = transport->ranks;
  const struct ts_memory *memory = t->whole.ts->memory;
  struct status *own = &t->status[transport->first];
  if (ranks->me > 0 && ranks->member[ranks->me].host == ranks->member[0].host)
    own->host_bytes = budget_used_all(t->whole.budget);
  own->is_tied =
      ranks->n > 1 && memory != NULL && (memory->has_addresses || memory->has_changed);
  for (uint32_t i = 0; i < transport->n; i++)
    if (!transport_is_local(transport, i))
      t->status[i] = (struct status){0};
    else if (t->status[i].limit == SEARCH_MEMORY && t->whole.result->limit != SEARCH_MEMORY)
      t->whole.result->lacks_memory_here = true;
}

/* So the caller, which shares the budget, sees how much the host has left. */
static void charge_host(struct team *t) {
  struct budget *budget = t->whole.budget;
  budget_return(budget, BUDGET_OTHER, t->host_bytes);
  t->host_bytes = MIN_OF(t->sum.host_bytes, budget_left(budget));
  if (!budget_claim(budget, BUDGET_OTHER, t->host_bytes))
    t->host_bytes = 0;
}

/* Collective: gathers and sums the statuses, and applies the limits that they report. */
static void tally(struct team *t) {
  const struct transport *transport = &t->transport;
  struct status *own = &t->status[transport->first];
  uint64_t critical = 0;
  own->limit = own->limit != SEARCH_NO_LIMIT ? own->limit : (uint8_t)t->whole.result->limit;
  if (own->ended_by == SEARCH_NO_LIMIT)
    own->ended_by = (uint8_t)t->whole.result->ended_by;
  own->flags |= t->whole.stop ? STATUS_STOP : 0;
  if (transport->ranks != NULL)
    describe_rank(t);
  transport_merge(transport, t->status, transport->n * sizeof *t->status);
  t->sum = (struct status){0};
  for (uint32_t i = 0; i < transport->n; i++) {
    add(&t->sum, &t->status[i]);
    critical = MAX_OF(critical, t->status[i].load);
    if (t->status[i].limit == SEARCH_STEP_LIMIT && t->whole.result->limit == SEARCH_NO_LIMIT)
      t->whole.result->limit_fault = t->status[i].limit_fault;
    if (t->status[i].limit != SEARCH_NO_LIMIT)
      search_limit(&t->whole, (enum search_limit)t->status[i].limit);
    if (t->status[i].ended_by != SEARCH_NO_LIMIT)
      search_limit(&t->whole, (enum search_limit)t->status[i].ended_by);
  }
  t->whole.result->is_tied = t->sum.is_tied != 0;
  if (t->sum.is_tied)
    search_limit(&t->whole, SEARCH_ABANDONED);
  t->whole.stop = (t->sum.flags & STATUS_STOP) != 0 || t->sum.is_tied;
  t->stop = t->whole.stop;
  if (t->whole.options->parallel.own_bytes > 0)
    charge_host(t);
  update_stats(t, critical);
}

void team_each(struct team *t, team_job *job, uint64_t work) {
  pool_run(t->transport.pool, run_task, &(struct task){t, job}, work);
  tally(t);
}

/* The C compiler may still be compiling the model in the background. The partitions' shares do
 * not account for its memory, and any store may double. If that would not fit, this waits for
 * the compiler or stops it. */
static void await_memory(struct team *t) {
  const struct budget *budget = t->whole.budget;
  search_await_memory(&t->whole, budget_used(budget, BUDGET_STORE) + budget_limit(budget) / 16);
}

/* Chooses how the `tree` store splits states, for all partitions that do not use it yet. */
static bool choose_halves(struct team *t) {
  const struct store_kind *pairs = store_by_name("tree");
  struct store *store;
  struct store_work *work;
  if (!search_open_store(&t->worker, pairs, &(struct store_config){0}, &store, &work))
    return false;
  pairs->end(work);
  pairs->close(store);
  t->whole.halves->is_fixed = true;
  for (uint32_t i = 0; i < t->transport.n_local; i++)
    if (t->partition[i] != NULL && t->partition[i]->result.n_migrations == 0)
      memcpy(t->partition[i]->search.halves, t->whole.halves,
             store_halves_bytes(t->whole.shape));
  return true;
}

/* The split needs a sample, which is slow before the system compiler has finished, and most
 * searches never migrate. In a large budget it therefore waits until the stores have taken a
 * part that still leaves the memory for a good sample. */
enum { HALVES_BUDGET = 512 << 20, HALVES_PART = 8 };

bool team_open_halves(struct team *t) {
  const struct search_options *o = t->whole.options;
  const bool may_wait = !(t->whole.store_kind->has & STORE_PAIRS) &&
                        o->store.migrate_after == 0 && o->checkpoint.write == NULL &&
                        t->transport.ranks == NULL &&
                        budget_limit(t->whole.budget) >= HALVES_BUDGET;
  return search_open_halves(&t->whole) &&
         (t->whole.halves == NULL || may_wait || choose_halves(t));
}

/* If this comes too late or fails, each partition chooses its own split. */
static void choose_halves_if_due(struct team *t) {
  struct search *s = &t->whole;
  if (s->halves == NULL || s->halves->is_fixed ||
      budget_used(s->budget, BUDGET_STORE) < budget_limit(s->budget) / HALVES_PART)
    return;
  (void)choose_halves(t);
  s->halves->is_fixed = true;
}

/* Tells the other ranks of a checkpoint that is due, or a limit that waits for one. */
static void flag_checkpoint(struct team *t) {
  const struct worker *w = &t->worker;
  struct status *own = &t->status[t->transport.first];
  own->flags |= worker_checkpoint_is_due(w) ? STATUS_SAVE : 0;
  own->ending = own->ending != SEARCH_NO_LIMIT ? own->ending : (uint8_t)w->clock.ending;
}

/* Polls the limits, runs pauses, and flags statistics and checkpoints that are due. */
static void housekeeping(struct team *t) {
  struct worker *w = &t->worker;
  struct status *own = &t->status[t->transport.first];
  const bool is_time =
      w->clock.work >= w->clock.next || t->at.stats.rounds % 64 == 0 || t->sum.pending > 0;
  if (is_time) {
    /* A round may have expanded a whole level, whose successors have yet to arrive. */
    w->stats.open = MAX_OF(w->stats.open, t->sum.expanded);
    worker_check_limits(w);
    await_memory(t);
    choose_halves_if_due(t);
  }
  if (is_time || w->clock.work >= w->clock.due)
    worker_pause(w);
  if (t->whole.options->progress != NULL && w->clock.checked >= t->next_stats)
    own->flags |= STATUS_STATS;
  flag_checkpoint(t);
}

void team_check_ties(struct team *t) {
  const struct transport *transport = &t->transport;
  if (transport->ranks == NULL || transport->ranks->n == 1 || t->whole.ts->memory == NULL ||
      transport_all(transport, !ts_memory_has_changed(t->whole.ts)))
    return;
  search_limit(&t->whole, SEARCH_ABANDONED);
  t->stop = true;
  t->whole.result->is_tied = true;
}

/* A checkpoint is also written if a limit is ending the search, but never while a state is
 * partly expanded. */
void team_save_if_due(struct team *t) {
  const struct status *sum = &t->sum;
  const bool is_due = (sum->flags & STATUS_SAVE) || sum->ending != SEARCH_NO_LIMIT ||
                      (sum->is_short && worker_has_outgrown_checkpoint(&t->worker));
  if (!is_due || t->stop || team_is_decided(t) || (sum->flags & STATUS_PARTIAL))
    return;
  team_check_ties(t);
  if (t->stop)
    return;
  t->worker.clock.ending = (enum search_limit)sum->ending;
  worker_write_checkpoint(&t->worker);
  t->whole.stop = !transport_all(&t->transport, !t->whole.stop);
  t->stop = t->whole.stop;
  if (t->stop)
    search_limit(&t->whole, SEARCH_INTERRUPTED);
}

static void advance_migration(struct partition *p) {
  if (p->team->stop)
    search_limit(&p->search, p->team->whole.result->ended_by);
  search_advance_migration(&p->search);
}

/* A limit that already waits for the checkpoint is not polled, so that it cannot end the search
 * without one. */
void team_migrate(struct team *t) {
  while (t->sum.is_migrating && !(t->sum.flags & STATUS_PARTIAL) && !team_is_decided(t)) {
    pool_run(t->transport.pool, run_task, &(struct task){t, advance_migration}, POOL_LONG);
    if (t->worker.clock.ending == SEARCH_NO_LIMIT)
      worker_check_limits(&t->worker);
    flag_checkpoint(t);
    tally(t);
    if (t->sum.is_migrating)
      team_save_if_due(t);
  }
}

/* Abandons a search that a sequential one would outrun, if the options allow that. */
static void check_pace(struct team *t) {
  const struct search_parallel_options *parallel = &t->whole.options->parallel;
  const uint64_t patience = parallel->patience;
  const struct pace pace = {.lanes = search_lanes(parallel),
                            .latency = parallel->latency,
                            .finds_cycles = t->finds_cycles,
                            .rounds = t->at.stats.rounds,
                            .work = t->sum.work,
                            .explored = t->sum.visited + t->sum.events};
  if (patience == 0 || t->sum.is_sorted || t->stop || t->sum.error != 0 ||
      t->sum.ending != SEARCH_NO_LIMIT || !pace_is_slow(&pace, patience))
    return;
  search_limit(&t->whole, SEARCH_ABANDONED);
  t->stop = true;
  t->whole.result->is_slow = true;
}

void team_round(struct team *t, team_job *job, uint64_t work) {
  pool_run(t->transport.pool, run_task, &(struct task){t, job}, work);
  t->at.stats.rounds++;
  housekeeping(t);
  tally(t);
  codecs_update(t);
  check_pace(t);
  if (t->sum.flags & STATUS_NEWS)
    stats_merge_summaries(t);
  if (t->sum.flags & STATUS_STATS) {
    stats_gather(t);
    t->next_stats = clock_now() + STATS_SECONDS;
  }
}

bool team_agree(struct team *t, bool fine) {
  t->whole.result->lacks_memory_here |= !fine;
  if (transport_all(&t->transport, fine))
    return true;
  search_limit(&t->whole, SEARCH_MEMORY);
  t->stop = true;
  return false;
}
