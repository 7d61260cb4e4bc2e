/* next_state.c - prints successors() and ends() for a model with instances.
 *
 * Events are ordered by process number, from the highest down. If the number of processes
 * varies, a switch jumps to the youngest one and falls through to the others. If nothing is
 * executable and the model uses `timeout`, all processes are tried again with `timeout` true.
 *
 * While `n` is below run.limit, an event needs no test; below run.sieve, only that of `skip`.
 */
#include "native/emit/emit.h"

#include <stdio.h>

/* Returns `parameter` if the model has embedded C or a monitor, which need the ts; else "". */
static const char *if_calls_out(const struct emit *e, const char *parameter) {
  return e->model->embedded != NULL || e->model->monitor != NULL ? parameter : "";
}

static void print_calls_out(struct emit *e) {
  emit_init_fragments(e, "run.");
  if (e->model->monitor != NULL)
    emit_line(e, "run.monitor = ((const struct ts_monitor *const *)(const void *)ts)[1];");
}

/* ---- valid end states ---- */

/* Flags the valid end locations: those marked so, and those at which the process terminates. */
static void mark_ends(const struct ir_process *p, bool *flag) {
  for (uint32_t l = 0; l < p->n_locations; l++)
    flag[l] = (p->location[l].flags & IR_VALID_END) != 0;
  for (uint32_t i = 0; i < p->n_edges; i++)
    if (p->edge[i].flags & IR_ENDS)
      flag[p->edge[i].from] = true;
}

static void print_empty(struct emit *e, const struct ir_channel *c) {
  char tail[64];
  size_t from = e->expr.length;
  emit_cell(&e->expr, "s", c->count_bytes, false);
  if (c->owner)
    text_puts(&e->expr, "slot_at[i] + ");
  text_printf(&e->expr, "%u", c->count_offset);
  text_puts(&e->expr, emit_cell_end(c->count_bytes, false));
  snprintf(tail, sizeof tail, ") return 0;");
  if (c->owner) {
    char head[64];
    snprintf(head, sizeof head, "if (template_of(s, i) == %uu && ", c->owner->index + 1);
    emit_statement(e, head, from, tail);
  } else {
    emit_statement(e, "if (", from, tail);
  }
}

static void print_unfinished(struct emit *e, const struct ir_trace *t) {
  const struct ir_expr at = {.kind = IR_VARIABLE, .span = t->span, .variable = t->location};
  const struct emit_context in = emit_context("s", "s");
  text_puts(&e->tables, "static const uint8_t unfinished[] = {");
  for (uint32_t i = 0; i < t->n_locations; i++)
    text_puts(&e->tables, t->unfinished[i].source != NULL ? "1," : "0,");
  text_puts(&e->tables, "};\n");
  const size_t from = e->expr.length;
  emit_operand(e, &in, &at);
  emit_statement(e, "if (LIVE(s) && unfinished[", from, "]) return 0;");
}

/* Prints ends(). A state with an executable step but no successor, because an atomic sequence
 * never ends, is not a deadlock; that needs the helpers for sequences (EMIT_RUNS). */
static void print_ends(struct emit *e) {
  const struct ir_model *m = e->model;
  emit_flags(e, "proper_end", mark_ends);
  emit_line(e,
            "\nstatic int32_t ends(const struct ts *ts, const uint8_t *s, uint32_t length) {");
  e->depth = 1;
  emit_line(e, "int32_t i;");
  if (e->failed_start > 0)
    emit_line(e, "if (s) return 1;");
  if (e->helpers & EMIT_RUNS) {
    emit_line(e, "struct ts_event cursor = {0, 0};");
    emit_line(e, "struct ts_batch none;");
    emit_line(e, "uint32_t any = 0;");
    emit_line(e, "memset(&none, 0, sizeof none);");
    emit_line(e, "look(%ss, length, &cursor, 0, &none, &any);", if_calls_out(e, "ts, "));
    emit_line(e, "if (any) return 1;");
  }
  if (m->trace != NULL && m->trace->unfinished != NULL)
    print_unfinished(e, m->trace);
  for (uint32_t c = 0; m->end_needs_empty && c < m->n_channels; c++)
    if (m->channel[c]->capacity && !m->channel[c]->owner)
      print_empty(e, m->channel[c]);
  emit_line(e, "for (i = 0; i < (int32_t)LIVE(s); i++) {");
  emit_line(e,
            "  if (!proper_end[proper_end_first[template_of(s, i)] + location_of(s, i) - 1])");
  emit_line(e, "    return 0;");
  for (uint32_t c = 0; m->end_needs_empty && c < m->n_channels; c++)
    if (m->channel[c]->capacity && m->channel[c]->owner && m->channel[c]->owner->n_instances)
      print_empty(e, m->channel[c]);
  emit_line(e, "}");
  emit_line(e, "return 1;");
  e->depth = 0;
  emit_line(e, "}");
}

/* ---- dispatch ---- */

/* Prints a call of `function` for the template in a process slot, with a switch on the tag if
 * there are several. Unless `has` is NULL, it selects the templates that have this function. */
static void print_call(struct emit *e, uint32_t slot, const char *function, const char *run,
                       const char *state,
                       bool (*has)(const struct channel_kinds *, const struct ir_process *)) {
  const struct ir_slot *s = &e->model->slot[slot];
  bool switched = s->n_instances > 1;
  if (switched)
    emit_line(e, "switch (%s[%u]) {", state, s->offset);
  for (uint32_t k = 0; k < s->n_instances; k++) {
    const struct ir_process *p = s->instance[k].process;
    if (has && !has(e->kinds, p))
      continue;
    if (switched)
      emit_line(e, "case %u:", p->index + 1);
    emit_line(e, "%sn = %s_%u(%s, %s, n, %u, %u, %u);", switched ? "  " : "", function,
              p->index, run, state, s->offset, s->instance[k].first_action, slot);
    if (switched)
      emit_line(e, "  break;");
  }
  if (switched)
    emit_line(e, "default:\n    break;\n  }");
}

/* Prints the function `name`, which calls `function` for a process number given at run time. */
static void print_dispatch(struct emit *e, const char *name, const char *function,
                           bool (*has)(const struct channel_kinds *,
                                       const struct ir_process *)) {
  emit_line(
      e,
      "\nstatic uint32_t %s(struct run *run, const uint8_t *s, uint32_t n, uint32_t number) {",
      name);
  emit_line(e, "  switch (number) {");
  e->depth = 1;
  for (uint32_t i = 0; i < e->model->n_slots; i++) {
    emit_line(e, "case %u:", i);
    e->depth++;
    print_call(e, i, function, "run", "s", has);
    emit_line(e, "break;");
    e->depth--;
  }
  e->depth = 0;
  emit_line(e, "  default:\n    break;\n  }\n  return n;\n}");
}

#define FEW_SLOTS 4u /* with at most this many slots, a resumed call tries all again */

/* Prints the variable `first`, the number of processes to try, unless it is not needed. A call
 * that resumes at a cursor starts with the process of that action; otherwise a state with
 * thousands of events would try many processes in vain on each call. This is not done if the
 * model uses `timeout`, since each call must then find out whether anything is executable.
 *
 * Actions are numbered from the highest process down, so process first - 1 is done once the
 * cursor (run.first) has reached the first action of process first - 2.
 */
static bool print_first(struct emit *e, bool timeout) {
  const struct ir_model *m = e->model;
  bool resumes = !timeout && m->n_slots > FEW_SLOTS;
  if (!resumes && !m->live_varies)
    return false;
  if (!resumes) {
    emit_line(e, "const uint32_t first = LIVE(state);");
    return true;
  }
  text_puts(&e->tables, "static const uint32_t slot_action[] = {");
  for (uint32_t i = 0; i < m->n_slots; i++)
    text_printf(&e->tables, "%s%u", i > 0 ? ", " : "",
                m->slot[i].n_instances > 0 ? m->slot[i].instance[0].first_action : 0);
  text_puts(&e->tables, "};\n");
  emit_line(e, "uint32_t first = LIVE(state);");
  emit_line(e, "if (run.first) {");
  emit_line(e, "  run.any = 1;");
  emit_line(e, "  while (first > 1 && slot_action[first - 2] <= run.first) first--;");
  emit_line(e, "}");
  return true;
}

/* Prints the calls of all processes, downwards from the youngest or from number first - 1. */
static void print_all_moves(struct emit *e, bool has_first) {
  const struct ir_model *m = e->model;
  if (has_first)
    emit_line(e, "switch (first) {");
  for (uint32_t i = m->n_slots; i-- > 0;) {
    if (has_first)
      emit_line(e, "case %u:", i + 1);
    if (has_first)
      e->depth++;
    print_call(e, i, "process", "&run", "state", NULL);
    if (has_first)
      e->depth--;
    if (has_first)
      emit_line(e, "  /* fall through */");
  }
  if (has_first)
    emit_line(e, "default:\n    break;\n  }");
}

/* Prints the space for the states inside an atomic sequence. It is on the stack, so that
 * threads share nothing. Two more rows serve a rendezvous and the cycle test of a d_step. A
 * replay may prescribe one path through a sequence (the guide); CHECK_PATH then cuts off all
 * others. `joins` is the table of --reduce join. */
static void print_sequence_space(struct emit *e) {
  emit_line(e, "struct held held[HELD + 1];");
  emit_line(e, "uint64_t stack[(HELD + 2) * (STRIDE / 8)];");
  emit_line(e, "run.held = held;");
  emit_line(e, "run.stack = (uint8_t *)stack;");
  emit_line(e, "run.checks = out->trace && out->trace->guide && out->trace->guide->is_alone ? "
               "CHECK_PATH : 0;");
  if (e->helpers & EMIT_JOINS) {
    emit_line(e, "struct joins joins;");
    emit_line(e, "uint16_t buckets[JOINED];");
    emit_line(e, "struct joined entries[JOINED];");
    emit_line(e, "uint64_t joined[JOINED * (STRIDE / 8)];");
    emit_line(e,
              "joins.bucket = buckets, joins.entry = entries, joins.rows = (uint8_t *)joined;");
    emit_line(e, "run.joins = &joins;");
  }
}

/* Prints the point from which a call is repeated with all tests for cycles (sequence.inc).
 * Embedded C may have side effects, so it gets them the first time, as does a trace. */
static void print_restart(struct emit *e) {
  emit_line(e, "run.first_fuel = %s;",
            e->model->embedded != NULL ? "0" : "out->trace ? 0 : FIRST_FUEL");
  emit_line(e, "restart:");
  emit_line(e, "run.in_place = run.owns = run.is_quick = run.must_restart = 0;");
}

static void print_sequence_end(struct emit *e) {
  emit_line(e, "if (run.ticks || run.in_place) add_effort(&run);");
  emit_line(e, "if (run.must_restart && prepare_restart(&run)) goto restart;");
}

static void mark_removable(const struct ir_process *p, bool *flag) {
  for (uint32_t i = 0; i < p->n_edges; i++)
    flag[p->edge[i].from] |= (p->edge[i].flags & IR_ENDS) != 0;
}

/* Prints the rule of --reduce calls: if the youngest process is at its end, it is removed and
 * no other process moves. The final `else` governs the calls that are printed next. */
static void print_removal(struct emit *e) {
  emit_flags(e, "removable", mark_removable);
  emit_line(e, "const int32_t last = (int32_t)LIVE(state) - 1;");
  emit_line(e, "if (last >= 0 && removable[removable_first[template_of(state, last)] +");
  emit_line(e, "                           location_of(state, last) - 1] &&");
  emit_line(e, "    !out->defers_removals)");
  emit_line(e, "  n = move(&run, state, n, (uint32_t)last), run.any = 1;");
  emit_line(e, "else");
}

static void print_initial_run(struct emit *e) {
  emit_line(e, "run.edges = out->edge;");
  emit_line(e, "run.rows = out->rows;");
  emit_line(e, "run.stride = out->stride;");
  emit_line(e, "run.capacity = run.limit = out->capacity;");
  emit_line(e, "run.first = cursor->action;");
  emit_line(e, "run.first_choice = cursor->choice;");
  emit_line(e, "run.sieve = run.full = run.stopped = run.ticks = 0;");
  emit_line(e, "run.iterations = run.differs = 0;");
  emit_line(e, "run.out = out;");
  emit_line(e, "run.skip = skip;");
  emit_line(e, "run.cursor = cursor;");
  emit_line(e, "run.truncated = out->truncated;");
  emit_line(e, "run.reached = out->reached ? out->reached : unasked;");
  emit_line(e, "run.endless = out->endless;");
  emit_line(e, "run.trace = out->trace;");
  emit_line(e, "run.length = length;");
  emit_line(e, "run.any = run.timeout = run.inside = run.muted = run.probe = run.top = 0;");
  emit_line(e,
            e->helpers & EMIT_ZEROES ? "run.channel = run.n_zeroes = 0;" : "run.channel = 0;");
  print_calls_out(e);
  emit_line(e, "if (skip || cursor->action || cursor->choice || out->trace)");
  emit_line(e, "  run.limit = 0;");
  emit_line(e, "if (skip && !cursor->action && !cursor->choice && !out->trace)");
  emit_line(e, "  run.sieve = out->capacity;");
}

/* Prints look(), the body of successors(). It reports executability separately,
 * because an endless atomic sequence has no successor. *any is 1 if something was executable,
 * and 2 if only `timeout` made it so. */
static void print_successors(struct emit *e) {
  bool timeout = ir_model_uses(e->model, IR_TIMEOUT);
  if (e->model->removes_ended)
    emit_line(e, "\nstatic uint32_t move(struct run *, const uint8_t *, uint32_t, uint32_t);");
  emit_line(e,
            "\nstatic int32_t look(%sconst uint8_t *state, uint32_t length, struct ts_event "
            "*cursor,\n                    const uint64_t *skip, struct ts_batch *out, "
            "uint32_t *any) {",
            if_calls_out(e, "const struct ts *ts, "));
  e->depth = 1;
  emit_line(e, "struct run run;");
  emit_line(e, "uint8_t unasked[STATEMENTS + 1];");
  emit_line(e, "uint32_t n;");
  if (e->helpers & EMIT_RUNS) {
    print_sequence_space(e);
    print_restart(e);
  }
  emit_line(e, "n = out->n;");
  print_initial_run(e);
  bool has_first = print_first(e, timeout);
  if (e->model->removes_ended)
    print_removal(e);
  print_all_moves(e, has_first);
  if (timeout) {
    emit_line(e, "if (n == out->n && !run.any) {");
    emit_line(e, "  run.timeout = 1;");
    e->depth++;
    print_all_moves(e, has_first);
    e->depth--;
    emit_line(e, "}");
  }
  if (e->helpers & EMIT_RUNS)
    print_sequence_end(e);
  emit_line(e, "*any = run.any << run.timeout;");
  emit_line(e, "out->n = n;");
  emit_line(e, "return run.stopped ? TS_STOPPED : run.full ? TS_MORE : TS_DONE;");
  e->depth = 0;
  emit_line(e, "}");
}

/* Prints successors(). If the initial values raise a model error (failed_start), the model has
 * no successors. */
static void print_entry(struct emit *e) {
  emit_line(e,
            "\nstatic int32_t successors(const struct ts *ts, const uint8_t *state, uint32_t "
            "length,\n                          struct ts_event *cursor, const uint64_t "
            "*skip, struct ts_batch *out) {");
  emit_line(e, "  uint32_t any;");
  if (e->failed_start > 0)
    emit_line(e, "  if (state) return TS_DONE;");
  emit_line(e, "  return look(%sstate, length, cursor, skip, out, &any);\n}",
            if_calls_out(e, "ts, "));
}

/* Prints is_stuck(). Claims and properties evaluate `timeout` before any process is tried. */
static void print_is_stuck(struct emit *e) {
  if (!ir_model_uses(e->model, IR_STUCK))
    return;
  emit_line(e, "\nstatic int32_t is_stuck(const struct ts *ts, const uint8_t *s, "
               "uint32_t length) {");
  emit_line(e, "  struct ts_event cursor = {0, 0};");
  emit_line(e, "  struct ts_batch none;");
  emit_line(e, "  uint32_t any = 0;");
  emit_line(e, "  memset(&none, 0, sizeof none);");
  emit_line(e, "  look(%ss, length, &cursor, 0, &none, &any);", if_calls_out(e, "ts, "));
  emit_line(e, "  return any != 1;\n}");
}

/* ---- conditions on other processes ---- */

/* Prints the probes, which test whether a process can move. A process that is probed while its
 * own conditions are being evaluated counts as blocked, which ends any recursion; `asked` has a
 * bit for each of 256 process numbers. enabled() needs an executable edge and ignores
 * `provided` (probe 1), while the priority rule needs both (probe 2). A model error in the
 * conditions is left in run->fault. */
static void print_can_move(struct emit *e) {
  const struct ir_model *m = e->model;
  emit_line(e, "\nstatic int32_t probe_move(struct run *run, const uint8_t *s, int32_t number, "
               "uint32_t kind) {");
  emit_line(e, "  struct run probe;");
  emit_line(e, "  uint32_t i;");
  emit_line(e, "  run->fault = TS_NONE;");
  emit_line(e, "  if (number < 0 || (uint32_t)number >= LIVE(s))\n    return 0;");
  emit_line(e, "  copy_long(&probe, run, sizeof probe);");
  emit_line(e, "  for (i = 0; !run->probe && i < 8; i++) probe.asked[i] = 0;");
  emit_line(e, "  if (probe.asked[number >> 5] >> (number & 31) & 1) return 0;");
  emit_line(e, "  probe.asked[number >> 5] |= 1u << (number & 31);");
  emit_line(e, "  probe.inside = probe.muted = 1;");
  emit_line(e, "  probe.probe = kind;");
  emit_line(e, "  probe.limit = probe.sieve = probe.any = probe.owns = 0;");
  emit_line(e, "  probe.probe_fault = TS_NONE;");
  emit_line(e, "  move(&probe, s, 0, (uint32_t)number);");
  emit_line(e, "  run->fault = probe.probe_fault;");
  emit_line(e, "  return probe.any != 0;\n}");
  emit_line(e,
            "\nstatic int32_t can_move(struct run *run, const uint8_t *s, int32_t number) {");
  emit_line(e, "  return probe_move(run, s, number, 1);\n}");
  if (!m->uses_priority)
    return;
  emit_line(e,
            "\nstatic int32_t is_highest(struct run *run, const uint8_t *s, uint32_t self) {");
  emit_line(e, "  uint32_t i;");
  emit_line(e, "  for (i = 0; i < LIVE(s); i++)");
  emit_line(e, "    if (s[slot_at[i] + PRIORITY] > s[slot_at[self] + PRIORITY] &&");
  emit_line(e, "        probe_move(run, s, (int32_t)i, 2))");
  emit_line(e, "      return 0;");
  emit_line(e, "  return 1;\n}");
}

/* Prints a table with the first statement of each location, counted from 1, or 0 if none. */
static void print_begins(struct emit *e, const struct ir_process *p) {
  uint32_t *first = ARENA_ARRAY(e->arena, p->n_locations, uint32_t);
  for (uint32_t k = p->n_edges; k-- > 0;)
    first[p->edge[k].from] = e->numbering.statement[p->index] + k + 1;
  text_printf(&e->tables, "static const uint32_t begins_%u[] = {", p->index);
  for (uint32_t i = 0; i < p->n_locations; i++)
    text_printf(&e->tables, i % 16 ? "%u," : "\n  %u,", first[i]);
  text_puts(&e->tables, "\n};\n");
}

/* Prints note_endless(), which marks the first statement of the location at which an atomic
 * sequence repeats a state. */
static void print_note_endless(struct emit *e) {
  const struct ir_model *m = e->model;
  emit_line(e, "\nstatic void note_endless(struct run *run, const uint8_t *s, uint32_t i) {");
  emit_line(e, "  int32_t l = 0;");
  emit_line(e, "  uint32_t first = 0;");
  emit_line(e, "  if (!run->endless) return;");
  e->depth = 1;
  emit_locations(e, "s");
  emit_line(e, "switch (template_of(s, (int32_t)i)) {");
  for (uint32_t p = 0; p < m->n_processes; p++) {
    if (!m->process[p]->n_instances)
      continue;
    print_begins(e, m->process[p]);
    emit_line(e, "case %u:\n    first = begins_%u[l];\n    break;", p + 1, p);
  }
  emit_line(e, "}");
  emit_line(e, "if (first > 0) run->endless[first - 1] = 1;");
  e->depth = 0;
  emit_line(e, "}");
}

void emit_next_state(struct emit *e) {
  print_successors(e);
  print_entry(e);
  print_is_stuck(e);
  print_ends(e);
}

/* Prints the helpers that the code uses: move() runs the steps of one process, for atomic
 * sequences and probes, and receive() offers it a rendezvous message. */
void emit_next_state_helpers(struct emit *e) {
  if ((e->helpers & (EMIT_RUNS | EMIT_PROBES)) || e->model->removes_ended)
    print_dispatch(e, "move", "process", NULL);
  if (e->helpers & EMIT_HANDSHAKES)
    print_dispatch(e, "receive", "take", kinds_has_receive);
  if (e->helpers & EMIT_PROBES)
    print_can_move(e);
  if (e->helpers & EMIT_RUNS)
    print_note_endless(e);
}
