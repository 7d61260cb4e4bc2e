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
    if (strcmp(v->name, name) == 0 &&
        (best == NULL ||
         (distance(v) < distance(best) && (model == NULL || promela_revised(model)))))
      best = v;
  }
  return best;
}
