/* members.c - generates the C declarations through which a Promela model's embedded C sees the
 * state.
 *
 * `now` is a struct State, and *Pname is a struct of a proctype's locals. The members have
 * Spin's types: a bit is a one-bit field, but a byte in an array. A view (ir/embedded.h) ties
 * each member to its IR variable. c_state adds further members (c_state.c).
 *
 * C code works on copies: the views say which IR elements to copy to which members and back.
 */
#include "lang/promela/lower/embedded.h"
#include "lang/promela/parse/locals.h"
#include "lang/promela/parse/remark.h"

#include <string.h>

/* ---- text of declarations ---- */

/* Appends a piece of C text to the declarations that precede the compiled fragments. */
static void put(struct promela_lower *l, const char *text, struct span span) {
  *ARENA_PUSH(l->arena, &l->ir.embedded->globals) = (struct ir_c_global){text, span};
}

static void put_generated(struct promela_lower *l, const char *text) {
  put(l, text, (struct span){0});
}

/* Turns \# into #. The backslash hides a C directive from Promela's preprocessor. */
static const char *without_backslashes(struct arena *arena, const char *text) {
  char *copy = ARENA_ARRAY(arena, strlen(text) + 1, char), *to = copy;
  for (const char *at = text; *at != '\0'; at++)
    if (at[0] != '\\' || at[1] != '#')
      *to++ = *at;
  *to = '\0';
  return copy;
}

/* The name of a member or struct in the generated text. Unless the model's C text uses it as a
 * member, that is an alias, which put_alias() defines as the name if that is no macro or
 * keyword. */
static const char *c_name(struct promela_lower *l, const char *name) {
  return !embedded_is_keyword(name) && embedded_name(l, name)->is_member
             ? name
             : arena_printf(l->arena, "cairn_of_%s", name);
}

static const char *put_alias(struct promela_lower *l, const char *name) {
  const char *alias = c_name(l, name);
  if (alias != name && !embedded_is_keyword(name))
    put_generated(
        l, arena_printf(l->arena, "#ifndef %s\n#define %s %s\n#endif\n", name, alias, name));
  return alias;
}

/* See struct ir_c_hidden. */
static const char *hidden_name(struct promela_lower *l, const struct promela_variable *v) {
  return arena_printf(l->arena, "cairn_hidden_%s", v->name);
}

/* A hidden global is no member, and so no bit field. */
static void declare(struct promela_lower *l, const struct promela_variable *v, bool is_member) {
  const struct promela_type *t = &v->type;
  const char *type = "uchar";
  char bits[16] = "", length[24] = "";
  if (v->is_array)
    snprintf(length, sizeof length, "[%u]", v->length);
  if (t->base == PROMELA_STRUCT)
    type = arena_printf(l->arena, "struct %s", c_name(l, t->structure->name));
  else if (t->base == PROMELA_SHORT)
    type = "short";
  else if (t->base == PROMELA_INT)
    type = "int";
  else if (t->base == PROMELA_UNSIGNED || (t->base == PROMELA_BIT && !v->is_array))
    type = "unsigned";
  if (is_member && !v->is_array && strcmp(type, "unsigned") == 0)
    snprintf(bits, sizeof bits, " : %u", t->base == PROMELA_BIT ? 1 : (unsigned)t->bits);
  const char *name = is_member ? put_alias(l, v->name) : hidden_name(l, v);
  put(l, arena_printf(l->arena, "  %s %s%s%s;", type, name, length, bits), v->span);
}

/* ---- views ---- */

/* A member in C: its full access path, and the name of its top-level variable. */
struct member_path {
  const char *path, *root;
  uint32_t outer_index; /* its flattened index in the enclosing arrays of structs */
  bool is_field;
};

/* Adds the view that ties a member of n elements to its part of the IR variable x. A channel
 * variable that is never assigned is not in the state, so its member is only set at startup. */
static void add_view(struct promela_lower *l, struct ir_variable *x, struct member_path at,
                     uint32_t n, bool is_array) {
  struct ir_view *view = ARENA_NEW(l->arena, struct ir_view);
  *view = (struct ir_view){.variable = x,
                           .first = at.outer_index * n,
                           .n = n,
                           .is_array = is_array,
                           .is_field = at.is_field,
                           .path = at.path,
                           .root = at.root};
  if (x->is_const)
    embedded_preset(l, view);
  else
    embedded_list_view(l, view);
}

/* Adds a view for each scalar or array of scalars in a variable, descending into structs. */
static void add_views(struct promela_lower *l, const struct lower_storage *storage,
                      struct member_path at) {
  const struct promela_variable *v = storage->declared;
  if (storage->variable != NULL) {
    add_view(l, storage->variable, at, v->length, v->is_array);
    return;
  }
  const struct promela_variables *fields = &v->type.structure->fields;
  for (uint32_t i = 0; i < v->length; i++)
    for (uint32_t k = 0; k < fields->n; k++) {
      const char *field = c_name(l, fields->at[k]->name);
      const char *path = v->is_array ? arena_printf(l->arena, "%s[%u].%s", at.path, i, field)
                                     : arena_printf(l->arena, "%s.%s", at.path, field);
      add_views(l, &storage->field[k],
                (struct member_path){path, at.root, at.outer_index * v->length + i, true});
    }
}

/* ---- the declarations as a whole ---- */

static void put_c_globals(struct promela_lower *l, enum promela_c_kind kind) {
  for (uint32_t i = 0; i < l->model->c_globals.n; i++) {
    const struct promela_c_global *part = &l->model->c_globals.at[i];
    if (part->kind == kind)
      put(l, embedded_for_any_process(l, without_backslashes(l->arena, part->text[0])),
          part->span);
  }
}

/* Declares the c_state members of a process, or the global ones if it is NULL. */
static void declare_state(struct promela_lower *l, const struct ir_process *process) {
  const struct ir_embedded *c = l->ir.embedded;
  for (uint32_t i = 0; i < c->c_states.n; i++)
    if (c->c_states.at[i].declaration != NULL && c->c_states.at[i].variable->owner == process) {
      put(l, arena_printf(l->arena, "  %s;\n", c->c_states.at[i].declaration),
          c->c_states.at[i].span);
    }
}

static void declare_structs(struct promela_lower *l) {
  for (uint32_t i = 0; i < l->model->structs.n; i++) {
    const struct promela_struct *s = l->model->structs.at[i];
    put_generated(l, arena_printf(l->arena, "struct %s {\n", put_alias(l, s->name)));
    for (uint32_t k = 0; k < s->fields.n; k++)
      declare(l, s->fields.at[k], true);
    put_generated(l, "};\n");
  }
}

static void declare_global_state(struct promela_lower *l) {
  put_generated(l, "typedef struct State {\n  uchar _nr_pr;\n");
  for (uint32_t i = 0; i < l->model->globals.n; i++)
    if (l->model->globals.at[i]->visibility != PROMELA_HIDDEN)
      declare(l, l->model->globals.at[i], true);
  declare_state(l, NULL);
  put_generated(l, "} State;\nstatic State now;\n");
}

/* Declares the struct of the locals of proctype number N, with Pname as a pointer to it, and
 * adds its views. native/fragments_text.c defines two macros: CAIRN_FRAMES_N declares an array
 * of these structs, and cairn_pN is the element for the executing process.
 *
 * Of the variables with one name, C sees that which P:x means. Nor does it see the counter of
 * a loop over a channel. */
static void declare_frame(struct promela_lower *l, const struct lower_frame *f) {
  const struct promela_variables *list = &f->proctype->variables;
  const uint32_t number = f->process->index;
  put_generated(l, arena_printf(l->arena, "static struct %sP%u {\n  uchar _pid;\n",
                                l->ir.embedded->has_this ? "" : "cairn_", f->proctype->index));
  for (uint32_t i = 0; i < list->n; i++) {
    const char *name = list->at[i]->name;
    if (strcmp(name, "for") == 0 ||
        promela_local_named(l->model, f->proctype, name) != list->at[i])
      continue;
    declare(l, list->at[i], true);
    const char *path = arena_printf(l->arena, "cairn_p%u.%s", number, c_name(l, name));
    add_views(l, &f->storage[i], (struct member_path){.path = path, .root = name});
  }
  declare_state(l, f->process);
  const char *name = embedded_frame_name(f);
  put_generated(
      l, arena_printf(l->arena,
                      "} CAIRN_FRAMES_%u;\n#define P%s (cairn_own(%u, \"%s\"), &cairn_p%u)\n",
                      number, name, number, name, number));
}

/* Declares `_this`, and the types that it is cast to. Spin numbers these as the text orders its
 * proctypes, claims included. */
static void declare_this(struct promela_lower *l) {
  put_generated(l, "static uchar *_this;\n");
  *ARENA_PUSH(l->arena, &l->ir.embedded->copies) = "_this";
  for (uint32_t i = 0; i < l->model->proctypes.n; i++)
    put_generated(l, arena_printf(l->arena, "typedef struct P%u %sP%u;\n", i,
                                  l->frame[i].process != NULL ? "" : "{ uchar _pid; } ", i));
}

/* Declares a hidden global beside `now`. If the text calls it extern, a linked file may define
 * it too, and the linker then merges the two. A static variable of that name is recognised
 * here, because libtcc would let it pass as the same one. */
static void declare_hidden(struct promela_lower *l, const struct promela_variable *v) {
  struct ir_embedded *c = l->ir.embedded;
  const struct embedded_name *name = embedded_name(l, v->name);
  const bool is_static = name->is_static && !name->is_external && !name->is_extern;
  const bool may_clash = name->is_own || name->is_extern || !name->is_free;
  *ARENA_PUSH(l->arena, &c->hidden) = (struct ir_c_hidden){
      .name = v->name, .is_doubtful = may_clash && !is_static, .is_apart = is_static};
  *ARENA_PUSH(l->arena, &c->copies) = hidden_name(l, v);
  if (c->needs_cc && name->is_extern)
    put_generated(l, "__attribute__((common))\n");
  declare(l, v, false);
}

static void add_global(struct promela_lower *l, const struct promela_variable *v) {
  const char *path = NULL;
  if (l->is_in_c[v->index]) {
    declare_hidden(l, v);
    path = hidden_name(l, v);
  } else if (v->visibility == PROMELA_HIDDEN) {
    return;
  } else {
    path = arena_printf(l->arena, "now.%s", c_name(l, v->name));
  }
  add_views(l, &l->global[v->index], (struct member_path){.path = path, .root = v->name});
}

/* Declares each Hidden c_state as a plain C global. */
static void put_hidden(struct promela_lower *l) {
  for (uint32_t i = 0; i < l->model->c_globals.n; i++) {
    const struct promela_c_global *part = &l->model->c_globals.at[i];
    if (!embedded_is_hidden_state(part))
      continue;
    put(l, arena_printf(l->arena, "%s;\n", part->text[0]), part->span);
    if (part->text[2] != NULL)
      *ARENA_PUSH(l->arena, &l->ir.embedded->starts) =
          arena_printf(l->arena, "%s = %s;\n", embedded_declared_name(l->arena, part->text[0]),
                       part->text[2]);
  }
}

void lower_embedded(struct promela_lower *l) {
  if (l->ir.embedded == NULL)
    l->ir.embedded = ARENA_NEW(l->arena, struct ir_embedded);
  l->ir.embedded->has_undeclared = l->ir.embedded->has_memory;
  l->ir.embedded->has_memory |= l->model->c_globals.n > 0;
  embedded_add_states(l);
  const struct embedded_name *self = embedded_name(l, "_this");
  l->ir.embedded->has_this = self->is_free && !self->is_own;
  put_c_globals(l, PROMELA_C_DECL);
  declare_structs(l);
  for (uint32_t i = 0; i < l->model->globals.n; i++)
    add_global(l, l->model->globals.at[i]);
  declare_global_state(l);
  for (uint32_t i = 0; i < l->model->proctypes.n; i++)
    if (l->frame[i].process != NULL)
      declare_frame(l, &l->frame[i]);
  if (l->ir.embedded->has_this)
    declare_this(l);
  embedded_mark_global_uses(l);
  embedded_initialise(l);
  put_hidden(l);
  put_c_globals(l, PROMELA_C_GLOBAL_CODE);
}
