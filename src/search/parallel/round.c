/* round.c - what a partition does in one round of the breadth-first search.
 *
 * It stores the rows that have arrived, and then expands states of the current level until a
 * box is full. Both halves are made of the steps of a sequential search (step.h).
 */
#include "search/error/errors.h"
#include "search/fire.h"
#include "search/migration/migration.h"
#include "search/parallel/team.h"
#include "search/polling.h"
#include "search/reduce/choose.h"
#include "search/step.h"
#include "search/tree/tree.h"

#include "base/array.h"
#include "base/clock.h"

/* ---- storing ---- */

static void receive_note(struct partition *p, enum wire_note kind, uint64_t value) {
  if (kind < WIRE_KEEPS)
    waiting_receive(p, kind, value);
  else
    caching_receive(p, kind, value);
}

/* Marks the rows as initial states, which have no parent. */
static void make_initial(struct rows *rows) {
  for (uint32_t i = 0; i < rows->batch.n; i++) {
    rows->pred[i] = STORE_NONE;
    rows->parent[i] = STORE_NONE;
    rows->batch.edge[i].event.action = TS_NONE;
  }
}

/* Beyond a limit (p->refuses), rows are only looked up, to learn whether any state is left out.
 * Such a row loses its flags, as it has no place in the store. */
static void look_up(struct partition *p, uint64_t depth) {
  struct rows *rows = &p->arrived;
  struct search_stats *stats = &p->worker.stats;
  p->search.store_kind->find(p->worker.store, rows, 0, rows->batch.n);
  for (uint32_t i = 0; i < rows->batch.n; i++) {
    if (rows->answer[i] == STORE_NEW) {
      search_limit(&p->search, p->refuses);
      rows->batch.edge[i].note = 0;
      continue;
    }
    stats->matched++;
    stats->events += depth > 0 ? 1 : 0;
  }
}

/* Marks the arrived states that an accepting event leads to. False if memory ran out. */
static bool note_targets(struct partition *p) {
  const struct rows *rows = &p->arrived;
  p->n_targets = p->worker.stats.stored / 64 + 1;
  while (p->n_targets > p->target_capacity) {
    uint64_t *more =
        array_grow(p->budget, BUDGET_OTHER, p->targets, &p->target_capacity, sizeof *more);
    if (more == NULL)
      return false;
    p->targets = more;
  }
  for (uint32_t i = 0; i < rows->batch.n; i++)
    if (rows->batch.edge[i].note & WIRE_ACCEPTING)
      bits_set(p->targets, rows->ref[i]);
  return true;
}

/* Inserts the arrived rows into the store, checks them, and queues the new states. */
static void put(struct partition *p, uint64_t depth) {
  struct worker *w = &p->worker;
  struct open_range range = {.rows = &p->arrived,
                             .from = 0,
                             .to = p->arrived.batch.n,
                             .request = OPEN_PUT,
                             .depth = depth};
  step_submit(w, &range);
  if (p->result.migration_failed)
    return;
  if (p->team->keeps_nodes)
    caching_link(p, range.to, depth);
  w->settling = &range;
  if (!w->order->settled(w->frontier, &range))
    search_limit(&p->search, SEARCH_MEMORY);
  w->settling = NULL;
}

/* Stores or looks up the rows in `arrived`. t->at.levels counts the levels begun, which is the
 * depth of the rows, unless it already includes one that begins in this round. */
static void take(struct partition *p) {
  const struct team *t = p->team;
  struct worker *w = &p->worker;
  struct search *s = &p->search;
  const uint64_t depth = t->at.levels - (t->orders.begins_level ? 1 : 0);
  if (depth == 0)
    make_initial(&p->arrived);
  const bool defers = search_defers(s);
  if (defers && w->reducer.proviso_uses_store)
    waiting_promise(p);
  if (p->refuses == SEARCH_NO_LIMIT || defers)
    put(p, depth);
  else
    look_up(p, depth);
  if (s->stop)
    return;
  if (!defers && w->reducer.proviso_uses_store)
    waiting_answer(p);
  if (t->finds_cycles && !note_targets(p))
    search_limit(s, SEARCH_MEMORY);
  tree_poll(w);
  if (w->stats.stored >= s->migration.check_at && !s->stop)
    search_migrate_if_due(s);
}

/* Under a state limit, each partition may use the whole remainder: either all rows fit, or the
 * partitions take turns. */
static void set_limits(struct partition *p) {
  const struct team *t = p->team;
  const struct search_limit_options *limit = &t->whole.options->limit;
  const uint64_t left = limit->states > t->sum.stored ? limit->states - t->sum.stored : 0;
  p->options.limit.states = limit->states == 0 ? 0 : p->worker.stats.stored + left;
  p->refuses = limit->states > 0 && left == 0 ? SEARCH_MAX_STATES : SEARCH_NO_LIMIT;
  if (limit->depth > 0 && t->at.levels - (t->orders.begins_level ? 1 : 0) > limit->depth)
    p->refuses = SEARCH_MAX_DEPTH;
}

static bool may_continue(const struct partition *p) {
  return !p->search.stop && !search_is_decided(&p->search);
}

/* Resolves candidates for a while. If the partition has migrated in the very round that begins
 * a level, it must finish. */
static void resolve(struct partition *p) {
  const struct team *t = p->team;
  const uint64_t max_stored =
      t->whole.options->limit.states > 0 ? p->options.limit.states : UINT64_MAX;
  while (search_pending(&p->search) > 0 && may_continue(p)) {
    step_resolve(&p->worker, max_stored);
    if (!t->orders.begins_level)
      break;
  }
}

/* The first half of a round: reads the boxes and stores their rows. */
void round_store(struct partition *p) {
  const struct team *t = p->team;
  if (t->orders.only != TS_NONE && t->orders.only != p->me)
    return;
  set_limits(p);
  if (t->keeps_nodes)
    caching_set_capacity(p);
  if (t->sum.is_sorted)
    search_follow_to_sorted(&p->search);
  wire_begin(p);
  wire_receive(p, receive_note, take);
  if (t->orders.resolves)
    resolve(p);
  if (t->orders.collects)
    caching_send_unrefs(p);
  wire_end_notes(p);
}

/* ---- expanding ---- */

/* Flags the rows from `from` on whose events are accepting. The fields of a tag have separate
 * bits, so tags can be combined. */
static void tag_accepting(struct partition *p, const struct open *open, uint32_t from) {
  const struct ts *ts = p->search.ts;
  const struct ts_code *code = ts_code(ts);
  struct rows *rows = &p->fired;
  for (uint32_t i = from; i < rows->batch.n; i++)
    if (code->marks(ts, open->row, open->length, rows->batch.edge[i].event) & 1)
      rows->number[i] |= wire_tag(0, 0, WIRE_ACCEPTING);
}

/* Tags rows [from, n) as the successors of the state from index *nth on, and advances *nth. The
 * tag travels with the row, so that its owner can log the parent. Under partial order reduction
 * it holds index * (POR_NOTE_MAX + 1) + note, where the note says which reduced set was
 * fired. */
static inline void tag(struct partition *p, const struct open *open, uint32_t from,
                       uint64_t node, unsigned flags, uint32_t *nth) {
  struct rows *rows = &p->fired;
  const uint32_t n = rows->batch.n;
  const bool chooses = p->worker.reducer.uses_por && open->number != STORE_NONE;
  const uint32_t each = chooses ? POR_NOTE_MAX + 1 : 1;
  const uint32_t note = chooses && n > from ? rows->batch.edge[from].note & POR_NOTE_MASK : 0;
  uint64_t next = wire_tag(open->number, *nth * each + note, flags);
  for (uint32_t i = from; i < n; i++, next += wire_tag(0, each, 0))
    rows->number[i] = next;
  *nth += n - from;
  for (uint32_t i = from; i < n && p->team->keeps_nodes; i++)
    rows->parent[i] = node;
  if (p->team->finds_cycles && open->number != STORE_NONE)
    tag_accepting(p, open, from);
}

/* False if the store has lost it. */
static bool next_open(struct partition *p, struct open *open) {
  if (p->worker.order->next(p->worker.frontier, open))
    return true;
  search_limit(&p->search, SEARCH_MEMORY);
  return false;
}

/* Fires the next open state, or continues it; only partition 0 fires the root. Under state
 * caching the order identifies states by their nodes, while errors and parent links need their
 * numbers, which p->at.taken counts. */
static void fire_next(struct partition *p) {
  struct worker *w = &p->worker;
  struct open open;
  if (!next_open(p, &open))
    return;
  const bool is_root = open.number == STORE_NONE, begins = open_is_unfired(&open);
  const uint64_t own = open.number, node = p->team->keeps_nodes ? own : STORE_NONE;
  const uint64_t skipped = w->stats.por.skipped;
  const uint32_t from = p->fired.batch.n;
  unsigned flags = 0;
  open.into = &p->fired;
  open.number = is_root ? STORE_NONE : p->at.taken;
  const bool more = (!is_root || p->me == 0) && step_fire(w, &open);
  if (begins)
    p->at.nth = 0;
  if (!more && !is_root && p->team->at.window > 0)
    flags = waiting_add(p, &open, from, node, w->stats.por.skipped - skipped);
  tag(p, &open, from, node, flags, &p->at.nth);
  if (node != STORE_NONE)
    tdtree_count(&tdtree_at(tree_nodes(&p->search), tdtree_node(node))->degree,
                 p->fired.batch.n - from);
  open.number = own;
  if (!w->order->push(w->frontier, &open, 0, !more))
    search_limit(&p->search, SEARCH_MEMORY);
  p->at.is_partial = more;
  p->at.taken += !more && !is_root ? 1 : 0;
}

/* True if a checkpoint must be written within a second. Cutting a round short changes the
 * search, so it is the last resort. */
static bool is_late(const struct worker *w) {
  return w->clock.ending != SEARCH_NO_LIMIT && clock_now() + 1 >= w->clock.ends_by;
}

/* The number of the first state that is not to be expanded in this round. The allowed visits
 * are divided evenly, and the remainder rotates among the partitions. */
static uint64_t round_end(const struct partition *p) {
  const struct team *t = p->team;
  const uint64_t n = t->transport.n, visits = t->orders.expands ? t->orders.visits : 0;
  const uint64_t share = visits / n + ((p->me + t->at.stats.rounds) % n < visits % n ? 1 : 0);
  return share < p->at.level_end - p->at.taken ? p->at.taken + share : p->at.level_end;
}

/* Fills `fired`, first from states that must be fired again because their reduced set was
 * refused, then from open states. Each of these may need a ticket. False if there was nothing
 * to fire. */
static bool fire_batch(struct partition *p, uint64_t end) {
  const uint32_t batch_size = rows_batch_size(p->search.shape);
  const uint64_t window = p->team->at.window, work = p->worker.clock.work;
  struct open open;
  uint64_t node;
  unsigned flags;
  for (uint32_t from = 0;
       from < batch_size && may_continue(p) && waiting_fire(p, &open, &node, &flags);
       from = p->fired.batch.n)
    tag(p, &open, from, node, flags, &p->at.rest_nth);
  if (window > 0) /* one ticket stays free for a state that is fired again */
    end = MIN_OF(end, p->at.taken + window - 1 - (p->at.tail - p->at.head));
  end =
      MIN_OF(end, p->at.taken + batch_size); /* bounds the loop if states have no successors */
  while (p->fired.batch.n < batch_size &&
         ((p->at.taken < end && !is_late(&p->worker)) ||
          (p->at.is_partial && p->team->orders.expands)) &&
         may_continue(p))
    fire_next(p);
  return p->worker.clock.work != work;
}

static void begin_level(struct partition *p) {
  p->at.level_end = p->worker.found;
  if (!p->worker.order->next_level(p->worker.frontier))
    search_limit(&p->search, SEARCH_MEMORY);
}

/* Partition 0 judges the strategies of partial order reduction, and the others follow it. */
static void follow_judge(struct partition *p) {
  struct cost_model *model = &p->worker.reducer.cost_model;
  for (uint32_t g = 0; g < POR_STRATEGIES && model->follows; g++)
    if ((p->team->sum.stopped >> g & 1) && !model->strategy[g].stopped) {
      model->strategy[g].stopped = true;
      cost_model_update(model);
    }
}

/* True within a state whose atomic sequences have taken very many steps since `before`. The
 * round then ends, since another partition may have found an error meanwhile. */
static bool is_stalling(const struct partition *p, uint64_t before) {
  enum { ROUND_STEPS = 1 << 20 };
  return p->at.is_partial && p->worker.stats.inner.steps - before > ROUND_STEPS;
}

/* The second half: expands states and sends their successors until a box is full or nothing is
 * left to fire. */
void round_expand(struct partition *p) {
  struct worker *w = &p->worker;
  const uint64_t taken = p->at.taken, steps = w->stats.inner.steps;
  if (p->team->orders.begins_level && !p->search.stop && search_pending(&p->search) == 0)
    begin_level(p);
  follow_judge(p);
  for (const uint64_t end = round_end(p); wire_send(p);) {
    p->at.shipped[0] = p->at.tail;
    if (is_stalling(p, steps) || !fire_batch(p, end))
      break;
    if (w->clock.work >= w->clock.next)
      worker_check_limits(w);
  }
  waiting_end_round(p);
  wire_end(p, p->at.taken);
  p->status->expanded = p->at.taken - taken;
  p->status->load += p->status->expanded;
}

void round_search(struct partition *p) {
  round_store(p);
  round_expand(p);
}

void round_finish_level(struct partition *p) {
  struct worker *w = &p->worker;
  const uint64_t errors = w->stats.errors;
  struct open open;
  for (; p->at.taken < p->at.level_end && !p->search.stop && w->stats.errors == errors;
       p->at.taken++) {
    if (!next_open(p, &open))
      return;
    const uint64_t own = open.number;
    open.into = &p->fired;
    open.number = p->at.taken;
    step_check_deadlock(w, &open);
    open.number = own;
    if (!w->order->push(w->frontier, &open, 0, true))
      search_limit(&p->search, SEARCH_MEMORY);
    w->clock.work++;
    if (w->clock.work >= w->clock.next)
      worker_check_limits(w);
  }
}
