/* suspect.c - reports Promela that is valid, but probably not what its author meant.
 *
 * A local that hides a global leaves the global, which properties read, unchanged. An mtype
 * name is only a number, so it is accepted wherever a number is, and equals the names of other
 * subtypes that have the same one. A comparison with a constant result makes a property hold
 * whatever the model does. Such text is refused, unless public models have it on purpose. Each
 * declaration or comparison gets at most one message, also if it is in an inline that is called
 * several times.
 */
#include "lang/comparisons.h"
#include "lang/promela/parse/parser.h"

#include <string.h>

/* In place of the number of a field. */
#define COMPARISON (UINT32_MAX - 1)

/* True the first time that it is called for a declaration, or for one field of a channel,
 * unless these checks are turned off. */
static bool is_new(struct promela_parser *p, struct span declaration, uint32_t field) {
  struct promela_model *model = p->model;
  if (model->no_suspects)
    return false;
  for (uint32_t i = 0; i < model->suspects.n; i++) {
    const struct promela_suspect *s = &model->suspects.at[i];
    if (s->span.source == declaration.source && s->span.begin == declaration.begin &&
        s->field == field)
      return false;
  }
  *ARENA_PUSH(model->arena, &model->suspects) = (struct promela_suspect){declaration, field};
  return true;
}

/* ---- loops ---- */

static bool are_names_reversed(const struct promela_expr *first,
                               const struct promela_expr *last) {
  return first->kind == PROMELA_CONST && last->kind == PROMELA_CONST && first->symbol != NULL &&
         last->symbol != NULL && first->value > last->value;
}

void promela_hint_at_names_range(struct promela_parser *p, const struct promela_expr *first,
                                 const struct promela_expr *last) {
  if (are_names_reversed(first, last))
    diag_hint(p->diag, "the names of an mtype are numbered backwards: write %s .. %s",
              last->symbol->name, first->symbol->name);
}

bool promela_check_names_range(struct promela_parser *p, const struct promela_expr *first,
                               const struct promela_expr *last) {
  if (!are_names_reversed(first, last))
    return true;
  if (!is_new(p, first->span, UINT32_MAX))
    return false;
  diag_add(p->diag, diag_refusal(p->model->is_tolerant), first->span,
           "this range has no values: '%s' is %d, and '%s' is %d", first->symbol->name,
           first->value, last->symbol->name, last->value);
  promela_hint_at_names_range(p, first, last);
  return false;
}

/* In an inline, a range such as 0 .. n - 1 is meant to be empty in some calls. */
void promela_warn_of_empty_range(struct promela_parser *p, const struct promela_stmt *stmt) {
  int32_t first, last;
  if (stmt->kind != PROMELA_FOR || !promela_fold(stmt->a, &first) ||
      !promela_fold(stmt->b, &last) || first <= last ||
      !promela_check_names_range(p, stmt->a, stmt->b) ||
      (first - 1 == last && (stmt->has_arguments || stmt->values != NULL)) ||
      !is_new(p, stmt->span, UINT32_MAX))
    return;
  diag_warning(p->diag, stmt->span, "this loop never runs: the range from %d to %d is empty",
               first, last);
  diag_hint(p->diag, "'for' only counts up; to count down, write a 'do' loop");
}

/* ---- hidden globals ---- */

/* A parameter, or a variable of a block or inline, may well have the name on purpose. */
void promela_warn_of_hiding(struct promela_parser *p, const struct promela_variable *local,
                            const struct promela_variable *outer) {
  const bool has_own_scope = local->depth != 1 || local->call != NULL;
  if (local->owner == NULL || outer->owner != NULL || !is_new(p, local->span, UINT32_MAX))
    return;
  diag_add(p->diag, diag_refusal(p->model->is_tolerant || has_own_scope), local->span,
           "the %s '%s' hides the global variable of that name",
           local->is_parameter ? "parameter" : "local variable", local->name);
  diag_hint(p->diag, "%s",
            local->is_parameter ? "rename one of them"
                                : "to use the global, remove this declaration; otherwise "
                                  "rename one of them");
  diag_add(p->diag, DIAG_NOTE, outer->span, "the global is declared here");
}

void promela_warn_of_namesakes(struct promela_parser *p,
                               const struct promela_variable *global) {
  const bool in_claim = p->proctype != NULL && p->proctype->kind == PROMELA_NEVER;
  if (global->owner != NULL || !(in_claim || p->in_formula || p->is_command_line))
    return;
  for (uint32_t i = 0; i < p->model->proctypes.n; i++) {
    const struct promela_variables *locals = &p->model->proctypes.at[i]->variables;
    for (uint32_t k = 0; k < locals->n; k++)
      if (strcmp(locals->at[k]->name, global->name) == 0)
        promela_warn_of_hiding(p, locals->at[k], global);
  }
}

/* ---- comparisons ---- */

/* The variable or field that an expression reads, or NULL. */
static const struct promela_variable *variable_of(const struct promela_expr *e) {
  return e->kind == PROMELA_VARIABLE || e->kind == PROMELA_FIELD ? e->variable : NULL;
}

static bool differs_by_copy(const struct promela_expr *e) {
  return e != NULL &&
         (e->is_bound || e->shared != NULL || differs_by_copy(e->a) || differs_by_copy(e->b));
}

static bool is_in_property(const struct promela_parser *p) {
  return p->in_assertion || p->in_formula || p->is_command_line ||
         (p->proctype != NULL && p->proctype->kind == PROMELA_NEVER);
}

/* Outside properties, a guard such as `i >= 0` is usually just redundant, and only a test for a
 * value that cannot occur is reported. */
void promela_warn_of_constant(struct promela_parser *p, const struct promela_expr *e) {
  struct comparison c = {.span = e->span, .op = promela_operator(e)};
  if (e->is_joint)
    return;
  if (promela_is_chain(e))
    is_new(p, e->a->span, COMPARISON); /* its first link needs no message of its own */
  c.is_constant_first = promela_fold(e->a, &c.constant);
  if (!c.is_constant_first && e->a->kind != PROMELA_C_EXPR &&
      comparison_is_reflexive(e->a->span, e->b->span) && is_new(p, e->span, COMPARISON))
    comparison_warn_reflexive(p->diag, e->span, c.op);
  const struct promela_expr *other = c.is_constant_first ? e->b : e->a;
  const struct promela_expr *number = c.is_constant_first ? e->a : e->b;
  const struct promela_variable *v =
      variable_of(other->kind == PROMELA_REMOTE_VAR && other->b != NULL ? other->b : other);
  if (v == NULL || number->symbol != NULL || differs_by_copy(number) || other->is_bound ||
      !promela_fold(number, &c.constant) || (ir_is_order(c.op) && !is_in_property(p)))
    return;
  c.variable = v->name;
  c.bits = v->type.bits;
  c.is_signed = v->type.is_signed;
  if (comparison_is_constant(&c) && is_new(p, e->span, COMPARISON))
    comparison_warn_constant(p->diag, &c);
}

/* ---- mtype names ---- */

static const char *set_name(struct promela_parser *p, const struct promela_mtype *set) {
  return set == NULL || set->name == NULL ? "mtype"
                                          : arena_printf(p->arena, "mtype:%s", set->name);
}

static const char *type_name(struct promela_parser *p, const struct promela_type *type) {
  static const char *const name[] = {[PROMELA_BIT] = "bit",   [PROMELA_BYTE] = "byte",
                                     [PROMELA_PID] = "pid",   [PROMELA_SHORT] = "short",
                                     [PROMELA_INT] = "int",   [PROMELA_UNSIGNED] = "unsigned",
                                     [PROMELA_CHAN] = "chan", [PROMELA_STRUCT] = "a struct"};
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

/* True if `e` is an mtype name that is not a value of the type. */
static bool is_misplaced(const struct promela_expr *e, const struct promela_type *type) {
  return e->kind == PROMELA_CONST && e->symbol != NULL && !belongs_to(e->symbol, type);
}

/* Many models keep mtype names in such types on purpose. */
static bool is_number(const struct promela_type *type) {
  return type->base == PROMELA_BYTE || type->base == PROMELA_SHORT ||
         type->base == PROMELA_INT || type->base == PROMELA_UNSIGNED;
}

static void report_name(struct promela_parser *p, enum diag_severity severity,
                        const struct promela_expr *e, const char *target,
                        const struct promela_type *type) {
  diag_add(p->diag, severity, e->span, "'%s' is a name of %s, but %s is declared as %s",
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
  if (!is_misplaced(value, &target->type) || is_number(&target->type) ||
      !is_new(p, target->span, 0))
    return;
  report_name(p, diag_refusal(p->model->is_tolerant), value,
              arena_printf(p->arena, "'%s'", target->name), &target->type);
  diag_hint(p->diag, "here it is just the number %d", (int)value->symbol->value);
  diag_add(p->diag, DIAG_NOTE, target->span, "declared here");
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

static const struct promela_expr *without_eval(const struct promela_expr *e) {
  return e->kind == PROMELA_EVAL ? e->a : e;
}

/* True if the message has an mtype name, or a variable of an mtype, as its scalar number n. */
static bool has_mtype_at(const struct promela_exprs *values, uint64_t n) {
  uint32_t i = 0;
  for (; i < values->n && n >= promela_count_scalars(&values->at[i]->type); i++)
    n -= promela_count_scalars(&values->at[i]->type);
  const struct promela_expr *e = i < values->n ? without_eval(values->at[i]) : NULL;
  return e != NULL && (e->symbol != NULL || e->type.base == PROMELA_MTYPE);
}

/* Suggests a field that has the type of the name, and holds something else. */
static void hint_at_order(struct promela_parser *p, const struct promela_channel *channel,
                          const struct promela_exprs *values,
                          const struct promela_symbol *name) {
  uint64_t n = 0;
  for (uint32_t k = 0; k < channel->fields.n; k++) {
    if (belongs_to(name, &channel->fields.at[k]) && !has_mtype_at(values, n)) {
      diag_hint(p->diag, "field %u has this type: are the fields in the right order?", k + 1);
      return;
    }
    n += promela_count_scalars(&channel->fields.at[k]);
  }
}

/* A channel without any field of an mtype carries the names in its other fields on purpose, if
 * they fit there. */
static bool is_untyped(const struct promela_channel *channel, const struct promela_type *type) {
  for (uint32_t k = 0; k < channel->fields.n; k++)
    if (channel->fields.at[k].base == PROMELA_MTYPE)
      return false;
  return type->base != PROMELA_BIT;
}

/* Checks `value`, which is scalar number n of the message. */
static void warn_of_field(struct promela_parser *p, const struct promela_variable *chan,
                          const struct promela_exprs *values, uint64_t n,
                          const struct promela_expr *value) {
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
  if (!is_misplaced(value, type) || is_untyped(channel, type) || !is_new(p, channel->span, i))
    return;
  report_name(p, DIAG_WARNING, value,
              arena_printf(p->arena, "field %u of '%s'", i + 1, chan->name), type);
  hint_at_order(p, channel, values, value->symbol);
  diag_add(p->diag, DIAG_NOTE, channel->span, "declared here");
}

void promela_warn_of_message(struct promela_parser *p, const struct promela_expr *channel,
                             const struct promela_exprs *values) {
  const struct promela_variable *chan = variable_of(channel);
  uint64_t n = 0;
  for (uint32_t i = 0; chan != NULL && chan->channel != NULL && i < values->n; i++) {
    const struct promela_expr *e = values->at[i];
    const struct promela_expr *value = without_eval(e);
    if (value->symbol != NULL)
      warn_of_field(p, chan, values, n, value);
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
