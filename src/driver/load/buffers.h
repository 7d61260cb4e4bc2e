/* buffers.h - the checks that find out how large the buffers of weak memory must be.
 *
 * A *pass* is an ordinary check with the options --buffer, --full-buffer and --reading. One
 * that stops at a full buffer and never meets one holds for buffers of any size. One that
 * commits a full buffer can only find errors, or show that there are none up to its bound. One
 * that merges old values can only prove.
 */
#ifndef CAIRN_DRIVER_LOAD_BUFFERS_H
#define CAIRN_DRIVER_LOAD_BUFFERS_H

#include "options/options.h"

#include "base/arena.h"

/* Without bool and enum, since ranks send the struct as bytes. */
struct buffers_pass {
  uint32_t bound;     /* 0: there is no such pass */
  uint32_t when_full; /* enum ts_full_buffer */
  uint32_t reading;   /* enum ts_reading */
  uint32_t omits_trails, omits_checkpoints;
};

/* The options of a pass that the user has not given. Checkpoints store these bits. */
enum buffers_chosen {
  BUFFERS_CHOSE_BOUND = 1,
  BUFFERS_CHOSE_WHEN_FULL = 2,
  BUFFERS_CHOSE_READING = 4
};

unsigned buffers_chosen(const struct options *, struct buffers_pass);
/* True if the option is among these. */
bool buffers_is_chosen(enum option, unsigned chosen);
/* The pass that has these options. */
struct buffers_pass buffers_pass_of(const struct options *);
struct buffers_pass buffers_first(const struct options *);
/* The pass after one that has stopped at a full buffer, or has committed and found no error.
 * After a violation, only the other properties remain, and get one more pass that finds it too.
 */
struct buffers_pass buffers_next(const struct options *, struct buffers_pass,
                                 bool has_violation);

/* Options with their own storage. */
struct buffers_options;

/* The options of a pass. Without a pass, they are those of a quick check without weak memory,
 * which writes no file and no message. `inputs` has the files that an earlier pass has read,
 * which are copied, or is NULL. NULL if memory ran out. */
struct buffers_options *buffers_options_open(const struct options *, struct buffers_pass,
                                             struct arena *inputs);
/* The user's options, from those of a resumed pass. NULL if memory ran out. */
struct buffers_options *buffers_options_restore(const struct options *, unsigned chosen);
struct options *buffers_options_get(struct buffers_options *);
/* A stream for the messages of a pass that are not to be shown. */
FILE *buffers_options_discard(struct buffers_options *);
void buffers_options_close(struct buffers_options *); /* accepts NULL */

#endif
