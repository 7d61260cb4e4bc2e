/* lvalue.c - parses Promela's variables, array elements, fields and predefined variables. */
#include "lang/promela/parse/parser.h"

static const struct promela_type one_byte = {.base = PROMELA_BYTE, .bits = 8};

/* Parses a predefined variable. Returns NULL if the name is not one, or after an error. */
static struct promela_expr *parse_predefined(struct promela_parser *p) {
  static const struct {
    const char *text;
    enum promela_expr_kind kind;
  } names[] = {{"_pid", PROMELA_PID_VALUE},
               {"_nr_pr", PROMELA_NR_PR},
               {"_last", PROMELA_LAST},
               {"_priority", PROMELA_PRIORITY},
               {"_", PROMELA_SCRATCH}};
  for (size_t i = 0; i < COUNT_OF(names); i++) {
    if (!promela_token_is(&p->token, names[i].text))
      continue;
    const struct promela_position begin = p->token.position;
    const bool is_per_process =
        names[i].kind == PROMELA_PID_VALUE || names[i].kind == PROMELA_PRIORITY;
    if (is_per_process && p->is_command_line) {
      promela_error(
          p, begin,
          "'%s' refers to the current process, and there is none here: write a number",
          names[i].text);
      return NULL;
    }
    /* In a claim, _pid is 0 and _priority is 1. */
    const bool is_constant = is_per_process && promela_in_claim(p);
    if (names[i].kind == PROMELA_LAST || names[i].kind == PROMELA_PRIORITY)
      promela_note_use(p, names[i].kind == PROMELA_LAST ? &p->model->last_use
                                                        : &p->model->priority_use);
    promela_advance(p);
    struct promela_expr *e =
        promela_new_expr(p, is_constant ? PROMELA_CONST : names[i].kind, begin);
    e->value = is_constant && names[i].kind == PROMELA_PRIORITY ? 1 : 0;
    e->text = is_constant ? names[i].text : NULL;
    e->type = one_byte;
    p->model->uses_last |= names[i].kind == PROMELA_LAST;
    p->model->uses_priority |= names[i].kind == PROMELA_PRIORITY;
    return e;
  }
  return NULL;
}

bool promela_parse_indices(struct promela_parser *p, struct promela_expr *e) {
  const bool outer = p->allow_struct;
  while (promela_take(p, PROMELA_T_LBRACKET)) {
    p->allow_struct = false;
    struct promela_expr *index = promela_parse_expr(p);
    p->allow_struct = outer;
    if (index == NULL || !promela_expect(p, PROMELA_T_RBRACKET, "after the index"))
      return false;
    *(e->a == NULL ? &e->a : ARENA_PUSH(p->tree, &e->arguments)) = index;
    e->height = MAX_OF(e->height, index->height + 1);
  }
  return true;
}

bool promela_check_indices(struct promela_parser *p, const struct promela_expr *e) {
  const uint32_t wanted = MAX_OF(e->variable->n_dimensions, 1), n = 1 + e->arguments.n;
  if (n != wanted)
    promela_error(p, promela_position_of(e), "'%s' has %u dimension%s, but %u %s given",
                  e->variable->name, wanted, wanted == 1 ? "" : "s", n,
                  n == 1 ? "index is" : "indices are");
  return n == wanted;
}

static bool refuse_index(struct promela_parser *p, const struct promela_expr *e) {
  const char *name = e->variable->name;
  if (promela_error(p, promela_position_of(e), "'%s' is not an array", name) &&
      e->variable->type.base == PROMELA_CHAN)
    promela_hint(
        p,
        "leave out the index, which selects no message: %s?[7] tests the first one, and "
        "%s?<x> copies it",
        name, name);
  return false;
}

/* Parses the indices after a variable. An array needs them unless `whole` is set. As in Spin, a
 * scalar may have the index 0, but on a channel that looks like its first message. */
static bool parse_index(struct promela_parser *p, struct promela_expr *e, bool whole) {
  struct promela_variable *variable = e->variable;
  if (promela_at(p, PROMELA_T_LBRACKET)) {
    int32_t value;
    if (!promela_parse_indices(p, e))
      return false;
    const bool takes_zero = variable->type.base != PROMELA_CHAN || p->model->is_tolerant;
    if (!variable->is_array &&
        !(takes_zero && promela_is_constant(p, e->a, &value) && value == 0))
      return refuse_index(p, e);
    const bool is_row = whole && p->allows_row && !promela_at(p, PROMELA_T_DOT) &&
                        1 + e->arguments.n < variable->n_dimensions;
    if (!is_row && !promela_check_indices(p, e))
      return false;
  } else if (variable->is_array && e->a == NULL && (!whole || promela_at(p, PROMELA_T_DOT))) {
    if (promela_error(p, promela_position_of(e), "the array '%s' needs an index here",
                      variable->name))
      promela_hint(p, "write '%s[0]' for its first element", variable->name);
    return false;
  }
  e->type = variable->type;
  return true;
}

/* As in Spin, an argument replaces its parameter after a dot too, even if that is the name of a
 * field. The current token names the field of `e`. */
static void warn_of_replaced_field(struct promela_parser *p, const struct promela_expr *e) {
  if (p->token.replaces == NULL)
    return;
  const struct span at = p->token.replaces->own;
  const struct promela_variable *written =
      promela_field_named(e->b->type.structure,
                          arena_text(p->arena, at.source->text + at.begin, at.end - at.begin));
  if (written != NULL && written != e->variable)
    promela_warn_of_ambiguity(
        p, at,
        arena_printf(p->arena, "'%s' is both a field and a parameter of this inline",
                     written->name),
        (struct promela_namesakes){.meant = e->variable->span, .other = written->span});
}

/* {[ expr ]} {. NAME {[ expr ]}} after the variable `e` */
static struct promela_expr *parse_path(struct promela_parser *p, struct promela_expr *e,
                                       struct promela_position begin, bool whole) {
  if (!parse_index(p, e, whole))
    return NULL;
  e->span = promela_span_from(p, begin);
  while (promela_take(p, PROMELA_T_DOT)) {
    const struct promela_position position = p->token.position;
    if (p->token.kind != PROMELA_T_NAME) {
      promela_unexpected(p, "the name of a field after '.'");
      return NULL;
    }
    const char *field = arena_text(p->arena, p->token.text, p->token.length);
    if (e->type.base != PROMELA_STRUCT) {
      if (promela_error(p, position, "'%s' is not a struct: it has no field '%s'",
                        e->variable->name, field) &&
          e->type.base == PROMELA_CHAN)
        promela_hint(p, "a message is sent by c!value, and received by c?variable");
      return NULL;
    }
    struct promela_expr *outer = e;
    e = promela_new_expr(p, PROMELA_FIELD, position);
    e->b = outer;
    e->height = outer->height + 1;
    e->variable = promela_field_named(outer->type.structure, field);
    if (e->variable == NULL) {
      promela_error(p, position, "typedef '%s' has no field '%s'", outer->type.structure->name,
                    field);
      return NULL;
    }
    warn_of_replaced_field(p, e);
    promela_advance(p);
    if (!parse_index(p, e, whole))
      return NULL;
    e->span = promela_span_from(p, begin);
  }
  return e;
}

static struct promela_expr *parse_variable(struct promela_parser *p, bool whole) {
  const struct promela_position begin = p->token.position;
  struct promela_variable *variable =
      promela_find_variable(p, promela_intern(p, p->token.text, p->token.length), begin);
  if (variable == NULL || p->panic)
    return NULL;
  promela_warn_of_namesakes(p, variable);
  promela_advance(p);
  struct promela_expr *e = promela_new_expr(p, PROMELA_VARIABLE, begin);
  e->variable = variable;
  return parse_path(p, e, begin, whole);
}

struct promela_expr *promela_unknown(struct promela_parser *p, struct promela_position position,
                                     const char *name) {
  struct promela_expr *e = promela_new_expr(p, PROMELA_VARIABLE, position);
  e->variable = ARENA_NEW(p->tree, struct promela_variable);
  *e->variable =
      (struct promela_variable){.name = name, .span = e->span, .type = e->type, .length = 1};
  return e;
}

/* Consumes a bound name, and returns what it stands for. */
static struct promela_expr *take_bound(struct promela_parser *p, struct promela_bound *bound) {
  const struct promela_position position = p->token.position;
  struct promela_expr *e;
  promela_advance(p);
  p->n_bound_uses++;
  bound->is_wanted = true;
  if (!bound->has_value) {
    e = promela_unknown(p, position, bound->name->text);
  } else if (bound->argument != NULL) {
    e = promela_copy_expr(p, bound->argument);
    e->span = position.span;
    e->parenthesised = true;
    p->n_read += bound->n_tokens;
  } else {
    e = promela_new_expr(p, PROMELA_CONST, position);
    e->value = bound->number;
  }
  e->is_bound = e->is_unrolled = true;
  return e;
}

/* The parameter of a `let` may stand for a variable, and so for any path in a dry pass. */
static struct promela_expr *parse_bound(struct promela_parser *p, struct promela_bound *bound,
                                        bool whole) {
  const struct promela_position begin = p->token.position;
  struct promela_expr *e = take_bound(p, bound);
  while (bound->is_parameter && !bound->has_value &&
         (promela_at(p, PROMELA_T_LBRACKET) || promela_at(p, PROMELA_T_DOT)))
    if (promela_take(p, PROMELA_T_DOT) ? !promela_expect(p, PROMELA_T_NAME, "of a field")
                                       : !promela_parse_indices(p, e))
      return NULL;
  if (!bound->has_value || (e->kind != PROMELA_VARIABLE && e->kind != PROMELA_FIELD))
    return e;
  if (e->a != NULL && promela_at(p, PROMELA_T_LBRACKET)) {
    promela_error(p, begin, "'%s' is not an array", bound->name->text);
    return NULL;
  }
  return parse_path(p, e, begin, whole);
}

struct promela_expr *promela_parse_lvalue(struct promela_parser *p, bool whole) {
  if (p->token.kind != PROMELA_T_NAME) {
    promela_unexpected(p, "a variable");
    return NULL;
  }
  struct promela_expr *e = parse_predefined(p);
  if (e != NULL)
    return e;
  struct promela_bound *bound = promela_find_bound(p);
  e = bound != NULL ? parse_bound(p, bound, whole) : parse_variable(p, whole);
  if (e != NULL && e->type.base == PROMELA_STRUCT && !whole && !p->allow_struct) {
    promela_error(p, promela_position_of(e), "a whole struct cannot be used here");
    return NULL;
  }
  return e;
}
