/* suspect.c - warnings about Promela that is valid, but probably not what its author meant.
 *
 * A local that hides a global leaves the global, which properties read, unchanged. An mtype
 * name is only a number, so it is accepted wherever a number is, and equals the names of other
 * subtypes that have the same one. Each declaration gets at most one warning, also if it is in
 * an inline that is called several times.
 */
#include "lang/promela/parse/parser.h"

/* True the first time that it is called for a declaration, or for one field of a channel. */
static bool is_new(struct promela_parser *p, struct span declaration, uint32_t field) {
  for (uint32_t i = 0; i < p->suspects.n; i++) {
    const struct promela_suspect *s = &p->suspects.at[i];
    if (s->span.source == declaration.source && s->span.begin == declaration.begin &&
        s->field == field)
      return false;
  }
  *ARENA_PUSH(p->arena, &p->suspects) = (struct promela_suspect){declaration, field};
  return true;
}

/* ---- hidden globals ---- */

void promela_warn_of_hiding(struct promela_parser *p, const struct promela_variable *local,
                            const struct promela_variable *outer) {
  if (local->owner == NULL || outer->owner != NULL || !is_new(p, local->span, UINT32_MAX))
    return;
  diag_warning(p->diag, local->span, "the %s '%s' hides the global variable of that name",
               local->is_parameter ? "parameter" : "local variable", local->name);
  diag_hint(p->diag, "%s",
            local->is_parameter ? "rename one of them"
                                : "to use the global, remove this declaration; otherwise "
                                  "rename one of them");
  diag_add(p->diag, DIAG_NOTE, outer->span, "the global is declared here");
}

/* ---- mtype names ---- */

static const char *set_name(struct promela_parser *p, const struct promela_mtype *set) {
  return set == NULL || set->name == NULL ? "mtype"
                                          : arena_printf(p->arena, "mtype:%s", set->name);
}

static const char *type_name(struct promela_parser *p, const struct promela_type *type) {
  static const char *const name[] = {
      [PROMELA_BIT] = "bit",     [PROMELA_BYTE] = "byte",      [PROMELA_PID] = "pid",
      [PROMELA_SHORT] = "short", [PROMELA_INT] = "int",        [PROMELA_UNSIGNED] = "unsigned",
      [PROMELA_CHAN] = "chan",   [PROMELA_STRUCT] = "a struct"};
  return type->base == PROMELA_MTYPE ? set_name(p, type->mtype)
         : type->is_bool             ? "bool"
                                     : name[type->base];
}

static bool is_plain(const struct promela_mtype *set) {
  return set == NULL || set->name == NULL;
}

static bool belongs_to(const struct promela_symbol *symbol, const struct promela_type *type) {
  return type->base == PROMELA_MTYPE &&
         (type->mtype == symbol->mtype || (is_plain(type->mtype) && is_plain(symbol->mtype)));
}

/* True if anywhere in the text `mtype` is the type of something, and does not just begin a list
 * of names. */
static bool uses_mtype(struct promela_parser *p) {
  const struct promela_token *t = p->text.at;
  for (uint32_t i = 0; !p->suspects.has_scanned && i + 3 < p->text.n; i++) {
    if (t[i].kind != PROMELA_T_NAME ||
        promela_keyword(t[i].text, t[i].length) != PROMELA_T_TYPE_MTYPE)
      continue;
    const enum promela_token_kind next = t[i + (t[i + 1].kind == PROMELA_T_COLON ? 3 : 1)].kind;
    p->suspects.uses_mtype |= next != PROMELA_T_ASSIGN && next != PROMELA_T_LBRACE;
  }
  p->suspects.has_scanned = true;
  return p->suspects.uses_mtype;
}

/* True if `e` is an mtype name that is not a value of the type. A model that never uses mtype
 * as a type keeps its names in plain numbers on purpose. */
static bool is_misplaced(struct promela_parser *p, const struct promela_expr *e,
                         const struct promela_type *type) {
  if (e->kind != PROMELA_CONST || e->symbol == NULL || belongs_to(e->symbol, type))
    return false;
  const bool is_number = type->base == PROMELA_BYTE || type->base == PROMELA_SHORT ||
                         type->base == PROMELA_INT || type->base == PROMELA_UNSIGNED;
  return !is_number || uses_mtype(p);
}

static void warn_of_name(struct promela_parser *p, const struct promela_expr *e,
                         const char *target, const struct promela_type *type) {
  diag_warning(p->diag, e->span, "'%s' is a name of %s, but %s is declared as %s",
               e->symbol->name, set_name(p, e->symbol->mtype), target, type_name(p, type));
}

void promela_warn_of_value(struct promela_parser *p, const struct promela_variable *target,
                           const struct promela_expr *value) {
  if (target == NULL || value == NULL)
    return;
  if (value->kind == PROMELA_COND) {
    promela_warn_of_value(p, target, value->b);
    promela_warn_of_value(p, target, value->c);
  }
  if (!is_misplaced(p, value, &target->type) || !is_new(p, target->span, 0))
    return;
  warn_of_name(p, value, arena_printf(p->arena, "'%s'", target->name), &target->type);
  diag_hint(p->diag, "here it is just the number %d", (int)value->symbol->value);
  diag_add(p->diag, DIAG_NOTE, target->span, "declared here");
}

/* The variable or field that an expression reads, or NULL. */
static const struct promela_variable *variable_of(const struct promela_expr *e) {
  return e->kind == PROMELA_VARIABLE || e->kind == PROMELA_FIELD ? e->variable : NULL;
}

void promela_warn_of_comparison(struct promela_parser *p, const struct promela_expr *e) {
  promela_warn_of_value(p, variable_of(e->a), e->b);
  promela_warn_of_value(p, variable_of(e->b), e->a);
}

/* The field of a struct that holds its scalar number n, with structs and arrays flattened. */
static const struct promela_variable *scalar_in(const struct promela_struct *structure,
                                                uint64_t n) {
  for (uint32_t i = 0; i < structure->fields.n; i++) {
    const struct promela_variable *field = structure->fields.at[i];
    const uint64_t each = promela_count_scalars(&field->type);
    if (n < each * field->length)
      return field->type.base == PROMELA_STRUCT ? scalar_in(field->type.structure, n % each)
                                                : field;
    n -= each * field->length;
  }
  return NULL;
}

/* Checks the value for scalar number n of a message. */
static void warn_of_field(struct promela_parser *p, const struct promela_variable *chan,
                          uint64_t n, const struct promela_expr *value) {
  const struct promela_channel *channel = chan->channel;
  uint32_t i = 0;
  for (; i < channel->fields.n && n >= promela_count_scalars(&channel->fields.at[i]); i++)
    n -= promela_count_scalars(&channel->fields.at[i]);
  if (i == channel->fields.n)
    return;
  const struct promela_type *type = &channel->fields.at[i];
  if (type->base == PROMELA_STRUCT) {
    promela_warn_of_value(p, scalar_in(type->structure, n), value);
    return;
  }
  if (!is_misplaced(p, value, type) || !is_new(p, channel->span, i))
    return;
  warn_of_name(p, value, arena_printf(p->arena, "field %u of '%s'", i + 1, chan->name), type);
  for (uint32_t k = 0; k < channel->fields.n; k++)
    if (belongs_to(value->symbol, &channel->fields.at[k])) {
      diag_hint(p->diag, "field %u has this type: are the fields in the right order?", k + 1);
      break;
    }
  diag_add(p->diag, DIAG_NOTE, channel->span, "declared here");
}

void promela_warn_of_message(struct promela_parser *p, const struct promela_expr *channel,
                             const struct promela_exprs *values) {
  const struct promela_variable *chan = variable_of(channel);
  uint64_t n = 0;
  for (uint32_t i = 0; chan != NULL && chan->channel != NULL && i < values->n; i++) {
    const struct promela_expr *e = values->at[i];
    const struct promela_expr *value = e->kind == PROMELA_EVAL ? e->a : e;
    if (value->symbol != NULL)
      warn_of_field(p, chan, n, value);
    n += promela_count_scalars(&e->type);
  }
}

/* Arguments and parameters correspond one to one up to the first struct. */
void promela_warn_of_arguments(struct promela_parser *p, const struct promela_expr *run) {
  const struct promela_proctype *proctype = run->proctype;
  for (uint32_t i = 0; i < run->arguments.n && i < proctype->n_parameters; i++) {
    const struct promela_variable *parameter = proctype->variables.at[i];
    if (parameter->type.structure != run->arguments.at[i]->type.structure)
      return;
    promela_warn_of_value(p, parameter, run->arguments.at[i]);
  }
}
