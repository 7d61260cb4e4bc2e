/* sim.c - `cairn sim`: one random or interactive run of a model.
 *
 * The run is one of the model, or of its product with a claim (a never claim or a formula). A
 * struct sim holds the states of the run, of which s->n - 1 is the current one; `expand`
 * computes its successors into a batch, and `steps` prints the steps. sim_run.c takes each
 * step. The exit status is 1 if a random run meets an error.
 */
#include "cli/sim.h"

#include "cli/command.h"
#include "driver/single_claim.h"

#include "base/array.h"
#include "base/bits.h"
#include "ts/product/product.h"

#include <sys/random.h>
#include <time.h>

/* Generated seeds are below this, so that they are easy to type. */
#define SIM_SEEDS 1000000u

/* Takes uniformly random steps until none is enabled, one is a run-time error or --steps is
 * reached. False if memory ran out. TS_MEMORY_MARK saves the model's data outside the state
 * vector, so that a step can be fired again for display. */
static bool run_random(struct sim *s) {
  uint64_t steps = s->o->value[OPTION_STEPS].number;
  bool failed = false;
  while (!failed && s->n_steps < steps && !ferror(stdout)) {
    ts_memory_request(s->ts, TS_MEMORY_MARK);
    if (!expand_state(&s->expand, sim_state(s, s->n - 1), s->length[s->n - 1]))
      return false;
    if (s->expand.batch.n == 0) {
      sim_report_end(s);
      s->has_error |= s->ts->shape->deadlock_is_error && s->end != SIM_VALID_END;
      return true;
    }
    uint32_t i = (uint32_t)(bits_next_random(&s->random) % s->expand.batch.n);
    if (!sim_take(s, i, &failed))
      return false;
  }
  return true;
}

/* ---- the command ---- */

/* Picks a random seed and prints it, so that the run can be repeated. */
static void draw_seed(struct sim *s) {
  uint64_t drawn = 0;
  if (getrandom(&drawn, sizeof drawn, GRND_NONBLOCK) != sizeof drawn)
    drawn = (uint64_t)time(NULL);
  s->seed = drawn % SIM_SEEDS;
  if (!s->is_silent)
    fprintf(s->shows_steps || s->o->value[OPTION_SEQUENCE].given ? stdout : stderr,
            "a random run; --seed %llu repeats it\n", (unsigned long long)s->seed);
}

/* Decides what is printed. Nothing else may go to standard output if a file does (is_silent),
 * and the steps are recorded if a chart or JSON needs them afterwards. */
static void prepare(struct sim *s) {
  const struct option_value *v = s->o->value;
  const bool charts = v[OPTION_SEQUENCE].given || v[OPTION_SVG].given;
  s->is_silent = options_to_stdout(s->o, OPTION_JSON) || options_to_stdout(s->o, OPTION_SVG);
  s->is_interactive = v[OPTION_INTERACTIVE].given;
  s->is_quiet = v[OPTION_QUIET].given;
  s->shows_steps = s->is_interactive || (!s->is_silent && !s->is_quiet && !charts);
  s->keeps_events = v[OPTION_JSON].given || charts;
  s->seed = v[OPTION_SEED].number;
}

/* Makes the run; sim_show() then writes its charts and JSON. False after a message. */
static bool run(struct sim *s) {
  prepare(s);
  if (!single_claim_open(&s->loaded, s->o, &s->product))
    return false;
  s->ts = s->product != NULL ? s->product : s->loaded.ts;
  if (!s->is_interactive && !s->o->value[OPTION_SEED].given)
    draw_seed(s);
  s->random = s->seed;
  bool ok = steps_open(&s->steps, s->ts, stdout, s->loaded.budget) &&
            expand_open(&s->expand, s->ts, s->loaded.budget);
  s->steps.color = loaded_color(s->o, stdout);
  ok = ok && sim_begin(s) && (s->is_interactive ? sim_run_interactive(s) : run_random(s));
  if (!ok)
    return loaded_fail(&s->loaded, 3, "the memory budget was reached");
  return sim_show(s);
}

static void free_run(struct sim *s) {
  struct budget *budget = s->loaded.budget;
  if (s->states != NULL)
    budget_free(budget, BUDGET_OTHER, s->states, s->capacity * s->expand.batch.stride);
  if (s->length != NULL)
    budget_free(budget, BUDGET_OTHER, s->length, s->capacity * sizeof *s->length);
  if (s->event != NULL)
    array_free(budget, BUDGET_OTHER, s->event, s->event_capacity * sizeof *s->event);
  if (s->expand.budget != NULL)
    expand_close(&s->expand);
  steps_close(&s->steps, budget);
  ts_product_close(s->product);
}

int command_sim(const struct options *o) {
  struct sim s = {.o = o};
  uint32_t n = 0;
  bool ok = loaded_start(&s.loaded, o);
  if (ok) {
    const char *const *invariant = loaded_invariants(&s.loaded, o, &n);
    /* Leave room for as many processes as Promela allows. The interactive command `b` needs
     * code that computes predecessors. */
    s.loaded.process_slots = IR_MAX_LIVE;
    s.loaded.how.backward = o->value[OPTION_INTERACTIVE].given;
    ok = loaded_parse(&s.loaded, invariant, n) && loaded_compile(&s.loaded, o, false);
  }
  if (ok) {
    ok = run(&s);
    free_run(&s);
  }
  loaded_close(&s.loaded);
  if (!ok)
    return s.loaded.status;
  return s.has_error && !s.is_interactive
             ? 1
             : 0; /* in an interactive run, the user has seen the error */
}
