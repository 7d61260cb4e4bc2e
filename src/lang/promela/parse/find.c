/* find.c - searches and measures expressions that may share values. See ast_expr.h. */
#include "lang/promela/parse/ast_expr.h"

#include "base/bits.h"

struct search {
  promela_test *test;
  const void *context;
  uint64_t walk; /* 0 until it meets a shared value */
};

static const struct promela_expr *find(const struct promela_expr *e, struct search *s) {
  if (e == NULL || s->test(e, s->context))
    return e;
  if (e->shared != NULL) {
    s->walk = s->walk != 0 ? s->walk : ++*e->shared->n_walks;
    if (e->shared->last_walk == s->walk)
      return NULL;
    e->shared->last_walk = s->walk;
  }
  const struct promela_expr *found = find(e->a, s);
  found = found != NULL ? found : find(e->b, s);
  found = found != NULL ? found : find(e->c, s);
  for (uint32_t i = 0; i < e->arguments.n && found == NULL; i++)
    found = find(e->arguments.at[i], s);
  return found;
}

const struct promela_expr *promela_find(const struct promela_expr *e, promela_test *test,
                                        const void *context) {
  return find(e, &(struct search){test, context, 0});
}

uint32_t promela_size(const struct promela_expr *e) {
  if (e == NULL || e->shared != NULL)
    return e == NULL ? 0 : e->shared->size;
  uint64_t size = UINT64_C(1) + promela_size(e->a) + promela_size(e->b) + promela_size(e->c);
  for (uint32_t i = 0; i < e->arguments.n; i++)
    size += promela_size(e->arguments.at[i]);
  return (uint32_t)MIN_OF(size, UINT32_MAX);
}

bool promela_is_use_of(const struct promela_expr *e, const void *variable) {
  return e->variable == variable;
}
