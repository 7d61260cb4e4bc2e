/* queue_proviso.c - the growing bitmap of marked states. See queue_proviso.h. */
#include "search/reduce/proviso/queue_proviso.h"

#include "base/array.h"

void queue_proviso_free(struct queue_proviso *q, struct budget *budget) {
  array_free(budget, BUDGET_OTHER, q->bits, q->words * sizeof *q->bits);
  *q = (struct queue_proviso){0};
}

static bool grow_to(struct queue_proviso *q, uint64_t words, struct budget *budget) {
  uint64_t old = q->words * sizeof *q->bits, bytes = array_size(words * sizeof *q->bits);
  uint64_t *bits = array_resize(budget, BUDGET_OTHER, q->bits, old, bytes);
  if (bits == NULL)
    return false;
  q->bits = bits;
  q->words = bytes / sizeof *bits;
  return true;
}

/* Sets bits in word `at`, unless there is no memory for that word. */
static void add_bits(struct queue_proviso *q, uint64_t at, uint64_t bits,
                     struct budget *budget) {
  if (at < q->words || grow_to(q, at + at / 2 + 1, budget))
    q->bits[at] |= bits;
}

void queue_proviso_add(struct queue_proviso *q, uint64_t number, struct budget *budget) {
  add_bits(q, number / 64, UINT64_C(1) << number % 64, budget);
}

void queue_proviso_advance(struct queue_proviso *q, uint64_t number, struct budget *budget) {
  for (uint64_t i = q->next; i < number; i += 64 - i % 64)
    add_bits(q, i / 64, bits_lowest((uint32_t)MIN_OF(number - i, 64)) << i % 64, budget);
  q->next = number + 1;
}

bool queue_proviso_serialize(struct queue_proviso *q, struct budget *budget,
                             struct sink *sink) {
  uint64_t words = q->words;
  sink_section(sink, "onward");
  sink_pass(sink, &q->next, sizeof q->next);
  sink_pass(sink, &words, sizeof words);
  if (sink_is_reading(sink) && words > 0 && sink_is_ok(sink) && !grow_to(q, words, budget))
    return false;
  sink_pass(sink, q->bits, words * sizeof *q->bits);
  return sink_is_ok(sink);
}
