/* edges.c - collects the edges of each location, and numbers the reachable locations.
 *
 * A choice has the edges of its options in source order, including those of nested choices and
 * blocks, but an else comes last in its choice. The edges of the escapes that apply to them
 * come first, starting with the outermost escape.
 */
#include "lang/promela/flow/flow.h"

#include "ir/ir.h"
#include "lang/promela/parse/remark.h"

#include <assert.h>
#include <string.h>

/* An option that can never be taken: it begins with the constant 0, and no escape applies to
 * it. */
static bool is_dead(const struct flow_node *choice, const struct flow_node *option) {
  return choice->kind == FLOW_CHOICE && flow_is_constant(option, 0) && option->escapes.n == 0;
}

/* ---- edges ---- */

/* Adds the mark of an option, which may be NULL, to those around it. */
static const struct ir_marked *add_mark(struct flow *f, const struct ir_fairness *mark,
                                        const struct ir_marked *outer) {
  if (mark == NULL)
    return outer;
  if (mark->kind == IR_UNFAIR && outer != NULL && outer->mark->kind != IR_UNFAIR &&
      promela_is_new_remark(f->model, mark->span, "unfair")) {
    diag_error(f->diag, mark->span, "this unfair option opens a fair one");
    diag_hint(f->diag, "move it out of the marked group of options");
  }
  struct ir_marked *marked = ARENA_NEW(f->model->arena, struct ir_marked);
  *marked = (struct ir_marked){mark, outer};
  return marked;
}

/* A condition of fairness is enabled or not in the states between steps, and an atomic
 * sequence is one step. */
static void refuse_atomic_marks(struct flow *f, const struct flow_node *node) {
  for (uint32_t i = 0; i < node->edges.n && node->sequence != 0; i++) {
    const struct ir_marked *marked = node->edges.at[i].marked;
    if (node->edges.at[i].choice != NULL)
      node->edges.at[i].choice->kind = TS_CHOICE_ATOMIC;
    if (marked == NULL || !promela_is_new_remark(f->model, marked->mark->span, "atomic"))
      continue;
    diag_error(f->diag, marked->mark->span,
               "an option with a mark of fairness cannot be chosen within an atomic sequence");
    diag_hint(f->diag, "put the selection outside: if :: fair atomic { … } fi");
  }
}

/* The first steps of an escape would begin the option too, but other options may share them.
 * The option has the edges from `first` on. */
static void refuse_marked_escapes(struct flow *f, const struct flow_node *choice,
                                  const struct flow_sequence *option,
                                  const struct flow_edges *list, uint32_t first) {
  const struct ir_fairness *mark = option->fairness;
  for (uint32_t i = first; i < list->n; i++) {
    if (list->at[i].origin->escapes.n <= choice->escapes.n)
      continue;
    if (option->choice != NULL)
      option->choice->kind = TS_CHOICE_OTHER;
    if (mark == NULL || !promela_is_new_remark(f->model, mark->span, "unless"))
      continue;
    diag_error(f->diag, mark->span,
               "an option with a mark of fairness cannot begin with an unless");
    diag_hint(f->diag, "begin the option with a condition that says when it can be taken");
  }
}

/* Whether the node is an else, or a block that begins with one. */
static bool is_else(const struct flow_node *node) {
  while (flow_is_block(node))
    node = flow_start(node->parts.at[0]);
  return node->kind == FLOW_STEP && node->stmt->kind == PROMELA_ELSE;
}

/* An else depends only on the edges before it. This moves that at `from` to the end of the
 * first n, which Spin does only for a bare else among the options (move_else() in build.c). */
static void postpone_else(struct flow *f, struct flow_edge *edge, uint32_t from, uint32_t n) {
  const struct flow_edge e = edge[from];
  if (from + 1 == n)
    return;
  if (!promela_record_departure(f->model, f->diag, e.origin->stmt->span,
                                "this else waits until no other option is executable; "
                                "Spin overlooks some of them"))
    return;
  memmove(&edge[from], &edge[from + 1], (n - from - 1) * sizeof e);
  edge[n - 1] = e;
}

/* Appends the first step of each option, descending into nested choices and blocks. `outer` has
 * what the options around the choice give to its edges. */
static void add_options(struct flow *f, struct flow_edges *list, const struct flow_node *choice,
                        struct flow_edge outer) {
  uint32_t own_else = UINT32_MAX;
  for (uint32_t i = 0; i < choice->parts.n; i++) {
    const struct flow_sequence *part = choice->parts.at[i];
    const struct flow_node *option = flow_start(part);
    if (is_dead(choice, option))
      continue;
    if (own_else == UINT32_MAX && is_else(option))
      own_else = list->n;
    if (part->choice != NULL && outer.choice != NULL)
      part->choice->outer = outer.choice;
    const struct flow_edge edge = {.origin = option,
                                   .marked = add_mark(f, part->fairness, outer.marked),
                                   .choice =
                                       part->choice != NULL ? part->choice : outer.choice};
    const uint32_t first = list->n;
    if (flow_is_choice(option))
      add_options(f, list, option, edge);
    else if (option->kind != FLOW_UNLESS)
      *ARENA_PUSH(f->arena, list) = edge;
    refuse_marked_escapes(f, choice, part, list, first);
  }
  if (own_else != UINT32_MAX)
    postpone_else(f, list->at, own_else, list->n);
}

/* The else of a selection that opens an option stays before the later options of the outer one.
 * Models rely on that, although the language reference has it wait for these too. */
static void note_inner_else(struct flow *f, const struct flow_node *node) {
  for (uint32_t i = 0; i + 1 < node->edges.n && node->dstep == NULL; i++)
    if (is_else(node->edges.at[i].origin) && !f->model->as_spin)
      promela_remark(
          f->model, f->diag, node->edges.at[i].origin->stmt->span,
          "as in Spin, this else waits for the earlier options of the outer selection, "
          "but not for the later ones",
          "a statement in front of the inner selection keeps the two apart");
}

static void find_edges(struct flow *f, struct flow_node *node) {
  if (flow_is_choice(node))
    add_options(f, &node->edges, node, (struct flow_edge){0});
  else if (node->kind != FLOW_UNLESS)
    *ARENA_PUSH(f->arena, &node->edges) = (struct flow_edge){.origin = node};
}

const struct flow_edges *flow_guards(const struct flow_node *dstep, struct flow_node **inside) {
  assert(dstep->kind == FLOW_DSTEP && dstep->dstep == NULL); /* a nested one is a GROUP */
  struct flow_node *first = flow_start(dstep->parts.at[0]);
  *inside = first->edges.n == 1 ? NULL : first;
  return &first->edges;
}

/* Whether the step is itself an option of the choice, or of one inside of it. */
static bool has_option(const struct flow_node *choice, const struct flow_node *step) {
  for (uint32_t i = 0; i < choice->parts.n; i++) {
    const struct flow_node *option = flow_start(choice->parts.at[i]);
    if ((option == step && choice->kind == FLOW_CHOICE) ||
        (flow_is_choice(option) && has_option(option, step)))
      return true;
  }
  return false;
}

/* An else inside the d_step ignores the options outside it. */
bool flow_is_inner_option(const struct flow_node *dstep, const struct flow_node *step) {
  const struct flow_node *first = flow_start(dstep->parts.at[0]);
  return flow_is_choice(first) && has_option(first, step);
}

/* ---- escapes ---- */

static bool has_edge(const struct flow_edges *list, const struct flow_node *origin) {
  for (uint32_t i = 0; i < list->n; i++)
    if (list->at[i].origin == origin)
      return true;
  return false;
}

/* Prepends the edges of an escape one by one, which reverses them. Duplicates are skipped. The
 * number in an edge tells the escapes apart, since each has priority over the edges after its
 * own. */
static void add_escape(struct flow *f, struct flow_edges *list, const struct flow_node *start) {
  const uint32_t before = list->n;
  for (uint32_t i = 0; i < start->edges.n; i++) {
    const struct flow_node *origin = start->edges.at[i].origin;
    if (has_edge(list, origin))
      continue;
    (void)ARENA_PUSH(f->arena, list);
    for (uint32_t j = list->n - 1; j > 0; j--)
      list->at[j] = list->at[j - 1];
    list->at[0] = start->edges.at[i];
    list->at[0].escape = start->number;
  }
  for (uint32_t i = list->n - before; i-- > 0;)
    if (is_else(list->at[i].origin))
      postpone_else(f, list->at, i, list->n - before);
}

/* Warns if the escape of one option gets priority over others, to which it does not belong. */
static void warn_of_shared_escape(struct flow *f, const struct flow_edges *own) {
  for (uint32_t i = 1; i < own->n; i++) {
    const struct flow_sequences *a = &own->at[i - 1].origin->escapes,
                                *b = &own->at[i].origin->escapes;
    const struct flow_sequences *more = a->n > b->n ? a : b;
    if (more->n == 0 || (a->n == b->n && a->at[0] == b->at[0]) ||
        !promela_is_new_remark(f->model, more->at[0]->first->stmt->span, "shared"))
      continue;
    diag_warning(f->diag, more->at[0]->first->stmt->span,
                 "this unless opens an option, so its escape also has priority over the other "
                 "options, and over the escapes of earlier ones");
    diag_hint(f->diag, "put a statement in front of the unless");
  }
}

/* Puts the first steps of all escapes that can interrupt the node before its own edges. Nothing
 * interrupts a d_step once it has begun. */
static void add_escapes(struct flow *f, struct flow_node *node) {
  struct flow_edges own = node->edges;
  if (node->dstep != NULL && node->kind == FLOW_UNLESS) {
    diag_add(f->diag, diag_refusal(f->model->is_tolerant), node->stmt->span,
             "nothing interrupts a d_step, so the escape of this unless is never taken");
    diag_hint(f->diag, "write atomic instead of d_step");
  }
  if (node->dstep != NULL)
    return;
  warn_of_shared_escape(f, &own);
  struct flow_edges list = {NULL, 0, 0};
  for (uint32_t i = 0; i < own.n; i++)
    *ARENA_PUSH(f->arena, &list) = own.at[i];
  for (uint32_t i = 0; i < own.n; i++) {
    const struct flow_node *origin = own.at[i].origin;
    for (uint32_t j = 0; origin->kind != FLOW_JOIN && j < origin->escapes.n; j++)
      add_escape(f, &list, flow_skip_jumps(f, origin->escapes.at[j]->first, origin->status));
  }
  node->edges = list;
}

/* ---- locations ---- */

static void push_reached(struct flow *f, struct flow_node *node) {
  if (node == NULL || node->location != FLOW_UNREACHABLE)
    return;
  node->location = f->n_locations;
  f->location[f->n_locations++] = node;
}

/* Queues the targets of the node's edges, and those of the first steps of a d_step among
 * them. */
static void reach_from(struct flow *f, const struct flow_node *node) {
  for (uint32_t i = 0; i < node->edges.n; i++) {
    const struct flow_node *origin = node->edges.at[i].origin;
    assert(origin->is_linked && (origin->to == NULL) == (origin->kind == FLOW_END));
    f->nodes.at[origin->number - 1]->is_executed = true;
    push_reached(f, origin->to);
    struct flow_node *inside = NULL;
    if (origin->kind == FLOW_DSTEP) {
      const struct flow_edges *guards = flow_guards(origin, &inside);
      push_reached(f, inside);
      for (uint32_t j = 0; j < guards->n; j++) {
        f->nodes.at[guards->at[j].origin->number - 1]->is_executed = true;
        push_reached(f, guards->at[j].origin->to);
      }
    }
  }
}

/* Renumbers the reachable locations in source order. */
static void number_locations(struct flow *f) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < f->nodes.n; i++) {
    struct flow_node *node = f->nodes.at[i];
    if (node->location == FLOW_UNREACHABLE)
      continue;
    node->location = n;
    f->location[n++] = node;
  }
  assert(n == f->n_locations);
}

/* Collects edges and escapes, and finds the reachable locations breadth-first, with f->location
 * as the queue. */
static void add_all_edges(struct flow *f) {
  for (uint32_t i = 0; i < f->nodes.n; i++) {
    struct flow_node *node = f->nodes.at[i];
    find_edges(f, node);
    note_inner_else(f, node);
  }
  for (uint32_t i = 0; i < f->nodes.n; i++) {
    add_escapes(f, f->nodes.at[i]);
    refuse_atomic_marks(f, f->nodes.at[i]);
  }
  f->location = ARENA_ARRAY(f->arena, f->nodes.n, struct flow_node *);
  push_reached(f, f->start);
  for (uint32_t i = 0; i < f->n_locations; i++)
    reach_from(f, f->location[i]);
  number_locations(f);
}

bool flow_make(struct flow *f) {
  flow_build(f);
  if (!flow_link(f))
    return false;
  add_all_edges(f);
  flow_mark_labels(f);
  return true;
}
