/* parser.c - token matching, error recovery and statement nodes. See parser.h. */
#include "lang/promela/parse/parser.h"

/* ---- tokens ---- */

bool promela_take(struct promela_parser *p, enum promela_token_kind kind) {
  if (!promela_at(p, kind))
    return false;
  promela_advance(p);
  return true;
}

/* The position just after the last consumed token. */
static struct promela_position after_last(const struct promela_parser *p) {
  struct promela_position position = {
      .span = {p->last_span.source, p->last_span.end, p->last_span.end}};
  if (p->last_span.source == NULL)
    position = p->token.position;
  return position;
}

/* Reports "expected `wanted`", in words that fit what was found instead. Returns false. */
static bool report_missing(struct promela_parser *p, struct promela_position position,
                           const char *wanted) {
  if (p->panic)
    return false;
  const struct promela_token token = p->token;
  if (token.kind == PROMELA_T_END) {
    promela_error(p, after_last(p), "expected %s, but the text ends here", wanted);
    return promela_stop(p);
  }
  if (token.kind == PROMELA_T_OTHER && token.length > 0 && token.text[0] == '"') {
    promela_error(p, token.position, "this string is not closed on its line");
    return promela_stop(p);
  }
  if (token.kind == PROMELA_T_OTHER && (unsigned char)token.text[0] < ' ')
    return promela_error(p, position, "this byte means nothing here"), false;
  const bool reported =
      token.implied
          ? promela_error(p, after_last(p), "expected %s, but the line ends here", wanted)
          : promela_error(p, position, "expected %s, but found '%.*s'", wanted,
                          (int)MIN_OF(token.length, 40), token.text);
  if (reported)
    promela_hint_for(p, wanted);
  return false;
}

bool promela_unexpected(struct promela_parser *p, const char *wanted) {
  return report_missing(p, p->token.position, wanted);
}

bool promela_expect(struct promela_parser *p, enum promela_token_kind kind, const char *where) {
  if (promela_take(p, kind))
    return true;
  if (p->panic)
    return false;
  const bool on_later_line =
      p->token.newline && p->last_span.source == p->token.position.span.source;
  return report_missing(p, on_later_line ? after_last(p) : p->token.position,
                        arena_printf(p->arena, "'%s' %s", promela_token_name(kind), where));
}

struct span promela_span_from(const struct promela_parser *p, struct promela_position begin) {
  struct span span = begin.span;
  if (p->last_span.source == span.source && p->last_span.end > span.end)
    span.end = p->last_span.end;
  return span;
}

const char *promela_logged_text(const struct promela_parser *p, uint32_t begin) {
  if (begin >= p->log.n)
    return "";
  return promela_join(p->arena, p->log.at + begin, p->log.n - begin, false);
}

/* ---- error recovery ---- */

static bool ends_sequence(enum promela_token_kind kind) {
  return kind == PROMELA_T_OPTION || kind == PROMELA_T_FI || kind == PROMELA_T_OD;
}

bool promela_starts_unit(enum promela_token_kind kind) {
  switch (kind) {
  case PROMELA_T_PROCTYPE:
  case PROMELA_T_D_PROCTYPE:
  case PROMELA_T_ACTIVE:
  case PROMELA_T_INIT:
  case PROMELA_T_NEVER:
  case PROMELA_T_LTL:
  case PROMELA_T_INLINE:
  case PROMELA_T_TYPEDEF:
  case PROMELA_T_TRACE:
  case PROMELA_T_NOTRACE:
    return true;
  default:
    return false;
  }
}

/* Nested blocks are skipped as a whole. An arrow inside parentheses belongs to a conditional
 * expression and is no separator. A keyword that normally begins a unit is skipped if it is
 * itself the error (at p->note), as in `run init()`. */
void promela_recover(struct promela_parser *p) {
  uint32_t blocks = 0;
  if (promela_starts_unit(p->token.kind) &&
      p->note.span.source == p->token.position.span.source &&
      p->note.span.begin == p->token.position.span.begin)
    promela_advance(p);
  while (!promela_at(p, PROMELA_T_END) && !promela_starts_unit(p->token.kind)) {
    const enum promela_token_kind kind = p->token.kind;
    if (blocks == 0 &&
        (ends_sequence(kind) || kind == PROMELA_T_RBRACE || kind == PROMELA_T_SEMICOLON ||
         (kind == PROMELA_T_ARROW && p->parentheses == 0)))
      break;
    if (kind == PROMELA_T_LBRACE || kind == PROMELA_T_IF || kind == PROMELA_T_DO)
      blocks++;
    if (blocks > 0 &&
        (kind == PROMELA_T_RBRACE || kind == PROMELA_T_FI || kind == PROMELA_T_OD))
      blocks--;
    promela_advance(p);
  }
  p->panic = p->stopped;
  p->parentheses = 0;
}

/* Skips to the next unit or semicolon outside braces. */
void promela_recover_unit(struct promela_parser *p) {
  uint32_t blocks = 0;
  while (!promela_at(p, PROMELA_T_END) && !promela_starts_unit(p->token.kind)) {
    const enum promela_token_kind kind = p->token.kind;
    if (kind == PROMELA_T_SEMICOLON && blocks == 0)
      break;
    if (kind == PROMELA_T_LBRACE)
      blocks++;
    if (blocks > 0 && kind == PROMELA_T_RBRACE)
      blocks--;
    promela_advance(p);
  }
  p->panic = p->stopped;
  p->parentheses = 0;
}

/* ---- statements ---- */

/* A statement that starts at the current token. If that token is an argument of an inline or
 * macro, the statement starts at the parameter that it `replaces`, or at the macro call
 * (`use`). */
struct promela_stmt *promela_new_stmt(struct promela_parser *p, enum promela_stmt_kind kind) {
  struct promela_stmt *stmt = ARENA_NEW(p->tree, struct promela_stmt);
  stmt->kind = kind;
  const struct promela_token *t = &p->token;
  stmt->span = t->replaces != NULL     ? t->replaces->span
               : t->use.source != NULL ? t->use
                                       : t->position.span;
  stmt->call = t->replaces != NULL ? t->replaces->call : t->position.call;
  stmt->code = "";
  return stmt;
}

const char *promela_bound_values(struct promela_parser *p) {
  const char *text = NULL;
  for (struct promela_bound *b = p->bound; b != NULL; b = b->previous) {
    if (b->is_of_statement && b->has_value && b->is_wanted)
      text = arena_printf(p->tree, "%s = %d%s%s", b->name->text, (int)b->number,
                          text == NULL ? "" : ", ", text == NULL ? "" : text);
    b->is_wanted = false;
  }
  return text;
}

/* The span extends to p->last_in_text. */
void promela_end_stmt(struct promela_parser *p, struct promela_stmt *stmt) {
  if (p->last_in_text.source == stmt->span.source && p->last_in_text.end > stmt->span.end)
    stmt->span.end = p->last_in_text.end;
  stmt->code = promela_join(p->tree, p->log.at, p->log.n, false);
  stmt->values = promela_bound_values(p);
  promela_show_stmt(p, stmt);
}
