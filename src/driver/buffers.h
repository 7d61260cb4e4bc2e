/* buffers.h - the checks that find out how large the buffers of weak memory must be.
 *
 * A *pass* is an ordinary check with the options --buffer and --full-buffer. One that stops at
 * a full buffer and never meets one holds for buffers of any size. One that commits a full
 * buffer can only find errors, or show that there are none up to its bound.
 */
#ifndef CAIRN_DRIVER_BUFFERS_H
#define CAIRN_DRIVER_BUFFERS_H

#include "options/options.h"

#include "base/arena.h"

struct buffers_pass {
  uint32_t bound; /* 0: there is no such pass */
  uint32_t stops; /* at a full buffer; no bool, since ranks send the struct as bytes */
};

/* The first pass. There is none if the options leave nothing to choose. */
struct buffers_pass buffers_first(const struct options *);
/* The pass after one that has stopped at a full buffer, or has committed and found no error.
 * After a violation, only the other properties remain, and get one more pass that finds it too.
 */
struct buffers_pass buffers_next(const struct options *, struct buffers_pass,
                                 bool has_violation);

/* Options with their own storage. */
struct buffers_options;

/* The options of a pass. Without a pass, they are those of a quick check without weak memory,
 * which writes no file. `inputs` has the files that an earlier pass has read, which are copied,
 * or is NULL. NULL if memory ran out. */
struct buffers_options *buffers_options_open(const struct options *, struct buffers_pass,
                                             struct arena *inputs);
struct options *buffers_options_get(struct buffers_options *);
void buffers_options_close(struct buffers_options *); /* accepts NULL */

#endif
