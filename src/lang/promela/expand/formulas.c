/* formulas.c - ltl blocks. See writer.h.
 *
 * Spin reprints a formula and parses it again, with a short buffer and without conditional
 * expressions or X. Its translation is also slow beyond a few temporal operators. Such a
 * formula is translated here, and becomes a never claim of the same name.
 *
 * So does a formula under marks of fairness (premises.c). Its claim guesses where the run
 * stops, and ignores the rest. So the processes, and their deadlocks, stay as they are.
 */
#include "lang/ltl/format.h"
#include "lang/ltl/stutter.h"
#include "lang/ltl/translate.h"
#include "lang/promela/expand/writer.h"
#include "lang/promela/parse/parser.h"

#include "base/capture.h"

#include <stdlib.h>
#include <string.h>

/* Spin's buffer has 2,048 bytes, and its copy has up to 6 more for each node. */
enum { MAX_LENGTH = 2000, BYTES_PER_NODE = 6 };
/* Temporal operators. The U for `initially` costs Spin as much as two more. */
enum { MAX_TEMPORAL = 4, COST_OF_INITIALLY = 2 };

static const struct {
  const char *sign;
  enum ltl_op op;
} operators[] = {[PROMELA_NOT] = {"!", LTL_NOT},
                 [PROMELA_AND] = {"&&", LTL_AND},
                 [PROMELA_OR] = {"||", LTL_OR},
                 [PROMELA_ALWAYS] = {"[]", LTL_ALWAYS},
                 [PROMELA_EVENTUALLY] = {"<>", LTL_EVENTUALLY},
                 [PROMELA_NEXT] = {"X", LTL_NEXT},
                 [PROMELA_UNTIL] = {"U", LTL_UNTIL},
                 [PROMELA_WEAK_UNTIL] = {"W", LTL_WEAK_UNTIL},
                 [PROMELA_RELEASE] = {"V", LTL_RELEASE},
                 [PROMELA_IMPLIES] = {"->", LTL_IMPLIES},
                 [PROMELA_EQUIVALENT] = {"<->", LTL_EQUIVALENT}};

struct formula {
  struct expand_writer *w;
  const char *atom[LTL_ATOMS];
  uint32_t n_atoms, n_temporal;
  bool has_too_many;
  struct span span;
  bool is_fair;
};

static struct ltl_node *atom_of(struct formula *f, const char *text, struct span span) {
  struct ltl_node *node = ltl_node_make(f->w->arena, LTL_ATOM, NULL, NULL, span);
  node->text = EXPAND_TEXT(f->w, "(%s)", text);
  while (node->atom < f->n_atoms && strcmp(f->atom[node->atom], node->text) != 0)
    node->atom++;
  f->has_too_many |= node->atom == LTL_ATOMS;
  if (node->atom == f->n_atoms && node->atom < LTL_ATOMS)
    f->atom[f->n_atoms++] = node->text;
  return node;
}

/* The node has its text in parentheses. */
static const struct ltl_node *node_of(struct formula *f, const struct promela_expr *e) {
  struct expand_writer *w = f->w;
  if (!promela_is_temporal(e))
    return atom_of(f, expand_condition(w, e), e->span);
  const char *sign = operators[e->kind].sign;
  const struct ltl_node *a = node_of(f, e->a), *b = e->b == NULL ? NULL : node_of(f, e->b);
  struct ltl_node *node = ltl_node_make(w->arena, operators[e->kind].op, a, b, e->span);
  node->text = b == NULL ? EXPAND_TEXT(w, "(%s %s)", sign, a->text)
                         : EXPAND_TEXT(w, "(%s %s %s)", a->text, sign, b->text);
  f->n_temporal += e->kind >= PROMELA_ALWAYS && e->kind <= PROMELA_RELEASE;
  w->needs_claim |= e->kind == PROMELA_NEXT;
  return node;
}

/* ---- fairness ---- */

static const struct ltl_node *make(struct formula *f, enum ltl_op op, const struct ltl_node *a,
                                   const struct ltl_node *b) {
  return ltl_node_make(f->w->arena, op, a, b, f->span);
}

/* The formula for a run that stays forever in the first state where `stop` holds, if any. */
static const struct ltl_node *stopping(struct formula *f, const struct ltl_node *node,
                                       const struct ltl_node *stop) {
  if (node == NULL || node->op == LTL_ATOM)
    return node;
  const struct ltl_node *a = stopping(f, node->a, stop), *b = stopping(f, node->b, stop);
  const struct ltl_node *goes_on = make(f, LTL_NOT, stop, NULL);
  switch (node->op) {
  case LTL_NEXT:
    return make(f, LTL_OR, make(f, LTL_AND, stop, a),
                make(f, LTL_AND, goes_on, make(f, LTL_NEXT, a, NULL)));
  case LTL_EVENTUALLY:
    return make(f, LTL_UNTIL, goes_on, a);
  case LTL_ALWAYS:
    return make(f, LTL_RELEASE, stop, a);
  case LTL_UNTIL:
    return make(f, LTL_UNTIL, make(f, LTL_AND, goes_on, a), b);
  case LTL_RELEASE:
    return make(f, LTL_RELEASE, make(f, LTL_OR, stop, a), b);
  case LTL_WEAK_UNTIL:
    return make(f, LTL_RELEASE, make(f, LTL_OR, stop, b), make(f, LTL_OR, a, b));
  default:
    return make(f, node->op, a, b);
  }
}

/* The formula for the runs that are fair, which may stop. */
static const struct ltl_node *under_fairness(struct formula *f, const struct promela_expr *e) {
  const struct ltl_node *stop = atom_of(f, f->w->premises.idle, f->span);
  const struct ltl_node *round = atom_of(f, f->w->premises.round, f->span);
  const struct ltl_node *is_fair =
      make(f, LTL_ALWAYS, make(f, LTL_EVENTUALLY, round, NULL), NULL);
  return make(f, LTL_IMPLIES, is_fair, stopping(f, node_of(f, e), stop));
}

bool expand_is_invariant(const struct promela_expr *e) {
  if (!promela_is_temporal(e))
    return true;
  return e->kind == PROMELA_AND ? expand_is_invariant(e->a) && expand_is_invariant(e->b)
                                : e->kind == PROMELA_ALWAYS && !promela_is_temporal(e->a);
}

/* ---- claims and blocks ---- */

/* The claim after its first line. */
static const char *claim_text(struct expand_writer *w, const struct format_automaton *a) {
  struct capture claim;
  if (capture_open(&claim))
    format_never(claim.out, a);
  char *text = capture_close(&claim);
  arena_at_close(w->arena, free, text);
  if (text == NULL)
    arena_fail(w->arena);
  const char *rest = text + strcspn(text, "\n");
  return arena_text(w->arena, rest, strlen(rest) - 1);
}

/* The propositions become macros. False if the automaton would be too large. */
static bool write_claim(struct formula *f, const struct promela_formula *formula,
                        const struct ltl_node *root) {
  struct expand_writer *w = f->w;
  const struct translate_options how = {true, TRANSLATE_ALL, TRANSLATE_STATES};
  const char *why, *macro[LTL_ATOMS];
  const struct buchi *buchi = f->has_too_many || root->height > LTL_HEIGHT
                                  ? NULL
                                  : translate(w->arena, root, &how, &why);
  if (buchi == NULL)
    return false;
  for (uint32_t i = 0; i < f->n_atoms; i++) {
    macro[i] = expand_fresh(w, EXPAND_TEXT(w, "%s_p%u", formula->name, i));
    if (strchr(f->atom[i], '\n') != NULL)
      macro[i] = f->atom[i];
    else
      expand_line(w, "#define %s %s", macro[i], f->atom[i]);
  }
  expand_line(w, "never %s { /* the violations of the formula%s */", formula->name,
              f->is_fair                 ? " when fair: " EXPAND_UNREDUCED
              : stutter_is_obvious(root) ? ""
                                         : "; compile with -DNOREDUCE");
  if (w->ready != NULL)
    expand_put(w, EXPAND_TEXT(w, "\n  !%s;", w->ready));
  if (f->is_fair)
    expand_fair_claim(w, buchi, macro);
  else
    expand_put(w, claim_text(w, &(struct format_automaton){.buchi = buchi,
                                                           .formula = "",
                                                           .n_atoms = f->n_atoms,
                                                           .atom = macro}));
  return true;
}

static void write_formula(struct expand_writer *w, const struct promela_formula *formula) {
  struct formula f = {.w = w, .n_temporal = w->ready != NULL ? COST_OF_INITIALLY : 0};
  const uint64_t before = w->n_nodes;
  w->needs_claim = false;
  const struct ltl_node *root = node_of(&f, formula->formula);
  const char *text = w->ready == NULL
                         ? root->text
                         : EXPAND_TEXT(w, "(!%s U (%s && %s))", w->ready, w->ready, root->text);
  const bool is_readable =
      !w->needs_claim && strlen(text) + BYTES_PER_NODE * (w->n_nodes - before) <= MAX_LENGTH;
  expand_put(w, "\n");
  if ((!is_readable || f.n_temporal > MAX_TEMPORAL) && write_claim(&f, formula, root))
    return;
  if (!is_readable)
    expand_refuse(w, formula->span,
                  "this formula: Spin cannot read it, and its claim is too large",
                  "split it into several formulas");
  expand_line(w, "ltl %s { %.*s }", formula->name, (int)strlen(text) - 2, text + 1);
}

static void write_fair_formula(struct expand_writer *w, const struct promela_formula *formula) {
  struct formula f = {.w = w, .span = formula->span, .is_fair = true};
  const struct ltl_node *root = under_fairness(&f, formula->formula);
  expand_put(w, "\n");
  if (!write_claim(&f, formula, root))
    expand_refuse(w, formula->span, "this formula under fairness: its claim is too large",
                  "split it into several formulas");
}

void expand_formulas(struct expand_writer *w) {
  w->in_formula = true;
  if (w->has_premises)
    expand_write_premises(w);
  for (uint32_t i = 0; i < w->model->formulas.n; i++) {
    const struct promela_formula *formula = w->model->formulas.at[i];
    if (promela_is_of_steps(formula->formula))
      expand_step_property(w, formula);
    else if (w->has_premises && !expand_is_invariant(formula->formula))
      write_fair_formula(w, formula);
    else
      write_formula(w, formula);
  }
}
