/* locks.c - decides which accesses are locked in this reading, and which channel operations are
 * fences. src/ir/weak/README.md has the rules, and steps.h the terms.
 *
 * weak_revised() records that the model depends on its answer, so it is asked last.
 */
#include "ir/weak/graph.h"
#include "ir/weak/guesses.h"
#include "ir/weak/loads.h"
#include "ir/weak/places.h"
#include "ir/weak/steps.h"

#include <string.h>

/* True if the usual reading takes the whole step for one locked instruction. */
static bool looks_locked(const struct weak_step *s) {
  return s->store != NULL && !s->process->is_init &&
         (s->is_sequence ? s->loads_contended || s->uses_channel : s->updates_contended);
}

/* ---- stated locks ---- */

static bool has_line(struct weak *w, const struct weak_step *s, const char *name) {
  for (uint32_t i = 0; i < s->edges.n; i++) {
    const struct span span = weak_step_edge(s, i)->edge.span;
    if (span.source != NULL && strcmp(weak_line_name(w, ir_position(span)), name) == 0)
      return true;
  }
  return false;
}

/* How likely it is that a name means this step; 0 if it does not. */
static uint32_t rank_for(struct weak *w, const struct weak_step *s, const char *name) {
  if (s->shown == NULL || (!has_line(w, s, name) && weak_call_named(w, s->shown, name) == NULL))
    return 0;
  if ((looks_locked(s) && !s->is_exchange) || s->uses_channel)
    return 3;
  return s->is_sequence ? 2 : 1;
}

/* Of several steps with one name, only the likeliest are meant. */
static bool state_steps(struct weak *w, struct weak_steps all, const char *name) {
  if (w->options->inherited != NULL)
    return weak_inherit_locks(w, all);
  uint32_t best = 0;
  for (uint32_t i = 0; i < all.n; i++) {
    const uint32_t rank = rank_for(w, &all.at[i], name);
    best = MAX_OF(rank, best);
  }
  for (uint32_t i = 0; i < all.n && best > 0; i++)
    all.at[i].is_stated |= rank_for(w, &all.at[i], name) == best;
  weak_note_locks(w, all);
  if (best > 0 || strcmp(name, "all") == 0 || strcmp(name, "init") == 0)
    return true;
  diag_error(w->diag, (struct span){0},
             "--locked %.80s: the model has no store to memory, send or receive there", name);
  diag_hint(w->diag, "name the line of such a statement, also within 'atomic', or its inline");
  return false;
}

/* ---- memory ---- */

static void lock_whole(const struct weak_step *s) {
  for (uint32_t i = 0; i < s->edges.n; i++)
    weak_step_edge(s, i)->locks_all = true;
}

/* Accesses after an exchange are plain. That shows only if the step has other memory. */
static void lock_exchanged(struct weak *w, const struct weak_step *s) {
  const bool is_whole =
      s->is_stated || (w->options->reading == TS_READ_USUAL && !s->has_other_memory);
  for (uint32_t i = 0; i < s->edges.n; i++)
    weak_step_edge(s, i)->exchanged = is_whole ? s->exchanged : weak_step_exchanges(w, s, i);
}

/* True if the first statement of the exchange accesses its reference, and nothing branches
 * there. Locking the whole step, as before revision 5, then means the same. */
static bool begins_with_access(struct weak *w, const struct weak_step *s) {
  const struct weak_process *p = s->process;
  uint32_t first = s->edges.at[0];
  for (uint32_t i = 1; i < s->edges.n; i++)
    if (weak_step_edge(s, i)->edge.token < p->edges.at[first].edge.token)
      first = s->edges.at[i];
  for (uint32_t i = 0; i < p->edges.n; i++)
    if (i != first && p->edges.at[i].edge.token != p->edges.at[first].edge.token &&
        p->edges.at[i].edge.from == p->edges.at[first].edge.from)
      return false;
  const struct weak_loads loads = weak_edge_loads(w, p, first);
  return loads.n > 0 && weak_role(w, loads.at[0].source) == TS_DELAYED;
}

static void read_plainly(struct weak *w, const struct weak_step *s) {
  lock_exchanged(w, s);
  for (uint32_t i = 0; i < s->edges.n; i++) {
    const struct weak_edge *e = weak_step_edge(s, i);
    if (looks_locked(s) && &e->edge != s->store && weak_stores_in(w, &e->edge, TS_READ_USUAL))
      weak_extend_guess(w, &e->edge);
  }
}

static void decide(struct weak *w, const struct weak_step *s) {
  const enum ts_lock_reason guessed = s->is_sequence ? TS_LOCK_SEQUENCE : TS_LOCK_UPDATE;
  for (uint32_t i = 0; i < s->edges.n; i++) {
    struct weak_edge *e = weak_step_edge(s, i);
    e->looks_locked = looks_locked(s);
    e->is_surely_locked =
        s->is_stated || (e->edge.n_effects == 1 &&
                         weak_is_among(weak_step_exchanges(w, s, i), e->edge.effect->target));
  }
  if (s->is_stated) {
    weak_list_locked(w, s->shown, TS_LOCK_STATED);
    lock_whole(s);
    if (s->is_exchange)
      lock_exchanged(w, s);
  } else if (s->is_exchange && !s->process->is_init &&
             ((looks_locked(s) && !s->has_other_memory && begins_with_access(w, s)) ||
              weak_revised(w))) {
    weak_list_locked(w, s->shown, TS_LOCK_EXCHANGE);
    lock_exchanged(w, s);
  } else if (looks_locked(s) && weak_follows_guess(w, s->store, guessed)) {
    lock_whole(s);
  } else if (w->options->reading != TS_READ_USUAL) {
    read_plainly(w, s);
  }
}

/* Once the user has said that its variables are memory, this step looks locked too, and the
 * option that states a guess on its line covers it. So the guess is also about this step. */
static void join_guess_on_line(struct weak *w, const struct weak_step *s) {
  if (!s->may_update || s->shown == NULL || s->is_stated || s->process->is_init ||
      looks_locked(s))
    return;
  for (uint32_t i = 0; i < w->notes->guesses.n; i++) {
    struct ts_guess guess = w->notes->guesses.at[i];
    if (guess.reading == TS_READ_PLAIN && has_line(w, s, guess.name)) {
      guess.reason = s->is_sequence ? TS_LOCK_SEQUENCE : TS_LOCK_UPDATE;
      guess.text = weak_statement(w, s->shown);
      *ARENA_PUSH(w->arena, &w->notes->guesses) = guess;
      return;
    }
  }
}

/* ---- channels ---- */

/* The role that the options give to the channel of an operation, or TS_ROLES. */
static enum ts_weak_role role_of_channel(const struct weak *w, const struct ir_operation *o) {
  const struct ir_expr *x = o->channel->kind == IR_EXCLUSIVE ? o->channel->a : o->channel;
  const int32_t fixed = ir_fixed_channel(w->model, x);
  for (uint32_t i = 0; i < w->n_globals; i++) {
    const struct ir_variable *v = w->model->global[i];
    if (!v->type->is_channel || w->global[i].n_writers > 0)
      continue;
    bool is_named = weak_global_of(x) == i;
    for (uint32_t k = 0; fixed != 0 && k < v->length; k++)
      is_named |= v->initial[k] == fixed;
    if (is_named)
      return w->global[i].given;
  }
  return TS_ROLES;
}

static bool is_channel_fence(struct weak *w, const struct weak_step *s,
                             const struct ir_edge *e) {
  const enum ts_weak_role role = role_of_channel(w, e->operation);
  if (s->is_stated || role == TS_STRONG || !weak_may_be_buffered(w, e))
    return true;
  if (role == TS_GHOST && weak_revised(w))
    return false;
  return s->process->is_direct || weak_follows_guess(w, e, TS_LOCK_CHANNEL);
}

bool weak_find_locks(struct weak *w) {
  const struct weak_steps all = weak_list_steps(w);
  for (uint32_t i = 0; i < w->options->locked.n; i++)
    if (!state_steps(w, all, w->options->locked.at[i]))
      return false;
  for (struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++)
    if (p->is_init)
      weak_read_init(w, p);
  for (uint32_t i = 0; i < all.n; i++) {
    decide(w, &all.at[i]);
    for (uint32_t k = 0; k < all.at[i].edges.n; k++) {
      struct weak_edge *e = weak_step_edge(&all.at[i], k);
      e->is_channel_fence =
          e->edge.operation != NULL && is_channel_fence(w, &all.at[i], &e->edge);
    }
  }
  for (uint32_t i = 0; i < all.n; i++)
    join_guess_on_line(w, &all.at[i]);
  return true;
}
