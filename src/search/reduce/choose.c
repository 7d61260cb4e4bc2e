/* choose.c - expands a state under partial order reduction.
 *
 * The strategies offer reduced sets, cheapest strategy first. The first set that meets the
 * proviso is fired; if none does, all events are. The cost model decides which strategies are
 * tried, and learns from samples.
 */
#include "search/reduce/choose.h"

#include "search/fire.h"
#include "search/nodes/search_tree.h"
#include "search/reduce/apply.h"
#include "search/reduce/skip_set.h"

#include "ts/events.h"

#include <assert.h>

/* The overhead of an attempt to reduce, in units of one step examined. */
enum { COST_LOCAL = 40, COST_CHOICE = 60, COST_PER_EVENT = 30 };

/* ---- samples for the cost model ---- */

/* Picks the states by which the cost model (por/cost_model.h) estimates what partial order
 * reduction saves.
 *
 * A skipped successor is a saving only if the search does not reach it by another path.
 */

/* A partition can observe only whether its own states are reached. */
static bool is_own(const struct worker *w, const struct rows *rows, uint32_t i) {
  return w->overrides.owns == NULL || w->overrides.owns(w, rows_at(rows, i), rows->raw[i]);
}

/* Gives the first skipped row to the cost model as a sample. The rows must be hashed. */
static void sample_skipped(struct worker *w, const struct open *open,
                           enum por_strategy strategy, uint32_t from,
                           const struct skip_set *skipped) {
  struct rows *rows = open->into;
  uint32_t i = from;
  while (i < rows->batch.n && !is_skipped(rows, from, i, skipped))
    i++;
  if (i == rows->batch.n) { /* the local steps were all the events, so nothing was saved */
    cost_model_note_nothing(&w->reducer.cost_model, strategy);
    return;
  }
  if (!is_own(w, rows, i)) {
    cost_model_note_next(&w->reducer.cost_model, strategy);
    return;
  }
  if (rows->has_parents)
    rows->parent[i] = tree_ref(w->search, open);
  w->search->store_kind->find(w->store, rows, i, i + 1);
  cost_model_note(&w->reducer.cost_model, strategy, rows->raw[i], rows->answer[i] != STORE_NEW);
}

/* Samples a successor that a set of local steps skipped. Those events were never fired, so this
 * fires them and then discards the rows. */
static void sample_unfired(struct worker *w, const struct open *open, const uint64_t *skip) {
  struct ts_batch *batch = &open->into->batch;
  struct ts_event cursor = {0, 0};
  uint32_t from = batch->n;
  if (from == batch->capacity)
    return;
  worker_fire(w, open, &cursor, NULL);
  if (worker_faults(batch, from) == TS_FINE) {
    worker_hash(w, open, from);
    sample_skipped(w, open, POR_LOCAL, from, &(struct skip_set){skip, 0});
  }
  batch->n = from;
}

/* Takes a short unreduced walk from the state, with events picked by its hash, and gives the
 * end to the cost model as a sample. The walk uses the free rows of the batch; the first of
 * them holds its current state. */
static void sample_walk(struct worker *w, const struct open *open) {
  enum { MIN_STEPS = 4, EXTRA_STEPS = 8 };
  struct rows *rows = open->into;
  struct ts_batch *batch = &rows->batch;
  uint32_t at = batch->n, steps = 0;
  struct open here;
  open_copy(&here, open);
  uint64_t seed = here.hashed ? here.raw : hash_raw(w->search->hash, here.row, here.length);
  uint32_t n_steps = MIN_STEPS + (uint32_t)(seed >> 20) % EXTRA_STEPS;
  for (; steps < n_steps && at + 1 < batch->capacity; steps++) {
    struct ts_event cursor = {0, 0};
    uint32_t from = at + 1;
    batch->n = from;
    if (worker_fire(w, &here, &cursor, NULL) || batch->n == from ||
        worker_faults(batch, from) != TS_FINE)
      break;
    worker_hash(w, &here, from);
    rows_move(rows, at, from + (uint32_t)((bits_next_random(&seed) >> 32) % (batch->n - from)));
    here.row = rows_at(rows, at);
    here.length = batch->edge[at].length;
    here.raw = rows->raw[at];
    here.hashed = true;
  }
  if (steps > 0 && is_own(w, rows, at)) {
    w->search->store_kind->find(w->store, rows, at, at + 1);
    cost_model_note_walk(&w->reducer.cost_model, rows->raw[at], rows->answer[at] != STORE_NEW);
  }
  batch->n = at;
}

/* ---- the proviso ---- */

/* Checks whether a reduced set meets the proviso.
 *
 * The strategies choose a reduced set by the state alone, so they could postpone an event
 * around a cycle forever (the ignoring problem). So a set is accepted only if one of its
 * successors meets a proviso; if no set does, all events are fired.
 *   - Stack proviso, for depth-first search: the successor is not on the stack, and so
 *     finishes before this state, or it or a later stack entry was fully expanded.
 *   - Queue proviso, otherwise: the successor will be expanded later, as it is new or known to
 *     be open, or it is known to lead to a fully expanded state (queue_proviso.h).
 *
 * A sequential breadth-first search takes the first set, and checks it with the batch
 * (tentative.h). A partition cannot look successors up. It too takes the first set, and returns for another if
 * their owners do not confirm it (parallel/waiting.c). Nor can a search whose store has
 * STORE_DEFERS. It has one successor revisited if that proves old, and ends a chain of revisits
 * with a full expansion. A model whose only possible errors are deadlocks needs no proviso.
 * src/search/reduce/PROOFS.md has the proofs, which also cover searches that delete states.
 */

static bool checks_later(const struct worker *w) {
  return w->reducer.is_tentative || w->overrides.defers_proviso || search_defers(w->search);
}

static bool looks_up(const struct worker *w) {
  return w->reducer.proviso_uses_store && !checks_later(w);
}

/* Lets the cache misses of look_up_rows() overlap with the choice of a set. */
static void prefetch_rows(const struct worker *w, const struct open *open, uint32_t from) {
  const struct rows *rows = open->into;
  if (looks_up(w))
    w->search->store_kind->prefetch(w->store, rows->hash + from, rows->batch.n - from);
}

/* Looks up the rows from `from` on that are not skipped, if the proviso needs the store's
 * answers. */
static void look_up_rows(struct worker *w, const struct open *open, uint32_t from,
                         const struct skip_set *skipped) {
  struct rows *rows = open->into;
  for (uint32_t i = from; i < rows->batch.n && rows->has_parents; i++)
    rows->parent[i] = tree_ref(w->search, open);
  for (uint32_t i = from, end; i < rows->batch.n && looks_up(w); i = end + 1) {
    for (end = i; end < rows->batch.n && !is_skipped(rows, from, end, skipped);)
      end++;
    if (end > i)
      w->search->store_kind->find(w->store, rows, i, end);
  }
}

/* The store's number of the first open state; all later ones are open too. STORE_NONE if states
 * are not numbered that way. */
static uint64_t first_open(const struct worker *w) {
  return w->reducer.proviso_uses_store && (w->order->traits & FRONTIER_NUMBERED)
             ? w->order->first_open(w->frontier)
             : STORE_NONE;
}

/* With a tree of open states, an open state lacks the store reference that is needed to mark
 * it. */
static bool uses_store_marks(const struct worker *w) {
  return w->search->store_has_marks && w->search->tree == NULL;
}

/* After an attempt to reduce a state, records what the proviso needs to know about it later. */
static void record_expansion(struct worker *w, const struct open *open, bool is_full) {
  if (w->reducer.proviso_uses_store) {
    const bool leads = is_full || w->reducer.meets_proviso;
    if (uses_store_marks(w))
      w->search->store_kind->set_bits(w->store, open->ref,
                                      leads ? PROVISO_MARKED : PROVISO_UNMARKED);
    else if (leads && first_open(w) != STORE_NONE)
      queue_proviso_add(&w->reducer.queue_proviso, open->number, w->search->budget);
  } else if (w->reducer.needs_proviso && !is_full &&
             !stack_proviso_add(&w->reducer.stack_proviso, open->depth, open->raw)) {
    search_limit(w->search, SEARCH_MEMORY);
  }
}

static enum queue_proviso_mark mark_of(const struct worker *w, uint64_t ref, uint64_t first) {
  if (first != STORE_NONE)
    return queue_proviso_mark(&w->reducer.queue_proviso, ref, first);
  if (!uses_store_marks(w))
    return PROVISO_UNMARKED;
  return (enum queue_proviso_mark)w->search->store_kind->bits(w->store, ref);
}

/* For a deferred proviso: true if a row that is not skipped has not been refused yet. */
static bool may_meet_proviso(const struct worker *w, const struct rows *rows, uint32_t from,
                             const struct skip_set *skipped) {
  for (uint32_t i = from; i < rows->batch.n; i++)
    if (!is_skipped(rows, from, i, skipped) &&
        (w->reducer.refused & reducer_bit(rows->raw[i])) == 0)
      return true;
  return false;
}

/* Whether a row that was looked up meets the queue proviso. Also records in the reducer if it
 * is marked. */
static bool leads_on(struct worker *w, const struct rows *rows, uint32_t i, uint64_t first) {
  const enum queue_proviso_mark mark =
      rows->answer[i] == STORE_NEW ? PROVISO_OPEN : mark_of(w, rows->ref[i], first);
  w->reducer.meets_proviso |= mark == PROVISO_MARKED;
  return mark != PROVISO_UNMARKED;
}

/* True if a row that is not skipped meets the proviso. The rows must be hashed and looked up.
 * If states are numbered, those after this one count as open, even if it is fired again. */
static bool meets_proviso(struct worker *w, const struct open *open, uint32_t from,
                          const struct skip_set *skipped) {
  const struct rows *rows = open->into;
  bool meets = false;
  w->reducer.meets_proviso = false;
  if (!w->reducer.needs_proviso)
    return true;
  if (search_defers(w->search) && open->revisits == STORE_MAX_REVISITS)
    return false;
  if (checks_later(w))
    return w->reducer.is_tentative || may_meet_proviso(w, rows, from, skipped);
  const uint64_t first = first_open(w) == STORE_NONE ? STORE_NONE : open->number + 1;
  for (uint32_t i = from; i < rows->batch.n; i++) {
    if (is_skipped(rows, from, i, skipped))
      continue;
    if (!w->reducer.proviso_uses_store) {
      if (rows->raw[i] != open->raw &&
          !stack_proviso_has(&w->reducer.stack_proviso, open->depth, rows->raw[i]))
        return true;
      continue;
    }
    if (rows->answer[i] != STORE_NEW && first == STORE_NONE && rows->ref[i] == open->ref)
      continue; /* a self-loop; this state's mark is not set yet */
    meets |= leads_on(w, rows, i, first);
  }
  return meets;
}

/* Makes sure that a successor in the accepted set is expanded later. The choice varies, so that
 * a chain of revisits can leave a cycle. */
static void ask_revisit(const struct open *open, uint32_t from) {
  struct rows *rows = open->into;
  const uint64_t which = hash_finish(rows->raw[from] + open->revisits) % (rows->batch.n - from);
  store_ask_revisit(&rows->batch.edge[from + which], open->revisits + 1);
}

/* ---- expanding a state ---- */

/* True if a strategy is to be tried in this state. In a product, the chosen set must not depend
 * on the claim, so a strategy is tried whenever a later one is (src/search/reduce/PROOFS.md).
 */
static bool should_try(const struct worker *w, enum por_strategy strategy) {
  const unsigned from_here = w->reducer.cost_model.tries >> strategy;
  if (w->reducer.has_fixed_sets)
    return from_here != 0 && (w->search->options->reduce.disabled >> strategy & 1) == 0;
  return from_here & 1;
}

/* The result of an attempt: no reduced set, only sets that fail the proviso, or an accepted
 * set. */
enum try_result { TRY_NO_SET, TRY_REJECTED, TRY_ACCEPTED };

/* Fires only the local steps of one process after another, until a set is accepted. Otherwise
 * it leaves no rows. *which counts the processes tried that had an event, so it ends as the
 * note of the accepted set (see tag_rows()). */
static enum try_result try_local_steps(struct worker *w, const struct open *open, uint32_t from,
                                       uint32_t *which) {
  struct ts_batch *batch = &open->into->batch;
  static const struct skip_set nothing = {NULL, 0};
  enum try_result result = TRY_NO_SET;
  const uint64_t *skip;
  while (*which < POR_SETS_EACH &&
         (skip = w->reducer.kind->next_local(w->reducer.reduction)) != NULL) {
    struct ts_event cursor = {0, 0};
    bool more = worker_fire(w, open, &cursor, skip);
    if (batch->n == from && !more)
      continue;
    ++*which;
    if (!more && worker_faults(batch, from) == TS_FINE) {
      worker_hash(w, open, from);
      look_up_rows(w, open, from, &nothing);
      if (meets_proviso(w, open, from, &nothing)) {
        if (cost_model_won(
                &w->reducer.cost_model, POR_LOCAL,
                cost_model_estimate_skipped(&w->reducer.cost_model, batch->n - from)))
          sample_unfired(w, open, skip);
        return TRY_ACCEPTED;
      }
      result = TRY_REJECTED;
    }
    batch->n = from;
    if (w->reducer.has_fixed_sets) /* whether a set fits or fails may depend on the claim */
      break;
  }
  return result;
}

/* A state whose events were all fired, into the rows from `from` on. */
struct expansion {
  uint32_t from;
  /* what was done already, so that it is not repeated for each strategy */
  bool is_hashed, is_reported;
};

static void ensure_hashed(const struct worker *w, const struct open *open,
                          struct expansion *f) {
  if (!f->is_hashed)
    worker_hash(w, open, f->from);
  f->is_hashed = true;
}

/* Caches a strategy's first choice, as a mask over the events. `skip` may be NULL. */
static void cache_first_choice(const struct worker *w, const struct rows *rows, uint32_t from,
                               enum por_strategy strategy, const uint64_t *skip,
                               uint64_t work) {
  struct reduction_choice choice = {skip != NULL, 0, work};
  if (rows->batch.n - from > REDUCTION_MAX_EVENTS)
    return;
  for (uint32_t i = from; skip != NULL && i < rows->batch.n; i++)
    choice.skipped |= (uint64_t)has_skipped_action(rows, i, skip) << (i - from);
  w->reducer.kind->cache_choice(w->reducer.reduction, strategy, &choice);
}

/* Removes the rows that an accepted set skips, and credits them to the strategy. */
static void apply_choice(struct worker *w, const struct open *open, struct expansion *f,
                         enum por_strategy strategy, const struct skip_set *skipped) {
  struct rows *rows = open->into;
  uint32_t n_skipped = 0,
           saved = 0; /* rows that edge-lean or sleep sets skip anyway are no saving */
  for (uint32_t i = f->from; i < rows->batch.n; i++) {
    bool is_dropped = is_skipped(rows, f->from, i, skipped);
    n_skipped += is_dropped ? 1 : 0;
    saved += is_dropped && !has_skipped_action(rows, i, w->reducer.skipped) ? 1 : 0;
  }
  assert(n_skipped < rows->batch.n - f->from); /* an empty set would look like a deadlock */
  if (cost_model_won(&w->reducer.cost_model, strategy, saved)) {
    ensure_hashed(w, open, f);
    sample_skipped(w, open, strategy, f->from, skipped);
  }
  remove_skipped(rows, f->from, skipped);
  w->stats.por.skipped += n_skipped;
}

/* Applies the first of a strategy's sets that meets the proviso, and stores its number in
 * *which. */
static enum try_result try_strategy(struct worker *w, const struct open *open,
                                    struct expansion *f, enum por_strategy strategy,
                                    uint32_t *which) {
  struct ts_batch *batch = &open->into->batch;
  enum try_result result = TRY_NO_SET;
  struct skip_set skipped = {NULL, 0};
  uint64_t work = 0;
  ensure_hashed(w, open, f);
  if (!f->is_reported) {
    prefetch_rows(w, open, f->from);
    w->reducer.kind->add_enabled(w->reducer.reduction, batch->edge + f->from,
                                 batch->n - f->from);
  }
  f->is_reported = true;
  for (uint32_t i = 0; i < POR_SETS_EACH; i++) {
    skipped.actions = w->reducer.kind->choose(w->reducer.reduction, strategy, i, &work);
    if (i == 0)
      cache_first_choice(w, open->into, f->from, strategy, skipped.actions, work);
    if (skipped.actions == NULL)
      break;
    look_up_rows(w, open, f->from, &skipped);
    result = TRY_REJECTED;
    if (!meets_proviso(w, open, f->from, &skipped))
      continue;
    apply_choice(w, open, f, strategy, &skipped);
    *which = i;
    result = TRY_ACCEPTED;
    break;
  }
  cost_model_tried(&w->reducer.cost_model, strategy,
                   work + COST_CHOICE + COST_PER_EVENT * (batch->n - f->from));
  return result;
}

/* Like try_strategy(), but starts from the cached first choice. If no proviso is needed, the
 * skipped rows are not even hashed. The original cost is charged, so the cache does not affect
 * the cost model. */
static enum try_result try_cached(struct worker *w, const struct open *open,
                                  struct expansion *f, enum por_strategy strategy,
                                  const struct reduction_choice *choice, uint32_t *which) {
  struct ts_batch *batch = &open->into->batch;
  const struct skip_set skipped = {NULL, choice->skipped};
  const uint64_t work = choice->work;
  bool is_reduced = choice->is_reduced;
  if (is_reduced && w->reducer.needs_proviso) {
    ensure_hashed(w, open, f);
    look_up_rows(w, open, f->from, &skipped);
  }
  if (is_reduced &&
      !meets_proviso(w, open, f->from, &skipped)) /* then proceed as after a cache miss */
    return try_strategy(w, open, f, strategy, which);
  if (is_reduced)
    apply_choice(w, open, f, strategy, &skipped);
  cost_model_tried(&w->reducer.cost_model, strategy,
                   work + COST_CHOICE + COST_PER_EVENT * (batch->n - f->from));
  return is_reduced ? TRY_ACCEPTED : TRY_NO_SET;
}

/* Fires all events, then tries process sets and stubborn sets until one is accepted. A state
 * with a fault or with more than one batch of events is not reduced. *note identifies the
 * accepted set. */
static enum try_result fire_and_reduce(struct worker *w, const struct open *open, uint32_t from,
                                       struct ts_event *cursor, bool *more, uint32_t *note) {
  struct ts_batch *batch = &open->into->batch;
  enum try_result result = TRY_NO_SET;
  struct expansion expansion = {.from = from};
  *cursor = (struct ts_event){0, 0};
  *more = worker_fire(w, open, cursor, NULL);
  if (worker_faults(batch, from) != TS_FINE)
    return TRY_NO_SET;
  const bool has_choice = !*more && batch->n - from > 1;
  if (has_choice && !should_try(w, POR_LOCAL)) /* otherwise enter_state() was called already */
    w->reducer.kind->enter_state(w->reducer.reduction, open->row, open->length);
  for (uint32_t g = POR_CLUSTER; g < POR_STRATEGIES && has_choice; g++) {
    enum por_strategy strategy = (enum por_strategy)g;
    uint32_t which = 0;
    if (!should_try(w, strategy))
      continue;
    const struct reduction_choice *cached = w->reducer.kind->cached_choice(
        w->reducer.reduction, strategy, batch->edge + from, batch->n - from);
    enum try_result one = cached == NULL
                              ? try_strategy(w, open, &expansion, strategy, &which)
                              : try_cached(w, open, &expansion, strategy, cached, &which);
    result = MAX_OF(one, result);
    *note = 1 + g * POR_SETS_EACH + which;
    if (one == TRY_ACCEPTED)
      break;
  }
  ensure_hashed(w, open, &expansion);
  return result;
}

/* Tags the rows with the reduced set that they came from, so that a trail can repeat the
 * choice. The note of a set is 1 + strategy * POR_SETS_EACH + its index among the sets of that
 * strategy; 0 means none. */
static void tag_rows(struct ts_batch *batch, uint32_t from, uint32_t note) {
  assert(note >= 1 && note <= POR_NOTE_MAX);
  for (uint32_t i = from; i < batch->n; i++)
    batch->edge[i].note = (uint16_t)(note | OPEN_REDUCED);
}

/* Removes the rows that edge-lean search or sleep sets skip on top of partial order reduction.
 * Only a reduction with REDUCTION_PATH may remove rows from a reduced set; the others rely on
 * all of it being fired. */
static void remove_commuting(const struct worker *w, const struct open *open, uint32_t from,
                             bool chosen) {
  struct rows *rows = open->into;
  if (w->reducer.skipped == NULL ||
      (chosen && !(w->reducer.secondary_kind->traits & REDUCTION_PATH)))
    return;
  bool faults = worker_faults(&rows->batch, from) != TS_FINE;
  remove_skipped(rows, from, &(struct skip_set){w->reducer.skipped, 0});
  if (!chosen)
    worker_note_skipped(w, &rows->batch, from);
  if (faults && worker_faults(&rows->batch, from) == TS_FINE)
    worker_hash(w, open, from);
}

/* Expands a state: tries local steps, and then the strategies that need all events. Sets
 * reducer.outcome, which is POR_REDUCED plus the strategy if a set was accepted. True if not
 * all rows fit.
 *
 * For the queue proviso, queue_proviso_advance() marks the states that were fully expanded
 * since the last attempt, if states are numbered in order of expansion. */
bool worker_fire_reduced(struct worker *w, const struct open *open, struct ts_event *cursor) {
  struct ts_batch *batch = &open->into->batch;
  uint32_t from = batch->n, note = 0;
  bool more = false, rejected = false;
  enum try_result result = TRY_NO_SET;
  const uint64_t skipped = w->stats.por.skipped;
  const bool advances = w->reducer.refused == 0 && first_open(w) != STORE_NONE;
  w->reducer.skipped = worker_skip(w, open);
  w->reducer.is_tentative =
      advances && w->reducer.tentative.capacity > 0 && !(w->watches.events & WATCH_FIRED);
  if (advances)
    queue_proviso_advance(&w->reducer.queue_proviso, open->number, w->search->budget);
  if (cost_model_wants_walk(&w->reducer.cost_model) && !open->into->has_parents)
    sample_walk(w, open);
  if (should_try(w, POR_LOCAL)) {
    uint64_t work = w->reducer.kind->enter_state(w->reducer.reduction, open->row, open->length);
    result = try_local_steps(w, open, from, &note);
    cost_model_tried(&w->reducer.cost_model, POR_LOCAL, work + COST_LOCAL);
    rejected = result == TRY_REJECTED;
  }
  w->reducer.outcome = POR_REDUCED + (uint32_t)POR_LOCAL;
  if (result != TRY_ACCEPTED) {
    result = fire_and_reduce(w, open, from, cursor, &more, &note);
    rejected |= result == TRY_REJECTED;
    w->reducer.outcome = rejected ? POR_REFUSED : POR_FULL;
    if (result == TRY_ACCEPTED)
      w->reducer.outcome = POR_REDUCED + (note - 1) / POR_SETS_EACH;
  }
  /* A reduced set is fired whole, has an event, and has no fault. */
  assert(result != TRY_ACCEPTED ||
         (!more && batch->n > from && worker_faults(batch, from) == TS_FINE));
  record_expansion(w, open, result != TRY_ACCEPTED);
  if (result == TRY_ACCEPTED)
    tag_rows(batch, from, note);
  if (result == TRY_ACCEPTED && w->reducer.needs_proviso && search_defers(w->search))
    ask_revisit(open, from);
  if (result == TRY_ACCEPTED && w->reducer.is_tentative)
    tentative_add(&w->reducer.tentative, open, from, w->reducer.outcome,
                  w->stats.por.skipped - skipped);
  remove_commuting(w, open, from, result == TRY_ACCEPTED);
  return more;
}

/* ---- sets that are checked later ---- */

/* Adjacent sets are looked up together. */
void worker_look_up_tentative(struct worker *w, struct rows *rows) {
  const struct tentative *t = &w->reducer.tentative;
  for (uint32_t i = 0; i < t->n; i++) {
    const uint32_t from = t->set[i].from;
    while (i + 1 < t->n && t->set[i + 1].from == t->set[i].to)
      i++;
    w->search->store_kind->find(w->store, rows, from, t->set[i].to);
  }
}

bool worker_confirm_set(struct worker *w, const struct rows *rows,
                        const struct tentative_set *set) {
  bool meets = false;
  w->reducer.meets_proviso = false;
  for (uint32_t i = set->from; i < set->to; i++)
    meets |= leads_on(w, rows, i, set->number + 1);
  if (w->reducer.meets_proviso)
    queue_proviso_add(&w->reducer.queue_proviso, set->number, w->search->budget);
  return meets;
}

/* A sequential search asks for all events after a migration, when it lacks the state's ref and
 * so cannot mark it. */
bool worker_replace_set(struct worker *w, const struct open *open, struct ts_event *cursor,
                        struct refused_set *set) {
  struct search_por_stats *choice = &w->stats.por;
  const uint64_t skipped = choice->skipped -= set->skipped;
  const uint32_t from = open->into->batch.n;
  choice->reduced[set->outcome - POR_REDUCED]--;
  w->reducer.refused = set->successors;
  w->reducer.outcome = POR_REFUSED;
  const bool more = set->successors == UINT64_MAX && !w->overrides.defers_proviso
                        ? worker_fire(w, open, cursor, NULL)
                        : worker_fire_reduced(w, open, cursor);
  worker_check_choice(w, open, from);
  worker_offer_sample(w, open, from);
  w->reducer.refused = 0;
  set->skipped = choice->skipped - skipped;
  set->outcome = w->reducer.outcome;
  if (w->reducer.outcome >= POR_REDUCED)
    choice->reduced[w->reducer.outcome - POR_REDUCED]++;
  else
    choice->refused++;
  return more;
}

/* This and the next function serve the queue proviso in a parallel search. A state is marked if
 * it is known to lead to a fully expanded state. The marks are bits in the store, or a bitmap
 * by state number. */
enum queue_proviso_mark worker_mark_of(const struct worker *w, uint64_t ref) {
  return mark_of(w, ref, first_open(w));
}

void worker_mark_leading(struct worker *w, uint64_t number, uint64_t ref) {
  if (uses_store_marks(w))
    w->search->store_kind->set_bits(w->store, ref, PROVISO_MARKED);
  else if (first_open(w) != STORE_NONE)
    queue_proviso_add(&w->reducer.queue_proviso, number, w->search->budget);
}

/* Tells the cost model about new states, because it watches whether the successors that it
 * sampled are reached after all. */
void worker_note_reached(struct worker *w, const struct rows *rows, uint32_t from,
                         uint32_t to) {
  for (uint32_t i = from; i < to; i++)
    if (rows->answer[i] == STORE_NEW &&
        cost_model_may_be_noted(&w->reducer.cost_model, rows->raw[i]))
      cost_model_reached(&w->reducer.cost_model, rows->raw[i]);
}

/* The note is that of tag_rows(). */
const uint64_t *worker_choose_again(struct worker *w, const uint8_t *row, uint32_t length,
                                    uint32_t note) {
  const struct reduction_kind *kind = w->reducer.kind;
  const struct ts *ts = w->search->ts;
  struct ts_batch *walk = &w->walk;
  struct ts_events events = ts_events_of(ts, row, length, walk);
  kind->enter_state(w->reducer.reduction, row, length);
  while (ts_events_next_batch(&events))
    kind->add_enabled(w->reducer.reduction, walk->edge, walk->n);
  walk->n = 0;
  uint64_t work = 0;
  /* cppcheck-suppress returnDanglingLifetime; what comes back is the reduction's own */
  return kind->choose(w->reducer.reduction, (enum por_strategy)((note - 1) / POR_SETS_EACH),
                      (note - 1) % POR_SETS_EACH, &work);
}
