/* mutation_impact.c - explains why no property has noticed a mutation. See mutation.h.
 *
 * The main tool is a taint analysis, which follows an assigned value to its readers: a local
 * variable along the control flow until it is overwritten, and a global one to every statement.
 * The results only sort the mutants that were verified; no search is skipped because of them.
 */
#include "lang/mutation.h"

#include "ir/model/visit.h"
#include "ir/operators.h"

/* Where a value can arrive. */
enum { SYSTEM = 1, PROPERTY = 2, GLOBAL = 4, PRINT = 8 };
enum { MAX_IDLE_STEPS = 8 }; /* of a loop that is recognised as busy waiting */
enum { MAX_WORK = 4000000 }; /* edges that are scanned for one mutation */

struct place {
  const struct ir_process *process;
  const struct ir_edge *edge;
};

/* A variable that is tainted before an effect of an edge; for effect 0, before its guard. */
struct taint {
  const struct ir_variable *variable;
  struct place at;
  uint32_t effect;
  bool follows; /* the variable stays tainted in the next edges */
};

struct analysis {
  const struct ir_model *model;
  const struct pair_map *guards;
  bool has_remote_references;
  bool waiting_enables; /* a process that waits can enable others */
  struct arena *arena;
  struct pair_map seen;
  struct {
    struct taint *at;
    uint32_t n, capacity;
  } work;
  unsigned readers;
  int64_t *scans; /* the scans of all edges that are left; below 0, the analysis gives up */
  uint32_t inner_first, inner_end; /* the guards of these edges do not count as readers */
};

/* Steps through the edges with a token in the range. The place must be zero at first. */
static bool next_edge(const struct ir_model *m, uint32_t first, uint32_t end,
                      struct place *at) {
  for (uint32_t i = at->process == NULL ? 0 : at->process->index; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    for (uint32_t k =
             at->process != NULL && p == at->process ? (uint32_t)(at->edge - p->edge) + 1 : 0;
         k < p->n_edges; k++)
      if (p->edge[k].token >= first && p->edge[k].token < end) {
        *at = (struct place){p, &p->edge[k]};
        return true;
      }
  }
  return false;
}

/* ---- what expressions mention ---- */

struct mention {
  const struct ir_variable *variable; /* NULL: anything that another process can change */
  bool is_found;
};

static void note_mention(void *context, struct ir_expr *e) {
  struct mention *m = context;
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT)
    m->is_found |= m->variable != NULL ? e->variable == m->variable
                                       : e->variable->owner == NULL && !e->variable->is_const;
  else if (m->variable == NULL)
    m->is_found |= e->kind != IR_CONST && e->kind != IR_SELF && e->kind != IR_ELSE &&
                   e->kind != IR_CHECKED && !ir_is_operator(e->kind);
}

static bool mentions(const struct ir_expr *e, const struct ir_variable *v) {
  struct mention m = {v, false};
  ir_visit_expr(e, &(struct ir_visitor){note_mention, &m});
  return m.is_found;
}

static bool is_scalar(const struct ir_expr *e, const struct ir_variable *v) {
  return e != NULL && e->kind == IR_VARIABLE && e->variable == v;
}

static bool effect_mentions(const struct ir_effect *e, const struct ir_variable *v) {
  bool reads = mentions(e->value, v) || (e->target != NULL && mentions(e->target->a, v));
  for (uint32_t i = 0; i < e->n_arguments; i++)
    reads |= mentions(e->argument[i], v);
  return reads;
}

static bool effect_reads(const struct ir_effect *e, const struct ir_variable *v) {
  return e->kind != IR_PRINT && effect_mentions(e, v);
}

static bool operation_reads(const struct ir_edge *edge, const struct ir_variable *v) {
  const struct ir_operation o = ir_edge_operation(edge);
  bool reads = mentions(o.channel, v);
  for (uint32_t i = 0; i < o.n_values; i++)
    reads |= mentions(o.is_send ? o.value[i] : o.value[i]->a, v);
  return reads;
}

static bool communicates(const struct ir_edge *e) {
  return e->operation != NULL || e->sync != IR_NO_SYNC;
}

static bool may_block(const struct ir_edge *e) {
  return communicates(e) ||
         (e->guard != NULL && (e->guard->kind != IR_CONST || e->guard->value == 0));
}

/* True if the edge leads into an atomic sequence or a d_step. */
static bool continues(struct place at) {
  return (at.edge->flags & IR_KEEPS_CONTROL) ||
         (at.process->location[at.edge->to].flags & IR_IN_DSTEP);
}

static bool waits_for_others(const struct ir_edge *e) {
  return communicates(e) || mentions(e->guard, NULL);
}

/* An else reads what the other options of its location read. */
static bool is_shared(struct place at) {
  const struct ir_edge *edge = at.edge;
  const bool is_else = edge->guard != NULL && edge->guard->kind == IR_ELSE;
  bool is = waits_for_others(edge);
  for (uint32_t i = 0; is_else && i < at.process->n_edges; i++)
    is |= at.process->edge[i].from == edge->from && waits_for_others(&at.process->edge[i]);
  for (uint32_t i = 0; i < edge->n_effects; i++)
    is |= edge->effect[i].kind >= IR_RUN || mentions(edge->effect[i].target, NULL) ||
          effect_reads(&edge->effect[i], NULL);
  return is;
}

struct pair_map mutation_shared_tokens(const struct ir_model *m) {
  struct pair_map shared = {0};
  for (struct place at = {0}; next_edge(m, 0, UINT32_MAX, &at);)
    if (is_shared(at) && pair_map_find(&shared, at.edge->token, 0) == PAIR_MAP_NONE)
      pair_map_add(m->arena, &shared, at.edge->token, 0, 0);
  return shared;
}

/* The readers of a variable that the edges which are followed do not show. */
static unsigned outside_readers(const struct analysis *a, const struct ir_variable *v) {
  const struct ir_model *model = a->model;
  struct mention observed = {v, false}, used = {v, false};
  ir_visit_observers(model, &(struct ir_visitor){note_mention, &observed});
  for (uint32_t i = 0; i < model->n_processes; i++) {
    const struct ir_process *p = model->process[i];
    used.is_found |= mentions(p->provided, v);
    for (uint32_t k = 0; v->owner == NULL && k < p->n_starts; k++)
      used.is_found |= effect_reads(&p->start[k], v);
    if (v->owner != NULL && (v->owner != p || a->has_remote_references))
      ir_visit_process(p,
                       &(struct ir_visitor){note_mention, p->is_property ? &observed : &used});
  }
  return (observed.is_found ? PROPERTY : 0u) | (used.is_found ? SYSTEM : 0u);
}

/* ---- the taint analysis ---- */

static bool is_new(struct analysis *a, const void *x, const void *y) {
  if (pair_map_find(&a->seen, (uintptr_t)x, (uintptr_t)y) != PAIR_MAP_NONE)
    return false;
  pair_map_add(a->arena, &a->seen, (uintptr_t)x, (uintptr_t)y, 0);
  return true;
}

/* Taints what an effect writes. The reset of a global that only holds values within atomic
 * sequences is followed like a local. */
static void taint_effect(struct analysis *a, struct place at, uint32_t i) {
  const struct ir_effect *e = &at.edge->effect[i];
  if (!is_new(a, e, NULL))
    return;
  if (e->kind != IR_ASSIGN || e->target->kind == IR_FOREIGN || at.edge->late) {
    a->readers |= e->kind == IR_ASSERT ? PROPERTY : e->kind == IR_PRINT ? PRINT : SYSTEM;
    return;
  }
  const struct ir_variable *v = e->target->variable;
  --*a->scans;
  if (*a->scans < 0)
    return;
  if (is_new(a, v, NULL))
    a->readers |= outside_readers(a, v);
  if (v->owner != NULL || (e->value->kind == IR_CONST && e->value->value == 0 &&
                           a->model->has_instances && !ir_is_carried(a->model, v))) {
    *ARENA_PUSH(a->arena, &a->work) = (struct taint){v, at, i + 1, true};
  } else if (is_new(a, v, v)) {
    a->readers |= GLOBAL;
    for (struct place any = {0}; next_edge(a->model, 0, UINT32_MAX, &any);)
      *ARENA_PUSH(a->arena, &a->work) = (struct taint){v, any, 0, false};
  }
}

/* What depends on the guard of this edge. */
static unsigned guard_reader(const struct analysis *a, struct place at) {
  if (at.process->is_property ||
      pair_map_find(a->guards, at.edge->token, MUTATION_GUARD_CHECKS) != PAIR_MAP_NONE)
    return PROPERTY;
  return pair_map_find(a->guards, at.edge->token, MUTATION_GUARD_PRINTS) != PAIR_MAP_NONE
             ? PRINT
             : SYSTEM;
}

static void note_guard(struct analysis *a, struct place at) {
  if (at.edge->token < a->inner_first || at.edge->token >= a->inner_end)
    a->readers |= guard_reader(a, at);
}

static void propagate(struct analysis *a, struct taint t) {
  const struct ir_edge *edge = t.at.edge;
  const struct ir_operation o = ir_edge_operation(edge);
  if (t.effect == 0 && (mentions(edge->guard, t.variable) || operation_reads(edge, t.variable)))
    note_guard(a, t.at);
  for (uint32_t i = 0; t.effect == 0 && !o.is_send && !edge->late && i < o.n_values; i++)
    if (is_scalar(o.value[i], t.variable))
      return;
  for (uint32_t i = t.effect; i < edge->n_effects; i++) {
    if (effect_mentions(&edge->effect[i], t.variable))
      taint_effect(a, t.at, i);
    if (is_scalar(edge->effect[i].target, t.variable))
      return;
  }
  const struct ir_process *p = t.at.process;
  if (t.follows && is_new(a, t.variable, &p->location[edge->to]) && --*a->scans >= 0)
    for (uint32_t i = 0; i < p->n_edges; i++)
      if (p->edge[i].from == edge->to)
        *ARENA_PUSH(a->arena, &a->work) = (struct taint){t.variable, {p, &p->edge[i]}, 0, true};
}

/* The impact of changing the values that these edges assign. `effect` is as in a mutation. */
static enum mutation_impact impact_of_values(struct analysis a, uint32_t first, uint32_t end,
                                             uint32_t effect) {
  --*a.scans;
  if (*a.scans < 0)
    return MUTATION_MATTERS;
  a.arena = arena_open_nested(a.model->arena);
  for (struct place at = {0}; next_edge(a.model, first, end, &at);) {
    if (effect == 0 && may_block(at.edge))
      note_guard(&a, at);
    for (uint32_t i = 0; i < at.edge->n_effects; i++)
      if (effect == 0 || effect == i + 1)
        taint_effect(&a, at, i);
  }
  while (a.work.n > 0 && !(a.readers & SYSTEM))
    propagate(&a, a.work.at[--a.work.n]);
  arena_close(a.arena);
  return a.readers & SYSTEM     ? MUTATION_MATTERS
         : a.readers & PROPERTY ? MUTATION_BOOKKEEPING
         : a.readers & PRINT    ? MUTATION_PRINTS
         : a.readers & GLOBAL   ? MUTATION_UNREAD
                                : MUTATION_NO_EFFECT;
}

/* ---- changes that only make processes wait ---- */

static bool only_prints(const struct ir_edge *e) {
  for (uint32_t i = 0; i < e->n_effects; i++)
    if (e->effect[i].kind != IR_PRINT)
      return false;
  return !communicates(e);
}

/* True if the edge begins a loop of busy waiting, as `else -> skip` does in a `do`. A named
 * location on the way may mean something, such as a critical section. */
static bool is_idle(const struct ir_process *p, const struct ir_edge *first) {
  const struct ir_edge *edge = first;
  for (uint32_t i = 0; i < MAX_IDLE_STEPS && only_prints(edge); i++) {
    uint32_t n = 0;
    const uint32_t to = edge->to;
    if (to == first->from)
      return true;
    for (uint32_t k = 0; k < p->n_edges; k++)
      if (p->edge[k].from == to && n++ == 0)
        edge = &p->edge[k];
    if (n != 1 || may_block(edge) || p->location[to].kind == TS_LABELLED)
      break;
  }
  return false;
}

/* True if disabling the edge neither enables another one nor interrupts an atomic sequence. */
static bool may_disable(struct place at) {
  const struct ir_process *p = at.process;
  for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++)
    if ((e->to == at.edge->from && continues((struct place){p, e})) ||
        (e->from == at.edge->from && e->guard != NULL && e->guard->kind == IR_ELSE &&
         !is_idle(p, e)))
      return false;
  return at.edge->escape == 0;
}

/* A change to the atoms of guards: those that compare by `comparison` move by one, or else
 * those that read the target of `removed` no longer see its constant. */
struct change {
  enum ir_expr_kind comparison;
  const struct ir_effect *removed;
};

static bool has_kind(const struct ir_expr *e, const void *kind) {
  return e->kind == *(const enum ir_expr_kind *)kind;
}

/* True if the change cannot turn the condition from !`value` to `value`. */
static bool never_becomes(const struct ir_expr *e, struct change c, bool value) {
  const struct ir_variable *v = c.removed == NULL ? NULL : c.removed->target->variable;
  if (e == NULL || !(v != NULL ? mentions(e, v) : ir_any_subexpr(e, has_kind, &c.comparison)))
    return true;
  if (e->kind == IR_NOT)
    return never_becomes(e->a, c, !value);
  if (e->kind == IR_AND || e->kind == IR_OR)
    return never_becomes(e->a, c, value) && never_becomes(e->b, c, value);
  if (v == NULL)
    return e->kind == c.comparison && value == (e->kind == IR_LE || e->kind == IR_GE);
  int32_t result = ir_truncate(c.removed->value->value, v->type->bits, v->type->is_signed);
  if (e->b != NULL && e->b->kind == IR_CONST && ir_fold(e->kind, result, e->b->value, &result))
    e = e->a;
  return (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT) && !mentions(e->a, v) &&
         (result != 0) == value;
}

/* True if the effect assigns a constant that can only enable guards, like the release of a
 * lock. */
static bool only_enables(const struct analysis *a, const struct ir_effect *e) {
  if (e->kind != IR_ASSIGN || e->target->kind == IR_FOREIGN || e->value->kind != IR_CONST ||
      (outside_readers(a, e->target->variable) & SYSTEM))
    return false;
  const struct ir_variable *v = e->target->variable;
  for (struct place at = {0}; next_edge(a->model, 0, UINT32_MAX, &at);) {
    for (uint32_t i = 0; i < at.edge->n_effects; i++)
      if (at.edge->effect[i].kind != IR_ASSERT && effect_reads(&at.edge->effect[i], v))
        return false;
    if (operation_reads(at.edge, v))
      return false;
    const bool waits = mentions(at.edge->guard, v) && is_idle(at.process, at.edge);
    if (mentions(at.edge->guard, v) && guard_reader(a, at) == SYSTEM &&
        !(never_becomes(at.edge->guard, (struct change){.removed = e}, !waits) &&
          (waits || may_disable(at))))
      return false;
  }
  return true;
}

static bool restricts(const struct analysis *a, const struct mutation *m, struct place at) {
  const struct ir_edge *edge = at.edge;
  if (m->kind == MUTATION_WEAKEN)
    return is_idle(at.process, edge);
  if (m->kind == MUTATION_DROP)
    return is_idle(at.process, edge) ? m->direction == MUTATION_WEAKER
                                     : m->direction == MUTATION_STRONGER && may_disable(at);
  if (m->kind == MUTATION_BOUNDARY) {
    const bool is_less = *m->text == '<', was_strict = m->text[1] == '=';
    const struct change c = {.comparison = is_less      ? (was_strict ? IR_LT : IR_LE)
                                           : was_strict ? IR_GT
                                                        : IR_GE};
    const bool waits = is_idle(at.process, edge);
    return m->effect == 0 && edge->guard != NULL &&
           ir_any_subexpr(edge->guard, has_kind, &c.comparison) &&
           never_becomes(edge->guard, c, !waits) && (waits || may_disable(at));
  }
  for (uint32_t i = 0; i < edge->n_effects; i++)
    if ((m->effect == 0 || m->effect == i + 1) && edge->effect[i].kind != IR_PRINT &&
        !only_enables(a, &edge->effect[i]))
      return false;
  return m->effect != 0 || !may_block(edge);
}

/* ---- atomic sequences ---- */

/* True if another edge of the mutation's sequence leaves the same location. */
static bool is_option(const struct mutation *m, struct place at) {
  const struct ir_process *p = at.process;
  for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++)
    if (e != at.edge && e->from == at.edge->from && e->token >= m->atomic_first &&
        e->token < m->atomic_end)
      return true;
  return false;
}

/* True if a path through the sequence has two shared accesses whose impact is at most `most`. A
 * choice within a d_step counts too, since it becomes nondeterministic. */
static bool has_two_accesses(struct analysis a, const struct mutation *m,
                             enum mutation_impact most) {
  bool has = false;
  const struct analysis empty = a;
  a.arena = arena_open_nested(a.model->arena);
  for (bool grows = true; grows && !has;) {
    grows = false;
    for (struct place at = {0};
         !has && *a.scans >= 0 && next_edge(a.model, m->first, m->end, &at);) {
      const struct ir_edge *e = at.edge;
      const struct ir_location *location = at.process->location;
      const bool is_after =
          pair_map_find(&a.seen, (uintptr_t)&location[e->from], 0) != PAIR_MAP_NONE;
      const enum mutation_impact own = impact_of_values(empty, e->token, e->token + 1, 0);
      const bool accesses = own <= most && (is_shared(at) || a.has_remote_references);
      has = (accesses && is_after) || (m->is_deterministic && is_option(m, at));
      if ((accesses || is_after) && continues(at))
        grows |= is_new(&a, &location[e->to], NULL);
    }
  }
  arena_close(a.arena);
  return has;
}

/* True if the atomic sequence around a change only computes for properties, as a loop does that
 * adds up an array for an assertion. Its guards must be local and choose among options, and it
 * must have a single exit. */
static bool is_in_bookkeeping(struct analysis a, const struct mutation *m) {
  uint32_t exit = TS_NONE;
  for (struct place at = {0}; next_edge(a.model, m->atomic_first, m->atomic_end, &at);) {
    const struct ir_edge *e = at.edge;
    const bool leaves = !continues(at);
    --*a.scans;
    if (*a.scans < 0 || waits_for_others(e) || (may_block(e) && !is_option(m, at)) ||
        (leaves && exit != TS_NONE && exit != e->to))
      return false;
    exit = leaves ? e->to : exit;
  }
  a.inner_first = m->atomic_first;
  a.inner_end = m->atomic_end;
  return impact_of_values(a, m->atomic_first, m->atomic_end, 0) == MUTATION_BOOKKEEPING;
}

static const struct ir_variable *assigned_by(const struct ir_edge *e) {
  return e->n_effects > 0 && e->effect->kind == IR_ASSIGN &&
                 e->effect->target->kind != IR_FOREIGN
             ? e->effect->target->variable
             : NULL;
}

/* True if one statement of the sequence copies a global, and a later one assigns it from that
 * copy. A lost update matters even if only properties read the result. */
static bool has_update(const struct analysis *a, const struct mutation *m) {
  for (struct place load = {0};
       next_edge(a->model, m->first, m->end, &load) && --*a->scans >= 0;)
    for (struct place store = {0}; next_edge(a->model, load.edge->token + 1, m->end, &store);) {
      const struct ir_variable *copy = assigned_by(load.edge), *v = assigned_by(store.edge);
      if (copy != NULL && v != NULL && v->owner == NULL && v != copy &&
          effect_reads(load.edge->effect, v) && effect_reads(store.edge->effect, copy))
        return true;
    }
  return false;
}

static enum mutation_impact impact_of_split(struct analysis a, const struct mutation *m) {
  if (has_update(&a, m) || has_two_accesses(a, m, MUTATION_UNREAD))
    return MUTATION_MATTERS;
  if (!has_two_accesses(a, m, MUTATION_NO_EFFECT))
    return MUTATION_NO_EFFECT;
  return has_two_accesses(a, m, MUTATION_PRINTS) &&
                 !has_two_accesses(a, m, MUTATION_BOOKKEEPING)
             ? MUTATION_PRINTS
             : MUTATION_BOOKKEEPING;
}

static enum mutation_impact impact_of_use(struct analysis a, const struct mutation *m) {
  if (m->changes_control || m->is_incidental)
    return MUTATION_MATTERS;
  if (m->kind == MUTATION_SPLIT)
    return impact_of_split(a, m);
  if (m->kind == MUTATION_SWAP) {
    const enum mutation_impact x = impact_of_values(a, m->first, m->middle, 0),
                               y = impact_of_values(a, m->middle, m->end, 0);
    return x == MUTATION_BOOKKEEPING || y == MUTATION_BOOKKEEPING ? MUTATION_BOOKKEEPING
           : x == MUTATION_PRINTS || y == MUTATION_PRINTS         ? MUTATION_PRINTS
           : x == y                                               ? x
                                                                  : MUTATION_MATTERS;
  }
  const enum mutation_impact impact = impact_of_values(a, m->first, m->end, m->effect);
  if (impact == MUTATION_MATTERS && is_in_bookkeeping(a, m))
    return MUTATION_BOOKKEEPING;
  if (impact != MUTATION_MATTERS || m->is_deterministic || a.waiting_enables)
    return impact;
  for (struct place at = {0}; next_edge(a.model, m->first, m->end, &at);)
    if (--*a.scans < 0 || !restricts(&a, m, at))
      return MUTATION_MATTERS;
  return MUTATION_RESTRICTS;
}

enum mutation_impact mutation_impact(const struct mutations *list, const struct mutation *m,
                                     const struct ir_model *model) {
  enum mutation_impact impact = model->embedded == NULL ? MUTATION_NO_EFFECT : MUTATION_MATTERS;
  int64_t n_edges = 1;
  for (uint32_t i = 0; i < model->n_processes; i++)
    n_edges += model->process[i]->n_edges;
  int64_t scans = MAX_WORK / n_edges;
  const struct analysis a = {.model = model,
                             .guards = &list->guards,
                             .has_remote_references = ir_model_uses(model, IR_FOREIGN),
                             .waiting_enables = model->uses_priority ||
                                                ir_model_uses(model, IR_TIMEOUT) ||
                                                ir_model_uses(model, IR_ENABLED),
                             .scans = &scans};
  for (; m != NULL && impact != MUTATION_MATTERS; m = m->next_use) {
    const enum mutation_impact own = impact_of_use(a, m);
    impact = scans < 0 ? MUTATION_MATTERS : MIN_OF(own, impact);
  }
  return impact;
}
