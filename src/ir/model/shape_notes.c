/* shape_notes.c - creates the notes of a shape on first use.
 *
 * The shape (ts/ts.h) is the constant description of a model that searches and reports use. Its
 * notes hold the information for reports that only some languages provide.
 */
#include "ir/ir.h"

#include "ts/ts.h"

/* Casting away const is safe, because a shape under construction is not yet shared. */
struct ts_notes *ir_notes(const struct ir_model *m, struct ts_shape *shape) {
  if (shape->notes == NULL)
    shape->notes = ARENA_NEW(m->arena, struct ts_notes);
  return (struct ts_notes *)(uintptr_t)shape->notes;
}
