/* waiting.c - expanded states that wait for the owners of their successors.
 *
 * Rows sent in one round are stored in the next, and the answers are read in the one after
 * that. Until then a state waits for either of two reasons:
 *   - It was reduced. The choice stands if some successor was new or still open when it
 * arrived, or was known to lead to a fully expanded state. Otherwise the state is fired again,
 * in full. This is the queue proviso; docs/methods/parallel.md has the argument.
 *   - It has a node, which must stay in the tree until its children hold references of their
 * own.
 */
#include "search/parallel/team.h"
#include "search/tree/tree.h"

#include <string.h>

enum { HOLDS = 1, ASKS = 2, GOES_ON = 4, LEADS = 8, IS_REFUSED = 16 };

size_t waiting_bytes(const struct team *t) {
  return 1 + sizeof(struct waiter) + ts_stride(t->whole.shape);
}

bool waiting_open(struct partition *p) {
  const uint64_t window = p->team->at.window;
  if (window == 0)
    return true;
  uint8_t *block = budget_map(p->budget, BUDGET_OPEN, window * waiting_bytes(p->team), false);
  if (block == NULL)
    return false;
  p->waiting.waiter = (struct waiter *)(void *)block;
  p->waiting.rows = block + window * sizeof(struct waiter);
  p->waiting.flags = p->waiting.rows + window * ts_stride(p->search.shape);
  return true;
}

void waiting_close(struct partition *p) {
  if (p->waiting.waiter != NULL)
    budget_unmap(p->budget, BUDGET_OPEN, p->waiting.waiter,
                 p->team->at.window * waiting_bytes(p->team));
}

void waiting_pass(struct partition *p, struct sink *sink) {
  if (p->waiting.waiter != NULL)
    sink_pass(sink, p->waiting.waiter, p->team->at.window * waiting_bytes(p->team));
}

static uint64_t slot_of(const struct partition *p, uint64_t number) {
  return number & (p->team->at.window - 1);
}

static uint8_t *row_of(const struct partition *p, uint64_t slot) {
  return p->waiting.rows + slot * ts_stride(p->search.shape);
}

unsigned waiting_add(struct partition *p, const struct open *open, uint64_t node,
                     uint64_t spared) {
  const struct reducer *r = &p->worker.reducer;
  const bool asks = r->asks_to_fire && r->how >= CHOOSE_LEFT, holds = node != STORE_NONE;
  const uint64_t slot = slot_of(p, p->at.taken);
  if (!asks && !holds)
    return 0;
  p->waiting.flags[slot] = (asks ? ASKS : 0) | (holds ? HOLDS : 0);
  p->waiting.waiter[slot] =
      (struct waiter){holds ? node : open->name, open->length, (uint16_t)spared,
                      (uint8_t)r->how, (uint8_t)p->result.n_moves};
  p->at.n_waiting++;
  if (holds)
    tdtree_hold(tree_nodes(&p->search), tdtree_node(node));
  if (asks)
    memcpy(row_of(p, slot), open->row, ts_stride(p->search.shape));
  return asks ? WIRE_ASKS : 0;
}

void waiting_answer(struct partition *p) {
  const struct rows *rows = &p->arrived;
  for (uint32_t i = 0; i < rows->batch.n; i++) {
    const struct ts_edge *edge = &rows->batch.edge[i];
    if (!(edge->note & WIRE_ASKS))
      continue;
    const enum onward_mark mark =
        rows->answer[i] == STORE_NEW ? ONWARD_OPEN : worker_mark_of(&p->worker, rows->ref[i]);
    if (mark != ONWARD_UNKNOWN)
      wire_note(p, edge->event.action, mark == ONWARD_OPEN ? WIRE_OPEN : WIRE_LEADS,
                rows->pred[i]);
  }
}

void waiting_hear(struct partition *p, enum wire_note kind, uint64_t number) {
  p->waiting.flags[slot_of(p, number)] |= kind == WIRE_OPEN ? GOES_ON : LEADS;
}

/* After a migration the store has to be asked for the state's name. `arrived` is empty. */
static void mark_leading(struct partition *p, uint64_t slot) {
  const struct waiter *waiter = &p->waiting.waiter[slot];
  const struct search *s = &p->search;
  uint64_t name = waiter->name;
  if (waiter->n_moves != p->result.n_moves && s->store_has_marks) {
    const uint8_t *row = row_of(p, slot);
    rows_set(&p->arrived, row, waiter->length, hash_raw(s->hash, row, waiter->length));
    s->store_kind->find(p->worker.store, &p->arrived, 0, 1);
    name = p->arrived.ref[0];
    p->arrived.batch.n = 0;
  }
  worker_mark_leading(&p->worker, p->at.judged, name);
}

/* The state is fired in full from now on, and counts as that. */
static void refuse(struct partition *p, uint64_t slot) {
  const struct waiter *waiter = &p->waiting.waiter[slot];
  struct search_choice *choice = &p->worker.figures.choice;
  choice->reduced[waiter->how - CHOOSE_LEFT]--;
  choice->left_out -= waiter->spared;
  choice->refused++;
  p->waiting.flags[slot] |= IS_REFUSED;
  p->at.rest = (struct ts_event){0, 0};
  p->at.rest_nth = 0;
  mark_leading(p, slot);
}

static void clear(struct partition *p, uint64_t slot, unsigned flags) {
  p->waiting.flags[slot] &= (uint8_t)~flags;
  p->at.n_waiting -= p->waiting.flags[slot] == 0;
}

/* Without a proviso no further rows can follow the first ones. */
static void release_nodes(struct partition *p) {
  const bool asks = p->worker.reducer.asks_to_fire;
  const uint64_t ripe = asks && p->team->keeps_nodes ? p->at.cleared[2] : p->at.judged;
  for (; p->team->keeps_nodes && p->at.oldest < ripe; p->at.oldest++) {
    const uint64_t slot = slot_of(p, p->at.oldest);
    if (!tdtree_release(tree_nodes(&p->search), tdtree_node(p->waiting.waiter[slot].name)))
      search_limit(&p->search, SEARCH_MEMORY);
    clear(p, slot, HOLDS);
  }
  p->at.oldest = p->at.oldest < ripe ? ripe : p->at.oldest;
}

bool waiting_next(struct partition *p, struct open *open, uint64_t *node) {
  if (p->at.n_waiting == 0) {
    p->at.oldest = p->at.judged = p->at.taken;
    return false;
  }
  for (; p->at.judged < p->at.shipped[2]; p->at.judged++) {
    const uint64_t slot = slot_of(p, p->at.judged);
    const uint8_t flags = p->waiting.flags[slot];
    if (flags & LEADS)
      mark_leading(p, slot);
    if (flags & (GOES_ON | LEADS))
      clear(p, slot, ASKS | GOES_ON | LEADS);
    if ((flags & (ASKS | GOES_ON | LEADS)) != ASKS)
      continue;
    if (!(flags & IS_REFUSED))
      refuse(p, slot);
    open_clear(open, &p->fired);
    open->number = p->at.judged;
    open->row = row_of(p, slot);
    open->length = p->waiting.waiter[slot].length;
    open->depth = p->team->at.levels - 1;
    *node = flags & HOLDS ? p->waiting.waiter[slot].name : STORE_NONE;
    return true;
  }
  release_nodes(p);
  return false;
}

void waiting_done(struct partition *p) {
  clear(p, slot_of(p, p->at.judged++), ASKS | IS_REFUSED);
}

void waiting_note_sent(struct partition *p) {
  p->at.shipped[0] = p->at.taken;
  p->at.cleared[0] = p->at.judged;
}

void waiting_end_round(struct partition *p) {
  for (uint32_t i = 2; i > 0; i--) {
    p->at.shipped[i] = p->at.shipped[i - 1];
    p->at.cleared[i] = p->at.cleared[i - 1];
  }
}
