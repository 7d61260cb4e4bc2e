/* net_results.c - turns the symbolic engine's answers about a net into those to its queries,
 * and into the counterexamples for its flaws. */
#include "driver/symbolic/session.h"

#include "driver/nets/answers.h"
#include "driver/observe/flaws.h"
#include "driver/observe/queries.h"

#include "net/fire.h"

static struct net_run run_of(const struct job_sets *sets,
                             const struct symbolic_answer *answer) {
  const struct loaded *l = sets->session->variant->loaded;
  uint32_t *run = ARENA_ARRAY(l->arena, answer->path.n_events + 1u, uint32_t);
  for (uint32_t i = 0; i < answer->path.n_events; i++)
    run[i] = loaded_net(l)->fire->transition[answer->path.event[i].action];
  return (struct net_run){run, answer->path.n_events};
}

/* ---- flaws ---- */

/* The order is that of nets_add_flaws(). */
static uint32_t flaw_at(const struct plan *plan, const struct net *net, uint32_t position) {
  const uint64_t property = plan->config->properties.named;
  if ((property & OPTIONS_SOUND) && position-- == 0)
    return TS_NO_COMPLETION;
  return (property & OPTIONS_LIVE) && position < net->n_transition_groups
             ? TS_FLAWS * position + TS_NOT_LIVE
             : TS_NOT_REVERSIBLE;
}

static void take_flaw(struct job_sets *sets, uint32_t task,
                      const struct symbolic_answer *answer, bool is_dead) {
  const struct variant *v = sets->session->variant;
  const struct net_model *m = loaded_net(v->loaded);
  const uint32_t flaw = is_dead ? TS_FLAWS * answer->failed[0] + TS_NEVER_FIRES
                                : flaw_at(sets->plan, m->net, answer->failed[0]);
  struct attempt *a = session_begin(sets, task);
  if (a == NULL)
    return;
  a->result.store = a->search.store.kind;
  a->result.stats = sets->stats;
  a->observers.flaws.terminal.model = NULL;
  if (!answers_refute(sets->nets, a,
                      (struct search_error){.kind = search_flaw_error(flaw), .index = flaw},
                      run_of(sets, answer)))
    return;
  a->outcome.result = &a->result;
  flaws_name_dead(&(struct terminal_unseen){answer->failed, answer->n_failed}, v->loaded,
                  &a->outcome);
  job_keep(sets->job, a, true);
}

/* A transition that never fires is reported only if the net can always complete, which is the
 * question before it. */
static void take_if_flawed(struct job_sets *sets, uint32_t question) {
  const struct symbolic_answer *all = symbolic_report(sets->engine)->answer;
  const uint32_t task = sets->session->purpose[question].task;
  const bool is_dead = sets->session->question[question].lists_all;
  if (all[question].verdict != SYMBOLIC_FAILS || all[question].n_failed == 0)
    return;
  if (is_dead && all[question - 1].verdict != SYMBOLIC_HOLDS)
    return;
  if (session_reopens(sets->tasks, task))
    take_flaw(sets, task, &all[question], is_dead);
}

/* ---- queries ---- */

static enum net_answer answer_of(const struct session_purpose *p,
                                 enum symbolic_verdict verdict) {
  if (p->query->kind == NET_BOUND || p->query->kind == NET_STATISTIC)
    return NET_NUMBER;
  return verdict == (p->is_negated ? SYMBOLIC_FAILS : SYMBOLIC_HOLDS) ? NET_TRUE : NET_FALSE;
}

static void take_query(struct job_sets *sets, const struct session_purpose *p,
                       const struct symbolic_answer *answer) {
  struct net_queries *q = &sets->nets->plan->queries;
  const bool is_decided =
      answer->verdict == SYMBOLIC_HOLDS || answer->verdict == SYMBOLIC_FAILS;
  if (!is_decided || p->query->answer != NET_UNKNOWN || p->query->is_withdrawn ||
      (p->is_simplified && sets->plan->distrusts_proofs))
    return;
  if (answer->digits != NULL)
    p->query->count = arena_printf(sets->plan->loaded->arena, "%s", answer->digits);
  q->known->of[p->query - q->query].number = answer->maximum;
  net_queries_decide(q, p->query, answer_of(p, answer->verdict), NET_BY_SETS);
  if (queries_lacks_witness(sets->plan, p->query))
    answers_witness(sets->nets, run_of(sets, answer));
}

void net_results_take(struct job_sets *sets) {
  const struct session *s = sets->session;
  for (uint32_t i = SESSION_SAFETY + 1; i < s->options.n_questions; i++)
    if (s->purpose[i].query != NULL)
      take_query(sets, &s->purpose[i], &symbolic_report(sets->engine)->answer[i]);
    else
      take_if_flawed(sets, i);
}
