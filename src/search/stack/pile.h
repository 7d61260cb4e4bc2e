/* pile.h - a stack of variable-size records, in segments that never move.
 *
 * A depth-first stack may hold most of the state space, so it must avoid the copying and the
 * doubled memory of a growing array. Each record ends with its kind and size, so the pile can
 * be read from the top. There may be a record for every event of the model, so this tail takes
 * two bytes and nothing is aligned. Segments stay mapped, because a search that went deep once
 * will do so again.
 */
#ifndef CAIRN_SEARCH_STACK_PILE_H
#define CAIRN_SEARCH_STACK_PILE_H

#include "base/budget.h"
#include "base/sink.h"

#include <string.h>

struct pile_segment {
  uint8_t *base, *end, *top; /* top: its fill when the next segment was entered */
};

struct pile {
  uint8_t *top, *base, *end; /* positions in the current segment */
  uint32_t current, n;
  struct pile_segment *segment;
  uint32_t capacity; /* the capacity of the array `segment` */
  struct budget *budget;
};

struct pile_record {
  uint8_t *at; /* NULL: no record */
  uint32_t bytes;
  uint32_t kind; /* defined by the user; less than 16 */
};

enum {
  PILE_TAIL = 6,   /* the most bytes that kind and size take */
  PILE_LONG = 4095 /* a size of this or more takes four extra bytes before the tail */
};

/* Makes an empty pile; allocates nothing. */
void pile_init(struct pile *, struct budget *);
void pile_free(struct pile *);

/* Slow path of pile_reserve(): moves to the next segment. */
bool pile_extend(struct pile *, size_t bytes);

/* Returns where to write a record of up to `bytes` bytes, PILE_TAIL included, or NULL if the
 * budget is exhausted. */
static inline uint8_t *pile_reserve(struct pile *pile, size_t bytes) {
  if ((size_t)(pile->end - pile->top) < bytes && !pile_extend(pile, bytes))
    return NULL;
  return pile->top;
}

/* Completes a record whose `bytes` were written at pile_reserve(). */
static inline void pile_push(struct pile *pile, uint32_t kind, uint32_t bytes) {
  uint8_t *at = pile->top + bytes;
  if (__builtin_expect(bytes >= PILE_LONG, 0)) {
    memcpy(at, &bytes, sizeof bytes);
    at += sizeof bytes;
    bytes = PILE_LONG;
  }
  uint16_t tail = (uint16_t)(bytes << 4 | kind);
  memcpy(at, &tail, sizeof tail);
  pile->top = at + sizeof tail;
}

/* The record that ends at `top`. */
static inline struct pile_record pile_ending(uint8_t *top) {
  uint16_t tail;
  top -= sizeof tail;
  memcpy(&tail, top, sizeof tail);
  uint32_t bytes = tail >> 4;
  if (__builtin_expect(bytes == PILE_LONG, 0)) {
    top -= sizeof bytes;
    memcpy(&bytes, top, sizeof bytes);
  }
  return (struct pile_record){top - bytes, bytes, tail & 15u};
}

static inline struct pile_record pile_top(const struct pile *pile) {
  if (pile->top == pile->base)
    return (struct pile_record){0};
  return pile_ending(pile->top);
}

/* Slow path of pile_pop(): returns to the previous segment. */
void pile_retreat(struct pile *);

/* Removes `top`, which must be the top record. Its bytes stay readable until the next
 * pile_reserve(). */
static inline void pile_pop(struct pile *pile, struct pile_record top) {
  pile->top = top.at;
  if (pile->top == pile->base && pile->current > 0)
    pile_retreat(pile);
}

/* Saves the pile, or loads it into an empty one. False if memory ran out or the file was
 * refused. */
[[nodiscard]] bool pile_serialize(struct pile *, struct sink *);

/* Slow path of pile_under(): the top record of the previous segment. */
struct pile_record pile_under_base(const struct pile *, uint32_t *segment);

/* The record below `record`, for walking down. *segment starts as pile->current. */
static inline struct pile_record pile_under(const struct pile *pile, struct pile_record record,
                                            uint32_t *segment) {
  return record.at == pile->segment[*segment].base ? pile_under_base(pile, segment)
                                                   : pile_ending(record.at);
}

#endif
