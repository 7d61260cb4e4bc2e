/* loop.c - parses the Promela statements for and select.
 *
 *   for     for ( lvalue : expr .. expr ) [;] { sequence } | for ( lvalue in lvalue ) …
 *   select  select ( lvalue : expr .. expr )
 *
 * Spin makes a select one step only if it has literal bounds, outside an inline
 * (`has_literal_bounds`).
 */
#include "lang/promela/parse/parser.h"

#include <stdlib.h>

/* Whether the current token is a number that is directly followed by `end`. */
static bool at_literal(struct promela_parser *p, enum promela_token_kind end) {
  return promela_at(p, PROMELA_T_NUMBER) && promela_peek(p)->kind == end;
}

/* : expr .. expr */
static bool parse_range(struct promela_parser *p, struct promela_stmt *stmt,
                        struct promela_loop_head *head) {
  promela_advance(p);
  uint32_t begin = p->log.n;
  const bool is_literal = at_literal(p, PROMELA_T_DOTS) && p->token.position.call == NULL;
  stmt->a = promela_parse_expr(p);
  head->a = promela_show_part(p, begin, stmt->a);
  if (stmt->a == NULL || !promela_expect(p, PROMELA_T_DOTS, "between the ends of the range"))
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
  }
  return promela_expect(p, PROMELA_T_RPAREN, "after the range") && check_index(p, stmt) &&
         (stmt->kind != PROMELA_FOR_IN || check_collection(p, stmt));
}

/* for: for ( head ) [;] { sequence } */
bool promela_parse_for(struct promela_parser *p, struct promela_stmt *stmt) {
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
  stmt->body = p->grammar->block(p, "before the body of 'for'");
  p->loop = outer;
  return stmt->body != NULL;
}

bool promela_parse_select(struct promela_parser *p, struct promela_stmt *stmt) {
  int32_t low;
  int32_t high;
  stmt->kind = PROMELA_SELECT;
  if (!parse_head(p, stmt))
    return false;
  promela_end_stmt(p, stmt);
  if (promela_fold(stmt->a, &low) && promela_fold(stmt->b, &high) && low > high) {
    promela_error(p, promela_position_of(stmt->a), "there is no value from %d to %d", low,
                  high);
    return false;
  }
  return true;
}
