/* features.c - which features of a model rule out reductions (ts/reductions.h). See ir.h. */
#include "ir/embedded.h"
#include "ir/ir.h"

uint32_t ir_features(const struct ir_model *m) {
  return (m->embedded != NULL ? 1u << FEATURE_EMBEDDED_C : 0) |
         (m->uses_priority ? 1u << FEATURE_PRIORITIES : 0) |
         (m->uses_priority && m->legacy.keeps_priorities ? 1u << FEATURE_OLD_PRIORITIES : 0) |
         (m->uses_last ? 1u << FEATURE_LAST : 0) |
         (m->synchronous ? 1u << FEATURE_SYNCHRONOUS : 0) |
         (m->status_use.source != NULL ? 1u << FEATURE_STATUS : 0) |
         (m->trace != NULL ? 1u << FEATURE_TRACE : 0) |
         (m->forbids_overflow ? 1u << FEATURE_NO_OVERFLOW : 0);
}

static struct span first_c_text(const struct ir_embedded *c) {
  if (c->fragments.n > 0)
    return c->fragments.at[0]->span;
  for (uint32_t i = 0; i < c->globals.n; i++)
    if (c->globals.at[i].span.source != NULL)
      return c->globals.at[i].span;
  return c->c_states.n > 0 ? c->c_states.at[0].span : (struct span){0};
}

struct span ir_feature_span(const struct ir_model *m, enum model_feature feature) {
  switch (feature) {
  case FEATURE_EMBEDDED_C:
    return first_c_text(m->embedded);
  case FEATURE_OLD_PRIORITIES:
  case FEATURE_PRIORITIES:
    return m->priority_use;
  case FEATURE_LAST:
    return m->last_use;
  case FEATURE_FAIR_STATUS:
  case FEATURE_STATUS:
    return m->status_use;
  case FEATURE_TRACE:
    return m->trace->span;
  default:
    return (struct span){0};
  }
}
