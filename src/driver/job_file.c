/* job_file.c - the part of a checkpoint that says how far the whole job has come.
 *
 * It holds the effort spent on each task, and the results of the complete searches in the order
 * in which they ended. A task that ended at a limit is searched again, since the limits may
 * have changed. A search is named by its task, its stage and its number of partitions, from
 * which the plan derives its methods, the engine included.
 */
#include "driver/job_file.h"

#include "base/clock.h"

static const char other_model[] = "was written for another model";

static void pass_effort(struct job *job, struct sink *sink) {
  sink_section(sink, "job");
  sink_same(sink, loaded_hash(job->plan->loaded), other_model);
  sink_same(sink, job->plan->n_tasks, other_model);
  sink_pass(sink, &job->totals, sizeof job->totals);
  sink_pass(sink, &job->is_unmerged, sizeof job->is_unmerged);
  sink_pass(sink, &job->is_unreduced, sizeof job->is_unreduced);
  for (uint32_t i = 0; i < job->plan->n_tasks; i++)
    sink_pass(sink, &job->task[i].effort, sizeof job->task[i].effort);
}

static bool pass_result(struct attempt *a, struct sink *sink) {
  sink_pass_number(sink, &a->net.most.in_marking);
  sink_pass_number(sink, &a->net.most.in_place);
  if (a->search.parallel.partitions > 0)
    sink_pass(sink, &a->result.parallel, sizeof a->result.parallel);
  return search_result_pass(&a->result, a->system.ts->shape, sink);
}

static void put_search(const struct job *job, const struct attempt *a, struct sink *sink) {
  sink_put_number(sink, (uint64_t)(a->task - job->plan->task));
  sink_put_number(sink, a->stage);
  sink_put_number(sink, a->search.parallel.partitions);
}

void job_file_put(void *context, struct sink *sink) {
  struct job *job = context;
  const double before = job->totals.seconds;
  const bool is_unmerged = job->is_unmerged; /* perhaps only since the saved search began */
  job->totals.seconds += clock_now() - job->began;
  job->is_unmerged &= !(job->outer->variant->key.reductions & IR_MERGE);
  pass_effort(job, sink);
  job->totals.seconds = before;
  job->is_unmerged = is_unmerged;
  for (uint32_t rank = 0; rank < job->n_done; rank++)
    for (uint32_t i = 0; i < job->plan->n_tasks; i++) {
      struct attempt *a = job->task[i].attempt;
      if (!job->task[i].is_done || job->task[i].rank != rank || a->result.store == NULL ||
          a->result.limit != SEARCH_NO_LIMIT || a->result.internal_error != NULL ||
          a->result.error.kind == SEARCH_UNBOUNDED ||
          (a->result.error.kind != SEARCH_NO_ERROR && !attempt_has_trail(a)))
        continue;
      sink_put_number(sink, true);
      put_search(job, a, sink);
      sink_put(sink, &a->variant->key, sizeof a->variant->key);
      pass_result(a, sink);
    }
  sink_put_number(sink, false);
  put_search(job, job->outer, sink);
}

static struct job_request take_search(const struct job *job, struct sink *sink) {
  struct job_request request = {0};
  request.task = (uint32_t)sink_take_count(sink, job->plan->n_tasks - 1);
  request.stage = (enum plan_stage)sink_take_count(sink, PLAN_PROBE);
  if (job->checkpoint->has_partitions)
    request.partitions = (uint32_t)sink_take_count(sink, SEARCH_MOST_PARTITIONS);
  return request;
}

static bool take_result(struct job *job, struct sink *sink) {
  const struct job_request request = take_search(job, sink);
  struct variant_key key;
  sink_take(sink, &key, sizeof key);
  job->variants.has_answer = true;
  struct attempt *a = sink_is_fine(sink) ? job_begin(job, &request, &key) : NULL;
  job->variants.has_answer = false;
  if (a == NULL)
    return false;
  job->outer = a;
  a->is_searched = true;
  if (!pass_result(a, sink))
    return false;
  job_keep(job, a, true);
  return true;
}

bool job_file_take(struct job *job, uint32_t *task, enum plan_stage *stage) {
  struct sink *sink = job->checkpoint->sink;
  struct job_request request = {.stage = PLAN_MAIN};
  bool fine = true;
  if (job->checkpoint->has_job) {
    pass_effort(job, sink);
    while (fine && sink_take_count(sink, true) != 0)
      fine = take_result(job, sink);
    if (fine)
      request = take_search(job, sink);
  }
  *task = request.task;
  *stage = request.stage;
  job->checkpoint->partitions = request.partitions;
  if (!sink_is_fine(sink))
    return job_refuse(job, sink_why(sink));
  return fine;
}
