/* roles.c - infers which globals are memory, and applies the options that give roles.
 *
 * A global that several processes use is memory, unless it looks like bookkeeping for a
 * property: no process loads it, except to assert it, to print it or to update it. It is memory
 * even then if it looks like data: it is asserted, as the payload of a message is, and is no
 * counter of several processes; or several proctypes plainly store it, so that the order of
 * their stores shows.
 *
 * That is the usual reading. The plain one also counts the stores of init beside others. In the
 * weak one, a global is memory whenever a property or another process can see it.
 */
#include "ir/weak/loads.h"

#include "ir/model/visit.h"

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
  bool may_fault;       /* it is part of an index, a divisor, a channel or a condition */
  bool has_other_index; /* a load, or a store of init, has another index than _pid, or none */
  bool is_set_by_init, is_read_by_init;
  bool is_observed; /* by an invariant or a claim */
};

/* What one template does with a global. */
struct access {
  bool reads;
  bool stores_plainly; /* other than by an update */
};

struct roles {
  struct weak *weak;
  struct usage *usage;   /* by ir_variable.position */
  struct access *access; /* by ir_variable.position, for the current template */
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
    const bool is_loaded = weak_is_program_load(load) && !weak_is_update(load);
    r->weak->global[v].is_loaded |= is_loaded;
    u->is_read_by_init |= p->is_init;
    u->is_asserted |= load->effect != NULL && load->effect->kind == IR_ASSERT;
    u->is_updated |= weak_is_update(load) && !p->is_init;
    u->is_loaded |= is_loaded;
    u->has_other_index |= !weak_is_own_element(load->source);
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
    if (p->is_init) {
      r->usage[v].is_set_by_init = r->usage[v].has_other_index = true;
      continue;
    }
    p->writes[v] = true;
    r->access[v].stores_plainly |= !is_update(&e->effect[k], loads);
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

static void note_late_stores(struct roles *r, struct weak_process *init) {
  weak_mark_set_up(r->weak, init);
  for (const struct weak_edge *e = init->edges.at; e < init->edges.at + init->edges.n; e++)
    for (uint32_t k = 0; k < e->edge.n_effects && !e->is_set_up; k++)
      if (weak_global_of(e->edge.effect[k].target) != TS_NONE)
        r->weak->global[weak_global_of(e->edge.effect[k].target)].is_stored_by_init = true;
}

static void note_observed(void *roles, struct ir_expr *x) {
  const struct roles *r = roles;
  if (weak_global_of(x) != TS_NONE)
    r->usage[weak_global_of(x)].is_observed = true;
}

static bool note_operand(const struct ir_expr *x, const void *roles) {
  const struct roles *r = roles;
  if (weak_global_of(x) != TS_NONE)
    r->usage[weak_global_of(x)].may_fault = true;
  return false;
}

static void note_faults(void *roles, struct ir_expr *x) {
  if (x->kind == IR_ELEMENT || x->kind == IR_CHECKED || x->kind == IR_LENGTH ||
      x->kind == IR_COND || x->kind == IR_AND || x->kind == IR_OR)
    (void)ir_any_subexpr(x->a, note_operand, roles);
  else if (x->kind == IR_DIV || x->kind == IR_MOD)
    (void)ir_any_subexpr(x->b, note_operand, roles);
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

/* A global that only the set-up writes needs no role. A hidden one holds no value between
 * steps. */
static bool takes_role(const struct roles *r, uint32_t v) {
  return (r->weak->global[v].n_writers > 0 || r->weak->global[v].is_stored_by_init) &&
         !r->weak->model->global[v]->is_hidden;
}

/* False after an error: a proof would not cover the delays that were asked for. */
static bool report_no_effect(struct weak *w, enum ts_weak_role role, const char *name,
                             const struct ir_variable *v) {
  const bool is_harmless =
      role != TS_DELAYED || !(v->type->is_channel || v->is_hidden) || w->model->is_tolerant;
  const char *why = "no process but init stores it";
  if (v->type->is_channel)
    why = "messages are never delayed";
  else if (v->is_hidden)
    why = "it is hidden";
  diag_add(w->diag, diag_refusal(is_harmless), v->span, "%s %.80s has no effect: %s",
           role_option[role], name, why);
  return is_harmless;
}

/* The name of a struct stands for all its fields. */
static bool give_role(const struct roles *r, enum ts_weak_role role, const char *name) {
  struct weak *w = r->weak;
  const size_t length = strlen(name);
  const struct ir_variable *named = NULL;
  bool has_effect = false;
  for (uint32_t v = 0; v < w->n_globals; v++) {
    const char *own = w->model->global[v]->name;
    if (strncmp(own, name, length) != 0 || (own[length] != '\0' && own[length] != '.'))
      continue;
    if (w->global[v].given != TS_ROLES && w->global[v].given != role) {
      diag_error(w->diag, (struct span){0}, "%s and %s both name '%s': leave out one",
                 role_option[w->global[v].given], role_option[role], own);
      return false;
    }
    w->global[v].given = role;
    named = w->model->global[v];
    has_effect |= takes_role(r, v) || (named->type->is_channel && role != TS_DELAYED);
  }
  if (named == NULL)
    refuse_name(w, role, name);
  return named != NULL && (has_effect || report_no_effect(w, role, name, named));
}

static bool read_given_roles(const struct roles *r) {
  const struct weak *w = r->weak;
  for (uint32_t v = 0; v < w->n_globals; v++)
    w->global[v].given = TS_ROLES;
  for (enum ts_weak_role role = 0; role < TS_PRIVATE; role++)
    for (uint32_t i = 0; i < w->options->role[role].n; i++)
      if (!give_role(r, role, w->options->role[role].at[i]))
        return false;
  return true;
}

/* ---- assigning ---- */

static bool add_cells(struct weak *w, struct ir_variable *v) {
  const uint32_t max = w->options->model == TS_RA ? MAX_CELLS_WITH_VIEWS : MAX_CELLS;
  if (v->type->is_channel) {
    diag_error(w->diag, v->span,
               "--memory-model cannot delay the stores to a channel variable");
    diag_hint(w->diag,
              "if the real program fences its stores, add --strong %s; if it does not have the "
              "variable, add --ghost %s",
              v->name, v->name);
    return false;
  }
  if (v->length > max - w->cells.n) {
    diag_error(w->diag, v->span,
               "with '%s', memory has more than %u variables and array elements, which is the "
               "limit of this memory model",
               v->name, max);
    diag_hint(
        w->diag,
        "make arrays smaller, or name with --ghost those that the real program does not have");
    return false;
  }
  w->global[v->position].first_cell = w->cells.n;
  for (uint32_t i = 0; i < v->length; i++)
    *ARENA_PUSH(w->arena, &w->cells) = (struct weak_cell){v, i};
  return true;
}

/* What one reading delays, the later ones do too. */
static void assign_roles(const struct roles *r, uint32_t i) {
  struct weak *w = r->weak;
  const struct ir_variable *v = w->model->global[i];
  struct weak_global *g = &w->global[i];
  struct usage u = r->usage[i];
  const bool is_given = g->given != TS_ROLES;
  enum ts_weak_role role = is_given ? g->given : inferred_role(&u, g->n_writers);
  g->role[TS_READ_USUAL] = g->n_writers > 0 ? role : TS_PRIVATE;
  if (g->is_stored_by_init && !u.is_read_by_init)
    u.n_users++;
  if (g->is_stored_by_init && !is_given && role != TS_DELAYED)
    role = inferred_role(&u, g->n_writers);
  g->role[TS_READ_PLAIN] = g->role[TS_READ_WEAK] = role;
  if (is_given || role == TS_DELAYED ||
      !(u.is_observed || ((u.is_asserted || u.may_fault) && u.n_users > 1)))
    return;
  g->role[TS_READ_WEAK] = TS_DELAYED;
  *ARENA_PUSH(w->arena, &w->notes->guesses) =
      (struct ts_guess){.reading = TS_READ_WEAK,
                        .position = ir_position(v->span),
                        .text = v->name,
                        .name = v->name};
}

bool weak_assign_roles(struct weak *w) {
  struct roles r = {.weak = w, .usage = ARENA_ARRAY(w->arena, w->n_globals + 1, struct usage)};
  for (uint32_t i = 0; i < w->model->n_processes; i++)
    note_process(&r, &w->process[i]);
  for (uint32_t i = 0; i < w->model->n_processes; i++)
    if (w->process[i].is_init)
      note_late_stores(&r, &w->process[i]);
  ir_visit_observers(w->model, &(struct ir_visitor){note_observed, &r});
  ir_visit_model(w->model, &(struct ir_visitor){note_faults, &r});
  if (!read_given_roles(&r))
    return false;
  for (uint32_t i = 0; i < w->n_globals; i++) {
    struct weak_global *g = &w->global[i];
    const enum ts_reading reading = w->options->reading;
    g->role[TS_READ_USUAL] = g->role[TS_READ_PLAIN] = g->role[TS_READ_WEAK] = TS_PRIVATE;
    g->is_shared = r.usage[i].n_users > 1 || r.usage[i].is_set_by_init;
    g->is_per_process =
        !g->shares_elements && !r.usage[i].has_other_index && !r.usage[i].is_observed;
    if (!takes_role(&r, i))
      continue;
    assign_roles(&r, i);
    if (g->n_writers > 0 || reading != TS_READ_USUAL)
      *ARENA_PUSH(w->arena, &w->notes->role[g->role[reading]]) = w->model->global[i]->name;
  }
  return true;
}

/* A buffered store that only its own process can load need not be delayed, unless a claim
 * counts its commit. An exchange must remain one. The usual reading keeps the states that
 * stored trails and checkpoints have. */
static void skip_unseen_delays(struct weak *w) {
  if (w->reading == TS_READ_USUAL || w->options->model == TS_RA || w->counts_steps)
    return;
  for (const struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++)
    for (const struct weak_edge *e = p->edges.at; e < p->edges.at + p->edges.n; e++)
      for (uint32_t k = 0; k < e->exchanged.n; k++)
        w->global[weak_global_of(e->exchanged.at[k])].is_per_process = false;
  for (struct weak_global *g = w->global; g < w->global + w->n_globals; g++)
    if (g->is_per_process && g->role[w->reading] == TS_DELAYED)
      g->role[w->reading] = TS_PRIVATE;
}

bool weak_number_cells(struct weak *w) {
  w->reading = w->options->reading;
  skip_unseen_delays(w);
  for (uint32_t i = 0; i < w->n_globals; i++)
    if (w->global[i].role[w->reading] == TS_DELAYED && !add_cells(w, w->model->global[i]))
      return false;
  return true;
}
