/* waiting.c - expanded states that wait for the owners of their successors.
 *
 * Only a successor's owner knows whether it is new, which partial order reduction and state
 * caching both need to learn.
 *
 * Rows sent in one round are stored in the next, and the answers are read in the round after
 * that. Until then a state waits, for either of two reasons:
 *
 *   - It was reduced. The reduced set is accepted if some successor was new or still open when
 *     it arrived, or was known to lead to a fully expanded state. Otherwise the state is fired
 *     again, with another set or in full. This is the queue proviso;
 * src/search/PROOFS.md has the argument.
 *   - It has a node, which must stay in the tree until its children hold their own references.
 */
#include "search/error/errors.h"
#include "search/fire.h"
#include "search/parallel/team.h"
#include "search/reduce/choose.h"
#include "search/tree/tree.h"

#include <string.h>

/* Flags of a waiter: it holds a node; it awaits answers; a successor was new or open
 * (WIRE_OPEN); one leads to a fully expanded state (WIRE_LEADS); it is being fired in full. */
enum { HOLDS = 1, ASKS = 2, HAS_OPEN = 4, LEADS = 8, IS_IN_FULL = 16 };
enum { MAX_TRIES = 4 }; /* reduced sets of one state: each takes two more rounds */

/* A row carries this many bits of its ticket, and above them its store_asked_revisit(). */
enum { TICKET_BITS = 28 };

/* With a reduction, a slot has space for a copy of the state after the struct. */
size_t waiting_bytes(const struct team *t) {
  return sizeof(struct waiter) +
         (t->whole.options->reduce.kind == NULL ? 0 : ts_stride(t->whole.shape));
}

bool waiting_open(struct partition *p) {
  assert(p->team->at.window <= 1u << TICKET_BITS);
  const size_t bytes = p->team->at.window * waiting_bytes(p->team);
  p->waiting = bytes == 0 ? NULL : budget_map(p->budget, BUDGET_OPEN, bytes, false);
  return bytes == 0 || p->waiting != NULL;
}

void waiting_close(struct partition *p) {
  if (p->waiting != NULL)
    budget_unmap(p->budget, BUDGET_OPEN, p->waiting,
                 p->team->at.window * waiting_bytes(p->team));
}

static struct waiter *waiter_at(const struct partition *p, uint64_t ticket) {
  const uint64_t slot = ticket & (p->team->at.window - 1);
  return (struct waiter *)(void *)(p->waiting + slot * waiting_bytes(p->team));
}

void waiting_serialize(struct partition *p, struct sink *sink) {
  if (p->at.tail - p->at.head > p->team->at.window)
    sink_refuse(sink, "has more waiting states than there is room for");
  for (uint64_t i = p->at.head; i < p->at.tail && sink_is_ok(sink); i++)
    sink_pass(sink, waiter_at(p, i), waiting_bytes(p->team));
}

/* Adds a waiter for the state whose successors are rows [from, n). Returns their wire flags.
 * `sent` is a one-word Bloom filter of the successors sent so far, which a later attempt knows
 * to have failed the proviso. */
static unsigned enter(struct partition *p, const struct open *open, uint32_t from,
                      struct waiter waiter) {
  struct rows *rows = &p->fired;
  const uint64_t ticket = p->at.tail++;
  struct waiter *at = waiter_at(p, ticket);
  waiter.number = open->number;
  waiter.length = open->length;
  waiter.n_migrations = (uint8_t)p->result.n_migrations;
  if (waiter.flags & HOLDS)
    tdtree_hold(tree_nodes(&p->search), tdtree_node(waiter.ref));
  for (uint32_t i = from; i < rows->batch.n && (waiter.flags & ASKS); i++) {
    waiter.sent |= reducer_bit(rows->raw[i]);
    rows->ref[i] = ticket % (1u << TICKET_BITS) | store_asked_revisit(&rows->batch.edge[i])
                                                      << TICKET_BITS;
  }
  *at = waiter;
  if (waiter.flags & ASKS)
    memcpy(at + 1, open->row, ts_stride(p->search.shape));
  return waiter.flags & ASKS ? WIRE_ASKS : 0;
}

static uint8_t cut_to_byte(uint64_t n) {
  return (uint8_t)MIN_OF(n, UINT8_MAX);
}

/* If a set was chosen, `outcome` is POR_REDUCED plus its strategy. The waiter keeps that, in
 * four bits, and `skipped`, to correct the statistics if the set is refused. A revisit gets no
 * second set, which would begin a new chain. */
unsigned waiting_add(struct partition *p, const struct open *open, uint32_t from, uint64_t node,
                     uint64_t skipped) {
  const struct reducer *r = &p->worker.reducer;
  const bool asks = r->proviso_uses_store && r->outcome >= POR_REDUCED,
             holds = node != STORE_NONE;
  if (!asks && !holds)
    return 0;
  return enter(p, open, from,
               (struct waiter){.ref = holds ? node : open->ref,
                               .skipped = cut_to_byte(skipped),
                               .outcome = r->outcome & 15,
                               .tries = open->revisits > 0 ? MAX_TRIES : 1,
                               .flags = (asks ? ASKS : 0) | (holds ? HOLDS : 0)});
}

/* Only rows that satisfy the proviso are answered; no answer means no. */
void waiting_answer(struct partition *p) {
  const struct rows *rows = &p->arrived;
  for (uint32_t i = 0; i < rows->batch.n; i++) {
    const struct ts_edge *edge = &rows->batch.edge[i];
    if (!(edge->note & WIRE_ASKS))
      continue;
    const enum queue_proviso_mark mark =
        rows->answer[i] == STORE_NEW ? PROVISO_OPEN : worker_mark_of(&p->worker, rows->ref[i]);
    if (mark != PROVISO_UNMARKED)
      wire_note(p, edge->event.action, mark == PROVISO_OPEN ? WIRE_OPEN : WIRE_LEADS,
                edge->source);
  }
}

void waiting_promise(struct partition *p) {
  for (uint32_t i = 0; i < p->arrived.batch.n; i++) {
    struct ts_edge *edge = &p->arrived.batch.edge[i];
    if ((edge->note & WIRE_ASKS) && edge->source >> TICKET_BITS > 0) {
      store_ask_revisit(edge, edge->source >> TICKET_BITS);
      wire_note(p, edge->event.action, WIRE_OPEN, edge->source);
    }
  }
}

void waiting_receive(struct partition *p, enum wire_note kind, uint64_t ticket) {
  waiter_at(p, ticket)->flags |= kind == WIRE_OPEN ? HAS_OPEN : LEADS;
}

/* The waiter's reference, which must be looked up again after a migration. `arrived` must be
 * empty. It is needed only if the store holds the proviso's marks. */
static uint64_t ref_of(struct partition *p, const struct waiter *waiter) {
  const struct search *s = &p->search;
  const uint8_t *row = (const uint8_t *)(waiter + 1);
  if (waiter->n_migrations == p->result.n_migrations || !s->store_has_marks)
    return waiter->ref;
  rows_set(&p->arrived, row, waiter->length, hash_raw(s->hash, row, waiter->length));
  s->store_kind->find(p->worker.store, &p->arrived, 0, 1);
  p->arrived.batch.n = 0;
  return p->arrived.ref[0];
}

/* Removes the oldest waiter and releases its node. */
static void leave(struct partition *p, const struct waiter *waiter) {
  if ((waiter->flags & HOLDS) &&
      !tdtree_release(tree_nodes(&p->search), tdtree_node(waiter->ref)))
    search_limit(&p->search, SEARCH_MEMORY);
  p->at.head++;
}

/* True if not all rows fit; p->at.rest is then the next event. */
static bool fire_another_set(struct partition *p, const struct open *open,
                             struct waiter *waiter) {
  struct refused_set set = {waiter->outcome, waiter->skipped,
                            waiter->tries < MAX_TRIES ? waiter->sent : UINT64_MAX};
  p->at.rest = (struct ts_event){0, 0};
  p->at.rest_nth = 0;
  const bool more = worker_replace_set(&p->worker, open, &p->at.rest, &set);
  waiter->skipped = cut_to_byte(set.skipped);
  waiter->outcome = set.outcome & 15;
  waiter->tries++;
  waiter->flags |= set.outcome >= POR_REDUCED ? 0 : IS_IN_FULL;
  return more;
}

/* Fires a waiter whose set was refused, and requeues it if it must wait again. The ring always
 * has a free slot for that. */
static unsigned fire_again(struct partition *p, const struct open *open,
                           struct waiter *waiter) {
  struct worker *w = &p->worker;
  const uint32_t from = p->fired.batch.n;
  const bool more = waiter->flags & IS_IN_FULL ? worker_fire(w, open, &p->at.rest, NULL)
                                               : fire_another_set(p, open, waiter);
  if (worker_faults(&p->fired.batch, from) != TS_FINE)
    worker_note_faults(w, open, from);
  worker_hash(w, open, from);
  w->clock.work += p->fired.batch.n - from + 1;
  if (more)
    return 0;
  struct waiter next = *waiter;
  next.ref = open->ref;
  next.flags &= waiter->flags & IS_IN_FULL ? HOLDS : HOLDS | ASKS;
  const unsigned flags = next.flags == 0 ? 0 : enter(p, open, from, next);
  leave(p, waiter);
  return flags;
}

/* The answers are complete for the tickets below shipped[2]. */
bool waiting_fire(struct partition *p, struct open *open, uint64_t *node, unsigned *flags) {
  while (p->at.head < p->at.shipped[2]) {
    struct waiter *waiter = waiter_at(p, p->at.head);
    if ((waiter->flags & (ASKS | HAS_OPEN | LEADS)) == ASKS) {
      open_clear(open, &p->fired);
      open->number = waiter->number;
      open->ref = ref_of(p, waiter);
      open->row = (const uint8_t *)(waiter + 1);
      open->length = waiter->length;
      open->depth = p->team->at.levels - 1;
      *node = waiter->flags & HOLDS ? waiter->ref : STORE_NONE;
      *flags = fire_again(p, open, waiter);
      return true;
    }
    if (waiter->flags & LEADS)
      worker_mark_leading(&p->worker, waiter->number, ref_of(p, waiter));
    leave(p, waiter);
  }
  return false;
}

void waiting_end_round(struct partition *p) {
  p->at.shipped[2] = p->at.shipped[1];
  p->at.shipped[1] = p->at.shipped[0];
}
