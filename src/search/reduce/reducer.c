/* reducer.c - opens, saves and closes the reductions of a worker. */
#include "search/reduce/reducer.h"

#include "search/frontier/frontier.h"

/* Whether the ignoring problem matters. It does not if only deadlocks can be found. In a
 * product with a claim, a model state must get the same reduced set for every state of the
 * claim, so these provisos are not used (docs/methods/por.md). */
static bool may_ignore(const struct reduction_kind *kind, const struct ts_shape *shape) {
  return !((kind->traits & REDUCTION_CHOOSES) && shape->product_of != NULL) &&
         (shape->n_faults > 0 || shape->n_properties > 0 || ts_notes(shape)->n_statements > 0);
}

bool reducer_uses_marks(const struct ts_shape *shape, const struct search_options *options) {
  const struct reduction_kind *kind = options->reduce.kind;
  return kind != NULL && (kind->traits & REDUCTION_CHOOSES) && may_ignore(kind, shape) &&
         (options->order.kind->traits & FRONTIER_NUMBERED) && options->forget.kind == NULL;
}

bool reducer_open(struct reducer *r, const struct ts_shape *shape,
                  const struct search_options *options, struct budget *budget) {
  const struct reduction_kind *kind = options->reduce.kind;
  r->chooses = (kind->traits & REDUCTION_CHOOSES) != 0;
  r->chooses_same = r->chooses && shape->product_of != NULL;
  r->may_ignore = may_ignore(kind, shape);
  const struct reduction_config config = {.shape = shape,
                                          .budget = budget,
                                          .rank = options->reduce.action_rank,
                                          .parameter = options->reduce.parameter};
  const struct reduction_kind *beside =
      shape->product_of == NULL ? options->reduce.beside : NULL;
  const unsigned traits = kind->traits | (beside == NULL ? 0 : beside->traits);
  r->puts_in_order = config.rank != NULL && (traits & REDUCTION_ORDERED) != 0;
  r->tells_fired = (traits & (REDUCTION_HEARS | REDUCTION_LOSES | REDUCTION_FAILS)) != 0;
  worth_open(&r->worth, &options->reduce);
  const bool is_path =
      (options->order.kind->traits & FRONTIER_STACK) && options->forget.kind == NULL;
  r->asks_to_fire = r->chooses && r->may_ignore && !is_path;
  r->streaks.rest.budget = budget;
  r->kind = kind;
  r->reduction = kind->open(&config);
  r->beside_kind = beside;
  r->beside = beside == NULL ? NULL : beside->open(&config);
  return r->reduction != NULL && (r->beside != NULL || beside == NULL);
}

void reducer_close(struct reducer *r, struct budget *budget) {
  if (r->reduction != NULL)
    r->kind->close(r->reduction);
  if (r->beside != NULL)
    r->beside_kind->close(r->beside);
  r->reduction = r->beside = NULL;
  streaks_free(&r->streaks);
  onward_free(&r->onward, budget);
}

bool reducer_pass(struct reducer *r, struct budget *budget, struct sink *sink) {
  if (r->reduction != NULL && !r->kind->pass(r->reduction, sink))
    return false;
  if (r->chooses && !(onward_pass(&r->onward, budget, sink) && streaks_pass(&r->streaks, sink)))
    return false;
  if (r->beside != NULL && !r->beside_kind->pass(r->beside, sink))
    return false;
  return true;
}
