/* symmetry_info.c - see symmetry_info.h.
 *
 * The groups are chosen as for the main searches of the plan, including the trial on a sample
 * of states, for which the model is interpreted.
 */
#include "cli/info/symmetry_info.h"

#include "driver/attempt/system.h"
#include "report/result/symmetry.h"

#include <stdio.h>
#include <string.h>

enum { RUN_SLOTS = 40 /* a search that lacks process slots restarts with more */ };

static const struct system main_search = {.renames_goals = true};

static const struct ts_group *group_for(const struct loaded *l, const struct claim *claim) {
  struct system system = main_search;
  (void)system_choose_group(&system, l, claim);
  return system.symmetry;
}

/* Embedded C rules out all reductions, and must not run here. */
static const struct ts_group *embedded_obstacle(const struct loaded *l) {
  struct ts_group *group = ARENA_NEW(l->arena, struct ts_group);
  group->obstacle =
      (struct ts_obstacle){ts_exclusions[FEATURE_EMBEDDED_C].clause,
                           ir_position(ir_feature_span(l->model, FEATURE_EMBEDDED_C))};
  return group;
}

/* False if the model is too large. */
static bool interpret_reduced(struct loaded *l) {
  l->config.model.compiler = NATIVE_NONE;
  l->how.backward = false;
  l->shares_searches = true;
  l->process_slots = l->model->n_active + RUN_SLOTS;
  l->reductions = REDUCE_SYMMETRY;
  if (!ir_excludes(l->model, REDUCE_DEAD))
    l->reductions |= REDUCE_MERGE | REDUCE_DEAD | REDUCE_SLICE | REDUCE_CALLS;
  return loaded_compile(l, false);
}

bool symmetry_info_analyse(struct symmetry_info *r, struct loaded *l) {
  struct loaded *copy = &r->copy;
  jmp_buf at;
  if (!loaded_is_compiled(l))
    return true;
  if (!loaded_copy(copy, l, true))
    return loaded_fail(l, copy->status, "%s", copy->why);
  if (!loaded_runs_c(copy) && !interpret_reduced(copy))
    return true;
  if (setjmp(at) != 0)
    return loaded_exhausted(l);
  arena_guard(copy->arena, &at);
  r->claim = copy->model->claims.at;
  r->n_claims = copy->model->claims.n;
  r->of_claim = ARENA_ARRAY(copy->arena, r->n_claims, const struct ts_group *);
  r->safety = copy->ts == NULL ? embedded_obstacle(copy) : group_for(copy, NULL);
  for (uint32_t i = 0; i < r->n_claims;) {
    const struct claim *joint =
        copy->ts == NULL ? NULL : system_joint_claim(main_search, copy, i);
    const struct ts_group *group =
        copy->ts == NULL ? r->safety : group_for(copy, joint != NULL ? joint : &r->claim[i]);
    for (uint32_t k = 0; k < (joint != NULL ? joint->joint->n : 1); k++)
      r->of_claim[i++] = group;
  }
  arena_guard(copy->arena, NULL);
  native_close(copy->native);
  copy->native = NULL;
  return true;
}

/* True if both are shown alike. */
static bool has_same_classes(const struct ts_group *a, const struct ts_group *b) {
  if (a->n_classes != b->n_classes || a->n_members != b->n_members)
    return false;
  for (uint32_t i = 0; i < a->n_classes; i++)
    if (a->class[i].n != b->class[i].n || a->class[i].is_ring != b->class[i].is_ring)
      return false;
  for (uint32_t i = 0; i < a->n_members; i++)
    if (strcmp(a->name[i], b->name[i]) != 0)
      return false;
  return true;
}

void symmetry_info_print(const struct symmetry_info *r) {
  if (r->safety == NULL)
    return;
  fputs("symmetry    ", stdout);
  symmetry_print(r->safety, stdout);
  putchar('\n');
  for (uint32_t i = 0; i < r->n_claims; i++) {
    if (has_same_classes(r->of_claim[i], r->safety))
      continue;
    printf("            for %s: ", r->claim[i].description);
    symmetry_print(r->of_claim[i], stdout);
    putchar('\n');
  }
}

void symmetry_info_json(const struct symmetry_info *r, struct json *json) {
  symmetry_write(r->safety, json);
  json_open_array(json, "claim_symmetry", false);
  for (uint32_t i = 0; i < r->n_claims; i++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "name", r->claim[i].name);
    symmetry_write(r->of_claim[i], json);
    json_close_object(json);
  }
  json_close_array(json);
}
