/* claim_names.c - matches the names given with --claim. See claim_names.h. */
#include "driver/load/claim_names.h"

#include "ir/ir.h"
#include "ts/claim.h"

#include "base/characters.h"

#include <string.h>

bool claim_names_given(struct config_list names, const struct claim *claim) {
  return config_lists(names, claim->name) ||
         (claim->alias != NULL && config_lists(names, claim->alias));
}

bool claim_names_has(const struct ir_model *model, const char *name) {
  for (uint32_t i = 0; i < model->claims.n; i++)
    if (claim_has_name(&model->claims.at[i], name))
      return true;
  for (uint32_t i = 0; i < model->unselected.n; i++)
    if (strcmp(model->unselected.at[i], name) == 0)
      return true;
  return false;
}

/* A claim that is left unchecked counts too. */
static bool has_claim(const struct ts_shape *shape, const char *name) {
  for (uint32_t i = 0; i < shape->n_claims; i++)
    if (claim_has_name(&shape->claim[i], name))
      return true;
  for (uint32_t i = 0; i < shape->n_unchecked; i++)
    if (shape->unchecked[i].claim != NULL && strcmp(shape->unchecked[i].claim, name) == 0)
      return true;
  return false;
}

static const char *known_names(struct arena *arena, const struct ts_shape *shape) {
  const struct ts_notes *notes = ts_notes(shape);
  struct characters names = {0};
  for (uint32_t i = 0; i < shape->n_claims + notes->n_unselected; i++) {
    const bool is_selected = i < shape->n_claims;
    if (is_selected && (claim_is_label(&shape->claim[i]) || shape->claim[i].is_requested))
      continue;
    characters_printf(arena, &names, "%s%s", names.n == 0 ? "" : ", ",
                      is_selected ? shape->claim[i].name
                                  : notes->unselected[i - shape->n_claims]);
  }
  return characters_text(&names);
}

const char *claim_names_unknown(struct arena *arena, const struct ts_shape *shape,
                                struct config_list names) {
  uint32_t cursor = 0;
  for (const char *text; (text = config_next(names, &cursor)) != NULL;) {
    if (strcmp(text, "none") == 0 || has_claim(shape, text))
      continue;
    const char *known = known_names(arena, shape);
    return arena_printf(
        arena, "the model has no claim '%.200s'%s%.600s", text,
        *known == '\0' ? ", nor any other: use --ltl to check a formula" : ": it has ", known);
  }
  return NULL;
}
