/* mistakes.c - warnings and hints about common mistakes in formulas. See mistakes.h. */
#include "lang/ltl/mistakes.h"

#include "lang/ltl/lexer.h"

#include <ctype.h>
#include <string.h>

/* The message uses the notation of `left`. */
void ltl_report_implication(struct diag *diag, bool is_tolerant, struct span implication,
                            struct span left) {
  const bool is_word = strncmp(left.source->text + left.begin, "always", 6) == 0;
  const char *always = is_word ? "always" : "[]";
  const char *implies = is_word ? "implies" : "->";
  diag_add(diag, diag_refusal(is_tolerant), implication,
           "'%s' binds more tightly than '%s', so it applies only to the left side of '%s'",
           always, implies, implies);
  diag_hint(diag,
            "if the implication is meant to hold always, write %s (p %s q); otherwise write "
            "(%s p) %s q",
            always, implies, always, implies);
}

/* A word such as `next` or `U` may also be a variable, which no operand follows. */
static bool has_temporal_operator(const struct source *source, uint32_t from) {
  for (struct ltl_token t = ltl_token_at(source, from), after; t.kind != LTL_T_END; t = after) {
    after = ltl_token_at(source, t.end);
    const bool is_temporal =
        t.kind == LTL_T_UNARY ||
        (t.kind == LTL_T_BINARY &&
         (t.op == LTL_UNTIL || t.op == LTL_WEAK_UNTIL || t.op == LTL_RELEASE));
    if (is_temporal && (after.kind == LTL_T_WORD || after.kind == LTL_T_OPEN ||
                        after.kind == LTL_T_NOT || after.kind == LTL_T_UNARY))
      return true;
  }
  return false;
}

bool ltl_refuse_in_invariant(struct diag *diag, const struct source *source) {
  const char *text = source->text, *at = text;
  for (char before = '('; *at != '\0'; at++) {
    if (strchr("(!&|>{", before) != NULL &&
        (strncmp(at, "[]", 2) == 0 || strncmp(at, "<>", 2) == 0))
      break;
    if (*at == '"' && strchr(at + 1, '"') != NULL)
      at = strchr(at + 1, '"');
    before = isspace((unsigned char)*at) ? before : *at;
  }
  if (*at == '\0')
    return false;
  const uint32_t begin = (uint32_t)(at - text);
  diag_error(diag, (struct span){source, begin, begin + 2},
             "an invariant is a condition on one state, so it cannot have '%.2s'", at);
  const bool is_prefix =
      *at == '[' && strspn(text, " ") == begin && !has_temporal_operator(source, begin + 2);
  diag_hint(diag, is_prefix ? "it must hold always anyway: leave out the '[]'"
                            : "give a formula to --ltl");
  return true;
}

void ltl_hint_at_reserved(struct diag *diag, const char *word, uint32_t length) {
  diag_hint(diag, "in a formula, '%.*s' is an operator: rename a variable of that name",
            (int)length, word);
}

void ltl_hint_at_grouping(struct diag *diag) {
  diag_hint(diag, "write (a || b) && c, or a || (b && c)");
}

void ltl_hint_at_old(struct diag *diag) {
  diag_hint(diag, "to compare with the state before a step, write [] (n >= old(n)) in Promela; "
                  "otherwise put the whole comparison in parentheses");
}

void ltl_hint_at_leads_to(struct diag *diag) {
  diag_hint(diag, "for p ~> q, p leads to q, write [] (p -> <> q)");
}

bool ltl_hint_at_arrow(struct diag *diag, struct span error) {
  if (error.source == NULL)
    return false;
  const char *text = error.source->text;
  const size_t tip = error.begin + strspn(text + error.begin, "=-");
  size_t tail = tip;
  while (tail > 0 && (text[tail - 1] == '=' || text[tail - 1] == '-'))
    tail--;
  if (tail == 0 || text[tip] != '>' || tip - tail < (text[tail] == '=' ? 1u : 2u))
    return false;
  diag_hint(diag, text[tail - 1] == '<' ? "in a formula, an equivalence is written '<->'"
                  : text[tail] == '-'
                      ? "an arrow or implication is written '->'"
                      : "an arrow or implication is written '->', and 'at least' is '>='");
  return true;
}

static bool is_sign_of_expression(struct ltl_token t) {
  return t.kind == LTL_T_OTHER || t.kind == LTL_T_JOIN;
}

/* True if `t` is a word such as `next` or `U` where an expression has a name. */
static bool is_reserved_name(const struct source *source, struct ltl_token before,
                             struct ltl_token t) {
  if ((t.kind != LTL_T_UNARY && t.kind != LTL_T_BINARY) ||
      !isalpha((unsigned char)source->text[t.begin]))
    return false;
  const struct ltl_token after = ltl_token_at(source, t.end);
  return is_sign_of_expression(before) || is_sign_of_expression(after) ||
         ltl_token_is(source, before, "[") || ltl_token_is(source, after, "[");
}

bool ltl_hint_at_arrows(struct diag *diag, const struct source *source) {
  if (strstr(source->text, "~>") != NULL || strstr(source->text, "↝") != NULL) {
    ltl_hint_at_leads_to(diag);
    return true;
  }
  for (uint32_t i = 0; i < source->length; i++)
    if (source->text[i] == '>' && ltl_hint_at_arrow(diag, (struct span){source, i, i}))
      return true;
  return false;
}

void ltl_hint_at_words(struct diag *diag, const struct source *source) {
  struct ltl_token before = {.kind = LTL_T_END}, t = ltl_token_at(source, 0);
  for (; t.kind != LTL_T_END; before = t, t = ltl_token_at(source, t.end)) {
    if (ltl_token_is(source, t, "F") || ltl_token_is(source, t, "G")) {
      diag_hint(diag, "here G, always, is written [], and F, eventually, <>");
      return;
    }
    if (is_reserved_name(source, before, t)) {
      ltl_hint_at_reserved(diag, source->text + t.begin, t.end - t.begin);
      return;
    }
  }
}

void ltl_warn_other_notation(struct diag *diag, const char *text, struct span span) {
  const char *after_letters = text + strspn(text, "GFX");
  const bool is_glued = after_letters > text && islower((unsigned char)*after_letters) &&
                        !isalpha((unsigned char)after_letters[1]);
  const bool has_sign = strpbrk(text, "({\"") == NULL &&
                        (strpbrk(text, "&|~") != NULL || strstr(text, "=>") != NULL);
  if (!is_glued && !has_sign)
    return;
  diag_warning(diag, span, "this is read as one proposition");
  if (strstr(text, "~>") != NULL)
    ltl_hint_at_leads_to(diag);
  else
    diag_hint(diag, is_glued ? "write a space after an operator, as in G F a"
                             : "the operators of formulas are && || ! -> and <->");
}
