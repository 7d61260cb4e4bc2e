/* labels.c - the claims implied by the accept and progress labels of Promela processes. */
#include "lang/promela/lower/lower.h"

#include "lang/lang.h"
#include "lang/promela/parse/remark.h"

bool lower_has_accept_labels(const struct promela_lower *l) {
  for (uint32_t i = 0; i < l->model->proctypes.n; i++)
    for (uint32_t k = 0; l->frame[i].process != NULL && k < l->frame[i].process->n_locations;
         k++)
      if ((l->frame[i].process->location[k].flags & IR_ACCEPTING) != 0)
        return true;
  return false;
}

bool lower_is_labelled(const struct promela_model *m, unsigned flag) {
  for (uint32_t i = 0; i < m->proctypes.n; i++) {
    const struct promela_proctype *p = m->proctypes.at[i];
    for (uint32_t k = 0; (p->n_active > 0 || p->is_run) && k < p->labels.n; k++)
      if (flag == IR_PROGRESS ? p->labels.at[k]->is_progress : p->labels.at[k]->is_accept)
        return true;
  }
  return false;
}

/* A label that no process can reach counts too: every cycle then lacks progress. */
bool lower_checks_progress(const struct promela_model *m, const struct language_options *o) {
  return o->progress || (o->implies_progress && lower_is_labelled(m, IR_PROGRESS));
}

/* Whether Spin passes this location of an atomic sequence without seeing its labels: in a
 * d_step, or at an assignment that it merges with its neighbours. */
static bool spin_overlooks(const struct flow_node *at) {
  while (at->kind == FLOW_GROUP)
    at = flow_start(at->parts.at[0]);
  return at->dstep != NULL || (flow_is_assignment(at) && !(at->status & FLOW_LAST));
}

/* True if the step leads to a label with this flag, and its atomic sequence goes on there.
 * Labels are tested only in stored states. */
static bool passes_label(const struct flow_node *step, unsigned flag) {
  return step->is_executed && (step->status & FLOW_ATOMIC) && step->to != NULL &&
         (step->to->flags & flag);
}

/* Spin sees some labels in an atomic sequence of a process, and none in that of a claim. */
void lower_warn_of_inner_labels(struct promela_lower *l) {
  static const char text[] =
      "an accept label within an atomic sequence counts only if the process stops there";
  bool is_unchecked = false;
  for (const struct lower_frame *f = l->frame; f < l->frame + l->model->proctypes.n; f++) {
    if (f->process == NULL && f->proctype->kind != PROMELA_NEVER)
      continue;
    for (uint32_t k = 0; k < f->flow.nodes.n; k++) {
      const struct flow_node *step = f->flow.nodes.at[k];
      if (!passes_label(step, IR_ACCEPTING))
        continue;
      if (promela_is_new_remark(l->model, step->to->stmt->span, text))
        diag_warning(l->diag, step->to->stmt->span, "%s", text);
      is_unchecked |= f->process != NULL && !spin_overlooks(step->to);
    }
  }
  if (is_unchecked)
    l->ir.unchecked[l->ir.n_unchecked++] = (struct ts_unchecked){
        .kind = TS_UNCHECKED_CLAIM,
        .text = "an accept label within an atomic sequence (move it behind the sequence)"};
}

struct ir_expr *lower_accepted(struct promela_lower *l) {
  return lower_new(l, IR_ACCEPTED, (struct span){l->model->source, 0, 0});
}

static void warn_of_inner_progress(struct promela_lower *l) {
  static const char text[] =
      "a progress label within an atomic sequence counts only if the process stops there";
  for (const struct lower_frame *f = l->frame; f < l->frame + l->model->proctypes.n; f++)
    for (uint32_t k = 0; f->process != NULL && k < f->flow.nodes.n; k++) {
      const struct flow_node *step = f->flow.nodes.at[k];
      if (!passes_label(step, IR_PROGRESS) ||
          !promela_is_new_remark(l->model, step->to->stmt->span, text))
        continue;
      diag_warning(l->diag, step->to->stmt->span, "%s", text);
      diag_hint(l->diag, "put it before the sequence; if that starts an option, write "
                         "'progress: skip' after it");
    }
}

/* The same claim as Spin's: do :: true :: np_ -> break od; accept: do :: np_ od */
void lower_progress_claim(struct promela_lower *l) {
  static const struct claim_cube cube[] = {{0, 0}, {1, 0}};
  static const struct claim_edge edge[] = {
      {0, 0, 0, &cube[0], 1, 0, 0}, {0, 1, 0, &cube[1], 1, 0, 0}, {1, 1, 1, &cube[1], 1, 0, 0}};
  static const uint32_t first[] = {0, 2, 3};
  warn_of_inner_progress(l);
  struct ir_expr *np = lower_new(l, IR_NONPROGRESS, (struct span){l->model->source, 0, 0});
  const uint32_t atom = ir_add_atom(&l->ir, "np_", (struct span){0}, np);
  *ARENA_PUSH(l->arena, &l->ir.claims) = (struct claim){.kind = CLAIM_PROGRESS,
                                                        .stutter_invariant = true,
                                                        .name = "progress",
                                                        .description = "labels progress",
                                                        .n_states = 2,
                                                        .n_marks = 1,
                                                        .edge = edge,
                                                        .first = first,
                                                        .first_atom = atom,
                                                        .n_atoms = 1,
                                                        .ignores_finite_runs = true,
                                                        .has_cycles = true};
}

/* A copy of the edge, restricted to the literal `atom`. It accepts if that is positive. */
static struct claim_edge restricted(struct arena *arena, struct claim_edge edge,
                                    struct claim_cube atom) {
  struct claim_cube *cube = ARENA_ARRAY(arena, edge.n_cubes, struct claim_cube);
  for (uint32_t i = 0; i < edge.n_cubes; i++)
    cube[i] = (struct claim_cube){edge.cube[i].positive | atom.positive,
                                  edge.cube[i].negative | atom.negative};
  edge.cube = cube;
  edge.marks = atom.positive != 0;
  return edge;
}

/* Splits each non-accepting edge in two: an accepting one for when some process is at an accept
 * label, and one for when none is.
 *
 * Every state of a formula's automaton can still reach acceptance, so it follows a run for as
 * long as the formula may fail on it. The joined claim is therefore stutter-invariant if the
 * formula is. */
const char *lower_join_accept_labels(struct promela_lower *l, struct claim *claim) {
  struct claim_cube at;
  bool too_many = false;
  if (!lower_atom_of(l, "accept", lower_accepted(l), claim->first_atom, &at, &too_many))
    return "more than 64 different conditions";
  struct claim_edge *edge =
      ARENA_ARRAY(l->arena, 2 * (size_t)claim->first[claim->n_states], struct claim_edge);
  uint32_t *first = ARENA_ARRAY(l->arena, claim->n_states + (size_t)1, uint32_t), n = 0;
  for (uint32_t s = 0; s < claim->n_states; first[++s] = n)
    for (uint32_t i = claim->first[s]; i < claim->first[s + 1]; i++) {
      const struct claim_edge *e = &claim->edge[i];
      edge[n++] = e->marks != 0 ? *e : restricted(l->arena, *e, at);
      if (e->marks == 0)
        edge[n++] = restricted(l->arena, *e, (struct claim_cube){.negative = at.positive});
    }
  claim->edge = edge;
  claim->first = first;
  claim->n_atoms = l->ir.atoms.n - claim->first_atom;
  claim->has_cycles = true;
  claim->kind = CLAIM_AUTOMATON;
  claim->description = arena_printf(l->arena, "%s with accept labels", claim->description);
  return NULL;
}
