/* compiled.c - rows before a state, found by compiled code
 * (native/emit/backward/predecessors.c).
 *
 * They take the way of the interpreter's rows, so batches, cursors and limits are the same.
 * Where there are instances a row is fired forward, for only that numbers its events.
 */
#include "ir/backward/walk.h"

static int32_t found(void *context, uint8_t *row, uint32_t action) {
  struct walk *w = context;
  uint8_t *const state = w->row.at;
  if (!undo_may_fire(w))
    return 1;
  w->row.at = row;
  w->action = action;
  w->event = (struct ts_event){action, 0};
  if (w->u->seats != NULL)
    undo_fire_seats(w);
  else
    undo_found(w);
  w->row.at = state;
  return undo_is_over(w);
}

void undo_by_code(struct walk *w, uint32_t action) {
  const struct ts_lister lister = {found, w};
  if (ts_code(w->ts)->list_compiled(w->row.at, action, &lister) == TS_NONE && !w->full)
    w->cannot = true;
}
