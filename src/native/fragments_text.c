/* fragments_text.c - prints the translation unit for a model's embedded C.
 *
 * It holds, in this order: the headers that Spin's verifiers include, the model's C
 * declarations, and for each fragment a function and a wrapper. The wrapper copies variables
 * from the row into C structures and back. Their offsets are not known yet and may change, so
 * the code reads them from a table.
 */
#include "native/fragments.h"

#include "native/compile/users.h"

#include "ir/embedded.h"

const char fragments_pan_headers[] =
    "#include <stdio.h>\n"
    "#include <assert.h>\n#undef assert\n#include <fcntl.h>\n#include <signal.h>\n"
    "#include <stdarg.h>\n#include <sys/stat.h>\n#include <sys/times.h>\n"
    "#include <sys/types.h>\n#include <time.h>\n#include <unistd.h>\n";

static const char head[] = "#include <ctype.h>\n"
                           "#include <errno.h>\n"
                           "#include <limits.h>\n"
                           "#include <stddef.h>\n"
                           "#include <stdint.h>\n"
                           "#include <string.h>\n"
                           "typedef unsigned char uchar;\n"
                           "#define Printf printf\n"
                           "#define assert(holds) ((holds) ? (void)0 : abort())\n";

/* Prints a #line directive, so that the compiler's messages point into the model. */
static void put_line(struct text *t, struct span span) {
  if (span.source != NULL)
    users_put_line(t, span.source->name, source_line(span.source, span.begin));
}

/* ---- variables ---- */

/* True if the C member has the same representation as the state, so memcpy() can copy it. */
static bool has_same_layout(const struct ir_view *v) {
  const struct ir_type *t = v->variable->type;
  return v->is_opaque ||
         (v->is_array && (t->bits == 8 || t->bits == 32 || (t->bits == 16 && t->is_signed)));
}

static const char *cell_type(const struct ir_type *t) {
  const uint32_t bytes = ir_type_bytes(t);
  if (bytes == 1)
    return "uchar";
  if (bytes == 2)
    return t->is_signed ? "short" : "unsigned short";
  return "int";
}

/* Here and below, `in` selects the direction: from the row to C if true, otherwise back. */
static void put_copy(struct text *t, const struct ir_view *v, bool in) {
  const char *frame = v->variable->owner != NULL ? " + cairn_frame" : "";
  if (in)
    text_printf(t, "  memcpy(&%s, cairn_row + cairn_at[%u]%s, sizeof %s);\n", v->path,
                v->number, frame, v->path);
  else
    text_printf(t, "  memcpy(cairn_row + cairn_at[%u]%s, &%s, sizeof %s);\n", v->number, frame,
                v->path, v->path);
}

/* Copies a scalar or an array element by element, converting each value. */
static void put_cells(struct text *t, const struct ir_view *v, bool in) {
  const struct ir_type *type = v->variable->type;
  const char *frame = v->variable->owner != NULL ? " + cairn_frame" : "";
  const char *cell = cell_type(type);
  text_puts(t, "  {\n    unsigned cairn_i;\n");
  text_printf(t, "    for (cairn_i = 0; cairn_i < %u; cairn_i++) {\n      %s cairn_cell;\n",
              v->is_array ? v->n : 1, cell);
  if (in)
    text_printf(t,
                "      memcpy(&cairn_cell, cairn_row + cairn_at[%u]%s + cairn_i * %u, %u);\n"
                "      %s%s = cairn_cell;\n",
                v->number, frame, ir_type_bytes(type), ir_type_bytes(type), v->path,
                v->is_array ? "[cairn_i]" : "");
  else
    text_printf(t,
                "      cairn_cell = (%s)(%s%s & 0x%xu);\n"
                "      memcpy(cairn_row + cairn_at[%u]%s + cairn_i * %u, &cairn_cell, %u);\n",
                cell, v->path, v->is_array ? "[cairn_i]" : "",
                type->bits < 32 ? (1u << type->bits) - 1 : UINT32_MAX, v->number, frame,
                ir_type_bytes(type), ir_type_bytes(type));
  text_puts(t, "    }\n  }\n");
}

/* Copies the memory named by c_track, unless its address is still NULL. In the offset table
 * cairn_at, the entries for c_state and c_track follow those of the views. */
static void put_tracked(struct text *t, const struct ir_embedded *c, bool in) {
  for (uint32_t k = 0; k < c->c_states.n; k++) {
    const struct ir_c_state *c_state = &c->c_states.at[k];
    if (c_state->address == NULL)
      continue;
    put_line(t, c_state->span);
    text_printf(t, "  if ((%s) != 0) memcpy(", c_state->address);
    if (in)
      text_printf(t, "%s, cairn_row + cairn_at[%u]", c_state->address, c->views.n + k);
    else
      text_printf(t, "cairn_row + cairn_at[%u], %s", c->views.n + k, c_state->address);
    text_printf(t, ", __builtin_constant_p(%s) ? (%s) : cairn_size[%u]);\n", c_state->bytes,
                c_state->bytes, k);
  }
}

static void put_view(struct text *t, const struct ir_view *v, bool in) {
  if (has_same_layout(v))
    put_copy(t, v, in);
  else
    put_cells(t, v, in);
}

/* True for a local variable that other processes may reach through a pointer. */
static bool is_shared(const struct ir_view *v) {
  return v->escapes && v->variable->owner != NULL;
}

/* Whether the process type has shared variables and may have several instances. */
static bool has_frames(const struct ir_model *m, uint32_t index) {
  const struct ir_embedded *c = m->embedded;
  for (uint32_t i = 0; i < c->views.n; i++)
    if (is_shared(c->views.at[i]) && c->views.at[i]->variable->owner->index == index)
      return !ir_is_single(m, m->process[index]);
  return false;
}

/* Such a process type has one C structure per process number, so that pointers
 * tell instances apart. The last one is used only to compute initial values. */
static void put_frames(struct text *t, const struct ir_model *m) {
  text_printf(t, "static unsigned cairn_pid = %u;\n", IR_MAX_LIVE);
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const bool many = has_frames(m, i);
    text_printf(t, "#define CAIRN_FRAMES_%u cairn_frames_%u[%u]\n", i, i,
                many ? IR_MAX_LIVE + 1 : 1);
    text_printf(t, "#define cairn_p%u cairn_frames_%u[%s]\n", i, i, many ? "cairn_pid" : "0");
  }
}

/* Prints cairn_own(), which aborts unless a process of this type is running. In Spin, Pname
 * then points to the locals of another type. cairn_running is the running type plus 1, or 0
 * outside the text of a fragment. */
static void put_own(struct text *t, const struct ir_model *m) {
  text_printf(t,
              "static unsigned cairn_running;\n"
              "static void cairn_own(unsigned cairn_type, const char *cairn_name) {\n"
              "  if (%s) return;\n"
              "  snprintf(cairn_pan.error, sizeof cairn_pan.error,\n"
              "    \"C uses the locals of %%s in a step of another process\", cairn_name);\n"
              "  abort();\n}\n",
              m->legacy.separates_c ? "1"
                                    : "cairn_running == 0 || cairn_running == cairn_type + 1");
}

/* Under earlier rules, a local c_state is initialised once. A pointer that is initialised so to
 * a variable of its own process starts out pointing into the last structure. This prints code
 * that redirects it to the process's own. */
static void put_rebase(struct text *t, const struct ir_view *v) {
  const uint32_t p = v->variable->owner->index;
  text_printf(t,
              "  if (sizeof %s == sizeof cairn_offset) {\n"
              "    memcpy(&cairn_offset, &%s, sizeof cairn_offset);\n"
              "    cairn_offset -= (uintptr_t)&cairn_frames_%u[%u];\n",
              v->path, v->path, p, IR_MAX_LIVE);
  text_printf(t,
              "    if (cairn_offset < sizeof cairn_p%u) {\n"
              "      cairn_offset += (uintptr_t)&cairn_p%u;\n"
              "      memcpy(&%s, &cairn_offset, sizeof cairn_offset);\n    }\n  }\n",
              p, p, v->path);
}

/* Prints the function that copies the shared variables of all live processes. */
static void put_share(struct text *t, const struct ir_model *m, bool in) {
  const struct ir_embedded *c = m->embedded;
  text_printf(t, "static void cairn_share_%s(uchar *cairn_row, unsigned cairn_live) {\n",
              in ? "in" : "out");
  text_puts(t, "  const unsigned cairn_self = cairn_pid;\n  uintptr_t cairn_offset;\n"
               "  for (cairn_pid = 0; cairn_pid < cairn_live; cairn_pid++) {\n"
               "  unsigned cairn_frame = cairn_slot[cairn_pid][0];\n"
               "  unsigned cairn_type = cairn_slot[cairn_pid][1];\n"
               "  if (cairn_type == 0) cairn_type = cairn_row[cairn_frame];\n");
  for (uint32_t i = 0; i < c->views.n; i++) {
    const struct ir_view *v = c->views.at[i];
    if (!is_shared(v))
      continue;
    text_printf(t, "  if (cairn_type == %u) {\n", v->variable->owner->index + 1);
    put_view(t, v, in);
    if (in && v->is_opaque && has_frames(m, v->variable->owner->index))
      put_rebase(t, v);
    text_puts(t, "  }\n");
  }
  text_puts(t, "  }\n  cairn_pid = cairn_self;\n}\n");
}

/* Copies the tracked memory and all variables that a fragment may access. */
static void put_members(struct text *t, const struct ir_embedded *c,
                        const struct ir_fragment *fragment, bool in) {
  bool shares = false;
  if (in)
    put_tracked(t, c, in);
  for (uint32_t i = 0; i < fragment->n_views; i++) {
    const struct ir_view *v = fragment->view[i];
    if (is_shared(v))
      shares = true;
    else
      put_view(t, v, in);
  }
  if (shares)
    text_printf(t, "  cairn_share_%s(cairn_row, cairn_live);\n", in ? "in" : "out");
  if (!in)
    put_tracked(t, c, in);
}

/* ---- fragments ---- */

/* Prints the user's code as cairn_text_N(), and its precondition as cairn_allows_N(). */
static void put_user_text(struct text *t, const struct ir_model *m,
                          const struct ir_fragment *fragment) {
  const uint32_t n = fragment->number;
  if (fragment->precondition != NULL) {
    text_printf(t, "static int cairn_allows_%u(void) {\n", n);
    put_line(t, fragment->span);
    text_printf(t, "return (%s\n) != 0;\n}\n", fragment->precondition);
  }
  text_printf(t, "static %s cairn_text_%u(void) {\n", fragment->is_expression ? "int" : "void",
              n);
  put_line(t, fragment->span);
  if (!fragment->is_expression) {
    text_printf(t, "%s\n;\n}\n",
                fragment->is_start && m->legacy.separates_c ? "" : fragment->text);
    return;
  }
  /* A nonzero pointer or a fraction such as 0.5 is true, even if it converts to the int 0. */
  text_printf(t, "__typeof__((%s\n) + 0) cairn_v = (%s\n);\n", fragment->text, fragment->text);
  text_puts(t, "return cairn_v == 0 ? 0 : (int)cairn_v != 0 ? (int)cairn_v : 1;\n}\n");
}

/* Prints the wrapper cairn_piece_N(), which returns 0 if the precondition is false and
 * otherwise 1. As in Spin, `now` holds the globals and _nr_pr counts a claim too. */
static void put_fragment(struct text *t, const struct ir_model *m,
                         const struct ir_fragment *fragment) {
  const struct ir_embedded *c = m->embedded;
  put_user_text(t, m, fragment);
  text_printf(t,
              "static int cairn_piece_%u(uchar *cairn_row, unsigned cairn_frame, unsigned "
              "cairn_self,\n    unsigned cairn_live, int *cairn_value) {\n",
              fragment->number);
  if (fragment->is_start) /* later initial processes do not exist yet */
    text_puts(t, "  cairn_live = cairn_self + 1;\n");
  text_puts(
      t,
      "  cairn_running = 0;\n  cairn_pid = cairn_self;\n  now._nr_pr = (uchar)cairn_live;\n");
  if (c->claim_count != NULL)
    text_printf(t, "  now._nr_pr += cairn_row[cairn_at[%u]];\n", c->views.n + c->c_states.n);
  if (fragment->process != NULL)
    text_printf(t, "  cairn_p%u._pid = (uchar)cairn_self;\n", fragment->process->index);
  if (c->has_this && fragment->process != NULL)
    text_printf(t, "  _this = (uchar *)&cairn_p%u;\n", fragment->process->index);
  else if (c->has_this) /* as in a claim, _pid is 0 */
    text_puts(t, "  _this = (uchar *)\"\";\n");
  if (c->uses & IR_CONDITIONS)
    text_printf(t, "  cairn_pan.in_expression = %d;\n", fragment->is_expression);
  put_members(t, c, fragment, true);
  text_printf(t, "  cairn_running = %u;\n",
              1 + (fragment->process != NULL ? fragment->process->index : m->n_processes));
  if (fragment->precondition != NULL)
    text_printf(t, "  if (!cairn_allows_%u()) return 0;\n", fragment->number);
  text_printf(t, "  %scairn_text_%u();\n", fragment->is_expression ? "*cairn_value = " : "",
              fragment->number);
  text_puts(t, "  cairn_running = 0;\n");
  if (!fragment->is_expression)
    put_members(t, c, fragment, false);
  text_puts(t, "  return 1;\n}\n");
}

/* ---- c_state and c_track ---- */

/* Prints `begin` and `initial` of struct fragments_table. */
static void put_begin(struct text *t, const struct ir_model *m) {
  const struct ir_embedded *c = m->embedded;
  text_puts(t, "static void cairn_begin(void) {\n");
  for (uint32_t i = 0; i < c->starts.n; i++)
    text_puts(t, c->starts.at[i]);
  for (uint32_t k = 0; k < c->c_states.n; k++) {
    const struct ir_c_state *c_state = &c->c_states.at[k];
    put_line(t, c_state->span);
    if (c_state->address != NULL) {
      text_printf(t, "  cairn_size[%u] = (%s);\n", k, c_state->bytes);
      continue;
    }
    text_printf(t, "  cairn_size[%u] = sizeof %s;\n", k, c_state->view->path);
    if (c_state->initial != NULL && (!c_state->is_per_instance || m->legacy.separates_c))
      text_printf(t, "  %s\n", c_state->initial);
  }
  text_puts(t, "}\nstatic void cairn_initial(unsigned cairn_k, uchar *cairn_out) {\n"
               "  switch (cairn_k) {\n");
  for (uint32_t k = 0; k < c->c_states.n; k++) {
    const struct ir_c_state *c_state = &c->c_states.at[k];
    put_line(t, c_state->span);
    if (c_state->address != NULL)
      text_printf(t,
                  "  case %u: if ((%s) != 0) memcpy(cairn_out, %s, cairn_size[%u]); break;\n",
                  k, c_state->address, c_state->address, k);
    else
      text_printf(t, "  case %u: memcpy(cairn_out, &%s, cairn_size[%u]); break;\n", k,
                  c_state->view->path, k);
  }
  text_puts(t, "  default: break;\n  }\n}\n");
}

/* Prints `elements` of struct fragments_table. */
static void put_elements(struct text *t, const struct ir_embedded *c) {
  text_puts(t, "static void cairn_elements(unsigned cairn_k, int *cairn_out) {\n"
               "  unsigned cairn_i;\n  switch (cairn_k) {\n");
  for (uint32_t i = 0; i < c->views.n; i++) {
    const struct ir_view *v = c->views.at[i];
    if (v->declared != NULL)
      text_printf(t,
                  "  case %u: for (cairn_i = 0; cairn_i < %u; cairn_i++)\n"
                  "    cairn_out[cairn_i] = %s%s;\n    break;\n",
                  i, v->n, v->path, v->is_array ? "[cairn_i]" : "");
  }
  text_puts(t, "  default: break;\n  }\n}\n");
}

/* Prints `regions` of struct fragments_table. */
static void put_regions(struct text *t, const struct ir_model *m) {
  static const char *const own[] = {"now",        "cairn_pid", "cairn_at",
                                    "cairn_slot", "cairn_pan", "cairn_running"};
  text_puts(t, "typedef void cairn_region(void *, const void *, size_t, int);\n"
               "static void cairn_regions(cairn_region *cairn_f, void *cairn_c) {\n"
               "  struct cairn_block *cairn_b = cairn_pinned;\n"
               "  cairn_is_running = 1;\n"
               "  for (; cairn_b != 0; cairn_b = cairn_b->of_library[0])\n"
               "    cairn_f(cairn_c, cairn_b, sizeof *cairn_b + cairn_b->size, 1);\n");
  for (size_t i = 0; i < COUNT_OF(own); i++)
    text_printf(t, "  cairn_f(cairn_c, &%s, sizeof %s, 0);\n", own[i], own[i]);
  for (uint32_t i = 0; i < m->embedded->copies.n; i++)
    text_printf(t, "  cairn_f(cairn_c, &%s, sizeof %s, 0);\n", m->embedded->copies.at[i],
                m->embedded->copies.at[i]);
  if (m->embedded->uses & IR_PUTRAIL)
    text_puts(t, "  cairn_f(cairn_c, &Nr_Trails, sizeof Nr_Trails, 0);\n");
  for (uint32_t i = 0; i < m->n_processes; i++)
    text_printf(t, "  cairn_f(cairn_c, cairn_frames_%u, sizeof cairn_frames_%u, 0);\n", i, i);
  for (uint32_t k = 0; k < m->embedded->c_states.n; k++)
    if (m->embedded->c_states.at[k].address != NULL)
      text_printf(t, "  cairn_f(cairn_c, %s, cairn_size[%u], 0);\n",
                  m->embedded->c_states.at[k].address, k);
  text_puts(t, "}\n");
}

void fragments_text(const struct ir_model *model, struct text *t) {
  const struct ir_embedded *c = model->embedded;
  text_puts(t, fragments_pan_headers);
  text_puts(t, "#define CAIRN_RESTORES_HEAP\n");
  if ((c->names_random || c->needs_cc) && !c->defines_random)
    text_puts(t, "#define CAIRN_RESTORES_RANDOM\n");
  if (c->needs_cc)
    text_puts(t, "#define CAIRN_LINKS\n");
  text_puts(t, users_prologue);
  text_puts(t, head);
  /* Thread-local variables become static ones, which untracked.c restores. With linked code
   * they stay, since a declaration must agree with its definition there. */
  if (!c->needs_cc)
    text_puts(t, "#define _Thread_local\n#define __thread\n");
  put_frames(t, model);
  pan_names_define(c->uses, t);
  put_own(t, model);
  for (uint32_t i = 0; i < c->hidden.n; i++)
    if (!c->hidden.at[i].is_apart)
      text_printf(t, "#define cairn_hidden_%s %s\n", c->hidden.at[i].name,
                  c->hidden.at[i].name);
  for (uint32_t i = 0; i < c->globals.n; i++) {
    put_line(t, c->globals.at[i].span);
    text_puts(t, c->globals.at[i].text);
    text_puts(t, c->globals.at[i].span.source != NULL ? "\n" : "");
  }
  text_printf(t, "static unsigned cairn_at[%u], cairn_size[%u];\n",
              c->views.n + c->c_states.n + 1, c->c_states.n + 1);
  text_printf(t, "static unsigned cairn_slot[%u][2];\n", IR_MAX_LIVE);
  put_share(t, model, true);
  put_share(t, model, false);
  for (uint32_t i = 0; i < c->fragments.n; i++)
    put_fragment(t, model, c->fragments.at[i]);
  put_begin(t, model);
  put_elements(t, c);
  put_regions(t, model);
  text_puts(
      t, "static int (*const cairn_call[])(uchar *, unsigned, unsigned, unsigned, int *) = {");
  for (uint32_t i = 0; i < c->fragments.n; i++)
    text_printf(t, "%s cairn_piece_%u", i > 0 ? "," : "", i);
  text_puts(t, c->fragments.n > 0 ? "};\n" : "0};\n");
  text_printf(t,
              "const struct {\n  unsigned version;\n  unsigned *at, *size;\n"
              "  void (*begin)(void);\n  void (*initial)(unsigned, uchar *);\n"
              "  void (*elements)(unsigned, int *);\n"
              "  int (*const *call)(uchar *, unsigned, unsigned, unsigned, int *);\n"
              "  unsigned (*slot)[2];\n  void (*regions)(cairn_region *, void *);\n"
              "  volatile long *is_running;\n  void *pan;\n"
              "} cairn_pieces = {%u, cairn_at, cairn_size, cairn_begin, cairn_initial,\n"
              "  cairn_elements, cairn_call, cairn_slot, cairn_regions, &cairn_is_running,\n"
              "  &cairn_pan};\n",
              FRAGMENTS_VERSION);
}
