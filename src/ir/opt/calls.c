/* calls.c - decides whether it matters when an ended Promela process is removed.
 *
 * Only the youngest process can be removed. If another is started first, an ended process stays
 * below it, so a model that uses `run` for calls has a state for each subset of the ended ones.
 * That matters only if the model can notice an ended process, or the numbers of the processes
 * and channels above it. This file looks for every way to do so. If there is none, the
 * generated code gives removal priority over all other steps, or stay.c the lowest. See
 * src/ir/PROOFS.md.
 */
#include "ir/opt/opt.h"
#include "ir/opt/relevance.h"

#include "ir/model/atomic.h"
#include "ir/model/visit.h"
#include "ts/control.h"
#include "ts/facts.h"
#include "ts/symmetry.h"

#include <assert.h>

struct calls {
  const struct ir_model *model;
  bool *is_run; /* by template */
  /* the model may notice an ended process, so the reduction is ruled out */
  bool is_noticed;
  uint32_t n_global_channels;
  /* Occurrences of local channel variables, minus those that are known to be harmless. */
  int64_t other_uses;
};

/* ---- processes ---- */

static void find_runs(struct calls *c) {
  const struct ir_model *m = c->model;
  for (uint32_t i = 0; i < m->n_processes; i++)
    for (uint32_t k = 0; k < m->process[i]->n_edges; k++)
      for (uint32_t j = 0; j < m->process[i]->edge[k].n_effects; j++) {
        const struct ir_effect *e = &m->process[i]->edge[k].effect[j];
        c->is_noticed |= e->kind == IR_SET_PRIORITY;
        if (e->kind == IR_RUN)
          c->is_run[e->process->index] = true;
      }
}

bool ir_is_end(const struct ir_process *p, uint32_t location) {
  for (uint32_t i = 0; i < p->n_edges; i++)
    if (p->edge[i].from == location && (p->edge[i].flags & IR_ENDS))
      return true;
  return false;
}

bool ir_ends_quietly(const struct ir_model *m, const struct ir_process *p) {
  bool is_quiet = true;
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *end = &p->edge[i];
    if (!(end->flags & IR_ENDS))
      continue;
    is_quiet &= end->guard == NULL &&
                !(p->location[end->from].flags & (IR_ACCEPTING | IR_PROGRESS | IR_IN_DSTEP));
    for (uint32_t k = 0; k < p->n_edges; k++)
      is_quiet &= k == i || p->edge[k].from != end->from;
  }
  for (uint32_t i = 0; i < m->n_channels && m->end_needs_empty; i++)
    is_quiet &= m->channel[i]->owner != p;
  return is_quiet;
}

/* Looks for expressions whose value depends on ended processes or on process numbers. A remote
 * reference is harmless if it names an initial process, and cannot tell its end from its
 * absence. STUCK is `timeout` in a claim, which a pending removal makes false. */
static void find_observer(void *context, struct ir_expr *e) {
  struct calls *c = context;
  const enum ir_expr_kind kind = e->kind;
  if (kind == IR_FOREIGN || kind == IR_NUMBER || kind == IR_ALIVE || kind == IR_LOCATED)
    c->is_noticed |=
        c->is_run[e->process->index] ||
        (kind == IR_LOCATED ? ir_is_end(e->process, e->location) : e->process->can_end);
  c->is_noticed |= kind == IR_LIVE || kind == IR_LAST || kind == IR_PC_VALUE ||
                   kind == IR_ENABLED || kind == IR_STUCK || kind == IR_PRIORITY;
}

/* ---- channels ---- */

static bool is_channel_variable(const struct ir_expr *e) {
  return (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT) && e->variable->type->is_channel;
}

/* Accepts e where a channel is needed. It must be a channel variable or a global channel, since
 * any other number might denote a local one. */
static void use_as_channel(struct calls *c, const struct ir_expr *e) {
  e = e->kind == IR_EXCLUSIVE ? e->a : e;
  const struct ir_range range = ir_range(e);
  if (!is_channel_variable(e)) {
    c->is_noticed |= range.low < 0 || (uint32_t)range.high > c->n_global_channels;
    return;
  }
  const struct ir_variable *v = e->variable;
  if (v->owner != NULL)
    c->other_uses--;
  c->is_noticed |= v->is_chosen;
  for (uint32_t k = 0; v->initial != NULL && k < v->length; k++)
    c->is_noticed |= (uint32_t)v->initial[k] > c->n_global_channels;
}

static void count_use(void *context, struct ir_expr *e) {
  struct calls *c = context;
  if (is_channel_variable(e) && e->variable->owner != NULL)
    c->other_uses++;
  if (e->kind == IR_LENGTH || e->kind == IR_FREE_SPACE || e->kind == IR_MESSAGE)
    use_as_channel(c, e->a);
  if (e->kind == IR_POLL)
    use_as_channel(c, e->operation->channel);
}

/* Accepts the channels that are printed without a monitor, copied to a local variable or passed
 * to a new process. */
static void copy_channels(struct calls *c, const struct ir_effect *effect, uint32_t n) {
  for (uint32_t i = 0; i < n; i++) {
    const struct ir_effect *e = &effect[i];
    if (e->target != NULL && is_channel_variable(e->target)) {
      c->is_noticed |= e->kind != IR_ASSIGN || e->target->variable->owner == NULL;
      use_as_channel(c, e->target);
      use_as_channel(c, e->kind == IR_ASSIGN ? e->value : e->target);
    }
    for (uint32_t k = 0; k < e->n_arguments; k++)
      if (e->kind == IR_RUN
              ? k < e->process->n_parameters && e->process->variable[k]->type->is_channel
              : e->kind == IR_PRINT && e->target == NULL && is_channel_variable(e->argument[k]))
        use_as_channel(c, e->argument[k]);
  }
}

static void use_channels(struct calls *c, const struct ir_process *p) {
  copy_channels(c, p->start, p->n_starts);
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_operation *o = p->edge[i].operation;
    copy_channels(c, p->edge[i].effect, p->edge[i].n_effects);
    if (o != NULL)
      use_as_channel(c, o->channel);
    for (uint32_t k = 0; o != NULL && !o->is_send && k < o->n_values; k++)
      c->is_noticed |= is_channel_variable(o->value[k]);
  }
}

/* True if the numbers of local channels are only ever used to name them, and reach only their
 * owners and the processes that these start, which are removed first. */
static bool channels_stay_local(struct calls *c) {
  const struct ir_model *m = c->model;
  for (uint32_t i = 0; i < m->n_channels; i++)
    if (m->channel[i]->owner == NULL)
      c->n_global_channels++;
  ir_visit_model(m, &(struct ir_visitor){count_use, c});
  for (uint32_t i = 0; i < m->n_processes; i++)
    use_channels(c, m->process[i]);
  for (uint32_t i = 0; i < m->exclusives.claim.n; i++)
    use_as_channel(c, m->exclusives.claim.at[i].channel);
  return c->other_uses == 0 && !c->is_noticed && m->trace == NULL;
}

bool ir_channels_stay_local(const struct ir_model *m) {
  return channels_stay_local(&(struct calls){.model = m});
}

/* True if no channel's number or lifetime depends on when processes are removed. Process 0 is
 * removed only after all others. */
static bool channels_are_fixed(const struct calls *c) {
  const struct ir_model *m = c->model;
  for (uint32_t i = 0; i < m->n_channels; i++) {
    const struct ir_process *p = m->channel[i]->owner;
    if (p != NULL && p->n_instances > 0 &&
        (c->is_run[p->index] || (p->can_end && (p->n_instances > 1 || m->active[0] != p))))
      return false;
  }
  return true;
}

/* ---- the decision ---- */

/* True if a process that is run can end, and only `provided`, `xr` or `xs` can notice that. */
static bool ends_unnoticed(const struct ir_model *m, const struct ts_shape *shape) {
  if (!m->has_instances || m->n_active == 0 || ir_excludes(m, REDUCE_CALLS))
    return false;
  struct calls c = {.model = m, .is_run = ARENA_ARRAY(m->arena, m->n_processes, bool)};
  bool is_useful = false;
  find_runs(&c);
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    is_useful |= c.is_run[i] && p->can_end;
    c.is_noticed |= p->can_end && !ir_ends_quietly(m, p);
  }
  for (uint32_t i = 0; i < m->claims.n; i++)
    c.is_noticed |= !m->claims.at[i].stutter_invariant; /* FEATURE_COUNTING_CLAIM */
  if (!is_useful)
    return false;
  ir_visit_model(m, &(struct ir_visitor){find_observer, &c});
  if (c.is_noticed || !(channels_are_fixed(&c) || channels_stay_local(&c)))
    return false;
  const struct relevance *relevance = relevance_find(m, shape);
  for (uint32_t i = 0; i < m->n_processes; i++)
    if (c.is_run[i] && relevance_of_number(relevance, m->process[i]))
      return false;
  return true;
}

/* Under fairness (which has its own `merging` rule), the priority would make other processes
 * look disabled. */
bool ir_may_remove_ended(const struct ir_model *m, const struct ts_shape *shape) {
  for (uint32_t i = 0; i < m->n_processes; i++)
    if (m->process[i]->can_end && m->process[i]->provided != NULL)
      return false;
  for (uint32_t i = 0; i < m->exclusives.claim.n; i++)
    if (m->exclusives.claim.at[i].process->can_end)
      return false;
  return m->merging == TS_MERGE_DEFAULT && ends_unnoticed(m, shape);
}

/* True unless the layout proves that no `run` exceeds a limit on processes or channels. */
static bool may_reach_limit(const struct ir_model *m) {
  uint32_t channels = 0;
  for (uint32_t i = 0; i < m->n_channels; i++)
    if (m->channel[i]->owner == NULL)
      channels++;
  for (uint32_t i = 0; i < m->n_slots; i++) {
    uint32_t most = 0;
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++)
      most = MAX_OF(most, m->slot[i].instance[k].process->n_own_channels);
    channels += most;
  }
  return m->max_slots >= IR_MAX_LIVE || m->n_slots < m->max_slots || m->slots_limit != NULL ||
         channels > IR_MAX_CHANNELS;
}

/* Processes without parameters that are all of one template have only one arrangement. */
bool ir_may_let_stay(const struct ir_model *m, const struct ts_shape *shape) {
  bool differ = false;
  for (uint32_t i = m->n_active; m->runs_anywhere && i < m->n_slots; i++)
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++)
      differ |= k > 0 || m->slot[i].instance[k].process->n_parameters > 0;
  return differ && !m->assumes_fairness && !may_reach_limit(m) && ends_unnoticed(m, shape);
}

/* ---- partial order reduction ---- */

/* By edge, in the order of ir_edges_in_order(): it may bring the process to its end, itself or
 * by the atomic sequence that follows. */
static const bool *finishing_edges(const struct ir_model *m, const struct ir_process *p) {
  const struct ir_edge **edge = ir_edges_in_order(m->arena, p);
  bool *finishes = ARENA_ARRAY(m->arena, p->n_edges, bool);
  bool *is_last = ARENA_ARRAY(m->arena, p->n_locations, bool);
  bool *leads_there = ARENA_ARRAY(m->arena, p->n_locations, bool);
  for (uint32_t i = 0; i < p->n_edges; i++)
    is_last[edge[i]->from] |= (edge[i]->flags & IR_ENDS) != 0;
  for (bool again = true; again;) {
    again = false;
    arena_poll(m->arena);
    for (uint32_t i = 0; i < p->n_edges; i++) {
      const struct ir_edge *e = edge[i];
      if (!finishes[i] && !(e->flags & IR_ENDS) &&
          (is_last[e->to] || (leads_there[e->to] && atomic_continues(p, e)))) {
        again = true;
        finishes[i] = true;
        leads_there[e->from] = true;
      }
    }
  }
  return finishes;
}

/* Keeps two kinds of step out of the reduced sets, if processes may keep starting. A state with
 * a pending removal has one event, so it passes for fully expanded although the other processes
 * did not move; a `run` therefore makes up for that on every cycle. And moving the last step of
 * a process forward would free its place, and hide a `run` that exceeds a limit. */
void ir_guard_removals(const struct ir_model *m, const struct ts_control *control) {
  if (control == NULL || !may_reach_limit(m))
    return;
  struct ts_step *step = (struct ts_step *)(uintptr_t)control->step;
  const bool **finishes = ARENA_ARRAY(m->arena, m->n_processes, const bool *);
  for (uint32_t i = 0; i < m->n_processes; i++)
    finishes[i] = finishing_edges(m, m->process[i]);
  for (uint32_t i = 0; i < control->n_steps; i++) {
    const struct ts_process *p = &control->process[step[i].process];
    assert(p->tag >= 1 && p->tag <= m->n_processes);
    assert(i - control->first_step[p->first] < m->process[p->tag - 1]->n_edges);
    /* The tag is 1 + the index of the template, and a process's steps are in the order of its
     * edges. */
    if (control->starts.start[i + 1] > control->starts.start[i] ||
        finishes[p->tag - 1][i - control->first_step[p->first]])
      step[i].flags |= TS_STEP_GLOBAL;
  }
}

/* ---- facts ---- */

void ir_removal_facts(struct ir_model *m, const struct ir_actions *actions,
                      struct ts_shape *shape, bool at_once) {
  struct ts_facts *facts = ir_facts(m, shape);
  bool *removes = ARENA_ARRAY(m->arena, actions->n, bool);
  for (uint32_t i = 0; i < actions->n; i++)
    removes[i] = (actions->at[i].move->edge->flags & IR_ENDS) != 0;
  facts->removes = removes;
  facts->removes_at_once = at_once;
  const struct ts_symmetry *s = at_once ? NULL : shape->symmetry;
  facts->omits_before_timeouts = s != NULL && s->precede_timeouts;
  facts->joined_length = s == NULL || s->joined == TS_NONE ? 0 : m->slot[s->joined].offset;
}
