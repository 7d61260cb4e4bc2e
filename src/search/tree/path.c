/* path.c - the path to a node of the tree, for counterexamples.
 *
 * From its end back to an initial state, a path runs through the nodes, then through the log if
 * the tree was pruned, and then through the parent links if it was grafted.
 */
#include "search/error/paths.h"
#include "search/tree/inside.h"

/* Fills the first n events backwards, up to a root. Returns how many are left before that. */
static uint64_t follow_log(const struct path_log *log, uint64_t position,
                           struct ts_event *event, uint64_t n) {
  while (position != PATH_LOG_ROOT && n > 0) {
    const struct path_log_entry entry = path_log_get(log, position);
    event[--n] = entry.event;
    position = entry.parent;
  }
  return n;
}

/* Likewise, from a node. */
static uint64_t follow_nodes(const struct tree *tree, uint32_t node, struct ts_event *event,
                             uint64_t n) {
  while (node != TDTREE_NONE) {
    const struct tdtree_node *at = tdtree_at(&tree->nodes, node);
    if (tdtree_is_logged(at))
      return follow_log(&tree->log, tdtree_position(at), event, n);
    event[--n] = at->event;
    node = tdtree_parent(at);
  }
  return n;
}

/* The event of a grafted root has that state's number in the parent links as its choice. */
static bool complete_path(struct search *s, struct ts_event *event, uint64_t root) {
  const uint32_t number = event[root].choice;
  if (!s->tree->grafted)
    return root == 0 && number < s->shape->n_initial;
  return number < s->parents.n && path_from_parents(s, number, NULL) == root + 1 &&
         path_from_parents(s, number, event) == root + 1;
}

uint64_t tree_path(struct search *s, uint64_t number, struct ts_event *event) {
  if (number == STORE_NONE)
    return 0;
  const uint32_t node = tdtree_node(number);
  const uint64_t n = (uint64_t)tdtree_at(&s->tree->nodes, node)->depth + 1;
  if (event == NULL)
    return n;
  if (complete_path(s, event, follow_nodes(s->tree, node, event, n)) && !s->disk.has_lost_data)
    return n;
  if (s->disk.used > 0) {
    disk_note_damage(&s->disk);
    s->has_lost_links = true;
    search_limit(s, SEARCH_MEMORY);
  }
  return PATH_BROKEN;
}
