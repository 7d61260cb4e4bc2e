/* net_answers.c - see net_answers.h. */
#include "driver/symbolic/net_answers.h"

#include "driver/nets/answers.h"
#include "driver/nets/flaws.h"
#include "driver/nets/queries.h"

#include "net/fire.h"

/* The order is that of nets_add_flaws(). */
static uint32_t flaw_at(const struct job *job, const struct net *net, uint32_t position) {
  const uint64_t property = job->plan->o->value[OPTION_PROPERTY].number;
  if ((property & OPTIONS_SOUND) && position-- == 0)
    return TS_NO_COMPLETION;
  return (property & OPTIONS_LIVE) && position < net->n_transition_groups
             ? TS_FLAWS * position + TS_NOT_LIVE
             : TS_NOT_REVERSIBLE;
}

static struct net_run run_of(const struct job *job, const struct symbolic_answer *answer) {
  const struct loaded *l = job->session->variant->loaded;
  uint32_t *run = ARENA_ARRAY(l->arena, answer->path.n_events + 1u, uint32_t);
  for (uint32_t i = 0; i < answer->path.n_events; i++)
    run[i] = loaded_net(l)->fire->transition[answer->path.event[i].action];
  return (struct net_run){run, answer->path.n_events};
}

static void take_flaw(struct job *job, uint32_t task, const struct symbolic_answer *answer,
                      bool is_dead) {
  const struct variant *v = job->session->variant;
  const struct net_model *m = loaded_net(v->loaded);
  const uint32_t flaw = is_dead ? TS_FLAWS * answer->failed[0] + TS_NEVER_FIRES
                                : flaw_at(job, m->net, answer->failed[0]);
  struct attempt *a = session_begin(job, task);
  if (a == NULL)
    return;
  a->result.store = a->search.store.kind;
  a->result.stats = job->sets.stats;
  a->observers.flaws.terminal.model = NULL;
  if (!answers_refute(job, a, (struct search_error){search_flaw_error(flaw), .index = flaw},
                      run_of(job, answer)))
    return;
  a->outcome.result = &a->result;
  flaws_name_dead(&(struct terminal_unseen){answer->failed, answer->n_failed}, v->loaded,
                  &a->outcome);
  job_keep(job, a, true);
}

static void take_query(struct job *job, const struct session_purpose *p,
                       const struct symbolic_answer *answer) {
  struct net_queries *q = &job->plan->queries;
  const uint32_t i = (uint32_t)(p->query - q->query);
  const bool is_number = p->query->kind == NET_BOUND || p->query->kind == NET_STATISTIC;
  if (p->is_simplified && job->plan->distrusts_proofs)
    return;
  if (answer->digits != NULL)
    p->query->count = arena_printf(job->plan->loaded->arena, "%s", answer->digits);
  q->known->of[i].number = answer->maximum;
  net_queries_decide(q, p->query,
                     is_number                                              ? NET_NUMBER
                     : (answer->verdict == SYMBOLIC_HOLDS) != p->is_negated ? NET_TRUE
                                                                            : NET_FALSE,
                     NET_BY_SETS);
  if (queries_lacks_witness(job->plan, p->query))
    answers_witness(job, run_of(job, answer));
}

/* A transition that never fires is reported only if the net can always complete. */
void nets_take_answers(struct job *job) {
  const struct session *s = job->session;
  const struct symbolic_answer *answer = symbolic_report(job->symbolic)->answer;
  for (uint32_t i = 1; i < s->options.n_questions; i++) {
    const struct session_purpose *p = &s->purpose[i];
    const bool has_failed = answer[i].verdict == SYMBOLIC_FAILS,
               is_dead = s->question[i].lists_all;
    if (p->query != NULL && p->query->answer == NET_UNKNOWN && !p->query->is_withdrawn &&
        (answer[i].verdict == SYMBOLIC_HOLDS || has_failed))
      take_query(job, p, &answer[i]);
    else if (p->query == NULL && has_failed && answer[i].n_failed > 0 &&
             (!is_dead || answer[i - 1].verdict == SYMBOLIC_HOLDS) &&
             session_reopens(job, p->task))
      take_flaw(job, p->task, &answer[i], is_dead);
  }
}
