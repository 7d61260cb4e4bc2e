/* locals.c - see locals.h. */
#include "lang/promela/parse/locals.h"

#include "lang/promela/parse/remark.h"

#include <string.h>

static uint32_t distance(const struct promela_variable *v) {
  return v->call != NULL ? 2 : v->depth > 1 ? 1 : 0;
}

struct promela_variable *promela_local_named(struct promela_model *model,
                                             const struct promela_proctype *p,
                                             const char *name) {
  struct promela_variable *best = NULL;
  for (uint32_t i = 0; i < p->variables.n; i++) {
    struct promela_variable *v = p->variables.at[i];
    if (strcmp(v->name, name) != 0)
      continue;
    bool is_nearer = best != NULL && distance(v) < distance(best);
    if (model != NULL)
      is_nearer = promela_record_revision(model, IR_REVISION_3, is_nearer);
    if (best == NULL || is_nearer)
      best = v;
  }
  return best;
}
