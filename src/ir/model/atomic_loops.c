/* atomic_loops.c - finds the edges that may close a cycle of unstored states.
 *
 * A back end must detect an atomic sequence that loops, and has to check for a
 * repeated state only after such an edge.
 */
#include "ir/model/atomic.h"

struct cycles {
  const struct ir_process *p;
  const struct ir_edge **sorted;
  const uint32_t *first; /* by location: its first edge in `sorted` */
  /* By location: 0 unvisited, 1 on the stack, 2 finished. */
  uint8_t *color;
  bool *cycle; /* indexed like p->edge */
  uint32_t *stack, *next;
};

/* Depth-first search over held edges. An edge to a location on the stack closes a cycle. */
static void visit(struct cycles *c, uint32_t root) {
  uint32_t n = 0;
  c->stack[n++] = root;
  c->next[root] = c->first[root];
  c->color[root] = 1;
  while (n) {
    uint32_t at = c->stack[n - 1];
    if (c->next[at] == c->first[at + 1]) {
      c->color[at] = 2;
      n--;
      continue;
    }
    const struct ir_edge *e = c->sorted[c->next[at]++];
    if (!atomic_is_held(c->p, e))
      continue;
    if (c->color[e->to] == 1) {
      c->cycle[e - c->p->edge] = true;
    } else if (!c->color[e->to]) {
      c->color[e->to] = 1;
      c->next[e->to] = c->first[e->to];
      c->stack[n++] = e->to;
    }
  }
}

const bool *atomic_cycles(struct arena *arena, const struct ir_process *p,
                          const struct ir_edge **sorted) {
  struct cycles c = {.p = p,
                     .sorted = sorted,
                     .first = ir_edges_first(arena, p),
                     .color = ARENA_ARRAY(arena, p->n_locations, uint8_t),
                     .cycle = ARENA_ARRAY(arena, p->n_edges, bool),
                     .stack = ARENA_ARRAY(arena, p->n_locations, uint32_t),
                     .next = ARENA_ARRAY(arena, p->n_locations, uint32_t)};
  for (uint32_t i = 0; i < p->n_locations; i++)
    if (!c.color[i])
      visit(&c, i);
  return c.cycle;
}
