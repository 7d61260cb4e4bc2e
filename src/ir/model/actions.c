/* actions.c - lists the actions of a model.
 *
 * Every edge of the system is an action, except on a rendezvous channel, where each pair of a
 * sender and a receiver in different processes is one. A pair with only one side at a committed
 * location can never fire and is omitted. Actions are numbered in the order in which the
 * generated code tries them, so events need no sorting. Models with instances form no pairs
 * here; see ir.h.
 */
#include "ir/ir.h"

#include "base/adjacency.h"

struct receivers { /* the receivers of one channel, by process, then in the order of the text */
  struct ir_move *at;
  uint32_t n, capacity;
};

struct builder {
  const struct ir_model *model;
  struct receivers *receiver; /* by channel */
  struct ir_action *action;   /* NULL while counting */
  struct ir_move *move;
  uint64_t n_actions, n_moves;
};

static bool is_committed(const struct ir_process *p, uint32_t location) {
  return p->location[location].flags & IR_COMMITTED;
}

static bool is_rendezvous(const struct ir_model *m, const struct ir_edge *e) {
  return !m->synchronous && e->sync != IR_NO_SYNC && e->channel->capacity == 0;
}

static void collect_receivers(struct builder *b) {
  const struct ir_model *m = b->model;
  b->receiver = ARENA_ARRAY(m->arena, m->n_channels, struct receivers);
  for (uint32_t p = 0; p < m->n_processes; p++) {
    const struct ir_process *process = m->process[p];
    for (uint32_t i = 0; !process->is_property && i < process->n_edges; i++) {
      const struct ir_edge *e = &process->edge[i];
      if (is_rendezvous(m, e) && e->sync == IR_RECEIVE) {
        struct receivers *list = &b->receiver[e->channel->index];
        *ARENA_PUSH(m->arena, list) = (struct ir_move){process, e, 0};
      }
    }
  }
}

static void add_action(struct builder *b, struct ir_move first, const struct ir_move *second) {
  if (b->action) {
    struct ir_move *move = &b->move[b->n_moves];
    b->action[b->n_actions] = (struct ir_action){second ? 2 : 1, move};
    move[0] = first;
    if (second)
      move[1] = *second;
  }
  b->n_actions++;
  b->n_moves += second ? 2 : 1;
}

static void add_rendezvous(struct builder *b, struct ir_move sender) {
  const struct receivers *list = &b->receiver[sender.edge->channel->index];
  bool committed = is_committed(sender.process, sender.edge->from);
  for (uint32_t i = 0; i < list->n; i++)
    if (list->at[i].process != sender.process &&
        is_committed(list->at[i].process, list->at[i].edge->from) == committed)
      add_action(b, sender, &list->at[i]);
}

static void add_edge(struct builder *b, const struct ir_process *p, const struct ir_edge *e) {
  struct ir_move move = {p, e, 0};
  if (!is_rendezvous(b->model, e))
    add_action(b, move, NULL);
  else if (e->sync == IR_SEND)
    add_rendezvous(b, move);
}

/* A stable counting sort by source location. */
const struct ir_edge **ir_edges_in_order(struct arena *arena, const struct ir_process *p) {
  const struct ir_edge **sorted = ARENA_ARRAY(arena, p->n_edges, const struct ir_edge *);
  uint32_t *first = ARENA_ARRAY(arena, p->n_locations + (size_t)2, uint32_t);
  for (uint32_t i = 0; i < p->n_edges; i++)
    adjacency_count(first, p->edge[i].from);
  adjacency_sum(first, p->n_locations);
  for (uint32_t i = 0; i < p->n_edges; i++)
    sorted[adjacency_place(first, p->edge[i].from)] = &p->edge[i];
  return sorted;
}

const uint32_t *ir_edges_first(struct arena *arena, const struct ir_process *p) {
  uint32_t *first = ARENA_ARRAY(arena, p->n_locations + (size_t)1, uint32_t);
  for (uint32_t i = 0; i < p->n_edges; i++)
    first[p->edge[i].from + 1]++;
  for (uint32_t i = 1; i <= p->n_locations; i++)
    first[i] += first[i - 1];
  return first;
}

/* Counts the actions, and also stores them if b->action is set. False if there are too many. */
static bool add_all(struct builder *b, const struct ir_edge ***sorted, uint32_t *first) {
  const struct ir_model *m = b->model;
  b->n_actions = 0;
  b->n_moves = 0;
  for (uint32_t p = 0; p < m->n_processes; p++) {
    first[p] = (uint32_t)b->n_actions;
    for (uint32_t i = 0; !m->process[p]->is_property && i < m->process[p]->n_edges; i++) {
      add_edge(b, m->process[p], sorted[p][i]);
      if (b->n_actions + (m->synchronous ? 1 : 0) > IR_MAX_ACTIONS)
        return false;
    }
  }
  first[m->n_processes] = (uint32_t)b->n_actions;
  if (m->synchronous) {
    if (b->action)
      b->action[b->n_actions] = (struct ir_action){0, NULL};
    b->n_actions++;
  }
  return true;
}

static struct ir_actions *too_many(const struct ir_model *m, const char **why) {
  *why = arena_printf(m->arena, "the model has more than %u actions (edges and pairs of edges)",
                      IR_MAX_ACTIONS);
  return NULL;
}

static const struct ir_actions *instance_actions_of(const struct ir_model *m,
                                                    const char **why) {
  uint64_t n = 0;
  for (uint32_t i = 0; i < m->n_slots; i++)
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++)
      n += m->slot[i].instance[k].process->n_edges;
  if (n > IR_MAX_ACTIONS)
    return too_many(m, why);
  const struct ir_edge ***sorted =
      ARENA_ARRAY(m->arena, m->n_processes, const struct ir_edge **);
  for (uint32_t p = 0; p < m->n_processes; p++)
    sorted[p] = ir_edges_in_order(m->arena, m->process[p]);
  struct ir_action *action = ARENA_ARRAY(m->arena, n, struct ir_action);
  struct ir_move *move = ARENA_ARRAY(m->arena, n, struct ir_move);
  uint32_t a = 0;
  for (uint32_t i = m->n_slots; i-- > 0;)
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++) {
      const struct ir_process *p = m->slot[i].instance[k].process;
      m->slot[i].instance[k].first_action = a;
      for (uint32_t j = 0; j < p->n_edges; j++, a++) {
        move[a] = (struct ir_move){p, sorted[p->index][j], i};
        action[a] = (struct ir_action){1, &move[a]};
      }
    }
  struct ir_actions *actions = ARENA_NEW(m->arena, struct ir_actions);
  *actions = (struct ir_actions){a, action, NULL};
  return actions;
}

/* Two passes: one counts and one stores. */
const struct ir_actions *ir_actions(const struct ir_model *m, const char **why) {
  struct builder b = {.model = m};
  if (m->has_instances)
    return instance_actions_of(m, why);
  collect_receivers(&b);
  const struct ir_edge ***sorted =
      ARENA_ARRAY(m->arena, m->n_processes, const struct ir_edge **);
  for (uint32_t p = 0; p < m->n_processes; p++)
    sorted[p] = ir_edges_in_order(m->arena, m->process[p]);
  uint32_t *first = ARENA_ARRAY(m->arena, m->n_processes + (size_t)1, uint32_t);
  if (!add_all(&b, sorted, first))
    return too_many(m, why);
  b.action = ARENA_ARRAY(m->arena, b.n_actions, struct ir_action);
  b.move = ARENA_ARRAY(m->arena, b.n_moves, struct ir_move);
  add_all(&b, sorted, first);
  struct ir_actions *actions = ARENA_NEW(m->arena, struct ir_actions);
  *actions = (struct ir_actions){(uint32_t)b.n_actions, b.action, first};
  return actions;
}
