/* pilot.c - runs the pilot, then the search that tests its observations. See pilot.h. */
#include "driver/methods/pilot.h"

#include "search/forget/first.h"
#include "ts/assuming.h"
#include "ts/product/shape.h"

void pilot_close(struct pilot *p) {
  observed_close(p->observed);
  p->observed = NULL;
}

/* The pilot's visitor: records the values of each state. */
static bool observe(void *visitor, const struct search_visited *visited) {
  struct pilot *p = visitor;
  observed_add(p->observed, visited->state, visited->length);
  p->stage = PILOT_ASSUMED;
  return true;
}

struct confirming {
  struct pilot *pilot;
  const struct search_options *original; /* the caller's; its visitor is called too */
  uint32_t prefix;                       /* bytes of a state before those of the system */
};

/* The visitor of the real search. A state that adds to the observations refutes them. */
static bool confirm(void *visitor, const struct search_visited *visited) {
  const struct confirming *c = visitor;
  const uint8_t *state = visited->state + c->prefix;
  if (!observed_add(c->pilot->observed, state, visited->length - c->prefix))
    return c->original->visit == NULL || c->original->visit(c->original->visitor, visited);
  c->pilot->stage = PILOT_REFUTED;
  return false;
}

static void run_pilot(struct pilot *p, const struct ts *ts,
                      const struct search_options *options, struct budget *budget,
                      struct search_result *result) {
  struct search_options first = first_options(options);
  p->stage = PILOT_REFUTED; /* until the first state is observed */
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
  p->cost = (struct search_first){.is_complete = first_is_complete(&first, result),
                                  .visited = result->stats.visited,
                                  .events = result->stats.events,
                                  .bytes = observed_bytes(p->observed),
                                  .seconds = result->stats.seconds};
}

/* Without memory for the wrapper nothing is assumed, which only keeps more states. */
static void run_assuming(struct pilot *p, const struct ts *ts,
                         const struct search_options *original, struct budget *budget,
                         struct search_result *result) {
  const uint32_t prefix = ts->shape->product_of != NULL ? PRODUCT_BYTES : 0;
  struct ts *wrapped = p->wraps ? assuming_open(ts, p->observed, prefix, budget) : NULL;
  struct confirming confirming = {p, original, prefix};
  struct search_options options = *original;
  options.visit = confirm;
  options.visitor = &confirming;
  search_run(wrapped != NULL ? wrapped : ts, &options, budget, result);
  assuming_close(wrapped);
}

bool pilot_search(struct pilot *p, const struct ts *ts, const struct search_options *options,
                  struct budget *budget, struct search_result *result) {
  /* The search for a goal reuses the observations of the safety search, and makes none. */
  if (p->stage == PILOT_DUE && ts->shape->product_of != NULL)
    p->stage = PILOT_NONE;
  const enum pilot_stage stage = p->stage;
  if (stage == PILOT_DUE)
    run_pilot(p, ts, options, budget, result);
  else if (stage == PILOT_ASSUMED)
    run_assuming(p, ts, options, budget, result);
  else
    search_run(ts, options, budget, result);
  if (result->limit == SEARCH_PROCESS_SLOTS && stage != PILOT_NONE)
    p->stage = PILOT_DUE; /* the state layout will change */
  if (p->stage != PILOT_ASSUMED)
    pilot_close(p);
  if (stage != PILOT_NONE) {
    result->stats.first = p->cost;
    result->stats.first.is_used = result->stats.first.is_pilot = true;
    result->stats.first.has_held = p->stage == PILOT_ASSUMED;
  }
  return p->stage == stage && result->limit != SEARCH_PROCESS_SLOTS;
}
