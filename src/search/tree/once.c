/* once.c - drives the FORGET_ONCE methods, which need no tree of open states.
 *
 * The method is called when an event reaches its target, and when a state no longer has to be
 * kept as open. Normally that is as soon as the state has been fired, because the order has a
 * copy and rows do not refer to their stored parents (see search/order.c). If the order works
 * on a tree, it is when the node is closed, because the state may be handed out several times
 * before that.
 */
#include "search/tree/inside.h"

#include "search/tree/distinct.h"
#include "search/tree/unfired.h"

/* Looks up the ref of a state, for orders that do not know it. */
static uint64_t look_up(struct tree *tree, const struct open *open) {
  const struct worker *w = tree->worker;
  struct rows *one = &tree->one;
  rows_set(one, open->row, open->length, hash_raw(w->search->hash, open->row, open->length));
  w->search->store_kind->find(w->store, one, 0, 1);
  return one->answer[0] == STORE_OLD ? one->ref[0] : STORE_NONE;
}

/* Tells the pseudo-root method (FORGET_BACKWARD) that events of a node were fired, unless all
 * had been before (open_is_noted). A state whose successors do not fit in one batch is fired in
 * parts. The cursor has already advanced and cannot identify the first part, so every part is
 * reported. */
static void note_begun(struct tree *tree, const struct open *open) {
  if ((tree->forget_kind->traits & FORGET_BACKWARD) && !open_is_noted(open))
    tree->forget_kind->begun(tree->forget, tdtree_node(open->number));
}

/* Tells the method that the state of a node is fully expanded. */
static bool closed(void *context, uint64_t number) {
  struct tree *tree = context;
  uint32_t node = tdtree_node(number);
  bool stays = tree->nodes.hooks.leaves != NULL; /* evicting: pinned until it leaves the tree */
  uint64_t ref = stays ? tdtree_at(&tree->nodes, node)->ref : tdtree_unpin(&tree->nodes, node);
  if (ref != STORE_NONE)
    tree->forget_kind->closed(tree->forget, ref, NULL, 0);
  return true;
}

/* True if a state can be released as soon as it has been fired: the order has its own copy, and
 * eviction has not begun. Eviction sets hooks.leaves. */
static bool has_copies(const struct tree *tree) {
  return (tree->worker->order->traits & FRONTIER_PATH) && tree->nodes.hooks.leaves == NULL;
}

/* The number STORE_NONE is the virtual root, whose successors are the initial states. */
static bool fired(void *context, const struct open *open, uint32_t from, bool more) {
  struct tree *tree = context;
  const struct rows *rows = open->into;
  if (tree->forget_kind->traits & FORGET_COUNTS)
    tree->forget_kind->prefetch(tree->forget, rows->hash + from, rows->batch.n - from);
  if (open->number == STORE_NONE)
    return true;
  if (tree->unfired != NULL && !more)
    unfired_subtract(tree, open, from);
  if (tree_nodes(tree->worker->search) != NULL) {
    note_begun(tree, open);
    return more || !has_copies(tree) || closed(context, open->number);
  }
  if (more)
    return true;
  uint64_t ref = open->ref == STORE_NONE ? look_up(tree, open) : open->ref;
  if (ref != STORE_NONE)
    tree->forget_kind->closed(tree->forget, ref, open->row, open->length);
  return true;
}

/* The store calls this in the middle of an insertion. If that runs out of memory and is
 * retried, `notified` keeps these rows from being reported twice. */
static void met(void *context, struct rows *rows, uint32_t from, uint32_t to) {
  const struct tree *tree = context;
  tree->forget_kind->met(tree->forget, rows, from, to);
  rows->on_match.notified = to;
}

/* Reports the events that have arrived. Unless `put`, the rows were only looked up, and those
 * not found will come again. */
static uint32_t answered(void *context, struct rows *rows, uint32_t from, uint32_t to,
                         bool put) {
  struct tree *tree = context;
  for (uint32_t i = from; i < to && tree->distinct != NULL; i++)
    if (put && rows->answer[i] != STORE_OLD)
      distinct_note(tree->distinct, rows->hash[i]);
  if (put && tree->grafts && due_for_graft(tree->worker))
    tree->worker->attention = true;
  if (put) {
    tree->forget_kind->answered(tree->forget, rows, from, to);
    if (tree->unfired != NULL)
      unfired_settle(tree, rows, from, to);
    return to;
  }
  for (uint32_t i = from; i < to; i++) /* usually one run of stored rows */
    if (rows->answer[i] == STORE_OLD)
      tree->forget_kind->answered(tree->forget, rows, i, i + 1);
  return to;
}

bool once_listen(struct tree *tree) {
  struct worker *w = tree->worker;
  const struct search *s = w->search;
  bool nodes = tree_nodes(s) != NULL;
  tree->grafts = !nodes && due_may_graft(w);
  if (!unfired_open(tree))
    return false;
  w->on_match = (struct rows_match_hook){met, tree, 0};
  unsigned events =
      WATCH_FIRED | WATCH_ANSWERED | WATCH_LOOKED_UP | (nodes ? WATCH_CLOSED : 0u);
  watches_add(&w->watches, (struct watch){.events = events,
                                          .context = tree,
                                          .fired = fired,
                                          .answered = answered,
                                          .closed = closed});
  return nodes || rows_open(&tree->one, s->shape, s->budget, 1);
}
