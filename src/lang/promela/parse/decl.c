/* decl.c - parses Promela's declarations of variables, and typedefs. */
#include "lang/promela/parse/parser.h"
#include "lang/promela/parse/remark.h"

#include "ir/ir.h"

/* What the declarators of one declaration share. */
struct declaration {
  enum promela_decl_where where;
  struct promela_struct *structure; /* FIELD: the enclosing typedef */
  struct promela_type type;
  enum promela_visibility visibility;
  struct promela_variables *into;
};

/* ---- initial values ---- */

/* { expr {, expr} } */
static bool parse_list(struct promela_parser *p, struct promela_variable *variable) {
  const struct promela_position begin = p->token.position;
  promela_advance(p);
  if (!variable->is_array) {
    promela_error(p, begin, "'%s' is not an array: it has one value", variable->name);
    return false;
  }
  if (promela_at(p, PROMELA_T_LBRACE) && variable->n_dimensions > 1) {
    promela_error(p, p->token.position, "write the values in one list, row after row");
    return promela_stop(p);
  }
  if (!promela_parse_exprs(p, &variable->list))
    return false;
  for (uint32_t i = 0; i < variable->list.n; i++) {
    int32_t value;
    if (!promela_is_constant(p, variable->list.at[i], &value)) {
      promela_error(p, promela_position_of(variable->list.at[i]),
                    "the values in this list must be constants");
      return false;
    }
  }
  if (variable->list.n > variable->length)
    diag_warning(p->diag, begin.span, "'%s' has %u elements, but %u values are given",
                 variable->name, variable->length, variable->list.n);
  return promela_expect(p, PROMELA_T_RBRACE, "after the list of values");
}

/* Checks that a constant that initialises an `mtype:name` belongs to that set. */
static bool check_mtype(struct promela_parser *p, const struct promela_variable *variable,
                        const struct promela_expr *value) {
  const struct promela_mtype *set = variable->type.mtype;
  if (variable->type.base != PROMELA_MTYPE || value->symbol == NULL || set == NULL ||
      set->name == NULL || value->symbol->mtype == set)
    return true;
  return promela_soft_error(p, promela_position_of(value), "'%s' does not belong to 'mtype:%s'",
                            value->symbol->name, set->name),
         false;
}

/* = (channel | { list } | expr) */
static bool parse_initial(struct promela_parser *p, const struct declaration *d,
                          struct promela_variable *variable) {
  const struct promela_position begin = p->token.position;
  promela_advance(p);
  if (d->where == PROMELA_DECL_PARAMETER) {
    promela_error(p, begin, "a parameter has no initial value: it gets one from 'run'");
    return false;
  }
  if (variable->type.base == PROMELA_STRUCT)
    diag_warning(p->diag, begin.span,
                 "this value is ignored: a struct has the initial values of its fields");
  if (promela_at(p, PROMELA_T_LBRACKET)) {
    const struct promela_position position = p->token.position;
    if (variable->type.base != PROMELA_CHAN) {
      promela_error(p, position, "'%s' is not a channel", variable->name);
      return false;
    }
    variable->channel = promela_parse_channel(p);
    if (variable->channel != NULL && d->where == PROMELA_DECL_LOCAL && p->has_statements) {
      promela_error(p, position, "a channel must be declared before the first statement");
      return false;
    }
    return variable->channel != NULL;
  }
  if (promela_at(p, PROMELA_T_LBRACE))
    return parse_list(p, variable);
  variable->initial = promela_parse_expr(p);
  if (variable->initial == NULL)
    return false;
  if (!promela_check_value(p, variable->initial, false))
    return false;
  promela_note_initial(p, variable);
  int32_t value;
  if (d->where == PROMELA_DECL_FIELD && !promela_is_constant(p, variable->initial, &value)) {
    promela_error(p, promela_position_of(variable->initial),
                  "the initial value of a field must be a constant");
    return false;
  }
  return check_mtype(p, variable, variable->initial);
}

/* ---- declarators ---- */

/* The number in the declaration of a variable, as Spin finds it: it evaluates no operator. */
static int32_t declared_number(const struct promela_variable *v) {
  if (v->channel != NULL)
    return (int32_t)v->channel->capacity;
  const struct promela_expr *e = v->list.n == 1 ? v->list.at[0] : v->initial;
  return e != NULL && e->kind == PROMELA_CONST ? e->value : 0;
}

static int32_t positive_length(int32_t number) {
  return number > 0 ? number : 8;
}

/* The length for a variable before revision 6, which evaluated its initial value; 0 if it could
 * not be one. */
static int32_t unrevised_length(const struct promela_variable *v) {
  int32_t value = 0;
  if (v == NULL || v->is_array ||
      (v->initial != NULL && !promela_fold_as_spin(v->initial, &value)))
    return 0;
  return positive_length(value);
}

/* If the whole length of an array is the name of a variable, takes that and returns its length;
 * otherwise 0. An earlier field of the typedef hides a global. */
static int32_t take_named_length(struct promela_parser *p, const struct declaration *d) {
  if (!promela_at(p, PROMELA_T_NAME) || promela_peek(p)->kind != PROMELA_T_RBRACKET)
    return 0;
  struct promela_name *name = promela_intern(p, p->token.text, p->token.length);
  const struct promela_variable *field =
      d->where == PROMELA_DECL_FIELD ? promela_field_named(d->structure, name->text) : NULL;
  const struct promela_variable *outer =
      name->binding != NULL ? promela_find_variable(p, name, p->token.position) : NULL;
  if (field == NULL && outer == NULL)
    return 0;
  promela_advance(p);
  const int32_t length = positive_length(declared_number(field != NULL ? field : outer));
  const int32_t earlier = unrevised_length(outer);
  const bool differs = earlier != 0 && earlier != length;
  const bool is_revised = promela_record_revision(p->model, IR_REVISION_6, differs);
  return differs && !is_revised ? earlier : length;
}

/* [ constant | NAME ]. A variable as the length (is_name) stands for the number in its
 * declaration or, as in Spin, for 8 if that is not positive. */
static bool parse_length(struct promela_parser *p, const struct declaration *d,
                         uint32_t *extent) {
  const struct promela_position begin = p->token.position;
  promela_advance(p);
  int32_t length = take_named_length(p, d);
  bool is_name = length != 0;
  if ((!is_name && !promela_parse_const(p, "the length of an array", &length, &is_name)) ||
      !promela_expect(p, PROMELA_T_RBRACKET, "after the length of the array"))
    return false;
  if (is_name) {
    length = positive_length(length);
    diag_warning(p->diag, begin.span, "a variable as the length of an array is taken as %d",
                 length);
  }
  if (length < 1 || length > 65535) {
    promela_error(p, begin, "an array has 1 to 65535 elements, not %d", length);
    return false;
  }
  if (d->where == PROMELA_DECL_PARAMETER) {
    promela_error(p, begin, "an array cannot be a parameter");
    return false;
  }
  *extent = (uint32_t)length;
  return true;
}

static bool parse_dimensions(struct promela_parser *p, const struct declaration *d,
                             struct promela_variable *variable) {
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } extents = {0};
  while (promela_at(p, PROMELA_T_LBRACKET)) {
    const struct promela_position begin = p->token.position;
    if ((extents.n > 0 && !promela_allow_form(p, "arrays of several dimensions")) ||
        !parse_length(p, d, ARENA_PUSH(p->arena, &extents)))
      return false;
    variable->length *= extents.at[extents.n - 1];
    if (variable->length > 65535 || extents.n > PROMELA_MAX_DIMENSIONS) {
      promela_error(p, begin, "an array has at most 65535 elements, and at most %u dimensions",
                    PROMELA_MAX_DIMENSIONS);
      return false;
    }
  }
  variable->is_array = true;
  variable->n_dimensions = extents.n;
  variable->extent = extents.at;
  return true;
}

/* : number after the name of an unsigned */
static bool parse_width(struct promela_parser *p, struct promela_variable *variable) {
  const struct promela_position begin = p->token.position;
  int32_t width = 0;
  if (promela_take(p, PROMELA_T_COLON)) {
    bool is_name;
    if (!promela_at(p, PROMELA_T_NUMBER) && !promela_at(p, PROMELA_T_LPAREN))
      return promela_unexpected(p, "the number of bits");
    if (!promela_parse_const(p, "the number of bits", &width, &is_name))
      return false;
    if (variable->type.base != PROMELA_UNSIGNED) {
      promela_error(p, begin, "only 'unsigned' has a number of bits");
      return false;
    }
  }
  if (variable->type.base != PROMELA_UNSIGNED)
    return true;
  if (width < 1 || width > 32) {
    promela_error(p, (struct promela_position){.span = variable->span, .call = variable->call},
                  "'unsigned' needs a number of bits from 1 to 32: unsigned %s : 5",
                  variable->name);
    return false;
  }
  variable->type.bits = (uint8_t)width;
  if (variable->visibility == PROMELA_HIDDEN)
    promela_remark(p->model, p->diag, variable->span,
                   "this variable keeps its width; Spin ignores that of a hidden one", NULL);
  return true;
}

/* Appends the variable to its typedef, its proctype or the globals, and to d->into if that is
 * set. */
static void add_variable(struct promela_parser *p, const struct declaration *d,
                         struct promela_variable *variable) {
  struct promela_variables *list = d->where == PROMELA_DECL_FIELD    ? &d->structure->fields
                                   : d->where == PROMELA_DECL_GLOBAL ? &p->model->globals
                                                                     : &p->proctype->variables;
  variable->index = list->n;
  *ARENA_PUSH(p->arena, list) = variable;
  if (d->into != NULL)
    *ARENA_PUSH(p->arena, d->into) = variable;
}

/* Binds the variable's name, or for a field checks that it is unique. */
static bool declare_name(struct promela_parser *p, const struct declaration *d,
                         struct promela_name *name, struct promela_variable *variable) {
  const struct promela_position position = {.span = variable->span, .call = variable->call};
  const struct promela_binding *outer = name->binding;
  if (d->where != PROMELA_DECL_FIELD) {
    const bool is_bound = promela_bind(p, name, variable, position);
    if (is_bound && outer != NULL && !outer->is_placeholder)
      promela_warn_of_hiding(p, variable, outer->variable);
    return is_bound;
  }
  if (promela_field_named(d->structure, variable->name) == NULL)
    return true;
  promela_soft_error(p, position, "field '%s' is declared twice", variable->name);
  return false;
}

/* The first array in a struct, or NULL. */
static const struct promela_variable *array_in(const struct promela_struct *structure) {
  for (uint32_t i = 0; structure != NULL && i < structure->fields.n; i++) {
    const struct promela_variable *field = structure->fields.at[i];
    if (field->is_array)
      return field;
    field = array_in(field->type.structure);
    if (field != NULL)
      return field;
  }
  return NULL;
}

static bool check_parameter(struct promela_parser *p, const struct promela_variable *v) {
  const struct promela_variable *array = array_in(v->type.structure);
  const struct promela_position position = {.span = v->span, .call = v->call};
  if (array == NULL)
    return true;
  if (promela_error(p, position, "parameter '%s' cannot be a struct with an array in it: '%s'",
                    v->name, array->name)) {
    diag_add(p->diag, DIAG_NOTE, array->span, "the array");
    promela_hint(p, "Spin refuses it as well; give the number of a global array's element");
  }
  return false;
}

/* ---- sizes ---- */

static struct promela_size size_of_type(const struct promela_type *type) {
  if (type->base == PROMELA_STRUCT)
    return type->structure->size;
  return (struct promela_size){1, type->bits <= 8 ? 1 : type->bits <= 16 ? 2 : 4};
}

/* Includes the buffers of its channels. */
static struct promela_size size_of_variable(const struct promela_variable *v) {
  struct promela_size size = size_of_type(&v->type);
  for (uint32_t i = 0; v->channel != NULL && i < v->channel->fields.n; i++) {
    const struct promela_size field = size_of_type(&v->channel->fields.at[i]);
    size.values += v->channel->capacity * field.values;
    size.bytes += v->channel->capacity * field.bytes;
  }
  return (struct promela_size){size.values * v->length, size.bytes * v->length};
}

/* Refuses a variable that no state vector can hold, before its elements are ever enumerated.
 * The layout checks the sum. A never claim need not be selected, and so may never need space. A
 * field adds to the size of its struct. */
static bool check_size(struct promela_parser *p, const struct declaration *d,
                       const struct promela_variable *v) {
  const struct promela_size size = size_of_variable(v);
  if (d->where == PROMELA_DECL_FIELD) {
    d->structure->size.values += size.values;
    d->structure->size.bytes += size.bytes;
  }
  if (d->where == PROMELA_DECL_FIELD || size.values <= TS_MAX_BYTES ||
      (v->owner != NULL && v->owner->kind == PROMELA_NEVER))
    return true;
  promela_error(p, (struct promela_position){.span = v->span, .call = v->call},
                "the state vector would be longer than %u bytes: '%s' takes %.15g bytes",
                TS_MAX_BYTES, v->name, size.bytes);
  return false;
}

/* [: number | {[ constant ]}] [= value] after the name */
static bool parse_rest(struct promela_parser *p, const struct declaration *d,
                       struct promela_name *name, struct promela_position position) {
  struct promela_variable *variable = ARENA_NEW(p->arena, struct promela_variable);
  variable->name = name->text;
  variable->span = position.span;
  variable->call = position.call;
  variable->type = d->type;
  variable->visibility = d->visibility;
  variable->length = 1;
  variable->structure = d->structure;
  variable->owner = d->where == PROMELA_DECL_FIELD ? NULL : p->proctype;
  variable->is_parameter = d->where == PROMELA_DECL_PARAMETER;
  if (promela_is_predefined(name->text)) {
    promela_error(p, position, "'%s' is declared by the language", name->text);
    return false;
  }
  if (promela_at(p, PROMELA_T_LBRACKET) ? !parse_dimensions(p, d, variable)
                                        : !parse_width(p, variable))
    return false;
  if (promela_at(p, PROMELA_T_ASSIGN) && !parse_initial(p, d, variable))
    return false;
  if (d->visibility == PROMELA_HIDDEN &&
      (d->where == PROMELA_DECL_LOCAL || d->type.base == PROMELA_CHAN)) {
    promela_error(p, position, "only global variables other than channels can be hidden");
    return false;
  }
  if (d->where == PROMELA_DECL_PARAMETER && !check_parameter(p, variable))
    return false;
  if (!check_size(p, d, variable))
    return false;
  promela_warn_of_value(p, variable, variable->initial);
  for (uint32_t i = 0; i < variable->list.n; i++)
    promela_warn_of_value(p, variable, variable->list.at[i]);
  if (declare_name(p, d, name, variable))
    add_variable(p, d, variable);
  return true;
}

/* declarator: NAME [: number | {[ constant ]}] [= value]. After an error the name is bound to a
 * placeholder, so that its uses cause no further messages. */
static bool parse_declarator(struct promela_parser *p, const struct declaration *d) {
  struct promela_position position;
  const bool is_argument = p->token.replaces != NULL;
  struct promela_name *name = promela_new_name(p, "the name of a variable", &position);
  if (name == NULL)
    return false;
  if (is_argument && name->binding != NULL && !name->binding->is_placeholder)
    promela_warn_of_ambiguity(
        p, position.span,
        arena_printf(p->arena, "the inline declares another '%s', by its parameter",
                     name->text),
        (struct promela_namesakes){.meant = position.span,
                                   .other = name->binding->variable->span});
  const bool ok = parse_rest(p, d, name, position);
  if (!ok && d->where != PROMELA_DECL_FIELD && name->binding == NULL)
    promela_bind_placeholder(p, name);
  return ok;
}

/* visibility: hidden | show | local */
static enum promela_visibility parse_visibility(struct promela_parser *p) {
  if (promela_take(p, PROMELA_T_HIDDEN))
    return PROMELA_HIDDEN;
  if (promela_take(p, PROMELA_T_SHOW))
    return PROMELA_SHOW;
  return promela_take(p, PROMELA_T_LOCAL) ? PROMELA_LOCAL : PROMELA_PLAIN;
}

/* mtype [: NAME] [=] { names }, starting at the brace */
static bool parse_symbol_set(struct promela_parser *p, const struct declaration *d,
                             struct promela_position begin) {
  if (d->type.base != PROMELA_MTYPE) {
    promela_unexpected(p, "the name of a variable");
    return false;
  }
  if (d->where != PROMELA_DECL_GLOBAL) {
    promela_error(p, begin, "symbolic names must be declared outside of processes");
    return false;
  }
  promela_advance(p);
  struct promela_mtype *set =
      promela_mtype_named(p, d->type.mtype == NULL ? NULL : d->type.mtype->name);
  return promela_parse_symbols(p, set);
}

/* declaration: [visibility] type declarator {, declarator} | mtype [: NAME] [=] { names }
 *
 * `into`, unless NULL, collects the variables for a declaration statement. Among parameters, a
 * type after a comma ends the declaration, and the caller reports the missing semicolon.
 */
bool promela_parse_declaration(struct promela_parser *p, enum promela_decl_where where,
                               struct promela_struct *structure,
                               struct promela_variables *into) {
  struct declaration d = {.where = where, .structure = structure, .into = into};
  d.visibility = parse_visibility(p);
  const struct promela_position begin = p->token.position;
  const bool is_struct = promela_at_typedef_name(p);
  if (is_struct) {
    d.type.base = PROMELA_STRUCT;
    d.type.structure = promela_intern(p, p->token.text, p->token.length)->structure;
    if (d.type.structure == structure) {
      promela_error(p, begin, "typedef '%s' cannot contain itself", structure->name);
      return false;
    }
  } else if (promela_at_type(p)) {
    d.type = promela_basic_type(p->token.kind);
  } else {
    return promela_unexpected(p, "a type");
  }
  promela_advance(p);
  if (!is_struct && !promela_parse_subtype(p, &d.type))
    return false;
  if (d.type.base == PROMELA_MTYPE) {
    const bool assigned = promela_at(p, PROMELA_T_ASSIGN);
    if (assigned)
      promela_advance(p);
    if (assigned || promela_at(p, PROMELA_T_LBRACE)) {
      if (!promela_at(p, PROMELA_T_LBRACE))
        return promela_unexpected(p, "'{' and symbolic names");
      return parse_symbol_set(p, &d, begin);
    }
  }
  do {
    if (!parse_declarator(p, &d))
      return false;
  } while (promela_take(p, PROMELA_T_COMMA) &&
           !(where == PROMELA_DECL_PARAMETER && promela_at_declaration(p)));
  return true;
}

/* typedef: typedef NAME { declaration {; declaration} [;] }
 *
 * `in_sequence` lets a line end imply the semicolon between fields.
 */
void promela_parse_typedef(struct promela_parser *p) {
  struct promela_position position;
  promela_advance(p);
  struct promela_name *name = promela_new_name(p, "the name of a typedef", &position);
  if (name == NULL)
    return;
  struct promela_struct *structure = ARENA_NEW(p->arena, struct promela_struct);
  structure->name = name->text;
  structure->span = position.span;
  if (name->binding != NULL) {
    promela_error(p, position, "'%s' is already the name of a variable", name->text);
    return;
  }
  name->structure = structure;
  *ARENA_PUSH(p->arena, &p->model->structs) = structure;
  p->in_sequence = true;
  bool ok = promela_expect(p, PROMELA_T_LBRACE, "before the fields of the typedef");
  while (ok) {
    ok = promela_parse_declaration(p, PROMELA_DECL_FIELD, structure, NULL);
    if (!ok || !promela_take(p, PROMELA_T_SEMICOLON) || promela_at(p, PROMELA_T_RBRACE))
      break;
  }
  p->in_sequence = false;
  if (ok)
    promela_expect(p, PROMELA_T_RBRACE, "after the fields of the typedef");
}
