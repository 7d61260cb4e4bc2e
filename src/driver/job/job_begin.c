/* job_begin.c - opens an attempt: chooses the variant of the model and the methods for a task's
 * first search, main search or probe. See job.h and state.h. */
#include "driver/job/state.h"

#include "base/clean.h"
#include "base/clock.h"
#include "base/exit_status.h"
#include "base/switches.h"
#include "base/system/system.h"
#include "report/format/number.h"
#include "search/rules_traits.h"
#include "ts/memory.h"
#include "ts/product/product.h"

#include "driver/output/outputs.h"
#include "driver/refine/refinement.h"

#include <assert.h>

/* True if the search must check exactly the task's claim and fairness, and not admit more runs
 * for the sake of reductions (stages.h). */
static bool is_exact(const struct job_task *task, enum plan_stage stage) {
  return stage == PLAN_PROBE || task->effort.has_cycle;
}

/* The partial order reduction of the task's first search, or NULL. */
static const struct reduction_kind *first_reduction(const struct job_tasks *tasks,
                                                    uint32_t task) {
  return tasks->plan->mode.starts_with_por && tasks_reduces(tasks, task)
             ? tasks->at[task].reductions.exact_kind
             : NULL;
}

/* Tasks with the same reductions of the model share a variant, even if only some need the facts
 * for partial order reduction. */
struct variant_key job_variant_key(const struct job *job, uint32_t task,
                                   enum plan_stage stage) {
  struct variant_key key = job->variants.first.key;
  const unsigned of_model = job->tasks.at[task].reductions.of_model;
  const struct net_query *query = job->plan->task[task].query;
  key.layout_size = job->settings.layout_size;
  key.slice = query == NULL ? 0 : 1 + (uint32_t)(query - job->plan->queries.query);
  if (stage != PLAN_FIRST && tasks_reduces(&job->tasks, task)) {
    const struct job_task *own = &job->tasks.at[task];
    key.reductions |= is_exact(own, stage) ? own->reductions.exact_of_model : of_model;
    for (uint32_t i = 0; i < job->plan->n_tasks; i++)
      key.control |= job->tasks.at[i].reductions.of_model == of_model &&
                     job->tasks.at[i].reductions.kind != NULL;
  }
  key.control |= first_reduction(&job->tasks, task) != NULL;
  if (job->settings.is_unmerged)
    key.reductions &= ~(uint32_t)REDUCE_MERGE;
  key.reductions &= ~job->settings.distrusted;
  if (plan_is_refinement(job->plan, &job->plan->task[task])) {
    key.reductions &= ~stages_unfit_for_refinement(job->plan);
    key.control &= !(stages_unfit_for_refinement(job->plan) & REDUCE_POR);
    key.observed = variants_observed_with(key.reductions);
  }
  return key;
}

/* The line shows the leader and the turns of other tasks, but no probes. */
static bool show_progress(void *context, const struct search_stats *stats) {
  struct job *job = context;
  const struct attempt *a = job->tasks.active;
  if (a != NULL && a->role == ATTEMPT_LEADING)
    job->costs.latest = *stats;
  if (a != NULL && a->role == ATTEMPT_ASIDE)
    progress_search(&job->reporter.line, a->title, stats, &(struct search_limit_options){0});
  if (a != NULL && (a->role == ATTEMPT_LEADING || a->stage == PLAN_MAIN)) {
    const struct claim *claim = plan_claim(job->plan, a->task);
    progress_search(&job->reporter.line,
                    claim == NULL ? OUTCOME_SAFETY_TITLE : claim->description, stats,
                    &a->search.limit);
  }
  reporter_update_now(&job->reporter); /* a search calls this seldom enough */
  return !job->stop.client_stops && !clock_stop_requested();
}

static void announce_error(void *context, const struct ts_shape *shape, uint32_t n_events) {
  struct job *job = context;
  const struct options *o = job->plan->o;
  if (!job->plan->config->output.shows_progress || job->plan->queries.n > 0 ||
      job->tasks.active->is_announced || job->plan->tests_guesses ||
      job->plan->config->model.merges_values)
    return;
  job->tasks.active->is_announced = true;
  progress_end(&job->reporter.line);
  const struct claim *claim = shape->product_of;
  if (claim != NULL && claim->question != NULL)
    fprintf(o->messages, "note: %s is reachable; shortening a run of %s steps\n",
            claim->question, number_grouped(n_events).at);
  else
    fprintf(o->messages, "note: %s is violated; shortening a counterexample of %s steps\n",
            claim == NULL ? "a property" : claim->description, number_grouped(n_events).at);
  fflush(o->messages);
}

/* A callback of the search: stops the C compiler for every variant. */
static void stop_compiler(void *job) {
  for (struct variant *v = &((struct job *)job)->variants.first; v != NULL; v = v->next)
    if (v->loaded->native != NULL)
      native_retire(v->loaded->native);
}

/* Sets the reductions of a later stage of the automatic plan. A search that drops fairness or
 * uses a stutter closure is repeated without that if it finds an error (restart.c). */
static void choose_reductions(const struct job_task *task, struct attempt *a) {
  const struct stages_reductions *r = &task->reductions;
  struct search_options *search = &a->search;
  const bool exact = is_exact(task, a->stage);
  search->reduce.automatic = true;
  search->reduce.kind = exact ? r->exact_kind : r->kind;
  if (a->variant->loaded->ts->shape->control == NULL)
    search->reduce.kind = NULL;
  a->uses_closure = r->uses_closure && !exact;
  a->drops_fairness = r->drops_fairness && !exact && search->reduce.kind != NULL;
  search->fairness = a->drops_fairness ? SEARCH_UNFAIR : search->fairness;
  search->shortens = search->reduce.kind != NULL;
  a->outcome.reduce = "auto";
}

/* Files in a folder that is itself in memory would count against the budget, so the search
 * keeps their contents instead. The arcs of a search for cycles take ten times the space of its
 * states, or more, so the default limit is not tied to the memory. */
static struct disk disk_of(const struct plan *plan, const struct search_options *search) {
  enum { DISK_BUDGETS = 10 }; /* the default of --disk, in memory budgets */
  const struct config_limits *limits = &plan->config->limits;
  const char *folder =
      limits->disk_folder != NULL ? limits->disk_folder : disk_default_folder();
  const uint64_t memory =
      plan->cluster != NULL ? plan->cluster->memory : budget_limit(plan->loaded->budget);
  if (limits->forbids_disk)
    return (struct disk){0};
  if (system_is_in_memory(folder))
    return (struct disk){.is_in_memory = true};
  return (struct disk){.folder = folder,
                       .limit = limits->disk,
                       .cap = search->engine != NULL ? 0 : DISK_BUDGETS * memory};
}

static void note_sorted(void *context, const struct search_options *search, uint64_t states) {
  struct job *job = context;
  const struct options *o = job->plan->o;
  struct disk disk = search->disk;
  const bool has_files = disk_probe(&disk);
  job->costs.has_freed_memory = has_files;
  if (job->plan->config->output.is_quiet)
    return;
  progress_end(&job->reporter.line);
  fprintf(o->messages,
          "note: memory is full after %s states; the search goes on with the store sorted",
          number_grouped(states).at);
  if (has_files)
    fprintf(o->messages, ", and files in %s", clean_name(disk.folder).at);
  fputc('\n', o->messages);
  fflush(o->messages);
}

/* True for a search for cycles that cannot use the disk, if the options leave Cairn the choice
 * of one that can. A variable that keeps growing is no obstacle, since breadth-first search may
 * find a cycle that lies beside the endless path. */
static bool has_disk_fallback(const struct plan *plan, const struct search_options *search) {
  const struct config_methods *named = &plan->config->methods;
  struct search_options other = *search;
  if (other.engine == NULL || !(other.engine->needs & ENGINE_CYCLES) || rules_may_defer(&other))
    return false;
  other.parallel.partitions = 0;
  stages_put_cycles_on_disk(&other);
  return (named->cycles == NULL || other.engine == search->engine) &&
         (!named->names_order || other.order.kind == search->order.kind) &&
         other.store.migrates && other.store.may_sort && rules_may_sort(&other) &&
         other.disk.folder != NULL && !SYSTEM_IS_BROWSER && plan_allows_restart(plan);
}

void job_connect(struct job *job, struct attempt *a) {
  struct search_options *search = &a->search;
  search->progress = show_progress;
  search->found = announce_error;
  search->stop_compiler = stop_compiler;
  search->context = job;
  if (a->role == ATTEMPT_NESTED)
    return;
  search->disk = disk_of(job->plan, search);
  search->store.may_sort =
      a->stage == PLAN_MAIN && !a->only_proves && job->plan->config->methods.may_sort;
  a->has_disk_fallback = has_disk_fallback(job->plan, search);
  search->sorted = note_sorted;
}

/* The scheduler reads the profile of the probe that may follow a clock, so no other thread may
 * add to that. */
static struct profile *profile_of(const struct plan *plan, const struct job_request *request,
                                  struct attempt *a) {
  const bool has_own = plan->threads.n > 1 && a->role == ATTEMPT_NESTED &&
                       a->stage == PLAN_PROBE && request->siblings == SEARCH_AS_FIRED;
  struct profile **profile = has_own ? &a->descent.profile : &a->variant->profile;
  if (*profile == NULL && plan->config->output.samples_profile)
    *profile = profile_open(a->variant->loaded->ts->shape, plan->loaded->budget,
                            plan->config->output.has_profile);
  return *profile;
}

uint64_t job_patience(const struct job *job, const struct job_request *request) {
  const struct job_task *task = &job->tasks.at[request->task];
  const bool may_give_up = request->partitions > 0 && job->plan->threads.is_automatic &&
                           request->role == ATTEMPT_LEADING && !task->effort.needs_all_ranks;
  return may_give_up ? task->effort.patience : 0;
}

/* Lets the search of a formula's first copy run all copies, for the sake of symmetry.
 * After an error, each is searched by itself (restart.c). */
static void choose_joint(const struct job_task *task, const struct job_request *request,
                         struct attempt *a) {
  const struct system system = {.renames_goals = attempt_renames_goals(a)};
  if (a->stage == PLAN_PROBE || request->is_symbolic || task->effort.is_alone ||
      a->plan->config->limits.keeps_going)
    return;
  a->joint = system_joint_claim(system, a->variant->loaded, a->task->claim);
  if (a->joint == NULL)
    return;
  a->uses_closure = a->drops_fairness = false;
  a->search.fairness = a->plan->search.fairness;
  a->search.reduce.kind = NULL;
  a->search.as_found = true;
}

/* Sets how much of the shortening is left to job_postponed.c. A checkpoint holds a result as it
 * is, and the memory of C code belongs to one search. */
static void choose_shortening(const struct job *job, struct attempt *a) {
  enum { SLICED_TRAIL = 300 }; /* events; up to this, the symbolic engine comes first */
  const struct plan *plan = job->plan;
  const struct config_limits *limits = &plan->config->limits;
  /* A cycle that will be searched for again is not worth shortening. */
  a->search.as_found |=
      a->drops_fairness || a->uses_closure || a->only_proves || plan->mode.skips_shortening;
  if (a->search.as_found || !loaded_is_compiled(plan->loaded) ||
      plan->loaded->ts->memory != NULL || !plan_allows_nesting(plan) ||
      job->checkpoint->write != NULL || limits->keeps_going || limits->fails_fast ||
      a->role == ATTEMPT_FOLLOWING || tasks_of(&job->tasks, a)->is_done ||
      !outputs_may_replace_trail(plan))
    return;
  if (tasks_is_another_open(&job->tasks, attempt_task(a)))
    a->search.as_found = a->postponed.is_wanted = true;
  else if (stages_may_use_sets(plan))
    a->search.short_enough = SLICED_TRAIL;
}

/* Sets the search options for the attempt's stage. */
static void choose_methods(struct job *job, const struct job_request *request,
                           struct attempt *a) {
  struct plan *plan = job->plan;
  const struct job_task *task = &job->tasks.at[request->task];
  struct search_options *search = &a->search;
  const struct search_options methods = plan_methods(plan, a->task, request->partitions);
  *search = methods;
  if (task->effort.is_on_disk && a->stage == PLAN_MAIN && !request->is_symbolic)
    stages_put_cycles_on_disk(search);
  if (job->settings.needs_full_store)
    search->store.kind = store_by_name("full");
  search->store.skips_tree = job->settings.skips_tree;
  search->store.ignores_growth = job->settings.ignores_growth;
  search->store.migrate_after = plan->config->methods.move_after;
  search->seed = plan->config->methods.seed;
  search->store.scale = switches()->scale;
  search->profile = profile_of(plan, request, a);
  if (!loaded_runs_c(a->variant->loaded) && a->variant->loaded->ts->stateful == NULL)
    search->profiled = a->variant->loaded->ts;
  search->ignores_assertions = plan->mode.ignores_assertions;
  if (a->stage != PLAN_PROBE)
    search->limit.deep = plan->mode.deep;
  search->limit.deep.continues = ts_memory_is_unique(plan->loaded->ts->memory);
  if (rules_is_path(search->order.kind))
    search->order.siblings = plan->mode.siblings;
  job_connect(job, a);
  search->earlier_cost = job->costs.cost;
  search->parallel.control = job->threads;
  search->parallel.patience = job_patience(job, request);
  if (search->parallel.ranks != NULL && a->variant->loaded->ts->memory != NULL)
    a->variant->loaded->ts->memory->seeks_addresses = true;
  if (request->partitions > 0)
    search->parallel.lent_bytes = tasks_suspended_bytes(&job->tasks);
  if (a->stage != PLAN_FIRST && tasks_reduces(&job->tasks, request->task))
    choose_reductions(task, a);
  else if (first_reduction(&job->tasks, request->task) != NULL &&
           a->variant->loaded->ts->shape->control != NULL)
    search->reduce.kind = first_reduction(&job->tasks, request->task);
  else if (search->reduce.kind != NULL && stages_may_use_closure(plan, a->task))
    a->uses_closure =
        !is_exact(task, a->stage) &&
        (search->reduce.automatic || claim_counts_only_errors(plan_claim(plan, a->task)));
  if ((job->settings.distrusted & REDUCE_POR) || request->is_symbolic ||
      (a->variant->key.observed && (stages_unfit_for_refinement(plan) & REDUCE_POR)))
    search->reduce.kind = search->reduce.secondary = NULL;
  if (a->variant->key.observed == LOADED_REDUCED && !job->settings.covers_none)
    search->reduce.covering = refinement_covering(a->variant->loaded);
  if (request->is_symbolic) {
    a->uses_closure = a->drops_fairness = false;
    search->fairness = methods.fairness;
  }
  choose_joint(task, request, a);
  choose_shortening(job, a);
  if (a->stage == PLAN_PROBE)
    stages_make_probe(search, request->siblings, request->seed);
  search->store.encodes &= !request->is_short;
  search->reduce.is_audited = job_audits(job, a);
}

/* A limit leaves only the task open. An automaton that the user has written, unlike a
 * formula's, is rejected if it is too large, and so are methods that do not fit the model. */
static void fail_to_open(struct job *job, const struct job_request *request,
                         const struct attempt *a, const char *refusal) {
  const bool is_limit = a->system.is_too_large
                            ? plan_claim(a->plan, a->task)->kind == CLAIM_FORMULA
                            : refusal == NULL || a->system.base == NULL;
  job_fail(job, request, is_limit ? EXIT_INCONCLUSIVE : EXIT_INVALID,
           refusal == NULL ? LOADED_NO_MEMORY : refusal);
  if (a->system.is_too_large)
    tasks_blame_claim(&job->tasks, request->task);
}

/* The attempt takes over one use of the variant. */
static struct attempt *begin(struct job *job, const struct job_request *request,
                             struct variant *variant) {
  static const struct plan_task no_task = {.claim = TS_NONE};
  const bool is_aside = request->role == ATTEMPT_ASIDE;
  struct attempt *a = budget_alloc(variant->loaded->budget, BUDGET_OTHER, sizeof *a);
  const char *refusal = NULL;
  if (a == NULL) {
    variants_release(&job->variants, variant);
    return job_fail(job, request, EXIT_INCONCLUSIVE, LOADED_NO_MEMORY);
  }
  *a = (struct attempt){.plan = job->plan,
                        .task = is_aside ? &no_task : &job->plan->task[request->task],
                        .stage = request->stage,
                        .role = request->role,
                        .variant = variant,
                        .only_proves = request->only_proves,
                        .division = {request->partitions, request->lenders},
                        .outcome = job->blank,
                        .numbered = {.rerun = job->rerun, .is_wanted = job->writes_trail}};
  a->replay =
      (struct replay){.variants = &job->variants, .searched = variant, .claim = a->task->claim};
  if (!is_aside)
    choose_methods(job, request, a);
  if (attempt_open(a, &refusal)) {
    tasks_activate(&job->tasks, a);
    return a;
  }
  if (stop_is_due(&job->stop))
    job_fail(job, request, EXIT_INCONCLUSIVE, search_limit_text(stop_reason(&job->stop)));
  else
    fail_to_open(job, request, a, refusal);
  tasks_drop(&job->tasks, a);
  return NULL;
}

struct attempt *job_begin(struct job *job, const struct job_request *request,
                          const struct variant_key *key) {
  assert(request->task < job->plan->n_tasks);
  assert(!request->is_short || request->stage == PLAN_PROBE);
  struct variant *variant = variants_take(&job->variants, *key);
  return variant != NULL ? begin(job, request, variant)
                         : job_fail(job, request, job->variants.status, job->variants.why);
}

struct attempt *job_begin_copy(struct job *job, struct job_request request,
                               const struct attempt *from) {
  request.partitions = from->search.parallel.partitions;
  struct attempt *a = job_begin(job, &request, &from->variant->key);
  if (a == NULL)
    return NULL;
  struct search_result original = from->result;
  original.budget = a->result.budget; /* the copy may outlive the other's view */
  original.error.trail.event = NULL;
  original.trail_bytes = 0;
  a->has_result = true;
  if (!search_result_copy(&a->result, &original)) {
    tasks_drop(&job->tasks, a);
    return NULL;
  }
  if (a->system.product != NULL)
    a->result.stats.deadlocks = 0; /* a product has none */
  if (from->riders.exchanged != 0 || from->joint != NULL)
    a->system.symmetry = from->system.symmetry; /* which the counts are about */
  a->only_proves = from->only_proves;
  a->observers.survey.max = from->observers.survey.max;
  a->search.order = from->search.order;
  a->search.limit = from->search.limit;
  a->outcome.evidence = from->outcome.evidence & ~(unsigned)GATE_REPLAYED;
  a->outcome.order = from->outcome.order;
  a->outcome.digits = from->outcome.digits;
  return a;
}

struct attempt *job_begin_aside(struct job *job, struct variant *variant, const char *title,
                                struct search_options methods) {
  variant->users++;
  struct attempt *a =
      begin(job, &(struct job_request){.role = ATTEMPT_ASIDE, .is_optional = true}, variant);
  if (a == NULL)
    return NULL;
  a->title = title;
  a->search = methods;
  a->search.progress = show_progress;
  a->search.context = job;
  a->search.limit.seconds = stop_seconds_left(&job->stop);
  a->search.reduce.is_audited = job_audits(job, a);
  return a;
}

const char *job_begin_checkpoints(struct job *job, struct attempt *a) {
  if (a->role != ATTEMPT_NESTED && a->task < job->plan->task + job->plan->n_saved)
    return checkpoint_begin(job->checkpoint, a->variant->loaded, a->system.ts->shape,
                            &a->search);
  a->search.checkpoint = (struct search_checkpoint_options){0};
  return NULL;
}
