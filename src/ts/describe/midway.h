/* midway.h - counts the sampled states in which a process is in the middle of a handler.
 *
 * This is a part of the profile (profile.h). Making the handlers atomic would remove those
 * states.
 */
#ifndef CAIRN_TS_DESCRIBE_MIDWAY_H
#define CAIRN_TS_DESCRIBE_MIDWAY_H

#include "ts/ts.h"

#include "base/budget.h"

enum { MIDWAY_LISTED = 6 };

struct midway_handler {
  const char *process, *file; /* the former is the template's name */
  uint32_t first_line, last_line;
  uint64_t states; /* states with a process in the handler's middle */
};

struct midway_table {
  uint64_t states; /* with a process in the middle of any handler, while two are busy */
  uint32_t n;
  struct midway_handler handler[MIDWAY_LISTED]; /* the handlers with the most states first */
};

struct midway;

/* NULL if the language has no handlers, or that would take more than `allowed` bytes. The other
 * functions accept NULL. */
struct midway *midway_open(const struct ts_shape *, struct budget *, uint64_t allowed);
void midway_close(struct midway *);
/* Adds a state that stands for `weight` states. */
void midway_add(struct midway *, const uint8_t *state, uint64_t weight);
struct midway_table midway_rank(const struct midway *);

#endif
