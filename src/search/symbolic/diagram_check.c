/* diagram_check.c - checks the invariants of decision diagrams. See diagram.h. */
#include "search/symbolic/diagram.h"

/* count_events() makes nodes that only add up paths. They have several edges, all with the
 * value 0, whose children may be on the same level. */
static bool is_sum(const struct diagrams *d, dd node) {
  const uint32_t n = dd_width(d, DD_SET, node);
  uint32_t i = 0;
  while (i < n && dd_edges(d, node)[i].value == 0)
    i++;
  return n > 1 && i == n;
}

static const char *check_set(const struct diagrams *d, dd node) {
  const struct dd_heap *h = &d->heap[DD_SET];
  const struct dd_edge *edge = dd_edges(d, node);
  const uint32_t n = dd_width(d, DD_SET, node), closure = h->word[node + 1];
  if (n == 1 && edge->value == 0)
    return "diagram: a node is not zero-suppressed";
  for (uint32_t i = 1; i < n; i++)
    if (edge[i - 1].value >= edge[i].value)
      return "diagram: edges are out of order";
  if (closure < DD_TAG ? closure >= h->used : (closure ^ DD_TAG) > dd_level(d, DD_SET, node))
    return "diagram: a closure is out of range";
  return NULL;
}

static const char *check_relation(const struct diagrams *d, dd node) {
  const uint32_t *word = d->heap[DD_RELATION].word + node;
  const struct dd_arc *arc = (const struct dd_arc *)(word + DD_HEAD);
  const uint32_t n = dd_width(d, DD_RELATION, node), n_ranges = word[1];
  for (uint32_t i = 0; i < n; i++) {
    if (n_ranges > n || (arc[i].low != arc[i].high) != (i < n_ranges))
      return "diagram: the arcs with a range are miscounted, or do not come first";
    if (i > 0 && i != n_ranges && arc[i - 1].low > arc[i].low)
      return "diagram: arcs are out of order";
  }
  return NULL;
}

const char *dd_check_node(const struct diagrams *d, enum dd_kind kind, dd node) {
  const struct dd_heap *h = &d->heap[kind];
  const uint32_t n = dd_width(d, kind, node), level = dd_level(d, kind, node);
  if (n == 0 || node + DD_HEAD + n * h->edge_words > h->used)
    return "diagram: a node has an impossible width";
  const bool adds_paths = kind == DD_SET && is_sum(d, node);
  for (uint32_t i = 1; i <= n; i++) {
    const dd child = h->word[node + DD_HEAD + i * h->edge_words - 1];
    if (child != DD_FULL && (child < DD_FIRST || child >= node))
      return "diagram: a child is empty, or does not precede its parent";
    if (dd_level(d, kind, child) < level + !adds_paths)
      return "diagram: a child is not on a lower level";
  }
  return adds_paths ? NULL : kind == DD_SET ? check_set(d, node) : check_relation(d, node);
}

/* A node is unique if a lookup of its edges finds the node itself. */
static const char *check_heap(const struct diagrams *d, enum dd_kind kind) {
  const struct dd_heap *h = &d->heap[kind];
  uint32_t nodes = 0, entries = 0;
  for (dd node = DD_FIRST; node < h->used; nodes++) {
    const char *broken = dd_check_node(d, kind, node);
    if (broken != NULL)
      return broken;
    const uint32_t *edges = h->word + node + DD_HEAD;
    const uint32_t head = h->word[node], words = dd_width(d, kind, node) * h->edge_words;
    if (dd_find(h, dd_hash(head, edges, words), head, edges, words)->node != node)
      return "diagram: a node is a duplicate, or missing from the table";
    node += DD_HEAD + words;
  }
  for (uint32_t i = 0; i < h->n_slots; i++)
    entries += h->table[i].node != DD_EMPTY;
  return nodes == h->n_nodes && entries == nodes ? NULL : "diagram: the nodes are miscounted";
}

const char *dd_check(const struct diagrams *d) {
  const char *broken = check_heap(d, DD_SET);
  return broken != NULL ? broken : check_heap(d, DD_RELATION);
}
