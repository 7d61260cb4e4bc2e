/* entry.h - an entry of a run, and its form in the body of a block.
 *
 * A key is front-coded: the number of bytes from its first difference to the previous key on,
 * plus one, and then those bytes. The first key of a block, and one of another size, is a 0,
 * its size, and all its bytes. Numbers are varints.
 *
 * The data of all entries follow the keys: a byte of flags and a link, as far as the run has
 * them. An event mostly preserves the order of states, so a parent is given by its difference
 * to the last parent that had a similar event.
 */
#ifndef CAIRN_STORE_RUNS_ENTRY_H
#define CAIRN_STORE_RUNS_ENTRY_H

#include "store/deferral.h"
#include "store/runs/keys.h"

#include "base/varint.h"

struct entry {
  struct key key;
  struct store_link link;
  uint8_t revisits;
  bool is_new; /* the filter has shown that */
};

/* Of two links to one state, the least is kept, whichever run or table they meet in. */
static inline bool entry_prefers_link(struct store_link a, struct store_link b) {
  if (a.parent != b.parent)
    return a.parent < b.parent;
  return a.event.action != b.event.action ? a.event.action < b.event.action
                                          : a.event.choice < b.event.choice;
}

/* What the entries of a run have besides their keys. The flags are `revisits` and `is_new`. */
enum entry_data { ENTRY_FLAGS = 1, ENTRY_LINK = 2 };

enum { ENTRY_EVENT_BITS = 7 };

/* The last parent for each hash of an event; all zero at the start of a block. */
struct entry_parents {
  uint64_t last[1 << ENTRY_EVENT_BITS];
};

static inline uint64_t *entry_last_parent(struct entry_parents *p, struct ts_event event) {
  return &p->last[(event.action * 0x9E3779B9u + event.choice * 0x85EBCA6Bu) >>
                  (32 - ENTRY_EVENT_BITS)];
}

/* An action is written plus one, so that TS_NONE is 0, with a bit that says if a choice
 * follows. */
static inline uint8_t *entry_put_link(uint8_t *at, struct entry_parents *parents,
                                      struct store_link link) {
  uint64_t *last = entry_last_parent(parents, link.event);
  const uint64_t difference = link.parent - *last;
  *last = link.parent;
  at = varint_put(at, (uint64_t)(link.event.action + 1u) << 1 | (link.event.choice != 0));
  if (link.event.choice != 0)
    at = varint_put(at, link.event.choice);
  return varint_put_difference(at, difference);
}

static inline struct store_link entry_take_link(const uint8_t **at,
                                                struct entry_parents *parents) {
  const uint64_t action = varint_take(at);
  const struct ts_event event = {(uint32_t)(action >> 1) - 1u,
                                 action & 1 ? (uint32_t)varint_take(at) : 0};
  uint64_t *last = entry_last_parent(parents, event);
  *last += varint_take_difference(at);
  return (struct store_link){*last, event};
}

#endif
