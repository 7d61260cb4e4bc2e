/* channel_ops.c - undoes sends and receives in a model with instances, where a channel may be
 * known only by its number.
 *
 * A sent message is removed. A received one is put back at the front or, for a random receive,
 * at any position. If several positions give the same row, only one is explored. Undoing a
 * rendezvous receive leaves an offer, which holds what is known about the message; undoing a
 * send of another process then consumes it.
 */
#include "ir/backward/walk.h"

/* ---- channels ---- */

/* The channel with that number in the row, or NULL. */
static const struct ir_channel *find_channel(const struct walk *w, int32_t number) {
  const struct flat_model *a = w->u->instances->flat;
  if (number < 1)
    return NULL;
  uint32_t left = (uint32_t)number - 1;
  if (left < a->n_global_channels)
    return a->global_channel[left];
  left -= a->n_global_channels;
  for (uint32_t i = 0; i < undo_n_live(w) && i < a->plain->n_slots; i++)
    for (uint32_t s = a->first[i]; s < a->first[i + 1]; s++) {
      if (!undo_is_live(w, s))
        continue;
      if (left < a->plain->process[s]->n_own_channels)
        return a->instance[s].channel[left];
      left -= a->plain->process[s]->n_own_channels;
    }
  return NULL;
}

static uint32_t cell(const struct ir_channel *c, uint32_t message, uint32_t field) {
  return ir_channel_cell(c, message, field).slot;
}

static int32_t field_of(const struct walk *w, const struct ir_channel *c, uint32_t message,
                        uint32_t field) {
  return partial_value(&w->row, cell(c, message, field));
}

static void copy_message(struct walk *w, const struct ir_channel *c, uint32_t to,
                         uint32_t from) {
  for (uint32_t i = 0; i < c->n_fields; i++)
    partial_set(&w->row, cell(c, to, i), field_of(w, c, from, i));
}

static bool are_same(const struct walk *w, const struct ir_channel *c, uint32_t a, uint32_t b) {
  for (uint32_t i = 0; i < c->n_fields; i++)
    if (field_of(w, c, a, i) != field_of(w, c, b, i))
      return false;
  return true;
}

/* ---- sends ---- */

/* Derives in *t what is known about a sent value, given `value`, which is that value truncated
 * to the field and then to value->type. False if no sent value fits. */
static bool offered(const struct temporary *value, const struct ir_type *field,
                    struct temporary *t) {
  *t = *value;
  if (!value->known || (value->type != NULL && ir_type_bits(value->type) < ir_type_bits(field)))
    return true;
  t->value = values_truncate_one(value->value, field);
  t->type = field;
  return values_truncate_one(t->value, value->type) == value->value;
}

static void match_offer(struct walk *w, uint32_t k, const struct ir_channel *c) {
  const struct small_step *step = &w->steps->at[k];
  const struct undo_offer offer = w->offer;
  if (offer.channel != c)
    return;
  bool fits = true;
  for (uint32_t i = 0; i < step->n && fits; i++)
    fits = offered(&offer.value[i], c->field[i], &w->temporary[step->temporary + i]);
  if (!fits)
    return;
  w->offer.channel = NULL;
  w->undo_steps(w, k);
  w->offer = offer;
}

/* Undoes a send that put its message at position i. */
static void remove_message(struct walk *w, uint32_t k, const struct ir_channel *c, uint32_t i) {
  const struct small_step *step = &w->steps->at[k];
  const uint32_t n = (uint32_t)partial_value(&w->row, c->count_slot), mark = w->row.n_changes;
  for (uint32_t f = 0; f < step->n; f++)
    w->temporary[step->temporary + f] =
        (struct temporary){field_of(w, c, i, f), true, c->field[f]};
  for (; i + 1 < n; i++)
    copy_message(w, c, i, i + 1);
  for (uint32_t f = 0; f < c->n_fields; f++)
    partial_set(&w->row, cell(c, n - 1, f), 0);
  partial_set(&w->row, c->count_slot, (int32_t)n - 1);
  w->undo_steps(w, k);
  partial_rollback(&w->row, mark);
}

/* Undoes a buffered send, whose message is the last or, if the send is sorted, any. It cannot
 * be the partner of a pending offer. */
static void undo_send(struct walk *w, uint32_t k, const struct ir_channel *c) {
  const uint32_t n = (uint32_t)partial_value(&w->row, c->count_slot);
  const bool is_sorted = ir_acts_anywhere(w->steps->at[k].operation, c);
  if (w->offer.channel != NULL)
    return;
  for (uint32_t i = is_sorted || n == 0 ? 0 : n - 1; i < n && !undo_is_stopped(w); i++)
    if (i + 1 == n || !are_same(w, c, i, i + 1)) /* a message goes behind equal ones */
      remove_message(w, k, c, i);
}

/* ---- receives ---- */

/* What the receive reveals about field i of the message. */
static struct temporary received_value(const struct walk *w, const struct small_step *step,
                                       uint32_t i) {
  static const struct temporary any = {0, false, NULL};
  const struct ir_expr *e = step->operation->value[i];
  if (e->kind == IR_DROP)
    return any;
  if (e->kind != IR_MATCH && e->kind != IR_CONST)
    return w->temporary[step->temporary + i];
  const struct ir_value value = partial_evaluate(&w->row, e->kind == IR_MATCH ? e->a : e);
  return value.known ? (struct temporary){value.value, true, NULL} : any;
}

static void make_offer(struct walk *w, uint32_t k, const struct ir_channel *c) {
  const struct small_step *step = &w->steps->at[k];
  if (w->offer.channel != NULL || step->operation->keep)
    return;
  if (step->n > UNDO_MAX_FIELDS) {
    w->gave_up = true;
    return;
  }
  for (uint32_t i = 0; i < step->n; i++)
    w->offer.value[i] = received_value(w, step, i);
  w->offer.channel = c;
  w->offer.receiver = w->u->instances->flat->instance[step->process->index].number;
  w->undo_steps(w, k);
  w->offer.channel = NULL;
}

/* Undoes a receive that leaves the message in the channel. */
static void undo_copy(struct walk *w, uint32_t k, const struct ir_channel *c) {
  const struct small_step *step = &w->steps->at[k];
  if (partial_value(&w->row, c->count_slot) == 0)
    return;
  for (uint32_t i = 0; i < step->n && !ir_acts_anywhere(step->operation, c); i++) {
    const struct temporary t = received_value(w, step, i);
    if (t.known && values_truncate_one(field_of(w, c, 0, i), t.type) != t.value)
      return;
  }
  w->undo_steps(w, k);
}

/* Restores the fields of message `at`, from field i on, with each possible value. */
static void restore_fields(struct walk *w, uint32_t k, const struct ir_channel *c, uint32_t at,
                           uint32_t i) {
  const struct small_step *step = &w->steps->at[k];
  if (i == c->n_fields) {
    if (at == 0 || !are_same(w, c, at - 1, at)) /* only the first of equal messages */
      w->undo_steps(w, k);
    return;
  }
  const struct temporary t = received_value(w, step, i);
  const uint32_t slot = cell(c, at, i), mark = w->row.n_changes;
  const struct values *values = bounds_ever(w->u->bounds, cell(c, 0, i));
  if (t.known && (t.type == NULL || ir_type_bits(c->field[i]) <= ir_type_bits(t.type))) {
    const int32_t only = values_truncate_one(t.value, c->field[i]);
    if (values_truncate_one(only, t.type) != t.value || !values_contain(values, only))
      return;
    partial_set(&w->row, slot, only);
    restore_fields(w, k, c, at, i + 1);
    partial_rollback(&w->row, mark);
    return;
  }
  if (!undo_may_try(w, values))
    return;
  for (int64_t v = INT64_MIN; !undo_is_stopped(w) && values_next(values, &v);) {
    if (t.known && values_truncate_one((int32_t)v, t.type) != t.value)
      continue;
    partial_set(&w->row, slot, (int32_t)v);
    restore_fields(w, k, c, at, i + 1);
    partial_rollback(&w->row, mark);
  }
}

static void undo_receive(struct walk *w, uint32_t k, const struct ir_channel *c) {
  const uint32_t n = (uint32_t)partial_value(&w->row, c->count_slot), mark = w->row.n_changes;
  const struct ir_operation *o = w->steps->at[k].operation;
  const uint32_t last = MIN_OF(o->random && !c->is_unordered ? n : o->position, n);
  for (uint32_t at = o->position; n < c->capacity && at <= last && !undo_is_stopped(w); at++) {
    partial_set(&w->row, c->count_slot, (int32_t)n + 1);
    for (uint32_t i = n; i > at; i--)
      copy_message(w, c, i, i - 1);
    restore_fields(w, k, c, at, 0);
    partial_rollback(&w->row, mark);
  }
}

/* For each way to undo the step, the functions above call w->undo_steps() for the earlier
 * steps, and then restore the row. If the channel's number depends on an unknown,
 * undo_enumerate() calls this again with each value of it. */
void undo_channel_op(struct walk *w, uint32_t k, uint32_t) {
  const struct small_step *step = &w->steps->at[k];
  const struct ir_operation *o = step->operation;
  const struct ir_channel *c = step->channel;
  if (c == NULL) {
    const struct ir_value number = partial_evaluate(&w->row, o->channel);
    if (!number.known) {
      undo_enumerate(w, o->channel, undo_channel_op, k, 0);
      return;
    }
    c = find_channel(w, number.value);
  }
  if (c == NULL || c->n_fields != o->n_values) /* a model error */
    return;
  if (o->position > 0 && !c->is_unordered)
    return;
  if (c->capacity == 0 && o->is_send)
    match_offer(w, k, c);
  else if (c->capacity == 0)
    make_offer(w, k, c);
  else if (o->is_send)
    undo_send(w, k, c);
  else if (o->keep)
    undo_copy(w, k, c);
  else
    undo_receive(w, k, c);
}
