/* audits.c - audits a proof, a slice or a reduced net before its answer counts, and withdraws a
 * technique whose facts fail. See state.h. */
#include "driver/nets/state.h"

/* In nanoseconds. Their sum is what a user does not notice. */
enum {
  SAMPLES_COST = 2000000,     /* for the new markings of searches */
  RUNS_COST = 4000000,        /* for the walks that are made anyway */
  RUNS_PART = 100,            /* their audit also gets this part of their cost */
  TRANSITIONS_COST = 8000000, /* once, before the first answer */
  ANSWERS_COST = 8000000      /* shared by the queries */
};

static const unsigned PROOFS = OPTIONS_INVARIANTS | OPTIONS_EQUATION;

void audits_begin(struct shortcuts *s) {
  if (s->nets->plan->samples != NULL)
    s->audit = net_audit_open(&s->facts, s->queries.model, s->arena);
}

/* Adds the audit's work to the report. Returns its cost. */
static uint64_t account(struct shortcuts *s) {
  const struct net_audit_counts counts = net_audit_take_counts(s->audit);
  s->nets->audit->sampled += counts.sampled;
  s->nets->audit->walked += counts.walked;
  return counts.cost;
}

static void account_for_answer(struct shortcuts *s) {
  s->nets->audit->audits++;
  s->nets->audit->partial++;
  account(s);
}

/* ---- after a failure ---- */

static void report(struct job_nets *nets, const char *complaint, const char *methods) {
  nets->audit->partial++;
  job_note_failure(nets->job, complaint, methods);
}

static void take_back(const struct plan *plan, struct net_queries *queries, uint32_t query) {
  struct net_query *q = &queries->query[query];
  if (q->is_printed)
    fprintf(plan->o->messages, "note: the answer to %s is withdrawn\n", q->id);
  q->is_printed = false;
  net_queries_withdraw(queries, query);
}

static void withdraw(struct shortcuts *s, uint32_t query) {
  s->progress[query].is_seen = false;
  take_back(s->nets->plan, &s->queries, query);
}

/* Whichever engine has answered a CTL query has done so for the simplified formula. The search
 * for an LTL query has the original claim. */
static void withdraw_formulas(struct plan *plan) {
  struct net_queries *q = &plan->queries;
  for (uint32_t i = 0; i < q->n; i++)
    if (net_technique_is_proof(q->query[i].proof) &&
        (q->query[i].kind == NET_CTL || q->query[i].answer == NET_UNKNOWN ||
         net_technique_is_proof(q->query[i].technique)))
      take_back(plan, q, i);
}

static void withdraw_proofs(struct shortcuts *s) {
  s->allowed &= ~PROOFS;
  for (uint32_t i = 0; i < s->queries.n; i++)
    if (net_technique_is_proof(s->queries.query[i].technique))
      withdraw(s, i);
  if (shortcuts_have_queries(s))
    return;
  net_queries_reopen(&s->queries);
  if (s->simplifier != NULL)
    simplify_all(s->simplifier);
  if (s->is_proved)
    tasks_reopen(s->nets->tasks, s->task);
  s->is_proved = false;
}

/* The equation includes the invariants, so both go. True if there is no complaint. */
static bool judge_proofs(struct shortcuts *s, const char *complaint) {
  if (complaint == NULL || s->nets->plan->distrusts_proofs)
    return complaint == NULL;
  s->nets->plan->distrusts_proofs = true;
  report(s->nets, complaint, "place invariants and the state equation");
  withdraw_formulas(s->nets->plan);
  for (struct shortcuts *each = s->nets->shortcuts; each != NULL; each = each->next)
    withdraw_proofs(each);
  audits_reopen(s->nets);
  return false;
}

/* A search for all queries that is under way has passed markings by. It ends first
 * (queries_need()), and whatever it has seen is not complete. */
void audits_reopen(struct job_nets *nets) {
  const struct attempt *leader = nets->tasks->leader;
  if (nets->plan->queries.n > 0 &&
      (leader == NULL || !plan_is_for_queries(nets->plan, leader->task)) &&
      net_queries_reopen(&nets->plan->queries))
    tasks_abandon(nets->tasks, 0);
}

/* ---- proofs ---- */

void audits_walk(struct shortcuts *s, struct net_walk walk) {
  if (s->audit == NULL || s->nets->plan->distrusts_proofs)
    return;
  const uint64_t all = RUNS_COST + s->cost / RUNS_PART;
  const char *complaint =
      net_audit_walk(s->audit, walk, all > s->audit_cost ? all - s->audit_cost : 0);
  s->audit_cost += account(s);
  judge_proofs(s, complaint);
}

static bool test_facts(struct shortcuts *s) {
  const char *complaint = net_audit_samples(s->audit, s->nets->plan->samples, SAMPLES_COST);
  if (complaint == NULL && !s->has_sought_transitions)
    complaint = net_audit_transitions(s->audit, TRANSITIONS_COST);
  s->has_sought_transitions = true;
  account(s);
  return judge_proofs(s, complaint);
}

bool audits_accept(struct shortcuts *s, const struct goal *goal) {
  if (s->audit == NULL)
    return true;
  if (s->nets->plan->distrusts_proofs || !test_facts(s))
    return false;
  const char *complaint = NULL;
  if (goal != NULL && goals_is_reached(&s->goals, goal))
    complaint = "a walk has reached a marking that is said to be unreachable";
  else if (goal != NULL && goals_count(&s->goals, goal->query) > 0)
    complaint = net_audit_unreachable(s->audit, goal->term, ANSWERS_COST / s->queries.n + 1);
  account_for_answer(s);
  return judge_proofs(s, complaint);
}

void audits_traps(struct shortcuts *s) {
  const uint32_t n = equation_count_traps(&s->equation);
  if (s->audit == NULL || n == 0 || !test_facts(s))
    return;
  const char *complaint = NULL;
  for (uint32_t i = 0; i < n && complaint == NULL; i++)
    complaint = net_audit_trap(s->audit, equation_trap(&s->equation, i));
  account(s);
  judge_proofs(s, complaint);
}

/* ---- slices and reduction rules ---- */

/* True if the task has answered its query by finding no marking that decides it. */
static bool has_exhausted_slice(const struct job_tasks *tasks, uint32_t task) {
  const struct net_query *query = tasks->plan->task[task].query;
  return query != NULL && tasks->at[task].is_done && query->technique == NET_BY_SEARCH &&
         query->answer == (query->kind == NET_BOUND      ? NET_NUMBER
                           : query->kind == NET_POSSIBLE ? NET_FALSE
                                                         : NET_TRUE);
}

void audits_slice(struct job_nets *nets, uint32_t task) {
  struct shortcuts *s = nets->shortcuts;
  while (s != NULL && !shortcuts_have_queries(s))
    s = s->next;
  if (s == NULL || s->audit == NULL || !has_exhausted_slice(nets->tasks, task))
    return;
  const char *complaint =
      net_audit_slice(s->audit, nets->plan->task[task].query,
                      loaded_net(nets->tasks->at[task].attempt->variant->loaded),
                      ANSWERS_COST / s->queries.n + 1);
  account_for_answer(s);
  if (complaint == NULL)
    return;
  nets->plan->distrusts_slices = true;
  report(nets, complaint, "slices");
  for (uint32_t i = 0; i < nets->plan->n_tasks; i++)
    if (has_exhausted_slice(nets->tasks, i))
      withdraw(s, (uint32_t)(nets->plan->task[i].query - s->queries.query));
}

bool audits_rules(struct shortcuts *s, const struct workflow *workflow,
                  const struct net_model *reduced, const struct terminal_unseen *dead) {
  if (s->audit == NULL)
    return true;
  test_facts(s);
  const char *complaint = net_audit_rules(s->audit, workflow, reduced, ANSWERS_COST / 2);
  for (uint32_t i = 0; dead != NULL && i < dead->n && complaint == NULL; i++)
    complaint = net_audit_dead(s->audit, dead->group[i]);
  for (uint32_t i = 0; dead != NULL && i < s->queries.n && complaint == NULL; i++) {
    struct goal goal;
    goals_get(&s->goals, i, 0, &goal);
    complaint = net_audit_unreachable(s->audit, goal.term, ANSWERS_COST / 2 / s->queries.n);
  }
  account_for_answer(s);
  if (complaint != NULL) {
    s->allowed &= ~(unsigned)OPTIONS_RULES;
    report(s->nets, complaint, "reduction rules");
  }
  return complaint == NULL;
}
