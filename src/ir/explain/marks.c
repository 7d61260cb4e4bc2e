/* marks.c - evaluates the marks of an edge. See marks.h. */
#include "ir/explain/marks.h"

static int32_t element_at(const struct evaluation *e, struct ir_variable *v, uint32_t i) {
  struct ir_expr index = {.kind = IR_CONST, .value = (int32_t)i};
  struct ir_expr reference = {.kind = IR_VARIABLE, .variable = v};
  if (v->is_array) {
    reference.kind = IR_ELEMENT;
    reference.a = &index;
  }
  return evaluate(e, &reference).value;
}

/* The element of `copy` that corresponds to a slot of the variable that it copies. */
static int32_t element_value(const struct evaluation *e, struct ir_variable *copy,
                             uint32_t slot) {
  return element_at(e, copy, e->shape->slot[slot].index);
}

/* The first position from `from` on at which the order of the stores has this entry. */
static uint32_t find_entry(const struct evaluation *e, uint32_t entry, uint32_t from) {
  struct ir_variable *order = e->instance->process->order;
  while (from < order->length && element_at(e, order, from) != (int32_t)entry)
    from++;
  return from;
}

/* Looks in the buffers of the other processes for a value other than the one loaded. */
static void find_delayed(const struct evaluation *e, const struct ir_variable *loaded,
                         struct ts_mark *mark) {
  struct evaluation other = *e;
  for (other.self = 0; other.self < e->model->n_slots; other.self++) {
    other.instance = other.self == e->self ? NULL : evaluate_instance(e, other.self);
    for (uint32_t i = 0; other.instance != NULL && i < other.instance->process->buffers.n;
         i++) {
      const struct ir_buffer *b = &other.instance->process->buffers.at[i];
      if (b->of == loaded && element_value(&other, b->count, mark->slot) != 0 &&
          element_value(&other, b->newest, mark->slot) != mark->value) {
        mark->newer = element_value(&other, b->newest, mark->slot);
        mark->writer = other.self;
      }
    }
  }
}

void marks_report(const struct evaluation *e, const struct ir_edge *edge, uint32_t effect,
                  uint32_t step, const struct ts_observer *observer) {
  if (observer == NULL || observer->mark == NULL)
    return;
  uint32_t from = 0; /* the commits before one effect are those of one cell, oldest first */
  for (uint32_t i = 0; i < edge->n_marks; i++) {
    const struct ir_mark *m = &edge->mark[i];
    if (m->effect != effect)
      continue;
    const struct ir_value applies =
        m->condition == NULL ? (struct ir_value){1, true} : evaluate(e, m->condition);
    if (!applies.known || applies.value == 0)
      continue;
    const struct ir_value value = evaluate(e, m->value);
    struct ts_mark mark = {.kind = m->kind,
                           .step = step,
                           .slot = evaluate_slot(e, m->reference),
                           .value = value.value,
                           .newer = evaluate(e, m->reference).value,
                           .writer = TS_NONE};
    if (!value.known || mark.slot == TS_NONE)
      continue;
    if (m->entry != 0) {
      mark.n_older = find_entry(e, m->entry, from);
      from = mark.n_older + 1;
    }
    if (m->kind == TS_MARK_OLD_VALUE)
      find_delayed(e, m->reference->variable, &mark);
    if (m->kind != TS_MARK_OLD_VALUE || mark.newer != mark.value)
      observer->mark(observer->context, &mark);
  }
}
