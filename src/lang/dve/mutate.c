/* mutate.c - lists the mutations of a DVE model (lang/mutation.h).
 *
 * A transition is atomic, so a swap exchanges the bodies of two consecutive transitions, and a
 * split takes a state out of the `commit` list. Detectors fail by a division by zero.
 */
#include "lang/dve/lower.h"
#include "lang/dve/token.h"
#include "lang/mutation.h"

struct lister {
  struct arena *arena;
  struct mutations *out;
  uint32_t token, effect; /* as in struct mutation */
};

static void add(struct lister l, struct mutation m) {
  m.first = l.token;
  m.end = (m.kind == MUTATION_SWAP ? m.middle : l.token) + 1;
  m.effect = l.effect;
  *ARENA_PUSH(l.arena, l.out) = m;
}

static void add_comparisons(struct lister l, struct span span) {
  struct dve_lexer lexer = {
      .source = span.source, .diag = diag_open(l.arena), .at = span.begin};
  for (struct dve_token t; (t = dve_lex(&lexer)).begin < span.end;)
    if (t.kind >= DVE_LT && t.kind <= DVE_GE)
      add(l, mutation_of_comparison((struct span){span.source, t.begin, t.end}));
}

static void add_drop(struct lister l, const struct dve_expr *chain, uint32_t i,
                     enum mutation_direction direction) {
  const struct span left = chain->items.at[i > 0 ? i - 1 : 0]->span,
                    own = chain->items.at[i]->span;
  struct dve_lexer lexer = {.source = own.source, .diag = diag_open(l.arena), .at = left.end};
  const struct dve_token sign = dve_lex(&lexer);
  const struct span span = {own.source, i > 0 ? sign.begin : own.begin,
                            i > 0 ? own.end : sign.end};
  add(l, mutation_of_drop(l.arena, span, (struct span){own.source, sign.begin, sign.end},
                          chain->span, chain->op == IR_AND, direction));
}

/* `direction` is how the guard changes if the expression becomes weaker. */
static void add_drops(struct lister l, const struct dve_expr *e,
                      enum mutation_direction direction) {
  for (uint32_t i = 0; e->form == DVE_FORM_CHAIN && i < e->items.n; i++) {
    add_drop(l, e, i, direction);
    add_drops(l, e->items.at[i], direction);
  }
  if (e->form == DVE_FORM_UNARY || e->form == DVE_FORM_BINARY)
    add_drops(l, e->a, e->op == IR_NOT ? -direction : MUTATION_EITHER);
  if (e->form == DVE_FORM_BINARY)
    add_drops(l, e->b, MUTATION_EITHER);
}

/* What to delete for an item of a list: itself and a comma, or the whole part if it is alone.
 */
static struct span with_comma(struct span item, const struct span *before,
                              const struct span *after, struct span whole) {
  if (after != NULL)
    item.end = after->begin;
  else if (before != NULL)
    item.begin = before->end;
  return after == NULL && before == NULL ? whole : item;
}

static void list_transition(struct lister l, const struct dve_transition *t) {
  if (t->guard.n > 0 && t->guard.at[0]->form != DVE_FORM_NUMBER) {
    const char *detector = t->guard.n > 1 ? NULL
                                          : arena_printf(l.arena, "1 / ((%s) != 0)",
                                                         mutation_text(l.arena, t->guard_span));
    add(l, (struct mutation){.kind = MUTATION_WEAKEN,
                             .span = t->guard_span,
                             .text = "true",
                             .detector = detector,
                             .detected = t->guard_span,
                             .subject = t->guard_span});
    add_comparisons(l, t->guard_span);
    for (uint32_t i = 0; i < t->guard.n; i++)
      add_drops(l, t->guard.at[i], MUTATION_WEAKER);
  }
  if (t->sync == IR_SEND) {
    const struct span s = t->sync_span;
    add(l, (struct mutation){.kind = MUTATION_REMOVE,
                             .span = {s.source, s.begin, s.end + 1},
                             .text = "",
                             .subject = s});
  }
  for (l.effect = 1; l.effect <= t->effects.n; l.effect++) {
    const struct dve_assignment *a = &t->effects.at[l.effect - 1];
    const struct span span =
        with_comma(a->span, l.effect > 1 ? &a[-1].span : NULL,
                   l.effect < t->effects.n ? &a[1].span : NULL, t->effect_span);
    const char *target = mutation_text(l.arena, a->target->span);
    const char *detector = arena_printf(l.arena, "%s = %s / (%s == (%s))", target, target,
                                        target, mutation_text(l.arena, a->value_span));
    add(l, (struct mutation){.kind = MUTATION_REMOVE,
                             .span = span,
                             .text = "",
                             .detector = detector,
                             .detected = a->span,
                             .subject = a->span});
    add_comparisons(l, a->span);
    add_drops(l, a->value, MUTATION_EITHER);
  }
}

/* True if the process has no choice but to take edge i + 1 after edge i, and never otherwise.
 */
static bool are_consecutive(const struct ir_process *p, uint32_t i) {
  const struct ir_edge *a = &p->edge[i], *b = a + 1;
  for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++)
    if ((e->to == a->to) != (e == a) || (e->from == a->to) != (e == b))
      return false;
  return a->to != p->initial && !(p->location[a->to].flags & IR_COMMITTED) &&
         a->guard == NULL && a->sync == IR_NO_SYNC && b->sync == IR_NO_SYNC;
}

void dve_mutate(const struct dve_file *file, const struct ir_model *model,
                struct mutations *out) {
  struct lister l = {.arena = model->arena, .out = out};
  for (uint32_t i = 0; i < file->processes.n; i++) {
    const struct dve_process *p = file->processes.at[i];
    if (model->process[i]->is_property)
      continue;
    for (uint32_t k = 0; k < p->commits.n; k++) {
      const struct span *name = &p->commits.at[k];
      add(l, (struct mutation){.kind = MUTATION_SPLIT,
                               .span = with_comma(*name, k > 0 ? name - 1 : NULL,
                                                  k + 1 < p->commits.n ? name + 1 : NULL,
                                                  p->commit_span),
                               .text = "",
                               .subject = *name,
                               .changes_control = true});
    }
    for (uint32_t k = 0; k < p->transitions.n; k++) {
      const struct dve_transition *t = &p->transitions.at[k];
      l.token = t->span.begin;
      list_transition(l, t);
      if (k + 1 < p->transitions.n && are_consecutive(model->process[i], k)) {
        struct mutation m = mutation_of_swap(l.arena, t->body_span, t[1].body_span, "");
        m.middle = t[1].span.begin;
        add(l, m);
      }
    }
  }
}
