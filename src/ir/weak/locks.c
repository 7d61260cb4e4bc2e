/* locks.c - finds the locked steps, and lists them for the report.
 *
 * A *step* is one statement, or one atomic sequence. Memory is *contended* for a process if
 * another one may store it. The reasons are those of struct ts_locked_step:
 *
 *   EXCHANGE, SEQUENCE  a sequence stores to memory, and reads a channel or contended memory
 *   UPDATE              a statement is x = f(x), and x is contended
 *   FENCE, INIT         the step is not marked, and its stores are treated like all others of
 *                       its process. It is listed because it hides reorderings all the same.
 */
#include "ir/weak/graph.h"
#include "ir/weak/loads.h"

#include <string.h>

/* ---- the list ---- */

/* Keeps the list sorted by line. A step in an inline is listed once. */
static void list_step(struct weak *w, const struct ir_edge *store, enum ts_lock_reason reason) {
  const struct ts_locked_step step = {
      .position = ir_position(store->span), .text = weak_statement(w, store), .reason = reason};
  uint32_t at = w->notes->locked.n;
  for (uint32_t i = 0; i < w->notes->locked.n; i++) {
    const struct ts_locked_step *other = &w->notes->locked.at[i];
    const bool is_in_file = strcmp(other->position.file, step.position.file) == 0;
    if (is_in_file && other->position.line == step.position.line && other->reason == reason &&
        strcmp(other->text, step.text) == 0)
      return;
    if (is_in_file && other->position.line > step.position.line && i < at)
      at = i;
  }
  (void)ARENA_PUSH(w->arena, &w->notes->locked);
  memmove(&w->notes->locked.at[at + 1], &w->notes->locked.at[at],
          (w->notes->locked.n - 1 - at) * sizeof step);
  w->notes->locked.at[at] = step;
}

/* ---- what a step does ---- */

struct step {
  struct {
    uint32_t *at; /* indices into the edges of the process */
    uint32_t n, capacity;
  } edges;
  bool is_sequence;
  bool *follows_store; /* by location: the event may have stored to memory before it */

  const struct ir_edge *store;      /* the first that stores to memory, or NULL */
  const struct ir_variable *stored; /* what that stores */
  uint32_t n_stores;                /* to memory */
  bool stores_others;               /* than `stored` */
  bool loads_contended, updates_contended, uses_channel;
  bool tests_stored;      /* it loads `stored`, other than to update it */
  bool loads_after_store; /* contended memory */
  bool fences_after_store;
};

/* The step to which edge i belongs. Its edges are set in `is_done`. */
static struct step step_at(struct weak *w, const struct weak_process *p, uint32_t i,
                           bool *is_done) {
  const uint32_t sequence = p->edges.at[i].edge.sequence;
  struct step s = {.is_sequence = sequence != 0};
  *ARENA_PUSH(w->arena, &s.edges) = i;
  for (uint32_t k = i + 1; s.is_sequence && k < p->edges.n; k++)
    if (p->edges.at[k].edge.sequence == sequence) {
      *ARENA_PUSH(w->arena, &s.edges) = k;
      is_done[k] = true;
    }
  return s;
}

static void note_stores(const struct weak *w, const struct weak_process *p, struct step *s) {
  for (uint32_t i = 0; i < s->edges.n; i++) {
    const struct ir_edge *e = &p->edges.at[s->edges.at[i]].edge;
    for (uint32_t k = 0; k < e->n_effects; k++) {
      const struct ir_expr *target = e->effect[k].target;
      if (weak_role(w, target) != TS_DELAYED)
        continue;
      s->n_stores++;
      s->stores_others |= s->stored != NULL && s->stored != target->variable;
      if (s->store == NULL || e->token < s->store->token) {
        s->store = e;
        s->stored = target->variable;
      }
    }
  }
}

static void find_what_follows_stores(struct weak *w, const struct weak_process *p,
                                     struct step *s) {
  s->follows_store = ARENA_ARRAY(w->arena, p->locations.n, bool);
  for (bool again = true; again;) {
    again = false;
    for (uint32_t i = 0; i < s->edges.n; i++) {
      const struct ir_edge *e = &p->edges.at[s->edges.at[i]].edge;
      const bool has_stored = s->follows_store[e->from] || weak_stores_to_memory(w, e);
      if (has_stored && weak_is_held(p, e) && !s->follows_store[e->to]) {
        s->follows_store[e->to] = true;
        again = true;
      }
    }
  }
}

static bool is_contended(const struct weak *w, const struct weak_process *p,
                         const struct ir_expr *reference) {
  const uint32_t v = reference->variable->position;
  if (!w->global[v].shares_elements && weak_is_own_element(reference))
    return false;
  return w->global[v].n_writers > (p->writes[v] ? 1u : 0u);
}

static void note_edge(struct weak *w, const struct weak_process *p, uint32_t i,
                      struct step *s) {
  const struct ir_edge *e = &p->edges.at[i].edge;
  const struct weak_loads loads = weak_edge_loads(w, p, i);
  const bool is_late = s->follows_store[e->from];
  s->uses_channel |= e->operation != NULL;
  s->fences_after_store |= is_late && (e->fence != NULL || weak_has_fencing_effect(w, e));
  for (uint32_t k = 0; k < loads.n; k++) {
    const struct weak_load *load = &loads.at[k];
    if (load->is_inherited || !weak_is_program_load(load))
      continue;
    s->uses_channel |= weak_is_channel_load(load);
    if (weak_role(w, load->source) != TS_DELAYED || !is_contended(w, p, load->source))
      continue;
    s->loads_contended = true;
    s->loads_after_store |= is_late;
    if (weak_is_update(load))
      s->updates_contended = true;
    else if (load->source->variable == s->stored)
      s->tests_stored = true;
  }
}

/* ---- deciding ---- */

/* True of a test-and-set, a swap or a compare-and-swap. In an array, the element that is tested
 * may not be the one that is stored. A variable that no other step stores may be a bounded
 * counter that the program does not have. */
static bool is_exchange(const struct weak *w, const struct step *s) {
  return s->tests_stored && !s->stores_others && !s->loads_after_store &&
         s->stored->length == 1 && w->global[s->stored->position].n_stores > s->n_stores;
}

static void lock(struct weak *w, struct weak_process *p, const struct step *s,
                 enum ts_lock_reason reason) {
  list_step(w, s->store, reason);
  for (uint32_t i = 0; i < s->edges.n; i++)
    p->edges.at[s->edges.at[i]].is_locked = true;
}

/* A store and a later fence in one event take effect at once, so the store cannot overtake
 * earlier ones. Under TSO it never could. */
static void decide(struct weak *w, struct weak_process *p, struct step *s) {
  note_stores(w, p, s);
  if (s->store == NULL)
    return;
  find_what_follows_stores(w, p, s);
  for (uint32_t i = 0; i < s->edges.n; i++)
    note_edge(w, p, s->edges.at[i], s);
  if (s->is_sequence && (s->loads_contended || s->uses_channel))
    lock(w, p, s, is_exchange(w, s) ? TS_LOCK_EXCHANGE : TS_LOCK_SEQUENCE);
  else if (s->updates_contended)
    lock(w, p, s, TS_LOCK_UPDATE);
  else if (s->fences_after_store && w->options->model != TS_TSO)
    list_step(w, s->store, TS_LOCK_FENCE);
}

/* ---- init ---- */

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

/* If init is a thread of the program, and no harness, its direct stores may hide an error. */
static void list_stores_of_init(struct weak *w, const struct weak_process *init) {
  const enum others *others = find_others(w, init);
  for (uint32_t i = 0; i < init->edges.n; i++) {
    const struct ir_edge *e = &init->edges.at[i].edge;
    for (uint32_t k = 0; k < e->n_effects && others[e->from] == MAY_HAVE_MOVED; k++) {
      const uint32_t v = weak_global_of(e->effect[k].target);
      const enum ts_weak_role role = weak_role(w, e->effect[k].target);
      if (v != TS_NONE && w->global[v].is_read_by_others && role != TS_GHOST &&
          role != TS_STRONG)
        list_step(w, e, TS_LOCK_INIT);
    }
  }
}

static void find_locks_of(struct weak *w, struct weak_process *p) {
  bool *is_done = ARENA_ARRAY(w->arena, p->edges.n + 1, bool);
  for (uint32_t i = 0; i < p->edges.n; i++) {
    w->notes->has_channel_fences |= p->edges.at[i].edge.operation != NULL;
    if (is_done[i])
      continue;
    struct step s = step_at(w, p, i, is_done);
    decide(w, p, &s);
  }
}

void weak_find_locks(struct weak *w) {
  for (struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++)
    if (p->is_direct)
      list_stores_of_init(w, p);
    else if (p->process->max_instances > 0)
      find_locks_of(w, p);
}
