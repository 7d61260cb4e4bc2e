/* roles.c - infers which globals are memory, and applies the options that give roles.
 *
 * A global that several processes use is memory, unless it looks like bookkeeping for a
 * property: no process loads it, except to assert it, to print it or to update it. It is memory
 * even then if it looks like data: it is asserted, as the payload of a message is, and is no
 * counter of several processes; or several proctypes plainly store it, so that the order of
 * their stores shows.
 *
 * The roles depend on the processes alone, and so are the same for every property.
 */
#include "ir/weak/loads.h"

#include <string.h>

/* The limit on cells. The code of a fence grows with their number, and under TS_RA the state
 * grows with its square. */
enum { MAX_CELLS = 256, MAX_CELLS_WITH_VIEWS = 48 };

/* What the processes do with a global, beyond struct weak_global. */
struct usage {
  uint32_t n_users;   /* instances; init counts only if it loads */
  uint32_t n_storing; /* templates that store it other than by an update */
  bool is_loaded;     /* by the program, other than in its own update */
  bool is_asserted, is_updated;
  bool is_set_by_init;
};

/* What one template does with a global. */
struct access {
  bool reads;
  bool stores_plainly; /* other than by an update */
};

struct roles {
  struct weak *weak;
  struct usage *usage;   /* by ir_variable.position */
  struct access *access; /* likewise, for the current template */
};

/* ---- inferring ---- */

static void note_loads(struct roles *r, const struct weak_process *p, struct weak_loads loads) {
  for (uint32_t i = 0; i < loads.n; i++) {
    const struct weak_load *load = &loads.at[i];
    const uint32_t v = weak_global_of(load->source);
    if (v == TS_NONE)
      continue;
    struct usage *u = &r->usage[v];
    r->access[v].reads = true;
    r->weak->global[v].is_read_by_others |= !p->is_direct;
    u->is_asserted |= load->effect != NULL && load->effect->kind == IR_ASSERT;
    u->is_updated |= weak_is_update(load) && !p->is_direct;
    u->is_loaded |= weak_is_program_load(load) && !weak_is_update(load);
  }
}

static bool is_update(const struct ir_effect *effect, struct weak_loads loads) {
  for (uint32_t i = 0; i < loads.n; i++)
    if (loads.at[i].effect == effect && weak_is_update(&loads.at[i]))
      return true;
  return false;
}

static void note_edge(struct roles *r, struct weak_process *p, uint32_t i) {
  const struct ir_edge *e = &p->edges.at[i].edge;
  const struct weak_loads loads = weak_edge_loads(r->weak, p, i);
  note_loads(r, p, loads);
  for (uint32_t k = 0; k < e->n_effects; k++) {
    const uint32_t v = weak_global_of(e->effect[k].target);
    if (v == TS_NONE)
      continue;
    if (p->is_direct) {
      r->usage[v].is_set_by_init = true;
      continue;
    }
    p->writes[v] = true;
    r->access[v].stores_plainly |= !is_update(&e->effect[k], loads);
    r->weak->global[v].n_stores++;
    r->weak->global[v].shares_elements |= !weak_is_own_element(e->effect[k].target);
  }
}

static void note_process(struct roles *r, struct weak_process *p) {
  struct weak *w = r->weak;
  const uint32_t n = p->process->max_instances;
  p->writes = ARENA_ARRAY(w->arena, w->n_globals + 1, bool);
  r->access = ARENA_ARRAY(w->arena, w->n_globals + 1, struct access);
  if (n == 0)
    return;
  note_loads(r, p, weak_start_loads(w, p->process));
  for (uint32_t i = 0; i < p->edges.n; i++)
    note_edge(r, p, i);
  for (uint32_t v = 0; v < w->n_globals; v++) {
    if (r->access[v].reads || p->writes[v])
      r->usage[v].n_users += n;
    if (p->writes[v])
      w->global[v].n_writers += n;
    if (r->access[v].stores_plainly)
      r->usage[v].n_storing++;
  }
}

static enum ts_weak_role inferred_role(const struct usage *u, uint32_t n_writers) {
  if (u->n_users <= 1)
    return u->is_loaded ? TS_PRIVATE : TS_GHOST;
  const bool is_counter = u->is_updated && n_writers > 1;
  const bool is_data = !is_counter && (u->is_asserted || u->n_storing > 1);
  return u->is_loaded || is_data ? TS_DELAYED : TS_GHOST;
}

/* ---- the options ---- */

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

/* A global that only init writes needs no role. A hidden one holds no value between steps. */
static bool takes_role(const struct weak *w, uint32_t v) {
  return w->global[v].n_writers > 0 && !w->model->global[v]->is_hidden;
}

static void warn_of_no_effect(struct weak *w, enum ts_weak_role role, const char *name,
                              const struct ir_variable *v) {
  const char *why = "no process but init stores it";
  if (v->type->is_channel)
    why = "sends and receives are always fences";
  else if (v->is_hidden)
    why = "it is hidden";
  diag_warning(w->diag, v->span, "%s %.80s has no effect: %s", role_option[role], name, why);
}

/* The name of a struct stands for all its fields. `given` is TS_ROLES where none is given. */
static bool give_role(struct weak *w, enum ts_weak_role role, const char *name,
                      enum ts_weak_role *given) {
  const size_t length = strlen(name);
  const struct ir_variable *named = NULL;
  bool has_effect = false;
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
    named = w->model->global[v];
    has_effect |= takes_role(w, v);
  }
  if (named == NULL)
    refuse_name(w, role, name);
  else if (!has_effect)
    warn_of_no_effect(w, role, name, named);
  return named != NULL;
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

/* ---- assigning ---- */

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

bool weak_assign_roles(struct weak *w) {
  struct roles r = {.weak = w, .usage = ARENA_ARRAY(w->arena, w->n_globals + 1, struct usage)};
  for (uint32_t i = 0; i < w->model->n_processes; i++)
    note_process(&r, &w->process[i]);
  const enum ts_weak_role *given = read_given_roles(w);
  if (given == NULL)
    return false;
  for (uint32_t i = 0; i < w->n_globals; i++) {
    struct ir_variable *v = w->model->global[i];
    struct weak_global *g = &w->global[i];
    g->role = TS_PRIVATE;
    g->is_shared = r.usage[i].n_users > 1 || r.usage[i].is_set_by_init;
    if (!takes_role(w, i))
      continue;
    g->role = given[i] != TS_ROLES ? given[i] : inferred_role(&r.usage[i], g->n_writers);
    *ARENA_PUSH(w->arena, &w->notes->role[g->role]) = v->name;
    if (g->role == TS_DELAYED && !add_cells(w, v))
      return false;
  }
  return true;
}
