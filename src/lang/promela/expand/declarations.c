/* declarations.c - types, variables and their initial values. See writer.h.
 *
 * A global `bool a[2][3]` becomes an array of structs, so that Spin checks each index:
 *
 *   typedef a_row { bool at[3] };   a_row a[2];   a[i].at[j]
 *
 * Fields have only constant initial values, and a remote reference cannot name one. So locals,
 * and arrays with other initial values, are made flat instead.
 */
#include "lang/promela/expand/writer.h"
#include "lang/promela/parse/evaluate.h"

static const char *type_name(struct expand_writer *w, const struct promela_type *type) {
  static const char *const names[] = {
      [PROMELA_BIT] = "bit",     [PROMELA_BYTE] = "byte", [PROMELA_PID] = "pid",
      [PROMELA_SHORT] = "short", [PROMELA_INT] = "int",   [PROMELA_UNSIGNED] = "unsigned",
      [PROMELA_MTYPE] = "mtype", [PROMELA_CHAN] = "chan"};
  if (type->base == PROMELA_STRUCT)
    return type->structure->name;
  if (type->base == PROMELA_MTYPE && type->mtype != NULL && type->mtype->name != NULL)
    return EXPAND_TEXT(w, "mtype:%s", type->mtype->name);
  return type->is_bool ? "bool" : names[type->base];
}

/* Spin keeps a whole byte for each element of an array of bits. */
static const char *value_for(struct expand_writer *w, const struct promela_variable *v,
                             const struct promela_expr *e) {
  int32_t value;
  if (!v->is_array || v->type.base != PROMELA_BIT)
    return expand_value(w, e);
  if (promela_evaluate(e, PROMELA_NO_PID, &value) && value != (value & 1))
    return EXPAND_TEXT(w, "%d", value & 1); /* a list takes no operators */
  return expand_truncated(w, e, &v->type);
}

static const char *initialiser(struct expand_writer *w, const struct promela_variable *v) {
  const char *list = "";
  for (uint32_t i = 0; v->channel != NULL && i < v->channel->fields.n; i++)
    list = expand_join(w, list, ", ", type_name(w, &v->channel->fields.at[i]));
  if (v->channel != NULL)
    return EXPAND_TEXT(w, " = [%u] of { %s }%s", v->channel->capacity, list,
                       v->channel->is_unordered ? " /* unordered, kept sorted */" : "");
  struct expand_buffer values = {0};
  for (uint32_t i = 0; i < v->list.n; i++)
    expand_append(w, &values, ", ", value_for(w, v, v->list.at[i]));
  if (v->list.n > 0)
    return EXPAND_TEXT(w, " = { %s }", expand_contents(w, &values));
  return v->initial == NULL || v->type.base == PROMELA_STRUCT
             ? ""
             : EXPAND_TEXT(w, " = %s", value_for(w, v, v->initial));
}

const char *expand_declaration(struct expand_writer *w, const struct promela_variable *v,
                               bool has_value) {
  static const char *const visibility[] = {"", "hidden ", "show ", "local "};
  const char *type = type_name(w, &v->type), *value = has_value ? initialiser(w, v) : "";
  uint32_t length = v->length;
  if (v->n_dimensions > 1 && w->model->uses_c_code)
    expand_refuse(w, v->span, "an array of several dimensions that embedded C may use",
                  "give it one dimension");
  for (uint32_t i = v->n_dimensions; expand_is_nested(v) && --i > 0;) {
    const char *row = expand_fresh(w, EXPAND_TEXT(w, "%s_row", v->name));
    expand_line(w, "typedef %s { %s %s[%u]%s };", row, type, w->element, v->extent[i], value);
    type = row;
    value = "";
    length = v->extent[0];
  }
  const char *size = v->is_array                        ? EXPAND_TEXT(w, "[%u]", length)
                     : v->type.base == PROMELA_UNSIGNED ? EXPAND_TEXT(w, " : %u", v->type.bits)
                                                        : "";
  return EXPAND_TEXT(w, "%s%s %s%s%s", visibility[v->visibility], type,
                     expand_variable_name(w, v), size, value);
}

/* ---- scalars ---- */

static const char *element_text(struct expand_writer *w, const char *name,
                                const struct promela_variable *v, uint32_t element) {
  if (!expand_is_nested(v))
    return v->is_array ? EXPAND_TEXT(w, "%s[%u]", name, element) : name;
  uint32_t stride = v->length;
  for (uint32_t i = 0; i < v->n_dimensions; i++) {
    stride /= v->extent[i];
    name = EXPAND_TEXT(w, "%s[%u]", expand_join(w, name, ".", i == 0 ? "" : w->element),
                       element / stride % v->extent[i]);
  }
  return name;
}

static void add_scalars(struct expand_writer *w, const char *name,
                        const struct promela_variable *v, struct expand_scalars *out) {
  for (uint32_t i = 0; i < v->length; i++) {
    const char *text = element_text(w, name, v, i);
    if (v->type.base == PROMELA_STRUCT)
      expand_struct_scalars(w, text, v->type.structure, out);
    else
      *ARENA_PUSH(w->arena, out) = (struct expand_scalar){text, v, i};
  }
}

void expand_struct_scalars(struct expand_writer *w, const char *text,
                           const struct promela_struct *structure, struct expand_scalars *out) {
  for (uint32_t i = 0; i < structure->fields.n; i++)
    add_scalars(w, EXPAND_TEXT(w, "%s.%s", text, structure->fields.at[i]->name),
                structure->fields.at[i], out);
}

/* No number can be assigned to a channel variable, so 0 comes from one that is never set. */
static const char *initial_value(struct expand_writer *w, const struct expand_scalar *s,
                                 bool has_value) {
  const struct promela_variable *v = s->variable;
  const struct promela_expr *e =
      v->list.n == 0 ? v->initial
                     : v->list.at[s->element < v->list.n ? s->element : v->list.n - 1];
  if (e != NULL && (has_value || v->structure != NULL))
    return value_for(w, v, e);
  return v->type.base == PROMELA_CHAN ? expand_helper(w, true, "chan", "no_channel", "") : "0";
}

const char *expand_assignments(struct expand_writer *w, const struct promela_variable *v,
                               bool has_value) {
  struct expand_scalars scalars = {0};
  struct expand_buffer text = {0}, *out = w->out;
  add_scalars(w, expand_variable_name(w, v), v, &scalars);
  w->out = &text;
  for (const struct expand_scalar *s = scalars.at; s < scalars.at + scalars.n; s++)
    if (s->variable->channel == NULL)
      expand_put(w, EXPAND_TEXT(w, "%s%s = %s", text.n == 0 ? "" : "; ", s->text,
                                initial_value(w, s, has_value)));
  w->out = out;
  return text.n == 0 ? "skip" : expand_contents(w, &text);
}

/* ---- globals ---- */

/* In one declaration, the last name has the value 1. */
static void write_mtype(struct expand_writer *w, const struct promela_mtype *set) {
  const char *list = "";
  for (int32_t value = (int32_t)set->symbols.n; value > 0; value--)
    for (uint32_t i = 0; i < set->symbols.n; i++)
      if (set->symbols.at[i]->value == value)
        list = expand_join(w, list, ", ", set->symbols.at[i]->name);
  if (*list != '\0')
    expand_line(w, "%s = { %s };",
                expand_join(w, "mtype", ":", set->name == NULL ? "" : set->name), list);
}

static void write_typedef(struct expand_writer *w, const struct promela_struct *structure) {
  const char *fields = "";
  for (uint32_t i = 0; i < structure->fields.n; i++)
    fields = expand_join(w, fields, "; ", expand_declaration(w, structure->fields.at[i], true));
  expand_line(w, "typedef %s { %s };", structure->name, fields);
}

static void write_c(struct expand_writer *w, const struct promela_c_global *c) {
  static const char *const words[] = {"c_decl", "c_code", "c_state", "c_track"};
  expand_line(w, "%s", words[c->kind]);
  if (c->kind <= PROMELA_C_GLOBAL_CODE)
    expand_put(w, EXPAND_TEXT(w, " {%s}", c->text[0]));
  for (uint32_t i = 0; c->kind >= PROMELA_C_STATE && i < 3 && c->text[i] != NULL; i++)
    expand_put(w, EXPAND_TEXT(w, " \"%s\"", c->text[i]));
}

void expand_globals(struct expand_writer *w) {
  const struct promela_model *m = w->model;
  for (uint32_t i = 0; i < m->mtypes.n; i++)
    write_mtype(w, m->mtypes.at[i]);
  for (uint32_t i = 0; i < m->structs.n; i++)
    write_typedef(w, m->structs.at[i]);
  for (uint32_t i = 0; i < m->globals.n; i++)
    expand_line(w, "%s;", expand_declaration(w, m->globals.at[i], true));
  for (uint32_t i = 0; i < m->c_globals.n; i++)
    write_c(w, &m->c_globals.at[i]);
}
