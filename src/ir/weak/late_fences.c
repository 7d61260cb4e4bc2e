/* late_fences.c - the guess that a fence is one instruction with what precedes it in its event.
 *
 * Such a fence commits the event's stores at once, and no process can miss a store that an
 * earlier load of the event has overtaken. The readings that doubt this let others move before
 * the fence.
 */
#include "ir/weak/build.h"
#include "ir/weak/graph.h"
#include "ir/weak/guesses.h"
#include "ir/weak/loads.h"

enum { SEVERAL = 2 };

/* The accesses that an event may have made, unless it is one locked instruction. */
struct made {
  uint32_t n_stores; /* up to SEVERAL */
  const struct ir_edge *store,
      *load; /* one of each, or NULL; the use of a channel counts as a load */
};

/* The reference of the first locked load of edge i, or NULL. */
static const struct ir_expr *locked_load(struct weak *w, const struct weak_process *p,
                                         uint32_t i) {
  const struct weak_loads loads = weak_edge_loads(w, p, i);
  for (uint32_t k = 0; k < loads.n; k++)
    if (loads.at[k].is_locked && weak_is_program_load(&loads.at[k]))
      return loads.at[k].source;
  return NULL;
}

/* The reference that edge i loads or stores as a part of an exchange, or NULL. */
static const struct ir_expr *exchanged_by(struct weak *w, const struct weak_process *p,
                                          uint32_t i) {
  const struct weak_edge *e = &p->edges.at[i];
  for (uint32_t k = 0; k < e->edge.n_effects && !e->locks_all; k++)
    if (weak_locks(w, e, e->edge.effect[k].target))
      return e->edge.effect[k].target;
  return e->exchanged.n == 0 ? NULL : locked_load(w, p, i);
}

/* Only the exchange of what is surely memory counts here. */
static bool exchanges(struct weak *w, const struct weak_process *p, uint32_t i) {
  return p->edges.at[i].exchanged.n > 0 && weak_is_locked(w, p, i);
}

static bool is_any_fence(struct weak *w, const struct weak_process *p, uint32_t i) {
  const struct weak_edge *e = &p->edges.at[i];
  return e->is_fence || e->is_channel_fence || weak_has_fencing_effect(w, &e->edge) ||
         (w->options->model == TS_TSO && exchanges(w, p, i));
}

/* True if it matters whether a fence comes before this load or right after it. Under TS_RA, a
 * plain load of memory can get an old value anyway. */
static bool may_overtake(const struct weak *w, const struct weak_load *load) {
  if (!weak_is_program_load(load) || load->is_locked)
    return false;
  const uint32_t global = weak_global_of(load->source);
  if (global == TS_NONE)
    return weak_is_channel_load(load);
  if (weak_role(w, load->source) == TS_DELAYED)
    return w->options->model != TS_RA && weak_is_sure_memory(w, load->source);
  return weak_role(w, load->source) != TS_PRIVATE && !weak_is_update(load);
}

/* True if edge i sends or receives without a fence, or may be taken because another cannot. */
static bool uses_channel(const struct weak_process *p, uint32_t i) {
  const struct weak_edge *e = &p->edges.at[i];
  for (const struct weak_edge *o = p->edges.at;
       o < p->edges.at + p->edges.n && !e->is_channel_fence; o++)
    if (o->edge.from == e->edge.from && o->edge.operation != NULL)
      return true;
  return false;
}

/* Where an exchange is no fence, it counts as a store even if it fails. */
static struct made made_after(struct weak *w, const struct weak_process *p, uint32_t i,
                              struct made made) {
  const struct weak_edge *e = &p->edges.at[i];
  const struct weak_loads loads = weak_edge_loads(w, p, i);
  if (e->locks_all || e->is_set_up)
    return made;
  if (is_any_fence(w, p, i))
    made.load = NULL;
  if (uses_channel(p, i))
    made.load = &e->edge;
  for (uint32_t k = 0; k < loads.n; k++)
    if (may_overtake(w, &loads.at[k]))
      made.load = &e->edge;
  if (w->options->model != TS_TSO && made.n_stores == 0 && exchanges(w, p, i))
    made = (struct made){1, &e->edge, made.load};
  for (uint32_t k = 0; k < e->edge.n_effects; k++)
    if (weak_role(w, e->edge.effect[k].target) == TS_DELAYED) {
      made.n_stores += made.n_stores < SEVERAL ? 1 : 0;
      made.store = &e->edge;
    }
  return made;
}

/* By location. */
static const struct made *find_made(struct weak *w, const struct weak_process *p) {
  struct made *at = ARENA_ARRAY(w->arena, p->locations.n, struct made);
  for (bool again = true; again;) {
    again = false;
    for (uint32_t i = 0; i < p->edges.n; i++) {
      const struct ir_edge *e = &p->edges.at[i].edge;
      if (!weak_is_held(p, e))
        continue;
      const struct made after = made_after(w, p, i, at[e->from]);
      struct made *next = &at[e->to];
      again |= after.n_stores > next->n_stores || (after.load != NULL && next->load == NULL);
      if (after.n_stores > next->n_stores)
        *next = (struct made){after.n_stores, after.store, next->load};
      next->load = next->load != NULL ? next->load : after.load;
    }
  }
  return at;
}

/* True if some way to the location has a store or a locked load, and no locked load of the
 * reference from there on. */
static bool follows_other_access(struct weak *w, const struct weak_process *p,
                                 uint32_t location, const struct ir_expr *reference,
                                 bool *is_seen) {
  if (is_seen[location])
    return false;
  is_seen[location] = true;
  for (uint32_t i = 0; i < p->edges.n; i++) {
    const struct ir_edge *e = &p->edges.at[i].edge;
    if (e->to == location && weak_is_held(p, e) &&
        !weak_is_same(locked_load(w, p, i), reference) &&
        (weak_stores(w, e, NULL) || locked_load(w, p, i) != NULL ||
         follows_other_access(w, p, e->from, reference, is_seen)))
      return true;
  }
  return false;
}

/* An earlier access for which it matters whether edge i is in the same event, or NULL. Under
 * TSO, a lone store and a fence are the same as a store that is made and committed later. An
 * exchange that is no fence still commits the stores to its variable. */
static const struct ir_edge *joined_access(struct weak *w, const struct weak_process *p,
                                           uint32_t i, struct made before) {
  const struct ir_edge *e = &p->edges.at[i].edge;
  const struct ir_expr *x = w->options->model == TS_RA ? NULL : exchanged_by(w, p, i);
  if (x != NULL && weak_may_have_stored_variable(w, p, e->from, x->variable))
    return before.store;
  if (is_any_fence(w, p, i))
    return before.n_stores >= (w->options->model == TS_TSO ? SEVERAL : 1) ? before.store
                                                                          : before.load;
  if (x == NULL)
    return NULL;
  return follows_other_access(w, p, e->from, x, ARENA_ARRAY(w->arena, p->locations.n, bool)) &&
                 locked_load(w, p, i) != NULL
             ? before.store
             : before.load;
}

struct interruption {
  bool is_wanted;
  const struct ir_variable *only; /* the location commits only its stores; NULL: all */
};

/* Ends the events that come to the location, unless they have no store to commit. */
static void interrupt_before(struct weak *w, struct weak_process *p, uint32_t location,
                             const struct ir_variable *only) {
  const uint32_t test = weak_add_location(w, p, location, IR_IN_DSTEP);
  const uint32_t waiting = weak_add_location(w, p, location, 0);
  for (struct weak_edge *e = p->edges.at; e < p->edges.at + p->edges.n; e++)
    if (e->edge.to == location && weak_is_held(p, &e->edge)) {
      e->edge.to = test;
      e->edge.flags |= IR_KEEPS_CONTROL;
    }
  struct ir_edge goes_on = weak_implicit_edge(test, location, "the sequence goes on");
  goes_on.flags |= IR_KEEPS_CONTROL;
  if (w->options->model != TS_RA)
    *ARENA_PUSH(w->arena, &p->edges) =
        (struct weak_edge){.edge = goes_on, .needs_empty_buffer = true, .tested = only};
  ARENA_PUSH(w->arena, &p->edges)->edge = weak_implicit_edge(test, waiting, TS_FENCE_WAITS);
  goes_on.from = waiting;
  goes_on.is_added = false; /* so fairness takes it for a move of the process */
  ARENA_PUSH(w->arena, &p->edges)->edge = goes_on;
}

/* True if every way to the location is within an event that has a locked load of the reference,
 * and no store to it since. */
static bool has_loaded(struct weak *w, const struct weak_process *p, uint32_t location,
                       const struct ir_expr *reference, bool *is_seen) {
  if (is_seen[location])
    return true;
  is_seen[location] = true;
  for (uint32_t i = 0; i < p->edges.n; i++) {
    const struct ir_edge *e = &p->edges.at[i].edge;
    if (e->to == location && (!weak_is_held(p, e) || weak_assigns(e, reference) ||
                              weak_changes_index(e, reference) ||
                              !(weak_is_same(locked_load(w, p, i), reference) ||
                                has_loaded(w, p, e->from, reference, is_seen))))
      return false;
  }
  return location != p->process->initial;
}

/* Interrupting an exchange would break it. So it takes effect at its load instead, and the
 * stores within it stay delayed, as in `n = next; key[n] = 0; link[n] = 0; next++`. */
static void mark_continuations(struct weak *w, struct weak_process *p) {
  const struct made *made = find_made(w, p);
  for (uint32_t i = 0; i < p->edges.n; i++) {
    struct weak_edge *e = &p->edges.at[i];
    const struct ir_expr *x = e->locks_all ? NULL : exchanged_by(w, p, i);
    e->continues_exchange =
        x != NULL && joined_access(w, p, i, made[e->edge.from]) != NULL &&
        has_loaded(w, p, e->edge.from, x, ARENA_ARRAY(w->arena, p->locations.n, bool));
  }
}

void weak_read_late_fences(struct weak *w, struct weak_process *p) {
  if (w->options->model == TS_TSO && w->reading != TS_READ_USUAL)
    mark_continuations(w, p);
  const struct made *made = find_made(w, p);
  const uint32_t n = p->locations.n;
  struct interruption *at = ARENA_ARRAY(w->arena, n, struct interruption);
  for (uint32_t i = 0; i < p->edges.n; i++) {
    const uint32_t from = p->edges.at[i].edge.from;
    const struct ir_edge *joined = joined_access(w, p, i, made[from]);
    p->edges.at[i].follows_store = made[from].n_stores > 0;
    if (joined == NULL || weak_follows_guess(w, joined, TS_LOCK_FENCE))
      continue;
    const struct ir_expr *x = is_any_fence(w, p, i) ? NULL : exchanged_by(w, p, i);
    const bool is_only = x != NULL && (!at[from].is_wanted || at[from].only == x->variable);
    at[from] = (struct interruption){true, is_only ? x->variable : NULL};
  }
  for (uint32_t i = 0; i < n; i++)
    if (at[i].is_wanted)
      interrupt_before(w, p, i, at[i].only);
}
