/* key_list.c - see key_list.h. */
#include "store/runs/key_list.h"

#include "base/array.h"

static bool reserve(struct key_list *list, struct budget *budget, uint32_t size) {
  if (list->n == list->capacity) {
    struct key_list_item *more =
        array_grow(budget, BUDGET_STORE, list->item, &list->capacity, sizeof *more);
    if (more == NULL)
      return false;
    list->item = more;
  }
  while (list->n_bytes + size + KEY_SLACK > list->byte_capacity) {
    uint8_t *more = array_grow(budget, BUDGET_STORE, list->bytes, &list->byte_capacity, 1);
    if (more == NULL)
      return false;
    list->bytes = more;
  }
  return true;
}

bool key_list_insert(struct key_list *list, struct budget *budget, uint64_t position,
                     struct key key) {
  if (list->n_bytes > UINT32_MAX || !reserve(list, budget, key.size))
    return false;
  struct key_list_item *item = &list->item[position];
  memmove(item + 1, item, (list->n++ - position) * sizeof *item);
  *item = (struct key_list_item){(uint32_t)list->n_bytes, key.size};
  key_copy(list->bytes + list->n_bytes, key);
  list->n_bytes += key.size;
  return true;
}

uint64_t key_list_rank(const struct key_list *list, struct key key) {
  uint64_t low = 0, high = list->n;
  while (low < high) {
    const uint64_t middle = low + (high - low) / 2;
    if (key_compare(key_list_at(list, middle), key) < 0)
      low = middle + 1;
    else
      high = middle;
  }
  return low;
}

void key_list_free(struct key_list *list, struct budget *budget) {
  array_free(budget, BUDGET_STORE, list->item, list->capacity * sizeof *list->item);
  array_free(budget, BUDGET_STORE, list->bytes, list->byte_capacity);
  *list = (struct key_list){0};
}
