/* stream.c - the Promela parser's token stream: expands inlines and inserts implied semicolons.
 *
 * After a call of an inline, reading continues in its body, with the arguments' tokens in place
 * of the parameters. Semicolons are implied by Spin's rules: after `}` and `else`, and inside a
 * body (`in_sequence`) at the end of a line whose last token can end a statement. A separator
 * before another separator or before `}` is dropped.
 *
 * The parser unrolls a binder by rewinding the stream to a mark.
 */
#include "lang/promela/parse/parser.h"

#include "ir/ir.h"
#include "lang/promela/parse/remark.h"
#include "lang/promela/text/origin.h"

#include <string.h>

void promela_stream_start(struct promela_parser *p) {
  promela_read_tokens(p, p->text.at, p->text.at + p->text.n - 1);
}

void promela_read_tokens(struct promela_parser *p, const struct promela_token *begin,
                         const struct promela_token *end) {
  p->frames.n = 0;
  struct promela_frame *frame = ARENA_PUSH(p->arena, &p->frames);
  *frame = (struct promela_frame){.at = begin, .end = end};
  p->has_held = p->has_ahead = false;
  p->last = p->last_token = PROMELA_T_SEMICOLON;
  p->parentheses = 0;
  promela_advance(p);
}

static void leave_frame(struct promela_parser *p) {
  struct promela_frame *top = &p->frames.at[--p->frames.n];
  if (top->inline_def != NULL)
    top->inline_def->is_busy = false;
}

struct promela_mark promela_mark(struct promela_parser *p) {
  struct promela_frame *frame = ARENA_ARRAY(p->tree, p->frames.n, struct promela_frame);
  memcpy(frame, p->frames.at, p->frames.n * sizeof *frame);
  return (struct promela_mark){.frame = frame,
                               .n_frames = p->frames.n,
                               .parentheses = p->parentheses,
                               .n_logged = p->log.n,
                               .n_silent = p->n_silent,
                               .token = p->token,
                               .held = p->held,
                               .ahead = p->ahead,
                               .has_held = p->has_held,
                               .has_ahead = p->has_ahead,
                               .last = p->last,
                               .last_token = p->last_token,
                               .consumed = p->consumed,
                               .last_span = p->last_span,
                               .last_in_text = p->last_in_text,
                               .last_place = p->last_place};
}

void promela_rewind(struct promela_parser *p, const struct promela_mark *mark) {
  if (p->stopped)
    return;
  while (p->frames.n > 0)
    leave_frame(p);
  for (uint32_t i = 0; i < mark->n_frames; i++) {
    *ARENA_PUSH(p->arena, &p->frames) = mark->frame[i];
    if (mark->frame[i].inline_def != NULL)
      mark->frame[i].inline_def->is_busy = true;
  }
  p->parentheses = mark->parentheses;
  p->token = mark->token;
  p->held = mark->held;
  p->ahead = mark->ahead;
  p->has_held = mark->has_held;
  p->has_ahead = mark->has_ahead;
  p->last = mark->last;
  p->last_token = mark->last_token;
  p->consumed = mark->consumed;
  p->last_span = mark->last_span;
  p->last_in_text = mark->last_in_text;
  p->last_place = mark->last_place;
}

struct promela_mark promela_look_ahead(struct promela_parser *p) {
  const struct promela_mark mark = promela_mark(p);
  p->n_silent++;
  return mark;
}

void promela_go_back(struct promela_parser *p, const struct promela_mark *mark) {
  promela_rewind(p, mark);
  p->n_silent = mark->n_silent;
  p->log.n = MIN_OF(p->log.n, mark->n_logged);
}

bool promela_refuse_size(struct promela_parser *p) {
  if (p->form.text == NULL)
    promela_error(p, p->token.position, "inlines expand to more than %u tokens",
                  PROMELA_MAX_TOKENS);
  else if (promela_error(p, p->form.position,
                         "this '%.*s' unrolls the model to more than %u tokens",
                         (int)p->form.length, p->form.text, PROMELA_MAX_TOKENS))
    promela_hint(p, "the sizes of nested ranges multiply: make them smaller, or use a loop");
  return promela_stop(p);
}

/* The argument that replaces a name in an inline's body, or NULL. */
static struct promela_tokens *argument_of(const struct promela_frame *frame,
                                          const struct promela_token *token) {
  if (frame->inline_def == NULL || token->kind != PROMELA_T_NAME)
    return NULL;
  const struct promela_tokens *names = &frame->inline_def->parameters;
  for (uint32_t i = 0; i < names->n; i++)
    if (names->at[i].length == token->length &&
        memcmp(names->at[i].text, token->text, token->length) == 0)
      return &frame->arguments[i];
  return NULL;
}

/* Whether this name, as the next token of embedded C, is a variable of the model. */
static bool is_variable_in_c(const struct promela_parser *p, const struct promela_token *name) {
  const struct promela_token *last = p->c_text->n > 0 ? &p->c_text->at[p->c_text->n - 1] : name;
  const bool is_local = p->proctype != NULL && promela_token_is(last, "->");
  const struct promela_variables *list =
      is_local ? &p->proctype->variables : &p->model->globals;
  for (uint32_t i = 0; i < list->n; i++)
    if (promela_token_is(name, list->at[i]->name))
      return is_local ||
             promela_token_is(last, ".") != (list->at[i]->visibility == PROMELA_HIDDEN);
  return false;
}

/* Whether a parameter in embedded C stays as it is written. Spin replaces none there, and
 * --spin follows it where the name is a variable, so that the text compiles. */
static bool stays_in_c(struct promela_parser *p, const struct promela_token *token,
                       const struct promela_tokens *argument) {
  if (argument->n == 1 &&
      promela_token_is(argument->at, arena_text(p->arena, token->text, token->length)))
    return false;
  const bool follows_spin = p->model->as_spin && is_variable_in_c(p, token);
  if (promela_record_revision(p->model, IR_REVISION_3, follows_spin))
    return true;
  promela_remark(
      p->model, p->diag, token->position.span,
      "the argument of the inline replaces this name; Spin leaves embedded C as it is",
      "if that is not meant, rename the parameter");
  return false;
}

static struct promela_token end_token(const struct promela_parser *p) {
  struct promela_token token = p->text.at[p->text.n - 1];
  token.kind = PROMELA_T_END;
  return token;
}

/* Adapts a token of an argument to the parameter, which the frame below has just read. */
static void replace_parameter(const struct promela_parser *p, struct promela_frame *top,
                              struct promela_token *token) {
  token->replaces = top->replaces;
  if (top->is_first) {
    token->newline = top->first_newline;
    token->space = top->first_space;
    top->is_first = false;
    origin_inherit(p->origins, token, top[-1].at - 1, ORIGIN_BEGIN);
  }
  if (top->at == top->end)
    origin_inherit(p->origins, token, top[-1].at - 1, ORIGIN_END);
}

/* The next token of the innermost frame, with parameters replaced and keywords classified. */
static struct promela_token read_token(struct promela_parser *p) {
  while (!p->stopped) {
    struct promela_frame *top = &p->frames.at[p->frames.n - 1];
    if (top->at == top->end) {
      if (p->frames.n == 1)
        break;
      leave_frame(p);
      continue;
    }
    struct promela_token token = *top->at++;
    if (top->call != NULL)
      token.position.call = top->call;
    if (top->replaces != NULL)
      replace_parameter(p, top, &token);
    /* Inlines that each call the next one twice grow exponentially, so a limit on the depth is
     * not enough. */
    if (++p->n_read > PROMELA_MAX_TOKENS) {
      p->token = token;
      promela_refuse_size(p);
      break;
    }
    if (token.kind == PROMELA_T_STAR && top->at < top->end && !top->at->space &&
        top->at->kind == PROMELA_T_SLASH) {
      /* Left over from an attempt to nest comments. */
      diag_warning(p->diag, token.position.span, "this '*/' closes no comment; it is ignored");
      top->at++;
      continue;
    }
    struct promela_tokens *argument = argument_of(top, &token);
    bool stays = argument == NULL || top->call == NULL;
    if (!stays && p->c_text != NULL)
      stays = stays_in_c(p, &token, argument);
    if (stays) {
      if (token.kind == PROMELA_T_NAME)
        token.kind = promela_keyword(token.text, token.length);
      return token;
    }
    /* The argument gets its own frame, without parameters: its names are the caller's, even if
     * spelled like a parameter. Its first token inherits the white space before the
     * parameter. */
    struct promela_parameter *parameter = ARENA_NEW(p->arena, struct promela_parameter);
    *parameter = (struct promela_parameter){
        token.position.span, token.use.source != NULL ? token.use : token.position.span,
        top->call, top->call->shown->argument[argument - top->arguments]};
    struct promela_frame *frame = ARENA_PUSH(p->arena, &p->frames);
    *frame = (struct promela_frame){.at = argument->at,
                                    .replaces = parameter,
                                    .end = argument->at + argument->n,
                                    .first_newline = token.newline,
                                    .first_space = token.space,
                                    .is_first = true};
  }
  return end_token(p);
}

static bool may_end_statement(enum promela_token_kind kind) {
  switch (kind) {
  case PROMELA_T_RBRACE:
  case PROMELA_T_RPAREN:
  case PROMELA_T_RBRACKET:
  case PROMELA_T_OD:
  case PROMELA_T_FI:
  case PROMELA_T_ELSE:
  case PROMELA_T_BREAK:
  case PROMELA_T_C_CODE:
  case PROMELA_T_C_EXPR:
  case PROMELA_T_C_DECL:
  case PROMELA_T_NAME:
  case PROMELA_T_NUMBER:
  case PROMELA_T_CHAR:
  case PROMELA_T_TRUE:
  case PROMELA_T_FALSE:
  case PROMELA_T_SKIP:
  case PROMELA_T_INCREMENT:
  case PROMELA_T_DECREMENT:
    return true;
  default:
    return false;
  }
}

/* Tokens that continue the previous line, so that no semicolon is implied before them. `-` and
 * `!` are excluded, because either can begin an expression. */
static bool continues_line(enum promela_token_kind kind) {
  switch (kind) {
  case PROMELA_T_SEMICOLON:
  case PROMELA_T_ARROW:
  case PROMELA_T_UNLESS:
  case PROMELA_T_ASSIGN:
  case PROMELA_T_COMMA:
  case PROMELA_T_DOT:
  case PROMELA_T_LBRACKET:
  case PROMELA_T_RBRACKET:
  case PROMELA_T_RPAREN:
  case PROMELA_T_RECEIVE:
  case PROMELA_T_RANDOM_RECEIVE:
  case PROMELA_T_SORTED_SEND:
  case PROMELA_T_OF:
    return true;
  default:
    return kind != PROMELA_T_MINUS && promela_binary_operator(kind) != IR_CONST;
  }
}

/* An implied semicolon, with an empty source range at the start of the given token. */
static struct promela_token separator(const struct promela_token *before) {
  struct promela_token token = *before;
  token.kind = PROMELA_T_SEMICOLON;
  token.text = ";";
  token.length = 1;
  token.implied = true;
  token.position.span.end = token.position.span.begin;
  return token;
}

/* Whether the token can follow `}` without a separator. */
static bool may_follow_brace(enum promela_token_kind kind) {
  switch (kind) {
  case PROMELA_T_PROCTYPE:
  case PROMELA_T_INIT:
  case PROMELA_T_NEVER:
  case PROMELA_T_OPTION:
  case PROMELA_T_FI:
  case PROMELA_T_OD:
  case PROMELA_T_RBRACE:
  case PROMELA_T_UNLESS:
  case PROMELA_T_SEMICOLON:
  case PROMELA_T_ARROW:
  case PROMELA_T_COMMA:
  case PROMELA_T_END:
    return true;
  default:
    return false;
  }
}

static bool is_separator(enum promela_token_kind kind) {
  return kind == PROMELA_T_SEMICOLON || kind == PROMELA_T_ARROW;
}

/* Whether a separator is implied before this token. */
static bool lacks_separator(const struct promela_parser *p, const struct promela_token *token) {
  if (p->last == PROMELA_T_ELSE)
    return !is_separator(token->kind) && token->kind != PROMELA_T_FI;
  if (p->last == PROMELA_T_RBRACE)
    return !may_follow_brace(token->kind);
  return token->newline && !token->joins_line && p->in_sequence && p->parentheses == 0 &&
         may_end_statement(p->last_token) && !continues_line(token->kind);
}

/* Keeps a token that was read too early, to be returned after a separator. This is distinct
 * from `ahead`, the parser's lookahead. */
static void hold(struct promela_parser *p, struct promela_token token) {
  p->held = token;
  p->has_held = true;
}

/* The next token, with implied separators inserted and redundant ones dropped. */
static struct promela_token next_token(struct promela_parser *p) {
  struct promela_token token;
  if (p->has_held) {
    token = p->held;
    p->has_held = false;
  } else {
    token = read_token(p);
    if (lacks_separator(p, &token)) {
      hold(p, token);
      token = separator(&token);
    }
  }
  /* In a formula and on the command line, the arrow is an operator. */
  while (is_separator(token.kind) && !p->in_formula && !p->is_command_line) {
    if (!p->has_held)
      hold(p, read_token(p));
    const enum promela_token_kind kind = p->held.kind;
    if (!is_separator(kind) && kind != PROMELA_T_RBRACE)
      break;
    token = p->held;
    p->has_held = false;
  }
  p->last = p->last_token = token.kind;
  if (token.kind == PROMELA_T_LPAREN)
    p->parentheses++;
  else if (token.kind == PROMELA_T_RPAREN && p->parentheses > 0)
    p->parentheses--;
  return token;
}

const struct promela_token *promela_peek(struct promela_parser *p) {
  if (!p->has_ahead) {
    p->ahead = next_token(p);
    p->has_ahead = true;
  }
  return &p->ahead;
}

/* Consumes the current token, and appends it to p->log. */
void promela_advance(struct promela_parser *p) {
  if (p->token.text != NULL) {
    p->last_span = p->token.position.span;
    p->last_in_text = p->token.replaces != NULL     ? p->token.replaces->span
                      : p->token.use.source != NULL ? p->token.use
                                                    : p->token.position.span;
    p->consumed = p->token.kind;
    if (p->log.n == 0)
      p->before_log = p->last_place;
    if (!p->token.implied)
      p->last_place = promela_place(&p->token);
    if (p->observe != NULL && p->n_silent == 0)
      p->observe(p);
    p->n_consumed += p->n_silent == 0 ? 1 : 0;
    *ARENA_PUSH(p->arena, &p->log) = p->token;
  }
  if (p->has_ahead) {
    p->token = p->ahead;
    p->has_ahead = false;
  } else {
    p->token = next_token(p);
  }
}

/* `target` is the x of `x = f(…)`, or NULL. */
bool promela_enter_inline(struct promela_parser *p, struct promela_inline *in,
                          struct promela_tokens *arguments, struct promela_expr *target,
                          struct promela_position position) {
  if (in->is_busy) {
    if (promela_error(p, position, "inline '%s' calls itself", in->name))
      promela_hint(
          p, "the body of an inline is put in place of the call, which would have no end");
    return promela_stop(p);
  }
  if (p->frames.n > 2 * PROMELA_MAX_NESTING) { /* twice: arguments are frames, too */
    promela_error(p, position, "calls of inlines are nested too deep");
    return promela_stop(p);
  }
  struct promela_call *call = ARENA_NEW(p->arena, struct promela_call);
  *call = (struct promela_call){.name = in->name,
                                .span = position.span,
                                .definition = in->definition,
                                .outer = position.call};
  promela_note_arguments(p, call, &in->parameters, arguments);
  struct promela_frame *frame = ARENA_PUSH(p->arena, &p->frames);
  *frame = (struct promela_frame){.at = in->begin,
                                  .end = in->end,
                                  .inline_def = in,
                                  .arguments = arguments,
                                  .call = call,
                                  .target = target};
  in->is_busy = true;
  /* The call's closing parenthesis must not imply a separator before the body. */
  p->last = p->last_token = PROMELA_T_SEMICOLON;
  return true;
}

/* Replaces the name of a binder in embedded C by its value, unless it is a member there. */
static struct promela_token with_value(struct promela_parser *p, struct promela_token token,
                                       const struct promela_tokens *before) {
  const enum promela_token_kind last =
      before->n > 0 ? before->at[before->n - 1].kind : PROMELA_T_END;
  if (last == PROMELA_T_DOT || last == PROMELA_T_ARROW)
    return token;
  for (struct promela_bound *b = p->bound; b != NULL && b->let_depth == p->let_depth;
       b = b->previous)
    if (promela_token_is(&token, b->name->text)) {
      if (b->is_parameter)
        promela_error(p, token.position, "embedded C cannot use the parameter of a 'let'");
      token.text = arena_printf(p->tree, "(%d)", (int)b->number);
      token.length = (uint32_t)strlen(token.text);
      break;
    }
  return token;
}

/* Collects the tokens up to the bracket that matches the one just read. Returns false after an
 * error. */
static bool collect(struct promela_parser *p, enum promela_token_kind open,
                    enum promela_token_kind close, struct promela_tokens *out) {
  const struct promela_position position = p->token.position;
  for (uint32_t depth = 1;;) {
    p->c_text = out;
    struct promela_token token = read_token(p);
    p->c_text = NULL;
    if (token.kind == PROMELA_T_END) {
      promela_error(p, position, "the embedded C that begins here is never closed");
      return promela_stop(p);
    }
    if (token.kind == open)
      depth++;
    if (token.kind == close)
      depth--;
    if (depth == 0)
      return true;
    *ARENA_PUSH(p->arena, out) = with_value(p, token, out);
  }
}

/* No semicolons are implied in embedded C. */
const char *promela_raw_block(struct promela_parser *p, const char **precondition) {
  const enum promela_token_kind word = p->token.kind;
  struct promela_tokens before = {0};
  struct promela_tokens block = {0};
  struct promela_token token = read_token(p);
  if (token.kind == PROMELA_T_LBRACKET) {
    if (!collect(p, PROMELA_T_LBRACKET, PROMELA_T_RBRACKET, &before))
      return NULL;
    *precondition = promela_join(p->arena, before.at, before.n, false);
    token = read_token(p);
  }
  if (token.kind != PROMELA_T_LBRACE) {
    promela_error(p, token.position, "expected '{' and embedded C after '%s'",
                  promela_token_name(word));
    promela_stop(p);
    return NULL;
  }
  if (!collect(p, PROMELA_T_LBRACE, PROMELA_T_RBRACE, &block))
    return NULL;
  p->last = p->last_token = word;
  const char *text = promela_join(p->arena, block.at, block.n, true);
  promela_advance(p);
  return text;
}

bool promela_skip_block(struct promela_parser *p, const struct promela_token **begin,
                        const struct promela_token **end) {
  struct promela_frame *frame = &p->frames.at[0];
  const struct promela_position position = p->token.position;
  if (p->frames.n != 1 || frame->at == frame->end || frame->at->kind != PROMELA_T_LBRACE ||
      p->has_held || p->has_ahead) {
    if (frame->at < frame->end)
      promela_error(p, frame->at->position, "expected '{'");
    else
      promela_error(p, position, "expected '{' after this");
    return false;
  }
  *begin = frame->at;
  uint32_t depth = 0;
  do {
    if (frame->at == frame->end) {
      promela_error(p, position, "the braces after this are never closed by '}'");
      return promela_stop(p);
    }
    if (frame->at->kind == PROMELA_T_LBRACE)
      depth++;
    if (frame->at->kind == PROMELA_T_RBRACE)
      depth--;
    frame->at++;
  } while (depth > 0);
  *end = frame->at;
  p->last = p->last_token = PROMELA_T_RBRACE;
  promela_advance(p);
  return true;
}
