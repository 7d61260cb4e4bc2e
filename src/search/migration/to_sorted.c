/* to_sorted.c - the last migration of a breadth-first search, to the store `sorted`.
 *
 * That store takes over the parent links, the queue and the states, and each of them frees its
 * memory as it goes. It needs a fixed amount to begin with, which the search holds in reserve,
 * and can put all else on disk.
 *
 * The migration may begin wherever an allocation fails. The latest new states may then still
 * lack their links or their places in the queue, so these are taken from the current rows. Nor
 * does it matter if another migration has stopped halfway.
 */
#include "search/error/paths.h"
#include "search/migration/migration.h"
#include "search/polling.h"
#include "search/rules_traits.h"

#include "base/system/system.h"
#include "ts/describe/profile.h"

enum {
  OBSERVED_STATES = 1 << 18,
  POLL_ITEMS = 1 << 10, /* links or states between two polls of the clock */
  SPARE_PART =
      2 /* the store gains nothing unless it gets this fraction more than its reserve */
};

/* A store, and a position for its each(). */
struct source_store {
  const struct store_kind *kind;
  struct store_work *work;
  uint64_t cursor;
};

/* ---- whether to migrate ---- */

static const struct store_kind *sorted_kind(void) {
  return store_by_name("sorted");
}

bool search_may_sort(const struct search *s) {
  const struct search_options *o = s->options;
  return !SYSTEM_IS_BROWSER && o->store.may_sort && !s->migration.declines_sorting &&
         s->migration.rows.hash != NULL && rules_may_sort(o) &&
         (s->store_kind->has & STORE_DRAINS) && (s->store_kind->has & STORE_GETS) &&
         s->result->n_migrations < SEARCH_MAX_MIGRATIONS;
}

/* Whether the disk has room for so many budgets. A forced migration (--move-after) may come
 * before it is examined. */
static bool disk_holds(const struct search *s, uint64_t budgets) {
  const struct disk *given = &s->options->disk, *probed = &s->migration.probed_disk;
  const uint64_t room = probed->folder != NULL ? probed->room
                        : given->limit > 0     ? given->limit
                                               : UINT64_MAX;
  return given->folder != NULL && probed->error == 0 &&
         room / budgets >= budget_limit(s->budget);
}

const struct store_kind *search_next_towards_sorted(const struct search *s) {
  const bool uses_tree = s->store_kind == store_kinds[0] && !s->options->store.skips_tree &&
                         disk_holds(s, SEARCH_AMPLE_DISK);
  return uses_tree ? store_by_name("tree") : sorted_kind();
}

void search_release_reserve(struct search *s) {
  budget_return(s->budget, BUDGET_OTHER, s->migration.reserve);
  s->migration.reserve = 0;
}

/* Without a disk, the states go from the first store straight to `sorted`: a compressing one
 * would free too little on the way. So a search that is in one has declined before it was
 * saved.
 */
static bool has_passed_sorted(const struct search *s) {
  return s->store_kind != store_kinds[0] && !s->migration.follows_others && !disk_holds(s, 1);
}

void search_hold_reserve(struct search *s) {
  if (s->migration.reserve > 0 || !search_may_sort(s))
    return;
  s->migration.probed_disk = s->options->disk;
  (void)disk_probe(&s->migration.probed_disk);
  const uint64_t bytes =
      sorted_kind()->deferral->min_bytes(s->shape) + rows_bytes(s->shape, STORE_DRAIN);
  const uint64_t all = budget_used(s->budget, BUDGET_STORE) +
                       budget_used(s->budget, BUDGET_PARENTS) + budget_left(s->budget);
  if (all < bytes + bytes / SPARE_PART || has_passed_sorted(s))
    s->migration.declines_sorting = true;
  else if (budget_claim(s->budget, BUDGET_OTHER, bytes))
    s->migration.reserve = bytes;
}

/* Such a search would probably fill the disk, only to give the same advice. */
static bool seems_unbounded(const struct search *s) {
  const struct search_options *o = s->options;
  return disk_holds(s, 1) && o->disk.limit == 0 && o->store.migrate_after == 0 &&
         !o->store.ignores_growth && !s->migration.follows_others && o->profile != NULL &&
         profile_is_growing(o->profile, o->profiled);
}

/* ---- the transfer ---- */

struct transfer {
  struct search *search;
  const struct store_deferral *to;
  struct store *store;
  uint64_t n_links; /* the links that have been adopted */
  uint64_t items;
};

static struct transfer transfer_of(struct search *s) {
  return (struct transfer){
      .search = s, .to = sorted_kind()->deferral, .store = s->migration.to.store};
}

static bool goes_on(struct transfer *t) {
  if (++t->items % POLL_ITEMS == 0)
    worker_check_limits(t->search->worker);
  return !t->search->stop;
}

static void observe(struct transfer *t, struct source_store source) {
  struct search_migration_state *m = &t->search->migration;
  struct rows *rows = &t->search->resolved;
  for (uint32_t seen = 0, n = 1; n > 0 && seen < OBSERVED_STATES; seen += n) {
    n = source.kind->each(source.work, &source.cursor, rows, m->bits);
    for (uint32_t i = 0; i < n; i++)
      t->to->observe(t->store, rows_at(rows, i), rows->batch.edge[i].length);
  }
}

static bool take_link(void *transfer, struct store_link link) {
  struct transfer *t = transfer;
  t->n_links++;
  return t->to->adopt_link(t->store, link) && goes_on(t);
}

static bool take_open(void *transfer, const uint8_t *row, uint32_t length) {
  struct transfer *t = transfer;
  return t->to->adopt_open(t->store, row, length) && goes_on(t);
}

/* The row of the state with this number, which is one of the last new ones in the range. */
static uint32_t row_of(const struct search *s, const struct open_range *range,
                       uint64_t number) {
  assert(range->rows != NULL);
  uint32_t i = range->to;
  for (uint64_t later = s->worker->found - number; later > 0; later -= range->rows->answer[i]) {
    assert(i > range->from);
    i--;
  }
  return i;
}

static bool transfer_links(struct transfer *t, const struct open_range *range) {
  struct search *s = t->search;
  struct worker *w = s->worker;
  if (!search_keeps_links(s))
    return true;
  bool fine = s->is_partition ? w->overrides.hand_over_links(w, take_link, t)
                              : path_source_hand_over(s, take_link, t);
  assert(!fine || range->rows != NULL || t->n_links >= w->found);
  while (fine && range->rows != NULL && t->n_links < w->found) {
    const uint32_t i = row_of(s, range, t->n_links);
    fine = take_link(
        t, (struct store_link){range->rows->pred[i], range->rows->batch.edge[i].event});
  }
  return fine;
}

/* With ids, which may be NULL, a store is also the rest of the queue. */
static bool transfer_rows(struct transfer *t, const struct rows *rows, const uint64_t *id) {
  uint64_t *next_open = &t->search->migration.next_open;
  for (uint32_t i = 0; i < rows->batch.n; i++) {
    const uint32_t length = rows->batch.edge[i].length;
    const bool is_open = id != NULL && id[i] == *next_open;
    *next_open += is_open ? 1 : 0;
    if ((is_open && !take_open(t, rows_at(rows, i), length)) ||
        !t->to->adopt_stored(t->store, rows_at(rows, i), length) || !goes_on(t))
      return false;
  }
  return true;
}

/* Takes the next states of a store, at least `most` unless it has fewer. *is_done says whether
 * none is left. */
static bool transfer_store(struct transfer *t, struct source_store *source, uint64_t most,
                           bool *is_done) {
  struct rows *rows = &t->search->resolved;
  for (uint64_t moved = 0; moved < most; moved += rows->batch.n) {
    *is_done = store_drain(source->kind, source->work, &source->cursor, rows,
                           t->search->migration.bits) == 0;
    if (*is_done)
      return true;
    if (!transfer_rows(t, rows, source->kind->has & STORE_IDS ? rows->ref : NULL))
      return false;
  }
  return true;
}

/* What comes before the states of the old store: the links and the queue. */
static bool transfer_first(struct search *s, const struct open_range *range,
                           const struct migration_target *partial) {
  struct transfer t = transfer_of(s);
  struct worker *w = s->worker;
  struct search_migration_state *m = &s->migration;
  const struct frontier_handover queue = {
      sorted_kind(), m->to.work, partial != NULL ? partial->work : NULL, take_open, &t};
  observe(&t, (struct source_store){s->store_kind, w->store, m->cursor});
  if (m->cursor == 0)
    s->store_kind->release(w->store, 0, 0);
  return transfer_links(&t, range) && w->order->hand_over(w->frontier, &queue, &m->next_open) &&
         (partial == NULL || transfer_rows(&t, &m->rows, m->old_ref));
}

/* What comes after them. */
static bool transfer_last(struct transfer *t, const struct open_range *range,
                          const struct migration_target *partial) {
  struct search *s = t->search;
  bool is_done = false;
  if (partial != NULL &&
      !transfer_store(t, &(struct source_store){partial->kind, partial->work, 0}, UINT64_MAX,
                      &is_done))
    return false;
  for (uint64_t number = s->migration.next_open; number < s->worker->found; number++) {
    const uint32_t i = row_of(s, range, number);
    if (!take_open(t, rows_at(range->rows, i), range->rows->batch.edge[i].length))
      return false;
  }
  return t->to->end_adoption(t->store);
}

/* ---- beginning and end ---- */

static void install_sorted(struct search *s, bool has_all) {
  const struct search_options *o = s->options;
  if (!has_all)
    search_fail_migration(s, sorted_kind());
  search_install_target(s);
  s->worker->stats.memory.is_sorted = true;
  if (o->sorted != NULL && !s->stop)
    o->sorted(o->context, o, s->worker->stats.stored);
}

static bool open_sorted(struct search *s) {
  s->migration.to = (struct migration_target){.kind = sorted_kind(),
                                              .config.states = s->worker->stats.stored};
  if (search_open_target(s))
    return true;
  if (s->options->engine == NULL) /* a search for cycles keeps its arcs there */
    s->disk = (struct disk){0};
  rows_close(&s->resolved, s->budget);
  return false;
}

void search_begin_sorting(struct search *s, const struct open_range *range,
                          const struct migration_target *partial) {
  const bool has_all_states = partial == NULL || (partial->kind->has & STORE_GETS);
  if (s->stop || !search_may_sort(s) || !has_all_states)
    return;
  search_release_reserve(s);
  s->result->seems_unbounded = seems_unbounded(s);
  s->migration.declines_sorting = s->result->seems_unbounded || !open_sorted(s);
  if (!s->migration.declines_sorting && !transfer_first(s, range, partial))
    install_sorted(s, false);
}

void search_continue_sorting(struct search *s, const struct open_range *range,
                             const struct migration_target *partial) {
  struct transfer t = transfer_of(s);
  struct source_store old = {s->store_kind, s->worker->store, s->migration.cursor};
  bool is_done = false;
  const bool fine = !s->stop && transfer_store(&t, &old, search_slice_states(s), &is_done);
  s->migration.cursor = old.cursor;
  if (!fine || is_done)
    install_sorted(s, fine && transfer_last(&t, range, partial));
}

bool search_reopen_sorting(struct search *s) {
  return search_open_target(s) && transfer_first(s, &(struct open_range){.rows = NULL}, NULL);
}
