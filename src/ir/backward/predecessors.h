/* predecessors.h - computes the events that lead into a state, and their source states, by
 * undoing actions of the IR. See predecessors.c.
 *
 * They serve `--forget pseudo-root`, `--store comback:backward` and backward simulation. Models
 * with instances are handled in instances.c, synchronous systems in sync.c.
 */
#ifndef CAIRN_IR_BACKWARD_PREDECESSORS_H
#define CAIRN_IR_BACKWARD_PREDECESSORS_H

#include "ir/ir.h"

#include "ts/ts.h"

struct undo;

/* Analyses a model whose shape is complete, allocating in its arena. Returns NULL and sets *why
 * to the reason if the model does not support predecessors. */
struct undo *undo_prepare(const struct ir_model *, const struct ir_actions *,
                          const struct ts_shape *, const char **why);

/* These implement the corresponding functions of ts_code. Candidates are confirmed by firing
 * them with the code of `ts`. Only the second keeps unreachable states. */
int32_t undo_predecessors(const struct undo *, const struct ts *, const uint8_t *state,
                          uint32_t length, struct ts_event *cursor, struct ts_batch *out);
int32_t undo_all_predecessors(const struct undo *, const struct ts *, const uint8_t *state,
                              uint32_t length, struct ts_event *cursor, struct ts_batch *out);
/* Counts the predecessors through the actions that compiled code does not count. TS_NONE if the
 * count is unknown. */
uint32_t undo_count_interpreted(const struct undo *, const struct ts *, const uint8_t *state,
                                uint32_t length);
/* Implements ts_code.n_sources() by boxes (boxes.h), without listing the states. */
bool undo_n_sources(const struct undo *, const struct ts *, const uint8_t *state,
                    uint32_t length, bool all, uint64_t *states, uint64_t *events);
/* Call after filling in undo.compiled: indexes the actions that are left to the interpreter. */
void undo_index_interpreted(struct undo *);
/* Leaves all actions to it after all. Allocates nothing. */
void undo_interpret_all(struct undo *);
/* The number of actions whose predecessors compiled code counts. */
uint32_t undo_n_compiled(const struct undo *);
/* Writes to `row` the state from which the event leads to `state`, and returns its length.
 * Returns 0 if there is none, and TS_NONE if there are several or a limit was exceeded. */
uint32_t undo_event(const struct undo *, const struct ts *, const uint8_t *state,
                    uint32_t length, struct ts_event, uint8_t *row);

/* The cost of undoing an action, in the worst case over all states. */
enum undo_class {
  UNDO_EXACT,      /* no overwritten value has to be enumerated */
  UNDO_ENUMERATES, /* at most `n_candidates` states are tried */
  UNDO_LIMITED,    /* it enumerates, but a limit may be exceeded; the result is then unknown */
  UNDO_IMPOSSIBLE  /* the action cannot be undone */
};
struct undo_cost {
  enum undo_class kind;
  uint64_t n_candidates; /* saturates at UINT64_MAX */
};
struct undo_cost undo_cost(const struct undo *, uint32_t action);

#endif
