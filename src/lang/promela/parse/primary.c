/* primary.c - parses Promela's primary expressions: literals, names, built-in functions, run,
 * polls, remote references and parentheses. */
#include "lang/promela/parse/parser.h"

#include <errno.h>
#include <stdlib.h>

static const struct promela_type one_bit = {.base = PROMELA_BIT, .is_bool = true, .bits = 1};
static const struct promela_type one_byte = {.base = PROMELA_BYTE, .bits = 8};

/* number: digits */
static struct promela_expr *parse_number(struct promela_parser *p) {
  const struct promela_token token = p->token;
  const char *text = arena_text(p->arena, token.text, token.length);
  char *end;
  errno = 0;
  const long long value = strtoll(text, &end, 10);
  if (*end != '\0') {
    if (promela_error(p, token.position, "this is not a number"))
      promela_hint(p,
                   "numbers are written with decimal digits; a name does not begin with one");
    return NULL;
  }
  const bool is_huge = errno != 0 || value > UINT32_MAX;
  const bool fits = value <= INT32_MAX + (token.text == p->negated ? 1LL : 0);
  const int32_t kept = (int32_t)(uint32_t)(uint64_t)value;
  promela_advance(p);
  if (is_huge)
    diag_add(p->diag, diag_refusal(p->model->is_tolerant), token.position.span,
             "this number does not fit in 32 bits");
  else if (!fits)
    diag_warning(p->diag, token.position.span, "%lld does not fit in int: it becomes %d", value,
                 (int)kept);
  if (!fits && p->model->misfit.source == NULL)
    p->model->misfit = token.position.span;
  return promela_number(p, kept, token.position);
}

/* character: 'c' | '\n' and the like. `escapes` holds pairs of a letter and the character that
 * it stands for. */
static struct promela_expr *parse_character(struct promela_parser *p) {
  const struct promela_token token = p->token;
  const bool is_escape = token.length > 1 && token.text[1] == '\\';
  if (token.length != 3u + (is_escape ? 1 : 0)) {
    promela_error(p, token.position, "expected one character between quotes");
    return NULL;
  }
  char c = token.text[1 + (is_escape ? 1 : 0)];
  static const char escapes[] = "n\nr\rt\tf\f";
  for (size_t i = 0; is_escape && i + 1 < sizeof escapes; i += 2)
    if (escapes[i] == token.text[2]) {
      c = escapes[i + 1];
      break;
    }
  promela_advance(p);
  return promela_number(p, (unsigned char)c, token.position);
}

/* keyword ( expr ), or keyword ( lvalue ) if the argument is a channel */
static struct promela_expr *parse_function(struct promela_parser *p,
                                           enum promela_expr_kind kind, bool of_channel) {
  const struct promela_position begin = p->token.position;
  const char *word = promela_token_name(p->token.kind);
  promela_advance(p);
  if (!promela_expect(p, PROMELA_T_LPAREN, arena_printf(p->arena, "after '%s'", word)))
    return NULL;
  struct promela_expr *a = of_channel ? promela_parse_lvalue(p, false) : promela_parse_expr(p);
  if (a == NULL || !promela_expect(p, PROMELA_T_RPAREN,
                                   arena_printf(p->arena, "after the argument of '%s'", word)))
    return NULL;
  struct promela_expr *e = promela_new_expr(p, kind, begin);
  e->a = a;
  e->height = a->height + 1;
  if (of_channel && kind != PROMELA_LEN)
    e->type = one_bit;
  return e;
}

struct promela_expr *promela_parse_priority(struct promela_parser *p) {
  p->model->uses_priority = true;
  promela_note_use(p, &p->model->priority_use);
  if (!promela_at(p, PROMELA_T_NUMBER)) {
    promela_unexpected(p, "a number after 'priority'");
    return NULL;
  }
  struct promela_expr *e = parse_number(p);
  if (e == NULL || (e->value >= 1 && e->value <= 255))
    return e;
  promela_error(p, promela_position_of(e), "a priority is a number from 1 to 255, not %d",
                e->value);
  return NULL;
}

/* run: run NAME ( [expr {, expr}] ) [priority number]. The proctype may be declared later, so
 * the name is left as a fixup for resolve.c. */
static struct promela_expr *parse_run(struct promela_parser *p) {
  const struct promela_position begin = p->token.position;
  promela_advance(p);
  const struct promela_position position = p->token.position;
  if (!promela_at(p, PROMELA_T_NAME)) {
    promela_unexpected(p, "the name of a proctype after 'run'");
    return NULL;
  }
  struct promela_name *name = promela_intern(p, p->token.text, p->token.length);
  promela_advance(p);
  if (p->proctype == NULL) {
    promela_error(p, begin, "'run' can only be used inside of a process");
    return NULL;
  }
  if (!promela_expect(p, PROMELA_T_LPAREN, "before the arguments of 'run'"))
    return NULL;
  struct promela_exprs arguments = {0};
  const bool outer = p->allow_struct;
  p->allow_struct = true;
  const bool ok = promela_at(p, PROMELA_T_RPAREN) || promela_parse_exprs(p, &arguments);
  p->allow_struct = outer;
  if (!ok || !promela_expect(p, PROMELA_T_RPAREN, "after the arguments of 'run'"))
    return NULL;
  struct promela_expr *priority = NULL;
  if (promela_take(p, PROMELA_T_PRIORITY)) {
    priority = promela_parse_priority(p);
    if (priority == NULL)
      return NULL;
  }
  struct promela_expr *e = promela_new_expr(p, PROMELA_RUN, begin);
  e->arguments = arguments;
  e->priority = priority;
  e->type = one_byte;
  for (uint32_t i = 0; i < arguments.n; i++)
    if (arguments.at[i]->height >= e->height)
      e->height = arguments.at[i]->height + 1;
  *ARENA_PUSH(p->arena, &p->fixups) = (struct promela_fixup){e, name, position, NULL};
  return e;
}

/* remote: NAME [ [ expr ] ] @ label | NAME [ [ expr ] ] : variable [ [ expr ] ] */
static struct promela_expr *parse_remote(struct promela_parser *p, struct promela_name *name) {
  const struct promela_position begin = p->token.position;
  promela_advance(p);
  struct promela_expr *pid = NULL;
  if (promela_take(p, PROMELA_T_LBRACKET)) {
    pid = promela_parse_expr(p);
    if (pid == NULL || !promela_expect(p, PROMELA_T_RBRACKET, "after the process number"))
      return NULL;
  }
  const bool is_label = promela_at(p, PROMELA_T_AT);
  if (!is_label && !promela_at(p, PROMELA_T_COLON)) {
    const bool is_call = promela_at(p, PROMELA_T_LPAREN) && !p->panic;
    promela_unexpected(p, "'@' and a label or ':' and a variable of the process");
    if (is_call)
      promela_hint(p, "a process is started by run");
    return NULL;
  }
  promela_advance(p);
  const struct promela_position position = p->token.position;
  if (!promela_at(p, PROMELA_T_NAME)) {
    promela_unexpected(p, is_label ? "the name of a label" : "the name of a variable");
    return NULL;
  }
  struct promela_name *field = promela_intern(p, p->token.text, p->token.length);
  const struct promela_parameter *replaces = p->token.replaces;
  promela_advance(p);
  struct promela_expr *inner = promela_new_expr(p, PROMELA_VARIABLE, position);
  if (!is_label && !promela_parse_indices(p, inner))
    return NULL;
  struct promela_expr *e =
      promela_new_expr(p, is_label ? PROMELA_REMOTE_LABEL : PROMELA_REMOTE_VAR, begin);
  e->proctype = name->proctype;
  e->text = inner->text = field->text;
  e->a = pid;
  e->b = is_label ? NULL : inner;
  e->height = 1 + (pid != NULL && pid->height > inner->height ? pid->height : inner->height);
  if (is_label)
    e->type = one_bit;
  *ARENA_PUSH(p->arena, &p->fixups) = (struct promela_fixup){e, field, position, replaces};
  return e;
}

/* True in the definition of a `let`, at the name of a proctype that is declared further down.
 */
static bool at_later_proctype(const struct promela_parser *p, const struct promela_name *name) {
  if (p->let == NULL || p->let->is_checked || name->binding != NULL)
    return false;
  for (const struct promela_token *t = p->text.at + 1; t < p->text.at + p->text.n; t++)
    if (promela_token_is(t, name->text) &&
        (promela_token_is(t - 1, "proctype") || promela_token_is(t - 1, "D_proctype")))
      return true;
  return false;
}

/* Checks only the syntax of a reference to such a proctype. Each call reads it again. */
static struct promela_expr *skip_remote(struct promela_parser *p, struct promela_name *name) {
  const struct promela_position begin = p->token.position;
  const struct promela_expr *e = parse_remote(p, name);
  if (e == NULL)
    return NULL;
  p->fixups.n--;
  return promela_unknown(p, begin, name->text);
}

/* poll: ?[ arguments ] | ??[ arguments ], after the channel. */
static struct promela_expr *parse_poll(struct promela_parser *p, struct promela_expr *channel) {
  struct promela_expr *e = promela_new_expr(p, PROMELA_POLL, promela_position_of(channel));
  e->a = channel;
  e->random = promela_at(p, PROMELA_T_RANDOM_RECEIVE);
  e->type = one_bit;
  e->height = channel->height + 1;
  promela_advance(p);
  promela_advance(p);
  if (!p->grammar->receive(p, &e->arguments) ||
      !promela_expect(p, PROMELA_T_RBRACKET, "after what is polled for"))
    return NULL;
  e->span = promela_span_from(p, promela_position_of(channel));
  for (uint32_t i = 0; i < e->arguments.n; i++)
    if (e->arguments.at[i]->height >= e->height)
      e->height = e->arguments.at[i]->height + 1;
  return e;
}

static bool ends_operand(const struct promela_parser *p) {
  return promela_at(p, PROMELA_T_COMMA) || promela_at(p, PROMELA_T_RPAREN);
}

/* A variable that begins an argument of `unchanged`. If it is all of that, it need not be a
 * scalar. */
static struct promela_expr *parse_part(struct promela_parser *p) {
  const bool outer = p->allows_row;
  p->allows_row = true;
  struct promela_expr *e = promela_parse_lvalue(p, true);
  p->allows_row = outer;
  if (e == NULL || (e->kind != PROMELA_VARIABLE && e->kind != PROMELA_FIELD))
    return e;
  e->is_part = ends_operand(p);
  if (e->is_part || (e->type.base != PROMELA_STRUCT &&
                     (e->a == NULL ? 0 : 1 + e->arguments.n) >= e->variable->n_dimensions))
    return e;
  promela_unexpected(p, "',' or ')' after a whole array or struct");
  return NULL;
}

static struct promela_expr *parse_remote_part(struct promela_parser *p,
                                              struct promela_name *name, bool is_operand) {
  struct promela_expr *e = parse_remote(p, name);
  if (e != NULL && e->kind == PROMELA_REMOTE_VAR)
    e->is_part = is_operand && ends_operand(p);
  return e;
}

/* An expression that begins with a name: a quantifier, `old`, `unchanged`, call of a `let`,
 * mtype constant, remote reference, variable or poll. */
static struct promela_expr *parse_name(struct promela_parser *p) {
  const struct promela_position position = p->token.position;
  struct promela_name *name = promela_intern(p, p->token.text, p->token.length);
  const bool is_operand = p->at_operand;
  enum ir_form_kind quantifier;
  p->at_operand = false;
  if (promela_at_step_word(p))
    return promela_parse_step_word(p);
  if (promela_at_quantifier(p, &quantifier))
    return promela_parse_quantifier(p, quantifier);
  const bool is_free = promela_find_bound(p) == NULL;
  if (is_free && name->let != NULL)
    return promela_parse_let_call(p, name->let);
  if (is_free && name->symbol != NULL) {
    promela_advance(p);
    struct promela_expr *e = promela_number(p, name->symbol->value, position);
    e->symbol = name->symbol;
    e->type =
        (struct promela_type){.base = PROMELA_MTYPE, .bits = 8, .mtype = name->symbol->mtype};
    return e;
  }
  if (is_free && name->proctype != NULL)
    return parse_remote_part(p, name, is_operand);
  if (is_free && at_later_proctype(p, name))
    return skip_remote(p, name);
  if (name->binding == NULL && promela_peek(p)->kind == PROMELA_T_AT) {
    promela_error(p, position, "there is no proctype '%s' so far", name->text);
    return NULL;
  }
  const uint32_t begin = p->n_consumed;
  struct promela_expr *e = is_operand ? parse_part(p) : promela_parse_lvalue(p, false);
  if (e == NULL)
    return NULL;
  const bool is_receive =
      promela_at(p, PROMELA_T_RECEIVE) || promela_at(p, PROMELA_T_RANDOM_RECEIVE);
  if (is_receive && promela_peek(p)->kind == PROMELA_T_LBRACKET)
    return parse_poll(p, e);
  if (is_receive && e->type.base == PROMELA_CHAN && p->n_silent == 0) {
    p->receive_begin = begin;
    p->receive_sign = p->n_consumed;
  }
  return e;
}

/* The value of a conditional expression for one outcome of its condition. In a recursive `let`,
 * one that is never chosen is not unrolled. */
static struct promela_expr *parse_choice(struct promela_parser *p,
                                         const struct promela_expr *condition, bool outcome) {
  return p->let != NULL && p->let->is_recursive && promela_is_always(p, condition, !outcome)
             ? promela_skip_operand(p, 1)
             : promela_parse_expr(p);
}

/* Parses `: expr )`, the rest of the conditional expression `(a -> b : expr)`. */
static struct promela_expr *parse_conditional(struct promela_parser *p,
                                              struct promela_position begin,
                                              struct promela_expr *a, struct promela_expr *b) {
  if (b == NULL || !promela_expect(p, PROMELA_T_COLON, "between the values of '->'"))
    return NULL;
  struct promela_expr *c = parse_choice(p, a, false);
  if (c == NULL || !promela_expect(p, PROMELA_T_RPAREN, "after the values of '->'"))
    return NULL;
  struct promela_expr *e = promela_new_expr(p, PROMELA_COND, begin);
  e->a = a;
  e->b = b;
  e->c = c;
  e->height = 1 + MAX_OF(b->height, c->height);
  if (a->height >= e->height)
    e->height = a->height + 1;
  if (b->type.base == c->type.base)
    e->type = b->type;
  return e;
}

/* Whether `e` is an implication without parentheses around it. They would be part of its span,
 * which would then begin before its left operand. */
static bool is_implication(const struct promela_expr *e) {
  return e->kind == PROMELA_IMPLIES && e->form == NULL && e->span.begin == e->a->span.begin;
}

/* ( condition ) | ( expr -> expr : expr ). In a formula, the part before ':' is first parsed as
 * an implication and then taken apart. */
static struct promela_expr *parse_parentheses(struct promela_parser *p) {
  const struct promela_position begin = p->token.position;
  const char *macro = p->token.macro;
  promela_advance(p);
  struct promela_expr *a = promela_parse_condition(p);
  if (a == NULL)
    return NULL;
  if (!p->in_formula && promela_take(p, PROMELA_T_ARROW))
    return parse_conditional(p, begin, a, parse_choice(p, a, true));
  if (is_implication(a) && !is_implication(a->a) && !is_implication(a->b) &&
      promela_at(p, PROMELA_T_COLON))
    return parse_conditional(p, begin, a->a, a->b);
  if (!promela_expect(p, PROMELA_T_RPAREN, "to close the parenthesis"))
    return NULL;
  a->span = promela_span_from(p, begin);
  a->parenthesised = true;
  if (macro != NULL && a->type.is_bool)
    a->macro = arena_printf(p->model->arena, "%s", macro);
  return a;
}

/* c_expr [ [ precondition ] ] { text }. Both parts are C, and are kept as text. */
static struct promela_expr *parse_c_expr(struct promela_parser *p) {
  const struct promela_position begin = p->token.position;
  const char *precondition = NULL;
  const char *text = promela_raw_block(p, &precondition);
  if (text == NULL)
    return NULL;
  struct promela_expr *e = promela_new_expr(p, PROMELA_C_EXPR, begin);
  e->text = text;
  e->precondition = precondition;
  p->model->uses_c_code = true;
  return e;
}

/* Consumes a keyword that is a truth value by itself, such as true or timeout. */
static struct promela_expr *parse_keyword(struct promela_parser *p, enum promela_expr_kind kind,
                                          int32_t value) {
  const struct promela_position begin = p->token.position;
  promela_advance(p);
  struct promela_expr *e = promela_new_expr(p, kind, begin);
  e->value = value;
  e->type = one_bit;
  return e;
}

struct promela_expr *promela_parse_primary(struct promela_parser *p) {
  switch (p->token.kind) {
  case PROMELA_T_NUMBER:
    return parse_number(p);
  case PROMELA_T_CHAR:
    return parse_character(p);
  case PROMELA_T_TRUE:
  case PROMELA_T_SKIP:
    return parse_keyword(p, PROMELA_CONST, 1);
  case PROMELA_T_FALSE:
    return parse_keyword(p, PROMELA_CONST, 0);
  case PROMELA_T_NAME:
    return parse_name(p);
  case PROMELA_T_LPAREN:
    return parse_parentheses(p);
  case PROMELA_T_RUN:
    return parse_run(p);
  case PROMELA_T_LEN:
    return parse_function(p, PROMELA_LEN, true);
  case PROMELA_T_EMPTY:
    return parse_function(p, PROMELA_EMPTY, true);
  case PROMELA_T_NEMPTY:
    return parse_function(p, PROMELA_NEMPTY, true);
  case PROMELA_T_FULL:
    return parse_function(p, PROMELA_FULL, true);
  case PROMELA_T_NFULL:
    return parse_function(p, PROMELA_NFULL, true);
  case PROMELA_T_ENABLED:
    promela_note_use(p, &p->model->status_use);
    return parse_function(p, PROMELA_ENABLED, false);
  case PROMELA_T_PC_VALUE:
    p->model->uses_pc_value = true;
    promela_note_use(p, &p->model->status_use);
    return parse_function(p, PROMELA_PC_VALUE, false);
  case PROMELA_T_GET_PRIORITY:
    p->model->uses_priority = true;
    promela_note_use(p, &p->model->priority_use);
    return parse_function(p, PROMELA_GET_PRIORITY, false);
  case PROMELA_T_TIMEOUT:
    return parse_keyword(p, PROMELA_TIMEOUT, 0);
  case PROMELA_T_NP:
    if (!promela_in_claim(p)) {
      promela_error(p, p->token.position,
                    "'np_' can only be used in a never claim or a formula");
      return NULL;
    }
    return parse_keyword(p, PROMELA_NP, 0);
  case PROMELA_T_C_EXPR:
    return parse_c_expr(p);
  default:
    promela_unexpected(p, "an expression");
    return NULL;
  }
}
