/* weak.c - the stages of the pass for weak memory, and the constructs that it refuses. See
 * weak.h. */
#include "ir/weak/weak.h"

#include "ir/weak/graph.h"
#include "ir/weak/loads.h"

#include "ir/model/invariants.h"
#include "ir/model/visit.h"
#include "ts/claim.h"

#include <assert.h>
#include <string.h>
#include <xxhash.h>

/* ---- refusals ---- */

static bool refuse(struct weak *w, struct span span, const char *what, const char *hint) {
  diag_error(w->diag, span, "--memory-model cannot treat %s", what);
  diag_hint(w->diag, "%s", hint);
  return false;
}

/* Arrivals are steps of a process, so whatever observes or restricts those would affect them.
 */
static bool check_features(struct weak *w) {
  const struct ir_model *m = w->model;
  if (m->embedded != NULL)
    return refuse(w, ir_feature_span(m, FEATURE_EMBEDDED_C), "embedded C",
                  "write the accesses to shared variables in Promela");
  if (m->uses_last)
    return refuse(w, m->last_use, "_last", "record the process in a ghost variable instead");
  if (m->status_use.source != NULL)
    return refuse(w, m->status_use, "enabled() and pc_value()",
                  "test a label or the condition itself instead");
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    if (p->provided != NULL)
      return refuse(w, p->provided->span.source != NULL ? p->provided->span : p->span,
                    "'provided'", "put the condition into the statements of the process");
    if (p->is_deterministic)
      return refuse(w, p->span, "D_proctype", "write 'proctype' instead");
  }
  return true;
}

static bool refuse_priority(struct weak *w, struct span span) {
  return refuse(w, span, "processes with different priorities",
                "give all processes the same; only that of an init which never waits may be "
                "higher");
}

/* Notes one more priority of a process other than init. `common` is 0 before the first. */
static bool is_common(int32_t *common, int32_t priority) {
  if (*common == 0)
    *common = priority;
  return *common == priority;
}

static bool check_given_priorities(struct weak *w, const struct weak_process *p,
                                   int32_t *common) {
  for (const struct weak_edge *e = p->edges.at; e < p->edges.at + p->edges.n; e++)
    for (uint32_t k = 0; k < e->edge.n_effects; k++) {
      const struct ir_effect *f = &e->edge.effect[k];
      if (f->kind != IR_RUN && f->kind != IR_SET_PRIORITY)
        continue;
      const bool is_known = f->kind == IR_RUN && f->value != NULL && f->value->kind == IR_CONST;
      if (!is_known || !is_common(common, f->value->value))
        return refuse_priority(w, e->edge.span);
    }
  return true;
}

/* A process that waits for a higher one could not commit. Only init may be higher, if it runs
 * to its end before the others begin. */
static bool check_priorities(struct weak *w) {
  const struct ir_model *m = w->model;
  const struct weak_process *init = NULL;
  int32_t common = 0;
  if (!m->uses_priority)
    return true;
  for (uint32_t i = 0; i < m->n_active; i++) {
    const struct ir_process *p = m->active[i];
    if (w->process[p->index].is_direct)
      init = &w->process[p->index];
    else if (!is_common(&common, p->priority))
      return refuse_priority(w, p->span);
  }
  for (uint32_t i = 0; i < m->n_processes; i++)
    if (!check_given_priorities(w, &w->process[i], &common))
      return false;
  if (init == NULL || common == 0 || init->process->priority == common)
    return true;
  if (init->process->priority < common)
    return refuse_priority(w, m->priority_use);
  for (uint32_t i = 0; i < init->edges.n; i++)
    if (weak_may_wait(w, init, i))
      return refuse_priority(w, init->edges.at[i].edge.span);
  return true;
}

/* A variable that another process names is shared, but has no role. */
static bool check_remote_variables(struct weak *w, const struct weak_process *p) {
  static const char what[] = "a remote reference to a variable, except in a property";
  static const char hint[] = "make the variable global";
  for (uint32_t i = 0; i < p->edges.n && !p->is_direct; i++) {
    const struct ir_edge *e = &p->edges.at[i].edge;
    const struct weak_loads loads = weak_edge_loads(w, p, i);
    for (uint32_t k = 0; k < loads.n; k++)
      if (loads.at[k].source->kind == IR_FOREIGN && weak_is_program_load(&loads.at[k]))
        return refuse(w, e->span, what, hint);
    for (uint32_t k = 0; k < e->n_effects; k++)
      if (e->effect[k].target != NULL && e->effect[k].target->kind == IR_FOREIGN)
        return refuse(w, e->span, what, hint);
    for (uint32_t k = 0; e->operation != NULL && k < e->operation->n_values; k++)
      if (e->operation->value[k]->kind == IR_FOREIGN)
        return refuse(w, e->span, what, hint);
  }
  return true;
}

static bool is_memory(const struct ir_expr *x, const void *weak) {
  return weak_role(weak, x) == TS_DELAYED;
}

/* The checks of `xr` and `xs` are attached to channel expressions, which must stay as they are.
 */
static bool check_exclusive_uses(struct weak *w) {
  const struct ir_exclusives *x = &w->model->exclusives;
  for (uint32_t i = 0; i < x->use.n && x->claim.n > 0; i++)
    if (ir_any_subexpr(x->use.at[i].channel, is_memory, w))
      return refuse(w, x->use.at[i].channel->span,
                    "a channel that memory selects, in a model with xr or xs",
                    "load the index into a local first, or add --no-xr-xs");
  return true;
}

/* The first `run` of the text, or else the last proctype. */
static struct span span_of_processes(const struct ir_model *m) {
  for (uint32_t i = 0; i < m->n_processes; i++)
    for (uint32_t k = 0; k < m->process[i]->n_edges; k++)
      if (m->process[i]->edge[k].n_effects > 0 && m->process[i]->edge[k].effect->kind == IR_RUN)
        return m->process[i]->edge[k].span;
  return m->process[m->n_processes - 1]->span;
}

static bool check_process_count(struct weak *w) {
  const bool has_views = w->options->model == TS_RA;
  if (w->model->max_slots <= WEAK_MAX_PROCESSES || !(has_views || w->checks_liveness))
    return true;
  diag_error(w->diag, span_of_processes(w->model),
             "%s is for at most %u processes, and this model may have more",
             has_views ? "--memory-model ra" : "liveness under --memory-model",
             (unsigned)WEAK_MAX_PROCESSES);
  diag_hint(w->diag, "start a small, fixed number of processes%s",
            has_views ? "" : ", or add --property safety");
  return false;
}

/* That of its first condition. */
static struct span span_of_claim(const struct ir_model *m, const struct claim *c) {
  if (c->n_atoms == 0)
    return (struct span){0};
  return m->atoms.at[c->first_atom].span;
}

/* A run under sequential consistency must remain a run, as far as a claim can tell. Under TS_RA
 * it gets more steps, since a process acquires a value before it loads that. */
static bool check_claims(struct weak *w) {
  for (uint32_t i = 0; i < w->model->claims.n; i++) {
    const struct claim *c = &w->model->claims.at[i];
    if (c->is_of_steps) {
      diag_error(w->diag, span_of_claim(w->model, c),
                 "--memory-model cannot treat %s, which is a property of steps",
                 c->description);
      diag_hint(w->diag, "check it without --memory-model, and select the others with --claim");
      return false;
    }
    if (c->goal == NULL && !c->stutter_invariant && w->options->model == TS_RA) {
      diag_error(w->diag, span_of_claim(w->model, c),
                 "--memory-model ra cannot treat %s, which may count steps", c->description);
      diag_hint(w->diag, "state it as a formula without X, or leave it out");
      return false;
    }
  }
  return true;
}

/* ---- the pass ---- */

static void classify_claims(struct weak *w) {
  for (uint32_t i = 0; i < w->model->claims.n; i++) {
    const struct claim *c = &w->model->claims.at[i];
    if (c->goal != NULL)
      continue;
    w->has_claims = true;
    w->counts_steps |= !c->stutter_invariant;
    w->checks_liveness |= c->has_cycles;
  }
}

static uint64_t hash_words(struct weak_words words, uint64_t hash) {
  for (uint32_t i = 0; i < words.n; i++)
    hash = XXH3_64bits_withSeed(words.at[i], strlen(words.at[i]) + 1, hash);
  return XXH3_64bits_withSeed(&words.n, sizeof words.n, hash);
}

/* Ties trails and checkpoints to the rewritten model. */
static uint64_t hash_options(const struct weak *w, uint64_t hash) {
  const struct weak_options *o = w->options;
  const uint32_t numbers[] = {o->model,           o->bound,        o->when_full,
                              w->has_claims,      w->counts_steps, w->checks_liveness,
                              w->was_full != NULL};
  for (enum ts_weak_role role = 0; role < TS_PRIVATE; role++)
    hash = hash_words(o->role[role], hash);
  hash = hash_words(o->no_fence, hash_words(o->fence, hash));
  if (o->locked.n + o->barrier.n > 0 ||
      o->reading != TS_READ_USUAL) /* older files lack these */
    hash = hash_words(o->barrier, hash_words(o->locked, hash + o->reading));
  return XXH3_64bits_withSeed(numbers, sizeof numbers, hash);
}

/* Without memory, nothing depends on what is a fence. */
static void drop_idle_guesses(struct weak *w) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < w->n_globals; i++)
    if (w->global[i].role[TS_READ_PLAIN] == TS_DELAYED)
      return;
  for (uint32_t i = 0; i < w->notes->guesses.n; i++)
    if (w->notes->guesses.at[i].reading != TS_READ_PLAIN)
      w->notes->guesses.at[n++] = w->notes->guesses.at[i];
  w->notes->guesses.n = n;
}

static bool rewrite(struct weak *w) {
  for (uint32_t i = 0; i < w->model->n_processes; i++)
    if (!check_remote_variables(w, &w->process[i]))
      return false;
  if (!check_features(w) || !check_claims(w) || !weak_mark_barriers(w) ||
      !weak_assign_roles(w) || !check_priorities(w) || !weak_find_locks(w) ||
      !weak_place_fences(w) || !weak_number_cells(w) || !check_exclusive_uses(w))
    return false;
  for (struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++) {
    if (p->is_direct || p->process->max_instances == 0)
      continue;
    if (w->options->model == TS_RA) {
      weak_split_write_backs(w, p);
      weak_find_failing(w, p);
    }
    weak_read_late_fences(w, p);
  }
  drop_idle_guesses(w);
  if (w->cells.n == 0)
    return true;
  return check_process_count(w) &&
         (w->options->model == TS_RA ? weak_add_views(w) : weak_add_buffers(w));
}

/* Each load needs a node of its own, so shared values become trees. */
static void unfold(void *refused, struct ir_expr *e) {
  enum { MAX_NODES = 1 << 20 };
  if (e->kind == IR_MESSAGE || (e->kind == IR_SHARED && e->shared->size > MAX_NODES))
    *(const struct ir_expr **)refused = e;
  while (e->kind == IR_SHARED && *(const struct ir_expr **)refused == NULL) {
    const struct ir_expr use = *e;
    *e = *use.a;
    e->span = use.span;
    e->is_form = use.is_form;
    e->is_argument = use.is_argument || !use.is_form;
  }
}

static bool unfold_all(struct ir_model *m, struct diag *diag) {
  const struct ir_expr *refused = NULL;
  ir_visit_model(m, &(struct ir_visitor){unfold, &refused});
  if (refused == NULL)
    return true;
  diag_error(diag, refused->span, "under weak memory, %s",
             refused->kind == IR_MESSAGE
                 ? "a binder cannot range over messages"
                 : "a 'let' is expanded for each use, and this one is too large for that");
  diag_hint(diag, "keep the result in a variable");
  return false;
}

bool ir_add_weak_memory(struct ir_model *m, const struct weak_options *o, struct diag *diag) {
  assert(m->has_instances && m->weak == NULL);
  assert(o->model != TS_SC && o->bound > 0);
  assert(ir_is_well_formed(m, NULL, NULL, "the front end"));
  if (m->starts.n_cells > 0) {
    const struct ir_start_cell *cell = m->starts.cell;
    diag_error(diag, cell->variable != NULL ? cell->variable->span : cell->channel->span,
               "under weak memory, 'initially' can neither choose values nor fill channels");
    diag_hint(diag, "let a process do that in its first step, and the others wait for it");
    return false;
  }
  if (m->first_fairness.source != NULL) {
    diag_error(diag, m->first_fairness, "marks of fairness do not apply under weak memory");
    diag_hint(diag, "remove them, and use --fairness");
    return false;
  }
  if (!unfold_all(m, diag))
    return false;
  struct weak w = {.model = m,
                   .arena = m->arena,
                   .diag = diag,
                   .options = o,
                   .notes = ARENA_NEW(m->arena, struct ts_weak),
                   .process = ARENA_ARRAY(m->arena, m->n_processes, struct weak_process),
                   .n_globals = m->n_globals,
                   .global = ARENA_ARRAY(m->arena, m->n_globals + 1, struct weak_global)};
  *w.notes = (struct ts_weak){.model = o->model, .bound = o->bound, .reading = o->reading};
  classify_claims(&w);
  ir_assign_slots(m);
  for (uint32_t i = 0; i < m->n_processes; i++)
    weak_open_process(&w, &w.process[i], m->process[i]);
  if (!rewrite(&w))
    return false;
  for (uint32_t i = 0; i < m->n_processes; i++)
    weak_close_process(&w, &w.process[i]);
  m->weak = w.notes;
  m->hash = hash_options(&w, m->hash);
  assert(ir_is_well_formed(m, NULL, NULL, "adding weak memory"));
  return true;
}
