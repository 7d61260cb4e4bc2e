/* transport.h - how the partitions of a search run, and how bytes get from one to another.
 *
 * A search proceeds in rounds. In each, every partition reads the boxes that were filled for it
 * in the round before, and may fill one box for every partition, itself included. Partitions
 * run one after the other on one thread, on a pool of threads, or some in each rank. What they
 * read and write is the same in all three cases.
 *
 * Functions marked "collective" must be called by all ranks, in the same order.
 */
#ifndef CAIRN_TRANSPORT_TRANSPORT_H
#define CAIRN_TRANSPORT_TRANSPORT_H

#include "transport/pool.h"
#include "transport/ranks.h"

struct box {
  uint64_t used;  /* bytes of `data` */
  uint8_t data[]; /* transport.capacity bytes, and BOX_SLACK more that may be read or written */
};

enum { BOX_SLACK = 16 };

struct transport {
  uint32_t n;              /* partitions */
  uint32_t first, n_local; /* the partitions of this process */
  size_t capacity;         /* the capacity of a box */
  struct ranks *ranks;     /* may be NULL */
  struct pool *pool;
  struct budget *budget;
  uint8_t *boxes;
  _Atomic uint64_t *posted;   /* a bit for each outbox */
  const struct box **arrived; /* in a rank, by sender and local receiver; NULL: not yet */
  uint32_t side;              /* which of the two sets of boxes is being filled */
};

/* Each of `ranks` gets a range of the n partitions, and at least one. False if the budget is
 * exhausted; transport_merge() and transport_close() work even then. */
[[nodiscard]] bool transport_open(struct transport *, uint32_t n, struct pool_threads,
                                  struct ranks *, struct budget *);
/* Makes empty boxes. `capacity` must be the same in all ranks. False if the budget is
 * exhausted. */
[[nodiscard]] bool transport_make_boxes(struct transport *, size_t capacity);
void transport_close(struct transport *);

static inline bool transport_is_local(const struct transport *t, uint32_t partition) {
  return partition - t->first < t->n_local;
}

/* The first partition of a rank; n for the rank after the last. */
static inline uint32_t transport_first_of(const struct transport *t, uint32_t rank) {
  return (uint32_t)(((uint64_t)rank * t->n + t->ranks->n - 1) / t->ranks->n);
}

/* Collective: sends the boxes that were filled. Their successors have to be filled anew. */
void transport_exchange(struct transport *);
/* The box that a local partition is filling. */
struct box *transport_outbox(const struct transport *, uint32_t from, uint32_t to);
/* Completes that box, with `used` > 0 bytes. A box that is not posted costs nothing within a
 * process. Each rank sends each other one a message in every round. */
void transport_post(const struct transport *, uint32_t from, uint32_t to, uint64_t used);
bool transport_is_posted(const struct transport *, uint32_t from, uint32_t to);
/* The least k' >= k for which partition (to + k') % n may have sent a box to the local
 * partition `to`, or n if there is none. */
uint32_t transport_next_sender(const struct transport *, uint32_t to, uint32_t k);
/* The box that such a partition has sent; waits until it has arrived. */
const struct box *transport_inbox(const struct transport *, uint32_t from, uint32_t to);

/* Collective: the bitwise OR over all ranks, in place. This gathers and broadcasts, too, if the
 * other ranks pass zeros. */
static inline void transport_merge(const struct transport *t, void *bytes, size_t n) {
  if (t->ranks != NULL && n > 0)
    t->ranks->merge(t->ranks, bytes, n);
}

/* Collective: the least of the ranks' values. */
static inline uint64_t transport_least(const struct transport *t, uint64_t value) {
  return t->ranks == NULL ? value : ranks_least(t->ranks, value);
}

/* Collective: true if it is in every rank. */
static inline bool transport_all(const struct transport *t, bool is_true) {
  uint8_t fails = !is_true;
  transport_merge(t, &fails, 1);
  return is_true && !fails;
}

#endif
