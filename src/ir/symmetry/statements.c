/* statements.c - relates the edges of the steps that a group maps to each other. See group.h.
 *
 * Partial order reduction needs the orbits of the edges with which steps begin. The report of
 * unreached statements needs all edges: a search executes one step of an orbit, and the model
 * may execute the others. Instances of a proctype share their statements, so usually nothing
 * follows from that.
 *
 * The proof compares only the effects of two steps. Their edges are related here if they are
 * executed under conditions that the automorphism maps to each other, as judged by a hash. An
 * edge without such a partner counts as reached whenever its step is.
 *
 * A use is an edge within one step of one process. The search marks statements, and not uses.
 */
#include "ir/symmetry/group.h"

#include "base/system/sort.h"

struct relation {
  struct encoding *encoding;
  struct network *network;
  struct ts_group *out;
  uint32_t *first_statement; /* by proctype */
  uint32_t *first_edge;      /* by process: its edges in `parent` */
  uint32_t *parent;          /* union-find over the edges of all processes */
  uint32_t **first_use;      /* by process and step: its uses in `use_parent` */
  uint32_t *use_parent;      /* union-find over the uses */
  uint32_t n_uses;
  uint64_t *own, *renamed; /* by vertex: a hash of what it means, and of what its image does */
  struct {
    struct ts_implication *at;
    uint32_t n, capacity;
  } implication;
};

/* A step, with its process. */
struct side {
  const struct actor *actor;
  const struct step *step;
};

static struct side side_of(const struct relation *r, uint32_t vertex) {
  const struct vertex *v = &r->encoding->graph.vertex.at[vertex];
  const struct actor *a = &r->network->actor[v->origin];
  return (struct side){a, &a->step.at[v->part]};
}

static uint32_t statement_of(const struct relation *r, struct side s, uint32_t edge) {
  const struct ir_process *p = s.actor->process;
  return r->first_statement[p->index] + (uint32_t)(s.actor->edge[edge] - p->edge);
}

static uint32_t use_of(const struct relation *r, struct side s, uint32_t i) {
  return r->first_use[s.actor - r->network->actor][s.step - s.actor->step.at] + i;
}

static void imply(struct relation *r, uint32_t given, uint32_t then) {
  if (given != then)
    *ARENA_PUSH(r->network->model->arena, &r->implication) =
        (struct ts_implication){given, then};
}

/* Hashes the vertices that were added after the graph was closed by their structure. A base
 * vertex among them is one that no renaming moves. */
static void hash_vertices(const struct relation *r, const uint32_t *map, uint64_t *hash) {
  const struct coloured_graph *g = &r->encoding->graph;
  terms_spend(&r->network->terms, g->vertex.n / 2);
  for (uint32_t v = 0; v < g->vertex.n; v++) {
    const struct vertex *x = &g->vertex.at[v];
    const bool is_named = v < g->n || encoding_kind(r->encoding, v) <= VERTEX_VALUE;
    uint64_t sum = 0;
    for (uint32_t i = x->first; i < x->first + x->n && !is_named; i++)
      sum += graph_mix(hash[g->arc.at[i].to], g->arc.at[i].label);
    hash[v] = is_named ? graph_mix(v < g->n && map != NULL ? map[v] : v, 0)
                       : graph_mix(x->label, sum);
  }
}

/* The position of the edge that b executes whenever a executes its i-th, or TS_NONE. The
 * same statement is preferred, and then the one in the same position. */
static uint32_t partner_of(struct relation *r, struct side a, uint32_t i, struct side b) {
  const struct binding own = a.step->executes.at[i];
  const uint64_t wanted = r->renamed[encoding_number(r->encoding, own.term)];
  uint32_t found = TS_NONE;
  terms_spend(&r->network->terms, b.step->executes.n);
  for (uint32_t k = 0; k < b.step->executes.n; k++) {
    const struct binding other = b.step->executes.at[k];
    const uint32_t statement = statement_of(r, b, other.key);
    if (r->own[encoding_number(r->encoding, other.term)] != wanted)
      continue;
    if (statement == statement_of(r, a, own.key))
      return k;
    found = found == TS_NONE || k == i ? k : found;
  }
  return found;
}

/* If a run of the model executes a, the search may execute b instead. */
static void relate(struct relation *r, struct side a, struct side b) {
  for (uint32_t i = 0; i < a.step->executes.n; i++) {
    const uint32_t partner = partner_of(r, a, i, b);
    r->out->overstates_reached |= partner == TS_NONE;
    if (partner != TS_NONE)
      group_unite(r->use_parent, use_of(r, a, i), use_of(r, b, partner));
    const uint32_t edge = partner != TS_NONE ? b.step->executes.at[partner].key : b.step->edge;
    imply(r, statement_of(r, b, edge), statement_of(r, a, a.step->executes.at[i].key));
  }
}

static void follow(struct relation *r, const uint32_t *map) {
  const struct actor *first = r->network->actor;
  if (r->own != NULL)
    hash_vertices(r, map, r->renamed);
  for (uint32_t v = 0; v < r->encoding->graph.n; v++) {
    if (encoding_kind(r->encoding, v) != VERTEX_STEP)
      continue;
    const struct side a = side_of(r, v), b = side_of(r, map[v]);
    group_unite(r->parent, r->first_edge[a.actor - first] + a.step->edge,
                r->first_edge[b.actor - first] + b.step->edge);
    if (r->own != NULL)
      relate(r, a, b);
  }
}

/* Only Promela has statements. */
static void encode_conditions(struct relation *r) {
  const struct ir_model *m = r->network->model;
  struct coloured_graph *g = &r->encoding->graph;
  r->first_statement = ARENA_ARRAY(r->network->arena, m->n_processes + (size_t)1, uint32_t);
  for (uint32_t i = 0; i < m->n_processes; i++)
    r->first_statement[i + 1] = r->first_statement[i] + m->process[i]->n_edges;
  for (uint32_t v = 0; v < g->n; v++) {
    const struct step *s =
        encoding_kind(r->encoding, v) == VERTEX_STEP ? side_of(r, v).step : NULL;
    for (uint32_t i = 0; s != NULL && i < s->executes.n; i++)
      encoding_number(r->encoding, s->executes.at[i].term);
  }
  r->own = ARENA_ARRAY(r->network->arena, g->vertex.n, uint64_t);
  r->renamed = ARENA_ARRAY(r->network->arena, g->vertex.n, uint64_t);
  hash_vertices(r, NULL, r->own);
}

static void number_uses(struct relation *r) {
  const struct network *n = r->network;
  r->first_use = ARENA_ARRAY(n->arena, n->n_actors, uint32_t *);
  for (uint32_t i = 0; i < n->n_actors; i++) {
    r->first_use[i] = ARENA_ARRAY(n->arena, n->actor[i].step.n + (size_t)1, uint32_t);
    for (uint32_t k = 0; k < n->actor[i].step.n; k++) {
      r->first_use[i][k] = r->n_uses;
      r->n_uses += n->actor[i].step.at[k].executes.n;
    }
  }
  r->use_parent = ARENA_ARRAY(n->arena, r->n_uses + (size_t)1, uint32_t);
  for (uint32_t i = 0; i < r->n_uses; i++)
    r->use_parent[i] = i;
}

struct use {
  uint32_t orbit, statement;
};

static int compare_uses(const void *x, const void *y) {
  const struct use *a = x, *b = y;
  if (a->orbit != b->orbit)
    return a->orbit < b->orbit ? -1 : 1;
  return (a->statement > b->statement) - (a->statement < b->statement);
}

/* True if two uses of a statement are renamed to different sets of statements, as when only one
 * instance of a proctype can be swapped with a copy. Its mark does not say which use was made.
 */
static bool is_ambiguous(const struct relation *r) {
  const struct network *n = r->network;
  struct use *use = ARENA_ARRAY(n->arena, r->n_uses + (size_t)1, struct use);
  uint64_t *set = ARENA_ARRAY(n->arena, r->n_uses + (size_t)1, uint64_t); /* hashes, by orbit */
  uint64_t *seen =
      ARENA_ARRAY(n->arena, r->first_statement[n->model->n_processes] + (size_t)1, uint64_t);
  for (const struct actor *a = n->actor; a < n->actor + n->n_actors; a++)
    for (uint32_t k = 0; k < a->step.n; k++) {
      const struct side s = {a, &a->step.at[k]};
      for (uint32_t i = 0; i < s.step->executes.n; i++)
        use[use_of(r, s, i)] = (struct use){group_root(r->use_parent, use_of(r, s, i)),
                                            statement_of(r, s, s.step->executes.at[i].key)};
    }
  sort_items(use, r->n_uses, sizeof *use, compare_uses);
  for (uint32_t i = 0; i < r->n_uses; i++)
    if (i == 0 || compare_uses(&use[i - 1], &use[i]) != 0)
      set[use[i].orbit] += graph_mix(use[i].statement, 1);
  for (uint32_t i = 0; i < r->n_uses; i++) {
    if (seen[use[i].statement] != 0 && seen[use[i].statement] != set[use[i].orbit])
      return true;
    seen[use[i].statement] = set[use[i].orbit];
  }
  return false;
}

static void list_orbits(struct relation *r) {
  const struct network *n = r->network;
  struct ts_replica *process = (struct ts_replica *)(uintptr_t)r->out->process;
  for (uint32_t i = 0; i < n->n_actors; i++) {
    uint32_t *orbit = ARENA_ARRAY(n->model->arena, n->actor[i].process->n_edges, uint32_t);
    for (uint32_t k = 0; k < n->actor[i].process->n_edges; k++) {
      const uint32_t root = group_root(r->parent, r->first_edge[i] + k);
      uint32_t owner = 0;
      while (r->first_edge[owner + 1] <= root)
        owner++;
      orbit[k] = (root - r->first_edge[owner]) * TS_MAX_MEMBERS + owner;
    }
    process[i].orbit = orbit;
  }
}

/* A swap is its own inverse, and the powers of a rotation include theirs. */
void group_statements(struct group *g, struct ts_group *out) {
  struct network *n = g->encoding.network;
  struct relation r = {.encoding = &g->encoding,
                       .network = n,
                       .out = out,
                       .first_edge = ARENA_ARRAY(n->arena, n->n_actors + (size_t)1, uint32_t)};
  for (uint32_t i = 0; i < n->n_actors; i++)
    r.first_edge[i + 1] = r.first_edge[i] + n->actor[i].process->n_edges;
  r.parent = ARENA_ARRAY(n->arena, r.first_edge[n->n_actors] + (size_t)1, uint32_t);
  for (uint32_t i = 0; i < r.first_edge[n->n_actors]; i++)
    r.parent[i] = i;
  for (uint32_t i = 0; i < n->n_actors; i++)
    for (uint32_t k = 0; k < n->actor[i].process->n_edges; k++)
      if (ir_is_later_place(n->actor[i].edge[k]->operation))
        group_unite(r.parent, r.first_edge[i] + k - 1, r.first_edge[i] + k);
  if (n->model->has_instances) {
    encode_conditions(&r);
    number_uses(&r);
  }
  for (const struct class *c = g->class.at; c < g->class.at + g->class.n; c++)
    for (uint32_t k = 0; k + 1 < c->n; k++)
      if (!c->is_ring || k == 0 || k + 2 == c->n)
        follow(&r, c->map[k]);
  list_orbits(&r);
  out->overstates_reached |= r.implication.n > 0 && is_ambiguous(&r);
  out->n_implications = r.implication.n;
  out->implication = r.implication.at;
}
