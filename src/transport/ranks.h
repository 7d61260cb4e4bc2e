/* ranks.h - the ranks (processes) of an MPI job, as the rest of Cairn sees them.
 *
 * One thread makes all calls, except where `allows_threads` says otherwise. There are no error
 * returns: where a message cannot be delivered, the implementation ends every process or waits
 * for ever (heartbeat.h). A *collective* function is called by all ranks, in the same order.
 */
#ifndef CAIRN_TRANSPORT_RANKS_H
#define CAIRN_TRANSPORT_RANKS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

struct ranks_member {
  uint32_t number; /* its number in the whole job */
  uint32_t host;   /* the number of the lowest rank that shares its memory */
  char host_name[64];
};

/* The messages from one rank to another arrive in order if they have the same channel. */
enum ranks_channel { RANKS_HEARTBEAT, RANKS_WORK };

struct ranks_message {
  uint32_t from;
  size_t size;
  void *bytes; /* the receiver frees them with free() */
};

struct ranks {
  uint32_t me, n;
  const struct ranks_member *member; /* by rank */
  bool allows_threads;               /* a second thread may call post() and fetch() */

  /* Starts to send `bytes` to another rank, and to receive at most `capacity` bytes from it. */
  void (*swap)(struct ranks *, uint32_t other, const void *out, size_t bytes, void *in,
               size_t capacity);
  /* Waits until the last message from that rank is there. May be called again. */
  void (*await)(struct ranks *, uint32_t other);
  /* Waits until all swaps are complete. */
  void (*finish)(struct ranks *);
  /* Collective: replaces the bytes by their bitwise OR over all ranks. */
  void (*merge)(struct ranks *, void *bytes, size_t n);

  /* Sends a copy of the bytes, without waiting. The other rank must fetch it before close(). */
  void (*post)(struct ranks *, uint32_t to, enum ranks_channel, const void *bytes, size_t n);
  /* Takes a message from any rank. False if none comes within these seconds. */
  bool (*fetch)(struct ranks *, enum ranks_channel, double seconds, struct ranks_message *);

  /* Collective: the ranks that are members, in their order. NULL in the others. */
  struct ranks *(*subset)(struct ranks *, bool is_member);
  /* Collective, last. For all ranks of the job, it shuts MPI down. */
  void (*close)(struct ranks *);
  /* Ends all ranks of the job, and makes this the launcher's exit status. */
  void (*abort)(struct ranks *, int status);
};

enum { RANKS_ABI = 2 }; /* changes with any of these types */

struct ranks_module { /* exported by the module as `cairn_ranks` */
  uint32_t abi;
  struct ranks *(*open)(void); /* NULL if MPI allows no further threads in the process */
};

/* Loads and starts MPI, once in a process. NULL: `why` says what to install. */
struct ranks *ranks_open(char *why, size_t size);

/* Collective: all get the bytes of rank `from`. */
static inline void ranks_broadcast(struct ranks *ranks, uint32_t from, void *bytes, size_t n) {
  if (ranks->me != from)
    memset(bytes, 0, n);
  ranks->merge(ranks, bytes, n);
}

/* Collective: the least of the ranks' values. */
uint64_t ranks_least(struct ranks *, uint64_t value);

/* The ranks on the host of this one, itself included. */
uint32_t ranks_on_host(const struct ranks *, uint32_t rank);

#endif
