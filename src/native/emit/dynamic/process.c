/* process.c - prints the step functions of a template.
 *
 * A template that can have instances gets up to three functions:
 *   process_P  the steps that the process initiates
 *   take_P     the receives that may accept an offered rendezvous message
 *   inner_P    runs a d_step to its end, in place
 *
 * Their parameters are the frame offset, the number of the first action and the process number.
 * These become constants if the template fits only one process slot. Each function has one case
 * per control location and one block per edge, in order. loop_code.c prints faster code for
 * their loops. machine.inc has the code that is common to all models, and sequence.inc the
 * exploration of atomic sequences.
 *
 * The variable `here` selects the case. A step after which the function continues sets it,
 * since reading the location back from the state would delay the next step.
 */
#include "native/emit/common/shared_cases.h"
#include "native/emit/dynamic/loop_code.h"
#include "native/emit/dynamic/step.h"

#include <stdio.h>

static bool has_dstep(const struct ir_process *p) {
  for (uint32_t i = 0; i < p->n_locations; i++)
    if (p->location[i].flags & IR_IN_DSTEP)
      return true;
  return false;
}

struct steps { /* the template whose functions are being printed */
  const struct ir_process *process;
  /* the edges, by source location */
  const struct ir_edge **sorted;
  struct numbering_step *step; /* by edge */
  const struct loop_code *loops;
  struct emit_fold *fold; /* for the current function, or NULL */
  bool checks_provided;   /* the code has `denied`; see provided() */
};

/* ---- functions ---- */

/* If the template fits only one process slot, defines the parameters as constants. */
static void fixed_frame(struct emit *e, const struct ir_process *p) {
  const struct ir_model *m = e->model;
  for (uint32_t i = 0; p->n_instances == 1 && i < m->n_slots; i++)
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++)
      if (m->slot[i].instance[k].process == p)
        emit_line(e, "enum { at = %u, act = %u, self = %u };", m->slot[i].offset,
                  m->slot[i].instance[k].first_action, i);
}

/* Opens name_P(). `row` is the C text of the parameters between `run` and the frame offset. */
static void function_head(struct emit *e, const struct ir_process *p, const char *name,
                          const char *row) {
  emit_line(e, "\nstatic uint32_t %s_%u(struct run *const run, %s, ", name, p->index, row);
  if (p->n_instances == 1)
    emit_line(e, "    uint32_t at_, uint32_t act_, uint32_t self_) {");
  else
    emit_line(e, "    const uint32_t at, const uint32_t act, const uint32_t self) {");
  e->depth = 1;
  fixed_frame(e, p);
}

/* Prints a statement that begins with `head` and ends with the process's location in the vector
 * `base`. */
static void read_location(struct emit *e, const struct ir_process *p, const char *head,
                          const char *base) {
  size_t from = e->expr.length;
  emit_cell(&e->expr, base, p->location_bytes, false);
  text_printf(&e->expr, "at + p%u", p->index);
  text_puts(&e->expr, emit_cell_end(p->location_bytes, false));
  emit_statement(e, head, from, ";");
}

/* Opens the switch on the variable `here`. */
static void location_switch(struct emit *e, const struct emit_fold *fold) {
  if (fold == NULL)
    emit_line(e, "switch (here) {");
  else
    emit_fold_switch(e, fold, "here");
}

/* What close_case() needs to know about an open case. */
struct case_head {
  uint32_t location, label;
  size_t from;
};

static struct case_head open_case(struct emit *e, const struct emit_fold *fold,
                                  uint32_t location) {
  if (fold == NULL)
    emit_line(e, "case %u: {", location);
  e->depth++;
  return (struct case_head){location, e->labels, e->out->length};
}

static void close_case(struct emit *e, struct emit_fold *fold, const struct case_head *c) {
  e->depth--;
  if (fold == NULL)
    emit_line(e, "}");
  else
    emit_fold_case(e, fold, c->location, c->from, c->label);
}

/* Prints a return for the case that the `provided` clause is false. A model error in it is
 * stored in the variable `denied`. False if there can be none, and so no such variable. The
 * clause is skipped if run->probe is 1, which means that enabled() is testing the process. */
static bool provided(struct emit *e, const struct ir_process *p) {
  const size_t from = e->expr.length, begin = e->out->length;
  struct emit_context in = emit_context("s", "row");
  emit_escape(&in, 0, "denied = ", "; goto evaluated;");
  e->escaped = false;
  emit_line(e, "if (run->probe != 1) {");
  e->depth++;
  emit_truth(e, &in, p->provided, false);
  emit_statement(e, "if (!", from, ") return n;");
  e->depth--;
  emit_line(e, "}");
  if (!e->escaped)
    return false;
  emit_insert(e, begin, "uint32_t denied = TS_NONE;");
  emit_line(e, "evaluated:;");
  return true;
}

/* A model error in the clause is reported as an event of the current location's first edge. */
static void report_provided(struct emit *e, const struct ir_process *p) {
  const uint32_t *first = ir_edges_first(e->arena, p);
  const size_t from = e->expr.length;
  text_printf(&e->tables, "static const uint32_t first_edge_%u[] = {", p->index);
  for (uint32_t i = 0; i <= p->n_locations; i++)
    text_printf(&e->tables, i % 16 ? "%u," : "\n  %u,", first[i]);
  text_puts(&e->tables, "\n};\n");
  e->helpers |= EMIT_CONDITIONS;
  emit_line(e, "if (denied != TS_NONE) {");
  text_printf(&e->expr, "first_edge_%u + ", p->index);
  emit_cell(&e->expr, "s", p->location_bytes, false);
  text_printf(&e->expr, "at + p%u%s", p->index, emit_cell_end(p->location_bytes, false));
  emit_statement(e, "  const uint32_t *const edge = ", from, ";");
  emit_line(e, "  if (edge[0] == edge[1]) return n;");
  emit_line(e, "  return condition_failed(run, n, act + edge[0], denied);");
  emit_line(e, "}");
}

/* Prints the tests that block the whole process: its `provided` clause is false, or a process
 * of higher priority can move. */
static void process_guard(struct emit *e, struct steps *f, enum emit_mode mode) {
  emit_begin_event(e);
  f->checks_provided = f->process->provided != NULL && provided(e, f->process);
  if (f->checks_provided && mode == EMIT_ACTIVE)
    report_provided(e, f->process);
  if (e->model->uses_priority)
    emit_line(e, "if (!run->probe && !is_highest(run, s, self)) return n;");
}

/* Prints the case for edges [i, end) of `sorted`, which start at the same location. */
static void location_case(struct emit *e, struct steps *f, uint32_t i, uint32_t end,
                          enum emit_mode mode) {
  const struct ir_process *p = f->process;
  const struct ir_edge **sorted = f->sorted;
  bool has_else = false, has_escapes = false, any = false;
  for (uint32_t k = i; k < end; k++) {
    has_else |= sorted[k]->guard && sorted[k]->guard->kind == IR_ELSE;
    has_escapes |= sorted[k]->escape != 0;
    any |= mode == EMIT_PASSIVE ? kinds_may_receive(e->kinds, sorted[k])
                                : kinds_may_initiate(e->kinds, sorted[k]);
  }
  if (!any)
    return;
  struct case_head head = open_case(e, f->fold, sorted[i]->from);
  if (mode == EMIT_ACTIVE)
    loop_code_print_call(e, f->loops, sorted[i]->from);
  has_else &= mode == EMIT_ACTIVE;
  if (has_else)
    emit_line(e, "uint32_t tried = 0;");
  if (has_escapes)
    emit_line(e, "uint32_t group = 0;");
  const bool is_deterministic = p->is_deterministic && end - i > 1;
  if (is_deterministic)
    emit_line(e, "uint32_t options = 0;");
  for (uint32_t k = i; k < end; k++) {
    if (mode == EMIT_PASSIVE ? !kinds_may_receive(e->kinds, sorted[k])
                             : !kinds_may_initiate(e->kinds, sorted[k]))
      continue;
    const struct numbering_step *step = &f->step[sorted[k] - p->edge];
    struct emit_step s = {.process = p,
                          .edge = sorted[k],
                          .number = k,
                          .mode = mode,
                          .has_else = has_else,
                          .has_escapes = has_escapes,
                          .is_final = mode == EMIT_ACTIVE && step->is_final,
                          .is_deterministic = is_deterministic,
                          .checks_provided = f->checks_provided,
                          .cycle = step->cycle || mode == EMIT_PASSIVE,
                          .may_test_later = step->cycle && step->is_deterministic,
                          .joins = step->joins};
    emit_edge_block(e, &s);
  }
  emit_line(e, "break;");
  close_case(e, f->fold, &head);
}

/* Prints take_P for EMIT_PASSIVE, and process_P for EMIT_ACTIVE. */
static void steps_function(struct emit *e, struct steps *f, enum emit_mode mode) {
  const struct ir_process *p = f->process;
  const struct ir_edge **sorted = f->sorted;
  const char *name = mode == EMIT_PASSIVE ? "take" : "process";
  function_head(e, p, name, "const uint8_t *const s, uint32_t n");
  read_location(e, p, "uint32_t here = ", "s");
  const size_t begin = e->out->length;
  process_guard(e, f, mode);
  f->fold = emit_fold_open(e, p, name);
  location_switch(e, f->fold);
  for (uint32_t i = 0, j; i < p->n_edges; i = j) {
    for (j = i; j < p->n_edges && sorted[j]->from == sorted[i]->from;)
      j++;
    if (!(p->location[sorted[i]->from].flags & IR_IN_DSTEP))
      location_case(e, f, i, j, mode);
  }
  if (f->fold != NULL)
    emit_fold_close(e, f->fold);
  emit_line(e, "default:\n    break;");
  emit_line(e, "}");
  emit_line(e, "return n;");
  if (emit_declare(e, begin, "goto moved", "again:;")) {
    emit_line(e, "moved:");
    emit_line(e, "if (!run->owns) return leave(run, n, self, 1, 0);");
    emit_line(e, "run->in_place++;");
    emit_line(e, "goto again;");
  }
  emit_declare(e, begin, "row", "uint8_t *row;");
  e->depth = 0;
  emit_line(e, "}");
}

/* ---- d_steps ---- */

/* Prints the execution of an executable step inside a d_step, which changes the row in
 * place. */
static void inner_row(struct emit *e, const struct emit_context *in,
                      const struct emit_step *s) {
  const struct ir_edge *edge = s->edge;
  uint32_t to = s->process->location[edge->to].flags;
  e->helpers |= EMIT_INNER;
  emit_line(e, "if (tells) tell_inner(run, act + %uu);", s->number);
  if (emit_changes_globals(e, edge))
    emit_line(e, "changed |= 1;");
  if (s->ref)
    emit_line(e, "changed |= BIT(%s);", s->ref->component);
  emit_begin_event(e);
  emit_change_row(e, in, s);
  const uint32_t fault = s->cycle ? emit_number(e, edge, IR_SECOND_FAULT) : IR_NO_CHECK;
  if (fault != IR_NO_CHECK) {
    e->helpers |= EMIT_CYCLES;
    emit_check(e, in, fault, "cycles(run, row, &watch)");
  }
  if (to & IR_IN_DSTEP)
    emit_line(e, "here = %u;\n      continue;", edge->to);
  else
    emit_line(e, "how = %u;\n      goto left;", (edge->flags & IR_KEEPS_CONTROL) != 0);
}

/* If the channel is not constant, the operation is printed for each kind. A rendezvous send
 * inside a d_step is a model error. */
static void inner_operation(struct emit *e, const struct emit_context *in,
                            const struct emit_step *s) {
  const struct ir_operation *o = s->edge->operation;
  struct emit_chan_ref ref;
  struct emit_step one = *s;
  char kind[24], found[24];
  emit_exclusive(e, in, o->channel);
  bool constant = emit_constant_channel(e, o->channel, &ref) != NULL, several = false;
  if (!constant)
    several = emit_search_channel(e, in, o->channel, &ref, kind);
  for (uint32_t k = 0; k < (constant ? 1 : e->kinds->n); k++) {
    if (!constant)
      ref.channel = e->kinds->at[k];
    emit_line(e, several ? "if (%s == %u) {" : "{", kind, k);
    e->depth++;
    if (ref.channel->capacity) {
      size_t from = e->expr.length;
      emit_executable(e, in, o, &ref, found);
      emit_statement(e, "if (", from, ") {");
      e->depth++;
      one.ref = &ref;
      one.found = found;
      inner_row(e, in, &one);
      e->depth--;
      emit_line(e, "}");
    } else if (o->is_send) {
      emit_check(e, in, emit_number(e, s->edge, IR_FAULT), "1");
    }
    e->depth--;
    emit_line(e, "}");
  }
  if (!constant)
    emit_end_search(e, &ref, kind);
}

static void inner_edge(struct emit *e, struct emit_step *s) {
  const struct ir_edge *edge = s->edge;
  size_t from = e->expr.length;
  e->temps = 0;
  emit_begin_event(e);
  emit_edge_comment(e, "inside ", s->process, edge);
  emit_line(e, "{");
  e->depth++;
  struct emit_context in = emit_context("row", "row");
  emit_escape(&in, 0, "run->fault = ", "; return 2;");
  bool depends = emit_decide(e, &in, edge->guard) != EMIT_ALWAYS;
  if (depends) {
    emit_truth(e, &in, edge->guard, true);
    emit_statement(e, "if (", from, ") {");
    e->depth++;
  }
  if (edge->operation)
    inner_operation(e, &in, s);
  else
    inner_row(e, &in, s);
  if (depends) {
    e->depth--;
    emit_line(e, "}");
  }
  e->depth--;
  emit_line(e, "}");
}

/* Prints the case for a location inside a d_step, with edges [i, end). The first executable one
 * is taken, and it is a model error if there is none. */
static void inner_case(struct emit *e, struct steps *f, uint32_t location, uint32_t i,
                       uint32_t end) {
  const struct ir_process *p = f->process;
  const struct ir_edge **sorted = f->sorted;
  const struct ir_location *at = &p->location[location];
  uint32_t fault = emit_number(e, at, IR_FAULT);
  struct case_head head = open_case(e, f->fold, location);
  loop_code_print_call(e, f->loops, location);
  const struct emit_context in = emit_context("row", "row");
  emit_passed_options(e, &in, sorted + i, end - i);
  for (uint32_t k = i; k < end; k++) {
    struct emit_step s = {.process = p,
                          .edge = sorted[k],
                          .number = k,
                          .mode = EMIT_ACTIVE,
                          .cycle = f->step[sorted[k] - p->edge].cycle};
    inner_edge(e, &s);
  }
  emit_line(e, "run->fault = %uu;", fault);
  emit_line(e, "return 2;");
  close_case(e, f->fold, &head);
}

/* Prints inner_P(). Its result is the parameter `how` of proceed() in sequence.inc: 0 if the
 * d_step ends in a stored state, 1 if an atomic sequence continues, and 2 after a model error,
 * which is in run->fault. It also updates the mask of changed parts of the state, its length
 * (`grown`) and the failed assertion (`broken`). */
static void dstep_function(struct emit *e, struct steps *f) {
  const struct ir_process *p = f->process;
  function_head(e, p, "inner", "uint8_t *const row");
  size_t begin = e->out->length;
  emit_line(e, "uint64_t changed = run->changed;");
  emit_line(e, "uint32_t length = run->grown, broken = run->broken, how = 0;");
  read_location(e, p, "uint32_t here = ", "row");
  emit_line(e, "for (;;) {");
  e->depth++;
  f->fold = emit_fold_open(e, p, "inner");
  location_switch(e, f->fold);
  const uint32_t *first = ir_edges_first(e->arena, p);
  for (uint32_t l = 0; l < p->n_locations; l++)
    if (p->location[l].flags & IR_IN_DSTEP)
      inner_case(e, f, l, first[l], first[l + 1]);
  if (f->fold != NULL)
    emit_fold_close(e, f->fold);
  emit_line(e, "default:");
  emit_line(e, "  goto left;");
  emit_line(e, "}");
  e->depth--;
  emit_line(e, "}");
  emit_line(e, "left:");
  emit_line(e, "run->changed = changed;");
  emit_line(e, "run->grown = length;");
  emit_line(e, "run->broken = broken;");
  emit_line(e, "return how;");
  emit_declare(e, begin, "s", "const uint8_t *const s = row;");
  emit_declare(e, begin, "tried", "const uint32_t tried = 0;");
  emit_declare(e, begin, "tells", "const int32_t tells = run->trace && !run->muted;");
  emit_declare(e, begin, "watch", "struct watch watch = {0, run->first_fuel};");
  e->depth = 0;
  emit_line(e, "}");
}

void emit_steps(struct emit *e, const struct ir_process *p) {
  const struct ir_edge **sorted = ir_edges_in_order(e->arena, p);
  struct steps steps = {.process = p,
                        .sorted = sorted,
                        .step = e->numbering.step + e->numbering.statement[p->index],
                        .loops = loop_code_print(e, p)};
  if (has_dstep(p))
    dstep_function(e, &steps);
  if (kinds_has_receive(e->kinds, p))
    steps_function(e, &steps, EMIT_PASSIVE);
  steps_function(e, &steps, EMIT_ACTIVE);
}
