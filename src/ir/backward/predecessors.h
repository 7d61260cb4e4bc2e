/* predecessors.h - compiled models go backward: which events lead to a state. See
 * predecessors.c.
 *
 * Where processes come and go, see instances.c; where all move at once, sync.c.
 */
#ifndef CAIRN_IR_BACKWARD_PREDECESSORS_H
#define CAIRN_IR_BACKWARD_PREDECESSORS_H

#include "ir/ir.h"

#include "ts/ts.h"

struct undo;

/* In the arena of the model, whose shape is complete. NULL with a sentence: why not. */
struct undo *ir_undo(const struct ir_model *, const struct ir_actions *,
                     const struct ts_shape *, const char **why);

/* As those of ts_code; the system goes forward by its code. */
int32_t undo_predecessors(const struct undo *, const struct ts *, const uint8_t *state,
                          uint32_t length, struct ts_event *cursor, struct ts_batch *out);
int32_t undo_all_predecessors(const struct undo *, const struct ts *, const uint8_t *state,
                              uint32_t length, struct ts_event *cursor, struct ts_batch *out);
/* The number of those rows whose actions compiled code does not count; TS_NONE: that cannot be
 * told. */
uint32_t undo_n_rest(const struct undo *, const struct ts *, const uint8_t *state,
                     uint32_t length);
/* As ts_code.n_sources(). */
bool undo_n_sources(const struct undo *, const struct ts *, const uint8_t *state,
                    uint32_t length, bool all, uint64_t *states, uint64_t *events);
/* Once it is noted which they are. */
void undo_compiled(struct undo *);
/* How many it does count. */
uint32_t undo_n_compiled(const struct undo *);
uint32_t undo_event(const struct undo *, const struct ts *, const uint8_t *state,
                    uint32_t length, struct ts_event, uint8_t *row);

/* How an action is undone, in whatever state. */
enum undo_way {
  UNDO_EXACT,   /* nothing that it has overwritten has to be tried */
  UNDO_TRIES,   /* at most so many states are tried */
  UNDO_LIMITED, /* the same, and that may be too many: then it cannot be told */
  UNDO_CANNOT   /* it does what cannot be undone */
};
struct undo_manner {
  enum undo_way way;
  uint64_t ways; /* UINT64_MAX: that many, or more */
};
struct undo_manner undo_manner(const struct undo *, uint32_t action);

#endif
