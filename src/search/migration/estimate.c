/* estimate.c - estimates the size of each store during a search, and picks the next one. See
 * estimate.h.
 *
 * bench/README.md compares the estimates with real sizes, as measured by
 * bench/estimates.py.
 */
#include "search/migration/estimate.h"
#include "search/engine.h"
#include "search/migration/curve.h"
#include "search/migration/migration.h"
#include "search/rules.h"

enum {
  ESTIMATE_MAX_STATES = 1 << 18, /* the most states that are put into a trial store */
  ESTIMATE_MIN_STATES = 1 << 14, /* with fewer stored states there is no estimate */
  ESTIMATE_ROWS = 64,
  ESTIMATE_TRY = 2 /* a trial store may take this fraction of the free memory */
};

/* The usual next store is chosen if it takes at most ESTIMATE_PLENTY of the current one.
 * Another store must take less than ESTIMATE_USUAL of the usual one, because the automaton is
 * slower than the tree and needs the open states kept in full. If there is no usual one, it
 * must take less than ESTIMATE_CLEARLY of the current store. */
static const double ESTIMATE_CLEARLY = 0.85, ESTIMATE_USUAL = 0.6, ESTIMATE_PLENTY = 0.5;

struct estimate {
  struct search *search;
  struct rows rows;
  uint64_t states; /* the number of states to estimate for */
  uint32_t n;      /* the number that are tried */
};

/* Reads states [from, to) from the current store into the rows. */
static void get_rows(struct estimate *e, uint64_t from, uint64_t to) {
  struct search *s = e->search;
  struct rows *rows = &e->rows;
  rows->batch.n = (uint32_t)(to - from);
  for (uint32_t i = 0; i < rows->batch.n; i++) {
    uint8_t *row = rows_at(rows, i);
    uint32_t length = s->store_kind->get(s->worker->store, from + i, row);
    rows->batch.edge[i] = (struct ts_edge){.length = length};
    rows->hash[i] = hash_finish(hash_raw(s->hash, row, length));
  }
}

/* Puts states [from, to) into the trial store. False if memory ran out. */
static bool put_states(struct estimate *e, const struct store_kind *kind,
                       struct store_work *work, uint32_t from, uint32_t to) {
  while (from < to) {
    uint32_t end = to - from < ESTIMATE_ROWS ? to : from + ESTIMATE_ROWS;
    get_rows(e, from, end);
    if (kind->put(work, &e->rows, 0, end - from) < end - from)
      return false;
    from = end;
  }
  return true;
}

/* Records the growth of a trial store in `curve`. False if memory ran out or there were too few
 * measurements. */
static bool try_store(struct estimate *e, const struct store_kind *kind, struct curve *curve) {
  struct store_config config = {0};
  struct store *store;
  struct store_work *work;
  uint32_t from = 0;
  bool ok = true;
  if (!search_open_store(e->search->worker, kind, &config, &store, &work))
    return false;
  curve_begin(curve, kind, e->states);
  while (ok && from < e->n) {
    const uint32_t to = (uint32_t)curve_next(curve);
    ok = put_states(e, kind, work, from, to);
    if (ok)
      curve_measure(curve, kind, store);
    from = to;
  }
  kind->end(work);
  kind->close(store);
  return ok && curve_seen(curve) > 0;
}

/* The estimated bytes per state in a store, or 0 if there is no estimate. */
static double search_estimated(const struct search_result *r, const struct store_kind *kind) {
  for (uint32_t i = 0; i < r->n_estimates; i++)
    if (r->estimate[i].kind == kind)
      return r->estimate[i].bytes;
  return 0;
}

static void insert_estimate(struct search_result *result, struct search_estimate e) {
  uint32_t at = result->n_estimates++;
  for (; at > 0 && result->estimate[at - 1].bytes > e.bytes; at--)
    result->estimate[at] = result->estimate[at - 1];
  result->estimate[at] = e;
}

void search_add_estimate(struct search_result *result, const struct store_kind *kind,
                         const struct curve *curve) {
  const double states = (double)curve->states;
  const struct curve_estimate end = curve_extrapolate(curve);
  insert_estimate(result, (struct search_estimate){kind, end.likely / states, end.low / states,
                                                   end.high / states, curve_seen(curve)});
}

void search_correct_estimate(struct search *s, const struct store_kind *kind,
                             const struct store *partial) {
  struct search_result *r = s->result;
  struct store_usage usage;
  uint32_t n = 0;
  kind->usage(partial, &usage);
  if (usage.states < ESTIMATE_MIN_STATES || search_estimated(r, kind) == 0)
    return;
  for (uint32_t i = 0; i < r->n_estimates; i++)
    if (r->estimate[i].kind != kind)
      r->estimate[n++] = r->estimate[i];
  r->n_estimates = n;
  const double each = (double)usage.bytes / (double)usage.states;
  insert_estimate(r, (struct search_estimate){
                         kind, each, (double)usage.bytes / (double)s->worker->stats.stored,
                         each, usage.states});
}

/* Whether a kind can return its states in discovery order, and cheaply. */
static bool can_enumerate(const struct store_kind *kind) {
  const unsigned needs = STORE_IDS | STORE_GETS;
  return (kind->has & needs) == needs && !(kind->has & STORE_REBUILDS);
}

/* Estimates each store from at most `max` states, except those of a fixed size (`sized`) and
 * those that rebuild states by firing events. */
static void estimate(struct search *s, uint64_t max) {
  struct estimate e = {.search = s, .states = s->worker->stats.stored};
  struct curve curve;
  uint64_t n = e.states;
  while (n > max || n > ESTIMATE_MAX_STATES)
    n /= 2;
  e.n = (uint32_t)n;
  if (!can_enumerate(s->store_kind) || s->options->forget.kind != NULL ||
      !rows_open(&e.rows, s->shape, s->budget, ESTIMATE_ROWS))
    return;
  s->result->n_estimates = 0;
  for (uint32_t i = 0; store_kinds[i] != NULL; i++)
    if (!store_kinds[i]->sized && !(store_kinds[i]->has & (STORE_REBUILDS | STORE_DEFERS)) &&
        s->result->n_estimates < SEARCH_MAX_ESTIMATES && try_store(&e, store_kinds[i], &curve))
      search_add_estimate(s->result, store_kinds[i], &curve);
  rows_close(&e.rows, s->budget);
  budget_trim();
}

/* Stays within half of the free memory, assuming that a state takes its vector and 16 bytes of
 * overhead. */
bool search_estimate_stores(struct search *s) {
  uint64_t stored = s->worker->stats.stored;
  if (s->migration.estimated || !s->options->store.migrates || stored < ESTIMATE_MIN_STATES)
    return false;
  s->migration.estimated = true;
  estimate(s, budget_left_nominal(s->budget) / ESTIMATE_TRY / (ts_stride(s->shape) + 16));
  return s->result->n_estimates > 0;
}

void search_save_estimates(struct search *s) {
  struct search_saved_estimates *saved = &s->migration.saved;
  *saved = (struct search_saved_estimates){.limit = budget_limit(s->budget),
                                           .n = s->result->n_estimates};
  for (uint32_t i = 0; i < saved->n; i++) {
    const struct search_estimate *e = &s->result->estimate[i];
    saved->kind[i] = store_position(e->kind);
    saved->size[i][0] = e->bytes;
    saved->size[i][1] = e->low;
    saved->size[i][2] = e->high;
    saved->states[i] = e->states;
  }
}

void search_restore_estimates(struct search *s) {
  const struct search_saved_estimates *saved = &s->migration.saved;
  if (saved->n == 0 || saved->n > SEARCH_MAX_ESTIMATES ||
      saved->limit <= budget_limit(s->budget) / 2)
    return;
  s->migration.estimated = true;
  s->result->n_estimates = 0;
  for (uint32_t i = 0; i < saved->n; i++)
    for (uint32_t k = 0; store_kinds[k] != NULL; k++)
      if (k == saved->kind[i])
        insert_estimate(s->result, (struct search_estimate){
                                       store_kinds[k], saved->size[i][0], saved->size[i][1],
                                       saved->size[i][2], saved->states[i]});
}

uint32_t search_note_growth(void *worker, struct rows *rows, uint32_t from, uint32_t to,
                            bool put) {
  const struct worker *w = worker;
  const struct search *s = w->search;
  struct curve *curve = s->options->growth;
  (void)rows;
  (void)from;
  if (put && w->found >= curve_next(curve))
    curve_measure(curve, s->store_kind, s->store);
  return to;
}

/* The arcs on disk take several times the space of compressed states in memory. */
bool search_yields_to_disk(const struct search_options *o, const struct search_result *r) {
  struct disk disk = o->disk;
  return o->store.has_disk_fallback && r->error.kind == SEARCH_NO_ERROR && disk_probe(&disk) &&
         disk.room / SEARCH_AMPLE_DISK >= budget_limit(r->budget);
}

bool search_allows_store(const struct search *s, const struct store_kind *kind) {
  struct search_options options = *s->options;
  if (!(kind->has & STORE_GETS) && search_yields_to_disk(s->options, s->result)) /* automaton */
    return false;
  if (!(s->worker->engine->needs & ENGINE_CYCLES) && !s->is_partition)
    return true;
  options.store = (struct search_store_options){.kind = kind};
  return search_refusal(&options) == NULL;
}

/* The bytes per state of the current store; 0 before the estimates. Those are of trial stores,
 * which do not encode. */
static double current_size(const struct search *s) {
  const double estimated = search_estimated(s->result, s->store_kind);
  struct store_usage usage;
  if (estimated == 0 || s->codec == NULL || codec_phase(s->codec) == CODEC_LEARNING)
    return estimated;
  s->store_kind->usage(s->store, &usage);
  return (double)usage.bytes / (double)usage.states;
}

bool search_may_gain(const struct search *s, const struct store_kind *kind) {
  const double now = s->result->n_migrations == 0 ? current_size(s) : 0;
  const double then = search_estimated(s->result, kind);
  return now == 0 || (then > 0 && then < ESTIMATE_CLEARLY * now);
}

const struct store_kind *search_better_store(const struct search *s,
                                             const struct store_kind *next) {
  const struct search_result *r = s->result;
  const double now = current_size(s);
  if (next != NULL && search_estimated(r, next) <= ESTIMATE_PLENTY * now)
    return next;
  if (next != NULL && now > 0 && search_estimated(r, next) > now)
    next = NULL;
  double most =
      next == NULL ? ESTIMATE_CLEARLY * now : ESTIMATE_USUAL * search_estimated(r, next);
  for (uint32_t i = 0; i < r->n_estimates; i++)
    if ((r->estimate[i].kind->has & STORE_EXACT) && r->estimate[i].bytes < most &&
        search_allows_store(s, r->estimate[i].kind))
      return r->estimate[i].kind == s->store_kind ? next : r->estimate[i].kind;
  return next;
}
