/* exclusive.c - Promela's xr and xs: the channels that a process declares exclusive.
 *
 * A declaration holds for the whole life of its process, wherever it is written. lower_use()
 * records the uses of channels while expressions are lowered. As in Spin, nempty counts as a
 * receive and nfull as a send; len, empty, full and polls count as both. ir/deps/exclusive.c
 * evaluates the declarations and uses.
 *
 * xr promises that no other process receives from a channel, and xs that none sends to it,
 * which allows more partial-order reduction.
 */
#include "lang/promela/lower/lower.h"

/* Records a claim on one channel, with up to 40 characters of its text for messages. */
static void add_claim(struct promela_lower *l, const struct lower_frame *frame,
                      const struct promela_stmt *stmt, const struct promela_expr *e,
                      struct ir_expr *channel) {
  *ARENA_PUSH(l->arena, &l->ir.exclusives.claim) = (struct ir_exclusive_claim){
      frame->process, channel, stmt->text[1] == 'r' ? IR_RECEIVES : IR_SENDS,
      source_squeeze(l->arena, e->span, 40)};
}

/* An array without an index (e->a) claims all of its elements. */
static void add_claims(struct promela_lower *l, const struct lower_frame *frame,
                       const struct promela_stmt *stmt, const struct promela_expr *e) {
  struct lower_exprs all = {NULL, 0, 0};
  bool is_whole = e->variable->is_array && e->a == NULL;
  if (!is_whole) {
    add_claim(l, frame, stmt, e, lower_expr(l, e));
  } else if (e->kind == PROMELA_VARIABLE) {
    lower_elements(l, lower_storage_of(l, e->variable), e->span, &all);
    for (uint32_t i = 0; i < all.n; i++)
      add_claim(l, frame, stmt, e, all.at[i]);
  } else {
    diag_error(l->diag, e->span, "'%s' needs one channel, and this is an array in a struct",
               stmt->text);
    diag_hint(l->diag, "name its elements");
  }
}

void lower_exclusive(struct promela_lower *l, const struct lower_frame *frame) {
  const struct promela_sequence *list = &frame->proctype->exclusive;
  for (uint32_t i = 0; i < list->n; i++)
    for (uint32_t k = 0; k < list->at[i]->arguments.n; k++)
      add_claims(l, frame, list->at[i], list->at[i]->arguments.at[k]);
}
