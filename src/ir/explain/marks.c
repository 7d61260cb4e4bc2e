/* marks.c - evaluates the marks of an edge. See marks.h. */
#include "ir/explain/marks.h"

/* The element of `copy` that corresponds to a slot of the variable that it copies. */
static int32_t element_value(const struct evaluation *e, struct ir_variable *copy,
                             uint32_t slot) {
  struct ir_expr index = {.kind = IR_CONST, .value = (int32_t)e->shape->slot[slot].index};
  struct ir_expr reference = {.kind = IR_VARIABLE, .variable = copy};
  if (copy->is_array) {
    reference.kind = IR_ELEMENT;
    reference.a = &index;
  }
  return evaluate(e, &reference).value;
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
    if (m->kind == TS_MARK_OLD_VALUE)
      find_delayed(e, m->reference->variable, &mark);
    if (m->kind != TS_MARK_OLD_VALUE || mark.newer != mark.value)
      observer->mark(observer->context, &mark);
  }
}
