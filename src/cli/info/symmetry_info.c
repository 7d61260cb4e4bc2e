/* symmetry_info.c - finds the groups that the automatic plan would get, without compiling the
 * model. See symmetry_info.h.
 *
 * The reductions change the model, so they are applied to a copy, which is freed with the
 * original.
 */
#include "cli/info/symmetry_info.h"

#include "report/result/symmetry.h"

bool symmetry_info_analyse(struct symmetry_info *r, struct loaded *l) {
  struct loaded *copy = &r->copy;
  jmp_buf at;
  if (!loaded_is_compiled(l))
    return true;
  if (!loaded_copy(copy, l, true))
    return loaded_fail(l, copy->status, "%s", copy->why);
  if (setjmp(at) != 0)
    return loaded_exhausted(l);
  arena_guard(copy->arena, &at);
  if (l->language->finish != NULL)
    l->language->finish(copy->model);
  r->shape = native_find_symmetry(copy->model);
  arena_guard(copy->arena, NULL);
  return true;
}

static const struct ts_group *group_of(const struct symmetry_info *r, uint32_t task) {
  return r->shape == NULL ? NULL : r->shape->symmetry->group[task];
}

static uint32_t n_claims(const struct symmetry_info *r) {
  return r->shape == NULL ? 0 : r->shape->symmetry->n_groups - 1;
}

void symmetry_info_print(const struct symmetry_info *r) {
  const struct ts_group *safety = group_of(r, n_claims(r));
  if (safety == NULL)
    return;
  fputs("symmetry    ", stdout);
  symmetry_print(safety, stdout);
  putchar('\n');
  for (uint32_t i = 0; i < n_claims(r); i++) {
    const struct ts_group *own = group_of(r, i);
    if (own->hash == safety->hash)
      continue;
    printf("            for %s: ", r->shape->claim[i].description);
    symmetry_print(own, stdout);
    putchar('\n');
  }
}

void symmetry_info_json(const struct symmetry_info *r, struct json *json) {
  symmetry_write(group_of(r, n_claims(r)), json);
  json_open_array(json, "claim_symmetry", false);
  for (uint32_t i = 0; i < n_claims(r); i++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "name", r->shape->claim[i].name);
    symmetry_write(group_of(r, i), json);
    json_close_object(json);
  }
  json_close_array(json);
}
