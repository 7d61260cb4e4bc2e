/* shown.c - the texts of a Promela statement under macros and inlines.
 *
 * Reports show its tokens, with the arguments of inlines. A macro call that lies wholly within
 * the statement stays as written, and one that reaches beyond it is expanded.
 *
 * Trail files name it by its key, which must never change: the source text, with whole macro
 * calls, in which each parameter is replaced. The key of an argument or of a part of a loop's
 * head is joined from its tokens, and only object-like macros get their names back.
 */
#include "lang/promela/parse/parser.h"

#include "base/ascii.h"
#include "ir/ir.h"

#include <stdio.h>
#include <string.h>

static bool is_same_span(struct span a, struct span b) {
  return a.source == b.source && a.begin == b.begin && a.end == b.end;
}

static bool is_name(struct span span) {
  for (uint32_t i = span.begin; i < span.end; i++)
    if (!ascii_is_name_part(span.source->text[i]))
      return false;
  return span.begin < span.end;
}

/* The text on one line, without control characters, truncated to PROMELA_TEXT_WIDTH. */
static const char *one_line(struct promela_parser *p, const char *text) {
  const struct source line = {.text = text, .length = (uint32_t)strlen(text)};
  return source_squeeze(p->tree, (struct span){&line, 0, line.length}, PROMELA_TEXT_WIDTH);
}

/* ---- keys from tokens ---- */

/* True if the token replaces a parameter that came out of the macro used at `use`. */
static bool replaces_in(const struct promela_token *token, struct span use) {
  return token->replaces != NULL && is_same_span(token->replaces->span, use);
}

/* The number of tokens from index i on that one object-like macro produced, or 0. Such tokens
 * have the macro's name as their `span`, and a position in its definition as `spelled`. */
static uint32_t macro_length(const struct promela_token *token, uint32_t i, uint32_t n) {
  const struct span use = token[i].position.span;
  uint32_t end = i;
  if (token[i].position.spelled.source == NULL || use.source == NULL || !is_name(use))
    return 0;
  for (uint32_t k = 0; k < n; k++)
    if (replaces_in(&token[k], use))
      return 0;
  while (end < n && is_same_span(token[end].position.span, use) &&
         token[end].replaces == token[i].replaces)
    end++;
  return end - i;
}

/* Joins tokens into a key, restoring the names of object-like macros. */
static const char *key_of_tokens(struct promela_parser *p, const struct promela_token *token,
                                 uint32_t n) {
  p->display.n = 0;
  for (uint32_t i = 0; i < n && p->display.n <= PROMELA_TEXT_WIDTH;) {
    const uint32_t length = macro_length(token, i, n);
    struct promela_token *copy = ARENA_PUSH(p->arena, &p->display);
    *copy = token[i];
    if (length > 0) {
      copy->kind = PROMELA_T_NAME;
      copy->text = copy->position.span.source->text + copy->position.span.begin;
      copy->length = copy->position.span.end - copy->position.span.begin;
    }
    i += length > 0 ? length : 1;
  }
  return one_line(p, promela_join(p->tree, p->display.at, p->display.n, false));
}

/* ---- from the source ---- */

/* The length of the word, quoted literal or other character that begins a text. */
static size_t lexeme_length(const char *text) {
  size_t n = 1;
  if (*text == '"' || *text == '\'') {
    while (text[n] != '\0' && text[n] != *text)
      n += text[n] == '\\' && text[n + 1] != '\0' ? 2 : 1;
    return n + (text[n] != '\0' ? 1 : 0);
  }
  while (ascii_is_name_part(*text) && ascii_is_name_part(text[n]))
    n++;
  return n;
}

static const char *argument_for(const struct promela_call *call, bool is_key, const char *word,
                                size_t n) {
  for (uint32_t i = 0; i < call->shown->n_parameters; i++)
    if (strncmp(call->shown->parameter[i], word, n) == 0 &&
        call->shown->parameter[i][n] == '\0')
      return is_key ? call->key[i] : call->shown->argument[i];
  return NULL;
}

/* The text of the span with the arguments of the call; NULL if it has no parameter. */
static const char *substituted(struct promela_parser *p, struct span span,
                               const struct promela_call *call, bool is_key) {
  if (call == NULL || call->shown->n_parameters == 0)
    return NULL;
  char text[2 * PROMELA_TEXT_WIDTH] = "";
  size_t used = 0;
  bool has_argument = false;
  const char *at = source_squeeze(p->tree, span, PROMELA_TEXT_WIDTH);
  while (*at != '\0' && used < sizeof text) {
    const size_t n = lexeme_length(at);
    const char *argument = argument_for(call, is_key, at, n);
    has_argument |= argument != NULL;
    used += (size_t)(argument != NULL
                         ? snprintf(text + used, sizeof text - used, "%s", argument)
                         : snprintf(text + used, sizeof text - used, "%.*s", (int)n, at));
    at += n;
  }
  return has_argument ? one_line(p, text) : NULL;
}

/* ---- what reports show ---- */

static bool lies_in(struct span inner, struct span outer) {
  return inner.source == outer.source && inner.begin >= outer.begin &&
         inner.begin < outer.end && inner.end <= outer.end;
}

static bool is_from_macro(const struct promela_token *t) {
  return t->replaces == NULL && t->position.spelled.source != NULL;
}

/* True if the macro call has also produced a token next to those logged from begin to end. */
static bool reaches_beyond(const struct promela_parser *p, struct span call, uint32_t begin,
                           uint32_t end) {
  return lies_in(begin > 0 ? promela_place(&p->log.at[begin - 1]) : p->before_log, call) ||
         lies_in(promela_place(end < p->log.n ? &p->log.at[end] : &p->token), call);
}

/* An argument of an inline, or a whole macro call, becomes one token. */
static const char *show_tokens(struct promela_parser *p, uint32_t begin, uint32_t end) {
  const struct promela_token *log = p->log.at;
  p->display.n = 0;
  for (uint32_t i = begin; i < end && p->display.n <= PROMELA_TEXT_WIDTH;) {
    struct promela_token t = log[i++];
    const struct span span = t.position.span;
    const char *text = t.replaces == NULL ? NULL : t.replaces->argument;
    t.space |= t.newline;
    while (text != NULL && i < end && log[i].replaces == t.replaces)
      i++;
    if (is_from_macro(&t) && !reaches_beyond(p, span, begin, end)) {
      while (p->display.n > 0 && lies_in(promela_place(&p->display.at[p->display.n - 1]), span))
        t.space = p->display.at[--p->display.n].space;
      while (i < end && lies_in(promela_place(&log[i]), span))
        i++;
      text = substituted(p, span, t.position.call, false);
      text = text != NULL ? text : source_squeeze(p->tree, span, PROMELA_TEXT_WIDTH);
    }
    if (text != NULL && *text != '\0') {
      t.kind = PROMELA_T_NAME;
      t.text = text;
      t.length = (uint32_t)strlen(text);
    }
    *ARENA_PUSH(p->arena, &p->display) = t;
  }
  return one_line(p, promela_join(p->tree, p->display.at, p->display.n, false));
}

void promela_show_stmt(struct promela_parser *p, struct promela_stmt *stmt) {
  struct span own = {stmt->span.source, stmt->span.end, stmt->span.begin};
  stmt->whole = stmt->span;
  stmt->display.key = substituted(p, stmt->span, stmt->call, true);
  if (!reaches_beyond(p, stmt->span, 0, p->log.n)) {
    stmt->display.shown = substituted(p, stmt->span, stmt->call, false);
    stmt->has_arguments = stmt->display.shown != NULL;
    return;
  }
  stmt->display.shown = show_tokens(p, 0, p->log.n);
  for (uint32_t i = 0; i < p->log.n; i++) {
    const struct span span = promela_place(&p->log.at[i]);
    if (!lies_in(span, stmt->whole))
      return;
    own.begin = MIN_OF(span.begin, own.begin);
    own.end = MAX_OF(span.end, own.end);
  }
  stmt->span = own;
}

struct promela_text promela_show_part(struct promela_parser *p, uint32_t begin,
                                      const struct promela_expr *e) {
  struct promela_text text = {show_tokens(p, begin, p->log.n), NULL};
  for (uint32_t i = begin; i < p->log.n && text.key == NULL; i++)
    if (p->log.at[i].replaces != NULL)
      text.key = key_of_tokens(p, p->log.at + begin, p->log.n - begin);
  if (text.key == NULL && e != NULL)
    text.key = source_squeeze(p->tree, e->span, PROMELA_PART_WIDTH);
  return text;
}

/* The first call at this place, if it is under a binder. */
static const struct ts_call *first_copy(struct promela_parser *p, struct span place,
                                        const struct ts_call *call) {
  const uint64_t where = (uintptr_t)place.source + ((uint64_t)place.begin << 32);
  const uint64_t outer = call->outer == NULL ? 0 : (uintptr_t)call->outer->first;
  if (p->bound == NULL)
    return call;
  if (pair_map_find(&p->copied_calls, where, outer) == PAIR_MAP_NONE) {
    pair_map_add(p->tree, &p->copied_calls, where, outer, p->first_calls.n);
    *ARENA_PUSH(p->tree, &p->first_calls) = call;
  }
  return p->first_calls.at[pair_map_find(&p->copied_calls, where, outer)];
}

bool promela_is_within(const struct promela_call *at, const struct promela_call *call) {
  while (at != NULL && at != call)
    at = at->outer;
  return at == call;
}

/* An argument with a name of `any` or `each` is written again, with the value in its place. */
static const char *valued_argument(struct promela_parser *p,
                                   const struct promela_tokens *argument, const char *shown) {
  struct promela_tokens tokens = {0};
  bool has_value = false;
  for (uint32_t i = 0; i < argument->n; i++) {
    struct promela_token t = argument->at[i];
    const struct promela_bound *b = p->bound;
    while (b != NULL && !(promela_token_is(&t, b->name->text) &&
                          promela_is_within(t.position.call, b->call)))
      b = b->previous;
    if (b != NULL && b->has_value && (i == 0 || argument->at[i - 1].kind != PROMELA_T_DOT)) {
      t.text = arena_printf(p->tree, "%d", (int)b->number);
      t.length = (uint32_t)strlen(t.text);
      has_value = true;
    }
    *ARENA_PUSH(p->tree, &tokens) = t;
  }
  return has_value ? promela_join(p->tree, tokens.at, tokens.n, false) : shown;
}

static const char *valued_text(struct promela_parser *p, const struct promela_call *call,
                               const struct promela_tokens *arguments, uint32_t n,
                               const struct ts_call *shown) {
  const char *list = "";
  if (p->bound == NULL)
    return shown->text;
  for (uint32_t i = 0; i < n; i++)
    list = one_line(p, arena_printf(p->tree, "%s%s%s", list, i > 0 ? ", " : "",
                                    valued_argument(p, &arguments[i], shown->argument[i])));
  return arena_printf(p->model->arena, "%s(%s)", call->name, list);
}

/* The log ends with the arguments and the commas between them. */
void promela_note_arguments(struct promela_parser *p, struct promela_call *call,
                            const struct promela_tokens *parameters,
                            const struct promela_tokens *arguments) {
  struct arena *arena = p->model->arena;
  struct ts_call *shown = ARENA_NEW(arena, struct ts_call);
  const char *list = "";
  *shown = (struct ts_call){.position = ir_position(call->span),
                            .outer = call->outer == NULL ? NULL : call->outer->shown,
                            .n_parameters = parameters->n,
                            .parameter = ARENA_ARRAY(arena, parameters->n, const char *),
                            .argument = ARENA_ARRAY(arena, parameters->n, const char *)};
  call->key = ARENA_ARRAY(p->tree, parameters->n, const char *);
  for (uint32_t i = parameters->n, end = p->log.n; i-- > 0; end -= arguments[i].n + 1) {
    shown->parameter[i] = arena_text(arena, parameters->at[i].text, parameters->at[i].length);
    shown->argument[i] = arena_printf(arena, "%s", show_tokens(p, end - arguments[i].n, end));
    call->key[i] = key_of_tokens(p, arguments[i].at, arguments[i].n);
    list = one_line(
        p, arena_printf(p->tree, "%s%s%s", i > 0 ? ", " : "", shown->argument[i], list));
  }
  shown->text = arena_printf(arena, "%s(%s)", call->name, list);
  call->valued = valued_text(p, call, arguments, parameters->n, shown);
  shown->first = first_copy(p, call->span, shown);
  call->shown = shown;
}
