/* reporter.c - see reporter.h. */
#include "driver/job/reporter.h"

#include "base/clean.h"
#include "base/clock.h"
#include "base/system/system.h"
#include "search/symbolic/symbolic.h"

static const double UPDATE_SECONDS = 0.1;
/* A check that ends sooner shows its violations only in the report, where that has one screen.
 */
static const double ANNOUNCE_SECONDS = 2;

FILE *reporter_log_for(const struct options *o, const struct progress_client *client) {
  const struct config_output output = config_resolve(o).output;
  const bool is_for_people = o->messages == stderr && client->progress == NULL &&
                             !SYSTEM_IS_BROWSER &&
                             output.diagnostics == OPTIONS_DIAGNOSTICS_TEXT;
  return is_for_people && client->terminal == NULL && output.shows_progress ? stderr : NULL;
}

static void count_properties(const struct job_tasks *tasks, struct progress_job *all) {
  const struct plan *plan = tasks->plan;
  all->properties = plan->queries.n;
  for (uint32_t i = 0; i < plan->queries.n; i++)
    if (plan->queries.query[i].answer != NET_UNKNOWN)
      all->decided++;
  for (uint32_t i = 0; i < plan->n_tasks && plan->queries.n == 0; i++) {
    const struct job_task *task = &tasks->at[i];
    if (task->is_done || tasks_is_open(tasks, i))
      all->properties++;
    if (task->is_done && task->attempt->outcome.verdict != OUTCOME_INCONCLUSIVE)
      all->decided++;
  }
}

void reporter_show(struct reporter *r) {
  const struct plan *plan = r->tasks->plan;
  if (r->line.out == NULL)
    return;
  struct progress_job all = {.memory = budget_limit(plan->loaded->budget),
                             .states = r->costs->totals.states};
  if (plan->threads.n > 1 && (plan->is_automatic || r->engine != NULL))
    all.cores = r->busy;
  count_properties(r->tasks, &all);
  if (r->engine == NULL) {
    progress_show(&r->line, all, NULL);
    return;
  }
  const struct search_stats sets = symbolic_progress(r->engine);
  progress_show(&r->line, all, &sets);
}

void reporter_update_now(struct reporter *r) {
  r->next_update = clock_real() + UPDATE_SECONDS;
  reporter_show(r);
  if (r->client.progress != NULL && !r->stop->client_stops)
    r->stop->client_stops = !r->client.progress(r->client.context, &r->costs->latest);
}

/* A log must not read the work clock at moments that the real one chooses, or two runs would
 * differ. */
void reporter_update(struct reporter *r) {
  if (clock_real() >= r->next_update && !(progress_is_log(&r->line) && clock_counts_work()))
    reporter_update_now(r);
}

static void print_violation(const struct attempt *a, uint32_t left, FILE *out) {
  const struct outcome *outcome = &a->outcome;
  fputs("note: ", out);
  outcome_print_verdict(outcome, out, false);
  fputs("note: ", out);
  if (outcome->trail_file != NULL)
    fprintf(out, "written to %s; ", clean_name(outcome->trail_file).at);
  fprintf(out, "the search goes on for %u more %s%s\n", left,
          left == 1 ? "property" : "properties",
          a->postponed.is_waiting ? ", and then shortens this run" : "");
  fflush(out);
}

void reporter_announce(struct reporter *r) {
  struct job_tasks *tasks = r->tasks;
  const struct plan *plan = tasks->plan;
  if (r->stop->has_failed_fast || plan->tests_guesses || !tasks->has_news)
    return;
  const uint32_t left = tasks_count_open(tasks);
  if (left == 0 || (!SYSTEM_IS_BROWSER && r->client.terminal != NULL && plan->is_automatic &&
                    clock_now() < r->stop->began + ANNOUNCE_SECONDS))
    return;
  for (const struct attempt *a; (a = tasks_take_news(tasks)) != NULL;) {
    progress_end(&r->line);
    print_violation(a, left, plan->o->messages);
  }
}
