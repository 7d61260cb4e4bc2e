/* gate.c - decides in which states renamings apply, and keeps a search from leaving them.
 *
 * The code that starts the processes and prepares their data names them one by one, so the gate
 * opens only after it. The covered nodes are closed under steps, and are all that the proof
 * examines.
 *
 * Removals go by age, and so are not symmetric. Behind the gate, ended
 * processes therefore stay. That changes no verdict unless the model can notice it. An `xr` or
 * `xs` of a process that stays can only add an error, which a real run has too.
 */
#include "ir/symmetry/network.h"

#include "ir/model/priorities.h"
#include "ir/model/visit.h"
#include "ir/opt/opt.h"

#include <string.h>

/* ---- the covered nodes ---- */

/* Sets is_early, and returns by location whether the process can come to a halt from there. */
static bool *look_ahead(struct network *n, struct actor *a) {
  bool *may_halt = ARENA_ARRAY(n->arena, a->process->n_locations, bool);
  for (uint32_t l = 0; l < a->process->n_locations; l++)
    may_halt[l] = a->node[l].n_steps == 0;
  for (bool again = true; again;) {
    again = false;
    terms_spend(&n->terms, a->step.n);
    for (uint32_t i = a->step.n; i-- > 0;) {
      const struct step *s = &a->step.at[i];
      if (!a->node[s->from].is_early && ((s->flags & STEP_RUNS) || a->node[s->to].is_early))
        again = a->node[s->from].is_early = true;
      if (!may_halt[s->from] && may_halt[s->to])
        again = may_halt[s->from] = true;
    }
  }
  return may_halt;
}

/* Covers the successors of the covered nodes. */
static void cover_successors(struct network *n, struct actor *a) {
  for (bool again = true; again;) {
    again = false;
    terms_spend(&n->terms, a->step.n);
    for (uint32_t i = 0; i < a->step.n; i++) {
      const struct step *s = &a->step.at[i];
      if (a->node[s->from].is_covered && !a->node[s->to].is_covered)
        again = a->node[s->to].is_covered = true;
    }
  }
}

/* Also covers the nodes from which only private steps lead to covered ones or to a `run`, such
 * as the head of the loop that starts the processes. */
static void cover_private(struct network *n, struct actor *a) {
  bool *is_certain = ARENA_ARRAY(n->arena, a->process->n_locations, bool);
  for (uint32_t l = 0; l < a->process->n_locations; l++) {
    is_certain[l] = a->node[l].is_covered;
    a->node[l].is_covered = a->node[l].is_node;
  }
  for (bool again = true; again;) {
    again = false;
    terms_spend(&n->terms, a->step.n);
    for (uint32_t i = a->step.n; i-- > 0;) {
      const struct step *s = &a->step.at[i];
      const bool is_fine =
          s->flags & STEP_RUNS ? !s->waits : !s->is_shared && a->node[s->to].is_covered;
      if (!is_fine && !is_certain[s->from] && a->node[s->from].is_covered) {
        a->node[s->from].is_covered = false;
        again = true;
      }
    }
  }
}

static uint32_t count_covered(const struct actor *a) {
  uint32_t count = 0;
  for (uint32_t l = 0; l < a->process->n_locations; l++)
    count += a->node[l].is_covered;
  return count;
}

static bool may_wait(const struct step *s) {
  return (s->flags & STEP_RECEIVES) || (s->waits && !(s->flags & STEP_SENDS));
}

/* The setup lasts until the process waits for others, or enters a loop that it never leaves. */
static void cover_creator(struct network *n, struct actor *a, bool skips_setup) {
  const bool *may_halt = look_ahead(n, a);
  for (uint32_t l = 0; l < a->process->n_locations; l++) {
    struct node *node = &a->node[l];
    bool waits = !may_halt[l];
    for (uint32_t i = node->first_step; i < node->first_step + node->n_steps; i++)
      waits |= may_wait(&a->step.at[i]);
    node->is_covered = node->is_node && !node->is_early && (waits || !skips_setup);
  }
  cover_successors(n, a);
  cover_private(n, a);
}

bool network_cover(struct network *n, bool skips_setup) {
  bool differs = false;
  for (uint32_t i = 0; i < n->n_actors; i++) {
    struct actor *a = &n->actor[i];
    const uint32_t before = count_covered(a);
    for (uint32_t l = 0; l < a->process->n_locations; l++)
      a->node[l].is_covered = a->node[l].is_node;
    if (i == n->creator || (a->instance != NULL && strcmp(a->process->name, ":init:") == 0))
      cover_creator(n, a, skips_setup);
    differs |= count_covered(a) != before;
  }
  return differs;
}

/* ---- removals ---- */

struct removals {
  bool *is_removable; /* by proctype */
  const char *cause;
  struct span span;
};

static void notice(struct removals *r, const char *cause, struct span span) {
  if (r->cause == NULL) {
    r->cause = cause;
    r->span = span;
  }
}

static void find_observer(void *context, struct ir_expr *e) {
  struct removals *r = context;
  if (e->kind == IR_LIVE)
    notice(r, "processes end in a fixed order, which _nr_pr can show", e->span);
  if (e->kind == IR_TIMEOUT || e->kind == IR_STUCK)
    notice(r, "processes end in a fixed order, which timeout can show", e->span);
  if ((e->kind == IR_FOREIGN || e->kind == IR_NUMBER || e->kind == IR_ALIVE ||
       (e->kind == IR_LOCATED && ir_is_end(e->process, e->location))) &&
      r->is_removable[e->process->index])
    notice(r, "processes end in a fixed order, which a remote reference can show", e->span);
}

/* Looks for a way to notice that the processes from `first` on are not removed. */
static struct removals find_observers(const struct network *n, uint32_t first) {
  const struct ir_model *m = n->model;
  struct removals r = {.is_removable = ARENA_ARRAY(n->arena, m->n_processes, bool)};
  for (uint32_t i = first; i < n->n_actors; i++) {
    const struct ir_process *p = n->actor[i].process;
    r.is_removable[p->index] = p->can_end;
    /* Process 0 is removed last, when only properties are left to use its channels. */
    if (p->can_end && p->n_own_channels > 0 && (i > 0 || m->claims.n + m->n_properties > 0))
      notice(&r, "a process that ends takes its channels with it", p->span);
    if (p->can_end && !ir_ends_quietly(m, p))
      notice(&r, "a process that ends has a provided clause, or a label at its end", p->span);
  }
  ir_visit_model(m, &(struct ir_visitor){find_observer, &r});
  for (uint32_t i = 0; i < m->claims.n; i++)
    if (!m->claims.at[i].stutter_invariant)
      notice(&r, "a claim may count the steps in which processes end", (struct span){0});
  if (m->merging != TS_MERGE_DEFAULT)
    notice(&r, "--fairness applies to the steps in which processes end", (struct span){0});
  return r;
}

/* The oldest process that can be removed behind the gate, or n_actors. */
static uint32_t first_removable(const struct network *n) {
  uint32_t first = n->n_actors;
  while (n->model->has_instances && first > 0 && n->actor[first - 1].process->can_end)
    first--;
  return first;
}

/* A creator that waits for its processes uses them as calls. The gate would then open only at
 * the last one, and removing them at once gains more. */
static void refuse_calls(struct network *n) {
  const struct actor *a = &n->actor[n->creator];
  for (uint32_t i = 0; i < a->step.n; i++) {
    const struct step *s = &a->step.at[i];
    if (a->node[s->from].is_early && s->from != a->process->initial && may_wait(s))
      network_refuse(n, "the processes are run as calls", a->edge[s->edge]->span);
  }
}

/* Such a removal holds up the older processes, so a run cannot leave it out. */
static void refuse_urgent_removals(struct network *n) {
  const struct priorities b = priorities_bound(n->model);
  for (uint32_t i = first_removable(n); i < n->n_actors; i++)
    if (i > 0 && b.of[n->actor[i].process->index].high > b.all.low)
      network_refuse(n, "a process of higher priority ends, and is not declared first",
                     n->actor[i].process->span);
}

void network_check_removals(struct network *n) {
  if (n->model->uses_priority)
    refuse_urgent_removals(n);
  if (n->model->removes_ended && n->creator != TS_NONE)
    refuse_calls(n);
  if (first_removable(n) == n->n_actors)
    return;
  const struct removals r = find_observers(n, first_removable(n));
  if (r.cause != NULL)
    network_refuse(n, r.cause, r.span);
}

static struct ir_expr *new_expr(struct arena *arena, struct ir_expr e) {
  struct ir_expr *copy = ARENA_NEW(arena, struct ir_expr);
  *copy = e;
  return copy;
}

/* The guard of a removal: false, or `_nr_pr != n_actors`. */
static struct ir_expr *removal_guard(const struct network *n, bool is_never) {
  struct arena *arena = n->model->arena;
  struct ir_expr *all = new_expr(
      arena, (struct ir_expr){.kind = IR_CONST, .value = is_never ? 0 : (int32_t)n->n_actors});
  if (is_never)
    return all;
  struct ir_expr *live = new_expr(arena, (struct ir_expr){.kind = IR_LIVE});
  return new_expr(arena, (struct ir_expr){.kind = IR_NE, .a = live, .b = all});
}

/* A process that is removed before the last `run` keeps the gate shut for ever. If the model
 * cannot notice process numbers, as --reduce calls has then shown, none is removed at all. */
uint32_t network_disable_removals(struct network *n) {
  struct ir_model *m = n->model;
  const bool is_never = m->removes_ended && find_observers(n, 0).cause == NULL;
  if (!is_never && first_removable(n) == n->n_actors)
    return TS_NONE;
  struct ir_expr *guard = removal_guard(n, is_never || n->creator == TS_NONE);
  for (uint32_t i = is_never ? 0 : n->n_actors - 1; i < n->n_actors; i++) {
    const struct ir_process *p = n->actor[i].process;
    for (uint32_t k = 0; k < p->n_edges; k++)
      if ((p->edge[k].flags & IR_ENDS) && p->edge[k].guard != guard)
        ((struct ir_edge *)ir_patch(m, &p->edge[k], sizeof *p->edge))->guard = guard;
  }
  m->removes_ended = false;
  return is_never ? 0 : n->n_actors;
}
