/* parent_log.c - a delta-coded log of parent links. See parent_log.h.
 *
 * Entry k belongs to the partition's state number k.
 *
 * Rows arrive in runs from one sender, in which the parents' numbers increase in small steps.
 * An entry is a byte with that step in its high nibble and nth in its low nibble. ESCAPE in a
 * nibble means that varints follow: for the parent, either twice the step, or twice the
 * partition plus one and then the parent itself. Each block starts with the second form, so a
 * lookup decodes at most one block.
 */
#include "search/parallel/parent_log.h"

#include "base/array.h"
#include "base/record.h"
#include "base/varint.h"
#include "store/arrays/save.h"
#include "store/store.h"

/* BLOCK is the number of entries in a block. An entry has at most three varints of ten bytes.
 * CHUNK rows are filtered at once. */
enum { BLOCK = 256, ESCAPE = 15, MAX_ENTRY_BYTES = 1 + 3 * 10, CHUNK = 256 };

/* Grows by only an eighth, because a larger step would fail near the end of the budget. */
static bool reserve(struct parent_log *l, uint32_t states) {
  const uint64_t needed = l->used + (uint64_t)states * MAX_ENTRY_BYTES;
  if (needed > l->capacity) {
    const uint64_t capacity = array_size(needed + l->capacity / 8);
    uint8_t *code = array_resize(l->budget, BUDGET_PARENTS, l->code, l->capacity, capacity);
    if (code == NULL)
      return false;
    l->code = code;
    l->capacity = capacity;
  }
  while ((l->n + states) / BLOCK >= l->block_capacity) {
    uint64_t *block =
        array_grow(l->budget, BUDGET_PARENTS, l->block, &l->block_capacity, sizeof *block);
    if (block == NULL)
      return false;
    l->block = block;
  }
  return true;
}

/* Encodes one link. `follows` means that its parent is given relative to the previous link's,
 * `ahead` states further on in the same partition. An absolute parent is written plus one, so
 * that STORE_NONE becomes 0. */
static inline uint8_t *put_step(uint8_t *at, struct parent_link step, bool follows,
                                uint64_t ahead) {
  const bool is_near = follows && ahead < ESCAPE;
  *at++ = (uint8_t)((is_near ? ahead : ESCAPE) << 4 | MIN_OF(step.nth, ESCAPE));
  if (!follows)
    at = varint_put(varint_put(at, 2 * (uint64_t)step.partition + 1), step.parent + 1);
  else if (!is_near)
    at = varint_put(at, 2 * ahead);
  return step.nth < ESCAPE ? at : varint_put(at, step.nth);
}

/* Logs the rows with the n indices in `row`. */
static void add_listed(struct parent_log *l, const struct rows *rows, const uint32_t *row,
                       uint32_t n) {
  struct parent_link last = l->last;
  uint8_t *at = l->code + l->used;
  for (uint32_t k = 0; k < n; k++) {
    const struct ts_event event = rows->batch.edge[row[k]].event;
    const struct parent_link step = {rows->pred[row[k]], event.action, event.choice};
    const bool begins = (l->n + k) % BLOCK == 0;
    if (begins)
      l->block[l->n_blocks++] = (uint64_t)(at - l->code);
    at = put_step(at, step,
                  !begins && step.partition == last.partition && step.parent >= last.parent,
                  step.parent - last.parent);
    last = step;
  }
  l->n += n;
  l->last = last;
  l->used = (uint64_t)(at - l->code);
}

/* An answer is 1 for a new state and 0 otherwise. */
bool parent_log_add(struct parent_log *l, const struct rows *rows, uint32_t from, uint32_t to) {
  uint32_t fresh[CHUNK] = {0};
  if (!reserve(l, to - from))
    return false;
  while (from < to) {
    uint32_t n = 0;
    for (const uint32_t end = to - from < CHUNK ? to : from + CHUNK; from < end; from++) {
      fresh[n] = from; /* branch-free, because the answer is unpredictable */
      n += rows->answer[from];
    }
    add_listed(l, rows, fresh, n);
  }
  return true;
}

/* Replaces a link by the next one. */
static void take_step(const uint8_t **at, struct parent_link *step) {
  const uint8_t byte = *(*at)++;
  const uint64_t code = byte >> 4 == ESCAPE ? varint_take(at) : 2 * (uint64_t)(byte >> 4);
  if (code % 2 == 1) {
    step->partition = (uint32_t)(code / 2);
    step->parent = varint_take(at) - 1;
  } else {
    step->parent += code / 2;
  }
  step->nth = (byte & ESCAPE) == ESCAPE ? (uint32_t)varint_take(at) : byte & (uint32_t)ESCAPE;
}

struct parent_link parent_log_get(const struct parent_log *l, uint64_t number) {
  const uint8_t *at = l->code + l->block[number / BLOCK];
  struct parent_link step = {0};
  for (uint64_t left = number % BLOCK + 1; left > 0; left--)
    take_step(&at, &step);
  return step;
}

bool parent_log_hand_over(struct parent_log *l, store_link_taker *take, void *context) {
  const uint8_t *at = l->code;
  struct parent_link step = {0};
  bool fine = true;
  for (uint64_t i = 0; i < l->n && fine; i++) {
    take_step(&at, &step);
    fine = take(context, (struct store_link){step.parent, {step.partition, step.nth}});
  }
  parent_log_free(l);
  return fine;
}

#define FIELD(...) RECORD_FIELD(struct parent_link, __VA_ARGS__)
static const struct record_field step_fields[] = {
    FIELD("parent", parent, 0),
    FIELD("partition", partition, 8),
    FIELD("nth", nth, 12),
};
#undef FIELD

bool parent_log_serialize(struct parent_log *l, struct sink *sink) {
  void *code = l->code, *block = l->block;
  sink_section(sink, "lineage");
  sink_pass_number(sink, &l->n);
  record_serialize(RECORD(step_fields, 16), &l->last, sink);
  const bool fine =
      array_serialize(sink, l->budget, BUDGET_PARENTS, &code, &l->capacity, &l->used, 1) &&
      array_serialize(sink, l->budget, BUDGET_PARENTS, &block, &l->block_capacity, &l->n_blocks,
                      sizeof *l->block);
  l->code = code;
  l->block = block;
  return fine;
}

void parent_log_free(struct parent_log *l) {
  array_free(l->budget, BUDGET_PARENTS, l->code, l->capacity);
  array_free(l->budget, BUDGET_PARENTS, l->block, l->block_capacity * sizeof *l->block);
  *l = (struct parent_log){.budget = l->budget};
}
