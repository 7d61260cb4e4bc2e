/* ctl.c - CTL formulas, evaluated on the graph of all reachable markings. See ctl.h.
 *
 * A complete search has shown how large the graph is. It is built again here, with each
 * marking's predecessors, and the markings are labelled with the subformulas that hold in them
 * (Clarke, Emerson and Sistla). An operator takes time linear in the size of the graph.
 */
#include "net/decide/ctl.h"

#include "net/fire.h"

#include "base/bits.h"
#include "base/clock.h"

#include <string.h>
#include <xxhash.h>

enum { BATCH = 64, POLL = 4096 };

struct marking_graph {
  const struct fire *fire;
  struct arena *arena;
  double deadline;
  jmp_buf failure; /* taken when memory or time runs out */
  const char *why;
  uint32_t n, capacity;
  uint8_t *marking; /* `capacity` of fire->bytes each */
  uint32_t *degree; /* [marking]: its outgoing edges */
  uint64_t *start;  /* [marking]: where its predecessors begin in `source` */
  uint32_t *source;
  uint32_t *queue, *left;
};

static void poll_time(struct marking_graph *g, uint32_t i) {
  if (i % POLL == POLL - 1 &&
      (clock_stop_requested() || (g->deadline > 0 && clock_now() >= g->deadline))) {
    g->why = "the graph of markings was not evaluated in time";
    longjmp(g->failure, 1);
  }
}

/* ---- the graph ---- */

/* The table has a known size and half the bytes per slot of base's. The edges may outnumber the
 * 32 bits of base/adjacency.h. */
struct graph_builder {
  uint32_t *table; /* numbers of markings plus 1; 0: empty */
  uint64_t mask;
  uint32_t *target; /* by edge, in the order of their sources */
  uint64_t n_edges, capacity;
};

static uint8_t *marking_at(const struct marking_graph *g, uint32_t i) {
  return g->marking + (size_t)i * g->fire->bytes;
}

[[noreturn]] static void fail_as_larger(struct marking_graph *g) {
  g->why = "the graph of markings is larger than the search has counted";
  longjmp(g->failure, 1);
}

static uint32_t number_of(struct marking_graph *g, struct graph_builder *b,
                          const uint8_t *row) {
  const uint32_t bytes = g->fire->bytes;
  uint64_t at = XXH3_64bits(row, bytes) & b->mask;
  while (b->table[at] != 0 && memcmp(marking_at(g, b->table[at] - 1), row, bytes) != 0)
    at = (at + 1) & b->mask;
  if (b->table[at] == 0) {
    if (g->n == g->capacity)
      fail_as_larger(g);
    memcpy(marking_at(g, g->n), row, bytes);
    b->table[at] = ++g->n;
  }
  return b->table[at] - 1;
}

static void expand(struct marking_graph *g, struct graph_builder *b, uint32_t i,
                   struct ts_batch *batch) {
  struct ts_event cursor = {0, 0};
  for (int32_t more = TS_MORE; more != TS_DONE;) {
    batch->n = 0;
    more = fire_successors(g->fire, marking_at(g, i), &cursor, NULL, batch);
    for (uint32_t k = 0; k < batch->n; k++) {
      if (b->n_edges == b->capacity || batch->edge[k].kind != TS_FINE)
        fail_as_larger(g);
      b->target[b->n_edges++] = number_of(g, b, batch->rows + k * batch->stride);
    }
    g->degree[i] += batch->n;
  }
}

static void reverse(struct marking_graph *g, const struct graph_builder *b) {
  for (uint64_t k = 0; k < b->n_edges; k++)
    g->start[b->target[k] + (size_t)2]++;
  for (uint32_t i = 0; i < g->n; i++)
    g->start[i + (size_t)2] += g->start[i + 1];
  uint64_t k = 0;
  for (uint32_t i = 0; i < g->n; i++) {
    poll_time(g, i);
    for (uint32_t d = 0; d < g->degree[i]; d++)
      g->source[g->start[b->target[k++] + 1]++] = i;
  }
}

static void build(struct marking_graph *g, const struct net_queries *q) {
  const size_t n = q->stats[NET_MARKINGS], edges = q->stats[NET_FIRINGS];
  if (n >= INT32_MAX)
    arena_fail(g->arena);
  struct arena *scratch = arena_open_nested(g->arena);
  struct ts_edge edge[BATCH];
  struct ts_batch batch = {.edge = edge, .stride = g->fire->bytes, .capacity = BATCH};
  struct graph_builder b = {.mask = (UINT64_C(2) << bits_for(n + 1)) - 1, .capacity = edges};
  g->capacity = (uint32_t)n;
  g->marking = arena_array(g->arena, n + 8, g->fire->bytes);
  g->degree = ARENA_ARRAY(g->arena, n, uint32_t);
  g->start = ARENA_ARRAY(g->arena, n + 2, uint64_t);
  g->source = ARENA_ARRAY(g->arena, edges, uint32_t);
  batch.rows = arena_array(scratch, BATCH, batch.stride);
  b.table = ARENA_ARRAY(scratch, b.mask + 1, uint32_t);
  b.target = ARENA_ARRAY(scratch, edges, uint32_t);
  number_of(g, &b, q->initial);
  for (uint32_t i = 0; i < g->n; i++) {
    poll_time(g, i);
    expand(g, &b, i, &batch);
  }
  reverse(g, &b);
  arena_close(scratch);
  g->queue = ARENA_ARRAY(g->arena, n, uint32_t);
  g->left = ARENA_ARRAY(g->arena, n, uint32_t);
}

/* ---- labels ---- */

/* Extends `reached` backwards through the markings in `before`: to those with some successor in
 * it, or with successors and all of them in it. */
static void until(struct marking_graph *g, bool needs_all, const uint64_t *before,
                  uint64_t *reached) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < g->n; i++) {
    g->left[i] = needs_all ? g->degree[i] : 1;
    if (bits_test(reached, i))
      g->queue[n++] = i;
  }
  for (uint32_t i = 0; i < n; i++) {
    poll_time(g, i);
    for (uint64_t k = g->start[g->queue[i]]; k < g->start[g->queue[i] + 1]; k++) {
      const uint32_t from = g->source[k];
      if (!bits_test(reached, from) && bits_test(before, from) && --g->left[from] == 0) {
        bits_set(reached, from);
        g->queue[n++] = from;
      }
    }
  }
}

/* Sets the bits of the markings in which the formula holds. `holds` is zero at first. */
static void label(struct marking_graph *g, struct arena *outer, const struct net_ctl *f,
                  uint64_t *holds) {
  const size_t words = g->n / 64 + 1;
  if (f->kind == CTL_TERM) {
    for (uint32_t i = 0; i < g->n; i++) {
      poll_time(g, i);
      if (net_evaluate(g->fire, f->term, marking_at(g, i)) != 0)
        bits_set(holds, i);
    }
    return;
  }
  struct arena *scratch = arena_open_nested(outer);
  uint64_t *a = ARENA_ARRAY(scratch, words, uint64_t);
  label(g, scratch, f->a, a);
  if (f->b != NULL)
    label(g, scratch, f->b, holds);
  for (size_t w = 0; w < words && f->kind < CTL_EX; w++)
    holds[w] = f->kind == CTL_NOT   ? ~a[w]
               : f->kind == CTL_AND ? holds[w] & a[w]
                                    : holds[w] | a[w];
  for (uint32_t i = 0; i < g->n && f->kind == CTL_EX; i++)
    for (uint64_t k = g->start[i]; bits_test(a, i) && k < g->start[i + 1]; k++)
      bits_set(holds, g->source[k]);
  if (f->kind > CTL_EX)
    until(g, f->kind == CTL_AU, a, holds);
  arena_close(scratch);
}

static bool is_open(const struct net_query *query) {
  return query->kind == NET_CTL && query->answer == NET_UNKNOWN && query->why == NULL;
}

static void answer_all(struct marking_graph *g, struct net_queries *q) {
  if (setjmp(g->failure) != 0)
    return;
  arena_guard(g->arena, &g->failure);
  build(g, q);
  uint64_t *holds = ARENA_ARRAY(g->arena, g->n / 64 + 1, uint64_t);
  for (uint32_t i = 0; i < q->n; i++)
    if (is_open(&q->query[i])) {
      memset(holds, 0, (g->n / 64 + 1) * sizeof *holds);
      label(g, g->arena, q->query[i].ctl, holds);
      q->query[i].answer = bits_test(holds, 0) ? NET_TRUE : NET_FALSE;
    }
}

void ctl_answer(struct net_queries *q, double deadline) {
  bool is_needed = false;
  for (uint32_t i = 0; i < q->n; i++)
    is_needed |= is_open(&q->query[i]);
  if (!is_needed || q->stats[NET_MARKINGS] == 0)
    return;
  struct marking_graph g = {.fire = q->model->fire,
                            .arena = arena_open_nested(q->model->net->arena),
                            .deadline = deadline,
                            .why = "the graph of markings does not fit into memory"};
  answer_all(&g, q);
  arena_close(g.arena);
  for (uint32_t i = 0; i < q->n; i++)
    if (is_open(&q->query[i]))
      q->query[i].why = g.why;
}
