/* stmt.c - parses Promela's sequences, labels and compound statements.
 *
 *   sequence  step {separator {separator} step} [separator]
 *   step      declaration | (xr | xs) lvalue {, lvalue} | stmt [unless stmt]
 *   stmt      NAME : [stmt] | if … | do … | for … | each … | atomic … | d_step … | { … }
 *           | simple
 *
 * A separator is ; or ->. Simple statements are in simple.c.
 */
#include "lang/promela/parse/parser.h"

#include <stdlib.h>

/* ---- for and select ---- */

/* Parses the Promela statements for and select.
 *
 *   for     for ( lvalue : expr .. expr ) [;] { sequence } | for ( lvalue in lvalue ) …
 *   select  select ( lvalue : expr .. expr )
 *
 * Spin makes a select one step only if it has literal bounds, outside an inline
 * (`has_literal_bounds`).
 */

/* Whether the current token is a number that is directly followed by `end`. */
static bool at_literal(struct promela_parser *p, enum promela_token_kind end) {
  return promela_at(p, PROMELA_T_NUMBER) && promela_peek(p)->kind == end;
}

/* : expr .. expr */
static bool parse_range(struct promela_parser *p, struct promela_stmt *stmt,
                        struct promela_loop_head *head) {
  promela_advance(p);
  if (promela_refuse_type_as_range(p))
    return false;
  uint32_t begin = p->log.n;
  const bool is_literal = at_literal(p, PROMELA_T_DOTS) && p->token.position.call == NULL;
  stmt->a = promela_parse_expr(p);
  head->a = promela_show_part(p, begin, stmt->a);
  if (stmt->a == NULL || !promela_expect_dots(p, stmt->a, false))
    return false;
  stmt->has_literal_bounds = is_literal && at_literal(p, PROMELA_T_RPAREN);
  begin = p->log.n;
  stmt->b = promela_parse_expr(p);
  head->b = promela_show_part(p, begin, stmt->b);
  return stmt->b != NULL && promela_check_value(p, stmt->a, false) &&
         promela_check_value(p, stmt->b, false);
}

/* Checks that `for (target in …)` runs over an array, or over a channel whose messages have the
 * target's type. */
static bool check_collection(struct promela_parser *p, const struct promela_stmt *stmt) {
  const struct promela_expr *collection = stmt->a;
  const struct promela_type *type = &stmt->target->type;
  if (collection->type.base == PROMELA_CHAN &&
      (!collection->variable->is_array || collection->a != NULL)) {
    const struct promela_channel *channel = collection->variable->channel;
    if (type->base != PROMELA_STRUCT) {
      if (promela_error(p, promela_position_of(stmt->target),
                        "the messages of a channel need a struct here, of their type"))
        promela_hint(p,
                     "declare a typedef for the messages, the channel of it, and '%s' as one",
                     stmt->target->variable->name);
      return false;
    }
    if (channel != NULL &&
        (channel->fields.n != 1 || channel->fields.at[0].structure != type->structure)) {
      promela_error(p, promela_position_of(collection),
                    "the messages of channel '%s' have another type than '%s'",
                    collection->variable->name, stmt->target->variable->name);
      return false;
    }
    return true;
  }
  if (collection->variable->n_dimensions > 1) {
    if (promela_error(p, promela_position_of(collection), "'%s' has several dimensions",
                      collection->variable->name))
      promela_hint(p, "name the range of one: for (i : 0 .. %u)",
                   collection->variable->extent[0] - 1);
    return false;
  }
  if (!collection->variable->is_array || collection->a != NULL) {
    promela_error(p, promela_position_of(collection), "'%s' is neither an array nor a channel",
                  collection->variable->name);
    return false;
  }
  return true;
}

/* Checks that the target can serve as the variable of this kind of loop. */
static bool check_index(struct promela_parser *p, const struct promela_stmt *stmt) {
  const struct promela_expr *target = stmt->target;
  if (target->kind == PROMELA_VARIABLE && !target->variable->is_array &&
      (stmt->kind == PROMELA_FOR_IN || target->type.base != PROMELA_STRUCT))
    return true;
  if (stmt->kind == PROMELA_SELECT &&
      (target->variable != NULL || target->kind == PROMELA_PRIORITY))
    return true;
  promela_error(p, promela_position_of(target), "'%s' needs a scalar variable here",
                stmt->kind == PROMELA_SELECT ? "select" : "for");
  return false;
}

/* Skips the rest of a faulty head, so that it causes only one message. */
static void skip_head(struct promela_parser *p) {
  while (p->parentheses > 0 && !promela_at(p, PROMELA_T_END) &&
         !promela_at(p, PROMELA_T_LBRACE) && !promela_at(p, PROMELA_T_RBRACE) &&
         !promela_starts_unit(p->token.kind))
    promela_advance(p);
}

/* The index of the first logged token of that kind from `from` on, or the end of the log. */
static uint32_t find_logged(const struct promela_parser *p, uint32_t from,
                            enum promela_token_kind kind) {
  while (from < p->log.n && p->log.at[from].kind != kind)
    from++;
  return from;
}

/* Rejects a C-style head, `(i = first; i < last; …)`, with a hint that shows it in Promela. In
 * the token log, `begin` follows the '=', and `first` and `second` are the semicolons. So the
 * comparison is at first + 2, and the bound starts at first + 3. */
static void reject_c_loop(struct promela_parser *p, const struct promela_stmt *stmt) {
  const uint32_t begin = p->log.n + 1;
  if (!promela_error(p, p->token.position,
                     "expected ':' and a range, first .. last, but found '='"))
    return;
  skip_head(p);
  const struct promela_token *log = p->log.at;
  const uint32_t first = find_logged(p, begin, PROMELA_T_SEMICOLON);
  const uint32_t second = find_logged(p, first + 1, PROMELA_T_SEMICOLON);
  const bool is_lt = first + 2 < p->log.n && log[first + 2].kind == PROMELA_T_LT;
  const bool is_le = first + 2 < p->log.n && log[first + 2].kind == PROMELA_T_LE;
  if (first == begin || second <= first + 3 || second >= p->log.n || !(is_lt || is_le) ||
      stmt->target->variable == NULL) {
    promela_hint(p, "a loop over numbers is written for (i : first .. last) { … }");
    return;
  }
  const char *last = promela_join(p->arena, log + first + 3, second - first - 3, false);
  if (is_lt && second == first + 4 && log[first + 3].kind == PROMELA_T_NUMBER)
    last = arena_printf(p->arena, "%d", (int)strtol(last, NULL, 10) - 1);
  else if (is_lt)
    last = arena_printf(p->arena, "%s - 1", last);
  promela_hint(p, "a loop over numbers is written for (%s : %s .. %s) { … }",
               stmt->target->variable->name,
               promela_join(p->arena, log + begin, first - begin, false), last);
}

/* ( lvalue : expr .. expr ) | ( lvalue in lvalue ) */
static bool parse_head(struct promela_parser *p, struct promela_stmt *stmt) {
  const struct promela_position keyword = p->token.position;
  promela_advance(p);
  if (!promela_expect(p, PROMELA_T_LPAREN, "after this word"))
    return false;
  struct promela_loop_head *head = ARENA_NEW(p->tree, struct promela_loop_head);
  uint32_t begin = p->log.n;
  stmt->head = head;
  stmt->target = promela_parse_lvalue(p, stmt->kind == PROMELA_FOR);
  head->target = promela_show_part(p, begin, stmt->target);
  if (stmt->target == NULL)
    return false;
  if (stmt->kind == PROMELA_FOR && promela_at(p, PROMELA_T_NAME) &&
      promela_token_is(&p->token, "in")) {
    stmt->kind = PROMELA_FOR_IN;
    promela_advance(p);
    if (promela_refuse_type_as_range(p))
      return false;
    begin = p->log.n;
    stmt->a = promela_parse_lvalue(p, true);
    head->a = promela_show_part(p, begin, stmt->a);
    if (stmt->a == NULL)
      return false;
    if (stmt->a->variable == NULL)
      return promela_error(p, promela_position_of(stmt->a), "expected an array or a channel"),
             false;
  } else if (stmt->kind == PROMELA_FOR && promela_at(p, PROMELA_T_ASSIGN)) {
    reject_c_loop(p, stmt);
    return false;
  } else if (!promela_at(p, PROMELA_T_COLON)) {
    return promela_unexpected(p, "':' and a range, first .. last");
  } else if (!parse_range(p, stmt, head)) {
    return false;
  } else if (stmt->kind == PROMELA_SELECT) {
    head->choice = promela_select_choice(p, stmt, keyword);
  }
  return promela_expect(p, PROMELA_T_RPAREN, "after the range") && check_index(p, stmt) &&
         (stmt->kind != PROMELA_FOR_IN || check_collection(p, stmt));
}

/* Parse `for` and `select`, starting at the keyword, into a fresh node. for: for ( head )
 * [;] { sequence } */
static bool promela_parse_for(struct promela_parser *p, struct promela_stmt *stmt) {
  stmt->kind = PROMELA_FOR;
  if (!parse_head(p, stmt)) {
    skip_head(p);
    return false;
  }
  promela_end_stmt(p, stmt);
  promela_warn_of_empty_range(p, stmt);
  while (promela_at(p, PROMELA_T_SEMICOLON) || promela_at(p, PROMELA_T_ARROW))
    promela_advance(p);
  struct promela_stmt *outer = p->loop;
  p->loop = stmt;
  p->is_at_guard = false;
  stmt->body = p->grammar->block(p, "before the body of 'for'");
  p->loop = outer;
  return stmt->body != NULL;
}

static bool promela_parse_select(struct promela_parser *p, struct promela_stmt *stmt) {
  int32_t low;
  int32_t high;
  stmt->kind = PROMELA_SELECT;
  if (!parse_head(p, stmt))
    return false;
  promela_end_stmt(p, stmt);
  const bool is_constant = !promela_is_dry(p) && promela_fold_as_spin(stmt->a, &low) &&
                           promela_fold_as_spin(stmt->b, &high);
  if (is_constant && low > high) {
    if (promela_error(p, promela_position_of(stmt->a), "there is no value from %d to %d", low,
                      high))
      promela_hint_at_names_range(p, stmt->a, stmt->b);
    return false;
  }
  if (p->d_step != NULL && !(is_constant && low == high) && !p->model->is_tolerant &&
      promela_soft_error(p, (struct promela_position){.span = stmt->span, .call = stmt->call},
                         "a d_step makes no choice, so this select would take only one value"))
    promela_hint(p, "write atomic instead of d_step, or select before the d_step");
  return true;
}

/* ---- sequences ---- */

static bool at_end_of_sequence(const struct promela_parser *p) {
  return promela_at(p, PROMELA_T_RBRACE) || promela_at(p, PROMELA_T_FI) ||
         promela_at(p, PROMELA_T_OD) || promela_at(p, PROMELA_T_OPTION) ||
         promela_at(p, PROMELA_T_END) || promela_starts_unit(p->token.kind);
}

static bool at_separator(const struct promela_parser *p) {
  return promela_at(p, PROMELA_T_SEMICOLON) || promela_at(p, PROMELA_T_ARROW);
}

struct promela_sequence *promela_parse_block(struct promela_parser *p, const char *what) {
  const struct promela_position begin = p->token.position;
  if (!promela_expect(p, PROMELA_T_LBRACE, what))
    return NULL;
  promela_open_scope(p);
  struct promela_sequence *sequence = promela_parse_sequence(p);
  promela_close_scope(p);
  if (sequence == NULL || promela_take(p, PROMELA_T_RBRACE))
    return sequence;
  if (p->stopped)
    return NULL;
  promela_unexpected(p, "'}'");
  if (begin.span.source != NULL)
    diag_add(p->diag, DIAG_NOTE, begin.span, "to close this '{'");
  promela_stop(p);
  return NULL;
}

/* ---- if and do ---- */

/* Warns of an `else` that is not first in its option, where it never blocks. */
static void warn_of_else(struct promela_parser *p, const struct promela_sequence *option) {
  for (uint32_t i = 1; i < option->n; i++)
    if (option->at[i]->kind == PROMELA_ELSE) {
      diag_warning(p->diag, option->at[i]->span,
                   "this 'else' is not the first statement of an option");
      promela_hint(p, "an option begins with '::', as in :: else -> skip");
    }
}

static bool check_else(struct promela_parser *p, const struct promela_stmt *stmt) {
  const struct promela_stmt *first = NULL;
  for (uint32_t i = 0; i < stmt->options.n; i++) {
    const struct promela_sequence *option = stmt->options.at[i];
    warn_of_else(p, option);
    if (option->n == 0 || option->at[0]->kind != PROMELA_ELSE)
      continue;
    const struct promela_stmt *other = option->at[0];
    if (first != NULL) {
      promela_soft_error(p, (struct promela_position){.span = other->span, .call = other->call},
                         "there is a second 'else' in this selection");
      return false;
    }
    first = other;
  }
  return true;
}

/* option: :: sequence, or a family of them (family.c) */
static bool parse_options(struct promela_parser *p, struct promela_stmt *stmt,
                          enum promela_token_kind close) {
  const char *word = close == PROMELA_T_FI ? "if" : "do";
  if (!promela_at(p, PROMELA_T_OPTION)) {
    promela_unexpected(p, arena_printf(p->arena, "'::' and the first option of '%s'", word));
    return promela_stop(p);
  }
  while (promela_at(p, PROMELA_T_OPTION)) {
    struct promela_option_head head = {.sign = promela_place(&p->token),
                                       .spelled = p->token.position.spelled};
    promela_advance(p);
    p->is_at_guard = true;
    head.has_prefix = promela_at_prefix(p);
    if (head.has_prefix) {
      if (!promela_parse_prefixed(p, &stmt->options, head))
        return false;
      continue;
    }
    struct promela_sequence *option = promela_parse_option(p, head, NULL);
    if (option == NULL)
      return false;
    promela_note_option(p, option);
    *ARENA_PUSH(p->tree, &stmt->options) = option;
  }
  if (promela_take(p, close))
    return true;
  if (p->stopped)
    return false;
  promela_unexpected(p, arena_printf(p->arena, "'%s'", promela_token_name(close)));
  diag_add(p->diag, DIAG_NOTE, stmt->span, "to close this '%s'", word);
  return promela_stop(p);
}

static bool parse_selection(struct promela_parser *p, struct promela_stmt *stmt) {
  const bool is_loop = promela_at(p, PROMELA_T_DO);
  struct promela_stmt *outer = p->loop;
  stmt->kind = is_loop ? PROMELA_DO : PROMELA_IF;
  stmt->code = is_loop ? "do" : "if";
  promela_advance(p);
  if (is_loop)
    p->loop = stmt;
  const bool ok = parse_options(p, stmt, is_loop ? PROMELA_T_OD : PROMELA_T_FI);
  p->loop = outer;
  if (ok)
    check_else(p, stmt);
  return ok;
}

/* ---- blocks ---- */

static bool parse_atomic(struct promela_parser *p, struct promela_stmt *stmt) {
  stmt->kind = PROMELA_ATOMIC;
  stmt->code = "atomic";
  promela_advance(p);
  stmt->body = promela_parse_block(p, "after 'atomic'");
  if (stmt->body != NULL)
    promela_action_of(stmt->body, true);
  return stmt->body != NULL;
}

/* p->d_step is the outermost d_step. Entering it hides the enclosing loop, so that a break
 * cannot leave it. */
static bool parse_d_step(struct promela_parser *p, struct promela_stmt *stmt) {
  struct promela_stmt *outer = p->d_step;
  struct promela_stmt *loop = p->loop;
  stmt->kind = PROMELA_D_STEP;
  stmt->code = "d_step";
  stmt->loop = loop;
  if (outer == NULL) {
    p->d_step = stmt;
    p->is_at_guard = true;
    p->loop = NULL;
  }
  promela_advance(p);
  stmt->body = promela_parse_block(p, "after 'd_step'");
  if (stmt->body != NULL)
    promela_action_of(stmt->body, true);
  p->d_step = outer;
  p->loop = loop;
  return stmt->body != NULL;
}

static bool parse_braces(struct promela_parser *p, struct promela_stmt *stmt) {
  stmt->kind = PROMELA_BLOCK;
  stmt->code = "{";
  stmt->body = promela_parse_block(p, "");
  return stmt->body != NULL;
}

/* A call of an inline, without a target for its result. */
static struct promela_stmt *parse_call_stmt(struct promela_parser *p) {
  struct promela_name *name = promela_intern(p, p->token.text, p->token.length);
  return promela_parse_call(p, name->inline_def, NULL);
}

static bool at_call(struct promela_parser *p) {
  return promela_at(p, PROMELA_T_NAME) &&
         promela_intern(p, p->token.text, p->token.length)->inline_def != NULL;
}

/* ---- one statement ---- */

static bool parse_kind(struct promela_parser *p, struct promela_stmt *stmt) {
  switch (p->token.kind) {
  case PROMELA_T_IF:
  case PROMELA_T_DO:
    return parse_selection(p, stmt);
  case PROMELA_T_FOR:
    return promela_parse_for(p, stmt);
  case PROMELA_T_SELECT:
    return promela_parse_select(p, stmt);
  case PROMELA_T_ATOMIC:
    return parse_atomic(p, stmt);
  case PROMELA_T_D_STEP:
    return parse_d_step(p, stmt);
  case PROMELA_T_LBRACE:
    return parse_braces(p, stmt);
  default:
    return promela_at_binder(p, "each") ? promela_parse_each(p, stmt)
                                        : promela_parse_simple(p, stmt);
  }
}

/* A proctype's name before ':' begins a remote reference, not a label. */
static bool at_label(struct promela_parser *p) {
  return promela_at(p, PROMELA_T_NAME) && promela_peek(p)->kind == PROMELA_T_COLON &&
         promela_intern(p, p->token.text, p->token.length)->proctype == NULL;
}

/* Labels that have been read. They are declared once their statement exists. */
struct pending_labels {
  struct {
    struct promela_name *name;
    struct promela_position position;
    uint32_t home;
  } *at;
  uint32_t n, capacity;
};

/* Each copy under a binder would have a label or variable of its own. */
static bool check_unbound(struct promela_parser *p, const char *what) {
  if (p->bound == NULL)
    return true;
  if (promela_error(p, p->token.position, "%s cannot stand under 'any' or 'each'", what))
    promela_hint(p, "put it in front of the selection or the 'each'");
  return promela_stop(p);
}

/* labels: {NAME :} */
static bool parse_labels(struct promela_parser *p, struct pending_labels *labels) {
  while (at_label(p)) {
    struct promela_position position;
    if (!check_unbound(p, "a label"))
      return false;
    struct promela_name *name = promela_new_name(p, "a label", &position);
    if (name == NULL)
      return false;
    promela_advance(p);
    p->has_labels = true;
    ARENA_PUSH(p->arena, labels);
    labels->at[labels->n - 1].name = name;
    labels->at[labels->n - 1].position = position;
    labels->at[labels->n - 1].home = promela_home(p, name);
    if (promela_at_declaration(p) || promela_at(p, PROMELA_T_XR) ||
        promela_at(p, PROMELA_T_XS)) {
      promela_soft_error(p, position,
                         "a label goes before a statement, not before a declaration");
      struct promela_variables known = {0}; /* parse it anyway, to avoid "undeclared" errors */
      if (promela_at_declaration(p))
        (void)promela_parse_declaration(p, PROMELA_DECL_LOCAL, NULL, &known);
      p->panic = true;
      return false;
    }
  }
  return true;
}

/* A label without a statement gets a skip. */
static void make_skip(struct promela_parser *p, struct promela_stmt *stmt,
                      struct promela_position position) {
  stmt->kind = PROMELA_EXPR;
  stmt->a = promela_number(p, 1, position);
  stmt->span = position.span;
  stmt->call = position.call;
  stmt->code = "skip";
  stmt->is_implied = true;
}

/* Parses a statement with its labels. */
static struct promela_stmt *parse_stmt(struct promela_parser *p) {
  struct pending_labels labels = {0};
  if (!promela_nest(p) || !parse_labels(p, &labels))
    return NULL;
  p->log.n = 0;
  struct promela_stmt *stmt = promela_new_stmt(p, PROMELA_EXPR);
  const uint32_t first = p->n_consumed;
  bool ok = true;
  p->is_at_guard |= labels.n > 0;
  const bool was_at_guard = p->is_at_guard; /* even the body of an empty `each` changes it */
  if (labels.n > 0 && (at_separator(p) || at_end_of_sequence(p))) {
    make_skip(p, stmt, labels.at[0].position);
  } else if (at_call(p)) {
    stmt = parse_call_stmt(p);
    ok = stmt != NULL;
  } else {
    ok = parse_kind(p, stmt);
  }
  if (ok) {
    stmt->first_token = first;
    stmt->end_token = p->n_consumed;
    promela_clear_if_empty(stmt);
  }
  p->depth--;
  p->has_statements = true;
  p->is_at_guard = was_at_guard && ok && promela_is_empty_block(stmt);
  for (uint32_t i = 0; ok && i < labels.n; i++) {
    struct promela_label *label =
        promela_declare_label(p, labels.at[i].name, labels.at[i].position, stmt);
    if (label == NULL)
      continue;
    label->home = labels.at[i].home;
    *ARENA_PUSH(p->arena, &stmt->labels) = label;
  }
  return ok ? stmt : NULL;
}

/* unless stmt, after the main statement */
static struct promela_stmt *parse_escape(struct promela_parser *p, struct promela_stmt *main) {
  const struct promela_position position = p->token.position;
  struct promela_stmt *stmt = promela_new_stmt(p, PROMELA_UNLESS);
  p->model->uses_unless = true;
  promela_advance(p);
  if (at_label(p)) {
    promela_error(p, p->token.position, "a label cannot follow 'unless'");
    return NULL;
  }
  const struct promela_position begin = p->token.position;
  p->is_at_guard = true;
  struct promela_stmt *escape = parse_stmt(p);
  if (escape == NULL)
    return NULL;
  stmt->code = "unless";
  stmt->span = position.span;
  struct promela_sequence *body = ARENA_NEW(p->tree, struct promela_sequence);
  struct promela_sequence *other = ARENA_NEW(p->tree, struct promela_sequence);
  body->span = main->span;
  other->span = begin.span;
  *ARENA_PUSH(p->tree, body) = main;
  *ARENA_PUSH(p->tree, other) = escape;
  promela_open_option(p, other);
  stmt->body = body;
  stmt->escape = other;
  return stmt;
}

/* (xr | xs) lvalue {, lvalue} */
static struct promela_stmt *parse_exclusive(struct promela_parser *p) {
  struct promela_stmt *stmt = promela_new_stmt(p, PROMELA_EXCLUSIVE);
  stmt->text = promela_token_name(p->token.kind);
  promela_advance(p);
  do {
    struct promela_expr *channel = promela_parse_lvalue(p, true);
    if (channel == NULL)
      return NULL;
    if (channel->type.base != PROMELA_CHAN) {
      promela_error(p, promela_position_of(channel), "'%s' needs a channel", stmt->text);
      return NULL;
    }
    *ARENA_PUSH(p->tree, &stmt->arguments) = channel;
  } while (promela_take(p, PROMELA_T_COMMA));
  *ARENA_PUSH(p->tree, &p->proctype->exclusive) = stmt;
  promela_end_stmt(p, stmt);
  return stmt;
}

/* A local declaration. One before all statements (`at_start`) is initialised when the process
 * starts, and needs no step. */
static struct promela_stmt *parse_declare(struct promela_parser *p) {
  struct promela_stmt *stmt = promela_new_stmt(p, PROMELA_DECLARE);
  stmt->first_token = p->n_consumed;
  stmt->at_start = !p->has_statements && p->depth == 0;
  if (!promela_parse_declaration(p, PROMELA_DECL_LOCAL, NULL, &stmt->variables))
    return NULL;
  promela_note_declaration(p, stmt);
  promela_end_stmt(p, stmt);
  return stmt;
}

static struct promela_stmt *parse_step(struct promela_parser *p) {
  p->log.n = 0;
  if (promela_at_declaration(p))
    return check_unbound(p, "a declaration") ? parse_declare(p) : NULL;
  if (promela_at(p, PROMELA_T_XR) || promela_at(p, PROMELA_T_XS))
    return check_unbound(p, "a declaration") ? parse_exclusive(p) : NULL;
  struct promela_stmt *stmt = parse_stmt(p);
  if (stmt != NULL && promela_at(p, PROMELA_T_UNLESS))
    stmt = parse_escape(p, stmt);
  return stmt;
}

/* Skips the rest of a faulty step. Returns false if parsing cannot continue. */
static bool recover(struct promela_parser *p) {
  promela_recover(p);
  return !p->stopped && !promela_at(p, PROMELA_T_END);
}

/* An assignment as the guard of an option is always executable: often == was meant. */
static void check_guard(struct promela_parser *p, const struct promela_stmt *stmt) {
  if (stmt->kind != PROMELA_ASSIGN || !promela_at(p, PROMELA_T_ARROW))
    return;
  diag_warning(p->diag, stmt->span, "this guard assigns, so it can always be chosen");
  diag_hint(p->diag, "to compare, write '=='");
}

/* A faulty step is skipped, so the result is NULL only if parsing is abandoned. */
struct promela_sequence *promela_parse_sequence(struct promela_parser *p) {
  bool is_guard = p->consumed == PROMELA_T_OPTION;
  struct promela_sequence *sequence = ARENA_NEW(p->tree, struct promela_sequence);
  const struct promela_position begin = p->token.position;
  const uint32_t depth = p->depth;
  do {
    struct promela_stmt *stmt = parse_step(p);
    if (stmt != NULL)
      *ARENA_PUSH(p->tree, sequence) = stmt;
    if (stmt != NULL && is_guard)
      check_guard(p, stmt);
    is_guard = false;
    if (stmt != NULL && !at_separator(p) && !at_end_of_sequence(p))
      promela_unexpected(p, "';' or '->' after this statement");
    p->depth = depth;
    if (p->panic && !recover(p))
      break;
    if (!at_separator(p))
      break;
    while (at_separator(p))
      promela_advance(p);
  } while (!at_end_of_sequence(p));
  sequence->span = promela_span_from(p, begin);
  return p->stopped ? NULL : sequence;
}
