/* formula.c - `cairn spin`: reads the LTL formula of Spin's -f and -F, and writes it as Promela
 * for a model.
 *
 * Spin parses these formulas differently from ltl blocks (LTL_AS_SPIN in lang/ltl/parse.h).
 * With a model, the formula must pass through the model's preprocessor, so it becomes an ltl
 * block in a file. Parentheses make that block parse to the same tree. Everything else is
 * copied unchanged, since trails hold a hash of the text.
 */
#include "cli/spin/spin.h"

#include "options/errors.h"

#include "lang/ltl/lexer.h"
#include "lang/ltl/parse.h"

#include <ctype.h>
#include <string.h>

struct writer {
  const struct source *source;
  FILE *out;
  uint32_t copied; /* bytes of the source consumed so far */
};

/* Copies the source up to offset `at`, then writes `text`. */
static void insert(struct writer *w, uint32_t at, const char *text) {
  fwrite(w->source->text + w->copied, 1, at - w->copied, w->out);
  fputs(text, w->out);
  w->copied = at;
}

/* Promela accepts no braces around an expression, and a name may be a macro. */
static void write_leaf(struct writer *w, const struct ltl_node *node) {
  const struct ltl_token first = ltl_token_at(w->source, node->span.begin);
  if (node->is_braced) {
    insert(w, node->span.begin, "(");
    w->copied++;
    insert(w, node->span.end - 1, ")");
    w->copied++;
  } else if (first.kind != LTL_T_QUOTED && first.end == node->span.end && !node->grouped) {
    insert(w, first.begin, "(");
    insert(w, first.end, ")");
  }
}

/* Spin gives &&, ||, -> and <-> equal precedence and groups them from the left. The parser sets
 * node->is_regrouped on the last operator of a sequence that an ltl block would group
 * otherwise. The parameter passes that down the left operands (node->a), which get
 * parentheses. */
static void write_node(struct writer *w, const struct ltl_node *node, bool is_regrouped) {
  const struct ltl_node *left = node->a;
  if (left == NULL) {
    write_leaf(w, node);
    return;
  }
  const bool encloses = (is_regrouped || node->is_regrouped) && !left->grouped &&
                        left->op >= LTL_AND && left->op <= LTL_EQUIVALENT;
  if (encloses) {
    uint32_t begin = left->span.begin;
    while (begin > w->copied && isspace((unsigned char)w->source->text[begin - 1]))
      begin--;
    insert(w, begin, "(");
  }
  write_node(w, left, encloses);
  if (encloses)
    insert(w, ltl_token_at(w->source, left->span.end).begin, ") ");
  if (node->b != NULL)
    write_node(w, node->b, false);
}

/* Adds the parentheses that an ltl block needs. */
void spin_write_formula(const struct ltl_node *root, FILE *out) {
  struct writer w = {root->span.source, out, 0};
  write_node(&w, root, false);
  insert(&w, w.source->length, "");
}

const struct source *spin_read_formula(struct spin *s) {
  const char *why = NULL, *text = s->set[SPIN_FORMULA];
  const struct source *source =
      text != NULL ? source_make(s->arena, "formula", text, (uint32_t)strlen(text))
                   : source_read(s->arena, s->set[SPIN_FORMULA_PATH], &why);
  if (source == NULL)
    fail_with(SPIN_FAILED, "%s: %s", s->set[SPIN_FORMULA_PATH], why);
  else if (source->length > LTL_BYTES)
    fail_with(SPIN_FAILED, "the formula is longer than %u bytes", LTL_BYTES);
  else
    return source;
  return NULL;
}

/* The expressions are parsed and numbered later, with the model. */
static bool accept_atom(void *, struct diag *, struct span, uint32_t *number) {
  *number = 0;
  return true;
}

const struct ltl_node *spin_parse_formula(struct spin *s) {
  static const struct ltl_reader reader = {.atom = accept_atom};
  const struct source *source = spin_read_formula(s);
  if (source == NULL)
    return NULL;
  struct diag *diag = diag_open(s->arena);
  const struct ltl_formula *formula =
      ltl_parse_as(LTL_AS_SPIN, s->arena, diag, source, &reader);
  diag_print(diag, stderr, false);
  return formula == NULL ? NULL : formula->root;
}
