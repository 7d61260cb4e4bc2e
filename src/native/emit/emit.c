/* emit.c - assembles the C text of a model.
 *
 * The text consists of ts/abi.h, the run-time helpers that the model needs, named offsets,
 * constant tables, one function per process, the functions of struct ts_code, and the exported
 * constant `cairn_code`. It is straight-line code with all constants folded in. It uses no
 * headers and no builtins, and raises no warning in tcc or gcc -Wall. The functions are printed
 * first, into a separate text, because they determine which helpers and tables are needed.
 */
#include "native/emit/emit.h"

#include "native/native.h"

#include "ir/backward/walk.h"

#include <stdio.h>

#define COPY_WORDS 16 /* longer rows are copied with memcpy(), even under tcc */

static const char abi_text[] = {
#embed "../../ts/abi.h" suffix(, 0)
};
static const char common_text[] = {
#embed "common.inc" suffix(, 0)
};
static const char plain_text[] = {
#embed "plain.inc" suffix(, 0)
};
static const char machine_text[] = {
#embed "machine.inc" suffix(, 0)
};
static const char sequence_text[] = {
#embed "sequence.inc" suffix(, 0)
};
static const char d_step_text[] = {
#embed "d_step.inc" suffix(, 0)
};
static const char join_text[] = {
#embed "join.inc" suffix(, 0)
};
static const char rendezvous_text[] = {
#embed "rendezvous.inc" suffix(, 0)
};

/* Prints a macro that copies a state of `stride` bytes word by word, if it is short. */
static void print_copy_words(struct text *out, uint32_t stride) {
  if (stride / 8 > COPY_WORDS)
    return;
  text_puts(out, "#define COPY_WORDS(to, from) do {");
  for (uint32_t i = 0; i < stride / 8; i++)
    text_printf(out, " (to)[%u] = (from)[%u];", i, i);
  text_puts(out, " } while (0)\n");
}

static void print_offset(struct text *out, uint32_t offset) {
  text_printf(out, " = %u,\n", offset);
}

static void print_variable(struct text *out, const struct ir_variable *v) {
  if (v->is_const || !v->length)
    return;
  text_puts(out, "  ");
  emit_variable_name(out, v);
  print_offset(out, v->offset);
}

static void print_process_offsets(struct text *out, const struct ir_process *p) {
  if (p->is_property)
    return;
  text_puts(out, "  ");
  emit_location_name(out, p);
  print_offset(out, p->location_offset);
  for (uint32_t i = 0; i < p->n_variables; i++)
    print_variable(out, p->variable[i]);
}

static void print_channel_offsets(struct text *out, const struct ir_channel *c) {
  if (!c->capacity)
    return;
  text_puts(out, "  ");
  emit_count_name(out, c);
  print_offset(out, c->count_offset);
  for (uint32_t f = 0; f < c->n_fields; f++) {
    text_puts(out, "  ");
    emit_channel_name(out, c, f);
    print_offset(out, ir_channel_cell(c, 0, f).offset);
  }
}

static void print_offsets(struct text *out, const struct ir_model *m) {
  text_puts(out,
            "/* Where things are: g globals, p processes and their locals, c channels. */\n"
            "enum {\n  end_of_state = LENGTH,\n");
  for (uint32_t i = 0; i < m->n_globals; i++)
    print_variable(out, m->global[i]);
  for (uint32_t p = 0; p < m->n_processes; p++)
    print_process_offsets(out, m->process[p]);
  for (uint32_t c = 0; c < m->n_channels; c++)
    print_channel_offsets(out, m->channel[c]);
  text_puts(out, "};\n\n");
}

/* ---- the initial state ---- */

static void set_variable(uint8_t *row, const struct ir_variable *v) {
  uint32_t bytes = ir_type_bytes(v->type);
  for (uint32_t i = 0; v->initial && !v->is_const && i < v->length; i++)
    ts_write(row + v->offset + i * bytes, bytes, (uint32_t)v->initial[i]);
}

/* For a model without instances, the initial state is computed here and printed as a table. */
static void emit_initial(struct emit *e) {
  const struct ir_model *m = e->model;
  uint32_t length = e->shape->max_bytes;
  uint8_t *row = arena_alloc(e->arena, ts_stride(e->shape));
  for (uint32_t i = 0; i < m->n_globals; i++)
    set_variable(row, m->global[i]);
  for (uint32_t p = 0; p < m->n_processes; p++) {
    const struct ir_process *process = m->process[p];
    if (process->is_property)
      continue;
    ts_write(row + process->location_offset, process->location_bytes, process->initial);
    for (uint32_t i = 0; i < process->n_variables; i++)
      set_variable(row, process->variable[i]);
  }
  text_puts(e->out, "\nstatic const uint8_t first_state[LENGTH] = {");
  for (uint32_t i = 0; i < length; i++)
    text_printf(e->out, i % 24 ? " %u," : "\n  %u,", row[i]);
  text_puts(e->out,
            "\n};\n\n"
            "static uint32_t initial(const struct ts *ts, uint32_t which, uint8_t *row) "
            "{\n  memcpy(row, first_state, LENGTH);\n  return LENGTH;\n}\n");
}

/* ---- properties ---- */

/* Declares `run` in a function that takes no step. */
static void emit_empty_run(struct emit *e) {
  emit_line(e, "struct run nothing, *const run = &nothing;");
  emit_line(e, "memset(run, 0, sizeof *run);");
  emit_init_fragments(e, "run->");
}

/* Prints violated(). If the initial values raise a model error, property 0 reports it. */
static void emit_violated(struct emit *e) {
  emit_line(e, "\nstatic uint32_t violated(const struct ts *ts, const uint8_t *s, uint32_t "
               "length, uint32_t from,\n                         uint32_t *fault) {");
  e->depth = 1;
  if (e->has_frames)
    emit_empty_run(e);
  if (e->failed_start > 0)
    emit_line(e, "if (from == 0) return *fault = %uu, 0;", e->failed_start - 1);
  emit_line(e, "*fault = TS_NONE;");
  emit_line(e, "switch (from) {");
  for (uint32_t i = 0; i < e->model->n_properties; i++) {
    char tail[48];
    snprintf(tail, sizeof tail, "; return %uu;", i);
    struct emit_context in = emit_context("s", "s");
    emit_escape(&in, 0, "*fault = ", tail);
    emit_line(e, "case %u: {", i);
    e->depth++;
    e->temps = 0;
    emit_begin_event(e);
    size_t from = e->expr.length;
    emit_truth(e, &in, e->model->property[i].condition, true);
    snprintf(tail, sizeof tail, "))\n      return %uu;", i);
    emit_statement(e, "if (!(", from, tail);
    e->depth--;
    emit_line(e, "} /* fall through */");
  }
  emit_line(e, "default:\n    return %uu;\n  }", e->model->n_properties);
  e->depth = 0;
  emit_line(e, "}");
}

/* Prints a block, which begins with `head` and returns the value of an atom. */
static void emit_atom(struct emit *e, uint32_t i, const char *head) {
  struct emit_context in = emit_context("s", "s");
  emit_escape(&in, 0, "*fault = ", "; return 0;");
  emit_line(e, "%s", head);
  e->depth++;
  e->temps = 0;
  emit_begin_event(e);
  size_t from = e->expr.length;
  emit_truth(e, &in, e->model->atoms.at[i].condition, true);
  emit_statement(e, "return (", from, ") != 0;");
  e->depth--;
  emit_line(e, "}");
}

/* Prints ts_code.allows, and a function for each of its atoms. */
static void emit_allows(struct emit *e) {
  const struct ir_atoms *atoms = &e->model->atoms;
  for (uint32_t i = 0; i < atoms->n; i++)
    if (atoms->at[i].is_of_steps)
      emit_atom(e, i,
                arena_printf(e->arena,
                             "\nstatic int32_t atom_%u(const uint8_t *" EMIT_OLD
                             ", const uint8_t *s, uint32_t *fault) {",
                             i));
  emit_line(e,
            "\nstatic int32_t allows(const struct ts *ts, const uint8_t *before, "
            "const uint8_t *after,\n                      uint32_t which, uint32_t *fault) {\n"
            "  *fault = TS_NONE;\n  switch (which) {");
  for (uint32_t i = 0; i < atoms->n; i++)
    if (atoms->at[i].is_of_steps)
      emit_line(e, "  case %u: return atom_%u(before, after, fault);", i, i);
  emit_line(e, "  default: return 0;\n  }\n}");
}

/* Atoms in one function. The time of an optimising compiler grows with the square of that. */
enum { ATOMS_TOGETHER = 256 };

/* Prints a function that evaluates one of the atoms from `first` on. An atom that raises a
 * model error is false. */
static void emit_atoms(struct emit *e, const char *name, uint32_t first) {
  emit_line(e,
            "\nstatic int32_t %s(const struct ts *ts, const uint8_t *s, uint32_t length, "
            "uint32_t which,\n                     uint32_t *fault) {",
            name);
  e->depth = 1;
  if (e->has_frames)
    emit_empty_run(e);
  emit_line(e, "switch (which) {");
  for (uint32_t i = first; i < e->model->atoms.n && i < first + ATOMS_TOGETHER; i++) {
    if (e->model->atoms.at[i].is_of_steps)
      emit_line(e, "case %u: return atom_%u(s, s, fault);", i, i);
    else
      emit_atom(e, i, arena_printf(e->arena, "case %u: {", i));
  }
  emit_line(e, "default:\n    return 0;\n  }");
  e->depth = 0;
  emit_line(e, "}");
}

static void emit_letter(struct emit *e) {
  const uint32_t n = e->model->atoms.n;
  if (n <= ATOMS_TOGETHER) {
    emit_atoms(e, "holds", 0);
  } else {
    for (uint32_t i = 0; i < n; i += ATOMS_TOGETHER)
      emit_atoms(e, arena_printf(e->arena, "holds_%u", i), i);
    emit_line(e,
              "\nstatic int32_t (*const holds[])(const struct ts *, const uint8_t *, uint32_t, "
              "uint32_t, uint32_t *) = {");
    for (uint32_t i = 0; i < n; i += ATOMS_TOGETHER)
      emit_line(e, "  holds_%u,", i);
    emit_line(e, "};");
  }
  emit_line(e,
            "\nstatic uint64_t letter(const struct ts *ts, const uint8_t *s, uint32_t length, "
            "uint32_t first,\n                       uint32_t n, uint32_t *fault) {\n"
            "  uint64_t found = 0;\n"
            "  *fault = TS_NONE;\n"
            "  for (uint32_t i = 0; i < n; i++)\n"
            "    found |= (uint64_t)holds%s(ts, s, length, first + i, fault) << i;\n"
            "  return found;\n}",
            n <= ATOMS_TOGETHER ? ""
                                : arena_printf(e->arena, "[(first + i) / %d]", ATOMS_TOGETHER));
}

/* Prints ts_code.change. Changes work in place, so the old state `s` is the row itself. */
static void emit_change(struct emit *e) {
  emit_line(e, "\nstatic uint32_t change(const struct ts *ts, uint8_t *row, uint32_t length, "
               "uint32_t which) {");
  e->depth = 1;
  emit_line(e, "const uint8_t *const s = row;");
  emit_empty_run(e);
  emit_line(e, "switch (which) {");
  for (uint32_t i = 0; i < e->model->changes.n; i++) {
    struct emit_context in = emit_context("s", "row");
    emit_escape(&in, 0, "return ", ";");
    emit_line(e, "case %u: {", i);
    e->depth++;
    e->temps = 0;
    emit_begin_event(e);
    emit_effect_list(e, &in, e->model->changes.at[i].effect, e->model->changes.at[i].n_effects);
    emit_line(e, "break;");
    e->depth--;
    emit_line(e, "}");
  }
  emit_line(e, "}");
  emit_line(e, "return TS_NONE;");
  e->depth = 0;
  emit_line(e, "}");
}

/* Prints ts_code.measure. A measure that raises a model error is 0. */
static void emit_measure(struct emit *e) {
  emit_line(e,
            "\nstatic int32_t measure(const struct ts *ts, const uint8_t *s, uint32_t length, "
            "uint32_t which) {");
  e->depth = 1;
  if (e->has_frames)
    emit_empty_run(e);
  emit_line(e, "switch (which) {");
  for (uint32_t i = 0; i < e->model->n_measures; i++) {
    struct emit_context in = emit_context("s", "s");
    emit_escape(&in, 0, "fault = ", "; return 0;");
    emit_line(e, "case %u: {", i);
    e->depth++;
    emit_line(e, "uint32_t fault = 0;");
    e->temps = 0;
    emit_begin_event(e);
    size_t from = e->expr.length;
    emit_operand(e, &in, e->model->measure[i].value);
    emit_statement(e, "if (fault) return 0;\n      return (int32_t)", from, ";");
    e->depth--;
    emit_line(e, "}");
  }
  emit_line(e, "default:\n    return 0;\n  }");
  e->depth = 0;
  emit_line(e, "}");
}

/* ---- the whole text ---- */

/* Optional functions that the model lacks are 0 in the table. */
static void print_all(struct emit *e, struct text *out) {
  const struct ts_shape *shape = e->shape;
  text_puts(out, "#define CAIRN_GENERATED\n");
  text_puts(out, abi_text);
  text_printf(out, "\n#define LENGTH %u\n#define STRIDE %u\n", shape->max_bytes,
              ts_stride(shape));
  print_copy_words(out, ts_stride(shape));
  emit_runtime_text(out, common_text, e->helpers);
  text_puts(out, "\n");
  if (e->has_frames)
    emit_machine_head(e, out);
  emit_runtime_text(out, e->has_frames ? machine_text : plain_text, e->helpers);
  if (e->has_frames) {
    emit_runtime_text(out, sequence_text, e->helpers);
    emit_runtime_text(out, d_step_text, e->helpers);
    emit_runtime_text(out, join_text, e->helpers);
    emit_runtime_text(out, rendezvous_text, e->helpers);
  }
  text_puts(out, "\n");
  print_offsets(out, e->model);
  text_add(out, e->tables.at, e->tables.length);
  text_add(out, e->body.at, e->body.length);
  text_add(out, e->shared.at + 1, e->shared.length - 1);
  text_printf(out,
              "\nextern const struct ts_code cairn_code;\n"
              "const struct ts_code cairn_code = {TS_ABI, initial, successors, violated, %s, "
              "%s, %s, %s, %s, %s%s%s%s};\n",
              e->model->synchronous ? "steps" : "0", e->has_frames ? "ends" : "0",
              e->has_frames && e->numbering.faults.lists_truncations ? "initial_cuts" : "0",
              e->model->n_measures > 0 ? "measure" : "0",
              e->model->atoms.n > 0 ? "letter" : "0", e->model->changes.n > 0 ? "change" : "0",
              ir_has_step_atoms(e->model) ? ", .allows = allows" : "",
              e->counts_predecessors ? ", .n_compiled = n_compiled" : "",
              e->counts_predecessors && e->model->wants_lists
                  ? ", .list_compiled = list_compiled"
                  : "");
}

/* `undo` is NULL unless predecessors are compiled. */
static void emit_body(struct emit *e, struct undo *undo) {
  const struct ir_model *m = e->model;
  if (m->synchronous) {
    emit_sync_step(e);
  } else if (m->has_instances) {
    emit_instances(e);
  } else {
    for (uint32_t p = 0; p < m->n_processes; p++)
      emit_process(e, m->process[p]);
    emit_successors(e);
  }
  if (!m->has_instances)
    emit_initial(e);
  emit_violated(e);
  if (ir_has_step_atoms(m))
    emit_allows(e);
  if (m->atoms.n > 0)
    emit_letter(e);
  if (m->changes.n > 0)
    emit_change(e);
  if (m->n_measures > 0)
    emit_measure(e);
  if (m->has_instances)
    emit_needed(e);
  e->is_backward = true;
  if (e->counts_predecessors && m->has_instances)
    emit_instance_predecessors(e, undo);
  else if (e->counts_predecessors)
    emit_predecessors(e, undo);
}

static void open_lists(struct emit *e) {
  uint32_t max_locations = 0;
  for (uint32_t p = 0; p < e->model->n_processes; p++)
    max_locations = MAX_OF(max_locations, e->model->process[p]->n_locations);
  e->head = ARENA_ARRAY(e->arena, max_locations, uint32_t);
  e->tail = ARENA_ARRAY(e->arena, max_locations, uint32_t);
  if (!e->has_frames)
    e->next = ARENA_ARRAY(e->arena, e->actions->n, uint32_t);
  e->written = ARENA_ARRAY(e->arena, e->shape->n_variables, uint32_t);
}

/* Numbers the model and, if `prints`, prints the body. False if memory or time ran out; the
 * caller must still free the texts. */
static bool emit_guarded(struct emit *e, struct undo *undo, bool prints) {
  struct ir_faults *faults = &e->numbering.faults;
  jmp_buf at, *outer = arena_guard(e->arena, &at);
  if (setjmp(at) != 0) {
    arena_guard(e->arena, outer);
    return false;
  }
  numbering_decide(&e->numbering, e->actions, e->shape);
  if (prints) {
    open_lists(e);
    emit_body(e, undo);
  }
  ir_publish_faults(faults, e->shape);
  if (prints && faults->late.n > 0)
    text_printf(&e->tables, "#define LATE_FAULTS %uu\n", faults->first_late);
  arena_guard(e->arena, outer);
  return true;
}

bool native_emit(const struct ir_model *m, const struct ir_actions *actions,
                 struct ts_shape *shape, const struct native_options *options,
                 struct text *out) {
  struct emit e = {
      .model = m,
      .actions = actions,
      .shape = shape,
      .arena = m->arena,
      .numbering.faults = {.model = m, .lists_truncations = options->report_truncation},
      .kinds = &e.numbering.faults.kinds,
      .fold_all = options->fold_all,
      .has_frames = m->has_instances,
      .has_committed = ir_has_committed(m),
      .counts_predecessors = options->undo != NULL && !m->synchronous,
      .fault_base = "",
      .failed_start = options->failed_start,
      .special = emit_special};
  struct text *const own[] = {&e.body, &e.tables, &e.expr, &e.scratch, &e.shared};
  for (size_t i = 0; i < COUNT_OF(own); i++) {
    text_init(own[i], out->budget, out->purpose);
    text_add(own[i], "\n", 1); /* allocates the buffer, so that `at` is not NULL */
  }
  e.out = &e.body;
  /* The code for predecessors adds faults, which shift the late ones and those of claims. */
  bool good = emit_guarded(&e, options->undo,
                           options->compiler != NATIVE_NONE || e.counts_predecessors);
  for (size_t i = 0; i < COUNT_OF(own); i++)
    good = good && !own[i]->failed;
  if (good && options->compiler != NATIVE_NONE)
    print_all(&e, out);
  if (options->numbering != NULL)
    *options->numbering = e.numbering;
  for (size_t i = 0; i < COUNT_OF(own); i++)
    text_free(own[i]);
  return good && (!out->failed || options->numbering != NULL);
}
