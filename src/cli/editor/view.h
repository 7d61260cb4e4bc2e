/* view.h - one position of a run, in the terms of the Debug Adapter Protocol.
 *
 * Each process is a thread, at the statement that it executes next. It has a frame for each
 * call of an inline around that, and one of its own. The caller owns the bodies of responses
 * that the functions return.
 */
#ifndef CAIRN_CLI_EDITOR_VIEW_H
#define CAIRN_CLI_EDITOR_VIEW_H

#include "cli/editor/recording.h"

#include "ts/describe/explain.h"

struct debug_view {
  struct recording *recording;
  uint32_t position;
  uint32_t previous;                   /* where a step back leads */
  json_int_t first_line, first_column; /* 0 or 1, as the client counts */
  bool has_uris;                       /* the client writes paths as URIs */
  json_t *names;       /* the names of all threads so far; an id is 1 + an index */
  struct arena *arena; /* lasts while the position does; NULL before the first */
  struct ts_waiters processes;
};

void view_move(struct debug_view *, uint32_t position);
void view_close(struct debug_view *);

/* The thread that moves next; at the end, the one that is to blame. */
json_int_t view_focus(struct debug_view *);
/* The innermost call in which the thread is, or NULL. */
const struct ts_call *view_call(struct debug_view *, json_int_t thread);
/* True if this thread moves in the step to a position, and starts outside the call, if any. */
bool view_moves(const struct debug_view *, json_int_t thread, uint32_t position,
                const struct ts_call *outside);

json_t *view_threads(struct debug_view *);
json_t *view_stack(struct debug_view *, json_int_t thread, json_int_t first, json_int_t levels);
json_t *view_scopes(struct debug_view *, json_int_t frame);
json_t *view_variables(struct debug_view *, json_int_t reference);
/* As recording_evaluate(), but the frame's locals need no qualifier, and its parameters stand
 * for their arguments. */
bool view_evaluate(struct debug_view *, json_int_t frame, const char *expression,
                   json_t **text);

#endif
