/* instances.c - emits C code that counts and lists predecessors in models with instances.
 *
 * The model is flattened (ir/values/flatten.h) and its events are paths of steps
 * (ir/backward/paths.h), so each path is emitted like a DVE action (predecessors.c). Variables
 * are addressed by their offset in the state, because they belong to process slots. The caller
 * of each function first tests that its processes exist and are at the right locations.
 *
 * If some path of an action cannot be compiled, its whole group (undo_group_actions()) is left
 * to the interpreter, ir/backward/predecessors.c.
 *
 * An action here stands for the events that end with it, and has one generated function for
 * each of their paths.
 */
#include "native/emit/backward/predecessors.h"

#include "ir/backward/paths.h"

#include <stdio.h>

/* Limits for all actions together: bytes of code, and steps. */
enum { MAX_TOTAL_CODE = 1 << 20, MAX_TOTAL_STEPS = 1 << 16 };

/* The functions of an action's paths are numbered consecutively. */
struct printing {
  struct pred_gen *b;
  struct undo *u;
  struct undo_paths *paths; /* by action */
  uint32_t *number;         /* by action: the number of its first function */
  const uint32_t *group;    /* by action: the representative of its group */
  bool *is_interpreted;     /* by representative: the group is interpreted */
};

/* ---- selecting actions ---- */

/* Leaves a whole group to the interpreter if any of its actions is not compiled. A group has
 * the actions that may be steps of one event, and the interpreter can count it only as a
 * whole. */
static void exclude_groups(struct printing *p) {
  const uint32_t n = p->u->actions->n;
  for (uint32_t i = 0; i < n; i++)
    p->is_interpreted[p->group[i]] |= !p->u->compiled[i];
  for (uint32_t i = 0; i < n; i++)
    p->u->compiled[i] = !p->is_interpreted[p->group[i]];
}

/* Finds the paths of each action, within the limit on steps. An action can be compiled only if
 * all its paths were found. */
static void find_paths(struct printing *p) {
  uint32_t steps = 0;
  for (uint32_t i = 0; i < p->u->actions->n; i++) {
    if (steps < MAX_TOTAL_STEPS)
      p->paths[i] = undo_paths(p->u, i);
    for (uint32_t k = 0; k < p->paths[i].path.n; k++)
      steps += p->paths[i].path.at[k].steps.n;
    p->u->compiled[i] = p->paths[i].is_complete;
  }
  exclude_groups(p);
}

static void print_paths(struct printing *p) {
  const size_t begin = p->b->e->out->length;
  const size_t limit = (size_t)MAX_TOTAL_CODE * (p->u->lists ? 2 : 1);
  uint32_t number = 0;
  for (uint32_t i = 0; i < p->u->actions->n; i++) {
    const struct undo_paths *paths = &p->paths[i];
    p->number[i] = number;
    for (uint32_t k = 0; k < paths->path.n && p->u->compiled[i]; k++) {
      const struct undo_path *path = &paths->path.at[k];
      p->u->compiled[i] = p->b->e->out->length - begin < limit &&
                          pred_print(p->b, &path->action, &path->steps, path->first, number++);
    }
  }
  exclude_groups(p);
}

/* ---- dispatch ---- */

/* C code that tests whether the process exists, ending in `&& `; empty if it always does. */
static struct pred_text live_test(const struct printing *p, uint32_t process) {
  const struct ir_model *m = p->u->model;
  const struct flat_instance *instance = &p->u->instances->flat->instance[process];
  const uint32_t tag = m->slot[instance->number].tag_slot;
  struct pred_text text = {""};
  int n = 0;
  if (m->live_varies)
    n = snprintf(text.at, sizeof text.at, "s[%u] > %u && ", m->live_offset, instance->number);
  if (tag != TS_NONE)
    snprintf(text.at + n, sizeof text.at - (size_t)n, "%.40s == %u && ",
             pred_cell_of(p->b, tag).at, instance->instance->process->index + 1);
  return text;
}

/* Emits the call for a path, under the test that its processes are where it leaves them, or
 * have ended (IR_ENDS). The location of `last`, the process of the event's last action, is not
 * tested here, since it selects the action. Only the youngest process can end, so the number of
 * live processes then equals its number. */
static void call(const struct printing *p, const struct ir_process *last,
                 const struct undo_path *path, uint32_t number) {
  struct text *out = p->b->e->out;
  text_puts(out, "    if (");
  for (uint32_t i = 0; i < path->action.n_moves; i++) {
    const struct ir_move *move = &path->action.move[i];
    if (move->edge->flags & IR_ENDS)
      text_printf(out, "s[%u] == %u && ", p->u->model->live_offset, move->number);
    else if (move->process != last)
      text_printf(out, "%s%s == %u && ", live_test(p, move->process->index).at,
                  pred_cell_of(p->b, move->process->location_slot).at, move->edge->to);
  }
  text_printf(out, "1) %s\n", pred_call(p->b, number).at);
}

static bool has_functions(const struct printing *p, uint32_t action) {
  return p->u->compiled[action] && p->paths[action].path.n > 0;
}

/* Emits the case for the events that leave the process at this location. In u->start, each
 * process has one more entry, after its locations, for its termination. */
static void print_location(const struct printing *p, const struct ir_process *process,
                           uint32_t location) {
  const struct undo *u = p->u;
  const uint32_t *start = &u->start[u->first[process->index] + location];
  bool any = false;
  for (uint32_t i = start[0]; i < start[1]; i++) {
    const uint32_t action = u->order[i];
    if (!has_functions(p, action))
      continue;
    if (!any)
      emit_line(p->b->e, "case %u:", location);
    any = true;
    for (uint32_t k = 0; k < p->paths[action].path.n; k++)
      call(p, process, &p->paths[action].path.at[k], p->number[action] + k);
  }
  if (any)
    emit_line(p->b->e, "  break;");
}

/* Emits the calls for events that end with the termination of the process. */
static void print_ends(const struct printing *p, const struct ir_process *process) {
  const struct undo *u = p->u;
  const uint32_t *start = &u->start[u->first[process->index] + process->n_locations];
  for (uint32_t i = start[0]; i < start[1]; i++)
    for (uint32_t k = 0; has_functions(p, u->order[i]) && k < p->paths[u->order[i]].path.n; k++)
      call(p, process, &p->paths[u->order[i]].path.at[k], p->number[u->order[i]] + k);
}

static void print_process(const struct printing *p, const struct ir_process *process) {
  const struct undo *u = p->u;
  const uint32_t *start = &u->start[u->first[process->index]];
  bool any = false;
  print_ends(p, process);
  for (uint32_t i = start[0]; i < start[process->n_locations]; i++)
    any |= has_functions(p, u->order[i]);
  if (!any)
    return;
  emit_line(p->b->e, "if (%s1) {", live_test(p, process->index).at);
  emit_line(p->b->e, "switch (%s) {", pred_cell_of(p->b, process->location_slot).at);
  for (uint32_t l = 0; l < process->n_locations; l++)
    print_location(p, process, l);
  emit_line(p->b->e, "default:\n    break;\n  }");
  emit_line(p->b->e, "if (n >= TS_NONE) return TS_NONE;");
  emit_line(p->b->e, "}");
}

static void print_lists(const struct printing *p) {
  p->b->lists = true;
  pred_head(p->b);
  emit_line(p->b->e, "switch (action) {");
  for (uint32_t i = 0; i < p->u->actions->n; i++) {
    if (!has_functions(p, i))
      continue;
    emit_line(p->b->e, "case %u:", i);
    for (uint32_t k = 0; k < p->paths[i].path.n; k++)
      call(p, p->u->actions->at[i].move->process, &p->paths[i].path.at[k], p->number[i] + k);
    emit_line(p->b->e, "  break;");
  }
  emit_line(p->b->e, "}");
  pred_tail(p->b);
}

/* Meanwhile, the generator is switched to the flattened model: it addresses variables by
 * offset, and locals not relative to a frame. */
void emit_instance_predecessors(struct emit *e, struct undo *u) {
  struct pred_gen b = pred_open_model(e, u);
  const struct ir_model *const original = e->model;
  const uint32_t n = u->actions->n;
  uint32_t *group = ARENA_ARRAY(e->arena, n + (size_t)1, uint32_t);
  struct printing p = {.b = &b,
                       .u = u,
                       .paths = ARENA_ARRAY(e->arena, n + (size_t)1, struct undo_paths),
                       .number = ARENA_ARRAY(e->arena, n + (size_t)1, uint32_t),
                       .group = group,
                       .is_interpreted = ARENA_ARRAY(e->arena, n + (size_t)1, bool)};
  e->model = u->model;
  e->has_frames = false;
  e->by_offset = true;
  undo_group_actions(u, group);
  find_paths(&p);
  print_paths(&p);
  pred_head(&b);
  for (uint32_t i = 0; i < u->model->n_processes; i++)
    if (!u->model->process[i]->is_property)
      print_process(&p, u->model->process[i]);
  pred_tail(&b);
  if (u->lists)
    print_lists(&p);
  e->model = original;
  e->has_frames = true;
  e->by_offset = false;
}
