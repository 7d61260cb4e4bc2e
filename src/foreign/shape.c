/* shape.c - validates the description of a model written in C, and builds its ts_shape.
 *
 * Every byte of a state belongs to a slot. Undeclared bytes become variables of their own, so
 * that no store treats them as unused. Adjacent variables with the same component name form a
 * component. There are at most 63, so that each has its own bit in ts_edge.changed.
 */
#include "base/ascii.h"
#include "foreign/foreign.h"
#include "ts/check/layout.h"

#include <assert.h>
#include <string.h>

#define MAX_COMPONENTS 63u
#define MAX_ACTIONS    (UINT32_C(1) << 20)

struct shape_builder {
  struct foreign *f;
  struct arena *arena;
  struct diag *diag;
  const struct foreign_request *request;
  const struct cairn_model *model;
  uint32_t *variable_at; /* [byte]: the variable that it belongs to, plus 1; 0: none */
  uint32_t *group;       /* [variable of the model]: its item in read and write sets */
};

static bool reject(const struct shape_builder *s, const char *message) {
  diag_error(s->diag, (struct span){0}, "%s: cairn_model: %s", s->request->source->name,
             message);
  return false;
}

/* ---- validation ---- */

static bool is_name(const char *name) {
  if (name == NULL || !ascii_is_name_start(*name))
    return false;
  for (const char *c = name; *c != '\0'; c++)
    if (!ascii_is_name_part(*c))
      return false;
  return true;
}

/* Validates variable i, and claims its bytes in s->variable_at. */
static bool check_variable(struct shape_builder *s, uint32_t i) {
  const struct cairn_variable *v = &s->model->variable[i];
  const uint64_t n = v->n == 0 ? 1 : v->n, end = v->offset + n * v->bytes;
  if (!is_name(v->name))
    return reject(s,
                  arena_printf(s->arena, "the name of variable %u is not a C identifier", i));
  if (v->bytes != 1 && v->bytes != 2 && v->bytes != 4)
    return reject(s,
                  arena_printf(s->arena,
                               "variable '%s' has elements of %u bytes: 1, 2 or 4 are possible",
                               v->name, v->bytes));
  if (v->offset % v->bytes != 0)
    return reject(
        s, arena_printf(s->arena,
                        "variable '%s' is at byte %u, which is not a multiple of its %u bytes",
                        v->name, v->offset, v->bytes));
  if (end > s->model->state_bytes)
    return reject(s, arena_printf(s->arena, "variable '%s' ends after the %u bytes of a state",
                                  v->name, s->model->state_bytes));
  for (uint64_t k = v->offset; k < end; k++) {
    if (s->variable_at[k] != 0)
      return reject(s,
                    arena_printf(s->arena, "variables '%s' and '%s' share byte %u", v->name,
                                 s->model->variable[s->variable_at[k] - 1].name, (unsigned)k));
    s->variable_at[k] = i + 1;
  }
  return true;
}

static bool check_action(const struct shape_builder *s, uint32_t i) {
  const struct cairn_action *a = &s->model->action[i];
  if (a->name == NULL)
    return reject(s, arena_printf(s->arena, "action %u has no name", i));
  for (uint32_t side = 0; side < 2 && a->knows != 0; side++) {
    const uint32_t n = side == 0 ? a->n_reads : a->n_writes;
    const uint32_t *of = side == 0 ? a->reads : a->writes;
    for (uint32_t k = 0; k < n; k++)
      if (of == NULL || of[k] >= s->model->n_variables)
        return reject(s,
                      arena_printf(s->arena,
                                   "action '%s' reads or writes a variable that does not exist",
                                   a->name));
  }
  return true;
}

static bool check_conditions(const struct shape_builder *s) {
  const struct cairn_model *m = s->model;
  for (uint32_t i = 0; i < m->n_invariants; i++)
    if (m->invariant[i].name == NULL || m->invariant[i].holds == NULL)
      return reject(s, arena_printf(s->arena, "invariant %u has no name, or no function", i));
  for (uint32_t i = 0; i < m->n_labels; i++)
    if (!is_name(m->label[i].name) || m->label[i].holds == NULL)
      return reject(
          s, arena_printf(s->arena,
                          "label %u has no function, or its name is not a C identifier", i));
  for (uint32_t i = 0; i < m->n_errors; i++)
    if (m->error[i] == NULL)
      return reject(s, arena_printf(s->arena, "error %u has no text", i));
  return true;
}

static bool check_all(struct shape_builder *s) {
  const struct cairn_model *m = s->model;
  if (m->initial == NULL || m->successors == NULL)
    return reject(s, "it needs the functions initial and successors");
  if (m->state_bytes == 0 || m->state_bytes > TS_MAX_BYTES)
    return reject(s, arena_printf(s->arena, "a state has %u bytes: 1 to %u are possible",
                                  m->state_bytes, TS_MAX_BYTES));
  if (m->n_actions > MAX_ACTIONS)
    return reject(s, arena_printf(s->arena, "%u actions: at most %u are possible", m->n_actions,
                                  MAX_ACTIONS));
  s->variable_at = ARENA_ARRAY(s->arena, m->state_bytes, uint32_t);
  for (uint32_t i = 0; i < m->n_variables; i++)
    if (!check_variable(s, i))
      return false;
  for (uint32_t i = 0; m->action != NULL && i < m->n_actions; i++)
    if (!check_action(s, i))
      return false;
  return check_conditions(s);
}

/* ---- variables, slots, components ---- */

/* The arrays under construction. A state has no more variables or slots than bytes. */
struct slot_builder {
  struct ts_variable *variable;
  struct ts_slot *slot;
  struct ts_component *component;
  uint32_t *number, n_variables, n_slots, n_components;
  const char *component_name;
};

/* Starts a component, unless the name continues the last one or there are too many. */
static void add_component(struct shape_builder *s, struct slot_builder *b, const char *name,
                          uint32_t offset) {
  const bool same = b->n_components > 0 && strcmp(name, b->component_name) == 0;
  if (same || b->n_components == MAX_COMPONENTS)
    return;
  b->component_name = name;
  b->component[b->n_components++] =
      (struct ts_component){.name = arena_text(s->arena, name, strlen(name)),
                            .first_slot = b->n_slots,
                            .offset = offset};
}

static void add_declared(struct shape_builder *s, struct slot_builder *b, uint32_t i) {
  const struct cairn_variable *v = &s->model->variable[i];
  const uint32_t n = v->n == 0 ? 1 : v->n;
  add_component(s, b, v->component == NULL ? "state" : v->component, v->offset);
  b->number[b->n_variables] = i;
  b->variable[b->n_variables] = (struct ts_variable){.name = v->name,
                                                     .component = b->n_components - 1,
                                                     .first_slot = b->n_slots,
                                                     .n_slots = n,
                                                     .is_array = v->n > 0,
                                                     .values = v->value,
                                                     .n_values = v->n_values,
                                                     .type = v->is_signed ? "int" : "unsigned"};
  for (uint32_t k = 0; k < n; k++)
    b->slot[b->n_slots++] = (struct ts_slot){.variable = b->n_variables,
                                             .index = k,
                                             .offset = v->offset + k * v->bytes,
                                             .bytes = (uint8_t)v->bytes,
                                             .bits = (uint8_t)(8 * v->bytes),
                                             .is_signed = v->is_signed != 0};
  b->n_variables++;
}

/* Adds the bytes up to the next declared variable as an array. Returns the offset after
 * them. */
static uint32_t add_undeclared(struct shape_builder *s, struct slot_builder *b, uint32_t from) {
  uint32_t to = from;
  while (to < s->model->state_bytes && s->variable_at[to] == 0)
    to++;
  add_component(s, b, b->n_components == 0 ? "state" : b->component_name, from);
  b->number[b->n_variables] = TS_NONE;
  b->variable[b->n_variables] =
      (struct ts_variable){.name = b->n_variables == 0 && to == s->model->state_bytes
                                       ? "byte"
                                       : arena_printf(s->arena, "byte_%u", from),
                           .component = b->n_components - 1,
                           .first_slot = b->n_slots,
                           .n_slots = to - from,
                           .is_array = true,
                           .is_hidden = s->model->print_state != NULL,
                           .type = "byte"};
  for (uint32_t k = from; k < to; k++)
    b->slot[b->n_slots++] = (struct ts_slot){
        .variable = b->n_variables, .index = k - from, .offset = k, .bytes = 1, .bits = 8};
  b->n_variables++;
  return to;
}

static void end_components(const struct shape_builder *s, struct slot_builder *b) {
  for (uint32_t i = 0; i < b->n_components; i++) {
    const bool is_last = i + 1 == b->n_components;
    struct ts_component *c = &b->component[i];
    c->n_slots = (is_last ? b->n_slots : c[1].first_slot) - c->first_slot;
    c->bytes = (is_last ? s->model->state_bytes : c[1].offset) - c->offset;
  }
}

/* Builds the variables, slots and components in the order of their bytes. */
static void add_slots(struct shape_builder *s) {
  const uint32_t bytes = s->model->state_bytes;
  struct slot_builder b = {.variable = ARENA_ARRAY(s->arena, bytes, struct ts_variable),
                           .slot = ARENA_ARRAY(s->arena, bytes, struct ts_slot),
                           .component =
                               ARENA_ARRAY(s->arena, MAX_COMPONENTS, struct ts_component),
                           .number = ARENA_ARRAY(s->arena, bytes, uint32_t)};
  for (uint32_t at = 0; at < bytes;) {
    if (s->variable_at[at] == 0) {
      at = add_undeclared(s, &b, at);
      continue;
    }
    const struct cairn_variable *v = &s->model->variable[s->variable_at[at] - 1];
    add_declared(s, &b, s->variable_at[at] - 1);
    at += (v->n == 0 ? 1 : v->n) * v->bytes;
  }
  end_components(s, &b);
  struct ts_shape *shape = &s->f->shape;
  shape->variable = b.variable;
  shape->n_variables = b.n_variables;
  shape->slot = b.slot;
  shape->n_slots = b.n_slots;
  shape->component = b.component;
  shape->n_components = b.n_components;
  s->f->number = b.number;
  assert(layout_check(shape) == NULL);
}

/* For each 8-byte word of a state, computes the bitmap of the components that overlap it.
 * Comparing two states by words then tells which components may have changed. */
static void add_changes(struct shape_builder *s) {
  const struct ts_shape *shape = &s->f->shape;
  uint64_t *changed = ARENA_ARRAY(s->arena, ts_stride(shape) / 8, uint64_t);
  for (uint32_t i = 0; i < shape->n_components; i++) {
    const struct ts_component *c = &shape->component[i];
    for (uint32_t w = c->offset / 8; w <= (c->offset + c->bytes - 1) / 8; w++)
      changed[w] |= UINT64_C(1) << i;
  }
  s->f->changed = changed;
}

/* ---- actions, faults ---- */

/* Describes the model's actions, of which there is at least one, and adds a last one that
 * stands for a crash of the model's code. */
static void add_actions(struct shape_builder *s) {
  const struct cairn_model *m = s->model;
  const uint32_t own = m->n_actions == 0 ? 1 : m->n_actions;
  struct ts_action *action = ARENA_ARRAY(s->arena, own + 1, struct ts_action);
  struct ts_mover *mover = ARENA_ARRAY(s->arena, own + 1, struct ts_mover);
  for (uint32_t i = 0; i <= own; i++) {
    const struct cairn_action *a = m->action == NULL || i == own ? NULL : &m->action[i];
    mover[i] = (struct ts_mover){.component = TS_NONE, .name = "model"};
    action[i] = (struct ts_action){1, &mover[i]};
    if (a == NULL) {
      mover[i].text = i == own ? "(the model's code fails)" : "step";
      if (m->n_actions > 1 && i < own)
        mover[i].text = arena_printf(s->arena, "action %u", i);
      continue;
    }
    mover[i].name = a->process == NULL ? "model" : a->process;
    mover[i].text = a->name;
    if (a->line > 0)
      mover[i].position = (struct ts_position){s->request->source->shown, a->line, 1};
  }
  s->f->shape.action = action;
  s->f->shape.n_actions = own + 1;
  s->f->crash_action = own;
}

/* Defines the groups of slots that read and write sets refer to. Group 0 is all slots, and
 * group v + 1 is variable v of the shape. In a set, group g is the item n_slots + g. A shape
 * allows several ranges in a group, from group_start[g] on; here each has one. */
static void add_groups(struct shape_builder *s) {
  struct ts_shape *shape = &s->f->shape;
  struct ts_range *group = ARENA_ARRAY(s->arena, shape->n_variables + 1u, struct ts_range);
  uint32_t *start = ARENA_ARRAY(s->arena, shape->n_variables + 2u, uint32_t);
  group[0] = (struct ts_range){0, shape->n_slots};
  s->group = ARENA_ARRAY(s->arena, s->model->n_variables, uint32_t);
  for (uint32_t i = 0; i < shape->n_variables; i++) {
    group[i + 1] = (struct ts_range){shape->variable[i].first_slot, shape->variable[i].n_slots};
    if (s->f->number[i] != TS_NONE)
      s->group[s->f->number[i]] = shape->n_slots + 1 + i;
  }
  for (uint32_t i = 0; i < shape->n_variables + 2u; i++)
    start[i] = i;
  shape->group = group;
  shape->group_start = start;
  shape->n_groups = shape->n_variables + 1;
}

/* Builds the read or write sets. An action that declares none (`knows` is 0) accesses all
 * slots, except that the crash action writes nothing. */
static void add_sets(struct shape_builder *s, struct ts_rows *rows, bool writes) {
  const struct foreign *f = s->f;
  const struct cairn_action *action = s->model->action;
  uint64_t most = f->shape.n_actions;
  for (uint32_t i = 0; action != NULL && i < f->crash_action; i++)
    most += writes ? action[i].n_writes : action[i].n_reads;
  uint32_t *start = ARENA_ARRAY(s->arena, f->shape.n_actions + 1u, uint32_t);
  uint32_t *item = ARENA_ARRAY(s->arena, most, uint32_t), n = 0;
  for (uint32_t i = 0; i < f->shape.n_actions; i++) {
    const struct cairn_action *a = action == NULL || i == f->crash_action ? NULL : &action[i];
    if (a == NULL || a->knows == 0) {
      if (i != f->crash_action || !writes)
        item[n++] = f->shape.n_slots;
    } else {
      const uint32_t *of = writes ? a->writes : a->reads;
      for (uint32_t k = 0; k < (writes ? a->n_writes : a->n_reads); k++)
        item[n++] = s->group[of[k]];
    }
    start[i + 1] = n;
  }
  *rows = (struct ts_rows){start, item};
}

/* Builds the table of faults that a step may raise: the model's own errors, then the breaches
 * of its contract, and from crash_fault on the kinds of crashes, of which GUARD_SEGV is the
 * first. */
static void add_faults(struct shape_builder *s) {
  static const char *const own[FOREIGN_FAULTS] = {
      [FOREIGN_NO_ACTION] = "the model gives a successor of an action that it does not have "
                            "(see n_actions)",
      [FOREIGN_NO_ERROR] = "the model fails with an error that it does not have (see n_errors)",
      [FOREIGN_ORDER] = "the model gives a successor of an earlier action than the one before: "
                        "they must come in ascending order of their actions"};
  const uint32_t n = s->model->n_errors;
  struct ts_fault *fault =
      ARENA_ARRAY(s->arena, n + FOREIGN_FAULTS + GUARD_CRASHES, struct ts_fault);
  for (uint32_t i = 0; i < n; i++)
    fault[i] = (struct ts_fault){.message = s->model->error[i]};
  for (uint32_t i = 0; i < FOREIGN_FAULTS; i++)
    fault[n + i] = (struct ts_fault){.message = own[i]};
  s->f->crash_fault = n + FOREIGN_FAULTS;
  for (uint32_t i = GUARD_SEGV; i < GUARD_CRASHES; i++)
    fault[s->f->crash_fault + i - GUARD_SEGV] = (struct ts_fault){.message = guard_message[i]};
  s->f->shape.fault = fault;
  s->f->shape.n_faults = s->f->crash_fault + GUARD_CRASHES - GUARD_SEGV;
}

bool foreign_shape(struct foreign *f, struct arena *arena, struct diag *diag,
                   const struct foreign_request *request) {
  struct shape_builder s = {
      .f = f, .arena = arena, .diag = diag, .request = request, .model = f->model};
  if (!check_all(&s))
    return false;
  f->shape = (struct ts_shape){.name = request->source->name,
                               .model_hash = request->hash,
                               .max_bytes = f->model->state_bytes,
                               .fixed_length = true,
                               .deadlock_is_error = f->model->deadlock_is_error != 0,
                               .has_end_states = f->model->ends != NULL,
                               .n_initial = f->model->n_initial == 0 ? 1 : f->model->n_initial,
                               .max_events = TS_NONE,
                               .notes = &f->notes};
  f->words =
      (struct ts_printer){.shape = &f->shape,
                          .value = foreign_print_value,
                          .event = f->model->print_event == NULL ? NULL : foreign_print_event,
                          .state = f->model->print_state == NULL ? NULL : foreign_print_state};
  f->explain =
      (struct ts_explain){.model = f,
                          .shape = &f->shape,
                          .waiters = f->model->explain == NULL ? NULL : foreign_waiters,
                          .property = foreign_values};
  f->notes = (struct ts_notes){.printer = &f->words, .explain = &f->explain};
  add_slots(&s);
  add_changes(&s);
  add_actions(&s);
  add_groups(&s);
  add_sets(&s, &f->shape.reads, false);
  add_sets(&s, &f->shape.writes, true);
  add_faults(&s);
  return true;
}
