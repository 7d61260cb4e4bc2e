/* let.c - Promela's definitions, and their calls.
 *
 *   let   let NAME [( NAME {, NAME} )] = condition ;
 *   call  NAME [( argument {, argument} )]
 *
 * A definition keeps its tokens. A call reads them again, with each parameter bound to the tree
 * of its argument, since a range may depend on it. The definition itself is read once without
 * values, as a formula, which allows the most.
 *
 * An argument is a shared value (ast_expr.h), and so is the result, which later calls with the
 * same arguments reuse. An operand that a constant rules out is not unrolled, and that is how a
 * recursion ends.
 */
#include "lang/promela/parse/parser.h"

#include "lang/promela/parse/expr_text.h"

#include "base/hash_chain.h"

#include <string.h>

enum { MAX_RECURSION = 100 }; /* calls within each other */

/* Parses the body at the current token. Its parameters are given the names of the `let`. */
static struct promela_expr *parse_body(struct promela_parser *p, const struct promela_let *let,
                                       struct promela_bound *parameter) {
  const struct promela_let *outer = p->let;
  const bool allows_struct = p->allow_struct;
  p->let = let;
  p->let_depth++;
  p->allow_struct = false;
  for (uint32_t i = 0; i < let->parameters.n; i++) {
    parameter[i].name =
        promela_intern(p, let->parameters.at[i].text, let->parameters.at[i].length);
    parameter[i].is_parameter = true;
    promela_push_bound(p, &parameter[i]);
  }
  struct promela_expr *e = promela_parse_condition(p);
  for (uint32_t i = 0; i < let->parameters.n; i++)
    promela_pop_bound(p);
  p->allow_struct = allows_struct;
  p->let_depth--;
  p->let = outer;
  return e;
}

/* ---- definitions ---- */

/* The command line may call a `let` after the model's tokens are freed. */
static void keep_token(struct promela_parser *p, struct promela_tokens *list,
                       struct promela_token token) {
  token.text = arena_text(p->tree, token.text, token.length);
  *ARENA_PUSH(p->tree, list) = token;
}

static bool parse_parameters(struct promela_parser *p, struct promela_let *let) {
  if (!promela_take(p, PROMELA_T_LPAREN) || promela_take(p, PROMELA_T_RPAREN))
    return true;
  do {
    if (!promela_at(p, PROMELA_T_NAME))
      return promela_unexpected(p, "the name of a parameter");
    for (uint32_t i = 0; i < let->parameters.n; i++)
      if (promela_token_is(&p->token, let->parameters.at[i].text))
        return promela_error(p, p->token.position, "parameter '%s' is declared twice",
                             let->parameters.at[i].text),
               false;
    keep_token(p, &let->parameters, p->token);
    promela_advance(p);
  } while (promela_take(p, PROMELA_T_COMMA));
  return promela_expect(p, PROMELA_T_RPAREN, "after the parameters");
}

static bool check_body(struct promela_parser *p, struct promela_let *let) {
  struct promela_bound *parameter =
      ARENA_ARRAY(p->tree, let->parameters.n + 1, struct promela_bound);
  p->in_formula = true;
  promela_begin_dry(p);
  const bool has_sign = promela_expect(p, PROMELA_T_ASSIGN, "and the expression that it names");
  const uint32_t first = p->log.n;
  let->first_token = p->n_consumed;
  const bool ok = has_sign && parse_body(p, let, parameter) != NULL;
  let->end_token = p->n_consumed;
  promela_end_dry(p);
  p->in_formula = false;
  for (uint32_t i = first; ok && i < p->log.n; i++)
    keep_token(p, &let->body, p->log.at[i]);
  return ok && (p->token.newline || promela_expect(p, PROMELA_T_SEMICOLON, "after the 'let'"));
}

void promela_parse_let(struct promela_parser *p) {
  struct promela_position position;
  if (!promela_allow_form(p, "'let'"))
    return;
  promela_advance(p);
  struct promela_name *name = promela_new_name(p, "the name of a definition", &position);
  if (name == NULL)
    return;
  if (name->binding != NULL) {
    promela_error(p, position, "'%s' is already the name of a variable", name->text);
    return;
  }
  struct promela_let *let = ARENA_NEW(p->tree, struct promela_let);
  *let = (struct promela_let){.name = name->text, .span = position.span};
  name->let = let;
  if (!parse_parameters(p, let) || !check_body(p, let)) {
    name->let = NULL;
    promela_stop(p);
    return;
  }
  let->is_checked = true;
  *ARENA_PUSH(p->tree, &p->model->lets) = let;
}

/* ---- calls ---- */

/* A name alone may be a whole array, channel or struct. */
static struct promela_expr *parse_argument(struct promela_parser *p) {
  const bool allows_struct = p->allow_struct;
  bool is_variable = false;
  if (promela_at(p, PROMELA_T_NAME)) {
    const enum promela_token_kind next = promela_peek(p)->kind;
    is_variable = (next == PROMELA_T_COMMA || next == PROMELA_T_RPAREN) &&
                  (promela_find_bound(p) != NULL ||
                   promela_intern(p, p->token.text, p->token.length)->binding != NULL);
  }
  p->allow_struct = true;
  struct promela_expr *e =
      is_variable ? promela_parse_lvalue(p, true) : promela_parse_condition(p);
  p->allow_struct = allows_struct;
  return e;
}

struct call {
  const struct promela_let *let;
  struct promela_position position;
  struct promela_bound *parameter;
  const char *text; /* for reports: constant arguments are shown by their values */
};

/* Replaces a constant by its value, so that its uses cost nothing. */
static struct promela_expr *folded(struct promela_parser *p, struct promela_expr *e) {
  int32_t value;
  if (e->kind == PROMELA_CONST || promela_is_dry(p) ||
      !promela_evaluate_noting(e, &value, &p->model->misfit))
    return e;
  return promela_number(p, value, promela_position_of(e));
}

static bool add_argument(struct promela_parser *p, struct call *call, uint32_t i) {
  const uint32_t n_read = p->n_read;
  struct promela_expr *e = parse_argument(p);
  if (e == NULL || i >= call->let->parameters.n)
    return e != NULL;
  e = promela_share(p, folded(p, e));
  call->parameter[i] =
      (struct promela_bound){.has_value = true,
                             .argument = e,
                             .n_tokens = promela_is_temporal(e) ? p->n_read - n_read : 0};
  if (!promela_is_dry(p) && strlen(call->text) < PROMELA_TEXT_WIDTH)
    call->text = arena_printf(p->tree, "%s%s%s", call->text, i == 0 ? "(" : ", ",
                              promela_expr_text(p->tree, e));
  return true;
}

static bool parse_arguments(struct promela_parser *p, struct call *call) {
  const uint32_t wanted = call->let->parameters.n;
  uint32_t n = 0;
  if (promela_at(p, PROMELA_T_LPAREN) &&
      (wanted > 0 || promela_peek(p)->kind == PROMELA_T_RPAREN)) {
    promela_advance(p);
    for (bool has_more = !promela_at(p, PROMELA_T_RPAREN); has_more;
         has_more = promela_take(p, PROMELA_T_COMMA))
      if (!add_argument(p, call, n++))
        return false;
    if (!promela_expect(p, PROMELA_T_RPAREN, "after the arguments"))
      return false;
  }
  if (n > 0)
    call->text = arena_printf(p->tree, "%s)", call->text);
  if (n != wanted && promela_error(p, call->position, "'%s' takes %u argument%s, not %u",
                                   call->let->name, wanted, wanted == 1 ? "" : "s", n))
    diag_add(p->diag, DIAG_NOTE, call->let->span, "defined here");
  return n == wanted;
}

/* Reads the body apart from the stream, which then goes on after the call. */
static struct promela_expr *read_body(struct promela_parser *p, const struct call *call) {
  const struct promela_tokens *body = &call->let->body;
  const struct promela_mark back = promela_look_ahead(p);
  const bool in_sequence = p->in_sequence;
  p->in_sequence = false;
  promela_read_tokens(p, body->at, body->at + body->n);
  struct promela_expr *e = parse_body(p, call->let, call->parameter);
  if (e != NULL && !promela_at(p, PROMELA_T_END))
    promela_error(p, p->token.position, "only a formula can have this operator");
  p->in_sequence = in_sequence;
  if (p->panic) {
    promela_finish_notes(p);
    if (p->let != call->let)
      diag_add(p->diag, DIAG_NOTE, call->position.span, "in '%s', used here", call->let->name);
    promela_stop(p);
    e = NULL;
  }
  promela_go_back(p, &back);
  return e;
}

/* ---- equal calls ---- */

struct promela_result {
  const struct promela_let *let;
  const struct promela_bound *parameter;
  const struct promela_expr *value; /* NULL while the body is being read */
};

/* Arguments with the same identity and `value` have the same value. */
static const void *identity_of(const struct promela_expr *e) {
  static const char number, pid;
  while (e->shared != NULL && e->shared->value->shared != NULL)
    e = e->shared->value;
  if (e->kind == PROMELA_CONST)
    return e->symbol != NULL ? (const void *)e->symbol : &number;
  if (e->kind == PROMELA_PID_VALUE)
    return &pid;
  if (e->kind == PROMELA_VARIABLE && e->a == NULL)
    return e->variable;
  return e->shared != NULL ? (const void *)e->shared : e;
}

static uint64_t hash_call(const struct call *call) {
  uint64_t hash = hash_chain(0, (uintptr_t)call->let);
  for (uint32_t i = 0; i < call->let->parameters.n; i++) {
    const struct promela_expr *e = call->parameter[i].argument;
    hash = hash_chain(hash_chain(hash, (uintptr_t)identity_of(e)), (uint32_t)e->value);
  }
  return hash;
}

static bool is_same_call(const struct promela_result *earlier, const struct call *call) {
  bool is_same = earlier->let == call->let;
  for (uint32_t i = 0; is_same && i < call->let->parameters.n; i++) {
    const struct promela_expr *a = earlier->parameter[i].argument,
                              *b = call->parameter[i].argument;
    is_same = identity_of(a) == identity_of(b) && a->value == b->value;
  }
  return is_same;
}

static struct promela_expr *refuse_recursion(struct promela_parser *p, const struct call *call,
                                             bool is_endless) {
  if (promela_error(p, call->position,
                    is_endless ? "the recursion of '%s' does not end"
                               : "the recursion of '%s' does not end, or is too deep",
                    call->let->name))
    promela_hint(p,
                 "constants must end it within %d calls, as k does in: let f(x, k) = k > 0 && "
                 "f(next[x], k - 1)",
                 MAX_RECURSION);
  promela_stop(p);
  return NULL;
}

/* A use of the call's result. One that is temporal cannot be shared, and is read again. */
static struct promela_expr *result_of(struct promela_parser *p, const struct call *call) {
  const uint64_t hash = hash_call(call);
  uint32_t i = p->results.n;
  for (struct hash_probe at = hash_table_probe(&p->results.index, hash); hash_table_next(&at);)
    i = is_same_call(&p->results.at[at.number], call) ? at.number : i;
  if (i == p->results.n) {
    hash_table_add(p->tree, &p->results.index, hash, i);
    *ARENA_PUSH(p->tree, &p->results) =
        (struct promela_result){call->let, call->parameter, NULL};
  } else if (p->results.at[i].value == NULL) {
    return refuse_recursion(p, call, true);
  } else if (!promela_is_temporal(p->results.at[i].value)) {
    return promela_copy_expr(p, p->results.at[i].value);
  }
  if (p->let == call->let &&
      (p->let_depth >= MAX_RECURSION || p->depth > PROMELA_MAX_DEPTH - 20))
    return refuse_recursion(p, call, false);
  struct promela_expr *e = read_body(p, call);
  if (e == NULL)
    return NULL;
  p->results.at[i].value = promela_share(p, folded(p, e));
  return promela_copy_expr(p, p->results.at[i].value);
}

struct promela_expr *promela_parse_let_call(struct promela_parser *p, struct promela_let *let) {
  struct call call = {let, p->token.position,
                      ARENA_ARRAY(p->tree, let->parameters.n + 1, struct promela_bound),
                      let->name};
  const bool is_outermost = promela_begin_form(p);
  struct promela_expr *e = NULL;
  let->is_recursive |= p->let == let;
  promela_advance(p);
  promela_begin_value(p);
  if (parse_arguments(p, &call))
    e = promela_is_dry(p) ? promela_unknown(p, call.position, let->name) : result_of(p, &call);
  promela_end_value(p);
  promela_end_form(p, is_outermost);
  if (e == NULL || promela_is_dry(p))
    return e;
  *(promela_in_claim(p) || p->in_assertion ? &let->is_in_property : &let->is_in_process) = true;
  e = promela_with_form(p, e, IR_LET, call.text);
  e->span = promela_span_from(p, call.position);
  e->call = call.position.call;
  e->is_bound = p->bound != NULL && let->parameters.n > 0;
  return promela_check_height(p, e) ? e : NULL;
}
