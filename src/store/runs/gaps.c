/* gaps.c - see gaps.h.
 *
 * run.gaps is an ascending list of keys, two for each gap: the run has no key strictly between
 * those at positions 2i and 2i + 1.
 */
#include "store/runs/gaps.h"

#include "store/runs/reader.h"

/* Forgets the gaps if they fill their memory. If they have saved less than they cost, no more
 * are learned. */
static bool has_room(struct run *run, uint64_t max_bytes) {
  if (run->gaps.n < 2 * GAPS_MAX && key_list_bytes(&run->gaps) < max_bytes)
    return true;
  if (run->gap_hits <= run->gaps.n)
    return false;
  key_list_free(&run->gaps, run->blocks->pages.budget);
  run->gap_hits = 0;
  return true;
}

/* Inserts the gap before the entry with this ordinal. Before the first entry, it begins at the
 * empty key. */
static void learn(struct run *run, uint64_t position, uint64_t ordinal) {
  struct budget *budget = run->blocks->pages.budget;
  const struct entry none = {.key = key_empty};
  const struct entry *low = ordinal == 0 ? &none : reader_get(run, ordinal - 1);
  if (low == NULL || !key_list_insert(&run->gaps, budget, position, low->key))
    return;
  const struct entry *high = reader_get(run, ordinal);
  if (high == NULL || !key_list_insert(&run->gaps, budget, position + 1, high->key))
    key_list_free(&run->gaps, budget);
}

bool gaps_look_up(struct run *run, struct key key, uint64_t max_bytes) {
  const uint64_t position = key_list_rank(&run->gaps, key);
  if (position % 2 == 1) {
    run->gap_hits++;
    return key_compare(key, key_list_at(&run->gaps, position)) == 0;
  }
  if (reader_contains(run, key))
    return true;
  if (!run->blocks->has_failed && key.size > 0 && reader_rank(run) < run->n &&
      has_room(run, max_bytes)) {
    learn(run, run->gaps.n == 0 ? 0 : position, reader_rank(run));
    reader_rewind(run);
  }
  return false;
}
