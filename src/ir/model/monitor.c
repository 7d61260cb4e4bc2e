/* monitor.c - composes a model with a monitor of its output (ts/abi.h).
 *
 * The monitor's state becomes a global array, which every print reads and writes, and which an
 * invariant that always holds makes visible. So the reductions preserve the order and the
 * arguments of prints as they do for any visible assignment.
 */
#include "ir/ir.h"
#include "ir/model/invariants.h"

#include <assert.h>

enum { WORDS = 2 }; /* of the state, as in struct ts_monitor and struct ir_monitor */

static struct ir_expr *node(const struct ir_model *m, struct ir_expr e) {
  struct ir_expr *copy = ARENA_NEW(m->arena, struct ir_expr);
  *copy = e;
  return copy;
}

static struct ir_expr *constant(const struct ir_model *m, int32_t value) {
  return node(m, (struct ir_expr){.kind = IR_CONST, .value = value});
}

static struct ir_expr *element(const struct ir_model *m, struct ir_expr *index) {
  return node(m,
              (struct ir_expr){.kind = IR_ELEMENT, .variable = &m->monitor->state, .a = index});
}

/* Stands for both elements, since no analysis can tell which one it is. */
static struct ir_expr *any_element(const struct ir_model *m) {
  return element(m, node(m, (struct ir_expr){.kind = IR_BAND,
                                             .a = element(m, constant(m, 0)),
                                             .b = constant(m, WORDS - 1)}));
}

/* The effects are in the model's arena, so they may be changed. A print is identified by its
 * edge, where it is the only effect unless weak memory has added others. */
static void attach(const struct ir_model *m, const struct ir_edge *edge, uint32_t statement) {
  for (uint32_t i = 0; i < edge->n_effects; i++) {
    struct ir_effect *e = (struct ir_effect *)(uintptr_t)&edge->effect[i];
    if (e->kind != IR_PRINT || e->text == NULL)
      continue;
    assert(edge->n_effects == 1 || m->weak != NULL);
    e->target = any_element(m);
    e->value = any_element(m);
    e->statement = statement;
  }
}

void ir_add_monitor(struct ir_model *m, const struct ts_monitor *code, bool reads_prints) {
  static const struct ir_type word = {.name = "int", .bits = 32, .is_signed = true};
  static const char name[] = "_output";
  assert(m->has_instances && m->monitor == NULL);
  assert(ir_is_well_formed(m, NULL, NULL, "the front end"));
  m->monitor = ARENA_NEW(m->arena, struct ir_monitor);
  *m->monitor = (struct ir_monitor){
      code,
      {.name = name, .type = &word, .length = WORDS, .is_array = true, .is_internal = true},
      {element(m, constant(m, 0)), element(m, constant(m, 1))}};
  ir_add_variable(m, &m->monitor->state, NULL);
  /* This always holds, since a monitor's numbers are never negative. */
  ir_add_invariant(
      m, source_make(m->arena, name, name, sizeof name - 1),
      node(m, (struct ir_expr){.kind = IR_GE, .a = any_element(m), .b = constant(m, 0)}));
  for (uint32_t p = 0, statement = 0; p < m->n_processes && reads_prints; p++)
    for (uint32_t k = 0; k < m->process[p]->n_edges; k++)
      attach(m, &m->process[p]->edge[k], statement++);
  assert(ir_is_well_formed(m, NULL, NULL, "adding the monitor"));
}

const char *ir_edge_format(const struct ir_edge *edge) {
  for (uint32_t i = 0; i < edge->n_effects; i++)
    if (edge->effect[i].kind == IR_PRINT && edge->effect[i].text != NULL)
      return edge->effect[i].text;
  return NULL;
}

/* ---- refinement ---- */

/* Evaluates its operand, with the model errors of that, and is never 0. */
static struct ir_expr *true_after(const struct ir_model *m, struct ir_expr *e) {
  return node(m,
              (struct ir_expr){.kind = IR_BOR, .span = e->span, .a = e, .b = constant(m, 1)});
}

/* A balanced tree that reads all the values. */
static struct ir_expr *all_of(const struct ir_model *m, const struct ir_shown *shown,
                              uint32_t n) {
  if (n == 1)
    return shown->copy;
  return node(m, (struct ir_expr){.kind = IR_BOR,
                                  .span = shown->copy->span,
                                  .a = all_of(m, shown, n / 2),
                                  .b = all_of(m, shown + n / 2, n - n / 2)});
}

void ir_add_shown(struct ir_model *m, const struct ir_shown *shown, uint32_t n) {
  static const char name[] = "_shown";
  const struct source *source = source_make(m->arena, name, name, sizeof name - 1);
  for (uint32_t i = 0; i < n; i++)
    ir_add_measure(m, source, shown[i].value);
  if (n > 0)
    ir_add_invariant(m, source, true_after(m, all_of(m, shown, n)));
}

static void disarm(const struct ir_model *m, const struct ir_edge *edge) {
  for (uint32_t i = 0; i < edge->n_effects; i++) {
    struct ir_effect *e = (struct ir_effect *)(uintptr_t)&edge->effect[i];
    if (e->kind == IR_ASSERT)
      e->value = ir_may_fail(e->value) ? true_after(m, e->value) : constant(m, 1);
  }
}

void ir_drop_properties(struct ir_model *m, bool with_assertions) {
  m->n_properties = m->claims.n = m->atoms.n = 0;
  if (!with_assertions)
    return;
  m->trace = NULL;
  for (uint32_t p = 0; p < m->n_processes; p++)
    for (uint32_t k = 0; k < m->process[p]->n_edges; k++)
      disarm(m, &m->process[p]->edge[k]);
}

/* It has one state, which follows every run and accepts none. */
void ir_add_refinement(struct ir_model *m) {
  static const struct claim_cube any = {0};
  static const struct claim_edge waits = {.cube = &any, .n_cubes = 1};
  static const uint32_t first[] = {0, 1};
  *ARENA_PUSH(m->arena, &m->claims) = (struct claim){.kind = CLAIM_REFINEMENT,
                                                     .name = CLAIM_REFINEMENT_NAME,
                                                     .description = CLAIM_REFINEMENT_NAME,
                                                     .is_requested = true,
                                                     .n_states = 1,
                                                     .edge = &waits,
                                                     .first = first,
                                                     .first_atom = m->atoms.n,
                                                     .stutter_invariant = true};
}
