/* reducer.c - opens, saves and closes the reductions of a worker. */
#include "search/reduce/reducer.h"

#include "search/reduce/covering.h"

#include "search/frontier/frontier.h"

/* Whether the ignoring problem matters. It does not if only deadlocks can be found. In a
 * product with a claim, a model state must get the same reduced set for every state of the
 * claim, so these provisos are not used (src/search/reduce/PROOFS.md). */
static bool needs_proviso(const struct reduction_kind *kind, const struct ts_shape *shape) {
  return !((kind->traits & REDUCTION_CHOOSES) && shape->product_of != NULL) &&
         (shape->n_faults > 0 || shape->n_properties > 0 || ts_notes(shape)->n_statements > 0);
}

/* Whether the queue proviso marks the stored states that lead to a fully expanded one. That
 * needs an order that expands states in the order of their discovery. */
bool reducer_uses_marks(const struct ts_shape *shape, const struct search_options *options) {
  const struct reduction_kind *kind = options->reduce.kind;
  return kind != NULL && (kind->traits & REDUCTION_CHOOSES) && needs_proviso(kind, shape) &&
         (options->order.kind->traits & FRONTIER_NUMBERED) && options->forget.kind == NULL;
}

/* Whether the queue proviso may be checked with the batch. For longer states, copying them
 * costs more than waiting for the store. */
static bool may_be_tentative(const struct reducer *r, const struct ts_shape *shape,
                             const struct search_options *options) {
  enum { MAX_STRIDE = 1024 };
  return r->proviso_uses_store && r->secondary == NULL && reducer_uses_marks(shape, options) &&
         options->parallel.partitions == 0 && (options->store.kind->has & STORE_GUESSES) &&
         (options->observer == NULL || options->observer->of_events == 0) &&
         ts_stride(shape) <= MAX_STRIDE;
}

/* A secondary reduction, such as sleep sets, is applied on top of it, except in a product with
 * a claim. */
bool reducer_open(struct reducer *r, const struct ts_shape *shape,
                  const struct search_options *options, struct budget *budget) {
  const struct reduction_kind *kind = options->reduce.kind;
  r->uses_por = (kind->traits & REDUCTION_CHOOSES) != 0;
  r->has_fixed_sets = r->uses_por && shape->product_of != NULL;
  r->needs_proviso = needs_proviso(kind, shape);
  r->is_fair =
      r->has_fixed_sets && options->engine != NULL && options->fairness != SEARCH_UNFAIR;
  const struct reduction_config config = {.shape = shape,
                                          .budget = budget,
                                          .rank = options->reduce.action_rank,
                                          .parameter = options->reduce.parameter,
                                          .is_fair = r->is_fair};
  const struct reduction_kind *secondary =
      shape->product_of == NULL ? options->reduce.secondary : NULL;
  const unsigned traits = kind->traits | (secondary == NULL ? 0 : secondary->traits);
  r->sorts_events = config.rank != NULL && (traits & REDUCTION_ORDERED) != 0;
  r->reports_fired =
      (traits & (REDUCTION_OBSERVES | REDUCTION_MAY_LOSE | REDUCTION_ALLOCATES)) != 0;
  cost_model_open(&r->cost_model, &options->reduce);
  const bool is_path =
      (options->order.kind->traits & FRONTIER_STACK) && options->forget.kind == NULL;
  r->proviso_uses_store = r->uses_por && r->needs_proviso && !is_path;
  r->stack_proviso.rest.budget = budget;
  r->kind = kind;
  r->reduction = kind->open(&config);
  r->secondary_kind = secondary;
  r->secondary = secondary == NULL ? NULL : secondary->open(&config);
  return r->reduction != NULL && (r->secondary != NULL || secondary == NULL) &&
         (!may_be_tentative(r, shape, options) || tentative_open(&r->tentative, shape, budget));
}

void reducer_close(struct reducer *r, struct budget *budget) {
  if (r->reduction != NULL)
    r->kind->close(r->reduction);
  if (r->secondary != NULL)
    r->secondary_kind->close(r->secondary);
  r->reduction = NULL;
  r->secondary = NULL;
  stack_proviso_free(&r->stack_proviso);
  queue_proviso_free(&r->queue_proviso, budget);
  tentative_close(&r->tentative, budget);
  covering_close(r->covering);
  r->covering = NULL;
}

bool reducer_serialize(struct reducer *r, struct budget *budget, struct sink *sink) {
  if (r->reduction != NULL && !r->kind->serialize(r->reduction, sink))
    return false;
  if (r->uses_por && !(queue_proviso_serialize(&r->queue_proviso, budget, sink) &&
                       stack_proviso_serialize(&r->stack_proviso, sink)))
    return false;
  if (r->secondary != NULL && !r->secondary_kind->serialize(r->secondary, sink))
    return false;
  return true;
}
