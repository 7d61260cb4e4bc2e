/* fairness.c - parses the marks of fairness, on proctypes and options.
 *
 *   mark  [strongly] fair | unfair
 *
 * These words are not reserved: at the start of an option, any other meaning comes first.
 */
#include "lang/promela/parse/parser.h"

#include "base/ascii.h"
#include "ir/ir.h"
#include "lang/promela/text/origin.h"

#include <string.h>

static bool at_word_of_mark(const struct promela_parser *p) {
  return promela_at_word(p, "fair") || promela_at_word(p, "strongly") ||
         promela_at_word(p, "unfair");
}

bool promela_at_marked_proctype(struct promela_parser *p) {
  if (!at_word_of_mark(p))
    return false;
  const struct promela_token *next = promela_peek(p);
  return next->kind == PROMELA_T_PROCTYPE || next->kind == PROMELA_T_D_PROCTYPE ||
         next->kind == PROMELA_T_INIT || next->kind == PROMELA_T_ACTIVE ||
         (next->kind == PROMELA_T_NAME && promela_token_is(next, "fair"));
}

/* `fair -> …` is a guard whose variable is not declared. */
bool promela_at_marked_option(struct promela_parser *p) {
  if (!at_word_of_mark(p) || promela_find_bound(p) != NULL)
    return false;
  const struct promela_name *name = promela_intern(p, p->token.text, p->token.length);
  const struct promela_token *next = promela_peek(p);
  if (name->binding != NULL || promela_other_meaning(name) != NULL)
    return false;
  return next->implied || (next->kind != PROMELA_T_COLON && next->kind != PROMELA_T_SEMICOLON &&
                           next->kind != PROMELA_T_ARROW && next->kind != PROMELA_T_LBRACKET &&
                           next->kind != PROMELA_T_AT && next->kind != PROMELA_T_ASSIGN);
}

static void take_word(struct promela_parser *p) {
  promela_advance(p);
  if (p->token.implied)
    promela_advance(p);
}

struct ir_fairness *promela_parse_fairness(struct promela_parser *p) {
  const struct promela_position begin = p->token.position;
  struct ir_fairness *mark = ARENA_NEW(p->arena, struct ir_fairness);
  mark->span = begin.span;
  mark->kind = promela_at_word(p, "unfair") ? IR_UNFAIR
               : promela_at_word(p, "fair") ? IR_WEAKLY_FAIR
                                            : IR_STRONGLY_FAIR;
  if (!promela_allow_form(p, "marks of fairness"))
    return NULL;
  promela_note_use(p, &p->model->first_fairness);
  if (mark->kind == IR_STRONGLY_FAIR) {
    take_word(p);
    if (!promela_at_word(p, "fair")) {
      promela_unexpected(p, "'fair' after 'strongly'");
      return NULL;
    }
  }
  take_word(p);
  return mark;
}

static const char *values_of(struct promela_parser *p, const struct promela_bound *bound) {
  if (bound == NULL)
    return NULL;
  const char *outer = values_of(p, bound->previous);
  return arena_printf(p->arena, "%s%s%s = %d", outer == NULL ? "" : outer,
                      outer == NULL ? "" : ", ", bound->name->text, (int)bound->number);
}

struct ir_fairness *promela_parse_option_mark(struct promela_parser *p,
                                              const struct ir_fairness *earlier) {
  const enum promela_process_kind kind = p->proctype->kind;
  if (earlier != NULL) {
    if (promela_error(p, p->token.position, "an option has at most one mark of fairness"))
      promela_hint(p, "to give a group of options a further one, mark an 'if' around them");
    return NULL;
  }
  if (kind != PROMELA_PROCTYPE && kind != PROMELA_INIT) {
    promela_error(p, p->token.position, "only the options of a process can be fair or unfair");
    return NULL;
  }
  struct ir_fairness *mark = promela_parse_fairness(p);
  if (mark != NULL && !promela_is_dry(p)) {
    mark->values = values_of(p, p->bound);
    mark->index = p->proctype->n_option_marks++;
  }
  return mark;
}

/* ---- where a mark belongs ---- */

static bool is_taken(struct promela_parser *p, const char *word) {
  const struct promela_name *name = promela_intern_text(p, word);
  bool is_bound = false;
  for (const struct promela_bound *b = p->bound; b != NULL; b = b->previous)
    is_bound |= b->name == name;
  return is_bound || name->binding != NULL || promela_other_meaning(name) != NULL;
}

/* An option in the body of a macro is shown there, unless it has prefixes. */
struct ts_choice *promela_option_choice(struct promela_parser *p,
                                        struct promela_option_head head,
                                        const struct ir_fairness *mark) {
  if (promela_is_dry(p))
    return NULL;
  const bool is_in_macro = head.spelled.source != NULL;
  const struct span sign = is_in_macro ? head.spelled : head.sign;
  const struct span next = is_in_macro ? p->token.position.spelled : promela_place(&p->token);
  const struct span body =
      head.has_prefix ? head.body : (struct span){sign.source, sign.end, sign.end};
  if (mark == NULL)
    head.mark = (struct span){body.source, body.begin, body.begin};
  const bool is_written = sign.source != NULL && body.source == sign.source &&
                          head.mark.source == sign.source && sign.end <= head.mark.begin &&
                          head.mark.begin <= head.mark.end && head.mark.end <= body.begin &&
                          (!head.has_prefix || (!is_in_macro && head.prefix_end <= body.begin));
  struct ts_choice *choice = ARENA_NEW(p->arena, struct ts_choice);
  choice->kind = TS_CHOICE_OTHER;
  if (!is_written || is_taken(p, "fair") || is_taken(p, "strongly"))
    return choice;
  const bool has_end = next.source == sign.source && next.begin > body.begin;
  *choice = (struct ts_choice){
      .kind = TS_CHOICE_OPTION,
      .is_strong = mark != NULL && mark->kind == IR_STRONGLY_FAIR,
      .mark = head.mark.begin,
      .mark_end = head.mark.end,
      .body = body.begin,
      .text = {sign.source, sign.begin, has_end ? next.begin : sign.source->length}};
  return choice;
}

/* The written text up to `end` outside brackets. NULL if the parentheses around it close first.
 */
static const char *read_until(struct promela_parser *p, struct promela_lexer *lexer,
                              enum promela_token_kind end) {
  struct promela_tokens part = {0};
  for (int depth = 0; depth >= 0;) {
    struct promela_token t = promela_lex(lexer);
    if (t.kind == end && depth == 0)
      return promela_join(p->tree, part.at, part.n, false);
    if (t.kind == PROMELA_T_END)
      break;
    depth += (t.kind == PROMELA_T_LPAREN || t.kind == PROMELA_T_LBRACKET) -
             (t.kind == PROMELA_T_RPAREN || t.kind == PROMELA_T_RBRACKET);
    t.space |= t.newline;
    *ARENA_PUSH(p->tree, &part) = t;
  }
  return NULL;
}

/* Adds parentheses if the text may have an operator that binds no more tightly than `<=`. */
static const char *as_operand(struct promela_parser *p, const char *text) {
  return strpbrk(text, "&|^<=>") == NULL ? text : arena_printf(p->tree, "(%s)", text);
}

/* The range of a select as that of the binder `v`, or NULL. Bounds that are not constant go
 * into a `where`, and the author must supply the range. */
static const char *read_range(struct promela_parser *p, struct promela_lexer *lexer,
                              const char *v, bool is_constant) {
  if (is_constant)
    return read_until(p, lexer, PROMELA_T_RPAREN);
  const char *a = read_until(p, lexer, PROMELA_T_DOTS);
  const char *b = a == NULL ? NULL : read_until(p, lexer, PROMELA_T_RPAREN);
  return b == NULL ? NULL
                   : arena_printf(p->tree, "first .. last where %s <= %s && %s <= %s",
                                  as_operand(p, a), v, v, as_operand(p, b));
}

static bool has_word(const char *text, const char *word) {
  for (const char *at = text; (at = strstr(at, word)) != NULL; at++)
    if ((at == text || !ascii_is_name_part(at[-1])) && ascii_word_length(at) == strlen(word))
      return true;
  return false;
}

/* The family replaces the select where that is written, which may be an inline or a macro. So
 * it has their parameters, and its name is none that their file uses. */
struct ts_choice *promela_select_choice(struct promela_parser *p,
                                        const struct promela_stmt *select,
                                        struct promela_position keyword) {
  enum { MAX_VALUES = 256 }; /* the time to check a family grows with its square */
  if (promela_is_dry(p))
    return NULL;
  struct ts_choice *choice = ARENA_NEW(p->arena, struct ts_choice);
  choice->kind = TS_CHOICE_OTHER;
  const bool is_in_macro = keyword.spelled.source != NULL;
  const struct span place = is_in_macro ? keyword.spelled : keyword.span;
  int32_t low, high;
  const bool is_constant = promela_fold(select->a, &low) && promela_fold(select->b, &high);
  if (place.source == NULL || (is_constant && (int64_t)high - low >= MAX_VALUES))
    return choice;
  const char *v = "v", *file = is_in_macro || keyword.call != NULL ? place.source->text : "";
  for (uint32_t i = 2; is_taken(p, v) || has_word(file, v); i++)
    v = arena_printf(p->tree, "v%u", i);
  struct promela_lexer lexer = origin_lexer(p->tree, place.source, place.end);
  const char *target = promela_lex(&lexer).kind == PROMELA_T_LPAREN
                           ? read_until(p, &lexer, PROMELA_T_COLON)
                           : NULL;
  const char *range = target == NULL ? NULL : read_range(p, &lexer, v, is_constant);
  if (range != NULL)
    *choice = (struct ts_choice){
        .kind = TS_CHOICE_VALUE,
        .family = arena_printf(p->arena, "if :: any (%s : %s) strongly fair %s = %s fi", v,
                               range, target, v)};
  return choice;
}
