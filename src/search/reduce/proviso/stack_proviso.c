/* stack_proviso.c - the segments of reduced states on the stack. See stack_proviso.h. */
#include "search/reduce/proviso/stack_proviso.h"

#include "base/array.h"

#include <assert.h>

/* The states of each segment whose hashes are in s->first. */
enum { FIRST = 16 };

static uint64_t n_first_of(const struct reduced_segment *segment) {
  return MIN_OF(segment->n, FIRST);
}

void stack_proviso_free(struct stack_proviso *s) {
  struct budget *budget = s->rest.budget;
  if (budget == NULL)
    return;
  array_free(budget, BUDGET_OPEN, s->segment, s->capacity * sizeof *s->segment);
  array_free(budget, BUDGET_OPEN, s->first, s->first_capacity * sizeof *s->first);
  path_free(&s->rest);
  *s = (struct stack_proviso){0};
}

void stack_proviso_pop(struct stack_proviso *s) {
  assert(s->n > 0);
  struct reduced_segment *last = &s->segment[s->n - 1];
  if (last->n > FIRST)
    path_pop(&s->rest);
  else
    s->n_first--;
  last->n--;
  if (last->n == 0)
    s->n--;
  s->end = s->n == 0 ? 0 : s->segment[s->n - 1].depth + s->segment[s->n - 1].n;
}

/* True if a state at this depth directly follows the top segment. */
static bool extends_top(const struct stack_proviso *s, uint64_t depth) {
  return s->n > 0 && s->end == depth;
}

bool stack_proviso_has(const struct stack_proviso *s, uint64_t depth, uint64_t raw) {
  assert(s->end <= depth); /* the states that have left the stack are popped */
  if (!extends_top(s, depth))
    return false;
  const struct reduced_segment *last = &s->segment[s->n - 1];
  for (uint64_t i = s->n_first - n_first_of(last); i < s->n_first; i++)
    if (s->first[i] == raw)
      return true;
  return last->n > FIRST && path_has_from(&s->rest, raw, s->rest.n - (last->n - FIRST));
}

/* Reserves one more segment and one more entry in `first`. False if the budget is exhausted. */
static bool reserve(struct stack_proviso *s) {
  struct budget *budget = s->rest.budget;
  if (s->n == s->capacity) {
    struct reduced_segment *at =
        array_grow(budget, BUDGET_OPEN, s->segment, &s->capacity, sizeof *at);
    if (at == NULL)
      return false;
    s->segment = at;
  }
  if (s->n_first == s->first_capacity) {
    uint64_t *first =
        array_grow(budget, BUDGET_OPEN, s->first, &s->first_capacity, sizeof *first);
    if (first == NULL)
      return false;
    s->first = first;
  }
  return true;
}

bool stack_proviso_add(struct stack_proviso *s, uint64_t depth, uint64_t raw) {
  if (!reserve(s))
    return false;
  if (!extends_top(s, depth))
    s->segment[s->n++] = (struct reduced_segment){depth, 0};
  struct reduced_segment *last = &s->segment[s->n - 1];
  if (last->n < FIRST)
    s->first[s->n_first++] = raw;
  else if (!path_push(&s->rest, raw))
    return false;
  last->n++;
  s->end = depth + 1;
  return true;
}

bool stack_proviso_serialize(struct stack_proviso *s, struct sink *sink) {
  const bool reads = sink_is_reading(sink);
  uint64_t n = s->n, first = 0, rest = 0;
  sink_section(sink, "streaks");
  sink_pass(sink, &n, sizeof n);
  for (uint64_t i = 0; i < n && sink_is_ok(sink); i++) {
    struct reduced_segment segment = reads ? (struct reduced_segment){0, 0} : s->segment[i];
    sink_pass(sink, &segment, sizeof segment);
    for (uint64_t k = 0; k < segment.n && sink_is_ok(sink); k++) {
      uint64_t raw = reads ? 0 : k < FIRST ? s->first[first++] : s->rest.at[rest++];
      sink_pass(sink, &raw, sizeof raw);
      if (reads && !stack_proviso_add(s, segment.depth + k, raw))
        return false;
    }
  }
  return sink_is_ok(sink);
}
