/* resolve.c - turns the candidates of a level into the next level, in short steps. See runs.h.
 *
 * First, stored runs of similar size are merged, which keeps their number logarithmic, and so
 * are the candidates' runs if they are too many for one merge. That merge then looks each
 * candidate up in the stored runs. It reads a block at most once, and only if a candidate may
 * be in it. Last, the filter is rebuilt if the states have outgrown it.
 */
#include "store/runs/gaps.h"
#include "store/runs/reader.h"
#include "store/runs/runs.h"

#include "base/bits.h"
#include "base/prefetch.h"

enum {
  STEP_COST = 1000000,
  ENTRY_COST = 30,
  /* A stored run is merged with all shorter ones once they have this multiple of its entries.
   */
  MERGE_RATIO = 2,
  NARROW_RATIO = 64, /* a run with this many entries for each candidate keeps its gaps */
  /* Bits for each state: in a new filter, when that is replaced, and when it is of no more use.
   */
  FILTER_NEW_BITS = 64,
  FILTER_FULL_BITS = 16,
  FILTER_MIN_BITS = 2,
  FILTER_MIN_WORDS = 512,
  FILTER_BATCH = 32 /* keys whose cache misses overlap */
};

/* ---- choosing the next merge ---- */

static uint64_t count_runs(const struct run *run) {
  uint64_t n = 0;
  for (; run != NULL; run = run->next)
    n++;
  return n;
}

/* How many of the shortest stored runs are due for a merge. */
static uint64_t count_due(const struct run *run) {
  uint64_t due = 0, shorter = 0;
  for (uint64_t n = 1; run != NULL; run = run->next, n++) {
    if (shorter >= MERGE_RATIO * run->n)
      due = n;
    shorter += run->n;
  }
  return due;
}

/* Begins to merge the first n runs of a list, or as many as memory allows. */
static void begin_merge(struct run_set *s, struct run **list, uint64_t n, unsigned data) {
  assert(s->sources == NULL && s->output == NULL);
  for (n = MIN_OF(n, s->quota.fan_in); n > 0 && *list != NULL; n--) {
    struct run *run = *list;
    *list = run->next;
    run->next = s->sources;
    run->taken = 0;
    s->sources = run;
  }
  s->output = run_open(&s->blocks, data);
  merge_begin(&s->merge, s->sources);
}

static void begin_next_merge(struct run_set *s) {
  const uint64_t due = count_due(s->stored), n = count_runs(s->candidates);
  if (due > 0) {
    s->phase = RUNS_MERGING_STORED;
    begin_merge(s, &s->stored, due, 0);
  } else if (n > s->quota.fan_in) {
    s->phase = RUNS_MERGING_CANDIDATES;
    begin_merge(s, &s->candidates, n - s->quota.fan_in + 1, runs_candidate_data(s));
  } else {
    s->phase = RUNS_SUBTRACTING;
    begin_merge(s, &s->candidates, n, s->has_revisits ? ENTRY_FLAGS : 0);
    for (struct run *run = s->stored; run != NULL; run = run->next)
      reader_rewind(run);
  }
}

static void end_level(struct run_set *s) {
  run_insert(&s->stored, &s->level);
  runs_write_table(s, &s->candidates);
  begin_next_merge(s);
}

static void end_merge(struct run_set *s, struct run **list) {
  writer_flush(&s->writer);
  run_close(&s->sources);
  run_insert(list, &s->output);
}

/* ---- the filter ---- */

/* A filter is replaced only by one of at least twice its size. */
static void begin_filtering(struct run_set *s) {
  const uint64_t wanted = s->n_states * FILTER_NEW_BITS / 64 + FILTER_MIN_WORDS;
  const uint64_t most = MIN_OF(s->quota.filter / sizeof *s->filter.word, UINT32_MAX);
  const uint64_t words = 2 * wanted > most ? most : wanted;
  s->phase = RUNS_GATHERING;
  if (64 * s->filter.n >= s->n_states * FILTER_FULL_BITS)
    return;
  if (words >= 2 * s->filter.n && 64 * words >= s->n_states * 2 * FILTER_MIN_BITS) {
    runs_reset_filter(s, words);
    s->filtered = s->level != NULL ? s->level : s->stored;
    s->filtered_at = 0;
    s->phase = s->filter.word != NULL ? RUNS_FILTERING : RUNS_GATHERING;
  } else if (64 * s->filter.n < s->n_states * FILTER_MIN_BITS) {
    runs_reset_filter(s, 0);
  }
}

static void filter_some(struct run_set *s) {
  uint64_t hash[FILTER_BATCH];
  uint32_t n = 0;
  for (const struct entry *entry;
       n < FILTER_BATCH && (entry = reader_get(s->filtered, s->filtered_at++)) != NULL; n++) {
    hash[n] = key_hash(entry->key);
    prefetch_write(filter_word(&s->filter, hash[n]));
  }
  for (uint32_t i = 0; i < n; i++)
    (void)filter_add(&s->filter, hash[i]);
  if (n == FILTER_BATCH)
    return;
  s->filtered = s->filtered == s->level ? s->stored : s->filtered->next;
  s->filtered_at = 0;
  if (s->filtered == NULL)
    s->phase = RUNS_GATHERING;
}

/* ---- the merges ---- */

static void merge_one(struct run_set *s, struct run **list) {
  const struct entry *entry = merge_next(&s->merge);
  if (entry != NULL) {
    writer_add(&s->writer, s->output, entry);
  } else {
    end_merge(s, list);
    begin_next_merge(s);
  }
}

static bool is_narrow(const struct run_set *s, const struct run *run) {
  return s->n_candidates < GAPS_MAX && run->n > s->n_candidates * (NARROW_RATIO / s->scale + 1);
}

/* The shortest runs come first. They are the latest, where most duplicates are. */
static bool is_stored(const struct run_set *s, struct key key) {
  for (struct run *run = s->stored; run != NULL; run = run->next)
    if (is_narrow(s, run) ? gaps_look_up(run, key, s->quota.gaps) : reader_contains(run, key))
      return true;
  return false;
}

static void subtract_one(struct run_set *s, struct rows *rows) {
  const struct entry *entry = merge_next(&s->merge);
  if (entry == NULL) {
    end_merge(s, &s->level);
    s->n_candidates = 0;
    begin_filtering(s);
    return;
  }
  assert(!entry->is_new || !is_stored(s, entry->key));
  const bool is_new = entry->is_new || !is_stored(s, entry->key);
  if (!is_new && entry->revisits == 0)
    return;
  writer_add(&s->writer, s->output,
             &(struct entry){.key = entry->key, .revisits = is_new ? 0 : entry->revisits});
  runs_add_link(s, entry->link);
  s->n_states += is_new ? 1 : 0;
  const uint32_t i = rows->batch.n++;
  rows->batch.edge[i] =
      (struct ts_edge){.event = entry->link.event,
                       .length = keys_decode(&s->keys, entry->key, rows_at(rows, i))};
  rows->pred[i] = s->links != NULL ? entry->link.parent : STORE_NONE;
  rows->answer[i] = is_new ? STORE_NEW : STORE_OLD;
}

bool runs_resolve(struct run_set *s, struct rows *rows) {
  struct blocks *b = &s->blocks;
  rows->batch.n = 0;
  if (s->phase == RUNS_GATHERING && !b->has_failed)
    end_level(s);
  for (const uint64_t end = b->cost + STEP_COST / s->scale;
       s->phase != RUNS_GATHERING && !b->has_failed && b->cost <= end &&
       rows->batch.n < rows->batch.capacity;
       b->cost += ENTRY_COST) {
    if (s->phase == RUNS_SUBTRACTING)
      subtract_one(s, rows);
    else if (s->phase == RUNS_FILTERING)
      filter_some(s);
    else
      merge_one(s, s->phase == RUNS_MERGING_STORED ? &s->stored : &s->candidates);
  }
  return !b->has_failed;
}
