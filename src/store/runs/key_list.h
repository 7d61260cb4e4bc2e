/* key_list.h - a list of keys in memory. */
#ifndef CAIRN_STORE_RUNS_KEY_LIST_H
#define CAIRN_STORE_RUNS_KEY_LIST_H

#include "store/runs/keys.h"

struct key_list { /* all zero: empty */
  struct key_list_item {
    uint32_t at, size; /* its place in `bytes` */
  } *item;
  uint8_t *bytes;
  uint64_t n, capacity, n_bytes, byte_capacity;
};

static inline struct key key_list_at(const struct key_list *list, uint64_t i) {
  return (struct key){list->bytes + list->item[i].at, list->item[i].size};
}

/* The memory that it takes. */
static inline uint64_t key_list_bytes(const struct key_list *list) {
  return list->capacity * sizeof *list->item + list->byte_capacity;
}

/* Inserts a copy. False, with the keys unchanged, if the budget is exhausted. */
[[nodiscard]] bool key_list_insert(struct key_list *, struct budget *, uint64_t position,
                                   struct key);
/* The number of smaller keys in an ascending list. */
uint64_t key_list_rank(const struct key_list *, struct key);
/* Leaves it empty. */
void key_list_free(struct key_list *, struct budget *);

#endif
