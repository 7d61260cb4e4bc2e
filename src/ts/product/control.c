/* control.c - the facts for partial order reduction in a product.
 *
 * A stutter-invariant claim cannot distinguish runs that differ only in repeated letters, or in
 * the order of steps that change no atom. So the product uses the system's steps, and whatever
 * the claim's atoms read becomes visible, as it is for properties.
 *
 * No event may be postponed forever. The proviso that ensures this must not depend on the
 * claim's state, or the reduction could remove all accepting runs (docs/methods/por.md). It is
 * therefore static: a step that jumps backward or starts a process is never in a reduced set.
 * See cycle_proviso.c, and Kurshan, Levin, Minea, Peled and Yenigün, "Static partial order
 * reduction", TACAS 1998.
 */
#include "ts/product/shape.h"

#include "ts/control.h"

static const struct ts_step *closing_steps(struct arena *arena, const struct ts_control *c) {
  struct ts_step *step = ARENA_ARRAY(arena, c->n_steps, struct ts_step);
  for (uint32_t i = 0; i < c->n_steps; i++)
    step[i] = c->step[i];
  product_close(arena, c, step);
  return step;
}

/* Extends the steps by action with an empty list for the stutter step, which belongs to no
 * process. */
static struct ts_rows more_actions(struct arena *arena, const struct ts_rows *of, uint32_t n) {
  uint32_t *start = ARENA_ARRAY(arena, n + (size_t)2, uint32_t);
  for (uint32_t a = 0; a <= n; a++)
    start[a] = of->start[a];
  start[n + 1] = start[n];
  return (struct ts_rows){start, of->item};
}

/* Adds the accesses of the claim's atoms to the visible ones. */
static void watch_atoms(struct arena *arena, struct ts_control *p, const struct claim *claim) {
  const uint32_t from = p->first_asked[claim->first_atom];
  const uint32_t n = p->first_asked[claim->first_atom + claim->n_atoms] - from;
  struct ts_touch *watched = ARENA_ARRAY(arena, p->n_watched + (size_t)n, struct ts_touch);
  for (uint32_t i = 0; i < p->n_watched; i++)
    watched[i] = p->watched[i];
  for (uint32_t i = 0; i < n; i++)
    watched[p->n_watched + i] = p->asked[from + i];
  p->watched = watched;
  p->n_watched += n;
  p->first_asked = NULL;
}

const struct ts_control *product_control(struct arena *arena, const struct ts_shape *system,
                                         const struct claim *claim) {
  const struct ts_control *c = system->control;
  if (c == NULL || c->first_asked == NULL || !claim->stutters)
    return NULL;
  struct ts_control *p = ARENA_NEW(arena, struct ts_control);
  *p = *c;
  p->first_slot = 1;
  p->step = closing_steps(arena, c);
  p->of = more_actions(arena, &c->of, system->n_actions);
  watch_atoms(arena, p, claim);
  return p;
}
