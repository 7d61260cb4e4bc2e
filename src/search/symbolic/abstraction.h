/* abstraction.h - which counters and buffers a coarse run (coarse.h) does not keep exact.
 *
 * The *cuts* of a counter divide its values into ranges, and an abstract state has the first
 * value of the range. With the cuts 0, 1 and 1000, the *image* of 420 is 1.
 *
 * An abstract buffer may hold any sequence of the messages that were ever sent to it. Its
 * cells are 0 in the image, except that it may keep its length and its first message.
 *
 * Paths (abstract_path.h) find further cuts and messages, and cells that need more precision.
 * These take effect in abstraction_update(), so the abstraction is constant during a search.
 * While a refinement is pending, the abstraction is *stale*, and the search proves nothing.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_ABSTRACTION_H
#define CAIRN_SEARCH_SYMBOLIC_ABSTRACTION_H

#include "search/symbolic/view.h"

#include "search/statistics.h"

#include <stdatomic.h>

/* With more, a counter or a buffer stays exact. */
enum { ABSTRACTION_CUTS = 48, ABSTRACTION_MESSAGES = 64 };

/* What the searches have seen of a cell. Their threads share it, and it only grows. */
struct cell_usage {
  _Atomic uint32_t values; /* the most in one node */
  atomic_bool is_counter;  /* some step adds to it */
};

static inline void cell_usage_note_values(struct cell_usage *u, uint32_t n) {
  uint32_t known = atomic_load_explicit(&u->values, memory_order_relaxed);
  while (known < n && !atomic_compare_exchange_weak(&u->values, &known, n))
    continue;
}

static inline void cell_usage_note_counter(struct cell_usage *u) {
  if (!atomic_load_explicit(&u->is_counter, memory_order_relaxed))
    atomic_store(&u->is_counter, true);
}

/* True if it is a counter with at least this many values. */
static inline bool cell_usage_counts(const struct cell_usage *u, uint32_t values) {
  return atomic_load_explicit(&u->is_counter, memory_order_relaxed) &&
         atomic_load_explicit(&u->values, memory_order_relaxed) >= values;
}

struct abstract_counter {
  bool needs_values;        /* it is to be exact */
  uint32_t n_cuts, n_found; /* the cuts in effect; those and the new ones */
  int32_t cut[ABSTRACTION_CUTS];
};

enum buffer_kept {
  KEEPS_NOTHING,
  KEEPS_FRONT /* the length and the first message */,
  KEEPS_ALL
};

struct abstract_buffer {
  const struct ts_channel *channel;
  enum buffer_kept kept, needed;
  uint32_t n_messages, n_found; /* the messages in effect; those and the new ones */
  int32_t *message;
};

struct abstract_cell {
  struct abstract_counter *counter; /* NULL unless it has been abstract as one */
  struct abstract_buffer *buffer;   /* the buffer of which it is a part; or NULL */
  uint32_t field, position; /* its place in `buffer`; the length has the field TS_NONE */
  bool is_abstract;
};

struct abstraction {
  struct state_view view; /* a state has no image if a buffer has an unknown message */
  const struct ts_stepper *stepper;
  const int32_t *initial; /* by cell; it is its own image */
  struct arena *arena;
  struct abstract_cell *cell;
  struct abstract_buffer *buffer; /* by channel of the notes */
  uint32_t n_counters, n_buffers; /* the counters and buffers that are abstract */
  bool is_stale, has_new_cuts;
};

struct precision {
  enum buffer_kept kept; /* what each buffer keeps at least */
  uint32_t values;       /* a counter with fewer stays exact */
};

/* At first, everything is exact. */
struct abstraction *abstraction_open(const struct ts_stepper *, const int32_t *initial,
                                     struct arena *);
/* Applies what the paths have found, and this precision. True if that changes the abstraction,
 * so that the search must begin again. */
bool abstraction_update(struct abstraction *, struct precision, const struct cell_usage *);

/* These three may make it stale. The first is true if the bound splits no range already. */
bool abstraction_add_cut(struct abstraction *, uint32_t cell, int64_t bound);
void abstraction_add_message(struct abstraction *, struct abstract_buffer *, const int32_t *);
void abstraction_refine(struct abstraction *, uint32_t cell);

/* The range of the value. */
struct interval abstraction_range(const struct abstract_counter *, int64_t value);
/* Names what is abstract, but no buffer to which nothing is sent. NULL if that leaves nothing.
 */
const struct search_abstracted *abstraction_describe(const struct abstraction *);

static inline const int32_t *abstraction_message(const struct abstract_buffer *b, uint32_t i) {
  return b->message + (size_t)i * b->channel->n_fields;
}

#endif
