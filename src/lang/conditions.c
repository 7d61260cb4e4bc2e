/* conditions.c - finds the conditions on which a property's pass may be vacuous. See
 * conditions.h.
 *
 * A condition is a subformula without temporal operators. The walk over a formula tracks how
 * each subformula counts once all negations are moved inwards. Every condition should be true
 * in some state, unless the formula forbids just that, as `[] !error` does. A condition whose
 * truth would make the formula demand nothing should also be false in some state.
 */
#include "lang/conditions.h"

#include "lang/condition_claim.h"
#include "lang/ltl/lexer.h"
#include "lang/ltl/parse.h"

#include <string.h>

enum { WINDOW = 256, WINDOW_LOW = -16 };

/* How a subformula counts in the whole. */
struct context {
  bool is_negated, is_both; /* under an odd number of negations; inside an equivalence */
  /* REQUIRED: the formula needs it, with its sign. OPTIONAL: it is one of several choices.
   * DECISIVE: if it always held, a premise or an eventuality would mean nothing. */
  enum { REQUIRED, OPTIONAL, DECISIVE } role;
  bool is_premise, in_premise;
  enum ltl_op parent;
};

struct condition {
  const struct ltl_node *node;
  bool value, is_premise; /* some state should give it this value */
};

struct walk {
  struct arena *arena;
  struct {
    struct condition *at;
    uint32_t n, capacity;
  } found;
};

/* ---- formulas ---- */

/* The copies of a condition count as one, which has a value if one of them has. */
static void add_condition(struct walk *w, struct condition c) {
  const struct span span = c.node->span;
  for (uint32_t i = 0; c.node->is_copy && i < w->found.n; i++) {
    struct condition *first = &w->found.at[i];
    const struct span other = first->node->span;
    if (first->value == c.value && span_contains(span, other) && span_contains(other, span)) {
      struct ltl_node *any =
          ltl_node_make(w->arena, c.value ? LTL_OR : LTL_AND, first->node, c.node, span);
      any->text = first->node->text;
      first->node = any;
      return;
    }
  }
  *ARENA_PUSH(w->arena, &w->found) = c;
}

/* Lists the condition with the values that it should take. A chain such as a && b && c counts
 * as one condition with three parts. */
static void note_condition(struct walk *w, const struct ltl_node *f, struct context c) {
  const bool is_chain = f->op == c.parent && (f->op == LTL_AND || f->op == LTL_OR);
  if (f->op == LTL_TRUE || f->op == LTL_FALSE || is_chain || f->is_joint || ltl_is_temporal(f))
    return;
  if (c.role != REQUIRED || c.in_premise || c.is_both)
    add_condition(w, (struct condition){f, true, c.is_premise && c.is_negated});
  if (c.role == DECISIVE && !c.is_negated && !c.is_both)
    add_condition(w, (struct condition){f, false, c.is_premise});
}

static void visit(struct walk *, const struct ltl_node *, struct context);

/* a && b, a || b, or a -> b, which is !a || b. */
static void visit_boolean(struct walk *w, const struct ltl_node *f, struct context c) {
  const bool is_choice = (f->op == LTL_AND) == c.is_negated;
  struct context left = c, right = c;
  if (is_choice) {
    left.role = ltl_is_temporal(f->b) ? DECISIVE : OPTIONAL;
    right.role = ltl_is_temporal(f->a) ? DECISIVE : OPTIONAL;
  } else {
    left.role = REQUIRED;
    right.role = REQUIRED;
  }
  if (f->op == LTL_IMPLIES) {
    left.is_negated = !c.is_negated;
    left.is_premise = is_choice;
    left.in_premise |= is_choice;
    left.role = is_choice ? DECISIVE : REQUIRED;
    right.role = is_choice && c.role != REQUIRED ? OPTIONAL : REQUIRED;
  }
  visit(w, f->a, left);
  visit(w, f->b, right);
}

static void visit(struct walk *w, const struct ltl_node *f, struct context c) {
  if (f->op == LTL_NOT) {
    c.is_negated = !c.is_negated;
    c.parent = LTL_NOT;
    visit(w, f->a, c);
    return;
  }
  note_condition(w, f, c);
  c.parent = f->op;
  c.is_premise = false;
  if (f->op == LTL_AND || f->op == LTL_OR || f->op == LTL_IMPLIES) {
    visit_boolean(w, f, c);
  } else if (f->b != NULL) {
    c.role = f->op == LTL_UNTIL && !c.is_negated ? REQUIRED : OPTIONAL;
    c.is_both |= f->op == LTL_EQUIVALENT;
    visit(w, f->a, c);
    c.role = f->op == LTL_UNTIL && !c.is_negated ? DECISIVE : OPTIONAL;
    visit(w, f->b, c);
  } else if (f->a != NULL) {
    if (f->op == (c.is_negated ? LTL_ALWAYS : LTL_EVENTUALLY))
      c.role = DECISIVE;
    visit(w, f->a, c);
  }
}

static struct walk walk_formula(struct arena *arena, const struct ltl_node *formula) {
  struct walk w = {.arena = arena};
  visit(&w, formula, (struct context){.role = REQUIRED, .parent = LTL_NOT});
  return w;
}

static bool is_untestable(const struct ltl_node *f) {
  return f != NULL && (f->is_untestable || is_untestable(f->a) || is_untestable(f->b));
}

static const char *finding_of(struct arena *arena, const struct condition *c) {
  const char *text = source_bare(arena, condition_text(arena, c->node));
  if (c->is_premise)
    return arena_printf(arena,
                        c->value ? "the premise '%s' is never true"
                                 : "the premise '!(%s)' is never true",
                        text);
  return arena_printf(arena, "'%s' is %s true", text, c->value ? "never" : "always");
}

/* ---- automata ---- */

/* True if every run that takes the edge is an error. */
static bool is_fatal(const struct claim *claim, const struct claim_edge *e) {
  for (uint32_t steps = 0; steps < claim->n_states; steps++) {
    const struct claim_edge *first = claim->edge + claim->first[e->to];
    const struct claim_edge *end = claim->edge + claim->first[e->to + 1];
    if (e->fault != 0 || (claim->is_error != NULL && claim->is_error[e->to]))
      return true;
    for (const struct claim_edge *next = first; next < end; next++)
      if (next->fault != 0 || (next->marks != 0 && claim_edge_waits(next)))
        return true;
    if (end - first != 1)
      return false;
    e = first;
  }
  return false;
}

/* An automaton that waits in its initial state has a premise: that it leaves for a state in
 * which the rest of the run decides. These are the edges that do. */
static bool is_premise(const struct claim *claim, const struct claim_edge *e) {
  return e->to != claim->initial && !is_fatal(claim, e);
}

static bool has_premise(const struct claim *claim) {
  bool waits = false, leaves = false;
  if (claim_is_label(claim) || claim->first_transient != 0)
    return false;
  for (uint32_t i = claim->first[claim->initial]; i < claim->first[claim->initial + 1]; i++) {
    const struct claim_edge *e = &claim->edge[i];
    waits |= e->to == claim->initial && e->marks == 0 && e->fault == 0;
    leaves |= is_premise(claim, e);
  }
  return waits && leaves;
}

/* Appends a claim that waits, and goes to an error state by these of the original's edges. */
static void add_premise(struct arena *arena, const struct claim *of, uint32_t subject,
                        struct language_claims *out) {
  static const struct claim_cube always = {0, 0};
  static const uint8_t is_error[] = {0, 1};
  const uint32_t begin = of->first[of->initial], end = of->first[of->initial + 1];
  struct claim_edge *edge = ARENA_ARRAY(arena, end - begin + 2, struct claim_edge);
  uint32_t *first = ARENA_ARRAY(arena, 3, uint32_t), n = 0;
  for (const struct claim_edge *e = of->edge + begin; e < of->edge + end; e++)
    if (is_premise(of, e))
      edge[n++] = (struct claim_edge){.to = 1, .cube = e->cube, .n_cubes = e->n_cubes};
  edge[n++] = (struct claim_edge){.cube = &always, .n_cubes = 1};
  edge[n] = (struct claim_edge){.from = 1, .to = 1, .marks = 1, .cube = &always, .n_cubes = 1};
  first[1] = n;
  first[2] = n + 1;
  struct claim claim = condition_claim_begin(
      arena, of,
      (struct claim_condition){
          "it never leaves its initial state, so its premise is never true", subject, 0});
  claim.n_states = 2;
  claim.n_marks = 1;
  claim.edge = edge;
  claim.first = first;
  claim.is_error = is_error;
  claim.stutter_invariant = true;
  *ARENA_PUSH(arena, out) = claim;
}

/* ---- fairness premises ---- */

static uint32_t count_assumed(const struct claim *claim) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < claim->n_premises; i++)
    n += claim->premise[i].is_assumed;
  return n;
}

/* Appends the claim that accepts every run which meets the assumed premises of another. */
static void add_fair_runs(struct arena *arena, const struct claim *of, uint32_t subject,
                          struct language_claims *out) {
  static const struct claim_cube always = {0, 0};
  static const struct claim_edge loop = {.marks = 1, .cube = &always, .n_cubes = 1};
  static const uint32_t first[] = {0, 1};
  struct claim claim = condition_claim_begin(
      arena, of, (struct claim_condition){"no run meets its fairness premises", subject, 0});
  struct claim *assumed = ARENA_ARRAY(arena, count_assumed(of), struct claim);
  uint32_t n = 0;
  for (uint32_t i = 0; i < of->n_premises; i++)
    if (of->premise[i].is_assumed)
      assumed[n++] = of->premise[i];
  claim.n_states = claim.n_marks = 1;
  claim.edge = &loop;
  claim.first = first;
  claim.first_atom = assumed[0].first_atom;
  claim.n_atoms = 0;
  claim.stutter_invariant = claim.has_cycles = true;
  claim.premise = assumed;
  claim.n_premises = claim.n_pairs = n;
  *ARENA_PUSH(arena, out) = claim;
}

/* ---- values ---- */

struct ir_expr *conditions_read(const struct language *language, struct ir_model *m,
                                struct diag *diag, const struct source *text) {
  return (language->read_atom != NULL ? language->read_atom : language->read)(m, diag, text);
}

struct conditions_window conditions_window(const struct ir_expr *e) {
  const struct ir_range r = ir_range(e);
  if ((int64_t)r.high - r.low < WINDOW)
    return (struct conditions_window){r.low, (uint32_t)(r.high - r.low) + 1, false};
  const int32_t low = MAX_OF(r.low, WINDOW_LOW);
  return (struct conditions_window){MIN_OF(low, r.high - (WINDOW - 1)), WINDOW, true};
}

/* The claims of all values have the same automaton, so this copies the last one. */
static void add_next_value(struct arena *arena, uint32_t atom, struct language_claims *out) {
  struct claim claim = out->at[out->n - 1];
  struct claim_condition *own = ARENA_NEW(arena, struct claim_condition);
  *own = *claim.condition;
  own->number++;
  claim.condition = own;
  claim.first_atom = atom;
  *ARENA_PUSH(arena, out) = claim;
}

/* The text is read anew for each use, since passes change expressions in place. */
bool conditions_add_values(const struct language *language, struct ir_model *m,
                           struct diag *diag, const char *text, uint32_t subject,
                           struct language_claims *out) {
  const struct source *source = source_make(m->arena, "--values", text, (uint32_t)strlen(text));
  struct ir_expr *value = conditions_read(language, m, diag, source);
  if (value == NULL)
    return false;
  ir_add_measure(m, source, value);
  const struct conditions_window w = conditions_window(value);
  for (uint32_t k = 0; k < w.n + (w.has_outside ? 2 : 0); k++) {
    struct ir_expr *e = conditions_read(language, m, diag, source);
    if (k < w.n)
      e = condition_operation(m, IR_EQ, e, condition_constant(m, w.low + (int32_t)k));
    else if (k == w.n)
      e = condition_operation(
          m, IR_OR, condition_operation(m, IR_LT, e, condition_constant(m, w.low)),
          condition_operation(m, IR_GT, conditions_read(language, m, diag, source),
                              condition_constant(m, w.low + (WINDOW - 1))));
    else
      e = condition_operation(m, IR_NE, e, conditions_read(language, m, diag, source));
    const uint32_t atom = ir_add_atom(m, text, (struct span){source, 0, source->length}, e);
    if (k == 0)
      condition_claim_add_atom(m, atom, (struct claim){0},
                               (struct claim_condition){text, subject, 0}, out);
    else
      add_next_value(m->arena, atom, out);
  }
  return true;
}

/* ---- the interface ---- */

void conditions_add(struct arena *arena, const struct claim *claim, uint32_t subject,
                    struct language_claims *out) {
  if (claim->formula == NULL) {
    if (has_premise(claim))
      add_premise(arena, claim, subject, out);
    return;
  }
  const struct walk w = walk_formula(arena, claim->formula);
  for (uint32_t i = 0; i < w.found.n; i++) {
    const struct condition *c = &w.found.at[i];
    if (is_untestable(c->node)) {
      conditions_add_unknown(arena, subject, out);
      continue;
    }
    const struct claim_condition own = {finding_of(arena, c), subject, 0};
    condition_claim_add(arena, c->node, c->value, condition_claim_begin(arena, claim, own),
                        out);
  }
  if (count_assumed(claim) > 0)
    add_fair_runs(arena, claim, subject, out);
  if (count_assumed(claim) > 0 && claim->whole->n_atoms > LTL_ATOMS)
    conditions_add_unknown(arena, subject, out); /* claim->formula may lack the premises */
}

/* DVE's `assert s: c` is the property `P.s imply c`. One whose c is false states that s is
 * never reached. */
void conditions_add_assertions(struct ir_model *m, struct language_claims *out) {
  for (uint32_t i = 0; i < m->n_properties; i++) {
    const struct ir_property *p = &m->property[i];
    if (!p->is_assertion || p->condition->kind != IR_IMPLY || p->condition->b->kind == IR_CONST)
      continue;
    const struct claim_condition own = {
        arena_printf(m->arena, "the assertion '%s' is never evaluated", p->text), TS_NONE, 0};
    condition_claim_add_atom(m, ir_add_atom(m, p->text, p->span, p->condition->a),
                             (struct claim){.position = ir_position(p->span)}, own, out);
  }
}

bool conditions_cover_all_states(const struct claim *claim) {
  const struct ltl_node *f = claim->formula;
  while (f != NULL && f->op == LTL_NOT)
    f = f->a;
  return f == NULL || f->op == LTL_ALWAYS || f->op == LTL_EVENTUALLY;
}

bool conditions_exist(struct arena *arena, const struct claim *claim) {
  return claim->formula != NULL
             ? count_assumed(claim) > 0 || walk_formula(arena, claim->formula).found.n > 0
             : has_premise(claim);
}

void conditions_add_unknown(struct arena *arena, uint32_t subject,
                            struct language_claims *out) {
  const struct ltl_node *never = ltl_node_make(arena, LTL_FALSE, NULL, NULL, (struct span){0});
  struct claim claim = condition_claim_begin(arena, &(struct claim){0},
                                             (struct claim_condition){NULL, subject, 0});
  claim.name = "unknown";
  claim.description = "unknown";
  condition_claim_add(arena, never, true, claim, out);
}

const struct source *conditions_source(struct arena *arena, const char *invariant) {
  static const char *const symbol[][2] = {
      {"and", "&& "}, {"or", "||"}, {"not", "  !"}, {"imply", "->   "}};
  const uint32_t length = (uint32_t)strlen(invariant);
  char *text = arena_text(arena, invariant, length);
  const struct source *source = source_make(arena, "--invariant", text, length);
  for (struct ltl_token t = ltl_token_at(source, 0); t.kind != LTL_T_END;
       t = ltl_token_at(source, t.end))
    for (uint32_t i = 0; i < COUNT_OF(symbol); i++)
      if (ltl_token_is(source, t, symbol[i][0]))
        memcpy(text + t.begin, symbol[i][1], t.end - t.begin);
  return source;
}

bool conditions_exist_in(struct arena *arena, const char *invariant) {
  const struct source *source = conditions_source(arena, invariant);
  const struct ltl_formula *f = ltl_parse(arena, diag_open(arena), source, NULL);
  if (f == NULL)
    return strstr(source->text, "->") != NULL || strstr(source->text, "&&") != NULL ||
           strstr(source->text, "||") != NULL;
  return walk_formula(arena, f->root).found.n > 0;
}
