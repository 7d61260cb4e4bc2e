/* job_file.c - the section of a checkpoint that records the progress of the whole job.
 *
 * It holds the effort spent on each task, the snapshots of the symbolic engine, and the results
 * of the complete searches in the order in which they ended. A task that ended at a limit is
 * searched again, since the limits may have changed, and so is one that an earlier version may
 * have verified wrongly. A search is identified by its task, stage and number of partitions,
 * from which the plan derives its methods and engine.
 */
#include "driver/state.h"

#include "driver/attempt/continuation.h"

#include "base/clock.h"
#include "base/record.h"
#include "report/trail/claim_end.h"

#include <assert.h>
#include <string.h>

static const char other_model[] = "was written for another model";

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
    FIELD("pause", next_round, 40),
    FIELD("first_states", first_states, RECORD_ADDED),
    FIELD("riders", riders, RECORD_ADDED),
    FIELD("is_alone", is_alone, RECORD_ADDED),
    FIELD("is_shared", is_shared, RECORD_ADDED),
    FIELD("first_cost", first_cost, RECORD_ADDED),
    FIELD("credited", credited, RECORD_ADDED),
    FIELD("patience", patience, RECORD_ADDED),
    FIELD("slow_threads", slow_threads, RECORD_ADDED),
    FIELD("short_probes", short_probes, RECORD_ADDED),
    FIELD("is_unaudited", is_unaudited, RECORD_ADDED),
    FIELD("is_unreduced", is_unreduced, RECORD_ADDED),
    FIELD("is_on_disk", is_on_disk, RECORD_ADDED),
    FIELD("paths", paths, RECORD_ADDED),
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

struct saved { /* copies of the parts whose members are one record */
  struct job_settings settings;
  struct audit_summary audit;
  struct job_costs costs;
  struct sets_saved sets;
};

#define FIELD(...) RECORD_FIELD(struct saved, __VA_ARGS__, RECORD_ADDED)
static const struct record_field job_fields[] = {
    FIELD("distrusted", settings.distrusted),
    FIELD("needs_full_store", settings.needs_full_store),
    FIELD("skips_tree", settings.skips_tree),
    FIELD("ignores_growth", settings.ignores_growth),
    FIELD("audits", audit.audits),
    FIELD("partial", audit.partial),
    FIELD("sampled", audit.sampled),
    FIELD("walked", audit.walked),
    FIELD("cost", costs.cost),
    FIELD("missed", audit.missed),
    FIELD("disputes", audit.has_disagreement),
    FIELD("interpreted", audit.lacks_compiled),
    FIELD("state_cost", sets.state_cost),
    FIELD("sets.came_first", sets.came_first),
    FIELD("sets.is_in_file", sets.is_in_file),
    FIELD("sets.reductions", sets.reductions),
    FIELD("sets.layout_size", sets.layout_size),
    FIELD("sets.ignores_units", sets.ignores_units),
    FIELD("sets.needs_removals", sets.needs_removals),
    FIELD("sets.distrusts_abstraction", settings.distrusts_abstraction),
    RECORD_BLOB(struct saved, "sets.snapshot0", sets.snapshot[0]),
    RECORD_BLOB(struct saved, "sets.snapshot1", sets.snapshot[1]),
    RECORD_BLOB(struct saved, "sets.snapshot2", sets.snapshot[2]),
    RECORD_BLOB(struct saved, "sets.snapshot3", sets.snapshot[3]),
    RECORD_BLOB(struct saved, "sets.snapshot4", sets.snapshot[4]),
};
#undef FIELD

static void serialize_key(struct variant_key *key, struct sink *sink) {
  record_serialize(RECORD(key_fields, 12), key, sink);
}

bool job_file_omits_last(const struct job *job) {
  return job->checkpoint->write != NULL && job->plan->n_saved < job->plan->n_tasks;
}

static struct saved saved_of(const struct job *job, const struct job_sets *sets) {
  return (struct saved){job->settings, job->audit, job->costs, sets->saved};
}

static void serialize_effort(struct job *job, struct saved *saved, struct sink *sink) {
  struct job_settings *settings = &saved->settings;
  sink_section(sink, "job");
  sink_expect(sink, loaded_hash(job->plan->loaded), other_model);
  sink_expect(sink, job->plan->n_saved, other_model);
  record_serialize(RECORD(totals_fields, 40), &saved->costs.totals, sink);
  sink_pass(sink, &settings->is_unmerged, sizeof settings->is_unmerged);
  sink_pass(sink, &settings->is_unreduced, sizeof settings->is_unreduced);
  if (!sink_is_reading(sink) || job->checkpoint->writer.has_audit)
    record_serialize(RECORD(job_fields, 0), saved, sink);
  struct record record = *RECORD(effort_fields, 48);
  record.n -= sink_is_reading(sink) ? 0 : 2;
  for (uint32_t i = 0; i < job->plan->n_saved; i++) {
    const struct job_task *task = &job->tasks.at[i];
    struct job_effort effort = task->effort;
    effort.paths = task->is_done ? task->attempt->paths.n : 0;
    record_serialize(&record, &effort, sink);
    if (sink_is_reading(sink))
      tasks_restore(&job->tasks, i, &effort);
  }
}

struct effort_writing {
  struct job_sets *sets;
  struct sink *sink;
};

/* Snapshots are dropped under some options, and for lack of memory. A later job may have a use
 * for them, unless the engine has ended by itself. */
static void preserve_snapshots(struct job_sets *sets) {
  if (sets->saved.is_in_file && !session_has_snapshots(sets) && sets->state != SETS_ANSWERED &&
      sets->state != SETS_GIVEN_UP)
    checkpoint_preserve(sets->checkpoint, "the symbolic engine");
  sets->saved.is_in_file = session_has_snapshots(sets);
}

/* A file without a leader is of no use without the sets, so the previous one then remains. A
 * setting that was changed after the leader began would keep it from resuming. */
static void write_effort(void *writing) {
  const struct effort_writing *w = writing;
  struct job *job = w->sets->job;
  const struct attempt *leader = job->tasks.leader;
  if (leader == NULL && symbolic_report(w->sets->engine)->lacks_snapshot)
    sink_refuse(w->sink, "needs a copy of the sets, for which the memory budget has no room");
  else
    preserve_snapshots(w->sets);
  struct saved saved = saved_of(job, w->sets);
  saved.costs.totals.seconds += clock_now() - job->stop.began;
  saved.sets.came_first = job->plan->config->plan.is_symbolic;
  if (leader != NULL) {
    saved.settings.is_unmerged &= !(leader->variant->key.reductions & REDUCE_MERGE);
    saved.settings.distrusted &= ~attempt_assumptions(leader);
  }
  serialize_effort(job, &saved, w->sink);
}

/* The symbolic engine waits while its snapshots are written. */
static void put_effort(struct job_sets *sets, struct sink *sink) {
  if (sets->engine != NULL && sets->tasks->leader != NULL && stop_is_due(sets->stop))
    symbolic_interrupt(sets->engine);
  struct effort_writing writing = {sets, sink};
  if (sets->engine != NULL)
    symbolic_save(sets->engine, write_effort, &writing);
  else
    write_effort(&writing);
}

static void take_effort(struct job *job, struct job_sets *sets, struct sink *sink) {
  struct saved saved = saved_of(job, sets);
  for (uint32_t i = 0; i < SYMBOLIC_SNAPSHOTS; i++)
    saved.sets.snapshot[i].budget = job->plan->loaded->budget;
  serialize_effort(job, &saved, sink);
  job->settings = saved.settings;
  job->audit = saved.audit;
  job->costs = saved.costs;
  sets->saved = saved.sets;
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

/* The steps of the n paths follow each other. */
static void serialize_paths(struct ts_paths *p, uint64_t n, struct arena *arena,
                            struct sink *sink) {
  enum { MAX_STEPS = 1 << 28 };
  const bool reads = sink_is_reading(sink);
  uint64_t steps = 0;
  if (n == 0 || n > MAX_STEPS)
    return;
  if (reads)
    *p = (struct ts_paths){.at = ARENA_ARRAY(arena, n, struct ts_path), .n = (uint32_t)n};
  for (struct ts_path *path = p->at; path < p->at + n; steps += path++->n) {
    uint64_t more = path->n - 1;
    sink_pass_count(sink, &more, MAX_STEPS - steps);
    sink_pass(sink, &path->choice, sizeof path->choice);
    *path = (struct ts_path){(uint32_t)steps, (uint32_t)more + 1, path->choice};
  }
  if (reads)
    p->action = ARENA_ARRAY(arena, steps, uint32_t);
  sink_pass(sink, p->action, steps * sizeof *p->action);
}

static uint64_t group_of(const struct attempt *a) {
  return checkpoint_group(a->variant->loaded->ts->shape,
                          a->is_unreduced ? a->outcome.symmetry : a->system.symmetry);
}

/* Writes what identifies a search; take_search() reads it. */
static void put_search(const struct attempt *a, struct sink *sink) {
  sink_put_number(sink, attempt_task(a));
  sink_put_number(sink, a->stage);
  sink_put_number(sink, a->search.parallel.partitions);
}

/* A proof by abstraction is repeated instead. */
static bool is_saved(const struct job_task *task) {
  const struct attempt *a = task->attempt;
  return task->is_done && a->outcome.abstracted == NULL && a->result.store != NULL &&
         a->result.limit == SEARCH_NO_LIMIT && a->result.internal_error == NULL &&
         a->result.error.kind != SEARCH_UNBOUNDED &&
         (a->result.error.kind == SEARCH_NO_ERROR || attempt_has_trail(a) ||
          attempt_has_witness(a));
}

/* What follows in the file. */
enum entry { ENTRY_LEADER, ENTRY_RESULT, ENTRY_END };

/* Writes the effort, each complete search, and the leader if there is one. */
void job_file_put(void *context, struct sink *sink) {
  struct job_sets *sets = context;
  struct job *job = sets->job;
  assert(job->tasks.leader == NULL ||
         job->tasks.leader->task < job->plan->task + job->plan->n_saved);
  put_effort(sets, sink);
  for (uint32_t rank = 0; rank < job->tasks.n_done; rank++)
    for (uint32_t i = 0; i < job->plan->n_saved; i++) {
      /* The serializers take no const, but when writing they leave the attempt as it was. */
      struct attempt *a = (struct attempt *)(uintptr_t)job->tasks.at[i].attempt;
      if (!is_saved(&job->tasks.at[i]) || job->tasks.at[i].rank != rank)
        continue;
      sink_put_number(sink, ENTRY_RESULT);
      put_search(a, sink);
      serialize_key(&a->variant->key, sink);
      sink_put_number(sink, group_of(a));
      serialize_result(a, sink);
      serialize_paths(&a->paths, a->paths.n, NULL, sink);
    }
  sink_put_number(sink, job->tasks.leader != NULL ? ENTRY_LEADER : ENTRY_END);
  if (job->tasks.leader != NULL)
    put_search(job->tasks.leader, sink);
}

static struct job_request take_search(const struct job *job, struct sink *sink) {
  struct job_request request = {.role = ATTEMPT_RESTORED};
  request.task = (uint32_t)sink_take_count(sink, job->plan->n_saved - 1);
  request.stage = (enum plan_stage)sink_take_count(sink, PLAN_PROBE);
  if (job->checkpoint->writer.has_partitions)
    request.partitions = (uint32_t)sink_take_count(sink, SEARCH_MAX_PARTITIONS);
  return request;
}

static struct attempt *begin_restored(struct job *job, const struct job_request *request,
                                      const struct variant_key *key) {
  job->variants.ignores_deadline = true;
  struct attempt *a = job_begin(job, request, key);
  job->variants.ignores_deadline = false;
  return a;
}

/* Only the result shows that the symbolic engine has made it, with the claim itself and no
 * partial order reduction. Moves it to an attempt like that; NULL on failure. */
static struct attempt *move_to_sets(struct job *job, struct job_request request,
                                    struct attempt *a) {
  request.is_symbolic = true;
  tasks_deactivate(&job->tasks, a);
  struct attempt *b = begin_restored(job, &request, &a->variant->key);
  if (b != NULL) {
    b->result = a->result;
    b->has_result = true;
    b->outcome.digits = a->outcome.digits;
    a->has_result = false;
  }
  tasks_drop(&job->tasks, a);
  return b;
}

/* False if the version that wrote the result could have got it wrong, or if its trail leads
 * through other representatives, or for an unaudited proof with a group that is no longer
 * found. */
static bool is_trusted(struct checkpoint *checkpoint, const struct attempt *a, uint64_t group) {
  const struct search_result *r = &a->result;
  const struct ir_model *model = a->variant->loaded->model;
  const bool is_proof = r->error.kind == SEARCH_NO_ERROR;
  if ((is_proof || (model != NULL && model->may_stall)) &&
      checkpoint_distrusts(checkpoint, a->variant->loaded, a->system.ts->shape,
                           r->stats.por.is_used))
    return false;
  return !checkpoint->writer.has_groups || group == group_of(a) ||
         (is_proof && checkpoint->writer.has_audit);
}

/* A trail must lead to its error; that of a claim may have been trimmed. A proof is audited
 * now, unless that was done before. */
static bool is_confirmed(struct job *job, struct attempt *a, bool has_audits) {
  struct search_result *r = &a->result;
  struct search_error error = r->error;
  if (error.kind != SEARCH_NO_ERROR) {
    r->is_replayed =
        error.kind == SEARCH_CLAIM && claim_end_blame(a->system.base, &error, false, r->budget);
    return r->is_replayed || (continuation_adopt(a, r, false) && r->is_replayed);
  }
  if (!has_audits || tasks_of(&job->tasks, a)->effort.is_unaudited)
    return job_vouch(job, a);
  a->outcome.evidence = GATE_AUDITED;
  return !settings_distrust(&job->settings, a);
}

/* Restores one complete search as the answer to its task, or leaves that to a new search. */
static bool take_result(struct job *job, struct sink *sink, bool has_audits) {
  const struct job_request request = take_search(job, sink);
  const struct job_effort *effort = &job->tasks.at[request.task].effort;
  struct variant_key key = {0};
  struct ts_paths paths = {0};
  serialize_key(&key, sink);
  struct attempt *a = sink_is_ok(sink) ? begin_restored(job, &request, &key) : NULL;
  if (a == NULL)
    return false;
  a->has_result = true;
  const uint64_t group = job->checkpoint->writer.has_groups ? sink_take_number(sink) : 0;
  if (!serialize_result(a, sink))
    return false;
  serialize_paths(&paths, effort->paths, job->plan->loaded->arena, sink);
  if (!sink_is_ok(sink) ||
      (a->result.stats.sets.is_used && (a = move_to_sets(job, request, a)) == NULL))
    return false;
  if (is_trusted(job->checkpoint, a, group) && attempt_follow_paths(a, paths) &&
      is_confirmed(job, a, has_audits)) {
    job_keep(job, a, true);
  } else {
    tasks_drop(&job->tasks, a);
    TASKS_SET(&job->tasks, request.task, next_round, 0);
  }
  return true;
}

/* The oldest files lack the section, and hold the main search of task 0. */
bool job_file_take(struct job *job, struct job_sets *sets, uint32_t *task,
                   enum plan_stage *stage) {
  struct sink *sink = job->checkpoint->sink;
  struct job_request request = {.stage = PLAN_MAIN};
  bool fine = true;
  if (job->checkpoint->writer.has_job) {
    take_effort(job, sets, sink);
    if (job->settings.distrusted != 0)
      job_note_failure(job, "a fact failed before the checkpoint was written",
                       ts_reductions_text(job->settings.distrusted, " and ").at);
    const bool has_audits = job->audit.audits > 0;
    uint64_t entry = ENTRY_RESULT;
    while (fine && (entry = sink_take_count(sink, ENTRY_END)) == ENTRY_RESULT)
      fine = take_result(job, sink, has_audits);
    if (entry == ENTRY_END)
      request.task = TS_NONE;
    else if (fine)
      request = take_search(job, sink);
  }
  *task = request.task;
  *stage = request.stage;
  job->checkpoint->partitions = request.partitions;
  if (!sink_is_ok(sink))
    return job_refuse(job, sink_why(sink));
  return fine;
}
