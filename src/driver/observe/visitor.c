/* visitor.c - observes each marking of a net. See visitor.h.
 *
 * A sequential search updates the token counts (net/survey.h) and the queries directly. A
 * partition, or a run of a swarm, updates a private block that is merged later: the maximal
 * token counts, followed by a copy of the queries' findings.
 */
#include "driver/observe/visitor.h"

#include "ts/product/product.h"

#include <string.h>

static struct net_findings *findings_in(void *block) {
  return (struct net_findings *)(void *)((struct net_maxima *)block + 1);
}

static const struct net_findings *findings_of(const void *block) {
  return (const struct net_findings *)(const void *)((const struct net_maxima *)block + 1);
}

static const uint8_t *marking_of(const struct visitor *v, const uint8_t *state) {
  return v->is_of_product ? ts_product_system(state) : state;
}

/* The visitor of a sequential search; false stops it. It normally surveys just the event
 * (firing) that led here. In a product, the event may move only the claim, so the whole marking
 * is surveyed. */
static bool visit(void *visitor, const struct search_visited *visited) {
  const struct visitor *v = visitor;
  if (v->is_of_product || visited->from == STORE_NONE)
    net_survey_state(v->survey, &v->survey->max, marking_of(v, visited->state));
  else
    net_survey_event(v->survey, visited->state, visited->by.action, visited->from);
  if (v->samples != NULL && !v->is_of_product && visited->from != STORE_NONE)
    net_samples_note(v->samples, v->survey->model->fire, visited->by.action, visited->state);
  return v->queries == NULL || net_queries_visit(v->queries, visited->state);
}

/* Starts a block with the answers that are already known. */
static void begin_block(const void *visitor, void *block) {
  const struct visitor *v = visitor;
  if (v->queries != NULL)
    memcpy(findings_in(block), v->queries->known, v->queries->bytes);
}

/* Records a marking in a block. True if that decided a query, or none is left open. */
static bool visit_block(const void *visitor, void *block, const uint8_t *state, uint32_t) {
  const struct visitor *v = visitor;
  net_survey_state(v->survey, block, marking_of(v, state));
  return v->queries != NULL && net_queries_evaluate(v->queries, findings_in(block), state);
}

static bool merge_block(void *visitor, const void *block) {
  const struct visitor *v = visitor;
  net_survey_merge(v->survey, block);
  return v->queries == NULL || net_queries_merge(v->queries, findings_of(block));
}

bool visitor_is_done(const struct visitor *v, const void *block) {
  return v->queries != NULL && findings_of(block)->n_open == 0;
}

/* A block's size is rounded up to 8 bytes. */
void visitor_attach(struct visitor *v, struct search_options *search) {
  const size_t bytes = sizeof(struct net_maxima) + (v->queries == NULL ? 0 : v->queries->bytes);
  v->summary =
      (struct search_summary){(bytes + 7) & ~(size_t)7, begin_block, visit_block, merge_block};
  search->visit = visit;
  search->visitor = v;
  search->summary = &v->summary;
}
