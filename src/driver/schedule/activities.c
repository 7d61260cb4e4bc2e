/* activities.c - what gets time beside the main searches, and how much. See activity.h. */
#include "driver/schedule/activity.h"

#include "driver/nets/tasks.h"

enum { FROM_START = ACTIVITY_OPENING | ACTIVITY_ROUND };

const struct activity_row activities[] = {
    /* Either engine may be the better by far, so they get equal time. */
    {JOB_SYMBOLIC, &activity_symbolic, 0, FROM_START, .weight = 1},

    /* It meets shallow errors soon or never, so most of its time comes first. */
    {JOB_PLAIN, &activity_plain, 0, FROM_START, .weight = 1.0 / 40,
     .head = {.pace = 0.2, .cost = 6e7, .work = 8}},

    /* Walks and the solver answer most queries about a large net, but only some verdicts. The
     * solver has a core of its own, and starts afresh each time. */
    {JOB_ANSWERS, .activity = &activity_answers},
    {JOB_QUERY_SOLVER, &activity_solver, SHORTCUTS_OF_QUERIES, ACTIVITY_ROUND, .weight = 12},
    {JOB_QUERY_WALKS, &activity_walks, SHORTCUTS_OF_QUERIES, FROM_START, .weight = 2},
    {JOB_VERDICT_SOLVER, &activity_solver, SHORTCUTS_OF_VERDICT, ACTIVITY_ROUND,
     .weight = 6.0 / 8},
    {JOB_VERDICT_WALKS, &activity_walks, SHORTCUTS_OF_VERDICT, FROM_START, .weight = 1.0 / 8},

    /* An error at the end of a long clock is out of reach for all others. */
    {JOB_CLOCK_PROBE, &activity_clock_probe, SEARCH_AS_FIRED, ACTIVITY_ROUND, .weight = 1.0 / 2,
     .head = {.pace = 64, .cost = 1.5e9, .work = 48}},

    /* Together, probes add an eighth to a search that finds no error. Spin takes the first
     * order, and what it finds in a moment must not take twenty times as long here. Random
     * probes are not reduced, and so reach deep errors that reduction buries. */
    {JOB_PROBE, &activity_probe, SEARCH_AS_FIRED, FROM_START, .weight = 1.0 / 20,
     .head = {.pace = 32, .cost = 2.5e8, .work = 8}},
    {JOB_REVERSED_PROBE, &activity_probe, SEARCH_REVERSED, ACTIVITY_ROUND, .weight = 1.0 / 40},
    {JOB_RANDOM_PROBE, &activity_probe, SEARCH_SHUFFLED, ACTIVITY_ROUND, .weight = 1.0 / 40},
    {JOB_SHORT_PROBES, &activity_short_probes, SEARCH_SHUFFLED,
     ACTIVITY_ROUND | ACTIVITY_OVERTIME, .weight = 1.0 / 40,
     .head = {.pace = 0.5, .cost = 3e7, .work = 8}},

    /* A parallel leader searches again what the turns of its task have not completed. */
    {JOB_TURNS, &activity_turn, 0, ACTIVITY_ROUND, .weight = 1.0 / 3},
    {JOB_OVERTIME, &activity_turn, 0, ACTIVITY_OVERTIME, .weight = 0},

    /* A spare core goes to a waiting task, or else to probes with new seeds. */
    {JOB_SPARE_TURNS, &activity_turn, 0, ACTIVITY_SPARE, .weight = 0},
    {JOB_SPARE_PROBES, &activity_spare_probes, SEARCH_SHUFFLED, ACTIVITY_SPARE, .weight = 0},

    /* A warning may take as long again as the verdict. */
    {JOB_VACUITY, &activity_vacuity, 0, ACTIVITY_CLOSING, .weight = 1},

    /* Walks and the solver again, for the CTL and LTL queries about a net, and their
       conditions. */
    {JOB_FORMULA_SOLVER, &activity_solver, SHORTCUTS_OF_FORMULAS, ACTIVITY_ROUND, .weight = 6},
    {JOB_FORMULA_WALKS, &activity_walks, SHORTCUTS_OF_FORMULAS, FROM_START, .weight = 2},

    {.activity = NULL}};
