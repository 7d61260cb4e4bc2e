/* ranks.h - the processes of a distributed search, as a transport sees them.
 *
 * All calls come from one thread. There are no error returns: where a message cannot be
 * delivered, the implementation ends every process.
 */
#ifndef CAIRN_TRANSPORT_RANKS_H
#define CAIRN_TRANSPORT_RANKS_H

#include <stddef.h>
#include <stdint.h>

struct ranks {
  uint32_t me, n;
  /* Starts to send `bytes` to another rank, and to receive at most `room` bytes from it. */
  void (*swap)(struct ranks *, uint32_t other, const void *out, size_t bytes, void *in,
               size_t room);
  /* Waits until the last message from that rank is there. May be called again. */
  void (*await)(struct ranks *, uint32_t other);
  /* Waits until everything that was started is complete. */
  void (*finish)(struct ranks *);
  /* Called by all ranks together: replaces the bytes by their bitwise OR over all ranks. */
  void (*merge)(struct ranks *, void *bytes, size_t n);
};

#endif
