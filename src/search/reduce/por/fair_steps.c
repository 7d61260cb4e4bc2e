/* fair_steps.c - finds the steps that may enable a starved process.
 *
 * A run that starves a process is weakly fair if the process is disabled again and again.
 * Reduction moves steps of other processes forward. If such a step enables the starved process,
 * the states in which that is disabled may vanish, and with them the fair run. So these steps
 * are kept out of reduced sets, like visible ones. src/search/reduce/PROOFS.md has the proof.
 *
 * Not every way of enabling matters. A step is *stable* if no other process can disable it, as
 * a receive from a channel with one receiver is. Once it is enabled, its process must move in a
 * fair run. So only steps that are not stable have to be protected. There are three kinds:
 *   - a step whose guard reads an item (ts/control.h) that another process changes;
 *   - a rendezvous, which depends on the locations and the accesses of all that take part;
 *   - a timeout, which any step enables that leaves its process blocked. It matters only beside
 *     a step of the first two kinds, or if its sequence may reach a rendezvous.
 *
 * A fair run need not take an enabled step of an exempt process at all. Such a step could
 * enable even a stable one that the run never has, so it is always kept out.
 */
#include "search/reduce/por/fair_steps.h"

#include "ts/users.h"

#include <string.h>

enum location_flag {
  HAS_RENDEZVOUS = 1, /* an event from here may include one */
  HAS_UNSTABLE = 2,   /* another process may disable a step other than a timeout */
  HAS_TIMEOUT = 4,
  NEVER_BLOCKS = 8,
  AVOIDED = 16,    /* a process that stops here may enable another */
  LEADS_THERE = 32 /* an event that goes on from here may end at such a location */
};

struct fair_steps {
  const struct ts_control *control;
  struct ts_users *users; /* by item: the accesses of all steps */
  struct ts_users
      *watched;      /* by item: the accesses that may enable a process's unstable steps */
  uint8_t *location; /* enum location_flag */
};

static bool has_rendezvous(const struct ts_control *c, uint32_t step) {
  for (uint32_t i = c->first_access[step]; i < c->first_access[step + 1]; i++)
    if (c->access[i].kinds & (TS_RV_SEND | TS_RV_RECEIVE))
      return true;
  return (c->step[step].flags & TS_STEP_PASSIVE) != 0;
}

/* True if another process may change what the step's guard tests. */
static bool is_unstable(const struct fair_steps *f, uint32_t step) {
  const struct ts_control *c = f->control;
  for (uint32_t i = c->first_access[step]; i < c->first_access[step + 1]; i++)
    if (ts_users_conflicts(f->users, &c->access[i], c->access[i].guard, c->step[step].process) &
        TS_ACCESS_CHANGES)
      return true;
  return false;
}

static void classify_locations(struct fair_steps *f) {
  const struct ts_control *c = f->control;
  for (uint32_t s = 0; s < c->n_steps; s++) {
    const struct ts_step *step = &c->step[s];
    const bool is_timeout = (step->flags & TS_STEP_TIMEOUT) != 0;
    f->location[step->from] |= (has_rendezvous(c, s) ? HAS_RENDEZVOUS : 0) |
                               (is_timeout ? HAS_TIMEOUT : 0) |
                               (!is_timeout && is_unstable(f, s) ? HAS_UNSTABLE : 0) |
                               (step->never_blocks ? NEVER_BLOCKS : 0);
  }
}

/* True if a process may be disabled in one state, enabled by a timeout in a later one, and
 * enabled without a timeout in a third. */
static bool timeouts_matter(const struct fair_steps *f) {
  for (uint32_t l = 0; l < f->control->n_locations; l++)
    if ((f->location[l] & HAS_TIMEOUT) && (f->location[l] & (HAS_RENDEZVOUS | HAS_UNSTABLE)))
      return true;
  return false;
}

/* Fills `watched`. Any change to what a rendezvous or its sibling accesses may decide which
 * partners take part. */
static void watch_unstable(struct fair_steps *f) {
  static const unsigned conflicts[] = TS_ACCESS_CONFLICTS, enables[] = TS_ACCESS_ENABLES;
  const struct ts_control *c = f->control;
  for (uint32_t s = 0; s < c->n_steps; s++) {
    const bool is_joint = (f->location[c->step[s].from] & HAS_RENDEZVOUS) != 0;
    if (!is_joint && !is_unstable(f, s))
      continue;
    for (uint32_t i = c->first_access[s]; i < c->first_access[s + 1]; i++) {
      const struct ts_access *t = &c->access[i];
      const unsigned kinds = ts_access_lookup(t->guard, enables) |
                             (is_joint ? ts_access_lookup(t->kinds, conflicts) : 0);
      ts_users_add(&f->watched[t->item], kinds & TS_ACCESS_CHANGES, c->step[s].process);
    }
  }
}

/* True if an event that goes through the step may end at an AVOIDED location or, with
 * `timeouts`, end its process. An event continues after a step that keeps control, as in an
 * atomic sequence. */
static bool may_end_avoided(const struct fair_steps *f, const struct ts_step *step,
                            bool timeouts) {
  return (f->location[step->to] & (step->keeps_control ? AVOIDED | LEADS_THERE : AVOIDED)) ||
         (timeouts && (step->flags & TS_STEP_ENDS));
}

/* Sets AVOIDED where a process may offer a rendezvous or, with `timeouts`, may block. Then it
 * propagates LEADS_THERE, in passes of alternating direction. */
static void find_avoided(struct fair_steps *f, bool timeouts) {
  const struct ts_control *c = f->control;
  for (uint32_t l = 0; l < c->n_locations; l++)
    if ((f->location[l] & HAS_RENDEZVOUS) || (timeouts && !(f->location[l] & NEVER_BLOCKS)))
      f->location[l] |= AVOIDED;
  for (bool again = true, is_up = true; again; is_up = !is_up) {
    again = false;
    for (uint32_t i = 0; i < c->n_steps; i++) {
      const struct ts_step *step = &c->step[is_up ? i : c->n_steps - 1 - i];
      if (!(f->location[step->from] & LEADS_THERE) && may_end_avoided(f, step, timeouts)) {
        f->location[step->from] |= LEADS_THERE;
        again = true;
      }
    }
  }
}

/* True if the step makes a kind of access that another process watches. */
static bool changes_watched(const struct fair_steps *f, uint32_t step) {
  const struct ts_control *c = f->control;
  for (uint32_t i = c->first_access[step]; i < c->first_access[step + 1]; i++)
    if (c->access[i].kinds &
        ts_users_others(&f->watched[c->access[i].item], c->step[step].process))
      return true;
  return false;
}

static void mark_steps(struct fair_steps *f, struct ts_step *step) {
  const struct ts_control *c = f->control;
  ts_users_fill(f->users, c);
  classify_locations(f);
  watch_unstable(f);
  const bool timeouts = timeouts_matter(f);
  find_avoided(f, timeouts);
  for (uint32_t s = 0; s < c->n_steps; s++)
    if ((f->location[step[s].from] & HAS_RENDEZVOUS) ||
        may_end_avoided(f, &step[s], timeouts) || changes_watched(f, s))
      step[s].flags |= TS_STEP_ENABLES;
}

static void mark_exempt(const struct ts_shape *shape, struct ts_step *step) {
  const struct ts_rows *steps = &shape->control->action_steps;
  for (uint32_t a = 0; a < shape->n_actions; a++) {
    bool is_exempt = false;
    for (uint32_t m = 0; m < shape->action[a].n_movers; m++)
      is_exempt |= shape->action[a].mover[m].is_exempt;
    for (uint32_t i = steps->start[a]; is_exempt && i < steps->start[a + 1]; i++)
      step[steps->item[i]].flags |= TS_STEP_ENABLES;
  }
}

bool fair_steps_mark(const struct ts_shape *shape, struct ts_step *step,
                     struct budget *budget) {
  const struct ts_control *c = shape->control;
  const size_t bytes = 2 * (size_t)c->n_items * sizeof(struct ts_users) + c->n_locations + 1;
  struct ts_users *tables = budget_alloc(budget, BUDGET_OTHER, bytes);
  if (tables == NULL)
    return false;
  memset(tables, 0, bytes);
  struct fair_steps f = {c, tables, tables + c->n_items,
                         (uint8_t *)(tables + 2 * (size_t)c->n_items)};
  mark_steps(&f, step);
  mark_exempt(shape, step);
  budget_free(budget, BUDGET_OTHER, tables, bytes);
  return true;
}
