/* runs.c - see runs.h. */
#include "store/runs/runs.h"

#include "store/runs/compression.h"
#include "store/runs/reader.h"

#include "base/bits.h"

enum {
  FIRST_TABLE = 64 << 10, /* bytes; it doubles whenever it is full */
  MIN_PAGE = 4 << 10,
  MAX_PAGE = 256 << 10,
  PAGES_PER_BUDGET = 1024,
  LIST_BYTES = 32 << 10, /* for the lists of runs and of pages, early in a migration */
  MIN_FAN_IN = 4
};

/* The fractions of the memory for the table, the filter, the readers of a merge, the indexes
 * and the gaps of a run. Pages leave SPARE_PART for the last three, and for the rest of the
 * search. If the disk has failed or has less room than the memory, pages may need all, so what
 * only saves time gets less by a further factor. */
enum {
  TABLE_PART = 4,
  FILTER_PART = 4,
  READERS_PART = 16,
  INDEX_PART = 32,
  GAPS_PART = 128,
  SPARE_PART = 3,
  DISKLESS_FACTOR = 4
};

static uint64_t clamp(uint64_t value, uint64_t low, uint64_t high) {
  return value < low ? low : MIN_OF(value, high);
}

static uint64_t fixed_bytes(uint32_t max_key) {
  return blocks_bytes(max_key) + compression_bytes() + 2 * writer_bytes(max_key);
}

/* A codec and the tables for packing take less than 64 rows. */
uint64_t runs_min_bytes(const struct ts_shape *shape) {
  const uint32_t max_key = keys_max_bytes(shape);
  return sizeof(struct run_set) + fixed_bytes(max_key) + FIRST_TABLE +
         collector_min_bytes(max_key) + LIST_BYTES + 64 * (uint64_t)max_key;
}

void runs_divide_memory(struct run_set *s) {
  const uint32_t max_key = s->blocks.max_key;
  const uint64_t all =
      budget_used_all(s->budget) - fixed_bytes(max_key) + budget_left(s->whole);
  const struct disk *disk = s->blocks.pages.file.disk;
  const bool has_room = disk->error == 0 && disk->room >= all / s->scale;
  const uint64_t base = has_room ? all : all / DISKLESS_FACTOR;
  const uint64_t table = clamp(base / TABLE_PART, FIRST_TABLE, COLLECTOR_MAX_BYTES);
  const uint64_t readers = all / READERS_PART / reader_max_bytes(max_key);
  s->quota = (struct runs_quotas){
      .table = clamp(table / s->scale, collector_min_bytes(max_key), COLLECTOR_MAX_BYTES),
      .filter = base / FILTER_PART / s->scale,
      .gaps = base / GAPS_PART / s->scale,
      .fan_in = (uint32_t)clamp(readers / s->scale, MIN_FAN_IN, MERGE_MAX_RUNS)};
  s->blocks.pages.quota =
      (all - MIN_OF(all, all / SPARE_PART + table + base / FILTER_PART)) / s->scale;
  s->blocks.pages.full_quota = s->scale > 1 ? all / s->scale : UINT64_MAX;
  if (s->is_adopting) /* the memory that a migration frees may be wanted elsewhere */
    s->blocks.pages.quota = 0;
  s->blocks.sparseness = (s->n_states + s->n_candidates) / (all / INDEX_PART / s->scale + 1);
}

size_t runs_first_table(const struct run_set *s) {
  return clamp(FIRST_TABLE, collector_min_bytes(s->blocks.max_key), s->quota.table);
}

bool runs_open(struct run_set *s, const struct store_config *config) {
  const uint32_t max_key = keys_max_bytes(config->shape);
  s->whole = config->budget;
  s->budget = budget_share(s->whole, UINT64_MAX);
  s->scale = config->scale > 0 ? config->scale : 1;
  s->n_states = config->states;
  s->is_adopting = config->states > 0;
  const uint64_t page = budget_limit(s->whole) / PAGES_PER_BUDGET / s->scale;
  s->blocks = (struct blocks){
      .pages = {.budget = s->budget,
                .file = {.disk = config->disk},
                .page_bytes = clamp(page, MIN_PAGE, MAX_PAGE) / MIN_PAGE * MIN_PAGE},
      .max_key = max_key,
      .body_target = (uint32_t)clamp(BLOCK_BYTES / s->scale, KEY_SLACK, BLOCK_BYTES)};
  if (s->budget == NULL || collector_min_bytes(max_key) > COLLECTOR_MAX_BYTES ||
      !blocks_open(&s->blocks) || !compression_open(&s->blocks) ||
      !keys_open(&s->keys, config->shape, s->budget) || !writer_open(&s->writer, &s->blocks) ||
      !writer_open(&s->log_writer, &s->blocks))
    return false;
  s->merge.key = budget_alloc(s->budget, BUDGET_STORE, max_key);
  if (config->keeps_links)
    s->links = run_open(&s->blocks, ENTRY_LINK);
  runs_divide_memory(s);
  return s->merge.key != NULL && !s->blocks.has_failed &&
         collector_reset(&s->table, s->budget, runs_first_table(s));
}

void runs_close(struct run_set *s) {
  struct run **const list[] = {&s->stored, &s->level,   &s->adopted, &s->candidates,
                               &s->links,  &s->sources, &s->output};
  if (s->budget == NULL)
    return;
  for (size_t i = 0; i < COUNT_OF(list); i++)
    run_close(list[i]);
  runs_reset_filter(s, 0);
  collector_close(&s->table, s->budget);
  budget_free(s->budget, BUDGET_STORE, s->merge.key, s->blocks.max_key);
  writer_close(&s->writer, &s->blocks);
  writer_close(&s->log_writer, &s->blocks);
  keys_close(&s->keys);
  compression_close(&s->blocks);
  blocks_close(&s->blocks);
  assert(budget_used_all(s->budget) == 0);
  budget_close(s->budget);
}

void runs_reset_filter(struct run_set *s, uint64_t words) {
  struct key_filter *f = &s->filter;
  const size_t bytes = words * sizeof *f->word;
  budget_unmap(s->budget, BUDGET_STORE, f->word, f->n * sizeof *f->word);
  f->word =
      words == 0 ? NULL : budget_map(s->budget, BUDGET_STORE, bytes, bytes >= BUDGET_HUGE);
  f->n = f->word == NULL ? 0 : words;
}

unsigned runs_candidate_data(const struct run_set *s) {
  return ENTRY_FLAGS | (s->links != NULL ? ENTRY_LINK : 0u);
}

void runs_write_table(struct run_set *s, struct run **list) {
  const bool are_candidates = list == &s->candidates;
  if (s->table.n == 0)
    return;
  assert(s->phase == RUNS_GATHERING);
  struct run *run = run_open(&s->blocks, are_candidates ? runs_candidate_data(s) : 0);
  if (run == NULL)
    return;
  s->n_candidates += are_candidates ? s->table.n : 0;
  runs_divide_memory(s);
  if (s->filter.n * sizeof *s->filter.word > 2 * s->quota.filter)
    runs_reset_filter(s, 0);
  collector_write(&s->table, &s->filter, &s->writer, run);
  run_insert(list, &run);
}

bool runs_add(struct run_set *s, struct run **list, const struct entry *entry, uint64_t hash) {
  assert(s->phase == RUNS_GATHERING);
  s->has_revisits |= entry->revisits > 0;
  while (!s->blocks.has_failed && !collector_add(&s->table, entry, hash)) {
    runs_write_table(s, list);
    if (!s->blocks.has_failed)
      (void)collector_reset(&s->table, s->budget, MIN_OF(2 * s->table.bytes, s->quota.table));
  }
  return !s->blocks.has_failed;
}

void runs_add_link(struct run_set *s, struct store_link link) {
  if (s->links != NULL)
    writer_add(&s->log_writer, s->links, &(struct entry){.key = key_empty, .link = link});
}
