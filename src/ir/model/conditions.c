/* conditions.c - turns the marks of fairness into the conditions of each instance, and says
 * which of them each step takes and enables. See ts/fairness.h. */
#include "ir/ir.h"
#include "ir/model/atomic.h"
#include "ir/model/static_value.h"

#include "base/bits.h"
#include "ts/fairness.h"

struct numbers {
  uint32_t *at;
  uint32_t n, capacity;
};

struct builder {
  const struct ir_model *model;
  struct {
    struct ts_fair_condition *at;
    uint32_t n, capacity;
  } conditions;
  /* The current instance: */
  const struct ir_instance *instance;
  uint32_t pid;
  uint32_t first;    /* its first condition, which is that of the process if it has one */
  uint32_t *of_mark; /* by ir_fairness.index: 1 + its condition, or 0 */
};

static bool is_fair(const struct ir_fairness *mark) {
  return mark != NULL && mark->kind != IR_UNFAIR;
}

static uint32_t add_condition(struct builder *b, const struct ir_fairness *mark) {
  *ARENA_PUSH(b->model->arena, &b->conditions) =
      (struct ts_fair_condition){.owner = b->instance->owner,
                                 .position = ir_position(mark->span),
                                 .values = mark->values,
                                 .action = mark->action,
                                 .is_strong = mark->kind == IR_STRONGLY_FAIR,
                                 .is_of_process = mark == b->instance->process->fairness};
  return b->conditions.n;
}

static struct ir_value own_pid(const void *builder, const struct ir_expr *e) {
  const struct builder *b = builder;
  return e->kind == IR_SELF ? value_known((int32_t)b->pid) : ir_unknown;
}

/* True if a `where` on _pid keeps the instance from ever taking the edge. */
static bool lacks_edge(const struct builder *b, const struct ir_edge *e) {
  const struct ir_value has =
      e->instances == NULL ? ir_unknown : value_of(e->instances, own_pid, b);
  return has.known && has.value == 0;
}

static void add_conditions(struct builder *b) {
  const struct ir_process *p = b->instance->process;
  b->first = b->conditions.n;
  b->of_mark = ARENA_ARRAY(b->model->arena, p->n_option_marks, uint32_t);
  if (is_fair(p->fairness))
    add_condition(b, p->fairness);
  for (uint32_t k = 0; k < p->n_edges; k++)
    for (const struct ir_marked *m = p->edge[k].marked; m != NULL; m = m->outer)
      if (is_fair(m->mark) && b->of_mark[m->mark->index] == 0 && !lacks_edge(b, &p->edge[k]))
        b->of_mark[m->mark->index] = add_condition(b, m->mark);
}

/* The removal of a process takes all its conditions, since those of the next process with its
 * pid are others. */
static void list_conditions(const struct builder *b, const struct ir_edge *e,
                            struct ts_mover *mover) {
  struct arena *arena = b->model->arena;
  const bool has_own = is_fair(b->instance->process->fairness);
  struct numbers list = {0};
  mover->is_unfair = b->instance->process->fairness != NULL && !has_own;
  for (const struct ir_marked *m = e->marked; m != NULL; m = m->outer)
    if (!is_fair(m->mark))
      mover->is_unfair = true;
    else if (b->of_mark[m->mark->index] != 0)
      *ARENA_PUSH(arena, &list) = b->of_mark[m->mark->index] - 1;
  mover->n_enabled = list.n + (has_own && !mover->is_unfair ? 1 : 0);
  const uint32_t end = e->flags & IR_ENDS ? b->conditions.n : b->first + (has_own ? 1 : 0);
  for (uint32_t i = b->first; i < end; i++)
    *ARENA_PUSH(arena, &list) = i;
  mover->condition = list.at;
  mover->n_taken = list.n;
}

/* Without marks on options, all steps of a process enable the same condition. */
static bool enables_by_receive(const struct ir_move *move, const struct ts_mover *mover) {
  const struct ir_operation *o = move->edge->operation;
  return o != NULL && !o->is_send && mover->may_meet && mover->n_enabled > 0 &&
         move->process->n_option_marks > 0;
}

static bool may_return(const struct ir_model *m, const struct ir_actions *actions,
                       struct ts_mover **mover) {
  bool relays = false;
  for (uint32_t i = 0; i < m->n_processes && !relays; i++)
    relays = atomic_may_relay(m, m->process[i]);
  for (uint32_t a = 0; relays && a < actions->n; a++)
    if (enables_by_receive(actions->at[a].move, mover[a]))
      return true;
  return false;
}

void ir_add_conditions(const struct ir_model *m, const struct ir_actions *actions,
                       struct ts_mover **mover, struct ts_shape *shape) {
  struct builder b = {.model = m};
  uint64_t *idle = ARENA_ARRAY(m->arena, BITS_WORDS(actions->n + (size_t)1), uint64_t);
  for (b.pid = 0; b.pid < m->n_slots; b.pid++)
    for (uint32_t k = 0; k < m->slot[b.pid].n_instances; k++) {
      b.instance = &m->slot[b.pid].instance[k];
      add_conditions(&b);
      const uint32_t first = b.instance->first_action;
      for (uint32_t a = first; a < first + b.instance->process->n_edges; a++) {
        list_conditions(&b, actions->at[a].move->edge, mover[a]);
        if (mover[a]->n_enabled == 0 && !mover[a]->may_meet)
          bits_set(idle, a);
      }
    }
  struct ts_fairness *fairness = ARENA_NEW(m->arena, struct ts_fairness);
  *fairness = (struct ts_fairness){b.conditions.n, b.conditions.at, idle,
                                   may_return(m, actions, mover)};
  shape->fairness = fairness;
}

void ir_assume_fairness(struct ir_model *m) {
  for (uint32_t i = 0; i < m->claims.n && m->first_fairness.source != NULL; i++) {
    struct claim *claim = &m->claims.at[i];
    claim->assumes_fairness =
        claim->goal == NULL && (claim->has_cycles || !claim->stutter_invariant);
    if (claim->assumes_fairness)
      claim->closure = NULL;
    m->assumes_fairness |= claim->assumes_fairness;
  }
}
