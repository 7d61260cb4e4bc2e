/* claim_names.c - names for the unnamed ltl formulas of a Promela model, by which options and
 * trails refer to them.
 *
 * Spin numbers only the unnamed formulas: ltl_0, ltl_1 and so on, and so does Cairn. Older
 * trails and checkpoints are read under revision 0 of Cairn's Promela rules
 * (docs/internals/formats.md), which names a formula by its position among all formulas;
 * lower_revised() is false then. Otherwise that name is an alias, which selects the formula
 * too, unless another claim has it.
 */
#include "lang/promela/lower/lower.h"

#include <string.h>

/* Whether a never claim or an explicitly named formula has this name. */
static bool is_declared(const struct promela_model *m, const char *name) {
  for (uint32_t i = 0; i < m->formulas.n; i++)
    if (m->formulas.at[i]->is_named && strcmp(m->formulas.at[i]->name, name) == 0)
      return true;
  for (uint32_t i = 0; i < m->proctypes.n; i++)
    if (m->proctypes.at[i]->kind == PROMELA_NEVER &&
        strcmp(m->proctypes.at[i]->name, name) == 0)
      return true;
  return false;
}

/* The parser has named each unnamed formula by its position. The last loop drops the aliases
 * ltl_0 to ltl_(next - 1), which the new numbering has used up. */
void lower_name_formulas(struct promela_lower *l) {
  const struct promela_model *m = l->model;
  uint32_t next = 0;
  for (uint32_t i = 0; i < m->formulas.n; i++) {
    struct promela_formula *f = m->formulas.at[i];
    const char *name;
    if (f->is_named)
      continue;
    do
      name = arena_printf(l->arena, "ltl_%u", next++);
    while (is_declared(m, name));
    if (strcmp(name, f->name) != 0 && lower_revised(l, IR_REVISION_1)) {
      f->alias = is_declared(m, f->name) ? NULL : f->name;
      f->name = name;
    }
  }
  for (uint32_t i = 0; i < next && i < m->formulas.n; i++)
    m->formulas.at[i]->alias = NULL;
}
