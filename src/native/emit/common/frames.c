/* frames.c - prints the tables and functions that locate processes in a state.
 *
 * Process n occupies process slot n, the bytes from slot_at[n] to slot_end[n]. If a slot can
 * hold instances of several templates, a tag in its first byte says which one it holds. Tags
 * and template_of() give a template's index plus 1; the latter is 0 if the process does not
 * exist.
 */
#include "native/emit/emit.h"

#include <stdio.h>

/* ---- the head ---- */

/* True if there are hidden globals. Unless `out` is NULL, also prints code that zeroes them. */
static bool has_hidden(const struct ir_model *m, struct text *out) {
  bool any = false;
  for (uint32_t i = 0; i < m->n_globals; i++) {
    const struct ir_variable *v = m->global[i];
    if (!v->is_hidden || v->is_const || !v->length)
      continue;
    if (out)
      text_printf(out, " \\\n  memset((row) + %u, 0, %u);", v->offset,
                  v->length * ir_type_bytes(v->type));
    any = true;
  }
  return any;
}

/* Prints CLEAR(), which zeroes the hidden globals, so that they do not tell states apart. */
static void print_clear(const struct ir_model *m, struct text *out) {
  if (!has_hidden(m, NULL)) {
    text_puts(out, "#define CLEAR(row) (void)0\n");
    return;
  }
  text_puts(out, "#define CLEAR(row) do {");
  has_hidden(m, out);
  text_puts(out, " } while (0)\n");
}

/* Prints the macros for join.inc, which implements --reduce join. --check join compares both
 * ways, so its code joins paths only when the caller asks. */
static void print_joins(const struct emit *e, struct text *out) {
  text_printf(out, "#define JOINED %uu\n#define JOINS_NOW %s\n#define MAY_RELAY %d\n",
              e->numbering.joined, e->model->applied & REDUCE_JOIN ? "1" : "run->out->joins",
              e->numbering.may_relay);
}

/* Prints the macros for machine.inc. FIELDS bounds the fields of a message, and ZEROES the dead
 * variables that the sender of a rendezvous resets. LIVE is the number of processes. PRIORITY
 * is the offset of a frame's priority byte, which follows the tag if there is one. */
void emit_machine_head(struct emit *e, struct text *out) {
  const struct ir_model *m = e->model;
  text_printf(out, "#define HELD %u\n#define FIELDS %u\n#define STATEMENTS %u\n",
              e->numbering.faults.max_held, e->kinds->max_fields ? e->kinds->max_fields : 1,
              ts_notes(e->shape)->n_statements);
  if (e->max_zeroes > 0)
    text_printf(out, "#define ZEROES %u\n", e->max_zeroes);
  if (m->live_varies)
    text_printf(out, "#define LIVE(row) ((uint32_t)(row)[%u])\n", m->live_offset);
  else
    text_printf(out, "#define LIVE(row) %uu\n", m->n_active);
  text_printf(out, "#define LENGTH_NOW %s\n", m->live_varies ? "run->length" : "LENGTH");
  text_printf(out, "#define SLOTS %uu\n#define FIRST_SLOT %uu\n", m->n_slots,
              m->n_slots ? m->slot[0].component : 0);
  if (m->uses_priority)
    text_printf(out, "#define PRIORITY %u\n", m->has_tags);
  if (e->helpers & EMIT_JOINS)
    print_joins(e, out);
  print_clear(m, out);
}

/* ---- tables and small functions ---- */

static void print_table(struct emit *e, const char *name,
                        uint32_t (*value)(const struct ir_slot *)) {
  const struct ir_model *m = e->model;
  text_printf(&e->tables, "static const uint32_t %s[] = {", name);
  for (uint32_t i = 0; i < m->n_slots; i++)
    text_printf(&e->tables, "%s%u", i ? ", " : "", value(&m->slot[i]));
  text_puts(&e->tables, m->n_slots ? "};\n" : "0};\n");
}

static uint32_t slot_at(const struct ir_slot *s) {
  return s->offset;
}

static uint32_t slot_end(const struct ir_slot *s) {
  return s->offset + s->bytes;
}

/* The index of the slot's only template plus one, or 0 if the tag decides. */
static uint32_t slot_template(const struct ir_slot *s) {
  return s->n_instances == 1 ? s->instance[0].process->index + 1 : 0;
}

/* Prints the table of how much the vector shrinks when the process in a slot ends. This
 * includes the padding after the previous slot. */
static void print_bytes(struct emit *e) {
  const struct ir_model *m = e->model;
  text_puts(&e->tables, "static const uint32_t slot_bytes[] = {");
  for (uint32_t i = 0; i < m->n_slots; i++) {
    uint32_t before = i ? slot_end(&m->slot[i - 1]) : m->slot[0].offset;
    text_printf(&e->tables, "%s%u", i ? ", " : "", slot_end(&m->slot[i]) - before);
  }
  text_puts(&e->tables, m->n_slots ? "};\n" : "0};\n");
}

static void print_template_of(struct emit *e) {
  emit_line(e, "\n/* The template of a process, plus one; 0: there is no such process. */");
  emit_line(e, "static uint32_t template_of(const uint8_t *s, int32_t number) {");
  emit_line(e, "  if (number < 0 || (uint32_t)number >= LIVE(s)) return 0;");
  if (e->model->has_tags)
    emit_line(e,
              "  return slot_template[number] ? slot_template[number] : s[slot_at[number]];");
  else
    emit_line(e, "  return slot_template[number];");
  emit_line(e, "}");
}

/* Prints first_of(), which returns the lowest process number of a template, or -1. */
static void print_first_of(struct emit *e) {
  emit_line(e, "\nstatic int32_t first_of(const uint8_t *s, uint32_t template) {");
  emit_line(e, "  int32_t i;");
  emit_line(e, "  for (i = 0; i < (int32_t)LIVE(s); i++)");
  emit_line(e, "    if (template_of(s, i) == template) return i;");
  emit_line(e, "  return -1;\n}");
}

/* Prints slot_fits(), which tests whether a slot can hold an instance of a template. */
static void print_slot_test(struct emit *e) {
  const struct ir_model *m = e->model;
  emit_line(e, "\nstatic int32_t slot_fits(uint32_t number, uint32_t template) {");
  emit_line(e, "  if (number >= SLOTS) return 0;");
  emit_line(e, "  if (slot_template[number]) return slot_template[number] == template;");
  if (m->has_tags) {
    emit_line(e, "  switch (number) {");
    for (uint32_t i = 0; i < m->n_slots; i++) {
      if (m->slot[i].n_instances < 2)
        continue;
      emit_line(e, "  case %u:", i);
      text_puts(e->out, "    return ");
      for (uint32_t k = 0; k < m->slot[i].n_instances; k++)
        text_printf(e->out, "%stemplate == %u", k ? " || " : "",
                    m->slot[i].instance[k].process->index + 1);
      text_puts(e->out, ";\n");
    }
    emit_line(e, "  }");
  }
  emit_line(e, "  return 0;\n}");
}

void emit_locations(struct emit *e, const char *base) {
  const struct ir_model *m = e->model;
  emit_line(e, "switch (template_of(%s, (int32_t)i)) {", base);
  for (uint32_t p = 0; p < m->n_processes; p++) {
    const struct ir_process *process = m->process[p];
    if (!process->n_instances)
      continue;
    size_t from = e->expr.length;
    emit_cell(&e->expr, base, process->location_bytes, false);
    text_printf(&e->expr, "slot_at[i] + %u", process->location_offset);
    text_puts(&e->expr, emit_cell_end(process->location_bytes, false));
    emit_line(e, "case %u:", p + 1);
    emit_statement(e, "  l = ", from, ";\n    break;");
  }
  emit_line(e, "default:\n    break;\n  }");
}

/* Prints location_of(), which returns a process's location plus one, or 0 if it does not exist.
 */
static void print_location_of(struct emit *e) {
  emit_line(e, "\nstatic int32_t location_of(const uint8_t *s, int32_t i) {");
  emit_line(e, "  int32_t l = -1;");
  e->depth = 1;
  emit_locations(e, "s");
  e->depth = 0;
  emit_line(e, "  return l + 1;\n}");
}

static void mark_progress(const struct ir_process *p, bool *flag) {
  for (uint32_t l = 0; l < p->n_locations; l++)
    flag[l] = (p->location[l].flags & IR_PROGRESS) != 0;
}

/* `name`_first is indexed by template_of(). */
void emit_flags(struct emit *e, const char *name,
                void (*mark)(const struct ir_process *, bool *flag)) {
  const struct ir_model *m = e->model;
  uint32_t first = 0;
  text_printf(&e->tables, "static const uint8_t %s[] = {", name);
  for (uint32_t p = 0; p < m->n_processes; p++) {
    bool *flag = ARENA_ARRAY(e->arena, m->process[p]->n_locations, bool);
    mark(m->process[p], flag);
    for (uint32_t l = 0; l < m->process[p]->n_locations; l++)
      text_puts(&e->tables, flag[l] ? "1," : "0,");
  }
  text_printf(&e->tables, "0};\nstatic const uint32_t %s_first[] = {0", name);
  for (uint32_t p = 0; p < m->n_processes; p++) {
    text_printf(&e->tables, ", %u", first);
    first += m->process[p]->n_locations;
  }
  text_puts(&e->tables, "};\n");
}

static void mark_accepting(const struct ir_process *p, bool *flag) {
  for (uint32_t l = 0; l < p->n_locations; l++)
    flag[l] = (p->location[l].flags & IR_ACCEPTING) != 0;
}

/* Prints a function that returns `found` if some process is at a location that is flagged in
 * `table`, and otherwise !found. */
static void print_labelled(struct emit *e, const char *name, const char *table, int found) {
  emit_line(e, "\nstatic int32_t %s(const uint8_t *s) {", name);
  emit_line(e, "  int32_t i;");
  emit_line(e, "  for (i = 0; i < (int32_t)LIVE(s); i++)");
  emit_line(e, "    if (%s[%s_first[template_of(s, i)] + location_of(s, i) - 1])", table,
            table);
  emit_line(e, "      return %d;", found);
  emit_line(e, "  return %d;\n}", !found);
}

/* Prints nonprogress(), which is Promela's np_. */
static void print_nonprogress(struct emit *e) {
  emit_flags(e, "progress", mark_progress);
  print_labelled(e, "nonprogress", "progress", 0);
}

static void print_accepted(struct emit *e) {
  emit_flags(e, "accepting", mark_accepting);
  print_labelled(e, "accepted", "accepting", 1);
}

void emit_frames(struct emit *e) {
  print_table(e, "slot_at", slot_at);
  if (e->model->live_varies) {
    print_table(e, "slot_end", slot_end);
    print_bytes(e);
  }
  print_table(e, "slot_template", slot_template);
}

/* Prints to e->tables, which precedes the calling code in the text. */
void emit_frame_functions(struct emit *e) {
  e->out = &e->tables;
  print_template_of(e);
  print_location_of(e);
  if (e->helpers & EMIT_FIRST)
    print_first_of(e);
  if (e->helpers & EMIT_CREATES)
    print_slot_test(e);
  if (ir_model_uses(e->model, IR_NONPROGRESS))
    print_nonprogress(e);
  if (ir_model_uses(e->model, IR_ACCEPTED))
    print_accepted(e);
  e->out = &e->body;
}
