/* checks.c - prints temporaries, run-time checks and accesses to the state vector. */
#include "native/emit/emit.h"

#include <stdio.h>

/* ---- temporaries and checks ---- */

void emit_spill(struct emit *e, size_t from) {
  char head[40], name[16];
  snprintf(name, sizeof name, "t%u", e->temps);
  snprintf(head, sizeof head, "int32_t t%u = ", e->temps++);
  emit_statement(e, head, from, ";");
  text_puts(&e->expr, name);
}

struct emit_context emit_context(const char *now, const char *work) {
  return (struct emit_context){.work = work,
                               .now = now,
                               .self = "self",
                               .own_frame = EMIT_OWN_FRAME,
                               .frame = EMIT_OWN_FRAME,
                               .target_frame = EMIT_OWN_FRAME};
}

void emit_escape(struct emit_context *in, unsigned needs, const char *head, const char *tail) {
  in->escape.needs = needs;
  snprintf(in->escape.head, sizeof in->escape.head, "%s", head);
  snprintf(in->escape.tail, sizeof in->escape.tail, "%s", tail);
}

void emit_check(struct emit *e, const struct emit_context *in, uint32_t fault,
                const char *format, ...) {
  char condition[128];
  va_list list;
  if (fault == IR_NO_CHECK)
    return;
  va_start(list, format);
  /* NOLINTNEXTLINE(clang-analyzer-valist.Uninitialized): it was begun one line above */
  vsnprintf(condition, sizeof condition, format, list);
  va_end(list);
  e->escaped = true;
  e->helpers |= in->escape.needs;
  emit_line(e, "if (%s) {", condition);
  emit_line(e, "  %s%s%uu%s", in->escape.head, e->fault_base,
            in->escape.omits_fault ? 0 : fault, in->escape.tail);
  emit_line(e, "}");
}

void emit_check_fault(struct emit *e, const struct emit_context *in, const char *fault) {
  e->escaped = true;
  e->helpers |= in->escape.needs;
  emit_line(e, "if (%s != TS_NONE) {", fault);
  emit_line(e, "  %s%s%s", in->escape.head, fault, in->escape.tail);
  emit_line(e, "}");
}

/* ---- cells ---- */

bool emit_register(struct emit *e, const struct emit_context *in, struct text *t,
                   const struct ir_variable *v) {
  struct emit_registers *r = in->registers;
  uint32_t i = 0;
  if (r == NULL || v->is_array)
    return false;
  while (i < r->n && r->at[i] != v)
    i++;
  if (i == r->n)
    *ARENA_PUSH(e->arena, r) = v;
  text_printf(t, "r%u", i);
  return true;
}

static bool is_written(const struct emit *e, uint32_t slot) {
  return e->written[e->shape->slot[slot].variable] == e->event;
}

void emit_mark_written(struct emit *e, uint32_t slot) {
  e->written[e->shape->slot[slot].variable] = e->event;
}

const char *emit_base(const struct emit *e, const struct emit_context *in, uint32_t slot) {
  return is_written(e, slot) ? in->work : in->is_old ? EMIT_OLD : "s";
}

void emit_cell(struct text *t, const char *base, uint32_t bytes, bool is_signed) {
  if (bytes == 1 && !is_signed)
    text_printf(t, "%s[", base);
  else
    text_printf(t, "%c%u(%s, ", is_signed || bytes == 4 ? 'I' : 'U', bytes * 8, base);
}

const char *emit_cell_end(uint32_t bytes, bool is_signed) {
  return bytes == 1 && !is_signed ? "]" : ")";
}
