/* process_expr.c - prints C for the expressions that only models with instances (Promela's
 * dynamic processes) have: _pid, remote references, priorities, channel lengths and polls, and
 * the like.
 *
 * References to other processes use the tables and functions that frames.c prints once per
 * model. Within effects they read the new row instead of the old state, because the same step
 * may have created or moved a process.
 */
#include "native/emit/emit.h"

#include <stdio.h>
#include <string.h>

/* Appends the index x->a, with a check that it is below x->value unless its range shows
 * that. */
static void check_range(struct emit *e, const struct emit_context *in,
                        const struct ir_expr *x) {
  char name[24];
  if (!ir_node_may_fail(x)) {
    emit_operand(e, in, x->a);
    return;
  }
  emit_spill_operand(e, in, x->a, name, sizeof name);
  emit_check(e, in, emit_operand_fault(e, x), "(uint32_t)%s >= %uu", name, (unsigned)x->value);
  text_puts(&e->expr, name);
}

/* ---- other processes ---- */

/* Evaluates a process number into a temporary: x->a if given, else the first live instance of
 * the template, or -1 if there is none. */
static void process_number(struct emit *e, const struct emit_context *in,
                           const struct ir_expr *x, char *name, size_t size) {
  if (x->a) {
    emit_spill_operand(e, in, x->a, name, size);
    return;
  }
  snprintf(name, size, "t%u", e->temps++);
  e->helpers |= EMIT_FIRST;
  emit_line(e, "int32_t %s = first_of(%s, %uu);", name, in->now, x->process->index + 1);
}

/* Like process_number(), but raises a model error unless that is a live instance. */
static void live_number(struct emit *e, const struct emit_context *in, const struct ir_expr *x,
                        char number[24]) {
  process_number(e, in, x, number, 24);
  uint32_t fault = emit_number(e, x, IR_FAULT);
  emit_check(e, in, fault, "template_of(%s, %s) != %uu", in->now, number,
             x->process->index + 1);
}

/* If the frame is an assignment's target, its process is marked as changed. */
void emit_foreign_frame(struct emit *e, const struct emit_context *in, const struct ir_expr *x,
                        bool is_target, char name[24]) {
  char number[24];
  live_number(e, in, x, number);
  snprintf(name, 24, "f%u", e->temps++);
  emit_line(e, "uint32_t %s = slot_at[%s];", name, number);
  if (is_target)
    emit_line(e, "changed |= BIT(FIRST_SLOT + (uint32_t)%s);", number);
}

/* Prints a remote reference (P[n]:x), or for IR_NUMBER the number of a live process. Returns
 * the nesting depth of the text. */
static uint32_t foreign(struct emit *e, const struct emit_context *in,
                        const struct ir_expr *x) {
  char frame[24];
  struct emit_context other = *in;
  if (x->kind == IR_NUMBER) {
    live_number(e, in, x, frame);
    text_puts(&e->expr, frame);
    return 0;
  }
  emit_foreign_frame(e, in, x, false, frame);
  other.frame = frame;
  emit_operand(e, &other, x->b);
  return 3;
}

/* Prints P[n]@label, or for IR_ALIVE only the test that the process exists. */
static void located(struct emit *e, const struct emit_context *in, const struct ir_expr *x) {
  char number[24];
  /* A template without instances has no frame to read. */
  const bool only_exists = x->kind == IR_ALIVE || x->process->n_instances == 0;
  process_number(e, in, x, number, sizeof number);
  text_printf(&e->expr, "(template_of(%s, %s) == %uu%s", in->now, number, x->process->index + 1,
              only_exists ? ")" : " && ");
  if (only_exists)
    return;
  char base[64];
  snprintf(base, sizeof base, "%s", in->now);
  emit_cell(&e->expr, base, x->process->location_bytes, false);
  text_printf(&e->expr, "slot_at[%s] + %u", number, x->process->location_offset);
  text_puts(&e->expr, emit_cell_end(x->process->location_bytes, false));
  text_printf(&e->expr, " == %u)", x->location);
}

/* Prints the priority of process x->a, or of the evaluating one. It is 0 if there is no such
 * process, and always 1 in a model without priorities. */
static void priority(struct emit *e, const struct emit_context *in, const struct ir_expr *x) {
  if (!e->model->uses_priority) {
    text_puts(&e->expr, "1");
  } else if (!x->a) {
    text_printf(&e->expr, "%s[%s + PRIORITY]", in->now, in->frame);
  } else {
    char number[24];
    emit_spill_operand(e, in, x->a, number, sizeof number);
    text_printf(&e->expr, "(template_of(%s, %s) ? %s[slot_at[%s] + PRIORITY] : 0)", in->now,
                number, in->now, number);
  }
}

/* ---- channels ---- */

/* A claimant is a process with an xr or xs declaration. Prints the check that fails if it is
 * another live process and has claimed the channel whose number is in the variable `number`. */
static void check_claimant(struct emit *e, const struct emit_context *in,
                           const struct ir_claimant *claimant, const char *number) {
  const struct ir_exclusive_claim *claim = claimant->claim;
  char claimed[24], frame[24], self[24];
  uint32_t fault = emit_number(e, claimant, IR_FAULT);
  emit_line(e, "if (self != %u && template_of(%s, %u) == %uu) {", claimant->number, in->now,
            claimant->number, claim->process->index + 1);
  e->depth++;
  snprintf(claimed, sizeof claimed, "%d", (int)claimant->channel.value);
  if (!claimant->channel.known) {
    struct emit_context other = *in;
    snprintf(frame, sizeof frame, "f%u", e->temps++);
    emit_line(e, "const uint32_t %s = slot_at[%u];", frame, claimant->number);
    snprintf(self, sizeof self, "%u", claimant->number);
    other.frame = other.own_frame = frame;
    other.self = self;
    emit_spill_operand(e, &other, claim->channel, claimed, sizeof claimed);
  }
  emit_check(e, in, fault, "%s == %s", number, claimed);
  e->depth--;
  emit_line(e, "}");
}

void emit_exclusive(struct emit *e, const struct emit_context *in, const struct ir_expr *x) {
  char number[24];
  if (x->kind != IR_EXCLUSIVE)
    return;
  emit_spill_operand(e, in, x->a, number, sizeof number);
  for (uint32_t i = 0; i < x->exclusion->n; i++)
    check_claimant(e, in, &x->exclusion->claimant[i], number);
}

/* The number of messages in a channel, or for IR_FREE_SPACE how many more it can hold. */
static void length(struct emit *e, const struct emit_context *in, const struct ir_expr *x) {
  emit_exclusive(e, in, x->a);
  struct emit_chan_ref ref;
  const struct ir_channel *c = emit_constant_channel(e, x->a, &ref);
  bool free_space = x->kind == IR_FREE_SPACE;
  char kind[24], result[24];
  if (c) {
    if (!c->capacity) {
      text_puts(&e->expr, "0");
      return;
    }
    text_printf(&e->expr, free_space ? "(%u - " : "(", c->capacity);
    emit_cell(&e->expr, in->now, c->count_bytes, false);
    text_printf(&e->expr, "%u", c->count_offset);
    text_puts(&e->expr, emit_cell_end(c->count_bytes, false));
    text_puts(&e->expr, ")");
    return;
  }
  bool several = emit_search_channel(e, in, x->a, &ref, kind);
  snprintf(result, sizeof result, "t%u", e->temps++);
  emit_line(e, "int32_t %s = 0;", result);
  for (uint32_t k = 0; k < e->kinds->n; k++) {
    c = e->kinds->at[k];
    if (!c->capacity)
      continue;
    size_t from = e->expr.length;
    emit_cell(&e->expr, in->now, c->count_bytes, false);
    text_printf(&e->expr, "%s + %u", ref.at, c->count_offset - c->data_offset);
    text_puts(&e->expr, emit_cell_end(c->count_bytes, false));
    char head[80];
    int n = several ? snprintf(head, sizeof head, "if (%s == %u) ", kind, k) : 0;
    if (free_space)
      snprintf(head + n, sizeof head - (size_t)n, "%s = %u - ", result, c->capacity);
    else
      snprintf(head + n, sizeof head - (size_t)n, "%s = ", result);
    emit_statement(e, head, from, ";");
  }
  emit_end_search(e, &ref, kind);
  text_puts(&e->expr, result);
}

/* Appends an IR_MESSAGE for one kind of channel. Unused cells are zero. */
static void message_in(struct emit *e, const struct emit_context *in,
                       const struct ir_message *m, const struct emit_chan_ref *ref) {
  const struct ir_channel *c = ref->channel;
  char text[160], position[16];
  snprintf(position, sizeof position, "%u", m->position);
  if (m->position >= c->capacity || (m->field != TS_NONE && m->field >= c->n_fields))
    text_puts(&e->expr, "0");
  else if (m->field == TS_NONE)
    text_printf(&e->expr, "(%s > %s)", emit_chan_count(text, sizeof text, ref, in->now),
                position);
  else
    text_printf(&e->expr, "((int32_t)%s)",
                emit_chan_cell(text, sizeof text, ref, in->now, m->field, position));
}

static void message(struct emit *e, const struct emit_context *in, const struct ir_expr *x) {
  struct emit_chan_ref ref;
  char kind[24], head[80];
  emit_exclusive(e, in, x->a);
  ref.channel = emit_constant_channel(e, x->a, &ref);
  if (ref.channel != NULL) {
    message_in(e, in, x->message, &ref);
    return;
  }
  const bool several = emit_search_channel(e, in, x->a, &ref, kind);
  const uint32_t result = e->temps++;
  emit_line(e, "int32_t t%u = 0;", result);
  for (uint32_t k = 0; k < e->kinds->n; k++) {
    const size_t from = e->expr.length;
    const int n = several ? snprintf(head, sizeof head, "if (%s == %u) ", kind, k) : 0;
    snprintf(head + n, sizeof head - (size_t)n, "t%u = ", result);
    ref.channel = e->kinds->at[k];
    message_in(e, in, x->message, &ref);
    emit_statement(e, head, from, ";");
  }
  emit_end_search(e, &ref, kind);
  text_printf(&e->expr, "t%u", result);
}

/* Polling a rendezvous channel (`keep`: the message would stay) is a model error. Merely
 * testing whether an operation on it is executable is not. */
static void poll_rendezvous(struct emit *e, const struct emit_context *in,
                            const struct ir_operation *o) {
  if (o->keep)
    emit_check(e, in, emit_number(e, o, IR_FAULT), "1");
}

/* Prints whether a channel operation is executable, without executing it. */
static void poll(struct emit *e, const struct emit_context *in,
                 const struct ir_operation *operation) {
  struct emit_chan_ref ref;
  char kind[24], result[24];
  emit_exclusive(e, in, operation->channel);
  ref.channel = emit_constant_channel(e, operation->channel, &ref);
  if (ref.channel) {
    if (ref.channel->capacity) {
      emit_executable(e, in, operation, &ref, NULL);
    } else {
      poll_rendezvous(e, in, operation);
      text_puts(&e->expr, "0");
    }
    return;
  }
  bool several = emit_search_channel(e, in, operation->channel, &ref, kind);
  snprintf(result, sizeof result, "t%u", e->temps++);
  emit_line(e, "int32_t %s = 0;", result);
  for (uint32_t k = 0; k < e->kinds->n; k++) {
    ref.channel = e->kinds->at[k];
    if (!ref.channel->capacity && !operation->keep)
      continue;
    char head[80];
    if (several)
      emit_line(e, "if (%s == %u) {", kind, k);
    else
      emit_line(e, "{");
    e->depth++;
    if (ref.channel->capacity) {
      size_t from = e->expr.length;
      emit_executable(e, in, operation, &ref, NULL);
      snprintf(head, sizeof head, "%s = ", result);
      emit_statement(e, head, from, ";");
    } else {
      poll_rendezvous(e, in, operation);
    }
    e->depth--;
    emit_line(e, "}");
  }
  emit_end_search(e, &ref, kind);
  text_puts(&e->expr, result);
}

/* ---- all kinds ---- */

/* Prints enabled(). A model error in the other process's conditions is raised here. */
static void enabled(struct emit *e, const struct emit_context *in, const struct ir_expr *x) {
  char number[24];
  emit_spill_operand(e, in, x->a, number, sizeof number);
  e->helpers |= EMIT_PROBES;
  const uint32_t result = e->temps++;
  emit_line(e, "const int32_t t%u = can_move(run, %s, %s);", result, in->now, number);
  emit_check_fault(e, in, "run->fault");
  text_printf(&e->expr, "t%u", result);
}

static uint32_t pc_value(struct emit *e, const struct emit_context *in,
                         const struct ir_expr *x) {
  char number[24];
  emit_spill_operand(e, in, x->a, number, sizeof number);
  text_printf(&e->expr, "location_of(%s, %s)", in->now, number);
  return 2;
}

/* Prints a test of the whole state: nothing can move (`timeout` in a claim), some process is at
 * an accept label, or none is at a progress label (np_). */
static void state_predicate(struct emit *e, const struct emit_context *in,
                            const struct ir_expr *x) {
  if (x->kind == IR_STUCK)
    text_printf(&e->expr, "is_stuck(ts, %s, length)", in->now);
  else
    text_printf(&e->expr, "%s(%s)", x->kind == IR_ACCEPTED ? "accepted" : "nonprogress",
                in->now);
}

static uint32_t c_expr(struct emit *e, const struct emit_context *in, const struct ir_expr *x) {
  char value[24];
  snprintf(value, sizeof value, "t%u", e->temps++);
  emit_line(e, "int32_t %s = 0;", value);
  emit_fragment_call(e, in, x->fragment, in->now, value);
  text_puts(&e->expr, value);
  return 0;
}

static uint32_t old_value(struct emit *e, const struct emit_context *in,
                          const struct ir_expr *x) {
  struct emit_context before = *in;
  before.is_old = true;
  before.now = before.work = EMIT_OLD;
  emit_operand(e, &before, x->a);
  return 1;
}

static uint32_t predefined(struct emit *e, const struct emit_context *in,
                           const struct ir_expr *x) {
  if (x->kind == IR_SELF)
    text_printf(&e->expr, "((int32_t)%s)", in->self);
  else if (x->kind == IR_LIVE)
    text_printf(&e->expr, "((int32_t)LIVE(%s))", in->now);
  else if (x->kind == IR_LAST)
    text_printf(&e->expr, "%s[%u]", in->now, e->model->last_offset);
  else
    text_puts(&e->expr, x->kind == IR_ELSE ? "(!tried)" : "((int32_t)run->timeout)");
  return x->kind != IR_SELF;
}

uint32_t emit_special(struct emit *e, const struct emit_context *in, const struct ir_expr *x) {
  switch (x->kind) {
  case IR_CHECKED:
    check_range(e, in, x);
    return 2;
  case IR_MATCH:
  case IR_EXCLUSIVE: /* checked by emit_exclusive() where the channel is used */
    emit_operand(e, in, x->a);
    return 1;
  case IR_SELF:
  case IR_LIVE:
  case IR_LAST:
  case IR_ELSE:
  case IR_TIMEOUT:
    return predefined(e, in, x);
  case IR_FOREIGN:
  case IR_NUMBER:
    return foreign(e, in, x);
  case IR_ALIVE:
  case IR_LOCATED:
    located(e, in, x);
    return 3;
  case IR_PC_VALUE:
    return pc_value(e, in, x);
  case IR_ENABLED:
    enabled(e, in, x);
    return 2;
  case IR_STUCK:
  case IR_NONPROGRESS:
  case IR_ACCEPTED:
    state_predicate(e, in, x);
    return 2;
  case IR_PRIORITY:
    priority(e, in, x);
    return 3;
  case IR_LENGTH:
  case IR_FREE_SPACE:
    length(e, in, x);
    return 2;
  case IR_POLL:
    poll(e, in, x->operation);
    return 4;
  case IR_MESSAGE:
    message(e, in, x);
    return 3;
  case IR_SHARED:
    emit_shared(e, in, x);
    return 1;
  case IR_C_EXPR:
    return c_expr(e, in, x);
  case IR_OLD:
    return old_value(e, in, x);
  default:
    text_puts(&e->expr, "0");
    return 0;
  }
}
