/* job_aside.c - proofs about a model that is derived from the job's. See job.h. */
#include "driver/attempt/judge.h"
#include "driver/job/sets.h"
#include "driver/job/state.h"

static bool is_proof(struct job *job, struct attempt *a) {
  a->outcome.result = &a->result;
  a->is_restricted = true; /* it says nothing about the job's statements and deadlocks */
  return a->result.verdict == SEARCH_VERIFIED && job_vouch(job, a) &&
         outcome_gate(&a->outcome) == SEARCH_VERIFIED;
}

bool job_prove(struct job *job, struct attempt *a) {
  attempt_search(a);
  a->outcome.result = &a->result;
  a->outcome.reason = judge_endless(a->variant->loaded, &a->outcome);
  return is_proof(job, a);
}

/* Answer 0 is about safety, and answer 1 + i about claim i. Some may be a coarse run's. */
static bool take_answers(struct job *job, struct attempt *a, struct symbolic_report *r) {
  const bool is_complete =
      r->end == SYMBOLIC_ANSWERED && r->answer[0].verdict != SYMBOLIC_FAILS;
  struct symbolic_report *proof = r;
  for (uint32_t i = 0; i < a->riders.n_shown && is_complete; i++)
    proof = r->answer[1 + i].proof != NULL ? r->answer[1 + i].proof : proof;
  const char *of_abstraction =
      r->coarse_complaint != NULL ? r->coarse_complaint : proof->complaint;
  if (r->complaint != NULL)
    job_dispute(job, r->complaint);
  else if (of_abstraction != NULL)
    job_distrust_abstraction(job, of_abstraction);
  if (!is_complete || r->complaint != NULL || of_abstraction != NULL)
    return false;
  for (uint32_t i = 0; i < a->riders.n_shown; i++)
    if (r->answer[1 + i].verdict == SYMBOLIC_HOLDS)
      a->result.verdict = SEARCH_VERIFIED;
    else
      a->riders.shown[i] = NULL;
  a->result.guarantee = SEARCH_EXACT;
  a->result.stats.sets.is_used = a->has_result = true;
  a->result.samples = proof->samples;
  proof->samples = NULL;
  return is_proof(job, a);
}

bool job_prove_on_sets(struct job *job, struct attempt *a, struct symbolic_options options,
                       uint64_t work) {
  const struct loaded *l = a->variant->loaded;
  options.n_questions = 1 + a->riders.n_shown;
  struct symbolic_question *question =
      ARENA_ARRAY(job->plan->loaded->arena, options.n_questions, struct symbolic_question);
  question[0] = (struct symbolic_question){.kind = SYMBOLIC_SAFETY, .omits_path = true};
  for (uint32_t i = 0; i < a->riders.n_shown; i++)
    question[1 + i] = (struct symbolic_question){
        .kind = a->riders.shown[i]->has_cycles ? SYMBOLIC_CLAIM : SYMBOLIC_INVARIANT,
        .claim = a->riders.shown[i],
        .omits_path = true};
  options.question = question;
  options.is_for_claims = true;
  options.fairness = a->search.fairness;
  options.is_audited = job->plan->config->checks.audits;
  struct symbolic *s = symbolic_open(l->ts, &options, l->budget);
  if (s == NULL)
    return false;
  struct symbolic_report *r = symbolic_report(s);
  while (r->end == SYMBOLIC_RUNNING && r->work < work)
    sets_work(&job->reporter, s, work - r->work, 0);
  if (r->end == SYMBOLIC_RUNNING || r->end == SYMBOLIC_NO_MEMORY)
    a->result.limit = r->end == SYMBOLIC_RUNNING ? SEARCH_ABANDONED : SEARCH_MEMORY;
  const bool is_proved = take_answers(job, a, r);
  symbolic_close(s);
  return is_proved;
}
