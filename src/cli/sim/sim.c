/* sim.c - `cairn sim`: one random or interactive run of a model.
 *
 * The exit status is 1 if a random run meets an error.
 */
#include "cli/sim/sim.h"

#include "cli/command.h"
#include "cli/trail/columns.h"
#include "driver/attempt/system.h"
#include "driver/single_claim.h"

#include "base/array.h"
#include "base/bits.h"
#include "base/clock.h"
#include "base/exit_status.h"
#include "ts/product/product.h"

#include <time.h>
#include <unistd.h>
#include <xxhash.h>

/* Generated seeds are below this, so that they are easy to type. */
#define SIM_SEEDS 1000000u

static bool is_of_claim(const struct sim *s, uint32_t i) {
  return s->product != NULL &&
         s->events.expand.batch.edge[i].event.action == s->ts->shape->n_actions - 1;
}

/* Once the system has stopped, the claim may need further steps to find an error. They are not
 * shown, and become part of the run only if it does. False if memory ran out. */
static bool finish_claim(struct sim *s, uint64_t steps) {
  const uint64_t n_steps = s->n_steps, n_events = s->n_events;
  const bool shows_steps = s->shows_steps, had_error = s->has_error;
  bool failed = false;
  s->shows_steps = false;
  while (!s->has_error && s->n_steps < steps) {
    if (!sim_list(s))
      return false;
    const uint32_t n = s->events.expand.batch.n;
    if (n == 0)
      break;
    if (!sim_take(s, (uint32_t)(bits_next_random(&s->random) % n), &failed))
      return false;
  }
  s->shows_steps = shows_steps;
  if (s->has_error == had_error) {
    s->n_steps = n_steps;
    s->n_events = n_events;
  } else if (shows_steps) {
    printf("step %llu: %s\n", (unsigned long long)s->error_step, s->error);
  }
  s->end = failed ? SIM_MODEL_ERROR : SIM_STOPPED;
  return true;
}

/* Takes uniformly random steps until the system can take none, one is a run-time error or
 * --steps is reached. False if memory ran out. */
static bool run_random(struct sim *s) {
  const uint64_t steps = s->n_steps + s->o->value[OPTION_STEPS].number;
  bool failed = false;
  while (!failed && s->n_steps < steps && !ferror(stdout)) {
    if (!sim_list(s))
      return false;
    if (s->events.expand.batch.n == 0) {
      sim_report_end(s);
      s->has_error |= s->ts->shape->deadlock_is_error && s->end != SIM_VALID_END;
      return true;
    }
    uint32_t i = (uint32_t)(bits_next_random(&s->random) % s->events.expand.batch.n);
    const bool stops = is_of_claim(s, i);
    if (!sim_take(s, i, &failed))
      return false;
    if (stops && !failed)
      return finish_claim(s, steps);
  }
  return true;
}

/* ---- the command ---- */

static uint64_t draw_seed(void) {
  const uint64_t moment[] = {(uint64_t)time(NULL), (uint64_t)(clock_real() * 1e9),
                             (uint64_t)getpid()};
  return XXH3_64bits(moment, sizeof moment) % SIM_SEEDS;
}

/* Decides what is printed. Nothing else may go to standard output if a file does (is_silent),
 * and the steps are recorded if a table, a chart or JSON needs them afterwards. */
static void prepare(struct sim *s) {
  const struct option_value *v = s->o->value;
  const bool charts = v[OPTION_SEQUENCE].given || v[OPTION_SVG].given || v[OPTION_HTML].given;
  const bool replays = charts || v[OPTION_COLUMNS].given;
  s->is_silent = options_to_stdout(s->o, OPTION_JSON) || options_to_stdout(s->o, OPTION_SVG) ||
                 options_to_stdout(s->o, OPTION_HTML) || s->show != NULL;
  s->is_interactive = v[OPTION_INTERACTIVE].given && s->show == NULL;
  s->is_quiet = v[OPTION_QUIET].given;
  s->shows_steps = s->is_interactive || (!s->is_silent && !s->is_quiet && !replays);
  s->keeps_events = v[OPTION_JSON].given || replays || s->show != NULL;
  s->seed = s->is_interactive || v[OPTION_SEED].given ? v[OPTION_SEED].number : draw_seed();
}

/* Opens the product of the simulated model with the claim, if there is one. */
static bool open_product(struct sim *s) {
  struct loaded *l = &s->loaded;
  const char *why = NULL;
  if (s->trail.loaded == NULL) {
    struct ts *own = l->ts;
    l->ts = s->events.drawn != NULL ? s->events.drawn : own;
    const bool fine = single_claim_open(l, &s->product);
    l->ts = own;
    return fine;
  }
  if (!sim_has_claim(s->o))
    return true;
  s->product = ts_product_open(s->events.model, &s->trail.claim, l->budget, &why);
  return s->product != NULL || loaded_fail(l, EXIT_INCONCLUSIVE, "%s",
                                           system_why_no_product(l, &s->trail.claim, why));
}

/* Sets s->ts. False after a message. */
static bool open_system(struct sim *s) {
  struct sim_events_config config = {.model = s->trail.guided != NULL ? s->trail.guided
                                                                      : s->loaded.ts,
                                     .seed = s->seed,
                                     .has_claim = sim_has_claim(s->o)};
  for (uint32_t i = 0; i < s->prefix.n_events; i++)
    config.max_choice = MAX_OF(config.max_choice, s->prefix.event[i].choice);
  if (!sim_events_open(&s->events, &s->loaded, config))
    return loaded_fail(&s->loaded, EXIT_INCONCLUSIVE, "the memory budget was reached");
  if (!open_product(s))
    return false;
  s->ts = s->product != NULL ? s->product : s->events.model;
  return true;
}

/* Makes the run; sim_show() then writes its charts and JSON. False after a message. */
static bool run(struct sim *s) {
  if (s->o->value[OPTION_COLUMNS].given &&
      (s->table = columns_open(&s->loaded, s->o, s->ts)) == NULL)
    return false;
  if (!s->is_interactive && !s->o->value[OPTION_SEED].given && !s->is_silent)
    fprintf(s->shows_steps || s->o->value[OPTION_SEQUENCE].given ? stdout : stderr,
            "a random run; --seed %llu repeats it\n", (unsigned long long)s->seed);
  s->random = s->seed;
  bool ok = steps_open(&s->steps, s->ts, stdout, s->loaded.budget) &&
            expand_open(&s->events.expand, s->ts, s->loaded.budget);
  s->steps.color = config_color(s->o, stdout);
  ok = ok && sim_begin(s) && (s->is_interactive ? sim_run_interactive(s) : run_random(s));
  if (!ok)
    return s->loaded.status == 0 &&
           loaded_fail(&s->loaded, EXIT_INCONCLUSIVE, "the memory budget was reached");
  return sim_show(s);
}

/* The run and its reports allocate in the arena. */
static bool run_guarded(struct sim *s) {
  jmp_buf on_exhausted;
  prepare(s);
  if (!open_system(s))
    return false;
  if (setjmp(on_exhausted) != 0)
    return loaded_exhausted(&s->loaded);
  arena_guard_fallback(s->loaded.arena, &on_exhausted);
  const bool fine = run(s);
  arena_guard_fallback(s->loaded.arena, NULL);
  return fine;
}

static void free_run(struct sim *s) {
  struct budget *budget = s->loaded.budget;
  if (s->states != NULL)
    budget_free(budget, BUDGET_OTHER, s->states, s->capacity * s->events.expand.batch.stride);
  if (s->entry != NULL)
    budget_free(budget, BUDGET_OTHER, s->entry, s->capacity * sizeof *s->entry);
  if (s->event != NULL)
    array_free(budget, BUDGET_OTHER, s->event, s->event_capacity * sizeof *s->event);
  steps_close(&s->steps, budget);
  ts_product_close(s->product);
  sim_events_close(&s->events);
}

/* Leaves room for as many processes as Promela allows. The interactive command `b` needs code
 * that computes predecessors. */
static bool load(struct sim *s) {
  struct loaded *l = &s->loaded;
  uint32_t n = 0;
  l->reads_later = s->o->value[OPTION_COLUMNS].given;
  l->how.backward = s->o->value[OPTION_INTERACTIVE].given;
  if (s->o->value[OPTION_FROM].given)
    return sim_open_from(s);
  const char *const *invariant = loaded_invariants(l, &n);
  l->process_slots = IR_MAX_LIVE;
  l->how.reads_input = true;
  return loaded_parse(l, invariant, n) && loaded_compile(l, false);
}

int command_sim(const struct options *o) {
  return command_sim_with(o, NULL, NULL);
}

int command_sim_with(const struct options *o, bool (*show)(const struct display *),
                     void *context) {
  struct sim s = {.o = o, .show = show, .context = context};
  bool ok = loaded_start(&s.loaded, o) && load(&s);
  if (ok) {
    ok = run_guarded(&s);
    free_run(&s);
  }
  open_trail_close(&s.trail);
  loaded_close(&s.loaded);
  if (!ok)
    return s.loaded.status;
  /* In an interactive run, the user has seen the error. */
  return s.has_error && !s.is_interactive ? EXIT_VIOLATED : EXIT_OK;
}
