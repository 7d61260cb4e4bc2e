/* queue_proviso.c - the growing bitmap of marked states. See queue_proviso.h. */
#include "search/reduce/proviso/queue_proviso.h"

#include "base/array.h"

void onward_free(struct onward *o, struct budget *budget) {
  array_free(budget, BUDGET_OTHER, o->bits, o->words * sizeof *o->bits);
  *o = (struct onward){0};
}

static bool grow_to(struct onward *o, uint64_t words, struct budget *budget) {
  uint64_t old = o->words * sizeof *o->bits, bytes = array_size(words * sizeof *o->bits);
  uint64_t *bits = array_resize(budget, BUDGET_OTHER, o->bits, old, bytes);
  if (bits == NULL)
    return false;
  o->bits = bits;
  o->words = bytes / sizeof *bits;
  return true;
}

/* Sets bits in word `at`, unless there is no memory for that word. */
static void add_bits(struct onward *o, uint64_t at, uint64_t bits, struct budget *budget) {
  if (at < o->words || grow_to(o, at + at / 2 + 1, budget))
    o->bits[at] |= bits;
}

void onward_add(struct onward *o, uint64_t number, struct budget *budget) {
  add_bits(o, number / 64, UINT64_C(1) << number % 64, budget);
}

void onward_come_to(struct onward *o, uint64_t number, struct budget *budget) {
  for (uint64_t i = o->next; i < number; i += 64 - i % 64)
    add_bits(o, i / 64, bits_lowest(number - i < 64 ? (uint32_t)(number - i) : 64) << i % 64,
             budget);
  o->next = number + 1;
}

bool onward_pass(struct onward *o, struct budget *budget, struct sink *sink) {
  uint64_t words = o->words;
  sink_section(sink, "onward");
  sink_pass(sink, &o->next, sizeof o->next);
  sink_pass(sink, &words, sizeof words);
  if (sink_is_read(sink) && words > 0 && sink_is_fine(sink) && !grow_to(o, words, budget))
    return false;
  sink_pass(sink, o->bits, words * sizeof *o->bits);
  return sink_is_fine(sink);
}
