/* sorted.c - states in sorted, compressed runs, with delayed duplicate detection.
 *
 * After Stern and Dill, "Using magnetic disk instead of main memory in the Murphi verifier"
 * (CAV 1998). Sorted states differ little from their neighbours, and are read only in order, so
 * they take little space and can be on disk. docs/background/memory.md explains the method, and
 * runs/runs.h the parts.
 */
#include "store/runs/reader.h"
#include "store/runs/runs.h"

#include "base/bits.h"
#include "base/prefetch.h"

/* A path is read backwards and a block forwards, so this many links are read at once. */
enum { CACHED_LINKS = 256 };

struct store {
  struct store_work work; /* there is only one worker */
  struct run_set runs;
  uint64_t first_cached, n_cached;
  struct store_link cached[CACHED_LINKS];
};

static void sorted_close(struct store *s) {
  runs_close(&s->runs);
  budget_free(s->runs.whole, BUDGET_STORE, s, sizeof *s);
}

static void sorted_observe(struct store *s, const uint8_t *row, uint32_t length) {
  keys_observe(&s->runs.keys, row, length);
}

static struct store *sorted_open(const struct store_config *config) {
  const struct ts_batch *sample = config->sample;
  struct store *s = budget_alloc(config->budget, BUDGET_STORE, sizeof *s);
  if (s == NULL)
    return NULL;
  if (!runs_open(&s->runs, config)) {
    sorted_close(s);
    return NULL;
  }
  s->work.store = s;
  for (uint32_t i = 0; sample != NULL && i < sample->n; i++)
    sorted_observe(s, sample->rows + i * sample->stride, sample->edge[i].length);
  return s;
}

static struct store_work *sorted_begin(struct store *s) {
  return &s->work;
}

static void sorted_end(struct store_work *) {
}

/* ---- searching ---- */

static uint32_t sorted_put(struct store_work *work, struct rows *rows, uint32_t from,
                           uint32_t to) {
  struct run_set *runs = &work->store->runs;
  for (uint32_t i = from; i < to; i++) {
    const struct ts_edge *edge = &rows->batch.edge[i];
    const struct entry entry = {.key = keys_encode(&runs->keys, rows_at(rows, i), edge->length),
                                .link = {rows->pred[i], edge->event},
                                .revisits = (uint8_t)store_asked_revisit(edge)};
    if (!runs_add(runs, &runs->candidates, &entry, rows->hash[i]))
      return i;
    rows->answer[i] = STORE_OLD;
    rows->ref[i] = 0;
  }
  return to;
}

/* After a migration, there may be too many runs for each to keep a reader. */
static bool contains(struct run *list, struct key key) {
  bool is_found = false;
  for (struct run *run = list; run != NULL && !is_found; run = run->next) {
    reader_rewind(run);
    is_found = reader_contains(run, key);
    run_close_reader(run);
  }
  return is_found;
}

/* This reads a block of every run, and so serves only samples. */
static void sorted_find(struct store_work *work, struct rows *rows, uint32_t from,
                        uint32_t to) {
  struct run_set *runs = &work->store->runs;
  assert(runs->phase == RUNS_GATHERING);
  for (uint32_t i = from; i < to; i++) {
    const struct key key =
        keys_encode(&runs->keys, rows_at(rows, i), rows->batch.edge[i].length);
    const bool is_old = contains(runs->level, key) || contains(runs->stored, key);
    rows->answer[i] = is_old ? STORE_OLD : STORE_NEW;
    rows->ref[i] = is_old ? 0 : STORE_NONE;
  }
}

static void sorted_prefetch(const struct store_work *work, const uint64_t *hash, uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    prefetch_write(collector_slot(&work->store->runs.table, hash[i]));
}

/* A failure counts as pending, so that the search cannot end without learning of it. */
static uint64_t sorted_pending(const struct store *s) {
  const struct run_set *runs = &s->runs;
  return runs->n_candidates + runs->table.n +
         (runs->phase != RUNS_GATHERING || runs->blocks.has_failed ? 1 : 0);
}

static bool sorted_resolve(struct store *s, struct rows *rows, uint64_t *cost) {
  const uint64_t before = s->runs.blocks.cost;
  const bool fine = runs_resolve(&s->runs, rows);
  *cost += s->runs.blocks.cost - before;
  return fine;
}

static bool sorted_take(struct store *s, uint8_t *row, uint32_t *length, uint32_t *revisits) {
  struct run_set *runs = &s->runs;
  if (runs->adopted != NULL && runs->adopted->taken == runs->adopted->n)
    run_close(&runs->adopted);
  struct run *run = runs->adopted != NULL ? runs->adopted : runs->level;
  const struct entry *entry = run == NULL ? NULL : reader_get(run, run->taken++);
  if (entry == NULL)
    return blocks_fail(&runs->blocks);
  *length = keys_decode(&runs->keys, entry->key, row);
  *revisits = entry->revisits;
  return !runs->blocks.has_failed;
}

/* Reads the links that end with this one. The latest are still in their writer. */
static bool cache_links(struct store *s, uint64_t number) {
  const struct writer *writer = &s->runs.log_writer;
  struct run *links = s->runs.links;
  const uint64_t start = number < links->n ? 0 : links->n;
  const uint64_t first = number - MIN_OF(number - start, CACHED_LINKS - 1);
  s->n_cached = 0;
  if (number >= links->n) {
    if (writer->run != links || number - start >= writer->n)
      return false;
    writer_read_links(writer, (uint32_t)(first - start), (uint32_t)(number - start) + 1,
                      s->cached);
  }
  for (uint64_t i = first; i <= number && number < links->n; i++) {
    const struct entry *entry = reader_get(links, i);
    if (entry == NULL)
      return false;
    s->cached[i - first] = entry->link;
  }
  s->first_cached = first;
  s->n_cached = number - first + 1;
  return true;
}

/* If memory has run out, the search is over, and the table can make room for a reader. */
static bool sorted_link(struct store *s, uint64_t number, struct store_link *link) {
  struct run_set *runs = &s->runs;
  if (number - s->first_cached >= s->n_cached && !cache_links(s, number)) {
    blocks_fail(&runs->blocks);
    runs->table.n = 0;
    (void)collector_reset(&runs->table, runs->budget,
                          collector_min_bytes(runs->blocks.max_key));
    if (!cache_links(s, number))
      return false;
  }
  *link = s->cached[number - s->first_cached];
  return true;
}

static void sorted_shrink(struct store *s) {
  struct run_set *runs = &s->runs;
  if (runs->phase != RUNS_GATHERING)
    return;
  runs_write_table(runs, &runs->candidates);
  runs_reset_filter(runs, 0);
  if (!runs->blocks.has_failed)
    (void)collector_reset(&runs->table, runs->budget, runs_first_table(runs));
}

/* ---- migration ---- */

static uint64_t sorted_min_bytes(const struct ts_shape *shape) {
  return sizeof(struct store) + runs_min_bytes(shape);
}

static bool sorted_adopt_link(struct store *s, struct store_link link) {
  runs_add_link(&s->runs, link);
  return !s->runs.blocks.has_failed;
}

static bool sorted_adopt_open(struct store *s, const uint8_t *row, uint32_t length) {
  struct run_set *runs = &s->runs;
  if (runs->adopted == NULL && (runs->adopted = run_open(&runs->blocks, 0)) == NULL)
    return false;
  writer_add(&runs->log_writer, runs->adopted,
             &(struct entry){.key = keys_encode(&runs->keys, row, length)});
  return !runs->blocks.has_failed;
}

static bool sorted_adopt_stored(struct store *s, const uint8_t *row, uint32_t length) {
  const struct key key = keys_encode(&s->runs.keys, row, length);
  s->runs.is_adopting = true; /* also after a checkpoint was loaded */
  return runs_add(&s->runs, &s->runs.stored, &(struct entry){.key = key}, key_hash(key));
}

static bool sorted_end_adoption(struct store *s) {
  writer_flush(&s->runs.log_writer);
  runs_write_table(&s->runs, &s->runs.stored);
  s->runs.is_adopting = false;
  return !s->runs.blocks.has_failed;
}

/* ---- statistics and checkpoints ---- */

static void sorted_usage(const struct store *s, struct store_usage *usage) {
  const struct run_set *runs = &s->runs;
  const uint64_t bytes = run_bytes(runs->stored) + run_bytes(runs->level) +
                         (runs->phase == RUNS_MERGING_STORED ? run_bytes(runs->sources) : 0) +
                         (runs->phase == RUNS_SUBTRACTING ? run_bytes(runs->output) : 0);
  *usage = (struct store_usage){.states = runs->n_states,
                                .bytes = bytes,
                                .reserved = sizeof *s + budget_used_all(runs->budget),
                                .vector_bytes = bytes,
                                .link_bytes = run_bytes(runs->links)};
}

static const char *sorted_check(struct store_work *work) {
  for (const struct run *run = work->store->runs.stored; run != NULL; run = run->next)
    if (run->n == 0 || (run->next != NULL && run->next->n < run->n))
      return "sorted: the runs are not in the order of their lengths";
  return NULL;
}

/* Saving writes out the buffers, which changes no answer. */
static void sorted_save(const struct store *s, struct sink *sink) {
  runs_save(&s->work.store->runs, sink);
}

static bool sorted_load(struct store *s, struct sink *sink) {
  return runs_load(&s->runs, sink);
}

static const struct store_deferral deferral = {
    .min_bytes = sorted_min_bytes,
    .pending = sorted_pending,
    .resolve = sorted_resolve,
    .take = sorted_take,
    .link = sorted_link,
    .shrink = sorted_shrink,
    .observe = sorted_observe,
    .adopt_link = sorted_adopt_link,
    .adopt_open = sorted_adopt_open,
    .adopt_stored = sorted_adopt_stored,
    .end_adoption = sorted_end_adoption,
};

const struct store_kind store_sorted = {
    .name = "sorted",
    .summary = "compressed, sorted runs of states, in memory and on disk; only for "
               "breadth-first search; exact",
    .has = STORE_EXACT | STORE_SAVES | STORE_DEFERS,
    .samples = 1 << 12,
    .open = sorted_open,
    .close = sorted_close,
    .begin = sorted_begin,
    .end = sorted_end,
    .put = sorted_put,
    .find = sorted_find,
    .prefetch = sorted_prefetch,
    .usage = sorted_usage,
    .check = sorted_check,
    .save = sorted_save,
    .load = sorted_load,
    .deferral = &deferral,
};
