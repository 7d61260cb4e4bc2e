/* effect.c - prints the effects of an edge, in order.
 *
 * Assignments are in write.c. This file has the effects that only models with instances have:
 * assertions, after which the step continues; prints, for the trace and the monitor; `run`; and
 * setting a priority.
 */
#include "native/emit/emit.h"

#include <stdio.h>

static void assertion(struct emit *e, const struct emit_context *in,
                      const struct ir_effect *effect) {
  char tail[64];
  uint32_t fault = emit_number(e, effect, IR_FAULT);
  size_t from = e->expr.length;
  emit_truth(e, in, effect->value, false);
  snprintf(tail, sizeof tail, " && broken == TS_NONE) broken = %uu;", fault);
  emit_statement(e, "if (!", from, tail);
}

/* Evaluates argument i of a print into a variable, whose name is returned. A model error
 * becomes a fault of the step, which continues as it does in Spin, and sets the argument's bit
 * in the variable `unknownL<print>`. */
static const char *checked_argument(struct emit *e, const struct emit_context *in,
                                    const struct ir_effect *effect, uint32_t i,
                                    uint32_t print) {
  const bool escaped = e->escaped;
  const uint32_t label = e->labels++;
  const size_t from = e->expr.length;
  struct emit_context own = *in;
  char head[96], tail[48];
  snprintf(head, sizeof head, "unknownL%u |= %uu; if (broken == TS_NONE) broken = ", print,
           i < 31 ? 1u << i : 1u << 31);
  snprintf(tail, sizeof tail, "; goto printL%u;", label);
  emit_escape(&own, 0, head, tail);
  e->escaped = false;
  emit_line(e, "int32_t valueL%u = 0;", label);
  emit_line(e, "{");
  emit_bare(e, &own, effect->argument[i]);
  snprintf(head, sizeof head, "valueL%u = ", label);
  emit_statement(e, head, from, ";");
  emit_line(e, "}");
  if (e->escaped)
    emit_line(e, "printL%u:;", label);
  e->escaped = escaped;
  return arena_printf(e->arena, "valueL%u", label);
}

/* Prints the call of the monitor, which updates its state in the row. */
static void tell_monitor(struct emit *e, const struct emit_context *in,
                         const struct ir_effect *effect, const char **value, uint32_t label) {
  const struct ir_variable *state = &e->model->monitor->state;
  emit_line(e, "int32_t toldL%u[%u];", label, effect->n_arguments + 1);
  for (uint32_t i = 0; i < effect->n_arguments; i++)
    emit_line(e, "toldL%u[%u] = %s;", label, i, value[i]);
  emit_line(e,
            "toldL%u[%u] = run->monitor->read(run->monitor->context, (int32_t *)(%s + %u), %u, "
            "toldL%u, %u, unknownL%u);",
            label, effect->n_arguments, in->work, state->offset, effect->statement, label,
            effect->n_arguments, label);
  emit_check(e, in, emit_number(e, effect, IR_FAULT), "!toldL%u[%u]", label,
             effect->n_arguments);
  emit_mark_written(e, state->first_slot);
}

/* Prints a printf, which writes a record to the trace of a replayed event: its kind, its
 * length, the number of the print, the arguments, and the mask of those that failed. Arguments
 * that cannot fail are evaluated only for the trace or a monitor. */
static void print(struct emit *e, const struct emit_context *in,
                  const struct ir_effect *effect) {
  const uint32_t number = emit_number(e, effect, IR_OUTPUT), label = e->labels++;
  const char **value = ARENA_ARRAY(e->arena, effect->n_arguments + (size_t)1, const char *);
  emit_line(e, "uint32_t unknownL%u = 0;", label);
  for (uint32_t i = 0; i < effect->n_arguments; i++)
    if (ir_may_fail(effect->argument[i]) || effect->target != NULL)
      value[i] = checked_argument(e, in, effect, i, label);
  emit_line(e, "if (run->trace && !run->muted) {");
  e->depth++;
  emit_line(e, "word(run->trace, TS_TRACE_PRINT);");
  emit_line(e, "word(run->trace, %u);", effect->n_arguments + 2);
  emit_line(e, "word(run->trace, %u);", number);
  for (uint32_t i = 0; i < effect->n_arguments; i++) {
    const size_t from = e->expr.length;
    if (value[i] != NULL)
      text_puts(&e->expr, value[i]);
    else
      emit_bare(e, in, effect->argument[i]);
    emit_statement(e, "word(run->trace, (uint32_t)(", from, "));");
  }
  emit_line(e, "word(run->trace, unknownL%u);", label);
  e->depth--;
  emit_line(e, "}");
  if (effect->target != NULL)
    tell_monitor(e, in, effect, value, label);
}

/* Evaluates a value for its checks alone (an IR_PRINT without a text). Its faults are numbered
 * from LATE_FAULTS on. */
static void discard(struct emit *e, const struct emit_context *in,
                    const struct ir_effect *effect) {
  const size_t from = e->expr.length;
  e->fault_base = "LATE_FAULTS + ";
  emit_operand(e, in, effect->argument[0]);
  emit_statement(e, "(void)", from, ";");
  e->fault_base = "";
}

/* Prints set_priority(), which does nothing if the process does not exist. */
static void set_priority(struct emit *e, const struct emit_context *in,
                         const struct ir_effect *effect) {
  char number[24], value[24];
  emit_spill_operand(e, in, effect->argument[0], number, sizeof number);
  emit_spill_operand(e, in, effect->value, value, sizeof value);
  emit_check(e, in, emit_number(e, effect, IR_FAULT),
             "template_of(row, %s) && (uint32_t)(%s - 1) > 254u", number, value);
  emit_line(e, "if (template_of(row, %s)) {", number);
  emit_line(e, "  row[slot_at[%s] + PRIORITY] = (uint8_t)%s;", number, value);
  emit_line(e, "  changed |= BIT(FIRST_SLOT + (uint32_t)%s);", number);
  emit_line(e, "}");
}

/* Assigns the number of a new process. The target's index may read that process's variables. */
static void store_number(struct emit *e, const struct emit_context *in,
                         const struct ir_effect *effect, const char *number) {
  const struct ir_process *p = effect->process;
  char value[40];
  for (uint32_t i = 0; i < p->n_variables; i++)
    if (!p->variable[i]->is_const && p->variable[i]->length > 0)
      emit_mark_written(e, p->variable[i]->first_slot);
  snprintf(value, sizeof value, "(int32_t)%s", number);
  emit_store(e, in, effect->target, &(struct emit_value){value, {0, IR_MAX_LIVE}});
}

void emit_start_arguments(struct text *out, const struct ir_process *p, uint32_t label,
                          uint32_t n_given) {
  for (uint32_t i = 0; i < p->n_parameters; i++) {
    text_puts(out, i == EMIT_MAX_ARGUMENTS ? ", (const int32_t[]){" : ", ");
    if (i < n_given)
      text_printf(out, "a%u_%u", label, i);
    else
      text_puts(out, "0");
  }
  if (p->n_parameters > EMIT_MAX_ARGUMENTS)
    text_puts(out, "}");
}

/* Evaluates the arguments, and then creates the process in the next free slot. If the state was
 * laid out for too few processes, it raises fault no_slot_fault - 1, which asks for a larger
 * layout. effect->value is the priority, and effect->target receives the process number. */
static void run(struct emit *e, const struct emit_context *in, const struct ir_effect *effect) {
  const struct ir_process *p = effect->process;
  uint32_t fault = emit_number(e, effect, IR_FAULT);
  uint32_t label = e->labels++;
  char number[24], priority[24] = "1";
  if (p->n_instances == 0) { /* this `run` needs a further slot, or is unreachable */
    if (e->shape->no_slot_fault > 0)
      emit_check(e, in, e->shape->no_slot_fault - 1, "LIVE(row) >= SLOTS");
    emit_check(e, in, fault, "1");
    return;
  }
  for (uint32_t i = 0; i < effect->n_arguments && i < p->n_parameters; i++) {
    char name[24];
    emit_spill_operand(e, in, effect->argument[i], name, sizeof name);
    emit_line(e, "int32_t a%u_%u = %s;", label, i, name);
  }
  if (effect->value && e->model->uses_priority)
    emit_spill_operand(e, in, effect->value, priority, sizeof priority);
  snprintf(number, sizeof number, "k%u", label);
  emit_line(e, "uint32_t %s = LIVE(row);", number);
  if (e->shape->no_slot_fault > 0)
    emit_check(e, in, e->shape->no_slot_fault - 1, "%s >= SLOTS", number);
  e->helpers |= EMIT_CREATES;
  emit_check(e, in, fault, "!slot_fits(%s, %uu)", number, p->index + 1);
  emit_check(e, in, emit_number(e, &effect->process, IR_FAULT),
             "own_channels(row, %s) + %uu > %uu", number, p->n_own_channels,
             IR_MAX_CHANNELS + 1);
  if (e->model->uses_priority)
    emit_line(e, "row[slot_at[%s] + PRIORITY] = (uint8_t)%s;", number, priority);
  size_t from = e->expr.length;
  text_printf(&e->expr, "start_%u(run, row, slot_at[%s], %s", p->index, number, number);
  emit_start_arguments(&e->expr, p, label, effect->n_arguments);
  char head[80];
  snprintf(head, sizeof head, "uint32_t x%u = ", label);
  emit_statement(e, head, from, ");");
  snprintf(head, sizeof head, "x%u", label);
  if (p->n_starts > 0 || e->model->forbids_overflow)
    emit_check_fault(e, in, head);
  else
    emit_line(e, "(void)%s;", head);
  emit_line(e, "changed |= BIT(FIRST_SLOT + %s);", number);
  emit_line(e, "length = slot_end[%s];", number);
  for (uint32_t i = 0; i < p->n_starts; i++)
    if (p->start[i].kind == IR_C_CODE)
      emit_c_writes(e, in, p->start[i].fragment);
  if (effect->target)
    store_number(e, in, effect, number);
}

static void effect_of(struct emit *e, const struct emit_context *in,
                      const struct ir_effect *effect) {
  switch (effect->kind) {
  case IR_ASSIGN:
    emit_assign(e, in, effect);
    break;
  case IR_ASSERT:
    assertion(e, in, effect);
    break;
  case IR_PRINT:
    if (effect->text != NULL)
      print(e, in, effect);
    else
      discard(e, in, effect);
    break;
  case IR_RUN:
    run(e, in, effect);
    break;
  case IR_C_CODE:
    emit_c_code(e, in, effect);
    break;
  default:
    set_priority(e, in, effect);
    break;
  }
}

void emit_effect_list(struct emit *e, const struct emit_context *in,
                      const struct ir_effect *list, uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    effect_of(e, in, &list[i]);
}

void emit_effects(struct emit *e, const struct emit_context *in, const struct ir_edge *edge) {
  emit_effect_list(e, in, edge->effect, edge->n_effects);
}
