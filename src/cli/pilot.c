/* pilot.c - a search that observes, and one that assumes and tests. See pilot.h. */
#include "cli/pilot.h"

#include "search/forget/first.h"

void pilot_close(struct pilot *p) {
  observed_close(p->observed);
  p->observed = NULL;
}

static bool observe(void *visitor, const struct search_visited *visited) {
  struct pilot *p = visitor;
  observed_add(p->observed, visited->state, visited->length);
  p->stage = PILOT_ASSUMED;
  return true;
}

static bool confirm(void *visitor, const struct search_visited *visited) {
  struct pilot *p = visitor;
  if (observed_add(p->observed, visited->state, visited->length))
    p->stage = PILOT_REFUTED;
  return p->stage == PILOT_ASSUMED;
}

static void run_pilot(struct pilot *p, const struct ts *ts,
                      const struct search_options *options, struct budget *budget,
                      struct search_result *result) {
  struct search_options first = first_options(options);
  p->stage = PILOT_REFUTED; /* until there is a state */
  p->observed = observed_open(ts->shape, budget);
  if (p->observed == NULL) {
    *result = (struct search_result){.budget = budget};
    return;
  }
  first.visit = observe;
  first.visitor = p;
  if (p->states > 0 && (first.limit.states == 0 || p->states < first.limit.states))
    first.limit.states = p->states;
  search_run_once(ts, &first, budget, result);
  p->cost = (struct search_first){.is_whole = first_is_whole(&first, result),
                                  .visited = result->figures.visited,
                                  .events = result->figures.events,
                                  .bytes = observed_bytes(p->observed),
                                  .seconds = result->figures.seconds};
}

bool pilot_search(struct pilot *p, const struct ts *ts, const struct search_options *options,
                  struct budget *budget, struct search_result *result) {
  const enum pilot_stage stage = p->stage;
  struct search_options proper = *options;
  if (stage == PILOT_ASSUMED) {
    proper.visit = confirm;
    proper.visitor = p;
  }
  if (stage == PILOT_DUE)
    run_pilot(p, ts, options, budget, result);
  else
    search_run(ts, &proper, budget, result);
  if (result->limit == SEARCH_PLACES && stage != PILOT_NONE)
    p->stage = PILOT_DUE; /* there will be other slots */
  if (p->stage != PILOT_ASSUMED)
    pilot_close(p);
  if (stage != PILOT_NONE) {
    result->figures.first = p->cost;
    result->figures.first.is_used = result->figures.first.is_pilot = true;
    result->figures.first.has_held = p->stage == PILOT_ASSUMED;
  }
  return p->stage == stage && result->limit != SEARCH_PLACES;
}
