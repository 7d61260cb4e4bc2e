/* formula.c - rewrites the formula of -f and -F so that Cairn reads it as Spin does.
 *
 * Spin parses these formulas differently from ltl blocks. It groups && || -> and <-> from left
 * to right without precedence, except in a proposition: a group in braces, or one in
 * parentheses that has no arrow and no temporal operator. It also parenthesises each name,
 * because it may be a macro.
 */
#include "cli/spin/spin.h"

#include "options/errors.h"

#include "lang/ltl/lexer.h"

#include <stdlib.h>
#include <string.h>

struct rewriting {
  const struct source *source;
  FILE *out;
  uint32_t copied; /* bytes of the source consumed so far */
  bool has_model, is_regrouped;
};

/* Copies the source up to offset `at`, then writes `text`. */
static void insert(struct rewriting *r, uint32_t at, const char *text) {
  fwrite(r->source->text + r->copied, 1, at - r->copied, r->out);
  fputs(text, r->out);
  r->copied = at;
}

static bool opens(struct ltl_token t) {
  return t.kind == LTL_T_OPEN || t.kind == LTL_T_LBRACKET;
}

static bool closes(struct ltl_token t) {
  return t.kind == LTL_T_CLOSE || t.kind == LTL_T_RBRACKET || t.kind == LTL_T_END;
}

/* The precedence of a Boolean operator for Cairn; 0 for any other token. */
static int precedence(struct ltl_token t) {
  if (t.kind != LTL_T_BINARY || t.op >= LTL_UNTIL)
    return 0;
  return t.op == LTL_AND ? 3 : t.op == LTL_OR ? 2 : 1;
}

/* True for c_expr, and for operators that Promela's expressions do not have. */
static bool makes_formula(const struct source *source, struct ltl_token t) {
  if (t.kind == LTL_T_BINARY)
    return !ltl_token_is(source, t, "&&") && !ltl_token_is(source, t, "||");
  if (t.kind == LTL_T_NOT)
    return !ltl_token_is(source, t, "!");
  return t.kind == LTL_T_UNARY || ltl_token_is(source, t, "c_expr");
}

struct group {
  struct ltl_token end;
  uint32_t n_operators;       /* Boolean ones, outside inner groups */
  bool rises;                 /* one of them has a higher precedence than the one before */
  bool is_formula, has_logic; /* has_logic: it contains && || or ! */
};

/* Summarises the tokens from offset `from` to the end of their group. */
static struct group scan(const struct source *source, uint32_t from) {
  struct group g = {0};
  int last = 3;
  for (uint32_t depth = 0;; from = g.end.end) {
    g.end = ltl_token_at(source, from);
    if (g.end.kind == LTL_T_END || (closes(g.end) && depth == 0))
      return g;
    depth += (uint32_t)(opens(g.end) - closes(g.end));
    g.is_formula |= makes_formula(source, g.end);
    g.has_logic |= g.end.kind == LTL_T_NOT || precedence(g.end) >= 2;
    if (depth == 0 && precedence(g.end) > 0) {
      g.n_operators++;
      g.rises |= precedence(g.end) > last;
      last = precedence(g.end);
    }
  }
}

static void replace(struct rewriting *r, struct ltl_token t, const char *text) {
  insert(r, t.begin, text);
  r->copied = t.end;
}

static bool ends_operand(struct ltl_token next) {
  return closes(next) || next.kind == LTL_T_BINARY;
}

/* Spin copies a proposition verbatim. `cairn automaton` does so only for one in braces. Promela
 * does not accept braces, so with a model parentheses are used. */
static void keep_proposition(struct rewriting *r, struct ltl_token open,
                             struct ltl_token close) {
  const char pair[] = {r->source->text[open.begin], r->source->text[close.begin], '\0'};
  if (strcmp(pair, "()") != 0 && strcmp(pair, "{}") != 0)
    return;
  replace(r, open, r->has_model ? "(" : "({");
  replace(r, close, r->has_model ? ")" : "})");
}

/* Rewrites the group that begins at offset `from`. Groups nested too deeply are left for the
 * parser to refuse. */
static void rewrite(struct rewriting *r, uint32_t from, struct group g, uint32_t depth) {
  bool begins_operand = true;
  uint32_t operators = 0;
  for (uint32_t i = 1; g.rises && i < g.n_operators; i++)
    insert(r, from, "(");
  r->is_regrouped |= g.rises;
  for (struct ltl_token t = ltl_token_at(r->source, from); !closes(t);) {
    struct ltl_token next = ltl_token_at(r->source, t.end);
    if (precedence(t) > 0 && operators++ > 0 && g.rises) {
      insert(r, t.begin, ") ");
    } else if (t.kind == LTL_T_WORD && begins_operand && ends_operand(next)) {
      insert(r, t.begin, "(");
      insert(r, t.end, ")");
    } else if (opens(t)) {
      const struct group inner = scan(r->source, t.end);
      next = ltl_token_at(r->source, inner.end.end);
      if (t.kind == LTL_T_OPEN && inner.is_formula && depth < LTL_HEIGHT)
        rewrite(r, t.end, inner, depth + 1);
      else if (begins_operand && ends_operand(next) &&
               (inner.has_logic || t.kind == LTL_T_LBRACKET))
        keep_proposition(r, t, inner.end);
    }
    begins_operand = t.kind == LTL_T_BINARY || t.kind == LTL_T_UNARY || t.kind == LTL_T_NOT;
    t = next;
  }
}

static const struct source *read_formula(struct spin *s) {
  const char *why = NULL, *text = s->set[SPIN_FORMULA];
  if (text != NULL)
    return source_make(s->arena, "formula", text, (uint32_t)strlen(text));
  const struct source *file = source_read(s->arena, s->set[SPIN_FORMULA_PATH], &why);
  if (file == NULL)
    fail_with(SPIN_FAILED, "%s: %s", s->set[SPIN_FORMULA_PATH], why);
  return file;
}

const char *spin_formula(struct spin *s) {
  struct rewriting r = {.source = read_formula(s), .has_model = s->model != NULL};
  char *text = NULL;
  size_t size = 0;
  if (r.source == NULL)
    return NULL;
  if (r.source->length > LTL_BYTES) {
    fail_with(SPIN_FAILED, "the formula is longer than %u bytes", LTL_BYTES);
    return NULL;
  }
  r.out = open_memstream(&text, &size);
  if (r.out != NULL) {
    rewrite(&r, 0, scan(r.source, 0), 0);
    insert(&r, r.source->length, "");
  }
  const char *formula =
      r.out != NULL && fclose(r.out) == 0 ? arena_printf(s->arena, "%s", text) : NULL;
  free(text);
  if (formula == NULL)
    fail_with(SPIN_FAILED, "out of memory");
  else if (r.is_regrouped)
    fputs("warning: as in Spin, -f and -F group && || -> and <-> from left to right: add "
          "parentheses if you mean their usual precedence\n",
          stderr);
  return formula;
}
