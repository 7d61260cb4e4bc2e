/* transport.c - the boxes between partitions. See transport.h.
 *
 * There are two sets of outboxes, which change places in each round. Within a process the
 * receiver reads the sender's box. A rank has a third set, into which it receives; it can work
 * on one message while the others are still under way.
 *
 * A set is ordered by the other partition, and then by the local one. So the boxes between two
 * ranks are adjacent, and become one message when the gaps between them are closed.
 */
#include "transport/transport.h"

#include <assert.h>
#include <stdatomic.h>

/* Boxes are padded to multiples of LINE bytes, against false sharing. Sets 0 and 1 are the
 * outboxes. */
enum { LINE = 128, RECEIVED = 2 };

bool transport_open(struct transport *t, uint32_t n, struct pool_threads threads,
                    struct ranks *ranks, struct budget *budget) {
  *t = (struct transport){.n = n, .n_local = n, .ranks = ranks, .budget = budget};
  if (ranks != NULL) {
    assert(ranks->n <= n);
    t->first = transport_first_of(t, ranks->me);
    t->n_local = transport_first_of(t, ranks->me + 1) - t->first;
    threads.n = 1;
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

/* The words of a bit set over the partitions. */
static size_t set_words(const struct transport *t) {
  return (t->n + 63) / 64;
}

/* `posted` has a bit set over the senders for each receiver, or in a rank, one over the
 * receivers for each local sender. */
static size_t posted_words(const struct transport *t) {
  return t->n_local * set_words(t);
}

static size_t arrived_bytes(const struct transport *t) {
  return t->ranks == NULL ? 0 : (size_t)t->n * t->n_local * sizeof(struct box *);
}

/* The boxes, followed by `posted` and `arrived`. */
static size_t all_bytes(const struct transport *t) {
  return n_boxes(t) * box_bytes(t) + 2 * posted_words(t) * sizeof *t->posted + arrived_bytes(t);
}

bool transport_make_boxes(struct transport *t, size_t capacity) {
  t->capacity = capacity;
  t->boxes = budget_map(t->budget, BUDGET_OPEN, all_bytes(t), false);
  if (t->boxes == NULL)
    return false;
  t->posted = (_Atomic uint64_t *)(void *)(t->boxes + n_boxes(t) * box_bytes(t));
  t->arrived = (const struct box **)(void *)(t->boxes + all_bytes(t) - arrived_bytes(t));
  return true;
}

void transport_close(struct transport *t) {
  if (t->ranks != NULL)
    t->ranks->finish(t->ranks);
  if (t->boxes != NULL)
    budget_unmap(t->budget, BUDGET_OPEN, t->boxes, all_bytes(t));
  pool_close(t->pool);
  t->boxes = NULL;
  t->pool = NULL;
}

static struct box *box_at(const struct transport *t, uint32_t set, uint32_t local,
                          uint32_t other) {
  const size_t i = ((size_t)set * t->n + other) * t->n_local + (local - t->first);
  return (struct box *)(void *)(t->boxes + i * box_bytes(t));
}

/* The position in `posted` of a box's bit. */
static size_t bit_of(const struct transport *t, uint32_t set, uint32_t from, uint32_t to) {
  const size_t row = (size_t)set * t->n_local + (t->ranks == NULL ? to : from - t->first);
  return 64 * row * set_words(t) + (t->ranks == NULL ? from : to);
}

/* The end of the round orders these accesses. */
void transport_post(const struct transport *t, uint32_t from, uint32_t to, uint64_t used) {
  const size_t bit = bit_of(t, t->side, from, to);
  box_at(t, t->side, from, to)->used = used;
  atomic_fetch_or_explicit(&t->posted[bit / 64], UINT64_C(1) << bit % 64, memory_order_relaxed);
}

/* The bits of `posted` from this one to the end of its word. */
static uint64_t posted_from(const struct transport *t, size_t bit) {
  return atomic_load_explicit(&t->posted[bit / 64], memory_order_relaxed) >> bit % 64;
}

bool transport_is_posted(const struct transport *t, uint32_t from, uint32_t to) {
  return posted_from(t, bit_of(t, t->side, from, to)) & 1;
}

uint32_t transport_next_sender(const struct transport *t, uint32_t to, uint32_t k) {
  while (k < t->n && t->ranks == NULL) {
    const uint32_t from = (to + k) % t->n, to_end = t->n - from, to_word = 64 - from % 64;
    const uint64_t bits = posted_from(t, bit_of(t, t->side ^ 1, from, to));
    if (bits != 0) {
      k += (uint32_t)__builtin_ctzll(bits);
      break;
    }
    k += MIN_OF(to_end, to_word);
  }
  return MIN_OF(k, t->n);
}

/* ---- between ranks ---- */

static size_t bytes_in_message(const struct box *box) {
  return sizeof *box + (box->used + sizeof *box - 1) / sizeof *box * sizeof *box;
}

/* Sends the boxes for a rank as one message, and starts to receive those from it. */
static void swap_with(struct transport *t, uint32_t rank) {
  const uint32_t first = transport_first_of(t, rank), end = transport_first_of(t, rank + 1);
  uint8_t *const message = (uint8_t *)box_at(t, t->side, t->first, first);
  size_t size = 0;
  for (uint32_t to = first; to < end; to++)
    for (uint32_t from = t->first; from < t->first + t->n_local; from++) {
      const struct box *box = box_at(t, t->side, from, to);
      const size_t bytes = bytes_in_message(box);
      if (size > 0)
        memmove(message + size, box, bytes);
      size += bytes;
    }
  t->ranks->swap(t->ranks, rank, message, size, box_at(t, RECEIVED, t->first, first),
                 (size_t)(end - first) * t->n_local * box_bytes(t));
}

/* A rank reads its messages in cyclic order from its own number on, so the rank just before
 * this one needs its message first. */
static void swap_with_all(struct transport *t) {
  const uint32_t n_ranks = t->ranks->n;
  t->ranks->finish(t->ranks);
  for (uint32_t from = t->first; from < t->first + t->n_local; from++)
    for (uint32_t to = 0; to < t->n; to++)
      if (!transport_is_posted(t, from, to))
        box_at(t, t->side, from, to)->used = 0;
  memset(t->arrived, 0, arrived_bytes(t));
  for (uint32_t k = 1; k < n_ranks; k++)
    swap_with(t, (t->ranks->me + n_ranks - k) % n_ranks);
}

static const struct box **arrived_at(const struct transport *t, uint32_t from, uint32_t to) {
  return &t->arrived[(size_t)from * t->n_local + (to - t->first)];
}

/* Waits for the message of a rank, and finds the boxes in it. */
static void receive_from(const struct transport *t, uint32_t rank) {
  const uint32_t first = transport_first_of(t, rank), end = transport_first_of(t, rank + 1);
  const uint8_t *at = (const uint8_t *)box_at(t, RECEIVED, t->first, first);
  t->ranks->await(t->ranks, rank);
  for (uint32_t to = t->first; to < t->first + t->n_local; to++)
    for (uint32_t from = first; from < end; from++) {
      const struct box *box = (const struct box *)(const void *)at;
      *arrived_at(t, from, to) = box;
      at += bytes_in_message(box);
    }
}

/* ---- a round ---- */

void transport_exchange(struct transport *t) {
  if (t->ranks != NULL)
    swap_with_all(t);
  t->side ^= 1;
  const size_t words = posted_words(t);
  for (size_t i = 0; i < words; i++)
    atomic_store_explicit(&t->posted[t->side * words + i], 0, memory_order_relaxed);
}

struct box *transport_outbox(const struct transport *t, uint32_t from, uint32_t to) {
  return box_at(t, t->side, from, to);
}

const struct box *transport_inbox(const struct transport *t, uint32_t from, uint32_t to) {
  if (transport_is_local(t, from))
    return box_at(t, t->side ^ 1, from, to);
  if (*arrived_at(t, from, to) == NULL)
    receive_from(t, (uint32_t)((uint64_t)from * t->ranks->n / t->n));
  return *arrived_at(t, from, to);
}
