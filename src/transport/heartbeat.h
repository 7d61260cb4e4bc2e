/* heartbeat.h - notices a rank that has fallen silent, for which the others would wait for
 * ever.
 *
 * A rank may rightly work for hours without a message, so a thread of its own sends the beats:
 * between rank 0 and each other rank. It counts its own ticks and not the time, so a job that
 * is suspended as a whole loses no rank.
 *
 * The beats also pass a request to stop on to rank 0, since a rank that has no work would not
 * act on it.
 */
#ifndef CAIRN_TRANSPORT_HEARTBEAT_H
#define CAIRN_TRANSPORT_HEARTBEAT_H

#include "transport/ranks.h"

struct heartbeat_options {
  double deadline; /* by clock_real(); from then on the job is in a hurry. 0: there is none */
  /* Called on the heartbeat's thread. It must end the process. */
  void (*on_silence)(void *context, uint32_t rank, uint32_t seconds);
  void *context;
};

struct heartbeat;

/* Collective. NULL in all ranks if there is only one, or if one cannot have the thread. */
struct heartbeat *heartbeat_start(struct ranks *, struct heartbeat_options);
/* Collective; accepts NULL. Returns once each rank has heard the last beat of its partners. */
void heartbeat_stop(struct heartbeat *);

#endif
