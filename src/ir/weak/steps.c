/* steps.c - see steps.h. */
#include "ir/weak/steps.h"

#include "ir/weak/graph.h"
#include "ir/weak/loads.h"

/* The step to which edge i belongs. Its edges are set in `is_done`. */
static struct weak_step step_at(struct weak *w, struct weak_process *p, uint32_t i,
                                bool *is_done) {
  const uint32_t sequence = p->edges.at[i].edge.sequence;
  struct weak_step s = {.process = p, .is_sequence = sequence != 0};
  *ARENA_PUSH(w->arena, &s.edges) = i;
  for (uint32_t k = i + 1; s.is_sequence && k < p->edges.n; k++)
    if (p->edges.at[k].edge.sequence == sequence) {
      *ARENA_PUSH(w->arena, &s.edges) = k;
      is_done[k] = true;
    }
  return s;
}

static bool is_contended(const struct weak *w, const struct weak_process *p,
                         const struct ir_expr *reference) {
  const uint32_t v = reference->variable->position;
  if (!w->global[v].shares_elements && weak_is_own_element(reference))
    return false;
  return w->global[v].n_writers > (p->writes[v] ? 1u : 0u);
}

static bool depends_on_process(const struct ir_expr *x, const void *) {
  return x->kind != IR_CONST && x->kind != IR_CHECKED && !ir_is_operator(x->kind) &&
         weak_global_of(x) == TS_NONE;
}

/* With a local in the index, each process may have an element of its own. */
static bool is_surely_contended(const struct weak *w, const struct weak_process *own,
                                const struct ir_expr *reference) {
  if (reference->kind != IR_ELEMENT)
    return is_contended(w, own, reference);
  if (ir_any_subexpr(reference->a, depends_on_process, NULL))
    return false;
  for (const struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++)
    for (uint32_t i = 0; i < p->edges.n && !p->is_init; i++)
      if (p->process->max_instances > (p == own ? 1u : 0u) &&
          weak_assigns(&p->edges.at[i].edge, reference))
        return true;
  return false;
}

static bool is_own_load(const struct weak_load *load) {
  return !load->is_inherited && weak_is_program_load(load);
}

/* ---- exchanges ---- */

/* True if the event may store the reference in this edge or later, with its index unchanged. */
static bool may_go_on_to_store(const struct weak_step *s, const struct ir_edge *e,
                               const struct ir_expr *reference, bool *is_seen) {
  if (weak_assigns(e, reference))
    return true;
  if (!weak_is_held(s->process, e) || is_seen[e->to] || weak_changes_index(e, reference))
    return false;
  is_seen[e->to] = true;
  for (uint32_t i = 0; i < s->edges.n; i++) {
    const struct ir_edge *next = &weak_step_edge(s, i)->edge;
    if (next->from == e->to && may_go_on_to_store(s, next, reference, is_seen))
      return true;
  }
  return false;
}

/* An `else` tests what the guards beside it load. */
static bool is_load_of_step(const struct weak_step *s, const struct weak_load *load) {
  return weak_is_program_load(load) &&
         load->edge->edge.sequence == weak_step_edge(s, 0)->edge.sequence;
}

enum loading { LOADS_NOT, LOADS_MAYBE, LOADS_SURELY };

static enum loading loading_of(struct weak *w, const struct weak_step *s, uint32_t i,
                               const struct ir_expr *reference) {
  const struct weak_loads loads = weak_edge_loads(w, s->process, s->edges.at[i]);
  enum loading most = LOADS_NOT;
  for (uint32_t k = 0; k < loads.n && most != LOADS_SURELY; k++)
    if (is_load_of_step(s, &loads.at[k]) && weak_is_same(loads.at[k].source, reference))
      most = loads.at[k].condition == NULL ? LOADS_SURELY : LOADS_MAYBE;
  return most;
}

/* True if, on some path from the location, the first access to the reference begins no
 * exchange: it is a store, a load that may be skipped, or a load that no store can follow. The
 * failing test of a compare-and-swap is no such load. */
static bool has_plain_access_from(struct weak *w, const struct weak_step *s, uint32_t location,
                                  const struct ir_expr *reference, bool *is_seen) {
  bool only_loads = false, exchanges = false, is_free_choice = false;
  if (is_seen[location])
    return false;
  is_seen[location] = true;
  for (uint32_t i = 0; i < s->edges.n; i++) {
    const struct ir_edge *e = &weak_step_edge(s, i)->edge;
    if (e->from != location)
      continue;
    const enum loading loading = loading_of(w, s, i, reference);
    if (loading == LOADS_SURELY) {
      const bool stores = may_go_on_to_store(
          s, e, reference, ARENA_ARRAY(w->arena, s->process->locations.n, bool));
      exchanges |= stores;
      only_loads |= !stores;
      is_free_choice |=
          e->guard == NULL && !(s->process->locations.at[location].flags & IR_IN_DSTEP);
    } else if (loading == LOADS_MAYBE || weak_assigns(e, reference) ||
               has_plain_access_from(w, s, e->to, reference, is_seen)) {
      return true;
    }
  }
  return only_loads && (!exchanges || is_free_choice);
}

/* True if the process may have to wait at the location until another has moved. */
static bool may_block(struct weak *w, const struct weak_process *p, uint32_t location) {
  bool waits = false;
  for (uint32_t i = 0; i < p->edges.n && !(p->locations.at[location].flags & IR_IN_DSTEP);
       i++) {
    if (p->edges.at[i].edge.from != location)
      continue;
    if (weak_never_blocks(&p->edges.at[i].edge))
      return false;
    for (const struct weak_edge *o = p->edges.at; o < p->edges.at + p->edges.n; o++)
      if (o->edge.from == location && weak_negates(p->edges.at[i].edge.guard, o->edge.guard))
        return false;
    waits |= weak_may_wait(w, p, i);
  }
  return waits;
}

/* has_plain_access_from() for wherever the sequence is entered, or the index
 * changes. */
static bool has_plain_access(struct weak *w, const struct weak_step *s,
                             const struct ir_expr *reference) {
  const struct weak_process *p = s->process;
  bool *is_seen = ARENA_ARRAY(w->arena, p->locations.n, bool);
  bool is_found = has_plain_access_from(w, s, p->process->initial, reference, is_seen);
  for (uint32_t i = 0; i < p->edges.n && !is_found; i++) {
    const struct ir_edge *e = &p->edges.at[i].edge;
    if (e->sequence != weak_step_edge(s, 0)->edge.sequence || weak_changes_index(e, reference))
      is_found = has_plain_access_from(w, s, e->to, reference, is_seen);
  }
  return is_found;
}

/* True if the event may store the reference after this edge. */
static bool precedes_store(struct weak *w, const struct weak_step *s, const struct ir_edge *e,
                           const struct ir_expr *reference) {
  struct ir_edge passage = *e;
  passage.n_effects = 0;
  return may_go_on_to_store(s, &passage, reference,
                            ARENA_ARRAY(w->arena, s->process->locations.n, bool));
}

/* True if others may move after this edge, before the event's next store to the reference. */
static bool may_wait_before_store(struct weak *w, const struct weak_step *s,
                                  const struct ir_edge *e, const struct ir_expr *reference,
                                  bool *is_seen) {
  if (weak_assigns(e, reference) || !precedes_store(w, s, e, reference))
    return false;
  if (weak_may_hand_over(w, e) || may_block(w, s->process, e->to))
    return true;
  if (is_seen[e->to])
    return false;
  is_seen[e->to] = true;
  for (uint32_t i = 0; i < s->edges.n; i++) {
    const struct ir_edge *next = &weak_step_edge(s, i)->edge;
    if (next->from == e->to && may_wait_before_store(w, s, next, reference, is_seen))
      return true;
  }
  return false;
}

static bool may_be_interrupted(struct weak *w, const struct weak_step *s,
                               const struct ir_expr *reference) {
  bool *is_seen = ARENA_ARRAY(w->arena, s->process->locations.n, bool);
  for (uint32_t i = 0; i < s->edges.n; i++)
    if (loading_of(w, s, i, reference) != LOADS_NOT &&
        may_wait_before_store(w, s, &weak_step_edge(s, i)->edge, reference, is_seen))
      return true;
  return false;
}

/* True if the step accesses no memory but this reference, which it stores once, and results. At
 * most one of those comes first, since the exchange would commit several at once. */
static bool is_exchange_of(struct weak *w, struct weak_step *s,
                           const struct ir_expr *reference) {
  for (uint32_t i = 0; i < s->edges.n; i++) {
    const struct ir_edge *e = &weak_step_edge(s, i)->edge;
    if (weak_stores_in(w, e, TS_READ_PLAIN) && precedes_store(w, s, e, reference) &&
        (weak_assigns(e, reference) || weak_may_have_stored(w, s->process, e->from, NULL)))
      return false;
    const struct weak_loads loads = weak_edge_loads(w, s->process, s->edges.at[i]);
    for (uint32_t k = 0; k < loads.n + e->n_effects; k++) {
      const bool is_load = k < loads.n;
      const struct ir_expr *x = is_load ? loads.at[k].source : e->effect[k - loads.n].target;
      if (!weak_is_sure_memory(w, x) || weak_is_same(x, reference))
        continue;
      if (is_load ? is_own_load(&loads.at[k]) : w->global[x->variable->position].is_loaded)
        return false;
      s->has_other_memory = true;
    }
  }
  return !s->uses_channel;
}

static void note_exchanges(struct weak *w, struct weak_step *s, uint32_t i) {
  const struct weak_process *p = s->process;
  const struct weak_loads loads = weak_edge_loads(w, p, s->edges.at[i]);
  for (uint32_t k = 0; k < loads.n; k++) {
    const struct ir_expr *x = loads.at[k].source;
    if (!is_load_of_step(s, &loads.at[k]) || !weak_may_be_memory(w, x) ||
        weak_is_among(s->exchanged, x) ||
        !may_go_on_to_store(s, &weak_step_edge(s, i)->edge, x,
                            ARENA_ARRAY(w->arena, p->locations.n, bool)))
      continue;
    if (has_plain_access(w, s, x) || may_be_interrupted(w, s, x))
      continue;
    const bool is_memory = weak_is_sure_memory(w, x);
    const bool is_exchange = is_memory && is_exchange_of(w, s, x);
    s->is_exchange |= is_exchange;
    if (is_exchange || is_surely_contended(w, p, x))
      *ARENA_PUSH(w->arena, &s->exchanged) = x;
  }
}

/* The contended x if edge i of the step is x = f(x), and always loads x; or NULL. */
static const struct ir_expr *update_of(struct weak *w, const struct weak_step *s, uint32_t i) {
  const struct weak_loads loads = weak_edge_loads(w, s->process, s->edges.at[i]);
  for (const struct weak_load *l = loads.at; l != NULL && l < loads.at + loads.n; l++)
    if (weak_is_update(l) && l->condition == NULL && weak_may_be_memory(w, l->source) &&
        is_surely_contended(w, s->process, l->source))
      return l->source;
  return NULL;
}

/* True from the load of an exchange to its store, or to the test at which it fails. */
static bool is_within_exchange(struct weak *w, const struct weak_step *s, uint32_t location,
                               const struct ir_expr *reference) {
  bool *is_seen = ARENA_ARRAY(w->arena, s->process->locations.n, bool);
  for (uint32_t i = 0; i < s->edges.n; i++) {
    const struct ir_edge *e = &weak_step_edge(s, i)->edge;
    if (e->from == location && may_go_on_to_store(s, e, reference, is_seen))
      return !weak_may_have_stored(w, s->process, location, reference);
  }
  return false;
}

struct weak_references weak_step_exchanges(struct weak *w, const struct weak_step *s,
                                           uint32_t i) {
  struct weak_references own = {0};
  const struct ir_expr *updated = s->is_sequence ? update_of(w, s, i) : NULL;
  for (uint32_t k = 0; k < s->exchanged.n; k++) {
    const struct ir_expr *x = s->exchanged.at[k];
    if (is_within_exchange(w, s, weak_step_edge(s, i)->edge.from, x))
      *ARENA_PUSH(w->arena, &own) = x;
  }
  if (updated != NULL)
    *ARENA_PUSH(w->arena, &own) = updated;
  return own;
}

/* ---- all steps ---- */

static void keep_first(const struct ir_edge **first, const struct ir_edge *e) {
  if (*first == NULL || e->token < (*first)->token)
    *first = e;
}

static void note_accesses(struct weak *w, struct weak_step *s, uint32_t i) {
  const struct ir_edge *e = &weak_step_edge(s, i)->edge;
  const struct weak_loads loads = weak_edge_loads(w, s->process, s->edges.at[i]);
  if (weak_stores_in(w, e, TS_READ_USUAL))
    keep_first(&s->store, e);
  const bool is_fence = weak_step_edge(s, i)->is_fence || weak_has_fencing_effect(w, e);
  if (weak_stores_in(w, e, TS_READ_WEAK) || e->operation != NULL ||
      (s->is_sequence && is_fence))
    keep_first(&s->shown, e);
  s->uses_channel |= e->operation != NULL;
  for (uint32_t k = 0; k < loads.n; k++) {
    const struct weak_load *load = &loads.at[k];
    if (!is_own_load(load))
      continue;
    s->uses_channel |= weak_is_channel_load(load);
    s->may_update |= weak_may_be_memory(w, load->source) &&
                     is_contended(w, s->process, load->source) &&
                     (s->is_sequence || weak_is_update(load));
    if (weak_role(w, load->source) == TS_DELAYED && is_contended(w, s->process, load->source)) {
      s->loads_contended = true;
      s->updates_contended |= weak_is_update(load);
    }
  }
}

struct weak_steps weak_list_steps(struct weak *w) {
  struct weak_steps all = {0};
  for (struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++) {
    bool *is_done = ARENA_ARRAY(w->arena, p->edges.n + 1, bool);
    for (uint32_t i = 0; i < p->edges.n && p->process->max_instances > 0; i++) {
      if (is_done[i])
        continue;
      struct weak_step s = step_at(w, p, i, is_done);
      for (uint32_t k = 0; k < s.edges.n; k++)
        note_accesses(w, &s, k);
      for (uint32_t k = 0; k < s.edges.n && s.is_sequence; k++)
        note_exchanges(w, &s, k);
      s.shown = s.store != NULL ? s.store : s.shown;
      *ARENA_PUSH(w->arena, &all) = s;
    }
  }
  return all;
}
