/* pile.c - the segments of a pile, which start small and double up to a fixed size.
 *
 * A record never spans two segments, so the last few bytes of each are wasted. An empty segment
 * that is too small for a record is replaced by a larger one.
 */
#include "search/stack/pile.h"

/* A segment takes at most this part of the budget, or its unused end would starve the store. */
enum { SEGMENT_PART = 64 };

void pile_init(struct pile *pile, struct budget *budget) {
  *pile = (struct pile){.budget = budget};
}

void pile_free(struct pile *pile) {
  for (uint32_t i = 0; i < pile->n; i++) {
    struct pile_segment *s = &pile->segment[i];
    budget_unmap(pile->budget, BUDGET_OPEN, s->base, (size_t)(s->end - s->base));
  }
  budget_free(pile->budget, BUDGET_OPEN, pile->segment, pile->capacity * sizeof *pile->segment);
  pile_init(pile, pile->budget);
}

static bool grow_table(struct pile *pile) {
  if (pile->n < pile->capacity)
    return true;
  uint32_t capacity = pile->capacity == 0 ? 32 : 2 * pile->capacity;
  struct pile_segment *segment =
      budget_realloc(pile->budget, BUDGET_OPEN, pile->segment, pile->capacity * sizeof *segment,
                     capacity * sizeof *segment);
  if (segment == NULL)
    return false;
  pile->segment = segment;
  pile->capacity = capacity;
  return true;
}

/* Maps segment `which`, either as a new last one or to replace an empty one that is too
 * small. */
static bool make_segment(struct pile *pile, uint32_t which, size_t bytes) {
  const size_t first = (size_t)64 << 10, most = (size_t)8 << 20;
  size_t want = which < 8 ? first << which : most;
  while (want > most || (want > first && want > budget_limit(pile->budget) / SEGMENT_PART))
    want /= 2;
  while (want < bytes)
    want *= 2;
  if (which == pile->n && !grow_table(pile))
    return false;
  uint8_t *base = budget_map(pile->budget, BUDGET_OPEN, want, want >= BUDGET_HUGE);
  /* use up the rest of the budget */
  while (base == NULL && want > first && want / 2 >= bytes) {
    want /= 2;
    base = budget_map(pile->budget, BUDGET_OPEN, want, false);
  }
  if (base == NULL)
    return false;
  struct pile_segment *s = &pile->segment[which];
  if (which < pile->n)
    budget_unmap(pile->budget, BUDGET_OPEN, s->base, (size_t)(s->end - s->base));
  else
    pile->n++;
  *s = (struct pile_segment){base, base + want, base};
  return true;
}

static void enter(struct pile *pile, uint32_t which) {
  const struct pile_segment *s = &pile->segment[which];
  pile->current = which;
  pile->base = s->base;
  pile->end = s->end;
  pile->top = s->top;
}

bool pile_extend(struct pile *pile, size_t bytes) {
  /* An empty current segment is replaced, not skipped: every segment below another one must
   * hold a record. */
  bool empty = pile->top == pile->base;
  uint32_t next = pile->n == 0 || empty ? pile->current : pile->current + 1;
  if (next >= pile->n || (size_t)(pile->segment[next].end - pile->segment[next].base) < bytes)
    if (!make_segment(pile, next, bytes))
      return false;
  if (!empty)
    pile->segment[pile->current].top = pile->top;
  pile->segment[next].top = pile->segment[next].base;
  enter(pile, next);
  return true;
}

void pile_retreat(struct pile *pile) {
  enter(pile, pile->current - 1);
}

/* Decrements *segment. At the bottom, the record's address is NULL. */
struct pile_record pile_under_base(const struct pile *pile, uint32_t *segment) {
  if (*segment == 0)
    return (struct pile_record){0};
  return pile_ending(pile->segment[--*segment].top);
}

/* Only the filled part of each segment is saved; those above the current one are empty. */
bool pile_serialize(struct pile *pile, struct sink *sink) {
  uint64_t n = pile->n == 0 ? 0 : pile->current + UINT64_C(1);
  sink_pass(sink, &n, sizeof n);
  for (uint32_t i = 0; i < n && sink_is_ok(sink); i++) {
    uint64_t capacity = 0, filled = 0;
    if (!sink_is_reading(sink)) {
      const struct pile_segment *s = &pile->segment[i];
      capacity = (uint64_t)(s->end - s->base);
      filled = (uint64_t)((i == pile->current ? pile->top : s->top) - s->base);
    }
    sink_pass(sink, &capacity, sizeof capacity);
    sink_pass(sink, &filled, sizeof filled);
    if (filled > capacity || capacity > UINT32_MAX)
      sink_refuse(sink, "has a stack larger than its room");
    if (sink_is_reading(sink) && (!sink_is_ok(sink) || !make_segment(pile, i, capacity)))
      return false;
    struct pile_segment *s = &pile->segment[i];
    sink_pass(sink, s->base, filled);
    if (!sink_is_reading(sink))
      continue;
    s->top = s->base + filled;
    enter(pile, i);
  }
  return sink_is_ok(sink);
}
