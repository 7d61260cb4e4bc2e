/* init.c - tells the set-up of init from what it does beside other processes, and makes it a
 * thread in the readings that doubt that it is only a harness. */
#include "ir/weak/graph.h"
#include "ir/weak/guesses.h"
#include "ir/weak/loads.h"

/* What the other processes may have done when init is at a location. Where paths meet, the
 * later of these counts. */
enum others { NONE_STARTED, STARTED_ONLY /* init still has control */, MAY_HAVE_MOVED };

static bool has_highest_priority(const struct ir_model *m, const struct ir_process *init) {
  for (uint32_t i = 0; i < m->n_active; i++)
    if (m->active[i] != init && m->active[i]->priority >= init->priority)
      return false;
  return true;
}

static enum others others_after(struct weak *w, const struct weak_process *init, uint32_t i,
                                enum others before) {
  const struct ir_edge *e = &init->edges.at[i].edge;
  enum others after = before;
  for (uint32_t k = 0; k < e->n_effects; k++)
    if (e->effect[k].kind == IR_RUN && after == NONE_STARTED)
      after = STARTED_ONLY;
  const bool has_others = w->model->n_active > 1 || after == STARTED_ONLY;
  if (has_others && weak_may_wait(w, init, i))
    return MAY_HAVE_MOVED;
  return after == STARTED_ONLY && !weak_is_held(init, e) ? MAY_HAVE_MOVED : after;
}

/* By location of init. */
static const enum others *find_others(struct weak *w, const struct weak_process *init) {
  enum others *at = ARENA_ARRAY(w->arena, init->locations.n, enum others);
  if (!has_highest_priority(w->model, init->process))
    at[init->process->initial] = MAY_HAVE_MOVED;
  for (bool again = true; again;) {
    again = false;
    for (uint32_t i = 0; i < init->edges.n; i++) {
      const struct ir_edge *e = &init->edges.at[i].edge;
      const enum others after = others_after(w, init, i, at[e->from]);
      if (after > at[e->to]) {
        at[e->to] = after;
        again = true;
      }
    }
  }
  return at;
}

/* True if init runs to its end before all others. weak.c refuses other uses of priorities. */
static bool runs_first(const struct weak *w, const struct weak_process *init) {
  const struct ir_model *m = w->model;
  for (uint32_t i = 0; i < init->edges.n; i++) {
    const struct ir_edge *e = &init->edges.at[i].edge;
    for (const struct ir_effect *f = e->effect; f != NULL && f < e->effect + e->n_effects; f++)
      if (f->kind == IR_RUN && (f->value == NULL || f->value->value >= init->process->priority))
        return false;
  }
  return m->uses_priority && has_highest_priority(m, init->process);
}

void weak_mark_set_up(struct weak *w, struct weak_process *init) {
  const enum others *others = find_others(w, init);
  const bool is_harness = weak_words_have(w->options->locked, "init") ||
                          weak_words_have(w->options->locked, "all") || runs_first(w, init);
  for (uint32_t i = 0; i < init->edges.n; i++) {
    const enum others before = others[init->edges.at[i].edge.from];
    const bool is_alone = before == NONE_STARTED && w->model->n_active == 1;
    init->edges.at[i].is_set_up =
        is_harness || is_alone || (before != MAY_HAVE_MOVED && !weak_may_wait(w, init, i));
  }
}

/* Under release/acquire, a harness also has the newest values, and passes them on. */
static bool differs_in_thread(struct weak *w, const struct weak_process *init, uint32_t i,
                              enum ts_reading reading) {
  const struct weak_edge *e = &init->edges.at[i];
  if (e->is_set_up)
    return false;
  if (weak_stores_in(w, &e->edge, reading))
    return true;
  if (w->options->model != TS_RA)
    return false;
  const struct weak_loads loads = weak_edge_loads(w, init, i);
  for (uint32_t k = 0; k < loads.n; k++)
    if (weak_role_in(w, loads.at[k].source, reading) == TS_DELAYED)
      return true;
  return e->is_fence || e->edge.operation != NULL || weak_has_fencing_effect(w, &e->edge);
}

void weak_read_init(struct weak *w, struct weak_process *init) {
  for (uint32_t i = 0; i < init->edges.n; i++) {
    if (differs_in_thread(w, init, i, TS_READ_PLAIN))
      (void)weak_follows_guess(w, &init->edges.at[i].edge, TS_LOCK_INIT);
    if (w->options->reading != TS_READ_USUAL &&
        differs_in_thread(w, init, i, w->options->reading))
      init->is_direct = false;
  }
}
