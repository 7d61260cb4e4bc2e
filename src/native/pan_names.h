/* pan_names.h - what embedded C may use of the internals of pan, Spin's verifier. */
#ifndef CAIRN_NATIVE_PAN_NAMES_H
#define CAIRN_NATIVE_PAN_NAMES_H

#include "base/arena.h"
#include "base/text.h"
#include "ts/memory.h"

#define PAN_NAMES_TEXT 200u

/* The variable cairn_pan of the compiled text. */
struct pan_names {
  struct ts_trail_requests requests;
  char error[PAN_NAMES_TEXT]; /* the argument of uerror(), or "" */
  int in_expression; /* the running fragment is a c_expr; set only under IR_CONDITIONS */
};

/* Prints the definitions of cairn_pan and of the names in `uses` (enum ir_pan_names). */
void pan_names_define(unsigned uses, struct text *);
/* After a call has aborted, copies the reason to `sentence` (PAN_NAMES_TEXT bytes) and clears
 * `error`. */
void pan_names_take_error(struct pan_names *, char *sentence);
/* Returns a compiler's or loader's message, with advice if it is about a missing name. */
const char *pan_names_explain(struct arena *, const char *complaint);

#endif
