/* marks.c - see marks.h. A mark is 1 plus the rank, or 0 if the state is no candidate. */
#include "search/forget/marks.h"

#include "search/forget/strategy.h"

#include "base/bits.h"

/* A pass evicts the first of these fractions of the stored states, and needs the second. */
enum { USUAL_PART = 8, LEAST_PART = 64 };

/* A cache of a given size evicts single states, and the sweep-line deletes all candidates after
 * each class. */
bool marks_are_useful(const struct search_options *options, const struct store_kind *store) {
  const struct search_forget_options *forget = &options->forget;
  if (forget->kind == NULL || !(forget->kind->traits & FORGET_EVICTS) ||
      (forget->kind->traits & FORGET_CLASSES) || forget->cache_size > 0 ||
      !(store->has & STORE_LISTS))
    return false;
  const struct strategy *s = forget->strategy;
  return s->pick == CANDIDATES_RANDOM && (s->n == 0 || (s->n == 1 && s->part[0].bits == 1));
}

void marks_add(struct marks *m, const struct forget_config *config, uint64_t ref,
               uint32_t rank) {
  const uint64_t bits = config->store_kind->bits(config->work, ref), mark = rank > 0 ? 2 : 1;
  assert(bits >> config->mark_shift == 0);
  config->store_kind->set_bits(config->work, ref, bits | mark << config->mark_shift);
  m->n[mark - 1]++;
}

/* Each candidate is evicted with the probability wanted / unseen of its rank, which gives a
 * uniform sample. A removal may move other states, so the pass can miss a few. */
uint64_t marks_evict(struct marks *m, const struct forget_config *config, uint64_t n,
                     bool (*evict)(void *context, uint64_t ref), void *context) {
  const struct store_kind *kind = config->store_kind;
  const uint64_t stored = config->stats->stored;
  if (m->n[0] + m->n[1] <= stored / LEAST_PART)
    return 0;
  n = MAX_OF(n, stored / USUAL_PART);
  uint64_t unseen[MARKS_RANKS] = {m->n[0], m->n[1]};
  uint64_t wanted[MARKS_RANKS] = {n, n > m->n[0] ? n - m->n[0] : 0};
  uint64_t cursor = 0, evicted = 0, ref[STORE_DRAIN], bits[STORE_DRAIN];
  for (uint32_t listed; (listed = kind->list(config->work, &cursor, ref, bits)) > 0;)
    for (uint32_t i = 0; i < listed; i++) {
      const uint64_t mark = bits[i] >> config->mark_shift;
      if (mark == 0 || mark > MARKS_RANKS || unseen[mark - 1] == 0)
        continue;
      const uint64_t rank = mark - 1;
      if (bits_next_random(&m->random) % unseen[rank] < wanted[rank] &&
          evict(context, ref[i])) {
        wanted[rank]--;
        m->n[rank]--;
        evicted++;
      }
      unseen[rank]--;
    }
  return evicted;
}
