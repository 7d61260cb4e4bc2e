/* fairness.c - turns the marks of fairness into tests for a claim. See writer.h.
 *
 * A condition is enabled if its process is at a label that is added to the selection, and a
 * copy of a member's guard holds. That of a proctype uses enabled() and _last.
 *
 * The first step of a marked option sets the ghost `fair_taken` either to a number for its
 * innermost mark and instance, or to 0. No other step touches the ghost, so a number may be
 * stale. But if the ghost is 0 infinitely often, a number that recurs is set again and again.
 * Every fair run has such a choice of values.
 */
#include "lang/promela/expand/writer.h"
#include "lang/promela/parse/parser.h"

#include <string.h>

/* A mark of some options. Its tests are for one instance, and "" stands for false. */
struct mark {
  const struct ir_fairness *source;
  const char *enabled, *taken;
};

/* The marks of the options that a statement opens, from the innermost outwards. */
struct chain {
  struct mark *mark;
  const struct chain *outer;
};

/* The walk through w->instance. */
struct walk {
  struct expand_writer *w;
  struct mark *marks;    /* by index */
  uint32_t base, stride; /* the ghost's number is base + stride * index + pid */
  const char *at;        /* the test for the current location */
  /* The tests for the locations with an unfair option, and for a fair step there. */
  const char *at_unfair, *has_fair_step;
};

static bool is_condition(const struct ir_fairness *mark) {
  return mark != NULL && mark->kind != IR_UNFAIR;
}

static bool is_unfair(const struct ir_fairness *mark) {
  return mark != NULL && mark->kind == IR_UNFAIR;
}

static bool is_selection(const struct promela_stmt *stmt) {
  return stmt->kind == PROMELA_IF || stmt->kind == PROMELA_DO;
}

/* True if the statement offers an option with such a mark. */
static bool offers(const struct promela_stmt *stmt, bool test(const struct ir_fairness *)) {
  if (stmt == NULL)
    return false;
  for (uint32_t i = 0; i < stmt->options.n; i++)
    if (test(stmt->options.at[i]->fairness) || offers(expand_first(stmt->options.at[i]), test))
      return true;
  return stmt->kind == PROMELA_BLOCK && offers(expand_first(stmt->body), test);
}

/* ---- guards ---- */

static const char *either(struct expand_writer *w, const char *a, const char *b) {
  return expand_join(w, a, " || ", b);
}

static const char *both(struct expand_writer *w, const char *a, const char *b) {
  return *b == '\0' ? b : strcmp(b, "true") == 0 ? a : EXPAND_TEXT(w, "(%s && (%s))", a, b);
}

static const char *refuse_step(struct expand_writer *w, struct span span, const char *what) {
  expand_refuse(
      w, span, EXPAND_TEXT(w, "fairness that depends on %s", what),
      "begin the option with a condition, an assignment or the use of a global buffer");
  return "";
}

static const char *message_guard(struct expand_writer *w, const struct promela_stmt *stmt) {
  const struct expand_channel kind = expand_channel_of(w, stmt->a, &stmt->arguments);
  const char *channel = expand_value(w, stmt->a), *fields = "";
  if (kind.capacity == 0 || stmt->a->variable->owner != NULL)
    return refuse_step(w, stmt->span, "a channel that is local or not known");
  if (stmt->kind == PROMELA_SEND)
    return EXPAND_TEXT(w, "len(%s) < %u", channel, kind.capacity);
  for (uint32_t i = 0; i < stmt->arguments.n; i++) {
    struct promela_expr *e = stmt->arguments.at[i];
    const bool matches = e->kind == PROMELA_CONST || e->kind == PROMELA_EVAL;
    for (uint32_t k = matches ? 1 : promela_count_scalars(&e->type); k > 0; k--)
      fields = expand_join(
          w, fields, ", ",
          matches ? expand_targets(w, &(struct promela_exprs){.at = &e, .n = 1}) : "_");
  }
  return EXPAND_TEXT(w, "%s%s[%s]", channel,
                     stmt->random || kind.unordered != NULL ? "??" : "?", fields);
}

static const char *simple_guard(struct expand_writer *w, const struct promela_stmt *stmt) {
  int32_t value;
  switch (stmt->kind) {
  case PROMELA_EXPR:
    return promela_evaluate(stmt->a, w->pid, &value) && value == 0
               ? ""
               : expand_condition(w, stmt->a);
  case PROMELA_SEND:
  case PROMELA_RECEIVE:
    return message_guard(w, stmt);
  case PROMELA_ELSE: /* in a d_step, some option of its selection is executable */
    return w->in_d_step ? "true" : refuse_step(w, stmt->span, "an 'else'");
  case PROMELA_GOTO:
  case PROMELA_BREAK:
    return "true";
  default:
    return stmt->kind <= PROMELA_PRINTM ? "true"
                                        : refuse_step(w, stmt->span, "this kind of statement");
  }
}

static const char *guard(struct expand_writer *, const struct promela_sequence *, bool);

/* The test that a first step is executable, with or without those of unfair options. */
static const char *stmt_guard(struct expand_writer *w, const struct promela_stmt *stmt,
                              bool with_unfair) {
  const bool was_in_d_step = w->in_d_step;
  const char *text = "";
  int32_t value;
  if (stmt->instances != NULL && promela_evaluate(stmt->instances, w->pid, &value) &&
      value == 0)
    return "";
  w->in_d_step |= stmt->kind == PROMELA_D_STEP;
  for (uint32_t i = 0; i < stmt->options.n; i++)
    if (with_unfair || !is_unfair(stmt->options.at[i]->fairness))
      text = either(w, text, guard(w, stmt->options.at[i], with_unfair));
  if (expand_is_block(stmt))
    text = guard(w, stmt->body, with_unfair);
  else if (!is_selection(stmt))
    text = simple_guard(w, stmt);
  w->in_d_step = was_in_d_step;
  return stmt->where == NULL ? text : both(w, expand_conjunct(w, stmt->where), text);
}

static const char *guard(struct expand_writer *w, const struct promela_sequence *sequence,
                         bool with_unfair) {
  const struct promela_stmt *first = expand_first(sequence);
  return first == NULL ? refuse_step(w, sequence->span, "an empty sequence")
                       : stmt_guard(w, first, with_unfair);
}

/* ---- locations ---- */

static uint32_t number_of(const struct walk *k, const struct mark *mark) {
  return k->base + k->stride * mark->source->index;
}

static void add_taken(struct walk *k, const struct chain *chain) {
  struct expand_writer *w = k->w;
  const char *test = EXPAND_TEXT(w, "(%s == %u)", w->taken_ghost,
                                 number_of(k, chain->mark) + (uint32_t)w->pid);
  for (; chain != NULL; chain = chain->outer)
    if (strstr(chain->mark->taken, test) == NULL)
      chain->mark->taken = either(w, chain->mark->taken, test);
}

/* Visits the first steps of a statement at the current location. */
static void open_steps(struct walk *k, const struct promela_stmt *stmt,
                       const struct chain *chain, bool is_outermost) {
  struct expand_writer *w = k->w;
  if (stmt == NULL ||
      (chain == NULL && !offers(stmt, is_condition) && !offers(stmt, is_unfair)))
    return;
  if (!is_outermost && (stmt->labels.n > 0 || (stmt->kind == PROMELA_DO && chain != NULL)))
    refuse_step(w, stmt->span, "a label or loop at the start of an option or block");
  if (stmt->kind == PROMELA_BLOCK || stmt->kind == PROMELA_ATOMIC) {
    open_steps(k, expand_first(stmt->body), chain, false);
  } else if (!is_selection(stmt) && chain != NULL) {
    expand_note(w, stmt, EXPAND_TEXT(w, "%u + _pid", number_of(k, chain->mark)));
    add_taken(k, chain);
  }
  for (uint32_t i = 0; i < stmt->options.n; i++) {
    const struct promela_sequence *option = stmt->options.at[i];
    struct chain inner = {NULL, chain};
    if (is_condition(option->fairness)) {
      inner.mark = &k->marks[option->fairness->index];
      inner.mark->source = option->fairness;
      inner.mark->enabled =
          either(w, inner.mark->enabled, both(w, k->at, guard(w, option, true)));
    }
    open_steps(k, expand_first(option), inner.mark != NULL ? &inner : chain, false);
  }
}

static void visit_location(struct walk *k, const struct promela_stmt *stmt) {
  struct expand_writer *w = k->w;
  const bool has_unfair = is_condition(w->instance->fairness) && offers(stmt, is_unfair);
  if (!has_unfair && !offers(stmt, is_condition))
    return;
  if (expand_noted(w, &stmt->labels) == NULL)
    expand_note(w, &stmt->labels, expand_fresh(w, "fair_at"));
  k->at = EXPAND_TEXT(w, "%s@%s", expand_instance(w), expand_noted(w, &stmt->labels));
  open_steps(k, stmt, NULL, true);
  if (has_unfair) {
    k->at_unfair = either(w, k->at_unfair, k->at);
    k->has_fair_step = either(w, k->has_fair_step, both(w, k->at, stmt_guard(w, stmt, false)));
  }
}

/* A statement that opens an option or block has no location of its own, unless it is a loop. */
static void visit(struct walk *k, const struct promela_sequence *sequence, bool opens) {
  const struct promela_stmt *first = expand_first(sequence);
  for (uint32_t i = 0; i < sequence->n; i++) {
    const struct promela_stmt *stmt = sequence->at[i];
    if (!opens || stmt != first || stmt->kind == PROMELA_DO)
      visit_location(k, stmt);
    for (uint32_t n = 0; n < stmt->options.n; n++)
      visit(k, stmt->options.at[n], true);
    if (stmt->body != NULL)
      visit(k, stmt->body, expand_is_block(stmt));
  }
}

/* ---- conditions ---- */

static void add_condition(struct expand_writer *w, const struct ir_fairness *mark,
                          const char *enabled, const char *taken) {
  if (*enabled != '\0')
    *ARENA_PUSH(w->arena, &w->conditions) =
        (struct expand_condition){enabled, taken, mark->kind == IR_STRONGLY_FAIR};
}

static void add_instance(struct expand_writer *w, uint32_t base, uint32_t stride) {
  const struct promela_proctype *p = w->instance;
  struct walk k = {w,
                   ARENA_ARRAY(w->arena, p->n_option_marks, struct mark),
                   base,
                   stride,
                   .at_unfair = "",
                   .has_fair_step = ""};
  for (uint32_t i = 0; i < p->n_option_marks; i++)
    k.marks[i] = (struct mark){NULL, "", ""};
  visit(&k, &p->body, false);
  for (uint32_t i = 0; i < p->n_option_marks; i++)
    add_condition(w, k.marks[i].source, k.marks[i].enabled, k.marks[i].taken);
  if (!is_condition(p->fairness))
    return;
  const char *enabled = EXPAND_TEXT(w, "enabled(%d)", w->pid);
  if (*k.at_unfair != '\0')
    enabled = either(w, k.has_fair_step, EXPAND_TEXT(w, "(!(%s) && %s)", k.at_unfair, enabled));
  add_condition(w, p->fairness, enabled, EXPAND_TEXT(w, "_last == %d", w->pid));
}

/* Why the tests, or enabled() for any process, would be wrong; or NULL. */
static const char *obstacle(const struct expand_writer *w, const struct promela_proctype *p) {
  const struct promela_model *m = w->model;
  for (uint32_t i = 0; i < m->proctypes.n; i++)
    if (m->proctypes.at[i]->is_run || m->proctypes.at[i]->exclusive.n > 0)
      return m->proctypes.at[i]->is_run ? "'run'" : "'xr' or 'xs'";
  for (uint32_t i = 0; i < w->channels.n; i++)
    if (w->channels.at[i]->capacity == 0)
      return "a rendezvous channel";
  return m->uses_unless            ? "'unless'"
         : m->uses_priority        ? "priorities"
         : m->uses_pc_value        ? "pc_value()"
         : m->uses_provided        ? "'provided'"
         : p->deterministic        ? "a D_proctype"
         : p->kind == PROMELA_INIT ? "'init' as its process"
                                   : NULL;
}

/* Only formulas get premises. */
static void refuse_other_claims(struct expand_writer *w, const struct promela_proctype *p) {
  const char *hint = "state the property as an ltl formula";
  if (p->kind == PROMELA_NEVER)
    expand_refuse(w, p->span, "a never claim under marks of fairness", hint);
  for (uint32_t i = 0; i < p->labels.n && p->kind != PROMELA_NEVER; i++)
    if (p->labels.at[i]->is_accept || p->labels.at[i]->is_progress)
      expand_refuse(w, p->labels.at[i]->span, "this label under marks of fairness", hint);
}

static void add_proctype(struct expand_writer *w, const struct promela_proctype *p,
                         uint32_t first_pid, uint32_t *base) {
  const uint32_t stride = first_pid + p->n_active;
  if (p->n_option_marks == 0 && !is_condition(p->fairness))
    return;
  const char *why = obstacle(w, p);
  if (why != NULL) {
    expand_refuse(w, p->span,
                  EXPAND_TEXT(w, "the fairness of this process together with %s", why),
                  "check the model with cairn check, or remove its formulas of liveness");
    return;
  }
  if (p->n_option_marks > 0)
    w->taken_ghost = expand_helper(w, false, "int", "fair_taken", "");
  w->instance = p;
  for (w->pid = (int32_t)first_pid; w->pid < (int32_t)stride; w->pid++)
    add_instance(w, *base, stride);
  w->instance = NULL;
  *base += stride * p->n_option_marks;
}

void expand_find_conditions(struct expand_writer *w) {
  const struct promela_model *m = w->model;
  const uint32_t errors = diag_errors(w->diag);
  if (m->first_fairness.source == NULL)
    return;
  for (uint32_t i = 0; i < m->formulas.n; i++)
    w->has_premises |= !expand_is_invariant(m->formulas.at[i]->formula);
  w->in_formula = true;
  for (uint32_t i = 0, pid = 0, base = 1; i < m->proctypes.n; i++) {
    const struct promela_proctype *p = m->proctypes.at[i];
    refuse_other_claims(w, p);
    if (w->has_premises && diag_errors(w->diag) == errors)
      add_proctype(w, p, pid, &base);
    pid += p->n_active;
  }
  w->in_formula = false;
}

void expand_warn_of_fairness(struct expand_writer *w) {
  const struct span first = w->model->first_fairness;
  if (w->has_premises) {
    diag_warning(w->diag, first,
                 "fairness is written as premises of never claims, which can be large and slow "
                 "to check");
    diag_hint(w->diag, "Spin's reductions can hide their violations: use spin -a -o2 -o3, "
                       "compile with -DNOREDUCE -fpermissive, and run pan -a without -f");
  } else if (first.source != NULL) {
    diag_warning(w->diag, first,
                 "the marks of fairness are left out, since no formula needs them");
  }
}
