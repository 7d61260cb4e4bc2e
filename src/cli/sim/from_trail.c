/* from_trail.c - `cairn sim --from FILE[,STEP]`: the beginning of a trail as that of a
 * simulation.
 *
 * The model is loaded as for `cairn trail`. The trail's events then become those of the system
 * that is simulated, and run.c takes them without output. That system differs from the
 * trail's in two ways: it has the trail's claim only on request, and it has space for as many
 * processes as any simulation.
 */
#include "cli/sim/sim.h"

#include "driver/load/claim_names.h"

#include "base/exit_status.h"
#include "ts/paths.h"
#include "ts/product/shape.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Splits the argument. *step is UINT64_MAX if it names none. */
static const char *split(struct arena *arena, const char *text, uint64_t *step) {
  const char *comma = strrchr(text, ',');
  const size_t digits = comma == NULL ? 0 : strspn(comma + 1, "0123456789");
  *step = UINT64_MAX;
  if (digits == 0 || digits > 18 || comma[1 + digits] != '\0' || access(text, F_OK) == 0)
    return text;
  *step = strtoull(comma + 1, NULL, 10);
  return arena_text(arena, text, (size_t)(comma - text));
}

/* Turns the events of a product into those of its model. Stutter steps, which can only come at
 * the end, have no counterpart. */
static void drop_claim(struct sim *s) {
  const uint32_t edges = product_max_edges(&s->trail.claim);
  const uint32_t n_actions = s->loaded.ts->shape->n_actions;
  uint32_t n = 0;
  for (; n < s->prefix.n_events && s->prefix.event[n].action < n_actions; n++)
    s->prefix.event[n].choice /= edges;
  s->prefix.n_events = n;
}

/* ---- more processes ---- */

/* An action, independently of the layout: the n-th one of a process such as "P[2]". */
struct named_action {
  const char *process;
  uint32_t n;
};

static const char *process_of(const struct ts_shape *shape, uint32_t action) {
  return steps_mover(shape, &shape->action[action].mover[0]);
}

static struct named_action *name_actions(struct arena *arena, const struct ts_shape *shape) {
  struct named_action *name = ARENA_ARRAY(arena, shape->n_actions + 1, struct named_action);
  for (uint32_t a = 0; a < shape->n_actions; a++)
    if (a > 0 && strcmp(process_of(shape, a), name[a - 1].process) == 0)
      name[a] = (struct named_action){name[a - 1].process, name[a - 1].n + 1};
    else
      name[a] = (struct named_action){arena_printf(arena, "%s", process_of(shape, a)), 0};
  return name;
}

/* The new number of each old action. The replay rejects one that is not found. */
static uint32_t *renumber(struct arena *arena, const struct named_action *name, uint32_t n_old,
                          const struct ts_shape *shape) {
  uint32_t *number = ARENA_ARRAY(arena, n_old + 1, uint32_t), first = 0;
  for (uint32_t a = 0; a < n_old; a++) {
    if (name[a].n == 0)
      for (first = 0;
           first < shape->n_actions && strcmp(process_of(shape, first), name[a].process) != 0;)
        first++;
    number[a] = first + name[a].n;
  }
  number[n_old] = shape->n_actions; /* the stutter step of a product */
  return number;
}

/* A search lays the state out for as few processes as it needs, and actions are numbered by
 * that layout. Compiles the model for all processes, and renumbers the trail. */
static bool make_room(struct sim *s) {
  struct loaded *l = &s->loaded;
  struct ts_paths *paths = &s->trail.file.paths;
  const uint32_t n_old = l->ts->shape->n_actions;
  const struct named_action *name = name_actions(l->arena, l->ts->shape);
  open_trail_close(&s->trail);
  l->process_slots = IR_MAX_LIVE;
  if (!loaded_recompile(l, false))
    return false;
  const uint32_t *number = renumber(l->arena, name, n_old, l->ts->shape);
  for (uint32_t i = 0; i < s->prefix.n_events; i++)
    s->prefix.event[i].action = number[s->prefix.event[i].action];
  for (uint32_t i = 0; i < paths->n; i++)
    for (uint32_t *a = paths->action + paths->at[i].first, k = 0; k < paths->at[i].n; k++)
      a[k] = a[k] < n_old ? number[a[k]] : a[k];
  if (paths->n > 0)
    s->trail.guided = paths_open(l->ts, paths, l->budget);
  return paths->n == 0 || s->trail.guided != NULL || loaded_exhausted(l);
}

/* ---- opening ---- */

/* The options without --claim. A trail says which claims its model is loaded with, and here the
 * option only says whether its own one runs. */
static const struct options *without_claims(struct arena *arena, const struct options *o) {
  struct options *rest = ARENA_NEW(arena, struct options);
  *rest = *o;
  rest->given = ARENA_ARRAY(arena, o->n_given + (size_t)1, struct option_given);
  rest->n_given = 0;
  rest->value[OPTION_CLAIM] = (struct option_value){0};
  for (uint32_t i = 0; i < o->n_given; i++)
    if (o->given[i].option != OPTION_CLAIM)
      rest->given[rest->n_given++] = o->given[i];
  return rest;
}

/* True if the claim that the options name is that of the trail. */
static bool names_own_claim(const struct sim *s) {
  const struct config_list names = config_resolve(s->o).properties.claims;
  return s->trail.product != NULL &&
         (!names.is_given || claim_names_given(names, &s->trail.claim));
}

static bool open_prefix(struct sim *s) {
  struct loaded *l = &s->loaded;
  uint64_t step;
  const char *path = split(l->arena, s->o->value[OPTION_FROM].text, &step);
  if (s->o->value[OPTION_INVARIANT].given)
    return loaded_fail(
        l, EXIT_INVALID,
        "--invariant cannot be combined with --from, which checks the invariants "
        "of the trail: leave it out");
  l->o = without_claims(l->arena, s->o);
  if (!open_trail(&s->trail, l, path))
    return false;
  s->prefix = s->trail.file.error.trail;
  if (step != UINT64_MAX && step > s->prefix.n_events)
    return loaded_fail(l, EXIT_INVALID, "--from: %s has only %u step%s", path,
                       s->prefix.n_events, s->prefix.n_events == 1 ? "" : "s");
  if (sim_has_claim(s->o) && !names_own_claim(s))
    return loaded_fail(l, EXIT_INVALID,
                       "--from: %s was not found with this claim: leave out --claim and --ltl",
                       path);
  s->prefix.n_events = step == UINT64_MAX ? s->prefix.n_events : (uint32_t)step;
  if (s->trail.product != NULL && !sim_has_claim(s->o))
    drop_claim(s);
  const bool lacks_room = l->model != NULL && l->model->has_instances &&
                          l->ts->shape->no_slot_fault != 0 && l->process_slots != IR_MAX_LIVE;
  return !lacks_room || make_room(s);
}

bool sim_open_from(struct sim *s) {
  jmp_buf on_exhausted;
  if (setjmp(on_exhausted) != 0)
    return loaded_exhausted(&s->loaded);
  arena_guard_fallback(s->loaded.arena, &on_exhausted);
  const bool fine = open_prefix(s);
  arena_guard_fallback(s->loaded.arena, NULL);
  return fine;
}
