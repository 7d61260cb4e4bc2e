/* sweep.c - a partition's share of the passes of OWCTY. See sweep.h.
 *
 * A state's number is its ref.
 *
 * No arcs are kept: a pass fires states again and sends the successors to their owners. It
 * fires all events, also under partial order reduction. The graph between the stored states
 * then has every arc of the reduced one and only real arcs, so it gives the same verdict.
 */
#include "search/parallel/sweep.h"

#include "search/fire.h"
#include "search/migration/migration.h"
#include "search/polling.h"
#include "search/reduce/choose.h"

#include "base/prefetch.h"

#include <string.h>

/* Begun by sweep_begin_reach(), sweep_begin_trim() and sweep_begin_link(). */
enum pass { REACH, TRIM, LINK };

/* For REACH and TRIM: the number of arcs from the set to a state, and of accepting ones among
 * them. The counters saturate, which can only keep too many states. For LINK: the
 * predecessor. */
union entry {
  struct {
    uint32_t arcs, accepting;
  };
  struct {
    uint32_t parent, nth;
  };
};

struct sweep {
  enum pass pass;
  uint64_t known; /* states that were expanded */
  /* bit sets: the set; reached in this pass; where passes start */
  uint64_t *inside, *seen, *start;
  union entry *entry;
  uint32_t *queue;
  uint16_t *sender; /* of LINK: the predecessor's partition */
  uint64_t head, tail;
  struct open open; /* the state that is being fired, if is_partial */
  bool is_partial;
  uint32_t nth;
  size_t bytes;
};

static size_t set_bytes(uint64_t states) {
  return (states / 64 + 1) * sizeof(uint64_t);
}

/* One block holds the struct, a buffer for the state that is being fired, the three bit sets,
 * and the arrays by state number. */
static struct sweep *allocate(struct partition *p) {
  const uint64_t n = p->at.taken;
  const size_t row = ts_stride(p->search.shape), set = set_bytes(n);
  const size_t bytes = sizeof(struct sweep) + row + 3 * set +
                       n * (sizeof(union entry) + sizeof(uint32_t) + sizeof(uint16_t));
  struct sweep *s =
      n < UINT32_MAX ? budget_map(p->budget, BUDGET_OTHER, bytes, bytes >= BUDGET_HUGE) : NULL;
  if (s == NULL)
    return NULL;
  s->known = n;
  s->bytes = bytes;
  s->open.row = (uint8_t *)(s + 1);
  s->open.into = &p->fired;
  s->inside = (uint64_t *)(void *)(s + 1) + row / 8;
  s->seen = s->inside + set / 8;
  s->start = s->seen + set / 8;
  s->entry = (union entry *)(void *)(s->start + set / 8);
  s->queue = (uint32_t *)(void *)(s->entry + n);
  s->sender = (uint16_t *)(void *)(s->queue + n);
  return s;
}

/* If the search is complete, migrating to a more compact store may free the memory. */
void sweep_open(struct partition *p) {
  const struct status *sum = &p->team->sum;
  struct sweep *s = allocate(p);
  if (s == NULL && sum->found == sum->level_end && search_migrate(&p->search, NULL, 0, 0))
    s = allocate(p);
  p->sweep = s;
  p->status->count = s == NULL;
  for (uint64_t i = 0; s != NULL && i < s->known; i++) {
    bits_set(s->inside, i);
    if (bits_test(p->targets, i))
      bits_set(s->start, i);
  }
}

void sweep_close(struct partition *p) {
  if (p->sweep != NULL)
    budget_unmap(p->budget, BUDGET_OTHER, p->sweep, p->sweep->bytes);
  p->sweep = NULL;
}

/* Queues the start states. For LINK, the entries are filled with UINT32_MAX, which means no
 * predecessor yet. */
static void begin_at_starts(struct partition *p, enum pass pass) {
  struct sweep *s = p->sweep;
  s->pass = pass;
  s->head = s->tail = 0;
  memcpy(s->seen, s->start, set_bytes(s->known));
  for (uint64_t i = 0; i < s->known; i++)
    if (bits_test(s->start, i))
      s->queue[s->tail++] = (uint32_t)i;
  memset(s->entry, pass == LINK ? 0xFF : 0, s->known * sizeof *s->entry);
  p->status->count = s->tail;
}

void sweep_begin_reach(struct partition *p) {
  begin_at_starts(p, REACH);
}

void sweep_begin_link(struct partition *p) {
  begin_at_starts(p, LINK);
}

/* Shrinks the set to what REACH has seen, and removes and queues the states without an arc from
 * it. */
void sweep_begin_trim(struct partition *p) {
  struct sweep *s = p->sweep;
  const uint64_t reached = s->tail;
  s->pass = TRIM;
  s->head = s->tail = 0;
  memcpy(s->inside, s->seen, set_bytes(s->known));
  for (uint64_t k = 0; k < reached; k++)
    if (s->entry[s->queue[k]].arcs == 0) {
      bits_clear(s->inside, s->queue[k]);
      s->queue[s->tail++] = s->queue[k];
    }
  p->status->count = s->tail;
}

/* The states with an accepting arc from the set are where the next pass starts. */
void sweep_measure(struct partition *p) {
  struct sweep *s = p->sweep;
  memset(s->start, 0, set_bytes(s->known));
  for (uint64_t i = 0; i < s->known; i++)
    if (bits_test(s->inside, i)) {
      p->status->count++;
      if (s->entry[i].accepting > 0)
        bits_set(s->start, i);
    }
}

/* Handles an arc from the set to state i. */
static void arrive(struct sweep *s, uint32_t i, const struct ts_edge *edge, uint64_t parent) {
  union entry *entry = &s->entry[i];
  const bool accepts = (edge->note & WIRE_ACCEPTING) != 0;
  if (s->pass == TRIM) {
    entry->accepting -= accepts && entry->accepting != UINT32_MAX;
    entry->arcs -= entry->arcs != UINT32_MAX;
    if (entry->arcs == 0) {
      bits_clear(s->inside, i);
      s->queue[s->tail++] = i;
    }
    return;
  }
  if (s->pass == REACH) {
    entry->accepting += accepts && entry->accepting != UINT32_MAX;
    entry->arcs += entry->arcs != UINT32_MAX;
  } else if (entry->parent == UINT32_MAX && (accepts || !bits_test(s->start, i))) {
    *entry = (union entry){.parent = (uint32_t)parent, .nth = edge->event.choice};
    s->sender[i] = (uint16_t)edge->event.action;
  }
  if (!bits_test(s->seen, i)) {
    bits_set(s->seen, i);
    s->queue[s->tail++] = i;
  }
}

/* Looks up the successors that have arrived, and handles the arcs to those in the set. */
static void take(struct partition *p) {
  struct sweep *s = p->sweep;
  struct rows *rows = &p->arrived;
  p->search.store_kind->find(p->worker.store, rows, 0, rows->batch.n);
  for (uint32_t i = 0; i < rows->batch.n; i++)
    if (rows->ref[i] < s->known)
      prefetch_write(&s->entry[rows->ref[i]]);
  for (uint32_t i = 0; i < rows->batch.n; i++)
    if (rows->ref[i] < s->known && bits_test(s->inside, rows->ref[i]))
      arrive(s, (uint32_t)rows->ref[i], &rows->batch.edge[i], rows->pred[i]);
}

/* Fires the next queued state, or continues it. As in round.c, the index of a successor is
 * scaled by `each` to leave space for the note of a reduced set, which is 0 here. */
static void fire_next(struct partition *p) {
  struct sweep *s = p->sweep;
  struct worker *w = &p->worker;
  struct rows *rows = &p->fired;
  struct open *open = &s->open;
  const struct ts *ts = p->search.ts;
  const uint32_t from = rows->batch.n, each = w->reducer.uses_por ? POR_NOTE_MAX + 1 : 1;
  if (!s->is_partial) {
    open->number = s->queue[s->head++];
    open->length = p->search.store_kind->get(w->store, open->number, (uint8_t *)(s + 1));
    open->cursor = (struct ts_event){0, 0};
    s->nth = 0;
    p->status->load++;
  }
  s->is_partial = worker_fire(w, open, &open->cursor, NULL);
  worker_keep_states(rows, from);
  worker_hash(w, open, from);
  for (uint32_t i = from; i < rows->batch.n; i++) {
    const uint64_t marks =
        ts_code(ts)->marks(ts, open->row, open->length, rows->batch.edge[i].event);
    rows->number[i] = wire_tag(open->number, each * s->nth++, marks & 1 ? WIRE_ACCEPTING : 0);
  }
  w->clock.work += rows->batch.n - from + 1;
}

/* One round of a pass: handles the arcs that have arrived, then fires queued states until a
 * message buffer is full. The count is not 0 while work is left. wire_end() takes a bound on
 * the parents' numbers, which have 32 bits here. */
void sweep_round(struct partition *p) {
  const struct sweep *s = p->sweep;
  struct worker *w = &p->worker;
  const uint32_t batch_size = rows_batch_size(p->search.shape);
  wire_begin(p);
  wire_receive(p, NULL, take);
  wire_end_notes(p);
  while (wire_send(p) && (s->is_partial || s->head < s->tail) && !p->search.stop &&
         w->clock.ending == SEARCH_NO_LIMIT) {
    for (uint32_t i = 0; i < batch_size && p->fired.batch.n < batch_size &&
                         (s->is_partial || s->head < s->tail) && !p->search.stop;
         i++)
      fire_next(p);
    if (w->clock.work >= w->clock.next)
      worker_check_limits(w);
  }
  wire_end(p, UINT32_MAX);
  p->status->count = s->tail - s->head + s->is_partial + p->fired.batch.n;
}

uint64_t sweep_first(const struct partition *p) {
  uint64_t i = 0;
  while (!bits_test(p->sweep->inside, i))
    i++;
  return i;
}

/* LINK has left all of the set in `seen`, and each query removes one. */
struct lineage_step sweep_link(struct partition *p, uint64_t number, bool *again) {
  struct sweep *s = p->sweep;
  const union entry entry = s->entry[number];
  *again = !bits_test(s->seen, number);
  bits_clear(s->seen, number);
  return (struct lineage_step){entry.parent == UINT32_MAX ? STORE_NONE : entry.parent,
                               s->sender[number], entry.nth};
}
