/* wording.h - calls a model's own print functions (ts_printer), also through a product.
 *
 * A model knows only its own states and events. A product puts the claim's state in front of
 * each state, and repeats each event for each edge of the claim, so both are translated first.
 */
#ifndef CAIRN_TS_DESCRIBE_WORDING_H
#define CAIRN_TS_DESCRIBE_WORDING_H

#include "ts/ts.h"

/* Print the value of a slot, and what an event does in a state. False if the model has no
 * function for it; `text` is then unchanged. */
bool wording_value(const struct ts_shape *, uint32_t slot, const uint8_t *state, char *text,
                   size_t size);
bool wording_event(const struct ts_shape *, struct ts_event, const uint8_t *state, char *text,
                   size_t size);
/* Prints a whole state as newline-terminated lines, with other control characters replaced.
 * False if the model prints nothing. */
bool wording_state(const struct ts_shape *, const uint8_t *state, char *text, size_t size);

/* The buffer size for wording_state(). Longer text is truncated. */
#define WORDING_STATE 4096u

#endif
