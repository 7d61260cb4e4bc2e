/* runner.c - runs the tasks of a plan, and keeps the search that matters most.
 *
 * All tasks start over when the model has to be compiled again: with more process slots, with a
 * pilot's observations, or without statement merging.
 */
#include "driver/runner.h"

#include "driver/judge.h"
#include "driver/queries.h"
#include "driver/resume.h"

#include "base/clock.h"
#include "ts/product/product.h"

bool runner_refuse(struct runner *r, const char *why) {
  fprintf(r->plan->o->messages, "error: %s\n", why);
  r->now.outcome.reason = why;
  r->now.outcome.verdict = OUTCOME_REJECTED;
  return false;
}

bool runner_load_failed(struct runner *r) {
  r->now.outcome.reason = r->loaded->why;
  r->now.outcome.verdict = r->loaded->status == 3 ? OUTCOME_INCONCLUSIVE : OUTCOME_REJECTED;
  return false;
}

/* ---- before the search ----------------------------------------------------------------- */

/* Chooses the task's methods and opens its system. */
static bool begin_task(struct runner *r, struct plan_task *task) {
  const char *why = system_open(&r->now.system, r->loaded, plan_begin(r->plan, task));
  if (why == NULL)
    why = resume_compare(r->checkpoint, r->plan);
  r->now.outcome.order = r->plan->order;
  if (why != NULL)
    return runner_refuse(r, why);
  r->now.outcome.is_partial = !task->covers;
  r->now.outcome.shape = r->now.system.base->shape;
  r->now.outcome.system = r->loaded->ts->shape;
  if (system_wrap(&r->now.system, r->loaded))
    return true;
  loaded_spent(r->loaded);
  return runner_load_failed(r);
}

/* Of a product the event may be one of the claim alone. */
static bool survey(void *visitor, const struct search_visited *visited) {
  struct runner *r = visitor;
  if (r->now.system.product != NULL) {
    net_survey_state(&r->net, ts_product_system(visited->state));
    return true;
  }
  if (visited->from == STORE_NONE)
    net_survey_state(&r->net, visited->state);
  else
    net_survey_event(&r->net, visited->state, visited->by.action, visited->from);
  return r->plan->queries.n == 0 || net_queries_visit(&r->plan->queries, visited->state);
}

static bool show_progress(void *context, const struct search_figures *figures) {
  struct runner *r = context;
  progress_show(&r->progress, figures);
  if (r->host.progress != NULL && !r->host.progress(r->host.context, figures))
    return false;
  return !clock_stop_requested();
}

static bool prepare(struct runner *r, const struct plan_task *task) {
  const struct option_value *v = r->plan->o->value;
  uint64_t property = v[OPTION_PROPERTY].number;
  struct search_options *search = &r->plan->search;
  search->deadlock_is_error =
      (property & OPTIONS_DEADLOCK) != 0 || (r->now.system.ts->shape->deadlock_is_error &&
                                             !v[OPTION_NO_DEADLOCK].given && !task->is_implied);
  r->now.outcome.ends_are_errors = search->deadlock_is_error;
  search->keep_going = v[OPTION_KEEP_GOING].given;
  search->parents = !v[OPTION_NO_PARENTS].given;
  search->store.move_after = v[OPTION_MOVE_AFTER].number;
  search->limit.states = v[OPTION_MAX_STATES].number;
  search->limit.depth = v[OPTION_MAX_DEPTH].number;
  search->limit.seconds = v[OPTION_TIME].seconds;
  search->seed = v[OPTION_SEED].number;
  search->progress = show_progress;
  search->context = r;
  if (loaded_net(r->loaded) != NULL) {
    net_survey_begin(&r->net, loaded_net(r->loaded));
    r->checkpoint->note[0] = &r->net.most;
    r->checkpoint->note[1] = &r->net.most_in_place;
    search->visit = survey;
    search->visitor = r;
  }
  if (r->plan->queries.n > 0 && r->now.system.product == NULL) {
    search->keep_going = true;
    search->deadlock_is_error = search->parents = false;
  }
  const char *broken = checkpoint_begin(r->checkpoint, r->now.system.ts->shape);
  if (broken != NULL)
    return runner_refuse(r, broken);
  const char *why =
      methods_measure(&r->plan->methods, r->plan->o, r->loaded, r->now.system.ts, search);
  if (why != NULL)
    return runner_refuse(r, why);
  r->run = arena_alloc(r->loaded->arena, r->n_runs * sizeof *r->run);
  return r->run != NULL || runner_refuse(r, "too little memory for that many runs");
}

/* ---- the search -------------------------------------------------------------------- */

/* Of two results the one to report: an error, else the one with more states. */
static bool tells_more(const struct search_result *a, const struct search_result *b) {
  bool error = a->error.kind != SEARCH_NO_ERROR, other = b->error.kind != SEARCH_NO_ERROR;
  return error != other ? error : a->figures.stored > b->figures.stored;
}

/* Where the user leaves the bits of bitstate hashing open, the first run shows how many states
 * there are about, and so how many bits are best for the runs after it. */
static void choose_bits(struct runner *r, const struct search_result *first) {
  const struct store_usage *store = &first->figures.memory.store;
  bool chosen = first->store == r->plan->search.store.kind; /* not one that states moved to */
  chosen &= first->limit != SEARCH_PLACES;                  /* nor one that does not count */
  if (chosen && r->plan->search.store.parameter == 0 && store->set_bits > 0)
    r->plan->search.store.parameter = store_best_bits(store->table_bits, first->figures.stored);
}

/* All runs, each with its own hash function, until one finds an error, or misses nothing.
 * False: the model has to be compiled again first. */
static bool search_all(struct runner *r) {
  bool counts = true;
  uint64_t seed = r->plan->search.seed;
  double seconds = r->plan->search.limit.seconds, began = clock_now();
  for (uint32_t i = 0; i < r->n_runs; i++) {
    struct search_result result;
    r->plan->search.seed = seed + i;
    counts = pilot_search(&r->plan->methods.pilot, r->now.system.ts, &r->plan->search,
                          r->loaded->budget, &result);
    r->run[i] = (struct outcome_run){.seed = r->plan->search.seed,
                                     .stored = result.figures.stored,
                                     .wrong_matches = result.figures.expected_wrong_matches,
                                     .complete = result.limit == SEARCH_NO_LIMIT};
    r->now.outcome.n_runs = i + 1;
    bool last = result.error.kind != SEARCH_NO_ERROR || result.limit == SEARCH_INTERRUPTED ||
                !counts || result.guarantee == SEARCH_EXACT;
    if (seconds > 0) {
      r->plan->search.limit.seconds = began + seconds - clock_now();
      last |= r->plan->search.limit.seconds <= 0;
    }
    choose_bits(r, &result);
    struct search_result worse = result;
    if (i == 0 || !counts || tells_more(&result, &r->now.result)) {
      worse = r->now.result;
      r->now.result = result;
    }
    if (i > 0)
      search_result_free(&worse);
    if (last)
      break;
  }
  r->plan->search.limit.seconds = seconds; /* of all tasks, of which another may follow */
  r->now.outcome.run = r->run;
  return counts;
}

/* The model is compiled again: with more places, if more processes live than it was laid out
 * for, or with other assumptions. What has been found so far does not count, the time that it
 * took does. */
static bool compile_again(struct runner *r) {
  const bool grows = r->now.result.limit == SEARCH_PLACES;
  search_result_free(&r->now.result);
  r->now.result = (struct search_result){.limit = SEARCH_MEMORY};
  system_close(&r->now.system);
  if (r->plan->methods.pilot.wraps)
    return true;
  r->loaded->model->assumed = r->plan->methods.pilot.observed;
  bool fine = (grows ? loaded_grow : loaded_again)(r->loaded, r->plan->o,
                                                   options_warn_truncation(r->plan->o));
  r->loaded->model->assumed = NULL;
  return fine || runner_load_failed(r);
}

/* What was made of the model before the search. */
static void note_reductions(struct runner *r) {
  if (r->loaded->model == NULL)
    return;
  r->n_merged = r->loaded->model->n_merged;
  r->n_cleared = r->loaded->model->n_cleared;
  r->now.outcome.merged = r->loaded->reductions & IR_MERGE ? &r->n_merged : NULL;
  r->now.outcome.cleared = r->loaded->reductions & IR_DEAD ? &r->n_cleared : NULL;
}

/* What a run says beside its result. */
static void note_run(struct runner *r) {
  r->now.outcome.checkpoints = (struct outcome_checkpoints){
      r->checkpoint->written, r->checkpoint->bytes, r->checkpoint->seconds};
  if (r->loaded->native != NULL)
    native_figures(r->loaded->native, &r->native);
  r->now.outcome.result = &r->now.result;
  r->now.outcome.search = &r->plan->search;
  note_reductions(r);
  if (r->net.model != NULL &&
      !r->now.result.figures.choice.is_used) { /* all markings were seen */
    r->marking = (struct outcome_marking){r->net.most, r->net.most_in_place};
    r->now.outcome.marking = &r->marking;
  }
  bool by_cc = r->native.swapped || r->plan->o->value[OPTION_COMPILER].number == OPTIONS_CC;
  r->now.outcome.compiler = r->loaded->native == NULL ? NULL : by_cc ? "cc" : "tcc";
  r->now.outcome.reason = judge_endless(r->loaded, &r->now.outcome);
  system_judge(&r->now.system, r->plan->o, &r->now.outcome.reason);
  if (r->now.result.verdict == SEARCH_VERIFIED && r->now.outcome.reason == NULL)
    r->now.outcome.reason = plan_omission(r->plan);
  queries_answer(&r->plan->queries, r->loaded, &r->now.outcome);
  if (r->plan->queries.n == 0)
    outcome_judge(&r->now.outcome);
  else /* once all searches have been made */
    r->now.outcome.verdict =
        r->now.outcome.reason == NULL ? OUTCOME_VERIFIED : OUTCOME_INCONCLUSIVE;
}

/* One task, from its product to its answer. False after an error; *again: there is no answer
 * before the caller has compiled the model again. */
static bool search_task(struct runner *r, struct plan_task *task, double began, bool *again) {
  r->now.outcome.reason = NULL;
  r->now.outcome.verdict = OUTCOME_REJECTED;
  r->now.outcome.result = NULL; /* the one of the task before was taken off */
  r->now.result = (struct search_result){.budget = r->loaded->budget};
  if (!begin_task(r, task) || !prepare(r, task))
    return false;
  const double left = began + r->plan->search.limit.seconds - clock_now();
  if (r->plan->search.limit.seconds > 0)
    r->plan->search.limit.seconds = left > 0.001 ? left : 0.001;
  r->checkpoint->stage =
      (struct checkpoint_stage){.merges = (r->loaded->reductions & IR_MERGE) != 0,
                                .merging = r->loaded->merging,
                                .claim_states = task->is_implied ? r->answer[0].stored : 0,
                                .claim_events = task->is_implied ? r->answer[0].events : 0};
  *again = !search_all(r) || judge_merging(r->loaded, &r->plan->search, &r->now.result);
  r->plan->search.checkpoint.resume = NULL;
  if (*again)
    return true;
  if (r->now.result.limit == SEARCH_UNREADABLE) {
    search_result_free(&r->now.result);
    return runner_refuse(r, sink_why(r->checkpoint->sink));
  }
  note_run(r);
  r->answer[task - r->plan->task] = judge_task(r->loaded, task, &r->now.outcome);
  return true;
}

static struct runner_search take_off(struct runner *r) {
  const struct runner_search taken = r->now;
  r->now.system = (struct system){0};
  return taken;
}

static void drop(struct runner *r) {
  search_result_free(&r->now.result);
  system_close(&r->now.system);
}

/* An error is shown before a doubt, and either before a success; of equals the first. */
static bool matters_more(enum outcome_verdict a, enum outcome_verdict b) {
  static const uint8_t weight[] = {[OUTCOME_VERIFIED] = 0,
                                   [OUTCOME_INCONCLUSIVE] = 1,
                                   [OUTCOME_VIOLATED] = 2,
                                   [OUTCOME_REJECTED] = 3};
  return weight[a] > weight[b];
}

/* The implied safety search cannot change a violation, and runs after one only if the user
 * asked for more. Its checkpoints imply that the claim was verified. */
static bool is_spared(const struct runner *r, const struct plan_task *task,
                      const struct runner_search *shown) {
  const bool violated = shown->outcome.verdict == OUTCOME_VIOLATED;
  if (!task->is_implied)
    return false;
  if (r->checkpoint->write != NULL)
    return shown->outcome.verdict != OUTCOME_VERIFIED;
  if (r->plan->n_invariants > 0 || r->loaded->checked != 0)
    return false;
  return shown->result.limit != SEARCH_NO_LIMIT || (violated && !r->plan->search.keep_going);
}

/* The checkpoint is one of the implied safety search: the claim before it was verified. */
static bool restore_claim(struct runner *r) {
  struct plan_task *task = &r->plan->task[0];
  if (r->plan->n_tasks != 2)
    return runner_refuse(r, "the checkpoint was written for another model");
  if (!begin_task(r, task))
    return false;
  r->now.result =
      (struct search_result){.guarantee = SEARCH_EXACT,
                             .error.trail.initial = TS_NONE,
                             .figures = {.stored = r->checkpoint->stage.claim_states,
                                         .events = r->checkpoint->stage.claim_events}};
  r->now.outcome.result = &r->now.result;
  r->now.outcome.search = &r->plan->search;
  r->now.outcome.verdict = OUTCOME_VERIFIED;
  r->answer[task - r->plan->task] = judge_task(r->loaded, task, &r->now.outcome);
  system_close(&r->now.system);
  return true;
}

/* All tasks; the one that matters most is what is shown. *again: the model has to be compiled
 * again, and nothing is known. */
static bool search_tasks(struct runner *r, double began, bool *again) {
  struct runner_search shown = {0};
  bool fine = true;
  *again = false;
  const uint32_t first =
      r->plan->search.checkpoint.resume != NULL && r->checkpoint->stage.claim_states > 0;
  if (first > 0 && !restore_claim(r))
    return false;
  for (uint32_t i = first; i < r->plan->n_tasks && fine && !*again; i++) {
    if (i > first && is_spared(r, &r->plan->task[i], &shown)) {
      r->plan->n_tasks = i;
      break;
    }
    fine = search_task(r, &r->plan->task[i], began, again);
    const struct runner_search now = take_off(r);
    const bool better = i == first || !fine || *again ||
                        matters_more(now.outcome.verdict, shown.outcome.verdict);
    if (i > first) {
      r->now = better ? shown : now;
      drop(r);
    }
    if (better)
      shown = now;
  }
  r->now = shown;
  return fine;
}

bool runner_run(struct runner *r) {
  r->n_runs = (uint32_t)r->plan->o->value[OPTION_RUNS].number;
  r->answer = ARENA_ARRAY(r->loaded->arena, r->plan->n_tasks, struct outcome_claim);
  bool fine = true, again = false;
  double began = clock_now();
  progress_begin(&r->progress, r->host.terminal, &r->plan->search.limit,
                 budget_limit(r->loaded->budget));
  r->plan->methods.pilot.wraps = !loaded_is_compiled(r->loaded);
  do
    fine = fine && search_tasks(r, began, &again);
  while (fine && again && (fine = compile_again(r)));
  progress_end(&r->progress);
  if (fine && r->plan->queries.n > 0) {
    queries_answer(&r->plan->queries, r->loaded, &r->now.outcome);
    outcome_judge(&r->now.outcome);
  } else if (fine && (r->plan->n_tasks > 1 || r->plan->task[0].claim != TS_NONE)) {
    r->now.outcome.claim = r->answer;
    r->now.outcome.n_claims = r->plan->n_tasks;
  }
  return fine;
}

void runner_close(struct runner *r) {
  if (r->now.outcome.result != NULL)
    search_result_free(&r->now.result);
  system_close(&r->now.system);
}
