/* unreduce.c - undoes statement merging, slicing and the clearing of dead variables.
 *
 * These passes replace edges and initial values, but keep the originals, and record what they
 * change in place as patches. Reports need the originals, and so does a model that is compiled
 * again with other reductions or more process slots.
 */
#include "ir/ir.h"
#include "ir/opt/opt.h"

#include <assert.h>
#include <string.h>

struct ir_patch {
  struct ir_patch *earlier;
  void *at, *old;
  size_t bytes;
};

void *ir_patch(struct ir_model *m, const void *object, size_t bytes) {
  struct ir_patch *patch = ARENA_NEW(m->arena, struct ir_patch);
  *patch = (struct ir_patch){m->patches, (void *)(uintptr_t)object,
                             ARENA_ARRAY(m->arena, bytes, uint8_t), bytes};
  memcpy(patch->old, object, bytes);
  m->patches = patch;
  return patch->at;
}

static void restore(struct ir_variable *v) {
  if (v->original_initial == NULL)
    return;
  v->initial = v->original_initial;
  v->original_initial = NULL;
}

/* Also removes the xr/xs checks, which depend on the layout. */
void ir_unreduce(struct ir_model *m) {
  m->n_merged = 0;
  m->n_cleared = 0;
  m->applied = 0;
  m->merges_unfairly = false;
  m->merges_selects = false;
  m->removes_ended = false;
  for (uint32_t i = 0; i < m->n_globals; i++)
    restore(m->global[i]);
  for (uint32_t i = 0; i < m->n_processes; i++) {
    struct ir_process *p = m->process[i];
    for (uint32_t k = 0; k < p->n_variables; k++)
      restore(p->variable[k]);
    if (p->original != NULL)
      p->edge = p->original;
    p->original = NULL;
    assert(p->n_cleared <= p->n_starts);
    p->n_starts -= p->n_cleared;
    p->n_cleared = 0;
  }
  for (; m->patches != NULL; m->patches = m->patches->earlier)
    memcpy(m->patches->at, m->patches->old, m->patches->bytes);
  ir_remove_exclusive_checks(m);
}
