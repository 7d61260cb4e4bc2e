/* shortcuts.c - what the automatic plan tries on a net that has outgrown its first search:
 * walks, local searches for CTL and LTL, place invariants, the state equation and, for
 * soundness, reduction rules.
 *
 * They work on queries, so the invariants and the deadlock check of a safety task are restated
 * as such, and so are the conditions of CTL and LTL formulas. The solver runs beside the walks,
 * in a process of its own.
 */
#include "driver/nets/answers.h"
#include "driver/nets/state.h"
#include "driver/observe/queries.h"
#include "driver/plan/net_plan.h"

#include "base/bits.h"
#include "base/clock.h"
#include "net/decide/local.h"
#include "net/decide/smtlib.h"

enum {
  FIRST_WALKS =
      10000000,   /* the cost for each open query before the solver, which is slow to start */
  MAX_SHARES = 8, /* the most queries that count, since a walk tests all */
  SOLVER_FACTOR = 4,  /* the solver's first slice, in slices of the walks */
  COUNTED_WALKS = 4,  /* the walks along each solution, in different orders */
  FEW_STATES = 10000, /* a reduced net this small is searched before longer walks */
  WALK_WORK = 1 << 22 /* a walk ends after this much, so that limits are noticed */
};

/* ---- proofs that goals are unreachable ---- */

enum {
  NANOSECONDS_PER_UNIT = 200, /* the time for a unit of Z3's resource count */
  GROUP_GOALS = 8             /* the most goals that one query has in a round */
};

/* Settles the queries that the place invariants decide. */
static void proofs_by_invariants(struct shortcuts *s) {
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

/* Starts the solver on the open goals, with about `cost` nanoseconds for all of them, and at
 * most until `deadline` unless that is 0. False if it has nothing to do. */
static bool proofs_start(struct shortcuts *s, uint64_t cost, double deadline) {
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
  const struct options *o = s->nets->plan->o;
  bool is_silent = s->nets->plan->config->output.is_quiet;
  for (const struct shortcuts *each = s->nets->shortcuts; each != NULL; each = each->next)
    is_silent |= each->has_solver_failed;
  s->has_solver_failed = true;
  s->lacks_solver = solver->is_missing;
  if (is_silent)
    return;
  progress_end(&s->nets->reporter->line);
  fprintf(o->messages,
          solver->is_missing
              ? "note: the state equation is not used, because Z3 could not be loaded: %s\n"
                "note: install it (Debian: libz3-dev), or set CAIRN_Z3 to its library\n"
              : "note: Z3 has failed, so the state equation may decide less: %s\n",
          solver->failure);
}

/* Stops it, and settles the queries that it has decided. */
static void proofs_collect(struct shortcuts *s) {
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

/* ---- local searches for CTL and LTL ---- */

/* Tries bounded on-the-fly searches (net/decide/local.h) on the open CTL and LTL queries, round
 * robin.
 *
 * Each search starts afresh. Its work limit doubles in the first rounds, and then varies like
 * 1, 2, 1, 4, 1, 2, 1, 8, so that each limit gets an equal share of the work.
 */

enum {
  MIN_WORK = 1 << 12,
  MAX_WORK = 1 << 24,
  CTL_DOUBLINGS = 8, /* nested searches need more work than a lasso */
  LTL_DOUBLINGS = 2,
  BYTES_PER_WORK = 128 /* memory left per unit of work; a search takes under a third */
};

/* The formulas that these shortcuts have yet to decide. */
static uint32_t temporal_count_open(const struct shortcuts *s) {
  const struct net_queries *q = &s->nets->plan->queries;
  uint32_t n = 0;
  for (uint32_t i = 0; i < q->n && s->simplifier != NULL; i++)
    if (net_query_is_open_formula(&q->query[i]))
      n++;
  return n;
}

/* The parts under the outermost Boolean operators are decided one at a time. */
static void search_ctl(struct shortcuts *s, struct net_query *query, struct near *near,
                       uint64_t work) {
  const struct net_ctl *part = query->ctl;
  while (part->a != NULL && part->kind < CTL_EX)
    part = part->b != NULL && bits_next_random(&s->random) & 1 ? part->b : part->a;
  const enum near_truth truth = local_ctl(near, part, 0, work);
  if (truth != NEAR_MAYBE)
    simplify_given(s->simplifier, query, part, truth == NEAR_YES);
}

/* An accepted run rests on no proof, but need not be fair. */
static void search_ltl(struct shortcuts *s, struct net_query *query, struct near *near,
                       uint64_t work) {
  struct plan *plan = s->nets->plan;
  const enum near_truth truth =
      local_ltl(near, query, simplify_useful(s->simplifier, query), work);
  if (truth == NEAR_NO)
    net_queries_answer_ltl(&plan->queries, query, false, query->proof);
  else if (truth == NEAR_YES && plan->search.fairness == SEARCH_UNFAIR)
    net_queries_answer_ltl(&plan->queries, query, true, NET_BY_WALK);
}

/* Makes a local search for one of them. Returns its cost. */
static uint64_t temporal_search(struct shortcuts *s) {
  struct net_queries *q = &s->nets->plan->queries;
  while (!net_query_is_open_formula(&q->query[s->n_searches % q->n]))
    s->n_searches++;
  struct net_query *query = &q->query[s->n_searches % q->n];
  const uint64_t round = s->n_searches++ / q->n + 1;
  const uint64_t fits = budget_left(arena_budget(s->arena)) / BYTES_PER_WORK;
  const uint64_t usual = query->kind == NET_CTL ? CTL_DOUBLINGS : LTL_DOUBLINGS;
  uint64_t work = (MIN_WORK + 4 * (uint64_t)q->model->net->n_transitions)
                  << (round <= usual ? round - 1 : usual + (uint64_t)__builtin_ctzll(round));
  work = MIN_OF(work, MAX_WORK);
  struct arena *scratch = arena_open_nested(s->arena);
  struct near *near = near_open(s->queries.model->fire, s->queries.initial,
                                bits_next_random(&s->random), scratch);
  (query->kind == NET_CTL ? search_ctl : search_ltl)(s, query, near, MIN_OF(work, fits));
  work = near_work(near);
  arena_close(scratch);
  answers_collect(s->nets);
  const uint64_t cost = WALKER_NANOSECONDS * (work + MIN_WORK / 16);
  clock_spend(cost);
  return cost;
}

/* ---- open queries ---- */

static uint32_t count_open(const struct shortcuts *s) {
  uint32_t n = 0;
  if (s->simplifier != NULL)
    return temporal_count_open(s);
  for (uint32_t i = 0; i < s->queries.n; i++)
    if (goals_count(&s->goals, i) > 0)
      n++;
  return shortcuts_have_queries(s) || tasks_is_open(s->nets->tasks, s->task)
             ? n + (n == 0 && s->needs_bound ? 1 : 0)
             : 0;
}

bool shortcuts_go_on(const struct shortcuts *s, double end) {
  return count_open(s) > 0 && !stop_is_due(s->nets->stop) && (end == 0 || clock_now() < end);
}

/* ---- results ---- */

/* A net is neither sound, nor live, nor reversible if a run gets stuck. */
static void refute_task(struct shortcuts *s, uint32_t query, struct net_walk walk) {
  const uint64_t property = s->nets->plan->config->properties.named;
  const bool is_stuck = s->queries.query[query].kind == NET_POSSIBLE;
  const struct search_error error = {.kind = is_stuck ? SEARCH_DEADLOCK : SEARCH_INVARIANT,
                                     .index = is_stuck ? TS_NONE : query};
  struct attempt *a = answers_begin(s->nets, s->task, queries_technique(NET_BY_WALK));
  if (a == NULL ||
      !answers_refute(s->nets, a, error, (struct net_run){walk.transition, walk.n}))
    return;
  if (is_stuck && !(property & OPTIONS_DEADLOCK)) {
    a->result.error.index = property & OPTIONS_SOUND  ? TS_NO_COMPLETION
                            : property & OPTIONS_LIVE ? TS_NOT_LIVE
                                                      : TS_NOT_REVERSIBLE;
    a->result.error.kind = search_flaw_error(a->result.error.index);
  }
  job_keep(s->nets->job, a, true);
}

/* Marks the queries that have answers. Returns a newly marked one, or TS_NONE. */
static uint32_t mark_answered(struct shortcuts *s, bool by_walk) {
  uint32_t found = TS_NONE;
  for (uint32_t i = s->queries.n; i-- > 0;)
    if (s->queries.query[i].answer != NET_UNKNOWN && !s->progress[i].is_seen) {
      s->progress[i].is_seen = true;
      found = i;
      if (by_walk && s->queries.query[i].technique == NET_BY_SEARCH)
        s->queries.query[i].technique = NET_BY_WALK;
    }
  return found;
}

/* A task is verified if none of its errors is reachable, and no place is unbounded. */
static void conclude_proofs(struct shortcuts *s) {
  const struct net_queries *q = &s->queries;
  const uint64_t property = s->nets->plan->config->properties.named;
  enum net_technique technique = loaded_net(s->nets->plan->loaded)->shape->n_faults > 0
                                     ? NET_BY_EQUATION
                                     : NET_BY_INVARIANTS;
  mark_answered(s, false);
  if (s->simplifier != NULL)
    simplify_all(s->simplifier);
  answers_collect(s->nets);
  if (!shortcuts_have_verdict(s) || s->needs_bound || (property & OPTIONS_TERMINAL) ||
      !tasks_is_open(s->nets->tasks, s->task))
    return;
  for (uint32_t i = 0; i < q->n; i++) {
    if (q->query[i].technique < NET_BY_INVARIANTS)
      return;
    technique = MAX_OF(q->query[i].technique, technique);
  }
  struct attempt *a = answers_begin(s->nets, s->task, queries_technique(technique));
  if (a != NULL)
    answers_prove(s->nets, a, !s->nets->plan->distrusts_proofs);
  s->is_proved = s->nets->tasks->at[s->task].is_done;
}

/* ---- walks ---- */

static uint64_t walk_once(struct shortcuts *s, const struct goal *goal,
                          const uint32_t *counts) {
  const struct net_walk walk = walker_run(s->walker, goal, counts, WALK_WORK);
  const uint32_t answered = mark_answered(s, true);
  audits_walk(s, walk);
  if (answered != TS_NONE && shortcuts_have_verdict(s))
    refute_task(s, answered, walk);
  else if (answered != TS_NONE && shortcuts_have_queries(s))
    answers_witness(s->nets, (struct net_run){walk.transition, walk.n});
  answers_collect(s->nets);
  clock_spend(WALKER_NANOSECONDS * walk.work);
  return WALKER_NANOSECONDS * walk.work;
}

/* The open queries take turns. False if none is left. */
static bool walk_to_goals(struct shortcuts *s, uint64_t cost, double end) {
  struct goal goal;
  for (uint64_t spent = 0, idle = 0; spent < cost; s->n_walks++) {
    const uint32_t query = (uint32_t)(s->n_walks % s->queries.n);
    const uint32_t count = goals_count(&s->goals, query);
    idle = count == 0 ? idle + 1 : 0;
    if (idle > s->queries.n || s->walker == NULL || (count > 0 && !shortcuts_go_on(s, end)))
      return false;
    if (count > 0) {
      goals_get(&s->goals, query, (uint32_t)(bits_next_random(&s->random) % count), &goal);
      spent += walk_once(s, &goal, NULL);
    }
  }
  return true;
}

/* Formulas get local searches too, with most of the cost. False if nothing is left to do. */
static bool walk_for(struct shortcuts *s, uint64_t cost, double end) {
  if (s->simplifier == NULL || s->walker == NULL)
    return walk_to_goals(s, cost, end);
  walk_to_goals(s, cost / 4, end);
  simplify_all(s->simplifier);
  for (uint64_t spent = cost / 4; spent < cost && shortcuts_go_on(s, end);)
    spent += temporal_search(s);
  return shortcuts_go_on(s, end);
}

/* A solution of the state equation often is a run, or leads close to the goal. */
static void walk_solutions(struct shortcuts *s) {
  const struct equation *e = &s->equation;
  for (uint32_t i = 0; i < e->n && s->walker != NULL; i++)
    for (uint32_t k = 0;
         k < COUNTED_WALKS && s->term[i] != NULL && equation_result(e, i) == EQUATION_SOLVED &&
         shortcuts_go_on(s, 0) && goals_count(&s->goals, s->goal[i].query) > 0;
         k++)
      walk_once(s, &s->goal[i], equation_counts(e, i));
}

/* ---- rounds ---- */

/* Z3 does not count all of its work, so the clock limits it too. Ten seconds plus twenty times
 * the cost is generous, so that even on a busy host the count ends the round and runs repeat.
 * Under --time, at least half is left for the search. */
static double end_of_round(const struct shortcuts *s, uint64_t cost) {
  const double now = clock_now(), patience = 10 + 20e-9 * (double)cost;
  const double share =
      (s->nets->stop->deadline - now) * (shortcuts_have_queries(s) ? 0.5 : 0.25);
  return now + (s->nets->stop->deadline > 0 && share < patience ? share : patience);
}

/* The solver's process cannot follow the work clock. It then has only its count, and that clock
 * stands still while it is awaited. */
static void start_solver(struct shortcuts *s, uint64_t cost) {
  const bool is_timed = s->nets->stop->deadline > 0 && !clock_counts_work();
  s->solver_cost = cost;
  s->solver_end = end_of_round(s, cost);
  s->is_solving = shortcuts_go_on(s, 0) && proofs_start(s, cost, is_timed ? s->solver_end : 0);
}

static void walk(struct shortcuts *s, uint64_t cost) {
  s->cost += cost;
  mark_answered(s, false);
  walk_for(s, cost, s->nets->stop->deadline > 0 ? end_of_round(s, SOLVER_FACTOR * cost) : 0);
  proofs_by_invariants(s);
  conclude_proofs(s);
}

/* Under a time limit, walks for queries go on until the solver is done. */
static void join_solver(struct shortcuts *s, uint64_t cost) {
  const bool walks_on = s->nets->stop->deadline > 0 && !shortcuts_have_verdict(s);
  if (!s->is_solving)
    return;
  mark_answered(s, false);
  while (clock_counts_work() && count_open(s) > 0 && !clock_stop_requested())
    if (solver_is_done(&s->equation.solver, true))
      break;
  while (shortcuts_go_on(s, s->solver_end) &&
         !solver_is_done(&s->equation.solver, !(walks_on && walk_for(s, cost, s->solver_end))))
    answers_collect(s->nets);
  s->is_solving = false;
  proofs_collect(s);
  conclude_proofs(s);
  walk_solutions(s);
  equation_close(&s->equation);
  proofs_by_invariants(s);
  conclude_proofs(s);
}

/* ---- the start ---- */

static void restate_task(struct shortcuts *s) {
  const struct plan *p = s->nets->plan;
  const struct net_model *m = loaded_net(p->loaded);
  const uint64_t property = p->config->properties.named;
  struct net_query *query = ARENA_ARRAY(s->arena, m->n_properties + 1, struct net_query);
  uint32_t n = 0;
  for (; n < m->n_properties; n++)
    query[n] = (struct net_query){.kind = NET_ALWAYS, .term = m->property[n].holds};
  if (property & NET_PLAN_GOALS)
    query[n++] =
        (struct net_query){.kind = NET_POSSIBLE, .term = goals_stuck(m->net, s->arena)};
  net_queries_begin(&s->queries, m, query, n);
  s->needs_bound = m->shape->n_faults > 0 && !(property & OPTIONS_TERMINAL);
  if ((property & OPTIONS_TERMINAL) || (s->needs_bound && p->config->nets.has_fixed_bits))
    s->allowed &= OPTIONS_WALKS | OPTIONS_RULES;
}

static void close_solver(void *shortcuts) {
  equation_close(&((struct shortcuts *)shortcuts)->equation);
}

static void begin(struct shortcuts *s, uint64_t cost) {
  struct plan *p = s->nets->plan;
  s->queries = p->queries;
  if (shortcuts_have_verdict(s))
    restate_task(s);
  else
    net_queries_use(&s->queries, loaded_net(answers_wide_net(s->nets)->loaded));
  if (s->subject == SHORTCUTS_OF_FORMULAS) {
    s->simplifier = simplify_open(&p->queries, &s->queries, s->queries.model, s->arena);
    simplify_all(s->simplifier);
  }
  s->progress = ARENA_ARRAY(s->arena, s->queries.n, struct query_progress);
  net_facts_find(&s->facts, s->queries.model);
  s->invariants = invariants_open(&s->facts, s->arena);
  audits_begin(s);
  goals_open(&s->goals, &s->queries, s->arena);
  if (s->allowed & OPTIONS_WALKS)
    s->walker = walker_open(&s->queries, bits_next_random(&s->random), s->arena);
  proofs_by_invariants(s);
  conclude_proofs(s);
  walk(s, MIN_OF(count_open(s), MAX_SHARES) * cost);
  const bool has_ended =
      !shortcuts_have_verdict(s) || !shortcuts_go_on(s, 0) || soundness_by_rules(s, FEW_STATES);
  const uint32_t shares = MIN_OF(count_open(s), MAX_SHARES);
  cost *= shortcuts_have_verdict(s) ? 3 : (shares + 1) / 2 * 10;
  start_solver(s, SOLVER_FACTOR * cost);
  walk(s, cost);
  join_solver(s, FIRST_WALKS);
  if (!has_ended && shortcuts_go_on(s, 0))
    soundness_by_rules(s, 0);
}

/* ---- slices ---- */

/* If memory runs out, the shortcuts end and the searches go on. */
static void guarded(struct shortcuts *s, void (*work)(struct shortcuts *, uint64_t),
                    uint64_t cost) {
  struct job_nets *nets = s->nets;
  struct arena *arena = nets->plan->loaded->arena;
  const struct attempt *const active = nets->tasks->active;
  jmp_buf out_of_memory;
  jmp_buf *const before = arena_guard_fallback(arena, &out_of_memory);
  if (setjmp(out_of_memory) == 0) {
    work(s, cost);
  } else {
    tasks_unwind(nets->tasks, active);
    struct shortcuts **link = &nets->shortcuts;
    while (*link != s)
      link = &(*link)->next;
    *link = s->next;
    arena_close(s->arena);
  }
  arena_guard_fallback(arena, before);
}

/* Small limits of the first search, as in tests, shorten the first walks too. */
void shortcuts_try_first(struct job_nets *nets, uint32_t task, enum shortcuts_subject subject) {
  const struct config *config = nets->plan->config;
  struct arena *arena = arena_open_nested(nets->plan->loaded->arena);
  struct shortcuts *s = ARENA_NEW(arena, struct shortcuts);
  s->next = nets->shortcuts;
  nets->shortcuts = s;
  s->nets = nets;
  s->subject = subject;
  s->task = task;
  s->arena = arena;
  s->allowed = config->nets.shortcuts;
  s->allowed &= nets->plan->distrusts_proofs ? OPTIONS_WALKS | OPTIONS_RULES : ~0u;
  s->random = config->methods.seed;
  arena_at_close(arena, close_solver, s);
  guarded(s, begin, config->plan.first_states < 100 ? FIRST_WALKS / 50 : FIRST_WALKS);
}

void shortcuts_work(struct shortcuts *s, enum shortcuts_step step, uint64_t cost) {
  if (step == SHORTCUTS_JOIN)
    guarded(s, join_solver, FIRST_WALKS);
  else
    guarded(s, step == SHORTCUTS_WALK ? walk : start_solver, cost);
}
