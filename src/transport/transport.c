/* transport.c - the boxes between partitions. See transport.h.
 *
 * A parallel search divides the states among partitions, which run on threads or in MPI
 * processes (ranks). It proceeds in rounds: each partition reads the boxes (message buffers)
 * that were filled for it in the round before, and fills one for every partition.
 *
 * There are two sets of outboxes, which change places in each round. Within a process the
 * receiver reads the sender's box. A rank has a third set, into which it receives; it can work
 * on one box while the others are still under way.
 */
#include "transport/transport.h"

/* Boxes are padded to multiples of LINE bytes, against false sharing. Sets 0 and 1 are the
 * outboxes, of which t->side is being filled; RECEIVED is the third set. */
enum { LINE = 128, RECEIVED = 2 };

/* Sets up n partitions, of which this process runs t->n_local from t->first on: all of them, or
 * with `ranks` just one. False if memory ran out. */
bool transport_open(struct transport *t, uint32_t n, struct pool_threads threads,
                    struct ranks *ranks, struct budget *budget) {
  *t = (struct transport){.n = n, .n_local = n, .ranks = ranks, .budget = budget};
  if (ranks != NULL) {
    t->first = ranks->me;
    t->n_local = 1;
  }
  t->pool = pool_open(t->n_local, threads, budget);
  return t->pool != NULL;
}

static uint64_t n_boxes(const struct transport *t) {
  return (uint64_t)(t->ranks == NULL ? 2 : 3) * t->n_local * t->n;
}

static size_t box_bytes(const struct transport *t) {
  return (sizeof(struct box) + t->capacity + BOX_SLACK + LINE - 1) / LINE * LINE;
}

bool transport_make_boxes(struct transport *t, size_t capacity) {
  t->capacity = capacity;
  const size_t bytes = n_boxes(t) * box_bytes(t);
  t->boxes = budget_map(t->budget, BUDGET_OPEN, bytes, false);
  return t->boxes != NULL;
}

void transport_close(struct transport *t) {
  if (t->ranks != NULL)
    t->ranks->finish(t->ranks);
  if (t->boxes != NULL)
    budget_unmap(t->budget, BUDGET_OPEN, t->boxes, n_boxes(t) * box_bytes(t));
  pool_close(t->pool);
  t->boxes = NULL;
  t->pool = NULL;
}

static struct box *box_at(const struct transport *t, uint32_t set, uint32_t local,
                          uint32_t other) {
  const size_t i = ((size_t)set * t->n_local + (local - t->first)) * t->n + other;
  return (struct box *)(void *)(t->boxes + i * box_bytes(t));
}

/* Ends a round: starts to send the filled boxes to the other ranks, and switches sets. */
void transport_exchange(struct transport *t) {
  if (t->ranks != NULL) {
    t->ranks->finish(t->ranks);
    for (uint32_t k = 1; k < t->n; k++) {
      /* A rank reads its boxes in cyclic order from its own number on, so the rank just before
       * this one needs its box first. */
      const uint32_t other = (t->first + t->n - k) % t->n;
      const struct box *out = box_at(t, t->side, t->first, other);
      t->ranks->swap(t->ranks, other, out, sizeof *out + out->used,
                     box_at(t, RECEIVED, t->first, other), sizeof *out + t->capacity);
    }
  }
  t->side ^= 1;
}

/* The box that local partition `from` is filling for partition `to`. */
struct box *transport_outbox(const struct transport *t, uint32_t from, uint32_t to) {
  return box_at(t, t->side, from, to);
}

/* The box that local partition `to` was sent in the last round. Waits until it has arrived. */
const struct box *transport_inbox(const struct transport *t, uint32_t from, uint32_t to) {
  if (transport_is_local(t, from))
    return box_at(t, t->side ^ 1, from, to);
  t->ranks->await(t->ranks, from);
  return box_at(t, RECEIVED, to, from);
}
