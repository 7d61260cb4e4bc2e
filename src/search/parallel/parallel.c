/* parallel.c - opens a parallel search, directs its rounds and concludes it. Read search()
 * first.
 *
 * Each level is complete before the next begins, so depths and shortest counterexamples are
 * those of a sequential search. The round that stores the last rows of a level already expands
 * the next, unless a store has STORE_DEFERS: that gets rounds to resolve its candidates first.
 */
#include "search/parallel/parallel.h"
#include "search/error/trail.h"
#include "search/lifecycle.h"
#include "search/migration/migration.h"
#include "search/parallel/team.h"
#include "search/polling.h"
#include "search/save.h"

#include "base/array.h"
#include "base/machine.h"
#include "ts/memory.h"

enum {
  ROUND_MAX = 4 << 20,  /* bytes that one partition sends in a round, at most */
  ROUND_ALL = 16 << 20, /* bytes that all partitions of a process send together */
  ROUND_MIN = 1 << 20,  /* bytes that a partition may send in spite of ROUND_ALL */
  ROUND_PART = 64,      /* ROUND_MIN is at most this fraction of a partition's memory */
  BOX_BYTES = 16 << 10, /* the smallest box, if memory allows */
  HALVES_FROM =
      4, /* from this many partitions on, one half of a state decides its owner in `tree` */
  RESERVE_PART = 128, /* the whole keeps this part of the budget, for levels and the trail */
  CYCLE_CHECK_GROWTH = 8, /* growth of the state count between two cycle checks */
  COLLECT_PART = 64,      /* a collection phase lasts while unrefs are this part of the tree */
  CACHE_PART = 16         /* a round expands this part of the cache that the tree leaves free */
};

/* ---- opening ---- */

/* The memory to divide among the partitions, whether or not the C compiler is running now. It
 * compiles the model in the background, and is charged to BUDGET_CODE. The nominal figure
 * leaves out what varies between identical runs. */
static uint64_t memory_left(const struct search *s) {
  const struct budget *budget = s->budget;
  const uint64_t nominal = budget_left_nominal(budget);
  const uint64_t real = budget_left(budget) + budget_used(budget, BUDGET_CODE);
  const uint64_t left = s->options->parallel.lent_bytes +
                        (nominal > 0 ? MIN_OF(nominal, real) : budget_left(budget));
  const uint64_t own = s->options->parallel.own_bytes;
  return own > 0 ? MIN_OF(left, own) : left;
}

/* Chooses the sizes of the boxes and of the ring of waiters, which takes about as much memory
 * as a partition's n boxes. They must suit the rank with the least memory. */
static void choose_sizes(struct team *t) {
  const struct search_options *options = t->whole.options;
  const uint64_t n = t->transport.n;
  const uint64_t max =
      transport_least(&t->transport, memory_left(&t->whole) / t->transport.n_local) /
      ROUND_PART;
  const uint64_t smallest = WIRE_HEAD + 2 * wire_row_bytes(t);
  const uint64_t most_local =
      t->transport.ranks == NULL ? n : transport_first_of(&t->transport, 1);
  const uint64_t round = MAX_OF(MIN_OF(ROUND_MAX, ROUND_ALL / most_local), ROUND_MIN);
  uint64_t capacity = MIN_OF(MAX_OF(round / n, BOX_BYTES), max / n);
  capacity = options->parallel.box_bytes > 0 ? options->parallel.box_bytes : capacity;
  t->at.box_bytes = MAX_OF(capacity, smallest);
  t->at.next_cycle_check = CYCLE_CHECK_GROWTH;
  if (options->reduce.kind != NULL || t->keeps_nodes)
    t->at.window = UINT64_C(1) << bits_for(2 + n * t->at.box_bytes / waiting_bytes(t));
}

static size_t table_bytes(const struct team *t) {
  return t->transport.n * (sizeof *t->status + stats_report_bytes() + team_summary_bytes(t)) +
         t->transport.n_local * sizeof(struct partition *) + ts_stride(t->whole.shape);
}

/* Allocates all per-partition arrays in one block. */
static bool open_tables(struct team *t) {
  const uint32_t n = t->transport.n;
  t->status = budget_map(t->whole.budget, BUDGET_OTHER, table_bytes(t), false);
  if (t->status == NULL)
    return false;
  uint8_t *at = (uint8_t *)(t->status + n);
  t->summaries = t->whole.options->summary == NULL ? NULL : at;
  at += n * team_summary_bytes(t);
  t->reports = at;
  t->partition = (struct partition **)(void *)(at + n * stats_report_bytes());
  const bool has_mask =
      t->keeps_nodes || ((t->whole.store_kind->has & STORE_PAIRS) && n >= HALVES_FROM);
  t->mask = has_mask ? (uint64_t *)(void *)(t->partition + t->transport.n_local) : NULL;
  return true;
}

/* The local partitions from `from` on that are being opened together. */
struct wave {
  struct team *team;
  uint32_t from, to;
};

static void open_in_wave(void *context, uint32_t i) {
  const struct wave *wave = context;
  if (i < wave->from || i >= wave->to)
    return;
  struct partition *p = wave->team->partition[i];
  p->is_open = partition_open(p);
}

/* Each partition repeats the analyses of a reduction, so one is opened on each CPU at a time.
 */
static bool open_in_waves(struct team *t) {
  const struct search_options *options = t->whole.options;
  const bool is_serial = options->reduce.kind == NULL;
  const uint64_t size = is_serial ? 1 : MIN_OF(pool_size(t->transport.pool), machine_cpus(""));
  for (struct wave wave = {t, 0, 0}; wave.from < t->transport.n_local; wave.from = wave.to) {
    wave.to = (uint32_t)MIN_OF(wave.from + size, t->transport.n_local);
    if (partition_is_too_late(t, wave.from))
      return false;
    for (uint32_t i = wave.from; i < wave.to; i++)
      if (!partition_create(t, t->transport.first + i))
        return false;
    if (size == 1)
      open_in_wave(&wave, wave.from);
    else
      pool_run(t->transport.pool, open_in_wave, &wave, POOL_LONG);
    for (uint32_t i = wave.from; i < wave.to; i++)
      if (!t->partition[i]->is_open)
        return false;
  }
  return true;
}

/* Divides the memory among this process's partitions. False if it does not suffice. */
static bool divide_memory(struct team *t) {
  if (!transport_make_boxes(&t->transport, t->at.box_bytes))
    return false;
  const uint64_t left = memory_left(&t->whole);
  t->share = (left - left / RESERVE_PART) / t->transport.n_local;
  if (t->whole.store_kind->sized || t->keeps_nodes ||
      t->whole.options->checkpoint.resume != NULL) /* these allocate much at once */
    search_await_memory(&t->whole, left - left / 4);
  return true;
}

/* Collective: true if this has succeeded in every rank. */
static bool has_opened(struct team *t, bool fine) {
  t->whole.result->lacks_memory_here |= !fine;
  return transport_all(&t->transport, fine);
}

/* Sets up the transport and the partitions; all ranks fail together. Cycles are left to
 * owcty_check(), so the whole gets the plain engine, engines[0]. Packing the states in the
 * boxes pays between ranks and for long states. */
static bool open_team(struct team *t) {
  struct search *s = &t->whole;
  const struct search_parallel_options *asked = &s->options->parallel;
  const bool is_resumed = s->options->checkpoint.resume != NULL;
  s->saving = &team_saving;
  t->finds_cycles = (t->worker.engine->needs & ENGINE_CYCLES) != 0;
  t->worker.engine = engines[0];
  t->keeps_nodes = s->options->forget.kind != NULL;
  t->is_packed = asked->ranks != NULL || ts_stride(s->shape) >= WIRE_LONG;
  s->hash = hash_open(s->shape, s->options->seed, s->budget);
  const struct pool_threads threads = {asked->threads, asked->stack_bytes, asked->control};
  const bool fine =
      transport_open(&t->transport, asked->partitions, threads, asked->ranks, s->budget) &&
      s->hash != NULL && open_tables(t) && search_open_notes(s->result, s->shape) &&
      worker_open_walk(&t->worker);
  if (!has_opened(t, fine))
    return false;
  if (is_resumed)
    return has_opened(t, team_load_partitions(t, team_load_whole(t) && divide_memory(t)));
  choose_sizes(t);
  return has_opened(t, team_open_halves(t) && divide_memory(t) && open_in_waves(t)) &&
         (t->mask == NULL || has_opened(t, locality_choose(t)));
}

static void close_team(struct team *t) {
  struct budget *budget = t->whole.budget;
  for (uint32_t i = 0; t->status != NULL && i < t->transport.n_local; i++)
    partition_close(t->partition[i]);
  transport_close(&t->transport);
  budget_return(budget, BUDGET_OTHER, t->host_bytes);
  if (t->status != NULL)
    budget_unmap(budget, BUDGET_OTHER, t->status, table_bytes(t));
  array_free(budget, BUDGET_OPEN, t->level_end, t->ends_capacity * sizeof *t->level_end);
}

/* ---- searching ---- */

/* Reserves one entry more than needed, for the states beyond the last level. */
static bool reserve_level(struct team *t) {
  if (t->n_ends + 2 <= t->ends_capacity)
    return true;
  uint64_t *more =
      array_grow(t->whole.budget, BUDGET_OPEN, t->level_end, &t->ends_capacity, sizeof *more);
  t->level_end = more == NULL ? t->level_end : more;
  return team_agree(t, more != NULL);
}

/* The instructions for the next round. They restrict it only under a limit on visits or state
 * caching. */
static struct round_orders orders_of(const struct team *t, bool begins_level) {
  const struct search_options *options = t->whole.options;
  const struct status *sum = &t->sum;
  const uint64_t max = options->limit.visits, size = options->forget.cache_size;
  struct round_orders orders = {.begins_level = begins_level,
                                .resolves = sum->left == 0 && sum->busy == 0,
                                .visits = UINT64_MAX,
                                .only = TS_NONE};
  orders.collects = (sum->flags & STATUS_TIGHT) || (size > 0 && sum->nodes > size / 2);
  orders.expands = !orders.collects || sum->unrefs <= sum->nodes / COLLECT_PART;
  if (size > 0)
    orders.visits = t->transport.n + (size - MIN_OF(size, sum->nodes)) / CACHE_PART;
  if (max > 0)
    orders.visits = MIN_OF(orders.visits, max - MIN_OF(max, sum->visited));
  return orders;
}

/* Runs one round. If it may reach the state limit, the partitions store one after the other, so
 * that each knows how many states are left. `work` only decides whether threads are worth
 * using, and is capped by what the n * n boxes hold at 32 bytes a row. */
static void make_round(struct team *t, bool begins_level) {
  const uint64_t max = t->whole.options->limit.states;
  const struct status *sum = &t->sum;
  const uint64_t work = sum->rows + sum->unrefs + sum->busy + sum->pending +
                        (begins_level ? sum->rows + sum->found - sum->level_end : sum->left);
  const bool takes_turns = max > 0 && sum->stored + sum->rows + sum->pending > max;
  t->orders = orders_of(t, begins_level);
  t->at.levels += begins_level ? 1 : 0;
  transport_exchange(&t->transport);
  for (uint32_t i = 0; takes_turns && i < t->transport.n; i++) {
    t->orders.only = i;
    team_each(t, round_store, 0);
  }
  team_round(t, takes_turns ? round_expand : round_search,
             MIN_OF(work, t->transport.n * t->at.box_bytes / 32 * t->transport.n));
  if (begins_level)
    t->level_end[t->n_ends++] = sum->level_end;
  if (sum->refuted != 0)
    trace_witnesses(t);
  team_migrate(t);
  team_save_if_due(t);
}

/* Runs rounds until no state is open. As in the sequential engine, cycles are also looked for
 * periodically; a check that lacks memory is left to the end. */
static void search(struct team *t) {
  const struct search_options *options = t->whole.options;
  const struct status *sum = &t->sum;
  team_each(t, NULL, 0);
  team_migrate(t);
  while (!t->stop && !team_is_decided(t)) {
    const bool is_sent = sum->left == 0 && sum->busy == 0;
    const bool is_quiet = is_sent && sum->rows == 0 && sum->pending == 0;
    const bool checks_cycles =
        t->finds_cycles && !options->keep_going && sum->level_end >= t->at.next_cycle_check;
    if (is_quiet && sum->found == sum->level_end)
      return;
    if (is_quiet && checks_cycles) {
      (void)owcty_check(t); /* only the check after the last level has to succeed */
      t->at.next_cycle_check = CYCLE_CHECK_GROWTH * sum->level_end;
    } else if (options->limit.visits > 0 && sum->visited >= options->limit.visits &&
               sum->left > 0 && sum->rows == 0) {
      search_limit(&t->whole, SEARCH_MAX_VISITS);
      t->stop = true;
    } else if (options->limit.deep.allows != NULL &&
               search_check_deep(&t->whole, sum->stored, t->at.levels)) {
      t->stop = true;
    } else if (!is_sent || checks_cycles || (sum->is_sorted && !is_quiet)) {
      make_round(t, false);
    } else if (reserve_level(t)) {
      make_round(t, true);
    }
  }
}

/* Builds the counterexample, makes the last cycle check and sums the statistics. If a deadlock
 * in the rest of the level could have a shorter one, that is looked for first. That level is at
 * depth t->at.levels - 1. */
static void finish(struct team *t) {
  const struct search_options *options = t->whole.options;
  const bool may_be_nearer = t->sum.error > t->at.levels && t->at.levels > 0;
  if (team_is_decided(t) && !t->stop && options->deadlock_is_error && may_be_nearer)
    team_each(t, round_finish_level, t->sum.left);
  team_check_ties(t);
  if (t->sum.error != 0 && !t->whole.result->is_tied)
    trace_error(t);
  if (t->finds_cycles && !t->stop && !team_is_decided(t) && !owcty_check(t)) {
    if (options->checkpoint.write != NULL && !t->stop)
      worker_write_checkpoint(&t->worker);
    search_limit(&t->whole, SEARCH_MEMORY);
  }
  if (options->summary != NULL && t->whole.result->limit != SEARCH_ANSWERED)
    stats_merge_summaries(t);
  stats_finish(t);
}

void parallel_run(const struct ts *ts, const struct search_options *options,
                  struct budget *budget, struct search_result *result) {
  const struct search_parallel_options *asked = &options->parallel;
  struct team t = {0};
  search_begin(&t.whole, &t.worker, ts, options, budget, result);
  if (open_team(&t)) {
    ts_memory_request(ts, TS_MEMORY_RESET);
    search(&t);
    finish(&t);
  } else {
    stats_gather_disks(&t);
    search_give_up(&t.whole);
  }
  search_report(&t.whole); /* while the memory is in use */
  const uint32_t threads = t.transport.pool == NULL ? 1 : pool_size(t.transport.pool);
  close_team(&t);
  search_conclude(&t.whole);
  search_close_parts(&t.whole);
  result->work = t.sum.work;
  result->parallel = t.at.stats;
  result->parallel.partitions = asked->partitions;
  result->parallel.ranks = asked->ranks == NULL ? 0 : asked->ranks->n;
  result->parallel.threads = threads;
}
