/* simple.c - parses Promela's simple statements and calls of inlines.
 *
 *   simple  lvalue = condition | lvalue = inline ( … ) | lvalue ++ | lvalue --
 *         | lvalue ! … | lvalue ? … (message.c) | condition | else | break | goto NAME
 *         | assert condition | printf ( string {, expr} ) | printm ( expr )
 *         | set_priority ( expr , expr ) | c_code { … } | return condition
 */
#include "lang/promela/parse/parser.h"

#include <string.h>

/* Records the goto with its enclosing blocks, innermost first. resolve.c finds the label at the
 * end of the proctype. */
static bool parse_goto(struct promela_parser *p, struct promela_stmt *stmt) {
  stmt->kind = PROMELA_GOTO;
  promela_advance(p);
  const struct promela_position position = p->token.position;
  if (!promela_at(p, PROMELA_T_NAME))
    return promela_unexpected(p, "a label after 'goto'");
  struct promela_name *name = promela_intern(p, p->token.text, p->token.length);
  promela_advance(p);
  const uint32_t n = p->scopes.n;
  uint32_t *block = ARENA_ARRAY(p->arena, n, uint32_t);
  for (uint32_t i = 0; i < n; i++)
    block[i] = p->scopes.at[n - 1 - i].block;
  *ARENA_PUSH(p->arena, &p->jumps) =
      (struct promela_jump){stmt, p->d_step, name, position, block, n, promela_home(p, name)};
  return true;
}

static bool parse_break(struct promela_parser *p, struct promela_stmt *stmt) {
  stmt->kind = PROMELA_BREAK;
  stmt->loop = p->loop;
  if (p->loop == NULL) {
    promela_error(p, p->token.position,
                  p->d_step != NULL ? "'break' cannot leave a d_step"
                                    : "'break' is not inside of a 'do' or 'for'");
    return false;
  }
  promela_advance(p);
  return true;
}

/* The text of the logged tokens from `begin` on, without parentheses that enclose all of it. */
static const char *logged_inside(const struct promela_parser *p, uint32_t begin) {
  uint32_t open = 0, i = begin;
  for (; i < p->log.n; i++) {
    if (p->log.at[i].kind == PROMELA_T_LPAREN)
      open++;
    if (open > 0 && p->log.at[i].kind == PROMELA_T_RPAREN)
      open--;
    if (open == 0)
      break;
  }
  if (i == begin || i + 1 != p->log.n)
    return promela_logged_text(p, begin);
  return promela_join(p->arena, p->log.at + begin + 1, p->log.n - begin - 2, false);
}

static bool parse_assert(struct promela_parser *p, struct promela_stmt *stmt) {
  const struct promela_position word = p->token.position;
  stmt->kind = PROMELA_ASSERT;
  promela_advance(p);
  const uint32_t begin = p->log.n;
  p->in_assertion = true;
  stmt->a = promela_parse_condition(p);
  p->in_assertion = false;
  if (stmt->a == NULL)
    return false;
  stmt->text = logged_inside(p, begin);
  promela_note_asserted(p->model, promela_span_from(p, word), !promela_is_dry(p));
  return true;
}

/* A format that does not match its arguments only causes a warning. */
static void check_format(struct promela_parser *p, const struct promela_stmt *stmt,
                         struct span span) {
  uint32_t wanted = 0;
  for (const char *at = strchr(stmt->text, '%'); at != NULL; at = strchr(at, '%')) {
    if (at[1] != '%' && (at[1] == '\0' || strchr("cdeoux", at[1]) == NULL)) {
      diag_add(p->diag, DIAG_WARNING, span, "'%%%.1s' is not a printf conversion", at + 1);
      diag_hint(p->diag, "there are %%c, %%d, %%e, %%o, %%u, %%x and %%%%");
      return;
    }
    if (at[1] != '%')
      wanted++;
    at += 2;
  }
  if (wanted != stmt->arguments.n)
    diag_add(p->diag, DIAG_WARNING, span, "the format asks for %u value%s, but %u %s given",
             wanted, wanted == 1 ? "" : "s", stmt->arguments.n,
             stmt->arguments.n == 1 ? "is" : "are");
}

/* printf ( string {, expr} ) */
static bool parse_printf(struct promela_parser *p, struct promela_stmt *stmt) {
  stmt->kind = PROMELA_PRINTF;
  promela_advance(p);
  if (!promela_expect(p, PROMELA_T_LPAREN, "after 'printf'"))
    return false;
  if (!promela_at(p, PROMELA_T_STRING))
    return promela_unexpected(p, "a string in double quotes");
  stmt->text = arena_text(p->arena, p->token.text + 1, p->token.length - 2);
  const struct span span = p->token.position.span;
  promela_advance(p);
  if (promela_take(p, PROMELA_T_COMMA) && !promela_parse_exprs(p, &stmt->arguments))
    return false;
  check_format(p, stmt, span);
  return promela_expect(p, PROMELA_T_RPAREN, "after the arguments of 'printf'");
}

/* printm ( expr ) */
static bool parse_printm(struct promela_parser *p, struct promela_stmt *stmt) {
  stmt->kind = PROMELA_PRINTM;
  promela_advance(p);
  if (!promela_expect(p, PROMELA_T_LPAREN, "after 'printm'"))
    return false;
  stmt->a = promela_parse_expr(p);
  return stmt->a != NULL && promela_expect(p, PROMELA_T_RPAREN, "after what is printed");
}

/* set_priority ( expr , expr ) */
static bool parse_set_priority(struct promela_parser *p, struct promela_stmt *stmt) {
  stmt->kind = PROMELA_SET_PRIORITY;
  p->model->uses_priority = true;
  promela_note_use(p, &p->model->priority_use);
  promela_advance(p);
  if (!promela_expect(p, PROMELA_T_LPAREN, "after 'set_priority'"))
    return false;
  stmt->a = promela_parse_expr(p);
  if (stmt->a == NULL || !promela_expect(p, PROMELA_T_COMMA, "between process and priority"))
    return false;
  stmt->b = promela_parse_expr(p);
  return stmt->b != NULL && promela_expect(p, PROMELA_T_RPAREN, "after the priority");
}

static bool parse_c_code(struct promela_parser *p, struct promela_stmt *stmt) {
  stmt->kind = PROMELA_C_CODE;
  stmt->text = promela_raw_block(p, &stmt->precondition);
  p->model->uses_c_code = true;
  stmt->code = "c_code { … }";
  stmt->display.shown = "c_code";
  stmt->values = promela_bound_values(p);
  return stmt->text != NULL;
}

/* return condition: assigns to the target of the innermost inline call */
static bool parse_return(struct promela_parser *p, struct promela_stmt *stmt) {
  const struct promela_position begin = p->token.position;
  struct promela_expr *target = NULL;
  bool inside = false;
  for (uint32_t i = p->frames.n; i > 0 && !inside; i--) {
    inside = p->frames.at[i - 1].inline_def != NULL;
    target = p->frames.at[i - 1].target;
  }
  if (!inside || target == NULL) {
    const bool reported =
        promela_error(p, begin,
                      inside ? "this inline is not called for a value: x = f(…)"
                             : "'return' can only be used in an inline");
    if (reported && !inside)
      promela_hint(p, "a process ends at its last brace: goto a label in front of that");
    return false;
  }
  promela_advance(p);
  stmt->kind = PROMELA_ASSIGN;
  stmt->target = target;
  stmt->a = promela_parse_condition(p);
  return stmt->a != NULL;
}

/* ---- calls of inlines ---- */

/* Whether the token may occur in an argument of an inline, which must be an expression.
 * `parentheses` includes the call's own, so an arrow needs a further pair, as in (a -> b : c).
 */
static bool fits_argument(enum promela_token_kind kind, uint32_t parentheses) {
  switch (kind) {
  case PROMELA_T_SEMICOLON:
  case PROMELA_T_OPTION:
  case PROMELA_T_ASSIGN:
  case PROMELA_T_INCREMENT:
  case PROMELA_T_DECREMENT:
  case PROMELA_T_LBRACE:
  case PROMELA_T_RBRACE:
  case PROMELA_T_STRING:
  case PROMELA_T_IF:
  case PROMELA_T_FI:
  case PROMELA_T_DO:
  case PROMELA_T_OD:
  case PROMELA_T_GOTO:
  case PROMELA_T_BREAK:
  case PROMELA_T_ATOMIC:
  case PROMELA_T_D_STEP:
    return false;
  case PROMELA_T_ARROW:
    return parentheses > 1;
  default:
    return kind < PROMELA_T_TYPE_BIT;
  }
}

/* True if the current token of an argument opens or closes the body of a quantifier, of which
 * *open are unclosed. Such a brace implies no semicolon. */
static bool is_quantifier_brace(struct promela_parser *p, uint32_t *open) {
  if (promela_at(p, PROMELA_T_LBRACE) && p->consumed == PROMELA_T_RPAREN) {
    ++*open;
    return true;
  }
  if (!promela_at(p, PROMELA_T_RBRACE) || *open == 0)
    return false;
  --*open;
  p->last = p->last_token = PROMELA_T_RPAREN;
  return true;
}

/* Reads ( argument {, argument} ) into token lists and stops at the closing parenthesis. *n
 * counts all arguments, but only `capacity` are stored. Line ends are dropped, since they could
 * imply semicolons in the inline's body. */
static bool read_arguments(struct promela_parser *p, struct promela_tokens *list,
                           uint32_t capacity, uint32_t *n) {
  const struct promela_position begin = p->token.position;
  uint32_t parentheses = 1, braces = 0;
  struct promela_tokens surplus = {0};
  *n = 0;
  promela_advance(p);
  for (;;) {
    if (promela_at(p, PROMELA_T_END)) {
      promela_error(p, begin, "the arguments that begin here are never closed by ')'");
      return promela_stop(p);
    }
    const bool is_brace = is_quantifier_brace(p, &braces);
    if (!is_brace && !fits_argument(p->token.kind, parentheses)) {
      promela_unexpected(p, "an expression as the argument of an inline");
      return false;
    }
    if (promela_at(p, PROMELA_T_LPAREN) || promela_at(p, PROMELA_T_LBRACE))
      parentheses++;
    if (promela_at(p, PROMELA_T_RPAREN) || promela_at(p, PROMELA_T_RBRACE))
      parentheses--;
    const bool ends = parentheses == 0;
    struct promela_tokens *argument = *n < capacity ? &list[*n] : &surplus;
    if (ends || (parentheses == 1 && promela_at(p, PROMELA_T_COMMA))) {
      if (argument->n == 0 && !(ends && *n == 0 && surplus.n == 0))
        return promela_unexpected(p, "an argument");
      *n += argument->n > 0 ? 1 : 0;
      if (ends)
        return true;
      surplus.n = 0;
    } else {
      *ARENA_PUSH(p->arena, argument) = p->token;
      argument->at[argument->n - 1].newline = false;
    }
    promela_advance(p);
  }
}

/* True if each way through the sequence is a single step. */
static bool is_one_step(const struct promela_sequence *sequence) {
  const struct promela_stmt *stmt = sequence->n == 1 ? sequence->at[0] : NULL;
  if (stmt == NULL || stmt->kind == PROMELA_BLOCK)
    return stmt != NULL && is_one_step(stmt->body);
  for (uint32_t i = 0; i < stmt->options.n; i++)
    if (stmt->kind != PROMELA_IF || !is_one_step(stmt->options.at[i]))
      return false;
  return stmt->kind == PROMELA_ATOMIC || stmt->kind == PROMELA_D_STEP || stmt->body == NULL;
}

const char *promela_action_of(const struct promela_sequence *sequence, bool is_atomic) {
  const struct promela_stmt *stmt = sequence->n == 1 ? sequence->at[0] : NULL;
  if (stmt != NULL && stmt->inlined != NULL && is_atomic)
    stmt->inlined->shown->action = stmt->inlined->valued;
  if (stmt == NULL || stmt->inlined != NULL)
    return stmt == NULL ? NULL : stmt->inlined->shown->action;
  const bool is_group = stmt->kind == PROMELA_ATOMIC || stmt->kind == PROMELA_D_STEP ||
                        stmt->kind == PROMELA_BLOCK;
  return is_group ? promela_action_of(stmt->body, is_atomic) : NULL;
}

/* `target` is what `return` assigns to, or NULL. */
struct promela_stmt *promela_parse_call(struct promela_parser *p, struct promela_inline *in,
                                        struct promela_expr *target) {
  struct promela_position position = p->token.position;
  struct promela_stmt *stmt = promela_new_stmt(p, PROMELA_BLOCK);
  promela_advance(p);
  if (!promela_at(p, PROMELA_T_LPAREN)) {
    promela_unexpected(p, arena_printf(p->arena, "'(' after the inline '%s'", in->name));
    return NULL;
  }
  struct promela_tokens *arguments =
      ARENA_ARRAY(p->arena, in->parameters.n + 1, struct promela_tokens);
  uint32_t n;
  if (!read_arguments(p, arguments, in->parameters.n, &n))
    return NULL;
  if (n != in->parameters.n) {
    if (promela_error(p, position, "inline '%s' takes %u argument%s, not %u", in->name,
                      in->parameters.n, in->parameters.n == 1 ? "" : "s", n))
      diag_add(p->diag, DIAG_NOTE, in->definition, "defined here");
    return NULL;
  }
  if (p->token.position.span.source == position.span.source &&
      p->token.position.span.end > position.span.end)
    position.span.end = p->token.position.span.end;
  stmt->span = position.span;
  if (!promela_enter_inline(p, in, arguments, target, position))
    return NULL;
  promela_advance(p);
  stmt->code = promela_logged_text(p, 0);
  stmt->inlined = p->token.position.call;
  if (!promela_nest(p))
    return NULL;
  stmt->body = p->grammar->block(p, "at the beginning of the inline's body");
  p->depth--;
  if (stmt->body != NULL && is_one_step(stmt->body))
    stmt->inlined->shown->action = stmt->inlined->valued;
  return stmt->body == NULL ? NULL : stmt;
}

/* ---- assignments and conditions ---- */

/* The kinds from PID_VALUE to SCRATCH are _pid, _nr_pr, _last, _priority and _. */
static bool is_lvalue(const struct promela_expr *e) {
  return e->form == NULL && (e->kind == PROMELA_VARIABLE || e->kind == PROMELA_FIELD ||
                             (e->kind >= PROMELA_PID_VALUE && e->kind <= PROMELA_SCRATCH));
}

static bool check_target(struct promela_parser *p, const struct promela_expr *target) {
  if (target->kind >= PROMELA_PID_VALUE && target->kind <= PROMELA_LAST) {
    static const char *const names[] = {"_pid", "_nr_pr", "_last"};
    promela_error(p, promela_position_of(target), "'%s' can only be read",
                  names[target->kind - PROMELA_PID_VALUE]);
    return false;
  }
  return true;
}

/* = condition | = inline ( … ) after the target */
static bool parse_assignment(struct promela_parser *p, struct promela_stmt *stmt,
                             struct promela_expr *target) {
  stmt->kind = PROMELA_ASSIGN;
  stmt->target = target;
  if (!check_target(p, target))
    return false;
  promela_advance(p);
  if (promela_at(p, PROMELA_T_NAME)) {
    struct promela_name *name = promela_intern(p, p->token.text, p->token.length);
    if (name->inline_def != NULL) {
      struct promela_stmt *block = promela_parse_call(p, name->inline_def, target);
      if (block != NULL)
        *stmt = *block;
      return block != NULL;
    }
  }
  stmt->a = promela_parse_condition(p);
  return stmt->a != NULL;
}

static bool parse_after_lvalue(struct promela_parser *p, struct promela_stmt *stmt,
                               struct promela_expr *lvalue) {
  switch (p->token.kind) {
  case PROMELA_T_ASSIGN:
    return parse_assignment(p, stmt, lvalue);
  case PROMELA_T_INCREMENT:
  case PROMELA_T_DECREMENT:
    stmt->kind = promela_at(p, PROMELA_T_INCREMENT) ? PROMELA_INCREMENT : PROMELA_DECREMENT;
    stmt->target = lvalue;
    if (!check_target(p, lvalue))
      return false;
    promela_advance(p);
    return true;
  default:
    stmt->a = lvalue;
    return promela_parse_message(p, stmt);
  }
}

static bool at_lvalue_operator(const struct promela_parser *p) {
  switch (p->token.kind) {
  case PROMELA_T_ASSIGN:
  case PROMELA_T_INCREMENT:
  case PROMELA_T_DECREMENT:
  case PROMELA_T_SEND:
  case PROMELA_T_SORTED_SEND:
  case PROMELA_T_RECEIVE:
  case PROMELA_T_RANDOM_RECEIVE:
    return true;
  default:
    return false;
  }
}

/* A statement that begins with an expression: an assignment, send, receive or condition. */
static bool parse_expression(struct promela_parser *p, struct promela_stmt *stmt) {
  struct promela_expr *e = promela_parse_condition(p);
  if (e == NULL)
    return false;
  if (at_lvalue_operator(p)) {
    if (is_lvalue(e))
      return parse_after_lvalue(p, stmt, e);
    if (e->is_bound || e->form != NULL)
      return promela_error(p, promela_position_of(e), "this names a value, not a variable"),
             false;
    if (!promela_error(p, p->token.position, "'%s' cannot be applied to this expression",
                       promela_token_name(p->token.kind)))
      return false;
    if (promela_at(p, PROMELA_T_ASSIGN))
      promela_hint(p, "'=' assigns to a variable; to compare, write '=='");
    else if (promela_at(p, PROMELA_T_SEND) && (e->kind == PROMELA_AND || e->kind == PROMELA_OR))
      promela_hint(p, "a send is no condition; test for room, and then send: "
                      "atomic { … && nfull(c) -> c!… }");
    else
      promela_hint_on_question(p);
    return false;
  }
  stmt->kind = PROMELA_EXPR;
  stmt->a = e;
  return true;
}

static bool parse_kind(struct promela_parser *p, struct promela_stmt *stmt) {
  switch (p->token.kind) {
  case PROMELA_T_GOTO:
    return parse_goto(p, stmt);
  case PROMELA_T_BREAK:
    return parse_break(p, stmt);
  case PROMELA_T_ELSE:
    stmt->kind = PROMELA_ELSE;
    promela_advance(p);
    return true;
  case PROMELA_T_ASSERT:
    return parse_assert(p, stmt);
  case PROMELA_T_PRINTF:
    return parse_printf(p, stmt);
  case PROMELA_T_PRINTM:
    return parse_printm(p, stmt);
  case PROMELA_T_SET_PRIORITY:
    return parse_set_priority(p, stmt);
  case PROMELA_T_C_CODE:
    return parse_c_code(p, stmt);
  case PROMELA_T_RETURN:
    return parse_return(p, stmt);
  case PROMELA_T_ARROW:
  case PROMELA_T_SEMICOLON:
  case PROMELA_T_RBRACE:
  case PROMELA_T_OPTION:
  case PROMELA_T_FI:
  case PROMELA_T_OD:
  case PROMELA_T_END:
    return promela_unexpected(p, "a statement");
  default:
    return parse_expression(p, stmt);
  }
}

/* Also checks the operands, and remarks where Spin differs. A BLOCK here is the call in `x =
 * f(…)`. */
bool promela_parse_simple(struct promela_parser *p, struct promela_stmt *stmt) {
  if (!parse_kind(p, stmt))
    return false;
  if (stmt->kind == PROMELA_C_CODE || stmt->kind == PROMELA_BLOCK)
    return true;
  promela_end_stmt(p, stmt);
  if (!promela_check_stmt(p, stmt))
    return false;
  promela_note_stmt(p, stmt);
  return true;
}
