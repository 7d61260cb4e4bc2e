/* compiled.c - lists predecessors by calling compiled code
 * (native/emit/backward/predecessors.c).
 *
 * `--forget pseudo-root` and `--store comback:backward` need the predecessors of states. Code
 * generated for an action finds them without interpreting its steps.
 *
 * A row is one predecessor state, in a batch that the caller supplies; the cursor says where to
 * resume when the batch is full. The interpreter is predecessors.c. A model with instances is
 * one whose processes start and end (Promela).
 *
 * Its rows are reported through the same functions as the interpreter's, so batches, cursors
 * and limits behave alike. In a model with instances each row is fired forward, because only
 * that gives the numbers of its events.
 *
 * struct walk is the state of the search for one state's predecessors. An action is an edge of
 * a process or a rendezvous, and an event is an action with one outcome.
 */
#include "ir/backward/walk.h"

/* Called by the compiled code for each row. Returns nonzero to stop it. undo_may_fire() counts
 * the row, and sets w->gave_up if the action has too many. undo_found() adds it to the batch,
 * or sets w->full; undo_fire_instances() does so for each event that leads from it to the
 * state. */
static int32_t found(void *context, uint8_t *row, uint32_t action) {
  struct walk *w = context;
  uint8_t *const state = w->row.at;
  if (!undo_may_fire(w))
    return 1;
  w->row.at = row;
  w->action = action;
  w->event = (struct ts_event){action, 0};
  if (w->u->instances != NULL)
    undo_fire_instances(w);
  else
    undo_found(w);
  w->row.at = state;
  return undo_is_stopped(w);
}

/* Lists the predecessors through one action. The compiled code returns TS_NONE if it did not
 * finish; unless a full batch was the cause, the result is then unknown. */
void undo_list_compiled(struct walk *w, uint32_t action) {
  const struct ts_lister lister = {found, w};
  if (ts_code(w->ts)->list_compiled(w->row.at, action, &lister) == TS_NONE && !w->full)
    w->gave_up = true;
}
