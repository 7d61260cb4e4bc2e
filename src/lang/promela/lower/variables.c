/* variables.c - creates the IR's variables and channels from Promela's declarations.
 *
 * A channel is created for each element of a channel variable with an initialiser, and the
 * element holds its number. A global channel variable that is never assigned is a constant.
 */
#include "lang/promela/lower/lower.h"
#include "lang/promela/parse/remark.h"

#include "base/system/sort.h"

#include <string.h>

static const struct ir_type bit_type = {.name = "bit", .bits = 1, .is_signed = false},
                            bool_type = {.name = "bool", .bits = 1, .is_signed = false},
                            byte_type = {.name = "byte", .bits = 8, .is_signed = false},
                            pid_type = {.name = "pid", .bits = 8, .is_signed = false},
                            short_type = {.name = "short", .bits = 16, .is_signed = true},
                            int_type = {.name = "int", .bits = 32, .is_signed = true},
                            mtype_type = {.name = "mtype", .bits = 8, .is_signed = false},
                            chan_type = {.name = "chan",
                                         .bits = 8,
                                         .is_signed = false,
                                         .is_channel = true};

/* Each mtype set has its own type. Without a set, an mtype is a plain number. */
static const struct ir_type *lower_mtype(const struct promela_lower *l,
                                         const struct promela_mtype *set) {
  for (uint32_t i = 0; i < l->model->mtypes.n; i++)
    if (l->model->mtypes.at[i] == set)
      return &l->mtype[i];
  return &mtype_type;
}

static const struct ir_type *type_of(struct promela_lower *l, const struct promela_type *type) {
  switch (type->base) {
  case PROMELA_BIT:
    return type->is_bool ? &bool_type : &bit_type;
  case PROMELA_BYTE:
    return &byte_type;
  case PROMELA_PID:
    return &pid_type;
  case PROMELA_SHORT:
    return &short_type;
  case PROMELA_MTYPE:
    return lower_mtype(l, type->mtype);
  case PROMELA_CHAN:
    return &chan_type;
  case PROMELA_UNSIGNED: {
    struct ir_type *t = ARENA_NEW(l->arena, struct ir_type);
    t->name = arena_printf(l->arena, "unsigned:%u", (unsigned)type->bits);
    t->bits = type->bits;
    return t;
  }
  case PROMELA_INT:
  case PROMELA_STRUCT:
    break;
  }
  return &int_type;
}

/* Appends the types of a type's scalars, in order. */
static void add_scalars(struct promela_lower *l, const struct promela_type *type,
                        const struct ir_type **list, uint32_t *n) {
  if (type->base != PROMELA_STRUCT) {
    list[(*n)++] = type_of(l, type);
    return;
  }
  for (uint32_t i = 0; i < type->structure->fields.n; i++) {
    const struct promela_variable *field = type->structure->fields.at[i];
    for (uint32_t j = 0; j < field->length; j++)
      add_scalars(l, &field->type, list, n);
  }
}

/* ---- channels ---- */

/* The indices of an element in the first n dimensions of v. The first also counts enclosing
 * arrays. */
static const char *indices_text(struct promela_lower *l, const struct promela_variable *v,
                                uint32_t n, uint32_t element) {
  if (n <= 1)
    return arena_printf(l->arena, "[%u]", element);
  const uint32_t extent = v->extent[n - 1];
  return arena_printf(l->arena, "%s[%u]", indices_text(l, v, n - 1, element / extent),
                      element % extent);
}

static struct ir_channel *new_channel(struct promela_lower *l, const struct promela_variable *v,
                                      const struct ir_variable *storage, uint32_t element) {
  const struct promela_channel *given = v->channel;
  struct ir_channel *c = ARENA_NEW(l->arena, struct ir_channel);
  c->name = storage->is_array ? arena_printf(l->arena, "%s%s", storage->name,
                                             indices_text(l, v, v->n_dimensions, element))
                              : storage->name;
  c->scope = storage->scope;
  c->span = v->span;
  c->capacity = given->capacity;
  c->typed = true;
  c->is_unordered = given->is_unordered;
  const struct ir_type **field =
      ARENA_ARRAY(l->arena, given->n_scalars, const struct ir_type *);
  for (uint32_t i = 0; i < given->fields.n; i++)
    add_scalars(l, &given->fields.at[i], field, &c->n_fields);
  c->field = field;
  c->owner = storage->owner;
  c->index = l->channels.n;
  l->has_rendezvous |= c->capacity == 0;
  *ARENA_PUSH(l->arena, &l->channels) = c;
  return c;
}

/* Creates one channel per element; channel numbers start at 1. For a constant variable, the
 * numbers go into `initial`. Otherwise the channel records the variable as its `handle`, which
 * receives the number at run time. */
static void make_channels(struct promela_lower *l, const struct promela_variable *v,
                          struct ir_variable *storage, int32_t *initial) {
  for (uint32_t i = 0; i < storage->length; i++) {
    struct ir_channel *c = new_channel(l, v, storage, i);
    initial[i] = storage->is_const ? (int32_t)l->channels.n : 0;
    c->handle = storage->is_const ? NULL : storage;
    c->handle_element = i;
  }
}

/* ---- initial values ---- */

static bool is_constant(const struct ir_expr *e) {
  return e->kind == IR_CONST;
}

/* Warns of a truncated initial value once per declaration: a field's is applied in every
 * variable of its struct. */
static void warn_of_truncation(struct promela_lower *l, const struct promela_variable *v,
                               struct span span, const struct ir_type *type, int32_t value) {
  if (ir_truncate(value, type->bits, type->is_signed) == value)
    return;
  for (uint32_t i = 0; i < l->truncated.n; i++)
    if (l->truncated.at[i] == v)
      return;
  *ARENA_PUSH(l->arena, &l->truncated) = v;
  ir_note_misfit(&l->ir, span);
  diag_warning(l->diag, span, "%d does not fit in %s: it is truncated to %d", value, type->name,
               ir_truncate(value, type->bits, type->is_signed));
}

/* Fills `length` elements with the given values, truncated to the type. The last one
 * repeats. */
static void set_known(const struct ir_type *type, int32_t *at, uint32_t length,
                      const int32_t *given, uint32_t n_given) {
  for (uint32_t i = 0; i < length; i++)
    at[i] = ir_truncate(given[i < n_given ? i : n_given - 1], type->bits, type->is_signed);
}

/* Writes the initial values of v's elements to `at`. Returns false if they are known only at
 * run time. */
static bool known_values(struct promela_lower *l, const struct promela_variable *v,
                         const struct ir_type *type, int32_t *at) {
  if (v->initial != NULL) {
    const struct ir_expr *e = lower_expr(l, v->initial);
    if (!is_constant(e))
      return false;
    warn_of_truncation(l, v, v->initial->span, type, e->value);
    set_known(type, at, v->length, &e->value, 1);
  } else if (v->list.n > 0) {
    int32_t *given = ARENA_ARRAY(l->arena, v->list.n, int32_t);
    for (uint32_t i = 0; i < v->list.n; i++) {
      given[i] = lower_expr(l, v->list.at[i])->value;
      warn_of_truncation(l, v, v->list.at[i]->span, type, given[i]);
    }
    set_known(type, at, v->length, given, v->list.n);
  }
  return true;
}

/* ---- storage ---- */

/* The variables created so far for a process or the globals, and the attributes of the next. */
struct owner {
  struct ir_process *process;
  bool is_hidden, is_const;
  struct {
    struct ir_variable **at;
    uint32_t n, capacity;
  } variables;
};

static struct ir_variable *new_variable(struct promela_lower *l, struct owner *o,
                                        const struct promela_variable *v, const char *name) {
  struct ir_variable *x = ARENA_NEW(l->arena, struct ir_variable);
  x->name = name;
  x->span = v->span;
  x->type = type_of(l, &v->type);
  x->is_internal = o->process != NULL && strcmp(v->name, "for") == 0;
  /* The counter of a loop over a channel variable, which may denote any channel. */
  const bool may_overflow =
      x->type == &byte_type && l->model->has_long_channel && strcmp(v->name, "for") == 0;
  if (lower_record_revision(l, IR_REVISION_2, may_overflow))
    x->type = &int_type;
  x->owner = o->process;
  x->is_hidden = o->is_hidden;
  x->is_const = o->is_const;
  *ARENA_PUSH(l->arena, &o->variables) = x;
  return x;
}

/* The context of a variable or field within its enclosing structs and arrays. */
struct nest {
  const char *name, *element; /* r.in.a and r[].in.a[], with "[]" for each index */
  const uint32_t *extent;     /* the length of each "[]" */
  const struct ts_call *call; /* the call that declares the outermost variable */
  struct ts_scope scope;
  uint32_t n_extents;
  uint32_t copies;   /* the product of the enclosing arrays' lengths */
  bool at_start;     /* initialised at the start, not by a step */
  bool is_parameter; /* values and channels come from the argument of `run` */
};

/* `line` is appended to the name, unless it is 0. */
static struct nest nest_outside(struct promela_lower *l, const char *declared, uint32_t line,
                                bool starts, bool is_parameter) {
  const char *name = line == 0 ? declared : arena_printf(l->arena, "%s:%u", declared, line);
  return (struct nest){.name = name,
                       .element = name,
                       .scope = {NULL, line, line == 0 ? 0 : (uint32_t)strlen(declared)},
                       .copies = 1,
                       .at_start = starts,
                       .is_parameter = is_parameter};
}

static struct nest nest_array(struct promela_lower *l, const struct promela_variable *v,
                              struct nest nest) {
  uint32_t *extent = ARENA_ARRAY(l->arena, nest.n_extents + v->n_dimensions, uint32_t);
  for (uint32_t i = 0; i < nest.n_extents; i++)
    extent[i] = nest.extent[i];
  for (uint32_t i = 0; i < v->n_dimensions; i++) {
    extent[nest.n_extents++] = v->extent[i];
    nest.element = arena_printf(l->arena, "%s[]", nest.element);
  }
  nest.extent = extent;
  return nest;
}

static struct nest nest_field(struct promela_lower *l, const struct promela_variable *v,
                              struct nest nest, const char *field) {
  nest.name = arena_printf(l->arena, "%s.%s", nest.name, field);
  nest.element = arena_printf(l->arena, "%s.%s", nest.element, field);
  nest.copies *= v->length;
  return nest;
}

/* Creates the IR variables of v, with their channels and constant initial values. */
static void make_storage(struct promela_lower *l, struct owner *o,
                         struct lower_storage *storage, const struct promela_variable *v,
                         struct nest nest) {
  storage->declared = v;
  nest.call = nest.call != NULL ? nest.call : lower_shown_call(v->call);
  if (v->is_array)
    nest = nest_array(l, v, nest);
  if (v->type.base == PROMELA_STRUCT) {
    const struct promela_variables *fields = &v->type.structure->fields;
    storage->field = ARENA_ARRAY(l->arena, fields->n, struct lower_storage);
    for (uint32_t i = 0; i < fields->n; i++)
      make_storage(l, o, &storage->field[i], fields->at[i],
                   nest_field(l, v, nest, fields->at[i]->name));
    return;
  }
  const uint32_t copies = nest.copies;
  struct ir_variable *x = new_variable(l, o, v, nest.name);
  storage->variable = x;
  x->call = nest.call;
  x->scope = nest.scope;
  x->length = copies * v->length;
  x->is_array = nest.n_extents > 0;
  x->element = x->is_array ? nest.element : NULL;
  x->extent = nest.extent;
  int32_t *initial = ARENA_ARRAY(l->arena, x->length, int32_t);
  x->initial = initial;
  if (nest.is_parameter)
    return;
  if (v->channel != NULL)
    make_channels(l, v, x, initial);
  for (uint32_t i = 0; nest.at_start && v->channel == NULL && i < copies; i++)
    (void)known_values(l, v, x->type, initial + (size_t)i * v->length);
}

/* ---- globals ---- */

static void check_initial(struct promela_lower *l, const struct promela_variable *v) {
  int32_t *values = ARENA_ARRAY(l->arena, v->length, int32_t);
  bool scalar = v->channel == NULL && v->type.base != PROMELA_STRUCT;
  if (scalar && !known_values(l, v, type_of(l, &v->type), values))
    diag_error(l->diag, v->initial->span,
               "the initial value of a global variable must be known at compile time");
}

/* A channel or hidden variable that is never assigned becomes a constant. */
void lower_globals(struct promela_lower *l) {
  const struct promela_variables *list = &l->model->globals;
  struct owner o = {NULL, false, false, {NULL, 0, 0}};
  l->global = ARENA_ARRAY(l->arena, list->n, struct lower_storage);
  for (uint32_t i = 0; i < list->n; i++) {
    const struct promela_variable *v = list->at[i];
    o.is_hidden = v->visibility == PROMELA_HIDDEN && !lower_is_setup(l);
    o.is_const = (v->type.base == PROMELA_CHAN || o.is_hidden) && !l->assigned[i];
    l->initialising = true;
    check_initial(l, v);
    make_storage(l, &o, &l->global[i], v, nest_outside(l, v->name, 0, true, false));
    l->initialising = false;
  }
  l->ir.global = o.variables.at;
  l->ir.n_globals = o.variables.n;
}

/* ---- locals ---- */

/* Marks the locals that are initialised when the process starts: those declared before the
 * first statement, arrays that are filled once, and structs. */
static void mark_starting(struct promela_lower *l, const struct promela_proctype *p,
                          bool *starts) {
  for (uint32_t i = 0; i < p->body.n; i++) {
    const struct promela_stmt *s = p->body.at[i];
    for (uint32_t j = 0; s->kind == PROMELA_DECLARE && j < s->variables.n; j++)
      starts[s->variables.at[j]->index] =
          s->at_start || flow_is_filled_once(p, s->variables.at[j]);
  }
  for (uint32_t i = 0; i < p->variables.n; i++) {
    const struct promela_variable *v = p->variables.at[i];
    starts[i] |= v->type.base == PROMELA_STRUCT;
    const bool is_late_array = !starts[i] && v->is_array && v->initial != NULL;
    const bool is_revised = lower_record_revision(l, IR_REVISION_2, is_late_array);
    starts[i] |= is_late_array && !is_revised;
  }
}

static int compare_names(const void *a, const void *b) {
  const struct promela_variable *x = *(struct promela_variable *const *)a;
  const struct promela_variable *y = *(struct promela_variable *const *)b;
  const int order = strcmp(x->name, y->name);
  return order != 0 ? order : (x->index > y->index) - (x->index < y->index);
}

/* By index: the line of a local that repeats the name of an earlier one, and else 0. */
static const uint32_t *repeated_lines(struct promela_lower *l,
                                      const struct promela_variables *list) {
  uint32_t *line = ARENA_ARRAY(l->arena, list->n, uint32_t);
  struct promela_variable **sorted = ARENA_ARRAY(l->arena, list->n, struct promela_variable *);
  for (uint32_t i = 0; i < list->n; i++)
    sorted[i] = list->at[i];
  sort_items((void *)sorted, list->n, sizeof *sorted, compare_names);
  for (uint32_t i = 1; i < list->n; i++)
    if (strcmp(sorted[i - 1]->name, sorted[i]->name) == 0)
      line[sorted[i]->index] = source_line(sorted[i]->span.source, sorted[i]->span.begin);
  return line;
}

/* Adds start effects for an initial value that is known only at run time. */
static void start_effects(struct promela_lower *l, const struct promela_variable *v,
                          const struct lower_storage *storage, struct lower_effects *effects) {
  if (v->initial == NULL || storage->variable == NULL || v->channel != NULL)
    return;
  struct ir_expr *value = lower_expr(l, v->initial);
  if (is_constant(value))
    return;
  struct lower_exprs targets = {NULL, 0, 0};
  lower_elements(l, storage, v->span, &targets);
  for (uint32_t i = 0; i < targets.n; i++) {
    struct ir_effect *e = ARENA_PUSH(l->arena, effects);
    e->span = v->initial->span;
    e->target = targets.at[i];
    e->value = value;
  }
}

/* l->created tells lower_expr() that the initial values are evaluated within a step, which
 * matters for `timeout`. */
void lower_locals(struct promela_lower *l, struct lower_frame *frame) {
  const struct promela_proctype *p = frame->proctype;
  const struct promela_variables *list = &p->variables;
  struct owner o = {frame->process, false, false, {NULL, 0, 0}};
  struct lower_effects starts = {NULL, 0, 0};
  bool *at_start = ARENA_ARRAY(l->arena, list->n, bool);
  const uint32_t *line = repeated_lines(l, list);
  mark_starting(l, p, at_start);
  frame->storage = ARENA_ARRAY(l->arena, list->n, struct lower_storage);
  l->created = frame->process;
  for (uint32_t i = 0; i < list->n; i++) {
    make_storage(
        l, &o, &frame->storage[i], list->at[i],
        nest_outside(l, list->at[i]->name, line[i], at_start[i], list->at[i]->is_parameter));
    if (i + 1 == p->n_parameters)
      frame->process->n_parameters = o.variables.n;
    if (at_start[i])
      start_effects(l, list->at[i], &frame->storage[i], &starts);
  }
  l->created = NULL;
  frame->process->variable = o.variables.at;
  frame->process->n_variables = o.variables.n;
  frame->process->start = starts.at;
  frame->process->n_starts = starts.n;
}

/* ---- claims ---- */

static const char *check_claim_initial(struct promela_lower *l,
                                       const struct promela_variable *v) {
  if (v->initial != NULL && !is_constant(lower_expr(l, v->initial)))
    return "an initial value in it is not known beforehand";
  return NULL;
}

static bool has_channel_field(const struct promela_struct *s) {
  for (uint32_t i = 0; s != NULL && i < s->fields.n; i++)
    if (s->fields.at[i]->channel != NULL || has_channel_field(s->fields.at[i]->type.structure))
      return true;
  return false;
}

/* The globals are named claim.variable. */
const char *lower_claim_variables(struct promela_lower *l, struct lower_frame *frame) {
  const struct promela_proctype *p = frame->proctype;
  struct owner o = {NULL, false, false, {NULL, 0, 0}};
  bool *at_start = ARENA_ARRAY(l->arena, p->variables.n, bool);
  const uint32_t *line = repeated_lines(l, &p->variables);
  const char *why = NULL;
  mark_starting(l, p, at_start);
  frame->storage = ARENA_ARRAY(l->arena, p->variables.n, struct lower_storage);
  l->initialising = true;
  for (uint32_t i = 0; i < p->variables.n && why == NULL; i++) {
    const char *name = arena_printf(l->arena, "%s.%s", p->name, p->variables.at[i]->name);
    const struct promela_variable *v = p->variables.at[i];
    const bool is_channel = v->type.base == PROMELA_CHAN;
    const bool contains_channel = promela_record_revision(
        l->model, IR_REVISION_3, !is_channel && has_channel_field(v->type.structure));
    const bool has_channel = is_channel || contains_channel;
    why = has_channel   ? "it has a channel of its own"
          : at_start[i] ? check_claim_initial(l, v)
                        : NULL;
    if (why != NULL)
      break;
    make_storage(l, &o, &frame->storage[i], p->variables.at[i],
                 nest_outside(l, name, line[i], at_start[i], false));
  }
  l->initialising = false;
  const uint32_t n = l->ir.n_globals;
  struct ir_variable **all =
      ARENA_ARRAY(l->arena, n + (size_t)o.variables.n, struct ir_variable *);
  for (uint32_t i = 0; i < n + o.variables.n; i++)
    all[i] = i < n ? l->ir.global[i] : o.variables.at[i - n];
  if (why == NULL) {
    l->ir.global = all;
    l->ir.n_globals = n + o.variables.n;
  }
  return why;
}
