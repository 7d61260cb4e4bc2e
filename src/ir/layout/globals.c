/* globals.c - finds the globals whose values spawn_walk.c can track.
 *
 * That analysis follows one process, so it normally loses a global's value as soon as another
 * process moves. Private and settled globals (spawn_walk.h) are exceptions. A private one
 * behaves like a local, and a settled one shows that `!started -> started = true; run P()` in a
 * loop runs P once. A shared one is known within an atomic sequence, which shows how many
 * processes a loop starts although these use its counter as scratch.
 */
#include "ir/layout/spawn_walk.h"

#include "ir/embedded.h"

struct writers { /* the processes that write one global */
  struct ir_variable *variable;
  const struct ir_process *only;
  bool several, varies; /* written by several templates; with different values */
  bool written;
  bool by_initial; /* by an initial process other than the creator */
  bool by_start;   /* by an initialiser, which runs within the step of another process */
  int32_t value;
};

struct scan {
  const struct ir_model *model;
  const struct ir_process *creator; /* may be NULL */
  struct writers *writer;           /* by global */
};

static struct writers *writers_of(const struct scan *s, const struct ir_expr *target) {
  if (target == NULL || target->kind != IR_VARIABLE || target->variable->owner != NULL)
    return NULL;
  const uint32_t i = target->variable->position;
  return i < s->model->n_globals && s->model->global[i] == target->variable ? &s->writer[i]
                                                                            : NULL;
}

/* Records a write. A NULL `value` is unknown. */
static void note_write(const struct scan *s, const struct ir_process *p,
                       const struct ir_expr *target, const struct ir_expr *value) {
  struct writers *w = writers_of(s, target);
  if (w == NULL)
    return;
  w->several |= w->written && w->only != p;
  w->varies |=
      value == NULL || value->kind != IR_CONST || (w->written && w->value != value->value);
  for (uint32_t i = 0; i < s->model->n_active; i++)
    w->by_initial |= s->model->active[i] == p && p != s->creator;
  w->only = p;
  w->written = true;
  if (value != NULL)
    w->value = value->value;
}

/* Embedded C may write any variable that it names (its views). */
static void note_fragment(const struct scan *s, const struct ir_process *p,
                          const struct ir_fragment *fragment, bool is_start) {
  for (uint32_t i = 0; i < fragment->n_views; i++) {
    const struct ir_expr target = {.kind = IR_VARIABLE,
                                   .variable = fragment->view[i]->variable};
    struct writers *w = writers_of(s, &target);
    note_write(s, p, &target, NULL);
    if (w != NULL && is_start)
      w->several = true;
  }
}

static void note_edge(const struct scan *s, const struct ir_process *p,
                      const struct ir_edge *e) {
  for (uint32_t i = 0; i < e->n_effects; i++) {
    note_write(s, p, e->effect[i].target,
               e->effect[i].kind == IR_ASSIGN ? e->effect[i].value : NULL);
    if (e->effect[i].kind == IR_C_CODE)
      note_fragment(s, p, e->effect[i].fragment, false);
  }
  for (uint32_t i = 0; e->sync == IR_RECEIVE && i < e->n_values; i++)
    note_write(s, p, e->value[i], NULL);
  for (uint32_t i = 0;
       e->operation != NULL && !e->operation->is_send && i < e->operation->n_values; i++)
    note_write(s, p, e->operation->value[i], NULL);
}

/* A start effect runs in the step of another process, so its writes have no single owner. */
static void note_start(const struct scan *s, const struct ir_process *p,
                       const struct ir_effect *e) {
  if (e->kind == IR_C_CODE) {
    for (uint32_t i = 0; i < s->model->n_globals; i++)
      s->writer[i].by_start = true;
    note_fragment(s, p, e->fragment, true);
  }
  struct writers *w = writers_of(s, e->target);
  note_write(s, p, e->target, NULL);
  if (w != NULL)
    w->by_start = true;
}

bool ir_is_single(const struct ir_model *m, const struct ir_process *p) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < m->n_active; i++)
    if (m->active[i] == p)
      n++;
  for (uint32_t k = 0; k < m->n_processes; k++)
    for (uint32_t i = 0; i < m->process[k]->n_edges; i++)
      for (uint32_t j = 0; j < m->process[k]->edge[i].n_effects; j++)
        if (m->process[k]->edge[i].effect[j].process == p)
          return false; /* a `run` may start any number */
  return n == 1;
}

/* True for an ordinary scalar that is not the variable of a channel declaration. */
static bool is_plain_scalar(const struct ir_model *m, const struct ir_variable *v) {
  for (uint32_t i = 0; i < m->n_channels; i++)
    if (m->channel[i]->handle == v)
      return false;
  return !v->is_array && !v->is_const && v->length == 1;
}

static void note_process(const struct scan *s, const struct ir_process *p) {
  for (uint32_t i = 0; i < p->n_edges; i++)
    note_edge(s, p, &p->edge[i]);
  for (uint32_t i = 0; i < p->n_starts; i++)
    note_start(s, p, &p->start[i]);
}

/* The initial value of such a global depends on the search. */
static bool is_set_by_claim_start(const struct ir_model *m, const struct ir_variable *v) {
  return m->claim_start != 0 && m->changes.at[m->claim_start - 1].effect->target->variable == v;
}

/* True if all writes store the same constant, and that fits the type. */
static bool is_settled(const struct writers *w, const struct ir_variable *v) {
  const struct ir_range fits = ir_type_range(v->type);
  return !w->varies && w->value >= fits.low && w->value <= fits.high && !v->is_hidden;
}

/* Describes a global as constant, private, settled or shared. False if it is none of these.
 * `is_single` is by template, and `creator` is NULL unless it is single. */
static bool classify(const struct writers *w, const bool *is_single,
                     const struct ir_process *creator, struct spawn_global *global) {
  if (!w->written) {
    global->is_constant = true;
    return true;
  }
  if (!w->several && is_single[w->only->index] && (creator == NULL || w->only == creator)) {
    global->owner = w->only;
    return true;
  }
  if (is_settled(w, global->variable))
    return true;
  if (creator == NULL || w->by_start)
    return false;
  global->owner = creator;
  global->is_shared = true;
  global->is_contested = w->by_initial;
  return true;
}

/* A hidden variable is zeroed between events, but never read before it is written again. */
static struct spawn_globals *find_globals(const struct ir_model *m, bool is_precise,
                                          const struct ir_process *creator) {
  struct scan s = {m, creator, ARENA_ARRAY(m->arena, m->n_globals, struct writers)};
  bool *is_single = ARENA_ARRAY(m->arena, m->n_processes, bool);
  struct spawn_globals *found = ARENA_NEW(m->arena, struct spawn_globals);
  found->is_precise = is_precise;
  for (uint32_t k = 0; k < m->n_processes; k++) {
    is_single[k] = ir_is_single(m, m->process[k]);
    note_process(&s, m->process[k]);
  }
  const bool has_creator = creator != NULL && is_single[creator->index];
  for (uint32_t i = 0; i < m->n_globals; i++) {
    struct ir_variable *v = m->global[i];
    const struct writers *w = &s.writer[i];
    if (is_set_by_claim_start(m, v) || (!w->written && !is_precise) || !is_plain_scalar(m, v) ||
        (v->is_hidden && !has_creator))
      continue;
    struct spawn_global global = {.variable = v};
    if (classify(w, is_single, has_creator ? creator : NULL, &global))
      *ARENA_PUSH(m->arena, found) = global;
  }
  return found;
}

struct spawn_globals *spawn_globals(const struct ir_model *m, bool is_precise) {
  return find_globals(m, is_precise, NULL);
}

struct spawn_globals *spawn_globals_of_creator(const struct ir_model *m,
                                               const struct ir_process *creator) {
  return find_globals(m, true, creator);
}
