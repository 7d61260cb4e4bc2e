/* proofs.c - settles queries about a net by showing that their goals are unreachable. See
 * state.h. */
#include "driver/nets/state.h"

#include "base/clock.h"
#include "net/decide/smtlib.h"

enum {
  NANOSECONDS_PER_UNIT = 200, /* of Z3's resource count */
  GROUP_GOALS = 8             /* of a query about all places or transitions, in a round */
};

void proofs_by_invariants(struct shortcuts *s) {
  struct goal goal;
  for (uint32_t i = 0; i < s->queries.n && (s->allowed & OPTIONS_INVARIANTS); i++)
    for (uint32_t k = 0; k < goals_count(&s->goals, i); k++) {
      goals_get(&s->goals, i, k, &goal);
      if (goal.is_provable && invariants_refute(s->invariants, goal.term) &&
          audits_accept(s, &goal))
        goals_settle(&s->goals, &goal, NET_BY_INVARIANTS);
    }
}

static void add_goals(struct shortcuts *s, uint32_t query) {
  struct equation *e = &s->equation;
  struct query_progress *progress = &s->progress[query];
  const uint32_t count = goals_count(&s->goals, query);
  if (progress->solved_at != s->queries.known->of[query].number)
    progress->next_group = 0;
  progress->solved_at = s->queries.known->of[query].number;
  for (uint32_t k = 0, first = e->n;
       k < count && e->n < first + GROUP_GOALS && e->n < PROOF_GOALS; k++) {
    struct goal *goal = &s->goal[e->n];
    goals_get(&s->goals, query, k, goal);
    if (goal->group >= progress->next_group && smtlib_supports(e->facts->net, goal->term))
      s->term[e->n++] = goal->term;
  }
}

bool proofs_start(struct shortcuts *s, uint64_t cost, double deadline) {
  struct equation *e = &s->equation;
  *e = (struct equation){.facts = &s->facts, .term = s->term};
  if (!(s->allowed & OPTIONS_EQUATION) || s->lacks_solver)
    return false;
  for (uint32_t i = 0; i < s->queries.n && e->n < PROOF_GOALS; i++) {
    add_goals(s, s->next_query);
    s->next_query = (s->next_query + 1) % s->queries.n;
  }
  if (s->needs_bound)
    s->term[e->n++] = NULL;
  if (e->n == 0)
    return false;
  /* Most goals take far less than their share, so each may take several. */
  const double share = e->n < 3 ? 1.0 / e->n : 1.0 / 3;
  e->effort = (uint64_t)(share * (double)cost / NANOSECONDS_PER_UNIT);
  e->seconds = deadline > 0 ? share * search_seconds_until(deadline) : 0;
  return equation_start(e);
}

/* A job gets one such note. */
static void note_failure(struct shortcuts *s, const struct solver *solver) {
  const struct options *o = s->job->plan->o;
  bool is_silent = o->value[OPTION_QUIET].given;
  for (const struct shortcuts *each = s->job->shortcuts; each != NULL; each = each->next)
    is_silent |= each->has_solver_failed;
  s->has_solver_failed = true;
  s->lacks_solver = solver->is_missing;
  if (is_silent)
    return;
  progress_end(&s->job->progress);
  fprintf(o->messages,
          solver->is_missing
              ? "note: the state equation is not used, because Z3 could not be loaded: %s\n"
                "note: install it (Debian: libz3-dev), or set CAIRN_Z3 to its library\n"
              : "note: Z3 has failed, so the state equation may decide less: %s\n",
          solver->failure);
}

void proofs_collect(struct shortcuts *s) {
  struct equation *e = &s->equation;
  uint32_t unfinished = TS_NONE;
  solver_stop(&e->solver);
  if (e->solver.is_missing || e->solver.failure[0] != '\0')
    note_failure(s, &e->solver);
  audits_traps(s);
  for (uint32_t i = 0; i < e->n; i++) {
    const enum equation_result result = equation_result(e, i);
    const bool is_refuted = result == EQUATION_BY_INVARIANTS || result == EQUATION_BY_EQUATION;
    if (s->term[i] == NULL) {
      s->needs_bound = !is_refuted || !audits_accept(s, NULL);
      s->allowed &= result == EQUATION_SOLVED ? OPTIONS_WALKS : ~0u;
    } else if (is_refuted && s->goal[i].is_provable) {
      if (audits_accept(s, &s->goal[i]))
        goals_settle(&s->goals, &s->goal[i],
                     result == EQUATION_BY_EQUATION ? NET_BY_EQUATION : NET_BY_INVARIANTS);
    } else if (result == EQUATION_OPEN) {
      unfinished = s->goal[i].query;
    } else if (unfinished != s->goal[i].query) {
      s->progress[s->goal[i].query].next_group = s->goal[i].group + 1;
    }
  }
}
