/* roles.c - infers which globals are memory, and which steps are locked.
 *
 * A global that several processes use is memory, unless it looks like bookkeeping for a
 * property: no process loads it, except to assert it, to print it or to update it. It is memory
 * even then if it looks like data: it is asserted, as the payload of a message is, and is no
 * counter of several processes; or several proctypes plainly store it, so that the order of
 * their stores shows.
 *
 * The roles depend on the processes alone, and so are the same for every property.
 */
#include "ir/weak/graph.h"
#include "ir/weak/loads.h"

#include <string.h>

/* The limit on cells. The code of a fence grows with their number, and under TS_RA the state
 * grows with its square. */
enum { MAX_CELLS = 256, MAX_CELLS_WITH_VIEWS = 48 };

/* What the processes do with a global. init counts only where it loads. */
struct usage {
  uint32_t n_writers, n_users; /* processes; several may mean more */
  uint32_t n_storing;          /* templates that store it other than by an update */
  bool is_loaded;              /* by the program, other than in its own update */
  bool is_asserted, is_updated;
  bool is_read_by_others; /* than init */
  bool is_set_by_init;
  bool shares_elements; /* some store has another index than _pid, or none */
};

/* What one template does with a global. */
enum { READS = 1, WRITES = 2, STORES = 4 };

struct roles {
  struct weak *weak;
  struct usage *usage; /* by ir_variable.position */
  uint8_t **access;    /* by template, and then likewise */
};

/* The position of the global that an expression refers to, or TS_NONE. */
static uint32_t global_of(const struct ir_expr *x) {
  const bool is_reference = x != NULL && (x->kind == IR_VARIABLE || x->kind == IR_ELEMENT);
  return is_reference && x->variable->owner == NULL ? x->variable->position : TS_NONE;
}

static bool is_same(const struct ir_expr *a, const struct ir_expr *b) {
  if (a == NULL || b == NULL || a->kind != b->kind)
    return a == b;
  if (a->kind == IR_VARIABLE || a->kind == IR_ELEMENT)
    return a->variable == b->variable && is_same(a->a, b->a);
  if (a->kind == IR_CONST || a->kind == IR_CHECKED)
    return a->value == b->value && is_same(a->a, b->a);
  return a->kind == IR_SELF || (ir_is_operator(a->kind) && is_same(a->a, b->a) &&
                                is_same(a->b, b->b) && is_same(ir_third(a), ir_third(b)));
}

/* True of the x on the right of x = f(x). */
static bool is_update(const struct weak_load *load) {
  return load->effect != NULL && is_same(load->effect->target, load->source);
}

/* True of a[_pid]. */
static bool is_own_element(const struct ir_expr *reference) {
  const struct ir_expr *index = reference->kind == IR_ELEMENT ? reference->a : NULL;
  while (index != NULL && index->kind == IR_CHECKED)
    index = index->a;
  return index != NULL && index->kind == IR_SELF;
}

/* ---- roles ---- */

static void note_loads(struct roles *r, const struct weak_process *p, struct weak_loads loads) {
  for (uint32_t i = 0; i < loads.n; i++) {
    const struct weak_load *load = &loads.at[i];
    const uint32_t v = global_of(load->source);
    if (v == TS_NONE)
      continue;
    struct usage *u = &r->usage[v];
    r->access[p->process->index][v] |= READS;
    u->is_read_by_others |= !p->is_direct;
    u->is_asserted |= load->effect != NULL && load->effect->kind == IR_ASSERT;
    u->is_updated |= is_update(load) && !p->is_direct;
    u->is_loaded |= weak_is_program_load(load) && !is_update(load);
  }
}

static void note_edge(struct roles *r, const struct weak_process *p, uint32_t i) {
  const struct ir_edge *e = &p->edges.at[i].edge;
  const struct weak_loads loads = weak_edge_loads(r->weak, p, i);
  note_loads(r, p, loads);
  for (uint32_t k = 0; k < e->n_effects; k++) {
    const uint32_t v = global_of(e->effect[k].target);
    bool updates = false;
    for (uint32_t j = 0; j < loads.n; j++)
      updates |= loads.at[j].effect == &e->effect[k] && is_update(&loads.at[j]);
    if (v != TS_NONE && p->is_direct) {
      r->usage[v].is_set_by_init = true;
    } else if (v != TS_NONE) {
      r->access[p->process->index][v] |= updates ? WRITES : WRITES | STORES;
      r->usage[v].shares_elements |= !is_own_element(e->effect[k].target);
    }
  }
}

static void note_process(struct roles *r, const struct weak_process *p) {
  struct weak *w = r->weak;
  const uint32_t n = p->process->max_instances;
  uint8_t *access = ARENA_ARRAY(w->arena, w->n_globals + 1, uint8_t);
  r->access[p->process->index] = access;
  if (n == 0)
    return;
  note_loads(r, p, weak_start_loads(w, p->process));
  for (uint32_t i = 0; i < p->edges.n; i++)
    note_edge(r, p, i);
  for (uint32_t v = 0; v < w->n_globals; v++) {
    r->usage[v].n_users += access[v] != 0 ? n : 0;
    r->usage[v].n_writers += access[v] & WRITES ? n : 0;
    r->usage[v].n_storing += access[v] & STORES ? 1 : 0;
  }
}

static enum ts_weak_role inferred_role(const struct usage *u) {
  if (u->n_users <= 1)
    return u->is_loaded ? TS_PRIVATE : TS_GHOST;
  const bool is_counter = u->is_updated && u->n_writers > 1;
  const bool is_data = !is_counter && (u->is_asserted || u->n_storing > 1);
  return u->is_loaded || is_data ? TS_DELAYED : TS_GHOST;
}

static const char *const role_option[] = {
    [TS_DELAYED] = "--delayed", [TS_GHOST] = "--ghost", [TS_STRONG] = "--strong"};

static void refuse_name(struct weak *w, enum ts_weak_role role, const char *name) {
  const char **known = ARENA_ARRAY(w->arena, w->n_globals + 1, const char *);
  for (uint32_t v = 0; v < w->n_globals; v++)
    known[v] = w->model->global[v]->name;
  const char *closest = diag_closest(name, known, w->n_globals);
  diag_error(w->diag, (struct span){0}, "%s: the model has no global variable '%.80s'",
             role_option[role], name);
  if (closest != NULL)
    diag_hint(w->diag, "did you mean '%s'?", closest);
  else
    diag_hint(w->diag, "name a whole variable or a field, without indices: x or node.next");
}

/* The name of a struct stands for all its fields. `given` is TS_ROLES where none is given. */
static bool give_role(struct weak *w, enum ts_weak_role role, const char *name,
                      enum ts_weak_role *given) {
  const size_t length = strlen(name);
  bool is_known = false;
  for (uint32_t v = 0; v < w->n_globals; v++) {
    const char *own = w->model->global[v]->name;
    if (strncmp(own, name, length) != 0 || (own[length] != '\0' && own[length] != '.'))
      continue;
    if (given[v] != TS_ROLES && given[v] != role) {
      diag_error(w->diag, (struct span){0}, "%s and %s both name '%s': leave out one",
                 role_option[given[v]], role_option[role], own);
      return false;
    }
    given[v] = role;
    is_known = true;
  }
  if (!is_known)
    refuse_name(w, role, name);
  return is_known;
}

/* By global: the role that the options give it, or TS_ROLES. NULL after an error. */
static const enum ts_weak_role *read_given_roles(struct weak *w) {
  enum ts_weak_role *given = ARENA_ARRAY(w->arena, w->n_globals + 1, enum ts_weak_role);
  for (uint32_t v = 0; v < w->n_globals; v++)
    given[v] = TS_ROLES;
  for (enum ts_weak_role role = 0; role < TS_PRIVATE; role++)
    for (uint32_t i = 0; i < w->options->role[role].n; i++)
      if (!give_role(w, role, w->options->role[role].at[i], given))
        return NULL;
  return given;
}

static bool add_cells(struct weak *w, struct ir_variable *v) {
  const uint32_t max = w->options->model == TS_RA ? MAX_CELLS_WITH_VIEWS : MAX_CELLS;
  if (v->type->is_channel) {
    diag_error(w->diag, v->span,
               "--memory-model cannot delay the stores to a channel variable");
    diag_hint(w->diag, "add --strong %s or --ghost %s", v->name, v->name);
    return false;
  }
  if (v->length > max - w->cells.n) {
    diag_error(w->diag, v->span,
               "with '%s', memory has more than %u variables and array elements, which is the "
               "limit of this memory model",
               v->name, max);
    diag_hint(w->diag, "make arrays smaller, or name the bookkeeping with --ghost");
    return false;
  }
  w->global[v->position].first_cell = w->cells.n;
  for (uint32_t i = 0; i < v->length; i++)
    *ARENA_PUSH(w->arena, &w->cells) = (struct weak_cell){v, i};
  return true;
}

/* A global that only init writes is not listed. A hidden one holds no value between steps. */
static bool choose_roles(struct roles *r) {
  struct weak *w = r->weak;
  const enum ts_weak_role *given = read_given_roles(w);
  for (uint32_t i = 0; given != NULL && i < w->n_globals; i++) {
    struct ir_variable *v = w->model->global[i];
    w->global[i] = (struct weak_global){
        .role = TS_PRIVATE, .is_shared = r->usage[i].n_users > 1 || r->usage[i].is_set_by_init};
    if (r->usage[i].n_writers == 0 || v->is_hidden)
      continue;
    const enum ts_weak_role role =
        given[i] != TS_ROLES ? given[i] : inferred_role(&r->usage[i]);
    w->global[i].role = role;
    *ARENA_PUSH(w->arena, &w->notes->role[role]) = v->name;
    if (role == TS_DELAYED && !add_cells(w, v))
      return false;
  }
  return given != NULL;
}

/* ---- locked steps ---- */

/* One statement, or one atomic sequence. */
struct step_summary {
  const struct ir_edge *store; /* the first that stores to memory, or NULL */
  bool *is_stored, *is_tested; /* by global; tested: loaded, other than in its update */
  bool loads_foreign, updates_foreign, uses_channel;
};

static bool has_other_writers(const struct roles *r, const struct weak_process *p,
                              const struct ir_expr *reference) {
  const uint32_t v = global_of(reference);
  if (!r->usage[v].shares_elements && is_own_element(reference))
    return false;
  const bool writes = (r->access[p->process->index][v] & WRITES) != 0;
  return r->usage[v].n_writers > (writes ? 1u : 0u);
}

static void summarise(const struct roles *r, const struct weak_process *p, uint32_t i,
                      struct step_summary *s) {
  const struct ir_edge *e = &p->edges.at[i].edge;
  const struct weak_loads loads = weak_edge_loads(r->weak, p, i);
  s->uses_channel |= e->operation != NULL;
  for (uint32_t k = 0; k < loads.n; k++) {
    const struct weak_load *load = &loads.at[k];
    if (load->is_inherited || !weak_is_program_load(load))
      continue;
    s->uses_channel |= weak_is_channel_load(load);
    if (weak_role(r->weak, load->source) != TS_DELAYED ||
        !has_other_writers(r, p, load->source))
      continue;
    s->loads_foreign = true;
    s->updates_foreign |= is_update(load);
    s->is_tested[global_of(load->source)] |= !is_update(load);
  }
  for (uint32_t k = 0; k < e->n_effects; k++)
    if (weak_role(r->weak, e->effect[k].target) == TS_DELAYED) {
      s->is_stored[global_of(e->effect[k].target)] = true;
      s->store = s->store == NULL || e->token < s->store->token ? e : s->store;
    }
}

/* A step in an inline is listed once. */
static void list_locked(struct weak *w, const struct ir_edge *store,
                        enum ts_lock_reason reason) {
  const struct ts_locked_step step = {
      .position = ir_position(store->span),
      .text = store->shown != NULL && !store->has_arguments
                  ? store->shown
                  : source_squeeze(w->arena, store->span, IR_TEXT_WIDTH),
      .reason = reason};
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

static bool is_in_step(const struct weak_process *p, uint32_t first, uint32_t i) {
  const uint32_t sequence = p->edges.at[first].edge.sequence;
  return i == first || (sequence != 0 && p->edges.at[i].edge.sequence == sequence);
}

/* True if the edge is a fence of the text, or has the effect of one. */
static bool acts_as_fence(const struct weak *w, const struct ir_edge *e) {
  for (uint32_t k = 0; k < e->n_effects; k++)
    if (e->effect[k].kind == IR_RUN || weak_role(w, e->effect[k].target) == TS_STRONG)
      return true;
  return e->fence != NULL;
}

/* True if a fence may follow a store within the event of a sequence. Both then take effect at
 * once, so the store cannot overtake earlier ones. Under TSO it never could. */
static bool fences_its_store(struct weak *w, const struct weak_process *p, uint32_t first) {
  bool *follows_store = ARENA_ARRAY(w->arena, p->locations.n, bool);
  for (bool again = w->options->model != TS_TSO; again;) {
    again = false;
    for (uint32_t i = first; i < p->edges.n; i++) {
      const struct ir_edge *e = &p->edges.at[i].edge;
      if (!is_in_step(p, first, i))
        continue;
      bool has_stored = follows_store[e->from];
      if (has_stored && acts_as_fence(w, e))
        return true;
      for (uint32_t k = 0; k < e->n_effects; k++)
        has_stored |= weak_role(w, e->effect[k].target) == TS_DELAYED;
      if (has_stored && weak_is_held(p, e) && !follows_store[e->to])
        again = follows_store[e->to] = true;
    }
  }
  return false;
}

/* Decides for the step whose first edge is given, and marks its edges as done. */
static void find_lock(const struct roles *r, struct weak_process *p, uint32_t first,
                      bool *is_done) {
  struct weak *w = r->weak;
  struct step_summary s = {.is_stored = ARENA_ARRAY(w->arena, w->n_globals + 1, bool),
                           .is_tested = ARENA_ARRAY(w->arena, w->n_globals + 1, bool)};
  const bool is_sequence = p->edges.at[first].edge.sequence != 0;
  const uint32_t end = is_sequence ? p->edges.n : first + 1;
  for (uint32_t i = first; i < end; i++)
    if (is_in_step(p, first, i)) {
      summarise(r, p, i, &s);
      is_done[i] = true;
    }
  if (s.store == NULL)
    return;
  if (!(is_sequence ? s.loads_foreign || s.uses_channel : s.updates_foreign)) {
    if (is_sequence && fences_its_store(w, p, first))
      list_locked(w, s.store, TS_LOCK_FENCE);
    return;
  }
  /* The elements of an array that are tested and stored may differ, or have no other writer. */
  enum ts_lock_reason reason = is_sequence ? TS_LOCK_SEQUENCE : TS_LOCK_UPDATE;
  for (uint32_t v = 0; is_sequence && v < w->n_globals; v++)
    if (s.is_stored[v] && s.is_tested[v] && w->model->global[v]->length == 1)
      reason = TS_LOCK_EXCHANGE;
  list_locked(w, s.store, reason);
  for (uint32_t i = first; i < end; i++)
    p->edges.at[i].is_locked |= is_in_step(p, first, i);
}

/* ---- init ---- */

enum company { ALONE, HAS_STARTED /* others, and still has control */, IN_COMPANY };

static bool has_highest_priority(const struct ir_model *m, const struct ir_process *init) {
  for (uint32_t i = 0; i < m->n_active; i++)
    if (m->active[i] != init && m->active[i]->priority >= init->priority)
      return false;
  return true;
}

/* True if edge i of init may block until another process has moved. */
static bool may_wait(const struct roles *r, const struct weak_process *p, uint32_t i) {
  const struct weak_loads loads = weak_edge_loads(r->weak, p, i);
  for (uint32_t k = 0; k < loads.n; k++) {
    const uint32_t v = global_of(loads.at[k].source);
    if (loads.at[k].effect == NULL && (v == TS_NONE || r->usage[v].n_writers > 0))
      return true;
  }
  return p->edges.at[i].edge.operation != NULL;
}

/* By location of init: whether other processes may have moved. */
static const uint8_t *find_company(const struct roles *r, const struct weak_process *p) {
  struct weak *w = r->weak;
  uint8_t *company = ARENA_ARRAY(w->arena, p->locations.n, uint8_t);
  company[p->process->initial] =
      has_highest_priority(w->model, p->process) ? ALONE : IN_COMPANY;
  for (bool again = true; again;) {
    again = false;
    for (uint32_t i = 0; i < p->edges.n; i++) {
      const struct ir_edge *e = &p->edges.at[i].edge;
      uint8_t after = company[e->from];
      for (uint32_t k = 0; k < e->n_effects && after == ALONE; k++)
        after = e->effect[k].kind == IR_RUN ? HAS_STARTED : ALONE;
      const bool has_others = w->model->n_active > 1 || after == HAS_STARTED;
      if ((has_others && may_wait(r, p, i)) || (after == HAS_STARTED && !weak_is_held(p, e)))
        after = IN_COMPANY;
      again |= after > company[e->to];
      company[e->to] = after > company[e->to] ? after : company[e->to];
    }
  }
  return company;
}

/* If init is a thread of the program, and no harness, its direct stores may hide an error. */
static void list_stores_of_init(const struct roles *r, const struct weak_process *p) {
  const uint8_t *company = find_company(r, p);
  for (uint32_t i = 0; i < p->edges.n; i++) {
    const struct ir_edge *e = &p->edges.at[i].edge;
    for (uint32_t k = 0; k < e->n_effects && company[e->from] == IN_COMPANY; k++) {
      const uint32_t v = global_of(e->effect[k].target);
      const enum ts_weak_role role = weak_role(r->weak, e->effect[k].target);
      if (v != TS_NONE && r->usage[v].is_read_by_others && role != TS_GHOST &&
          role != TS_STRONG)
        list_locked(r->weak, e, TS_LOCK_INIT);
    }
  }
}

bool weak_assign_roles(struct weak *w) {
  const uint32_t n = w->model->n_processes;
  struct roles r = {.weak = w,
                    .usage = ARENA_ARRAY(w->arena, w->n_globals + 1, struct usage),
                    .access = ARENA_ARRAY(w->arena, n, uint8_t *)};
  for (uint32_t i = 0; i < n; i++)
    note_process(&r, &w->process[i]);
  if (!choose_roles(&r))
    return false;
  for (struct weak_process *p = w->process; p < w->process + n; p++) {
    bool *is_done = ARENA_ARRAY(w->arena, p->edges.n + 1, bool);
    if (p->is_direct)
      list_stores_of_init(&r, p);
    for (uint32_t i = 0; !p->is_direct && p->process->max_instances > 0 && i < p->edges.n; i++)
      if (!is_done[i])
        find_lock(&r, p, i, is_done);
  }
  return true;
}
