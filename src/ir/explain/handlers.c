/* handlers.c - divides the loops of a template into handlers. See handlers.h.
 *
 * A process *rests* outside loops, at the head of an outermost loop, at a valid end, and where
 * it may wait for another process, also by polling. The other locations are *inner* ones. A
 * handler is a set of inner locations that edges connect, with the statements that enter and
 * leave them. Nothing here affects a verdict.
 */
#include "ir/explain/handlers.h"

#include "ir/explain/edge_index.h"
#include "ir/explain/execute.h"
#include "ir/model/atomic.h"

#include "base/cut.h"

#include <string.h>

/* The marks of a location. */
enum { ON_CYCLE = 1, RESTS = 2, IS_INTERRUPTIBLE = 4, POLLS = 8, SEARCHES = 16 };

static uint64_t first_of(const void *graph, uint64_t location) {
  return ((const struct edge_index *)graph)->first[location];
}

static uint64_t to_of(const void *graph, uint64_t arc) {
  const struct edge_index *g = graph;
  return g->process->edge[g->edge[arc]].to;
}

/* The strongly connected component of each location, in memory of the budget; NULL if that is
 * exhausted. */
static uint64_t *find_components(struct edge_index *g,
                                 uint64_t (*target)(const void *, uint64_t)) {
  const uint32_t n = g->process->n_locations;
  uint64_t *part = budget_alloc(g->budget, BUDGET_OTHER, n * sizeof *part);
  struct scc_cut cut = {g->budget, n, part, 1, g, first_of, target};
  for (uint32_t i = 0; part != NULL && i < n; i++)
    part[i] = 1;
  if (part == NULL || cut_into_sccs(&cut, 1))
    return part;
  budget_free(g->budget, BUDGET_OTHER, part, n * sizeof *part);
  return NULL;
}

/* An outermost loop is a strongly connected component, and its head is where it is entered. */
static bool mark_loops(struct edge_index *g) {
  const struct ir_process *p = g->process;
  uint64_t *part = find_components(g, to_of);
  const bool fine = part != NULL;
  g->mark[p->initial] |= RESTS;
  for (uint32_t i = 0; fine && i < p->n_edges; i++) {
    const struct ir_edge *e = ir_original_edge(p, i);
    g->mark[e->to] |= part[e->from] == part[e->to] ? ON_CYCLE : RESTS;
    g->mark[e->to] |= atomic_continues(p, e) ? 0 : IS_INTERRUPTIBLE;
  }
  budget_free(g->budget, BUDGET_OTHER, part, p->n_locations * sizeof *part);
  return fine;
}

static bool is_shared(const struct ir_expr *e, const void *) {
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT)
    return e->variable->owner == NULL && !e->variable->is_const && !e->variable->is_internal;
  return ir_is_special(e->kind) && e->kind != IR_CHECKED && e->kind != IR_SELF;
}

/* A send is taken to find room, unless it may need a partner. */
static bool may_wait(const struct edge_index *g, uint32_t location, bool has_rendezvous) {
  bool waits = false;
  for (uint32_t i = g->first[location]; i < g->first[location + 1]; i++) {
    const struct ir_edge *e = ir_original_edge(g->process, g->edge[i]);
    if (atomic_is_unguarded(e))
      return false;
    waits |= e->operation != NULL ? !e->operation->is_send || has_rendezvous
                                  : ir_any_subexpr(e->guard, is_shared, NULL);
  }
  return waits;
}

static void mark_waits(struct edge_index *g, const struct ir_model *m) {
  bool has_rendezvous = false;
  for (uint32_t i = 0; i < m->n_channels; i++)
    has_rendezvous |= m->channel[i]->capacity == 0;
  for (uint32_t i = 0; i < g->process->n_locations; i++)
    if ((g->process->location[i].flags & IR_VALID_END) ||
        ((g->mark[i] & IS_INTERRUPTIBLE) && may_wait(g, i, has_rendezvous)))
      g->mark[i] |= RESTS;
}

static bool is_inner(const struct edge_index *g, uint32_t location) {
  return (g->mark[location] & (ON_CYCLE | RESTS)) == ON_CYCLE;
}

/* True for an edge between inner locations that moves no loop towards its end: it has no
 * message, and assigns neither a sum, nor a local variable from other locals. */
static bool may_poll(const struct edge_index *g, uint32_t edge) {
  const struct ir_edge *e = ir_original_edge(g->process, edge);
  for (uint32_t i = 0; i < e->n_effects; i++) {
    const struct ir_effect *x = &e->effect[i];
    if (x->kind == IR_ASSIGN &&
        (x->value->kind == IR_ADD || x->value->kind == IR_SUB ||
         (!is_shared(x->target, NULL) && !ir_any_subexpr(x->value, is_shared, NULL))))
      return false;
  }
  return e->operation == NULL && is_inner(g, e->from) && is_inner(g, e->to);
}

/* Any other edge leads nowhere. */
static uint64_t polling_to_of(const void *graph, uint64_t arc) {
  const struct edge_index *g = graph;
  const struct ir_edge *e = &g->process->edge[g->edge[arc]];
  return may_poll(g, g->edge[arc]) ? e->to : e->from;
}

/* A cycle of such edges waits for another process, so an atomic sequence would never leave it.
 */
static bool mark_polling(struct edge_index *g) {
  const struct ir_process *p = g->process;
  uint64_t *part = find_components(g, polling_to_of);
  if (part == NULL)
    return false;
  for (uint32_t i = 0; i < p->n_edges; i++)
    if (may_poll(g, i) && part[p->edge[i].from] == part[p->edge[i].to])
      g->mark[p->edge[i].from] |= POLLS;
  for (uint32_t i = 0; i < p->n_locations; i++)
    g->mark[i] |= g->mark[i] & POLLS ? RESTS : 0;
  budget_free(g->budget, BUDGET_OTHER, part, p->n_locations * sizeof *part);
  return true;
}

static uint64_t inner_to_of(const void *graph, uint64_t arc) {
  const struct edge_index *g = graph;
  const struct ir_edge *e = &g->process->edge[g->edge[arc]];
  return is_inner(g, e->from) && is_inner(g, e->to) ? e->to : e->from;
}

/* True if two edges of the location, other than an `else`, stay within its component. */
static bool chooses(const struct edge_index *g, const uint64_t *part, uint32_t location) {
  uint32_t n = 0;
  for (uint32_t i = g->first[location]; i < g->first[location + 1]; i++) {
    const struct ir_edge *e = ir_original_edge(g->process, g->edge[i]);
    n += part[e->to] == part[location] && (e->guard == NULL || e->guard->kind != IR_ELSE);
  }
  return n > 1 && is_inner(g, location) &&
         !(g->process->location[location].flags & IR_IN_DSTEP);
}

/* An inner loop with a choice *searches*. An atomic sequence stores no states, and so would try
 * every path through it. Its handler is left out. */
static bool mark_searching(struct edge_index *g) {
  const uint32_t n = g->process->n_locations;
  uint64_t *part = find_components(g, inner_to_of);
  if (part == NULL)
    return false;
  for (uint32_t i = 0; i < n; i++)
    g->mark[i] |= chooses(g, part, i) ? SEARCHES : 0;
  budget_free(g->budget, BUDGET_OTHER, part, n * sizeof *part);
  return true;
}

/* True if a loop of the template changes what other processes see. */
static bool has_busy_loop(const struct edge_index *g) {
  for (uint32_t i = 0; i < g->process->n_edges; i++) {
    const struct ir_edge *e = ir_original_edge(g->process, i);
    bool acts = e->operation != NULL;
    for (const struct ir_effect *x = e->effect; x < e->effect + e->n_effects; x++)
      acts |= x->kind == IR_ASSIGN ? is_shared(x->target, NULL)
                                   : x->kind != IR_ASSERT && x->kind != IR_PRINT;
    if (acts && (g->mark[e->from] & g->mark[e->to] & ON_CYCLE))
      return true;
  }
  return false;
}

/* The locations of a handler form a tree, whose root stands for it. */
static uint32_t root_of(struct ts_handler *at, uint32_t location) {
  while (at[location].root != location)
    location = at[location].root = at[at[location].root].root;
  return location;
}

/* A statement of an inline counts where that is called. */
static void add_line(struct ts_handler *h, const struct ir_edge *e) {
  struct ts_position at = ir_position(e->span);
  for (const struct ts_call *call = e->call; call != NULL; call = call->outer)
    at = call->position;
  if (at.file == NULL || (h->file != NULL && strcmp(h->file, at.file) != 0))
    return;
  h->first_line = h->file == NULL || at.line < h->first_line ? at.line : h->first_line;
  h->last_line = MAX_OF(at.line, h->last_line);
  h->file = at.file;
}

static void join_locations(const struct edge_index *g, struct ts_handler *at) {
  const struct ir_process *p = g->process;
  const bool is_busy = has_busy_loop(g);
  for (uint32_t i = 0; i < p->n_locations; i++)
    at[i] = (struct ts_handler){.root = i, .is_busy = is_busy && (g->mark[i] & ON_CYCLE)};
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *e = ir_original_edge(p, i);
    if (is_inner(g, e->from) && is_inner(g, e->to)) {
      const uint32_t root = root_of(at, e->from);
      at[root_of(at, e->to)].root = root;
    }
  }
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *e = ir_original_edge(p, i);
    if (is_inner(g, e->from) || (is_inner(g, e->to) && !(g->mark[e->from] & POLLS)))
      add_line(&at[root_of(at, is_inner(g, e->from) ? e->from : e->to)], e);
  }
  for (uint32_t i = 0; i < p->n_locations; i++)
    at[i].root = root_of(at, i);
  for (uint32_t i = 0; i < p->n_locations; i++)
    if (g->mark[i] & SEARCHES)
      at[at[i].root].file = NULL;
  for (uint32_t i = 0; i < p->n_locations; i++)
    if (!(g->mark[i] & IS_INTERRUPTIBLE) || at[at[i].root].file == NULL)
      at[i].root = TS_NONE;
}

/* Under weak memory, `atomic` would also be a fence. */
bool handlers_find(const struct ts_explain *x, const char *type, struct ts_handler *at,
                   struct budget *budget) {
  const struct ir_model *m = ((const struct explain_model *)x->model)->model;
  uint32_t i = 0;
  while (i < m->n_processes && strcmp(m->process[i]->name, type) != 0)
    i++;
  if (i == m->n_processes || !m->has_instances || m->weak != NULL)
    return false;
  struct edge_index g;
  bool fine = edge_index_open(&g, m->process[i], budget) && mark_loops(&g);
  if (fine)
    mark_waits(&g, m);
  fine = fine && mark_polling(&g) && mark_searching(&g);
  if (fine)
    join_locations(&g, at);
  edge_index_close(&g);
  return fine;
}
