/* array.c - growing arrays. See array.h.
 *
 * They are on the heap below 16 KiB and in mappings above, and are rounded to huge pages
 * (BUDGET_HUGE) from 32 MiB on. The size alone tells which kind an array is.
 */
#include "base/array.h"

#include <string.h>

#define ARRAY_MAP (16u << 10) /* arrays of at least this many bytes are mappings */

uint64_t array_size(uint64_t bytes) {
  uint64_t unit = bytes >= 16 * BUDGET_HUGE ? BUDGET_HUGE : bytes >= ARRAY_MAP ? 4096 : 1;
  return (bytes + unit - 1) / unit * unit;
}

void *array_resize(struct budget *budget, enum budget_purpose purpose, void *old,
                   uint64_t old_bytes, uint64_t bytes) {
  old_bytes = array_size(old_bytes);
  bytes = array_size(bytes);
  if (bytes < ARRAY_MAP)
    return budget_realloc(budget, purpose, old, old_bytes, bytes);
  if (old_bytes >= ARRAY_MAP)
    return budget_remap(budget, purpose, old, old_bytes, bytes, bytes >= BUDGET_HUGE);
  void *mapped = budget_map(budget, purpose, bytes, bytes >= BUDGET_HUGE);
  if (mapped && old) {
    memcpy(mapped, old, old_bytes);
    budget_free(budget, purpose, old, old_bytes);
  }
  return mapped;
}

void array_free(struct budget *budget, enum budget_purpose purpose, void *old, uint64_t bytes) {
  bytes = array_size(bytes);
  if (bytes >= ARRAY_MAP)
    budget_unmap(budget, purpose, old, bytes);
  else
    budget_free(budget, purpose, old, bytes);
}

void *array_grow(struct budget *budget, enum budget_purpose purpose, void *old,
                 uint64_t *capacity, size_t item) {
  uint64_t bytes = array_size((*capacity + *capacity / 2 + 8) * item);
  void *new = array_resize(budget, purpose, old, *capacity * item, bytes);
  if (new)
    *capacity = bytes / item;
  return new;
}
