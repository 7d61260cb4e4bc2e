/* stack.h - the stack of a depth-first search, with delta-encoded states.
 *
 * For each state of the path, a pile (pile.h) holds a frame with the event that reached it.
 * Above the frame are the state's waiting successors, the earliest event on top. Only two
 * states are kept in full: the one pushed last, and the anchor, which is the state of the
 * highest frame that has had waiting successors. A waiting row holds its event, its delta from
 * the anchor, and its raw hash, so that its bucket can be prefetched while it is still covered.
 *
 * When another state becomes the anchor, its delta from the previous anchor goes into its
 * frame, which restores that one on backtracking. The store is therefore never consulted: it
 * need not be able to return states, and it may be replaced by a migration. A frame without
 * waiting successors takes four bytes. A state with more events than fit in a batch is an
 * anchor with a cursor record above it.
 *
 * A search may open several stacks.
 */
#ifndef CAIRN_SEARCH_STACK_STACK_H
#define CAIRN_SEARCH_STACK_STACK_H

#include "search/open.h"
#include "search/stack/pile.h"

#include "store/rows.h"

struct stack_config {
  const struct ts_shape *shape;
  struct budget *budget;
  bool keeps_refs; /* also keep the refs of anchors, and edge.changed of waiting rows */
  /* Called when memory runs out; returns true if some was freed. May be NULL. */
  bool (*reclaim)(void *context);
  void *context;
};

struct stack {
  struct stack_config config;
  size_t record_bytes;              /* bytes of the largest record */
  uint32_t words;                   /* the length of a row */
  uint32_t action_bytes, no_action; /* size of a stored action; the stored form of TS_NONE */
  uint32_t reduced_bit; /* the bit above the action: the parent's expansion was reduced */
  struct pile pile;
  uint64_t frames; /* the frames on the pile, the root's included */
  /* The state pushed last, and the anchor. The root's state is all zeros and has length 0. */
  uint8_t *row, *anchor;
  uint32_t length, anchor_length;
  uint64_t ref, anchor_ref; /* the refs of `row` and `anchor`, with keeps_refs */
  bool anchored;            /* the top frame's state is the anchor */
};

/* Bits 0 and 1 of a record's kind; bit 0 is set for both kinds of frame. Bit 2 says that the
 * record includes its event's choice, which is otherwise 0. */
enum stack_record {
  STACK_RECORD_PARTIAL,
  STACK_RECORD_FRAME,
  STACK_RECORD_WAITING,
  STACK_RECORD_ANCHOR,
  STACK_KINDS = 3,
  STACK_CHOICE = 4
};

/* The kind of the top record. STACK_PARTIAL is the cursor of a partly expanded state. */
enum stack_top { STACK_EMPTY, STACK_FRAME, STACK_WAITING, STACK_PARTIAL };

/* False if the budget is exhausted; stack_close() works even then. */
[[nodiscard]] bool stack_open(struct stack *, const struct stack_config *);
void stack_close(struct stack *);

/* Slow path of stack_reserve(): asks the search to free memory, and retries. */
uint8_t *stack_reclaim(struct stack *) __attribute__((cold));
/* Returns where to write the next record, or NULL if memory ran out. */
static inline uint8_t *stack_reserve(struct stack *s) {
  uint8_t *at = pile_reserve(&s->pile, s->record_bytes);
  return __builtin_expect(at != NULL, 1) ? at : stack_reclaim(s);
}

/* Writes an edge's event into a record and returns the end of the output. */
static inline uint8_t *stack_write_event(const struct stack *s, const struct ts_edge *edge,
                                         uint8_t *at, uint32_t *kind) {
  uint32_t action =
      (edge->event.action & s->no_action) | (open_edge_is_reduced(edge) ? s->reduced_bit : 0);
  memcpy(at, &action, sizeof action);
  at += s->action_bytes;
  if (edge->event.choice != 0) {
    memcpy(at, &edge->event.choice, sizeof edge->event.choice);
    at += sizeof edge->event.choice;
    *kind |= STACK_CHOICE;
  }
  return at;
}

/* Pushes a frame for the state that this edge reaches. `ref` matters only with keeps_refs. Like
 * the other functions that add records, it returns false if memory ran out. */
[[nodiscard]] static inline bool stack_push(struct stack *s, const struct ts_edge *edge,
                                            const uint8_t *row, uint64_t ref) {
  uint8_t *at = stack_reserve(s);
  uint32_t kind = STACK_RECORD_FRAME;
  if (at == NULL)
    return false;
  const uint8_t *end = stack_write_event(s, edge, at, &kind);
  pile_push(&s->pile, kind, (uint32_t)(end - at));
  memcpy(s->row, row, (size_t)8 * s->words);
  s->length = edge->length;
  s->ref = ref;
  s->anchored = false;
  s->frames++;
  return true;
}
/* Keeps the state just pushed, so that it is available when its frame is the top again. */
void stack_keep(struct stack *);
/* Returns the top frame's state and sets *length. Valid only if no frame above it has been
 * popped, or if the state was kept. */
static inline const uint8_t *stack_state(const struct stack *s, uint32_t *length) {
  *length = s->anchored ? s->anchor_length : s->length;
  return s->anchored ? s->anchor : s->row;
}
/* True if stack_state() is valid. Waiting rows and cursors always belong to the anchor. */
static inline bool stack_has_state(const struct stack *s) {
  return !s->anchored || (pile_ending(s->pile.top).kind & STACK_KINDS) != STACK_RECORD_FRAME;
}
/* Pushes row i, a successor of the top frame's state, as a waiting row. */
bool stack_wait(struct stack *, const struct rows *rows, uint32_t i);
/* Records that the top frame's state has unfired events from `cursor` on. It must have no
 * waiting rows. */
bool stack_put_cursor(struct stack *, struct ts_event cursor);
/* Removes the top record if it is a cursor. */
static inline void stack_take_cursor(struct stack *s) {
  struct pile_record top = pile_ending(s->pile.top); /* a frame is always there */
  if ((top.kind & STACK_KINDS) == STACK_RECORD_PARTIAL)
    pile_pop(&s->pile, top);
}

static inline enum stack_top stack_top(const struct stack *s) {
  static const uint8_t top[] = {STACK_PARTIAL, STACK_FRAME, STACK_WAITING, STACK_FRAME};
  struct pile_record record = pile_top(&s->pile);
  return record.at == NULL ? STACK_EMPTY : (enum stack_top)top[record.kind & STACK_KINDS];
}
/* Slow path of stack_pop(): the top frame is an anchor, so the previous anchor is restored. */
void stack_restore_anchor(struct stack *, struct pile_record top);
/* Pops the top frame. The state of the frame below is available again if it is the anchor. */
static inline void stack_pop(struct stack *s) {
  struct pile_record top = pile_ending(s->pile.top);
  if ((top.kind & STACK_KINDS) == STACK_RECORD_ANCHOR)
    stack_restore_anchor(s, top);
  pile_pop(&s->pile, top);
  s->frames--;
  s->anchored = true;
  s->ref = s->anchor_ref;
}
/* Removes all records. */
void stack_clear(struct stack *);
/* Moves waiting rows from the top into `rows`, as many as fit. All have the same parent. */
void stack_take(struct stack *, struct rows *rows);

/* Fills *open with the partly expanded state whose cursor is on top. */
void stack_resume(const struct stack *, struct open *);
/* The ref of the top frame's state, with keeps_refs. */
static inline uint64_t stack_ref(const struct stack *s) {
  return s->frames == 1 ? UINT64_MAX : s->ref;
}

/* Saves the stack, or loads it into one that was just opened and holds at most the root's
 * frame. False if memory ran out or the file was refused. */
[[nodiscard]] bool stack_serialize(struct stack *, struct sink *);

/* Writes up to `most` hashes of the next waiting rows, unless many frames cover them, and
 * returns their count. */
uint32_t stack_upcoming_hashes(const struct stack *, uint64_t *hash, uint32_t most);
/* Returns the number of events that lead to the top frame's state, and writes them unless
 * `event` is NULL. The first one names the initial state. */
uint64_t stack_path(const struct stack *, struct ts_event *event);

#endif
