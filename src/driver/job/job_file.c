/* job_file.c - the job's section of a checkpoint. See job_file.h.
 *
 * It holds the effort spent on each task, and the results of the complete searches in the order
 * in which they ended. A task that ended at a limit is searched again, since the limits may
 * have changed, and so is one that an earlier version may have verified wrongly. A search is
 * identified by its task, stage and number of partitions, from which the plan derives its
 * methods and engine.
 */
#include "driver/job/job_file.h"

#include "base/clock.h"
#include "base/record.h"
#include "report/trail/claim_end.h"

#include <string.h>

static const char other_model[] = "was written for another model";

/* The last numbers of FIELD() and RECORD() describe older files, which hold raw structs. */
#define FIELD(...) RECORD_FIELD(struct outcome_totals, __VA_ARGS__)
static const struct record_field totals_fields[] = {
    FIELD("searches", searches, 0), FIELD("states", states, 8),
    FIELD("events", events, 16),    FIELD("search_seconds", search_seconds, 24),
    FIELD("seconds", seconds, 32),
};
#undef FIELD

#define FIELD(...) RECORD_FIELD(struct job_effort, __VA_ARGS__)
static const struct record_field effort_fields[] = {
    FIELD("first", first, 0),
    FIELD("probes", probes, 16),
    FIELD("has_cycle", has_cycle, 32),
    FIELD("pause", pause, 40),
    FIELD("first_states", first_states, RECORD_ADDED),
    FIELD("riders", riders, RECORD_ADDED),
    FIELD("is_alone", is_alone, RECORD_ADDED),
    FIELD("is_shared", is_shared, RECORD_ADDED),
    FIELD("first_cost", first_cost, RECORD_ADDED),
    FIELD("credited", credited, RECORD_ADDED),
    FIELD("patience", patience, RECORD_ADDED),
    FIELD("slow_threads", slow_threads, RECORD_ADDED),
    FIELD("short_probes", short_probes, RECORD_ADDED),
#define ACCOUNT(constant, name)                                                                \
  FIELD("earned." name, earned[JOB_##constant], RECORD_ADDED),                                 \
      FIELD("spent." name, spent[JOB_##constant], RECORD_ADDED),
#include "driver/job/accounts.def"
#undef ACCOUNT
    /* These two are only read, from files that do not name their accounts. */
    {"earned", offsetof(struct job_effort, earned), 16 * sizeof(uint64_t), RECORD_ADDED},
    {"spent", offsetof(struct job_effort, spent), 16 * sizeof(uint64_t), RECORD_ADDED},
};
#undef FIELD

#define FIELD(...) RECORD_FIELD(struct variant_key, __VA_ARGS__)
static const struct record_field key_fields[] = {
    FIELD("reductions", reductions, 0),
    FIELD("control", control, 4),
    FIELD("places", layout_size, 8),
};
#undef FIELD

#define FIELD(...) RECORD_FIELD(struct job, __VA_ARGS__, RECORD_ADDED)
static const struct record_field job_fields[] = {
    FIELD("distrusted", distrusted),
    FIELD("audits", audit.audits),
    FIELD("partial", audit.partial),
    FIELD("sampled", audit.sampled),
    FIELD("walked", audit.walked),
    FIELD("cost", cost),
    FIELD("missed", audit.missed),
    FIELD("disputes", audit.has_disagreement),
    FIELD("interpreted", audit.lacks_compiled),
};
#undef FIELD

static void serialize_key(struct variant_key *key, struct sink *sink) {
  record_serialize(RECORD(key_fields, 12), key, sink);
}

static uint32_t count_saved(const struct plan *plan) {
  return plan->n_tasks - plan->task[plan->n_tasks - 1].is_unsaved;
}

bool job_file_omits_last(const struct job *job) {
  return job->checkpoint->write != NULL && count_saved(job->plan) < job->plan->n_tasks;
}

const char *job_file_begin(struct job *job, struct attempt *a) {
  if (a->role != ATTEMPT_NESTED && !a->task->is_unsaved)
    return checkpoint_begin(job->checkpoint, a->variant->loaded, a->system.ts->shape,
                            &a->search);
  a->search.checkpoint = (struct search_checkpoint_options){0};
  return NULL;
}

static void serialize_effort(struct job *job, struct sink *sink) {
  sink_section(sink, "job");
  sink_expect(sink, loaded_hash(job->plan->loaded), other_model);
  sink_expect(sink, count_saved(job->plan), other_model);
  record_serialize(RECORD(totals_fields, 40), &job->totals, sink);
  sink_pass(sink, &job->is_unmerged, sizeof job->is_unmerged);
  sink_pass(sink, &job->is_unreduced, sizeof job->is_unreduced);
  if (!sink_is_reading(sink) || job->checkpoint->has_audit)
    record_serialize(RECORD(job_fields, 0), job, sink);
  struct record effort = *RECORD(effort_fields, 48);
  effort.n -= sink_is_reading(sink) ? 0 : 2;
  for (uint32_t i = 0; i < count_saved(job->plan); i++)
    record_serialize(&effort, &job->task[i].effort, sink);
}

static void serialize_digits(struct attempt *a, struct sink *sink) {
  enum { MAX_DIGITS = 1 << 20 }; /* more than 65,535 levels of 65,535 values need */
  uint64_t n = a->outcome.digits == NULL ? 0 : strlen(a->outcome.digits);
  sink_pass_count(sink, &n, MAX_DIGITS);
  if (sink_is_reading(sink) && n > 0)
    a->outcome.digits = arena_alloc(a->plan->loaded->arena, n + 1);
  if (n > 0)
    sink_pass(sink, (char *)(uintptr_t)a->outcome.digits, n);
}

/* The result of a search, after the largest token counts, which only a Petri net uses. */
static bool serialize_result(struct attempt *a, struct sink *sink) {
  sink_pass_number(sink, &a->observers.survey.max.in_marking);
  sink_pass_number(sink, &a->observers.survey.max.in_place);
  if (a->search.parallel.partitions > 0)
    search_parallel_serialize(&a->result.parallel, sink);
  if (a->is_unreduced) /* the trail is saved as it was found, and translated again later */
    replay_swap(&a->replay, &a->result);
  const bool fine = search_result_serialize(&a->result, a->system.ts->shape, sink);
  if (a->is_unreduced)
    replay_swap(&a->replay, &a->result);
  if (fine && a->result.stats.sets.is_used)
    serialize_digits(a, sink);
  return fine;
}

static uint64_t group_of(const struct attempt *a) {
  return checkpoint_group(a->variant->loaded->ts->shape,
                          a->is_unreduced ? a->outcome.symmetry : a->system.symmetry);
}

/* Writes what identifies a search; take_search() reads it. */
static void put_search(const struct job *job, const struct attempt *a, struct sink *sink) {
  sink_put_number(sink, (uint64_t)(a->task - job->plan->task));
  sink_put_number(sink, a->stage);
  sink_put_number(sink, a->search.parallel.partitions);
}

/* Writes the effort, each complete search preceded by 1, then 0 and the leader. */
void job_file_put(void *context, struct sink *sink) {
  struct job *job = context;
  const double before = job->totals.seconds;
  /* may have been set after the saved search began */
  const bool is_unmerged = job->is_unmerged;
  const uint32_t distrusted = job->distrusted;
  job->totals.seconds += clock_now() - job->began;
  job->is_unmerged &= !(job->leader->variant->key.reductions & REDUCE_MERGE);
  job->distrusted &= ~job_assumptions(job->leader);
  serialize_effort(job, sink);
  job->totals.seconds = before;
  job->distrusted = distrusted;
  job->is_unmerged = is_unmerged;
  for (uint32_t rank = 0; rank < job->n_done; rank++)
    for (uint32_t i = 0; i < count_saved(job->plan); i++) {
      struct attempt *a = job->task[i].attempt;
      if (!job->task[i].is_done || job->task[i].rank != rank || a->result.store == NULL ||
          a->result.limit != SEARCH_NO_LIMIT || a->result.internal_error != NULL ||
          a->result.error.kind == SEARCH_UNBOUNDED ||
          (a->result.error.kind != SEARCH_NO_ERROR && !attempt_has_trail(a) &&
           !attempt_has_witness(a)))
        continue;
      sink_put_number(sink, true);
      put_search(job, a, sink);
      serialize_key(&a->variant->key, sink);
      sink_put_number(sink, group_of(a));
      serialize_result(a, sink);
    }
  sink_put_number(sink, false);
  put_search(job, job->leader, sink);
}

static struct job_request take_search(const struct job *job, struct sink *sink) {
  struct job_request request = {.role = ATTEMPT_RESTORED};
  request.task = (uint32_t)sink_take_count(sink, count_saved(job->plan) - 1);
  request.stage = (enum plan_stage)sink_take_count(sink, PLAN_PROBE);
  if (job->checkpoint->has_partitions)
    request.partitions = (uint32_t)sink_take_count(sink, SEARCH_MAX_PARTITIONS);
  return request;
}

/* False if a saved trail does not lead to its error. That of a reduced model is tested when it
 * is translated. */
static bool replays(struct attempt *a) {
  struct search_error error = a->result.error;
  return error.kind == SEARCH_NO_ERROR || replay_is_needed(&a->replay) ||
         (error.kind == SEARCH_CLAIM &&
          claim_end_blame(a->system.base, &error, false, a->result.budget)) ||
         search_adopt_trail(a->system.base, &(struct search_options){0}, &a->result);
}

/* Restores one complete search as the answer to its task. It is dropped instead if it found no
 * error and the version that wrote it could miss one, or if its trail leads through other
 * representatives. An unaudited proof with a group that is no longer found is dropped too. */
static bool take_result(struct job *job, struct sink *sink) {
  const struct job_request request = take_search(job, sink);
  struct variant_key key = {0};
  serialize_key(&key, sink);
  job->variants.ignores_deadline = true;
  struct attempt *a = sink_is_ok(sink) ? job_begin(job, &request, &key) : NULL;
  job->variants.ignores_deadline = false;
  if (a == NULL)
    return false;
  a->has_result = true;
  const bool has_other_group =
      job->checkpoint->has_groups && sink_take_number(sink) != group_of(a);
  if (!serialize_result(a, sink))
    return false;
  bool is_dropped = has_other_group &&
                    (a->result.error.kind != SEARCH_NO_ERROR || !job->checkpoint->has_audit);
  const struct ir_model *model = a->variant->loaded->model;
  const bool has_other_events = model != NULL && model->may_stall;
  if ((a->result.error.kind == SEARCH_NO_ERROR || has_other_events) &&
      checkpoint_distrusts(job->checkpoint, a->variant->loaded, a->system.ts->shape,
                           a->result.stats.por.is_used))
    is_dropped = true;
  if (is_dropped || !replays(a)) {
    job_drop(job, a);
    job->task[request.task].effort.pause = 0;
  } else {
    a->outcome.evidence = GATE_AUDITED; /* before it was saved */
    job_keep(job, a, true);
  }
  return true;
}

/* The oldest files lack the section, and hold the main search of task 0. */
bool job_file_take(struct job *job, uint32_t *task, enum plan_stage *stage) {
  struct sink *sink = job->checkpoint->sink;
  struct job_request request = {.stage = PLAN_MAIN};
  bool fine = true;
  if (job->checkpoint->has_job) {
    serialize_effort(job, sink);
    if (job->distrusted != 0)
      job_note_failure(job, "a fact failed before the checkpoint was written",
                       ts_reductions_text(job->distrusted, " and ").at);
    while (fine && sink_take_count(sink, true) != 0)
      fine = take_result(job, sink);
    if (fine)
      request = take_search(job, sink);
  }
  *task = request.task;
  *stage = request.stage;
  job->checkpoint->partitions = request.partitions;
  if (!sink_is_ok(sink))
    return job_refuse(job, sink_why(sink));
  return fine;
}
