/* observed.c - records the values, and pairs of values, that slots had. See observed.h.
 *
 * --forget pseudo-root:pilot fills this summary, to rule out predecessors that are probably
 * unreachable and would keep a state stored forever.
 *
 * It allows a state if each slot is within its range and among its listed values, and each pair
 * of listed values has occurred together.
 */
#include "ts/observed.h"

#include <string.h>

struct slot_range {
  struct ts_slot slot;
  int32_t low, high;
  int32_t last; /* its value in the state that was added last */
};

/* The list of values of one of the first OBSERVED_SLOTS slots; of later slots only the range is
 * kept. `has_many` is set if a value could not be listed, and then only the range counts too.
 * In bitmaps, bit i stands for value[i]. */
struct listed {
  uint32_t n;
  bool has_many;
  int32_t value[OBSERVED_VALUES];
  /* with[i][s]: a bitmap of the values of slot s that occurred together with value[i] */
  uint64_t *with[OBSERVED_VALUES];
};

struct observed {
  struct budget *budget;
  uint32_t n_slots, n_listed, stride;
  uint64_t bytes;
  uint8_t *row;
  struct slot_range *range;
  struct listed *listed;
  /* By slot, for the state that was added last: the bit of its value, and that value's array in
   * listed.with. They are 0 and NULL if the slot has too many values to list. */
  uint64_t bit[OBSERVED_SLOTS];
  uint64_t *with[OBSERVED_SLOTS];
};

static void *allocate(struct observed *o, size_t n, size_t size) {
  void *at = budget_alloc(o->budget, BUDGET_OTHER, (n + 1) * size);
  o->bytes += at == NULL ? 0 : (n + 1) * size;
  return at;
}

static void release(const struct observed *o, void *at, size_t n, size_t size) {
  budget_free(o->budget, BUDGET_OTHER, at, (n + 1) * size);
}

void observed_close(struct observed *o) {
  if (o == NULL)
    return;
  for (uint32_t i = 0; o->listed != NULL && i < o->n_listed; i++)
    for (uint32_t k = 0; k < o->listed[i].n; k++)
      release(o, o->listed[i].with[k], o->n_listed, sizeof(uint64_t));
  release(o, o->listed, o->n_listed, sizeof *o->listed);
  release(o, o->range, o->n_slots, sizeof *o->range);
  release(o, o->row, o->stride, 1);
  budget_free(o->budget, BUDGET_OTHER, o, sizeof *o);
}

struct observed *observed_open(const struct ts_shape *shape, struct budget *budget) {
  struct observed *o = budget_alloc(budget, BUDGET_OTHER, sizeof *o);
  if (o == NULL)
    return NULL;
  o->budget = budget;
  o->bytes = sizeof *o;
  o->n_slots = shape->n_slots;
  o->n_listed = MIN_OF(o->n_slots, OBSERVED_SLOTS);
  o->stride = ts_stride(shape);
  o->row = allocate(o, o->stride, 1);
  o->range = allocate(o, o->n_slots, sizeof *o->range);
  o->listed = allocate(o, o->n_listed, sizeof *o->listed);
  if (o->row == NULL || o->range == NULL || o->listed == NULL) {
    observed_close(o);
    return NULL;
  }
  for (uint32_t i = 0; i < o->n_slots; i++)
    o->range[i] = (struct slot_range){shape->slot[i], INT32_MAX, INT32_MIN, 0};
  return o;
}

/* The index of a value in the list, or it->n if it is absent. */
static uint32_t index_of(const struct listed *it, int32_t value) {
  uint32_t position = 0;
  while (position < it->n && it->value[position] != value)
    position++;
  return position;
}

/* Makes this the current value of a listed slot. True if it was not in the list. */
static bool list_value(struct observed *o, uint32_t slot, int32_t value) {
  struct listed *it = &o->listed[slot];
  if (it->has_many)
    return false;
  const uint32_t position = index_of(it, value);
  const bool is_new = position == it->n;
  if (is_new && position < OBSERVED_VALUES) {
    it->value[position] = value;
    it->with[position] = allocate(o, o->n_listed, sizeof(uint64_t));
    it->n += it->with[position] != NULL ? 1 : 0;
  }
  it->has_many = position == it->n;
  o->bit[slot] = it->has_many ? 0 : UINT64_C(1) << position;
  o->with[slot] = it->has_many ? NULL : it->with[position];
  return is_new;
}

/* Records the pairs of a slot's current value with those of all other slots. True if a pair is
 * new. That is rare, so the first loop only reads, which lets compilers vectorise it. */
static bool add_pairs(struct observed *o, uint32_t slot) {
  uint64_t *with = o->with[slot], fresh = 0;
  if (with == NULL)
    return false;
  for (uint32_t i = 0; i < o->n_listed; i++)
    fresh |= o->bit[i] & ~with[i];
  for (uint32_t i = 0; fresh != 0 && i < o->n_listed; i++) {
    with[i] |= o->bit[i];
    if (o->with[i] != NULL)
      o->with[i][slot] |= o->bit[slot];
  }
  return fresh != 0;
}

/* Only the slots that differ from the state added last can bring anything new. */
bool observed_add(struct observed *o, const uint8_t *state, uint32_t length) {
  uint32_t changed[OBSERVED_SLOTS], n_changed = 0;
  bool is_new = false;
  memcpy(o->row, state, length);
  memset(o->row + length, 0, o->stride - length);
  for (uint32_t i = 0; i < o->n_slots; i++) {
    struct slot_range *it = &o->range[i];
    const int32_t value = (int32_t)ts_value(&it->slot, o->row);
    if (value == it->last && it->low <= it->high)
      continue;
    is_new |= value < it->low || value > it->high;
    it->low = MIN_OF(value, it->low);
    it->high = MAX_OF(value, it->high);
    it->last = value;
    if (i < o->n_listed) {
      is_new |= list_value(o, i, value);
      changed[n_changed++] = i;
    }
  }
  for (uint32_t i = 0; i < n_changed; i++)
    is_new |= add_pairs(o, changed[i]);
  return is_new;
}

/* The bit of a listed slot's value in this row, or 0 if the value is not listed. */
static uint64_t bit_of(const struct observed *o, uint32_t slot, const uint8_t *row) {
  const struct listed *it = &o->listed[slot];
  const uint32_t position = index_of(it, (int32_t)ts_value(&o->range[slot].slot, row));
  return it->has_many || position == it->n ? 0 : UINT64_C(1) << position;
}

/* True if the summary allows `row`, as far as it differs from `state`. `known` holds bit_of()
 * for each listed slot of `state`. */
static bool allows(const struct observed *o, const uint8_t *state, const uint64_t *known,
                   const uint8_t *row) {
  uint64_t bit[OBSERVED_SLOTS], fresh = 0;
  uint32_t changed[OBSERVED_SLOTS], n_changed = 0;
  memcpy(bit, known, o->n_listed * sizeof *bit);
  for (uint32_t i = 0; i < o->n_slots; i++) {
    const struct slot_range *it = &o->range[i];
    if (it->slot.bytes == 1 && row[it->slot.offset] == state[it->slot.offset])
      continue;
    const int32_t value = (int32_t)ts_value(&it->slot, row);
    if (value < it->low || value > it->high)
      return false;
    if (i >= o->n_listed || o->listed[i].has_many)
      continue;
    bit[i] = bit_of(o, i, row);
    if (bit[i] == 0)
      return false;
    changed[n_changed++] = i;
  }
  for (uint32_t k = 0; k < n_changed && fresh == 0; k++) {
    const uint64_t *with = o->listed[changed[k]].with[__builtin_ctzll(bit[changed[k]])];
    for (uint32_t i = 0; i < o->n_listed; i++)
      fresh |= bit[i] & ~with[i];
  }
  return fresh == 0;
}

uint32_t observed_count(const struct observed *o, const uint8_t *state,
                        const struct ts_batch *batch) {
  uint64_t known[OBSERVED_SLOTS];
  uint32_t n = 0;
  for (uint32_t i = 0; i < o->n_listed; i++)
    known[i] = bit_of(o, i, state);
  for (uint32_t i = 0; i < batch->n; i++)
    n += allows(o, state, known, batch->rows + i * batch->stride) ? 1 : 0;
  return n;
}

struct observed_values observed_values(const struct observed *o, uint32_t slot) {
  struct observed_values values = {o->range[slot].low, o->range[slot].high, 0, NULL};
  if (slot < o->n_listed && !o->listed[slot].has_many) {
    values.n = o->listed[slot].n;
    values.at = o->listed[slot].value;
  }
  return values;
}

uint64_t observed_pairs(const struct observed *o, uint32_t slot, uint32_t position,
                        uint32_t other) {
  return o->listed[slot].with[position][other];
}

uint64_t observed_bytes(const struct observed *o) {
  return o->bytes;
}
