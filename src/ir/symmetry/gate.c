/* gate.c - decides in which states renamings apply, and keeps a search from leaving them.
 *
 * The code that starts the processes and prepares their data names them one by one, so the gate
 * opens only after it. The covered nodes are closed under steps, and are all that the proof
 * examines.
 *
 * Removals go by age, and so are not symmetric. Behind the gate, ended processes therefore
 * stay. That changes no verdict unless the model can notice it. An `xr` or `xs` of a process
 * that stays can only add an error, which a real run has too.
 *
 * A model may wait for removals in two ways. If it compares _nr_pr with constants, the
 * processes above the largest number that it can tell apart are removed once all of them have
 * ended, and the gate shuts. If it uses `timeout`, they stay, and a counterexample gets the
 * removals back.
 *
 * Fairness applies to removals too, so under it they all stay as they are. Renamings then fix
 * each process that can be removed.
 */
#include "ir/symmetry/network.h"

#include "ir/model/priorities.h"
#include "ir/model/visit.h"
#include "ir/opt/opt.h"
#include "ts/product/claim_steps.h"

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
      if (!a->node[s->from].is_early && ((s->flags & STEP_RUNS) || a->node[s->to].is_early)) {
        again = true;
        a->node[s->from].is_early = true;
      }
      if (!may_halt[s->from] && may_halt[s->to]) {
        again = true;
        may_halt[s->from] = true;
      }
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
      if (a->node[s->from].is_covered && !a->node[s->to].is_covered) {
        again = true;
        a->node[s->to].is_covered = true;
      }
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
    if (a->node[l].is_covered)
      count++;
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

enum { MAX_ATOMS = 10 /* the most atoms of a claim whose letters are enumerated */ };

static const char fair_removals[] = "fairness applies to the steps in which processes end";

struct removals {
  uint32_t first, end;                  /* the processes that can be removed */
  bool *is_removable;                   /* by proctype */
  const struct ir_expr *compared;       /* the _nr_pr of the comparison that is being visited */
  const struct ir_expr *join, *timeout; /* NULL if there is none */
  const struct ir_process *provided;    /* one that has this clause and can end, or NULL */
  uint32_t joined;
  const char *cause;
  struct span span;
};

static void notice(struct removals *r, const char *cause, struct span span) {
  if (r->cause == NULL) {
    r->cause = cause;
    r->span = span;
  }
}

/* If this compares _nr_pr with a constant, finds the youngest process whose removal changes the
 * result. */
static void find_join(struct removals *r, const struct ir_expr *e) {
  const bool is_left = e->a->kind == IR_LIVE;
  const struct ir_expr *live = is_left ? e->a : e->b;
  if (live->kind != IR_LIVE)
    return;
  const struct ir_range other = ir_range(is_left ? e->b : e->a);
  if (other.low != other.high)
    return;
  r->compared = live;
  int32_t result[2] = {0};
  for (uint32_t i = r->first; i < r->end; i++) {
    for (int32_t k = 0; k < 2; k++)
      ir_fold(e->kind, is_left ? (int32_t)i + k : other.low,
              is_left ? other.low : (int32_t)i + k, &result[k]);
    if (result[0] != result[1] && (r->join == NULL || i > r->joined)) {
      r->join = e;
      r->joined = i;
    }
  }
}

static void find_observer(void *context, struct ir_expr *e) {
  struct removals *r = context;
  if (ir_is_comparison(e->kind))
    find_join(r, e);
  if (e->kind == IR_LIVE && e != r->compared)
    notice(r, "processes end in a fixed order, which _nr_pr can show", e->span);
  if (e->kind == IR_LIVE)
    r->compared = NULL;
  if (e->kind == IR_TIMEOUT && r->timeout == NULL)
    r->timeout = e;
  if (e->kind == IR_STUCK)
    notice(r, "processes end in a fixed order, which timeout in a property can show", e->span);
  if ((e->kind == IR_FOREIGN || e->kind == IR_NUMBER || e->kind == IR_ALIVE ||
       (e->kind == IR_LOCATED && ir_is_end(e->process, e->location))) &&
      r->is_removable[e->process->index])
    notice(r, "processes end in a fixed order, which a remote reference can show", e->span);
}

/* True if any edge of the claim can be stretched over several equal letters, by a loop before
 * or after it. The translation of a counterexample needs that to insert a removal. */
static bool can_wait(const struct claim *c, uint32_t n_atoms) {
  for (const struct claim_edge *e = c->edge; e < c->edge + c->first[c->n_states]; e++)
    for (uint64_t letter = 0; letter >> n_atoms == 0; letter++)
      if (product_edge_enabled(e, letter) && product_loop(c, e->from, letter) == TS_NONE &&
          (e->fault != 0 || product_loop(c, e->to, letter) == TS_NONE))
        return false;
  return true;
}

/* After a `timeout` or a join, the ended processes are gone for certain. */
static void check_waiting(struct removals *r, const struct ir_model *m) {
  if (r->join != NULL && r->timeout != NULL)
    notice(r, "processes end in a fixed order, and both _nr_pr and timeout wait for that",
           r->timeout->span);
  if (r->join != NULL && r->provided != NULL)
    notice(r, "_nr_pr waits for a process whose provided clause may delay its end",
           r->provided->span);
  for (uint32_t i = 0; i < m->exclusives.claim.n; i++)
    if (r->is_removable[m->exclusives.claim.at[i].process->index])
      notice(r, "a process that ends gives up its xr or xs",
             m->exclusives.claim.at[i].channel->span);
  for (uint32_t i = 0; i < m->claims.n && r->timeout != NULL; i++) {
    const struct claim *c = &m->claims.at[i];
    if (c->n_atoms > MAX_ATOMS || m->changes.n > 0 || c->first_transient != 0 ||
        !can_wait(c, c->n_atoms) ||
        (c->generalised != NULL && !can_wait(c->generalised, c->n_atoms)))
      notice(r, "a claim cannot wait while processes end before a timeout", r->timeout->span);
  }
}

bool network_is_fair(const struct network *n) {
  return n->model->merging != TS_MERGE_DEFAULT;
}

/* Looks for a way to notice that the processes from `first` on are not removed. */
static struct removals find_observers(const struct network *n, uint32_t first) {
  const struct ir_model *m = n->model;
  struct removals r = {.first = first,
                       .end = n->n_actors,
                       .is_removable = ARENA_ARRAY(n->arena, m->n_processes, bool)};
  const bool channels_escape = !ir_channels_stay_local(m);
  for (uint32_t i = first; i < n->n_actors; i++) {
    const struct ir_process *p = n->actor[i].process;
    r.is_removable[p->index] = p->can_end;
    /* Process 0 is removed last, when only properties are left to use its channels. */
    if (p->can_end && p->n_own_channels > 0 && channels_escape &&
        (i > 0 || m->claims.n + m->n_properties > 0))
      notice(&r, "a process that ends takes its channels with it", p->span);
    if (p->can_end && !ir_ends_quietly(m, p))
      notice(&r, "a process that ends has a label at its end, or channels that must be empty",
             p->span);
    if (p->can_end && p->provided != NULL)
      r.provided = p;
  }
  ir_visit_model(m, &(struct ir_visitor){find_observer, &r});
  for (uint32_t i = 0; i < m->claims.n; i++)
    if (!m->claims.at[i].stutter_invariant)
      notice(&r, "a claim may count the steps in which processes end", (struct span){0});
  if (network_is_fair(n) && m->renamed != IR_RENAMES_ALL)
    notice(&r, fair_removals, n->actor[first].process->span);
  if (r.join != NULL || r.timeout != NULL)
    check_waiting(&r, m);
  return r;
}

void network_find_removals(struct network *n) {
  uint32_t first = n->n_actors;
  while (n->model->has_instances && first > 0 && n->actor[first - 1].process->can_end)
    first--;
  n->first_removable = first;
  n->joined = TS_NONE;
  if (first == n->n_actors)
    return;
  const struct removals r = find_observers(n, first);
  n->waits_for_removals = r.timeout != NULL;
  if (r.join != NULL) {
    n->joined = r.joined;
    n->join = (struct ts_obstacle){"processes end in a fixed order, which _nr_pr can show",
                                   ir_position(r.join->span)};
  }
  if (network_is_fair(n)) {
    n->joined = n->n_actors - 1;
    n->join =
        (struct ts_obstacle){fair_removals, ir_position(n->actor[n->joined].process->span)};
  }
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
  for (uint32_t i = n->first_removable; i < n->n_actors; i++)
    if (i > 0 && b.of[n->actor[i].process->index].high > b.all.low)
      network_refuse(n, "a process of higher priority ends, and is not declared first",
                     n->actor[i].process->span);
}

static bool is_beyond_variables(const struct ir_expr *e, const void *) {
  return !ir_is_operator(e->kind) && e->kind != IR_CONST && e->kind != IR_VARIABLE &&
         e->kind != IR_ELEMENT && e->kind != IR_CHECKED && e->kind != IR_SELF;
}

/* A counterexample gets only the removals that `provided` allows, so its translation evaluates
 * the clause (removals.c). A removal that is disabled must not hide an error in it. */
static void check_provided(struct network *n, const struct actor *a) {
  const struct ir_process *p = a->process;
  if (ir_any_subexpr(p->provided, is_beyond_variables, NULL))
    network_refuse(n, "the provided clause of a process that ends reads more than variables",
                   p->span);
  for (uint32_t l = 0; p->provided != NULL && l < p->n_locations; l++)
    if (a->node[l].is_node && has_faults(&a->node[l].provided_faults) && ir_is_end(p, l))
      network_refuse(n, "the provided clause of an ended process may raise an error", p->span);
}

void network_check_removals(struct network *n) {
  if (n->model->uses_priority)
    refuse_urgent_removals(n);
  if (n->model->removes_ended && n->creator != TS_NONE)
    refuse_calls(n);
  if (n->first_removable == n->n_actors)
    return;
  const struct removals r = find_observers(n, n->first_removable);
  if (r.cause != NULL)
    network_refuse(n, r.cause, r.span);
  for (uint32_t i = n->first_removable; i < n->n_actors; i++)
    check_provided(n, &n->actor[i]);
}

static struct ir_expr *new_expr(struct arena *arena, struct ir_expr e) {
  struct ir_expr *copy = ARENA_NEW(arena, struct ir_expr);
  *copy = e;
  return copy;
}

static struct ir_expr *constant(struct arena *arena, uint32_t value) {
  return new_expr(arena, (struct ir_expr){.kind = IR_CONST, .value = (int32_t)value});
}

static struct ir_expr *binary(struct arena *arena, enum ir_expr_kind kind, struct ir_expr *a,
                              struct ir_expr *b) {
  return a == NULL ? b : new_expr(arena, (struct ir_expr){.kind = kind, .a = a, .b = b});
}

static struct ir_expr *has_ended(const struct network *n, uint32_t number) {
  struct arena *arena = n->model->arena;
  struct ir_process *p = n->model->process[n->actor[number].process->index];
  struct ir_expr *any = NULL;
  for (uint32_t k = 0; k < p->n_edges; k++)
    if (p->edge[k].flags & IR_ENDS) {
      const struct ir_expr at = {.kind = IR_LOCATED,
                                 .process = p,
                                 .location = p->edge[k].from,
                                 .a = constant(arena, number)};
      any = binary(arena, IR_OR, any, new_expr(arena, at));
    }
  return any;
}

/* The guard of a removal: false, or `_nr_pr != n_actors`, or else that all joined processes
 * have ended. */
static struct ir_expr *removal_guard(const struct network *n, bool is_never) {
  struct arena *arena = n->model->arena;
  if (n->joined == TS_NONE && (is_never || n->creator == TS_NONE))
    return constant(arena, 0);
  struct ir_expr *live = new_expr(arena, (struct ir_expr){.kind = IR_LIVE}), *all = NULL;
  struct ir_expr *is_shut = binary(arena, IR_NE, live, constant(arena, n->n_actors));
  for (uint32_t i = n->joined; i < n->n_actors; i++)
    all = binary(arena, IR_AND, all, has_ended(n, i));
  return all == NULL ? is_shut : binary(arena, IR_OR, is_shut, all);
}

/* A process that is removed before the last `run` keeps the gate shut for ever. If the model
 * cannot notice process numbers, as --reduce calls has then shown, none is removed at all. A
 * removal before a `timeout` would change the numbers of later processes in a counterexample.
 */
uint32_t network_disable_removals(struct network *n) {
  struct ir_model *m = n->model;
  if (network_is_fair(n))
    return TS_NONE;
  const bool is_never =
      m->removes_ended && !ir_model_uses(m, IR_TIMEOUT) && find_observers(n, 0).cause == NULL;
  if (!is_never && n->first_removable == n->n_actors)
    return TS_NONE;
  struct ir_expr *guard = removal_guard(n, is_never);
  for (uint32_t i = is_never ? 0 : n->n_actors - 1; i < n->n_actors; i++) {
    const struct ir_process *p = n->actor[i].process;
    for (uint32_t k = 0; k < p->n_edges; k++)
      if ((p->edge[k].flags & IR_ENDS) && p->edge[k].guard != guard)
        ((struct ir_edge *)ir_patch(m, &p->edge[k], sizeof *p->edge))->guard = guard;
  }
  m->removes_ended = false;
  return is_never ? 0 : n->n_actors;
}
