/* results.c - what the searches for refinement have shown about the specification. See
 * refinement.h. */
#include "driver/refine/refinement.h"

#include "driver/refine/observer.h"

#include <assert.h>
#include <string.h>

/* The audit follows this many moves, and may add this many states to the whole specification.
 */
enum { AUDITED_MOVES = 2048, AUDITED_STATES = 20000 };

static struct specification *specification_of(const struct loaded *l) {
  assert(l->observed != LOADED_UNOBSERVED);
  return &l->refinement->specification[l->observed - 1];
}

static enum search_inclusion compare_sets(void *loaded, uint32_t first, uint32_t second) {
  const struct loaded *l = loaded;
  const struct subsets *s = &specification_of(l)->subsets;
  enum search_inclusion result = SEARCH_SET_OTHER;
  pthread_mutex_lock(&l->refinement->lock);
  if (first < s->sets.n && second < s->sets.n) /* a rejected initial state has no set */
    result = s->sets.at[first].n > s->sets.at[second].n ? SEARCH_SET_LARGER
             : subsets_includes(s, second, first)       ? SEARCH_SET_INCLUDED
                                                        : SEARCH_SET_OTHER;
  pthread_mutex_unlock(&l->refinement->lock);
  return result;
}

struct search_covering refinement_covering(const struct loaded *l) {
  return (struct search_covering){compare_sets, (void *)(uintptr_t)l,
                                  l->model->monitor->state.first_slot};
}

const char *refinement_limit(const struct loaded *l) {
  pthread_mutex_lock(&l->refinement->lock);
  const char *limit = specification_of(l)->limit;
  pthread_mutex_unlock(&l->refinement->lock);
  return limit;
}

const char *refinement_doubt(const struct loaded *l) {
  struct refinement *r = l->refinement;
  pthread_mutex_lock(&r->lock);
  const bool has_observed = r->has_observed;
  pthread_mutex_unlock(&r->lock);
  if (has_observed)
    return NULL;
  if (r->shown.n == 0)
    return "nothing was compared: the model prints no line that counts";
  return r->observes_lines ? "nothing was compared but the initial values: the model prints no "
                             "line that counts, and changes no shown value"
                           : "nothing was compared but the initial values: the model changes "
                             "no shown value";
}

/* ---- the audit ---- */

struct comparison {
  struct refinement *refinement;
  bool has_failed;
};

/* Each set of the reduced specification stands for the set of the whole one after the word
 * that first led to it. A move comes after one that leads to its source. */
static void compare_moves(void *comparison) {
  struct comparison *c = comparison;
  struct subsets *whole = &c->refinement->specification[0].subsets;
  const struct subsets *reduced = &c->refinement->specification[1].subsets;
  struct pair_map counterpart = {0};
  pair_map_add(whole->arena, &counterpart, SUBSETS_START, 0, SUBSETS_START);
  whole->max_states = whole->n_states + AUDITED_STATES;
  for (uint32_t i = 0; i < MIN_OF(reduced->moves.n, AUDITED_MOVES) && !c->has_failed; i++) {
    const struct subsets_move *move = &reduced->moves.at[i];
    const uint32_t to =
        subsets_move(whole, pair_map_find(&counterpart, move->from, 0), move->observation);
    c->has_failed = to == TS_NONE;
    if (pair_map_find(&counterpart, move->to, 0) == PAIR_MAP_NONE && !c->has_failed)
      pair_map_add(whole->arena, &counterpart, move->to, 0, to);
  }
}

bool refinement_audit(const struct loaded *l) {
  struct refinement *r = l->refinement;
  struct subsets *whole = &r->specification[0].subsets;
  struct comparison c = {.refinement = r};
  if (l->observed != LOADED_REDUCED)
    return true;
  pthread_mutex_lock(&r->lock);
  const uint64_t max_states = whole->max_states;
  observer_guard(r, compare_moves, &c); /* a limit only ends the sample */
  whole->max_states = max_states;
  whole->limit = NULL;
  pthread_mutex_unlock(&r->lock);
  return !c.has_failed;
}

/* ---- statements ---- */

static bool is_same_place(const struct ts_position *a, const struct ts_position *b) {
  return a->line == b->line && a->column == b->column && a->file != NULL && b->file != NULL &&
         strcmp(a->file, b->file) == 0;
}

/* Adds the statements that have a flag, unless one at the same place `is_excused`. Unrolling
 * and inlines make several statements of one place. */
static void add_places(struct arena *arena, const struct ts_notes *notes, const bool *flag,
                       const bool *is_excused, struct refinement_statements *list) {
  for (uint32_t i = 0; i < notes->n_statements; i++) {
    bool is_listed = flag[i];
    for (uint32_t k = 0; k < notes->n_statements && is_listed; k++)
      is_listed = !(is_excused[k] || (flag[k] && k < i)) ||
                  !is_same_place(&notes->statement[i].position, &notes->statement[k].position);
    if (is_listed)
      *ARENA_PUSH(arena, list) = &notes->statement[i];
  }
}

static void add_dropped(struct refinement *r, const struct observed_file *file,
                        struct refinement_statements *list) {
  struct arena *arena = r->model.loaded->arena;
  const struct ts_notes *notes = ts_notes(file->loaded->ts->shape);
  bool *is_dropped = ARENA_ARRAY(arena, notes->n_statements + 1, bool);
  bool *has_counted = ARENA_ARRAY(arena, notes->n_statements + 1, bool);
  pthread_mutex_lock(&r->lock);
  for (uint32_t i = 0; i < notes->n_statements && file->prints != NULL; i++) {
    is_dropped[i] = file->prints[i] == OBSERVER_ENDED_LINE;
    has_counted[i] = (file->prints[i] & OBSERVER_COUNTED) != 0;
  }
  pthread_mutex_unlock(&r->lock);
  add_places(arena, notes, is_dropped, has_counted, list);
}

const struct outcome_refinement *refinement_report(struct refinement *r,
                                                   const struct outcome *safety) {
  struct arena *arena = r->model.loaded->arena;
  struct outcome_refinement *report = ARENA_NEW(arena, struct outcome_refinement);
  const char **shown = ARENA_ARRAY(arena, r->shown.n + 1, const char *);
  struct refinement_statements dropped = {0};
  for (uint32_t i = 0; i < r->shown.n; i++)
    shown[i] = r->shown.at[i].name;
  add_dropped(r, &r->model, &dropped);
  add_dropped(r, &r->specified, &dropped);
  *report = (struct outcome_refinement){.specification = r->source.specification,
                                        .observes_lines = r->observes_lines,
                                        .has_patterns =
                                            r->model.loaded->config.properties.selects_lines,
                                        .shown = shown,
                                        .hidden = r->hidden.at,
                                        .dropped = dropped.at,
                                        .n_shown = r->shown.n,
                                        .n_hidden = r->hidden.n,
                                        .n_dropped = dropped.n,
                                        .safety = safety};
  return report;
}

static void add_omissions(struct refinement *r, const struct specification *s,
                          struct refinement_omissions *list) {
  struct arena *arena = r->model.loaded->arena;
  const struct ts_shape *shape = s->loaded.ts->shape;
  for (uint32_t i = 0; s->subsets.has_raised != NULL && i < shape->n_faults; i++)
    if (s->subsets.has_raised[i]) {
      const struct ts_fault *f = &shape->fault[i];
      const char *why = arena_printf(arena, "it fails: %s%s",
                                     f->is_assertion ? "assertion: " : "", f->message);
      *ARENA_PUSH(arena, list) = (struct refinement_omission){why, f->position};
    }
  for (uint32_t i = 0; s->subsets.endless != NULL && i < ts_notes(shape)->n_statements; i++)
    if (s->subsets.endless[i] != 0)
      *ARENA_PUSH(arena, list) = (struct refinement_omission){
          "it never leaves its atomic sequence", ts_notes(shape)->statement[i].position};
}

struct refinement_omissions refinement_omissions(struct refinement *r) {
  struct refinement_omissions list = {0};
  for (uint32_t k = 0; k < SPECIFICATIONS; k++)
    add_omissions(r, &r->specification[k], &list);
  return list;
}

static bool is_shown(const struct refinement *r, const struct ir_expr *target) {
  const bool is_global = target != NULL &&
                         (target->kind == IR_VARIABLE || target->kind == IR_ELEMENT) &&
                         target->variable->owner == NULL;
  for (uint32_t i = 0; is_global && i < r->shown.n; i++)
    if (strcmp(target->variable->name, r->shown.at[i].name) == 0)
      return true;
  return false;
}

static bool assigns_shown(const struct refinement *r, const struct ir_edge *edge) {
  const struct ir_operation *o = edge->operation;
  bool assigns = false;
  for (uint32_t i = 0; i < edge->n_effects; i++)
    assigns |= is_shown(r, edge->effect[i].target);
  for (uint32_t i = 0; o != NULL && !o->is_send && i < o->n_values; i++)
    assigns |= is_shown(r, o->value[i]);
  return assigns;
}

struct matching {
  struct refinement *refinement;
  struct subsets *subsets;
  bool *is_observed, *is_unmatched; /* by statement */
};

/* No model could match an assignment that has been executed, but has never changed anything. */
static void excuse_idle(const struct matching *m) {
  const uint32_t n = ts_notes(m->refinement->specified.loaded->ts->shape)->n_statements;
  bool *is_never_silent = ARENA_ARRAY(m->refinement->arena, n + 1, bool);
  bool *is_idle = ARENA_ARRAY(m->refinement->arena, n + 1, bool);
  memcpy(is_never_silent, m->is_unmatched, n);
  subsets_clear_executed(m->subsets, SUBSETS_SILENT, is_never_silent);
  for (uint32_t i = 0; i < n; i++)
    is_idle[i] = m->is_unmatched[i] && !is_never_silent[i];
  subsets_clear_executed(m->subsets, SUBSETS_UNMATCHED, is_idle);
  for (uint32_t i = 0; i < n; i++)
    m->is_unmatched[i] &= !is_idle[i];
}

/* A print that is always dropped is named for that reason. */
static void find_unmatched(void *matching) {
  const struct matching *m = matching;
  const struct observed_file *file = &m->refinement->specified;
  const struct ir_model *model = file->loaded->model;
  for (uint32_t p = 0, i = 0; p < model->n_processes; p++)
    for (uint32_t k = 0; k < model->process[p]->n_edges; k++, i++) {
      const struct ir_edge *edge = &model->process[p]->edge[k];
      m->is_observed[i] = m->is_unmatched[i] =
          assigns_shown(m->refinement, edge) ||
          (ir_edge_format(edge) != NULL && file->prints[i] != OBSERVER_ENDED_LINE);
    }
  subsets_clear_executed(m->subsets, SUBSETS_MATCHED, m->is_unmatched);
  excuse_idle(m);
}

struct refinement_statements refinement_unmatched(const struct loaded *l) {
  struct refinement *r = l->refinement;
  struct arena *arena = r->model.loaded->arena;
  const struct ts_notes *notes = ts_notes(r->specified.loaded->ts->shape);
  struct matching m = {r, &specification_of(l)->subsets,
                       ARENA_ARRAY(arena, notes->n_statements + 1, bool),
                       ARENA_ARRAY(arena, notes->n_statements + 1, bool)};
  struct refinement_statements list = {0};
  if (!observer_guard(r, find_unmatched, &m))
    arena_fail(arena);
  bool *is_matched = m.is_observed;
  for (uint32_t i = 0; i < notes->n_statements; i++)
    is_matched[i] &= !m.is_unmatched[i];
  add_places(arena, notes, m.is_unmatched, is_matched, &list);
  return list;
}

bool refinement_has_unmatched(const struct loaded *l) {
  struct arena *arena = l->refinement->model.loaded->arena;
  jmp_buf at;
  volatile bool has_some = true;
  jmp_buf *const outer = arena_guard(arena, &at);
  if (setjmp(at) == 0)
    has_some = refinement_unmatched(l).n > 0;
  arena_guard(arena, outer);
  return has_some;
}
