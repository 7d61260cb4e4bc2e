/* widen.c - handles places of a net that overflow their counters. See widen.h.
 *
 * A net with several unbounded places can fill the memory before any counter overflows. So a
 * short search for a *pump* comes first: a firing sequence that can repeat forever and adds
 * tokens (net/pump.h). If it succeeds and nothing else is requested, the search ends early.
 */
#include "driver/attempt/widen.h"

#include "net/pump.h"

#include <assert.h>

enum {
  FIRST_WORK = 1 << 14, /* for a pump before a search */
  MIN_WORK = 1 << 20,   /* the least for a pump after a search */
  WORK_FACTOR = 8,      /* after an overflow, it gets this multiple of the search's work */
  FEW_STATES = 1000,    /* state limit of a search whose verdict is known */
  FIRST_BITS = 8        /* the width of a counter at first */
};

bool widen_applies(const struct attempt *a) {
  const struct net_model *net = loaded_net(a->variant->loaded);
  return net != NULL && !a->plan->config->nets.has_fixed_bits && net->shape->n_faults > 0;
}

/* The only model error of a net is an overflow. */
static bool has_overflowed(const struct attempt *a) {
  return a->result.limit != SEARCH_ANSWERED &&
         (a->result.error.kind == SEARCH_MODEL_ERROR ||
          (a->result.has_failed_event && a->search.keep_going));
}

/* True if the command asks neither for other errors nor for the statistics of a bounded
 * search. */
static bool may_end_early(const struct attempt *a) {
  const struct config *config = a->plan->config;
  const struct search_options *s = &a->search;
  return a->system.product == NULL && a->task->query == NULL &&
         !config->properties.invariants.is_given && !s->keep_going &&
         !(config->properties.named & ~(uint64_t)(OPTIONS_SAFETY | OPTIONS_TERMINAL)) &&
         s->limit.states == 0 && s->limit.depth == 0 && s->limit.visits == 0 &&
         s->checkpoint.resume == NULL && s->checkpoint.write == NULL &&
         s->parallel.ranks == NULL;
}

/* Makes the pump the attempt's error. Its trail is a run of the net alone, even if a claim was
 * checked. The result takes over pump->event. */
static void report(struct attempt *a, const struct pump *pump) {
  struct search_result *r = &a->result;
  budget_free(r->budget, BUDGET_OTHER, r->error.trail.event, r->trail_bytes);
  r->trail_bytes = pump_bytes(pump);
  r->error = (struct search_error){.kind = SEARCH_UNBOUNDED,
                                   .index = TS_FLAWS * pump->place + TS_UNBOUNDED,
                                   .trail = {0, pump->n_events, pump->n_repeated, pump->event}};
  r->verdict = SEARCH_VIOLATED;
  if (r->stats.errors == 0)
    r->stats.errors++;
  if (a->system.product == NULL)
    return;
  system_close(&a->system);
  (void)system_open(&a->system, a->variant->loaded, NULL);
  a->outcome.shape = a->system.base->shape;
}

/* A pump is known, so the search gets only FEW_STATES to find another error, and that limit is
 * never reported. Hands the pump's events to the result, or frees them. */
static bool search_with_known_pump(struct attempt *a, const struct pump *pump) {
  struct search_result *r = &a->result;
  a->search.limit.states = FEW_STATES;
  const bool is_valid = attempt_search(a);
  a->search.limit.states = 0;
  if (r->limit == SEARCH_MAX_STATES)
    r->limit = r->ended_by = SEARCH_NO_LIMIT;
  const bool has_other_error =
      r->error.kind != SEARCH_NO_ERROR && r->error.kind != SEARCH_MODEL_ERROR;
  if (is_valid && r->limit != SEARCH_ANSWERED && !has_other_error)
    report(a, pump);
  else
    budget_free(a->plan->loaded->budget, BUDGET_OTHER, pump->event, pump_bytes(pump));
  return is_valid;
}

/* Looks for a pump if the search ended at an overflow or ran out of memory. After an overflow,
 * a pump saves repeating the search with wider counters, so the effort grows with its work. */
static void look_for_pump_after(struct attempt *a, const struct net_model *net,
                                double deadline) {
  const struct search_result *r = &a->result;
  const bool overflowed = r->error.kind == SEARCH_MODEL_ERROR;
  const bool lacked_memory = r->error.kind == SEARCH_NO_ERROR && r->limit == SEARCH_MEMORY;
  if (r->limit == SEARCH_ANSWERED || (!overflowed && !lacked_memory))
    return;
  const uint64_t work = MIN_WORK + (overflowed ? WORK_FACTOR * r->work : 0);
  struct pump pump = {0};
  if (pump_find(net, work, deadline, &pump))
    report(a, &pump);
}

/* Returns whether the result is valid, as attempt_search() does. */
bool widen_search(struct attempt *a, double deadline) {
  assert(widen_applies(a));
  const struct net_model *net = loaded_net(a->variant->loaded);
  struct pump pump = {0};
  if (may_end_early(a) && pump_find(net, FIRST_WORK, deadline, &pump))
    return search_with_known_pump(a, &pump);
  const bool is_valid = attempt_search(a);
  if (is_valid)
    look_for_pump_after(a, net, deadline);
  return is_valid;
}

bool widen_is_unbounded(const struct net_model *net, uint64_t work, double deadline) {
  struct pump pump;
  if (!pump_find(net, MIN_WORK + WORK_FACTOR * work, deadline, &pump))
    return false;
  budget_free(arena_budget(net->net->arena), BUDGET_OTHER, pump.event, pump_bytes(&pump));
  return true;
}

/* With --keep-going, an earlier error hides the overflows of an unbounded net. */
static bool is_unbounded(const struct attempt *a, double deadline) {
  if (a->result.error.kind == SEARCH_UNBOUNDED || a->result.error.kind == SEARCH_MODEL_ERROR)
    return a->result.error.kind == SEARCH_UNBOUNDED;
  return widen_is_unbounded(loaded_net(a->variant->loaded), a->result.work, deadline);
}

/* A layout size of 0 stands for counters of FIRST_BITS. */
uint32_t widen_next_bits(const struct attempt *a) {
  const uint32_t bits = a->variant->key.layout_size;
  return 2 * (bits == 0 ? FIRST_BITS : bits);
}

bool widen_is_needed(const struct attempt *a, double deadline) {
  return widen_applies(a) && has_overflowed(a) && widen_next_bits(a) <= WIDEN_MAX_BITS &&
         !is_unbounded(a, deadline);
}
