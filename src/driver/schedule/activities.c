/* activities.c - what gets time beside the main searches, and how much. See activity.h. */
#include "driver/schedule/activity.h"

#include "driver/examine/examine.h"
#include "driver/plan/net_plan.h"

enum { FROM_START = ACTIVITY_BEFORE | ACTIVITY_ROUND };

static uint32_t vacuity_shares(const struct activity_slice *s) {
  return s->task == 0 ? activity_all_shares(s->tasks) : 0;
}

static uint64_t run_vacuity(const struct activity_slice *s) {
  vacuity_test(s->sched->sets, s->cost, s->sched->vacuity);
  return ACTIVITY_ENDED;
}

static const struct activity activity_vacuity = {.shares = vacuity_shares, .run = run_vacuity};

static uint64_t run_shortening(const struct activity_slice *s) {
  return job_shorten_postponed(s->sched->job, s->cost);
}

static uint32_t shortening_shares(const struct activity_slice *s) {
  return s->task == 0 && tasks_count_postponed(s->tasks) > 0 ? activity_all_shares(s->tasks)
                                                             : 0;
}

static const struct activity activity_shortening = {.shares = shortening_shares,
                                                    .run = run_shortening};

const struct activity_row activities[] = {
    /* Either engine may be the better by far, so they get equal time. */
    {.account = JOB_SYMBOLIC,
     .activity = &activity_symbolic,
     .phases = FROM_START,
     .weight = 1},

    /* It meets shallow errors soon or never, so most of its time comes first. */
    {.account = JOB_PLAIN,
     .activity = &activity_plain,
     .phases = FROM_START,
     .weight = 1.0 / 40,
     .head = {.pace = 0.2, .cost = 6e7, .work = 8}},

    /* Walks and the solver answer most queries about a large net, but only some verdicts. The
     * solver has a core of its own, and starts afresh each time. */
    {.account = JOB_ANSWERS, .activity = &activity_answers},
    {.account = JOB_QUERY_SOLVER,
     .activity = &activity_solver,
     .argument = SHORTCUTS_OF_QUERIES,
     .phases = ACTIVITY_ROUND,
     .weight = 12},
    {.account = JOB_QUERY_WALKS,
     .activity = &activity_walks,
     .argument = SHORTCUTS_OF_QUERIES,
     .phases = FROM_START,
     .weight = 2},
    {.account = JOB_VERDICT_SOLVER,
     .activity = &activity_solver,
     .argument = SHORTCUTS_OF_VERDICT,
     .phases = ACTIVITY_ROUND,
     .weight = 6.0 / 8},
    {.account = JOB_VERDICT_WALKS,
     .activity = &activity_walks,
     .argument = SHORTCUTS_OF_VERDICT,
     .phases = FROM_START,
     .weight = 1.0 / 8},

    /* An error at the end of a long clock is out of reach for all others. */
    {.account = JOB_CLOCK_PROBE,
     .activity = &activity_clock_probe,
     .argument = SEARCH_AS_FIRED,
     .phases = ACTIVITY_ROUND,
     .weight = 1.0 / 2,
     .head = {.pace = 64, .cost = 1.65e9, .work = 56}},

    /* Together, probes add an eighth to a search that finds no error. Spin takes the first
     * order, and what it finds in a moment must not take twenty times as long here. Random
     * probes are not reduced, and so reach deep errors that reduction buries. */
    {.account = JOB_PROBE,
     .activity = &activity_probe,
     .argument = SEARCH_AS_FIRED,
     .phases = FROM_START,
     .weight = 1.0 / 20,
     .head = {.pace = 32, .cost = 1e8, .work = 8}},
    {.account = JOB_REVERSED_PROBE,
     .activity = &activity_probe,
     .argument = SEARCH_REVERSED,
     .phases = ACTIVITY_ROUND,
     .weight = 1.0 / 40},
    {.account = JOB_RANDOM_PROBE,
     .activity = &activity_probe,
     .argument = SEARCH_SHUFFLED,
     .phases = ACTIVITY_ROUND,
     .weight = 1.0 / 40},
    {.account = JOB_SHORT_PROBES,
     .activity = &activity_short_probes,
     .argument = SEARCH_SHUFFLED,
     .phases = ACTIVITY_ROUND | ACTIVITY_OVERTIME,
     .weight = 1.0 / 40,
     .head = {.pace = 0.5, .cost = 3e7, .work = 8}},

    /* A parallel leader searches again what the turns of its task have not completed. */
    {.account = JOB_TURNS,
     .activity = &activity_turn,
     .phases = ACTIVITY_ROUND,
     .weight = 1.0 / 3},
    {.account = JOB_OVERTIME,
     .activity = &activity_turn,
     .phases = ACTIVITY_OVERTIME,
     .weight = 0},

    /* A spare core goes to a waiting task, or else to probes with new seeds. */
    {.account = JOB_SPARE_TURNS,
     .activity = &activity_turn,
     .phases = ACTIVITY_SPARE,
     .weight = 0},
    {.account = JOB_SPARE_PROBES,
     .activity = &activity_spare_probes,
     .argument = SEARCH_SHUFFLED,
     .phases = ACTIVITY_SPARE,
     .weight = 0},

    /* Counterexamples are shortened after the verdicts, unless those are long in coming. */
    {.account = JOB_SHORTENING,
     .activity = &activity_shortening,
     .phases = ACTIVITY_ROUND,
     .weight = 1.0 / 4},

    /* A warning may take as long again as the verdict. */
    {.account = JOB_VACUITY,
     .activity = &activity_vacuity,
     .phases = ACTIVITY_AFTER,
     .weight = 1},

    /* Walks and the solver again, for the CTL and LTL queries about a net, and their
       conditions. */
    {.account = JOB_FORMULA_SOLVER,
     .activity = &activity_solver,
     .argument = SHORTCUTS_OF_FORMULAS,
     .phases = ACTIVITY_ROUND,
     .weight = 6},
    {.account = JOB_FORMULA_WALKS,
     .activity = &activity_walks,
     .argument = SHORTCUTS_OF_FORMULAS,
     .phases = FROM_START,
     .weight = 2},

    {.activity = NULL}};
