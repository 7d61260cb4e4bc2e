/* fairness.c - the watch over the arrival of stores. See fairness.h. */
#include "ir/weak/fairness.h"

void weak_watch_open(struct weak *w, struct weak_watch *watch, struct ir_process *owner) {
  watch->has_moved = weak_new_counter(w, owner, "_watch_moved", 1, 0);
  if (watch->n_queues > 1)
    watch->turn = weak_new_counter(w, owner, "_watch_turn", watch->n_queues, 0);
}

/* The lowest queue that is not empty, or else `otherwise`. With `from_turn`, those before the
 * turn do not count. */
static struct ir_expr *lowest_busy(struct weak *w, const struct weak_watch *watch,
                                   bool from_turn, struct ir_expr *otherwise) {
  struct ir_expr *lowest = otherwise;
  for (uint32_t q = watch->n_queues; q-- > 0;) {
    if (watch->length[q] == NULL)
      continue;
    struct ir_expr *counts = weak_with(w, IR_NE, watch->length[q], 0);
    if (from_turn)
      counts = weak_and(w, weak_with(w, IR_LE, weak_element(w, watch->turn, 0), q), counts);
    lowest = weak_if(w, counts, weak_number(w, q), lowest);
  }
  return lowest;
}

struct ir_expr *weak_watch_awaited(struct weak *w, const struct weak_watch *watch) {
  struct ir_expr *lowest = lowest_busy(w, watch, false, weak_number(w, watch->n_queues));
  return watch->turn == NULL ? lowest : lowest_busy(w, watch, true, lowest);
}

void weak_watch_progress(struct weak_builder *b, const struct weak_watch *watch,
                         struct ir_expr *queue) {
  struct weak *w = b->weak;
  struct ir_expr *has_moved = weak_element(w, watch->has_moved, 0);
  if (watch->turn == NULL) {
    weak_set(b, has_moved, 1);
    return;
  }
  struct ir_expr *turn = weak_element(w, watch->turn, 0);
  struct ir_expr *is_awaited = weak_binary(w, IR_EQ, weak_watch_awaited(w, watch), queue);
  weak_assign(b, weak_element(w, watch->has_moved, 0),
              weak_binary(w, IR_OR, has_moved, is_awaited));
  weak_assign(b, weak_element(w, watch->turn, 0),
              weak_if(w, is_awaited, weak_with(w, IR_ADD, queue, 1), turn));
}

void weak_watch_settle(struct weak_builder *b, const struct weak_watch *watch) {
  struct weak *w = b->weak;
  struct ir_expr *is_idle = NULL;
  for (uint32_t q = 0; q < watch->n_queues; q++)
    if (watch->length[q] != NULL)
      is_idle = weak_and(w, is_idle, weak_with(w, IR_EQ, watch->length[q], 0));
  struct ir_expr *has_moved = weak_element(w, watch->has_moved, 0);
  struct ir_expr *is_one = weak_with(w, IR_EQ, watch->phase, 1);
  struct ir_expr *is_two = weak_with(w, IR_EQ, watch->phase, 2);
  struct ir_expr *becomes_two = weak_if(w, has_moved, is_one, is_two);
  weak_update(b, watch->phase,
              weak_if(w, is_idle, weak_number(w, 0),
                      weak_if(w, becomes_two, weak_number(w, 2), weak_number(w, 1))));
  weak_set(b, weak_element(w, watch->has_moved, 0), 0);
  if (watch->turn != NULL)
    weak_assign(b, weak_element(w, watch->turn, 0),
                weak_if(w, is_idle, weak_number(w, 0), weak_element(w, watch->turn, 0)));
}
