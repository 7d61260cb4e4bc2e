/* expr.c - lowers Promela expressions, and also receives, since a poll contains one. */
#include "lang/promela/lower/lower.h"
#include "lang/promela/parse/remark.h"

#include <assert.h>
#include <string.h>

/* ---- access paths ---- */

/* Access paths: from a variable, through array indices and fields, to its storage.
 *
 * a[i].b[j] is element i * length(b) + j of the variable a.b (struct lower_storage).
 */

/* One array index on the path to a field. A path lists them from the outermost on. */
struct lower_level {
  struct ir_expr *index;
  uint32_t length;
};

struct lower_path {
  const struct lower_storage *storage;
  struct {
    struct lower_level *at;
    uint32_t n, capacity;
  } levels;
};

struct lower_storage *lower_storage_of(struct promela_lower *l,
                                       const struct promela_variable *v) {
  assert(v->owner == NULL ? l->model->globals.at[v->index] == v
                          : v->owner->variables.at[v->index] == v);
  if (v->owner == NULL)
    return &l->global[v->index];
  return &l->frame[v->owner->index].storage[v->index];
}

/* Appends an index into an array of `length` elements. */
static void lower_path_add(struct promela_lower *l, struct lower_path *path,
                           struct ir_expr *index, uint32_t length) {
  *ARENA_PUSH(l->arena, &path->levels) = (struct lower_level){index, length};
}

static bool is_in_bounds(const struct lower_level *level) {
  return level->index->kind == IR_CONST && level->index->value >= 0 &&
         (uint32_t)level->index->value < level->length;
}

/* The index of level i. The element access checks a single index itself; with several levels,
 * each needs its own bounds check before they are combined. */
static struct ir_expr *checked_index(struct promela_lower *l, const struct lower_path *path,
                                     uint32_t i) {
  const struct lower_level *level = &path->levels.at[i];
  if (path->levels.n == 1 || is_in_bounds(level))
    return level->index;
  struct ir_expr *e = lower_new(l, IR_CHECKED, level->index->span);
  e->a = level->index;
  e->value = (int32_t)level->length;
  return e;
}

/* The row-major index in the flat array. */
static struct ir_expr *path_index(struct promela_lower *l, const struct lower_path *path) {
  struct ir_expr *index = checked_index(l, path, 0);
  for (uint32_t i = 1; i < path->levels.n; i++) {
    struct ir_expr *length = lower_constant(l, (int32_t)path->levels.at[i].length, index->span);
    index = lower_binary(l, IR_ADD, lower_binary(l, IR_MUL, index, length),
                         checked_index(l, path, i));
  }
  return index;
}

/* The IR_VARIABLE or IR_ELEMENT that a path denotes. The path must end at a scalar. */
static struct ir_expr *lower_path_expr(struct promela_lower *l, const struct lower_path *path,
                                       struct span span) {
  const bool is_element = path->levels.n > 0; /* some level is an array */
  struct ir_expr *e = lower_new(l, is_element ? IR_ELEMENT : IR_VARIABLE, span);
  e->variable = path->storage->variable;
  if (is_element)
    e->a = path_index(l, path);
  return e;
}

/* Appends an expression for each scalar below the path, which is the same afterwards. */
static void lower_path_flatten(struct promela_lower *l, struct lower_path *path,
                               struct span span, struct lower_exprs *list) {
  if (path->storage->variable != NULL) {
    struct ir_expr *scalar = lower_path_expr(l, path, span);
    scalar->is_in_macro = true;
    *ARENA_PUSH(l->arena, list) = scalar;
    return;
  }
  const struct lower_storage *storage = path->storage;
  const struct promela_variables *fields = &storage->declared->type.structure->fields;
  for (uint32_t i = 0; i < fields->n; i++) {
    const struct promela_variable *field = fields->at[i];
    path->storage = &storage->field[i];
    for (uint32_t j = 0; j < field->length; j++) {
      uint32_t kept = path->levels.n;
      if (field->is_array)
        lower_path_add(l, path, lower_constant(l, (int32_t)j, span), field->length);
      lower_path_flatten(l, path, span, list);
      path->levels.n = kept;
    }
  }
  path->storage = storage;
}

void lower_elements(struct promela_lower *l, const struct lower_storage *storage,
                    struct span span, struct lower_exprs *list) {
  for (uint32_t i = 0; i < storage->declared->length; i++) {
    struct lower_path path = {storage, {NULL, 0, 0}};
    if (storage->declared->is_array)
      lower_path_add(l, &path, lower_constant(l, (int32_t)i, span), storage->declared->length);
    lower_path_flatten(l, &path, span, list);
  }
}

/* ---- variables ---- */

static void add_index(struct promela_lower *l, struct lower_path *path,
                      const struct promela_expr *e) {
  for (uint32_t i = 0; i < e->variable->n_dimensions; i++) {
    const struct promela_expr *index = i == 0 || e->a == NULL ? e->a : e->arguments.at[i - 1];
    lower_path_add(l, path,
                   index != NULL ? lower_expr(l, index) : lower_constant(l, 0, e->span),
                   e->variable->extent[i]);
  }
}

/* Resolves an access such as a[i].f[j] to the storage of its last name and the list of its
 * indices. */
static struct lower_path find_path(struct promela_lower *l, const struct promela_expr *e) {
  if (e->kind == PROMELA_FIELD) {
    struct lower_path path = find_path(l, e->b);
    path.storage = &path.storage->field[e->variable->index];
    add_index(l, &path, e);
    return path;
  }
  struct lower_path path = {lower_storage_of(l, e->variable), {NULL, 0, 0}};
  add_index(l, &path, e);
  return path;
}

/* A variable that is assigned gets the number of its channel only at run time. */
static int32_t initial_value(struct promela_lower *l, const struct ir_variable *v, uint32_t i) {
  for (uint32_t k = 0; !v->is_const && k < l->channels.n; k++) {
    const bool is_handle =
        l->channels.at[k]->handle == v && l->channels.at[k]->handle_element == i;
    if (lower_record_revision(l, IR_REVISION_2, is_handle))
      return (int32_t)k + 1;
  }
  return v->initial[i];
}

/* Folds a variable to its value if it is constant, or while initial values are evaluated. */
static struct ir_expr *known_value(struct promela_lower *l, struct ir_expr *e) {
  const struct ir_variable *v = e->variable;
  if (!v->is_const && !l->initialising)
    return e;
  if (e->kind == IR_VARIABLE)
    return lower_constant(l, initial_value(l, v, 0), e->span);
  bool known = e->a->kind == IR_CONST && e->a->value >= 0 && (uint32_t)e->a->value < v->length;
  return known ? lower_constant(l, initial_value(l, v, (uint32_t)e->a->value), e->span) : e;
}

/* The result is never a constant. The parser admits a whole structure anywhere in a message or
 * an argument, operands included. After the error, its first field stands in for it. */
struct ir_expr *lower_target(struct promela_lower *l, const struct promela_expr *e) {
  struct lower_path path = find_path(l, e);
  if (path.storage->variable != NULL)
    return lower_path_expr(l, &path, e->span);
  diag_error(l->diag, e->span, "a whole struct cannot be used here");
  diag_hint(l->diag, "name one of its fields");
  l->has_failed = true;
  while (path.storage->variable == NULL)
    path.storage = &path.storage->field[0];
  return lower_path_expr(l, &path, e->span);
}

static bool is_struct(const struct promela_expr *e) {
  return (e->kind == PROMELA_VARIABLE || e->kind == PROMELA_FIELD) &&
         e->type.base == PROMELA_STRUCT;
}

void lower_arguments(struct promela_lower *l, const struct promela_exprs *given,
                     struct lower_exprs *list) {
  for (uint32_t i = 0; i < given->n; i++) {
    if (is_struct(given->at[i])) {
      struct lower_path path = find_path(l, given->at[i]);
      lower_path_flatten(l, &path, given->at[i]->span, list);
    } else {
      *ARENA_PUSH(l->arena, list) = lower_expr(l, given->at[i]);
    }
  }
}

/* ---- operators ---- */

static struct ir_expr *binary(struct promela_lower *l, const struct promela_expr *e) {
  struct ir_expr *a = lower_expr(l, e->a);
  struct ir_expr *result = lower_binary(l, promela_operator(e), a, lower_expr(l, e->b));
  result->span = e->span;
  return result;
}

static struct ir_expr *conditional(struct promela_lower *l, const struct promela_expr *e) {
  struct ir_expr *a = lower_expr(l, e->a);
  struct ir_expr *b = lower_expr(l, e->b), *c = lower_expr(l, e->c);
  if (a->kind == IR_CONST)
    return a->value != 0 ? b : c;
  struct ir_expr *result = lower_new(l, IR_COND, e->span);
  result->a = a;
  result->b = b;
  result->c = c;
  return result;
}

static struct ir_expr *with_operand(struct promela_lower *l, enum ir_expr_kind kind,
                                    const struct promela_expr *e) {
  struct ir_expr *result = lower_new(l, kind, e->span);
  result->a = lower_expr(l, e->a);
  return result;
}

static struct ir_expr *as_term(enum ir_term term, struct ir_expr *e) {
  e->term = term;
  return e;
}

/* ---- channels ---- */

/* The common part of a send, receive or poll: the channel, and a value for each field. */
struct ir_operation *lower_operation(struct promela_lower *l, struct span span,
                                     const struct promela_expr *channel,
                                     const struct lower_exprs *values) {
  struct ir_operation *o = ARENA_NEW(l->arena, struct ir_operation);
  o->span = span;
  o->channel = lower_expr(l, channel);
  o->n_values = values->n;
  o->value = values->at;
  return o;
}

/* Marks a receive argument as a value to compare rather than a target. A constant needs no
 * mark. */
static struct ir_expr *matching(struct promela_lower *l, struct ir_expr *value,
                                struct span span) {
  if (value->kind == IR_CONST)
    return value;
  struct ir_expr *match = lower_new(l, IR_MATCH, span);
  match->a = value;
  return match;
}

/* Lowers one argument of a receive: a value to match, or a target to assign. A struct is
 * flattened into its scalars. */
static void lower_pattern(struct promela_lower *l, const struct promela_expr *e,
                          struct lower_exprs *values) {
  const bool is_eval = e->kind == PROMELA_EVAL;
  if (is_struct(is_eval ? e->a : e)) {
    const uint32_t first = values->n;
    struct lower_path path = find_path(l, is_eval ? e->a : e);
    lower_path_flatten(l, &path, e->span, values);
    for (uint32_t i = first; i < values->n && is_eval; i++)
      values->at[i] = matching(l, known_value(l, values->at[i]), e->span);
    return;
  }
  struct ir_expr *value;
  if (e->kind == PROMELA_SCRATCH)
    value = lower_new(l, IR_DROP, e->span);
  else if (e->kind == PROMELA_VARIABLE || e->kind == PROMELA_FIELD)
    value = lower_target(l, e);
  else if (e->kind == PROMELA_CONST)
    value = lower_expr(l, e);
  else
    value = matching(l, lower_expr(l, e), e->span);
  *ARENA_PUSH(l->arena, values) = value;
}

struct ir_operation *lower_receive(struct promela_lower *l, struct span span,
                                   const struct promela_expr *channel,
                                   const struct promela_exprs *arguments, bool random,
                                   bool keep) {
  struct lower_exprs values = {NULL, 0, 0};
  for (uint32_t i = 0; i < arguments->n; i++)
    lower_pattern(l, arguments->at[i], &values);
  struct ir_operation *o = lower_operation(l, span, channel, &values);
  o->random = random;
  o->keep = keep;
  return o;
}

/* The length or free capacity of a channel, on which all channel tests are built. Records the
 * use for xr and xs. */
static struct ir_expr *channel_query(struct promela_lower *l, enum ir_expr_kind query,
                                     const struct promela_expr *e) {
  struct ir_expr *result = with_operand(l, query, e);
  unsigned use = IR_RECEIVES | IR_SENDS;
  if (e->kind == PROMELA_NEMPTY)
    use = IR_RECEIVES;
  if (e->kind == PROMELA_NFULL)
    use = IR_SENDS;
  lower_use(l, result->a, use);
  return result;
}

/* Compares a channel's length or free capacity with 0. */
static struct ir_expr *channel_test(struct promela_lower *l, enum ir_expr_kind query,
                                    enum ir_expr_kind test, const struct promela_expr *e) {
  return lower_binary(l, test, channel_query(l, query, e), lower_constant(l, 0, e->span));
}

/* A rendezvous channel has no free capacity but is never full, hence the test for messages. */
static struct ir_expr *is_full(struct promela_lower *l, const struct promela_expr *e) {
  struct ir_expr *messages = channel_test(l, IR_LENGTH, IR_GT, e);
  return lower_binary(l, IR_AND, messages, channel_test(l, IR_FREE_SPACE, IR_EQ, e));
}

static struct ir_expr *poll(struct promela_lower *l, const struct promela_expr *e) {
  struct ir_expr *result = lower_new(l, IR_POLL, e->span);
  struct ir_operation *o = lower_receive(l, e->span, e->a, &e->arguments, e->random, true);
  lower_use(l, o->channel, IR_RECEIVES | IR_SENDS);
  result->operation = o;
  return result;
}

/* A variable may hold any channel, unless it keeps the one that it is declared with. */
static struct ir_expr *message_field(struct promela_lower *l, const struct promela_expr *e) {
  const struct promela_variable *v = e->a->variable;
  const bool is_fixed = v->channel != NULL && !v->is_assigned;
  const struct ir_type type = {.bits = (uint8_t)e->type.bits, .is_signed = e->type.is_signed};
  struct ir_message *m = ARENA_NEW(l->arena, struct ir_message);
  *m = (struct ir_message){e->position, e->value < 0 ? TS_NONE : (uint32_t)e->value,
                           ir_type_range(is_fixed || e->value < 0 ? &type : NULL), e->text};
  if (!is_fixed && e->capacity < l->model->max_capacity && !l->has_failed) {
    diag_error(l->diag, e->a->span, "'%s' may hold a channel with a capacity above %u", v->name,
               e->capacity);
    diag_hint(l->diag, "declare the longest channel globally, before this quantifier; if the "
                       "variable is declared with a channel, do not assign to it");
    l->has_failed = true;
  }
  struct ir_expr *result = channel_query(l, IR_MESSAGE, e);
  result->message = m;
  return result;
}

static struct ir_expr *over_messages(struct promela_lower *l, const struct promela_expr *e) {
  struct ir_expr *result = with_operand(l, IR_OVER, e);
  struct ir_messages *messages = ARENA_NEW(l->arena, struct ir_messages);
  *messages = (struct ir_messages){(enum ir_expr_kind)e->value, e->capacity};
  result->messages = messages;
  return result;
}

/* ---- other processes ---- */

/* The condition that the process of the remote reference e is at this location. */
static struct ir_expr *at_location(struct promela_lower *l, const struct promela_expr *e,
                                   uint32_t location) {
  struct ir_expr *result = lower_new(l, IR_LOCATED, e->span);
  result->process = l->frame[e->proctype->index].process;
  result->a = e->a == NULL ? NULL : lower_expr(l, e->a);
  result->location = location;
  lower_note_pid(l, e, result->a);
  return result;
}

/* True if the expression may see process p, or any if that is NULL, within a step of p. */
static bool is_within_step(const struct promela_lower *l, const struct ir_process *p) {
  return l->created != NULL || (l->process != NULL && (p == NULL || p == l->process));
}

/* Adds the conditions that the process is at this location. A d_step is one step, during which
 * its process is still where it began, so its inner locations count too. */
static void add_location(struct promela_lower *l, const struct promela_expr *e,
                         const struct flow_node *from, struct lower_exprs *any) {
  const struct lower_frame *frame = &l->frame[e->proctype->index];
  *ARENA_PUSH(l->arena, any) = at_location(l, e, from->location);
  for (uint32_t k = 0; is_within_step(l, frame->process) && k < from->edges.n; k++)
    for (uint32_t i = 0; i < frame->flow.n_locations; i++) {
      const bool is_inner = frame->flow.location[i]->dstep == from->edges.at[k].origin;
      if (lower_record_revision(l, IR_REVISION_2, is_inner))
        *ARENA_PUSH(l->arena, any) = at_location(l, e, i);
    }
}

/* Whether P@label means this label, which has its name. It means each of the proctype's own
 * labels, or else that of each call of an inline. In Spin it means the first label. Records
 * the revision. */
static bool means_label(struct promela_lower *l, const struct promela_expr *e,
                        const struct promela_label *label) {
  if (label == e->label)
    return true;
  const bool is_alike = (label->call == NULL) == (e->label->call == NULL);
  if (is_alike)
    promela_remark(l->model, l->diag, e->span,
                   "this label has several places; Spin and --spin take only the first", NULL);
  const bool is_excluded = !is_alike || l->model->as_spin;
  return !promela_record_revision(l->model, IR_REVISION_3, is_excluded);
}

static struct ir_expr *remote_label(struct promela_lower *l, const struct promela_expr *e) {
  const struct flow *flow = &l->frame[e->proctype->index].flow;
  struct lower_exprs any = {NULL, 0, 0};
  for (uint32_t k = 0; k < e->proctype->labels.n; k++) {
    const struct promela_label *label = e->proctype->labels.at[k];
    if (strcmp(label->name, e->label->name) != 0)
      continue;
    if (!means_label(l, e, label))
      continue;
    flow_note_entry_label(flow, label);
    for (uint32_t i = 0; i < flow->n_locations; i++)
      if (flow_is_at(flow, flow->location[i], label))
        add_location(l, e, flow->location[i], &any);
  }
  if (any.n == 1)
    return any.at[0];
  if (any.n > 1) {
    struct ir_expr *at_any = as_term(IR_TERM_LABEL, lower_any(l, any.at, any.n));
    at_any->label = arena_printf(l->arena, "%s", e->label->name);
    return at_any;
  }
  lower_warn_of_dead_label(l, e);
  struct ir_expr *never = lower_constant(l, 0, e->span);
  struct ir_expr *number = e->a == NULL ? never : lower_expr(l, e->a);
  lower_note_pid(l, e, e->a == NULL ? NULL : number);
  return lower_record_revision(l, IR_REVISION_2, ir_may_fail(number))
             ? lower_binary(l, IR_AND, number, never)
             : never;
}

static struct ir_expr *refuse(struct promela_lower *l, const struct promela_expr *e) {
  if (!l->has_failed)
    diag_error(l->diag, e->span, "this cannot be part of an expression here");
  l->has_failed = true;
  return lower_constant(l, 0, e->span);
}

/* Whether the variable has been created. An initial value may name one that has not. */
static bool has_storage(const struct promela_lower *l, const struct promela_expr *e) {
  while (e->kind == PROMELA_FIELD)
    e = e->b;
  const struct promela_variable *v = e->variable;
  const struct lower_storage *storage =
      v->owner == NULL ? l->global : l->frame[v->owner->index].storage;
  return storage != NULL && storage[v->index].declared != NULL;
}

/* P[pid]:x becomes IR_FOREIGN, or IR_NUMBER for P[pid]:_pid. Unless `scalar` is NULL, it is the
 * part of x that is meant. */
static struct ir_expr *remote_variable(struct promela_lower *l, const struct promela_expr *e,
                                       struct ir_expr *scalar) {
  const bool is_number = e->b->kind == PROMELA_PID_VALUE;
  if (!is_number && !has_storage(l, e->b))
    return refuse(l, e);
  struct ir_expr *result = lower_new(l, is_number ? IR_NUMBER : IR_FOREIGN, e->span);
  result->process = l->frame[e->proctype->index].process;
  result->a = e->a == NULL ? NULL : lower_expr(l, e->a);
  lower_note_pid(l, e, result->a);
  result->b = is_number || scalar != NULL ? scalar : lower_target(l, e->b);
  return l->in_claim ? lower_zero_unless_alive(l, e, result) : result;
}

/* _nr_pr: the live processes, plus one if a running claim is counted as in Spin (remote.c).
 * Invariants and initial values never count the claim. */
static struct ir_expr *process_count(struct promela_lower *l, const struct promela_expr *e) {
  struct ir_expr *live = lower_new(l, IR_LIVE, e->span);
  const bool may_count = !l->initialising && (l->in_claim || l->process != NULL);
  struct ir_variable *count = may_count ? lower_claim_count(l, e->span) : NULL;
  if (count == NULL)
    return live;
  struct ir_expr *sum = lower_new(l, IR_ADD, e->span);
  sum->a = live;
  sum->b = lower_new(l, IR_VARIABLE, (struct span){0});
  sum->b->variable = count;
  return as_term(IR_TERM_LIVE, sum);
}

/* A command-line condition may contain the model's first embedded C. */
static struct ir_expr *c_expr(struct promela_lower *l, const struct promela_expr *e) {
  if (l->ir.embedded == NULL)
    lower_embedded(l);
  lower_note_c(l, e->text, e->span);
  lower_note_c(l, e->precondition, e->span);
  struct ir_expr *x = lower_new(l, IR_C_EXPR, e->span);
  x->fragment = lower_fragment(l, e->text, e->precondition, e->span, true);
  return x;
}

/* ---- properties of steps ---- */

static struct ir_expr *old_of(struct promela_lower *l, struct ir_expr *a, struct span span) {
  if (a->kind == IR_CONST)
    return a;
  struct ir_expr *e = lower_new(l, IR_OLD, span);
  e->a = a;
  return e;
}

/* A channel's value is its number, which a reader would mistake for its contents. */
static void refuse_channels(struct promela_lower *l, const struct promela_expr *e,
                            const struct promela_type *type) {
  for (uint32_t i = 0; type->base == PROMELA_STRUCT && i < type->structure->fields.n; i++)
    refuse_channels(l, e, &type->structure->fields.at[i]->type);
  if (type->base != PROMELA_CHAN || l->has_failed)
    return;
  diag_error(l->diag, e->span,
             "'old' and 'unchanged' cannot compare the contents of a channel");
  diag_hint(l->diag,
            "apply them to len(c) or a poll c?[…], or to c + 0 for the channel's number");
  l->has_failed = true;
}

static struct ir_expr *old_value(struct promela_lower *l, const struct promela_expr *e) {
  refuse_channels(l, e->a, &e->a->type);
  l->in_old = true;
  struct ir_expr *before = lower_expr(l, e->a);
  l->in_old = false;
  return old_of(l, before, e->span);
}

/* Appends the scalars for all values of the indices from this dimension on. */
static void flatten_rows(struct promela_lower *l, struct lower_path *path,
                         const struct promela_expr *e, uint32_t dimension,
                         struct lower_exprs *list) {
  const struct promela_variable *v = e->variable;
  if (dimension == v->n_dimensions) {
    lower_path_flatten(l, path, e->span, list);
    return;
  }
  const bool is_given = e->a != NULL && dimension <= e->arguments.n;
  for (uint32_t i = 0; i < (is_given ? 1 : v->extent[dimension]); i++) {
    lower_path_add(l, path,
                   !is_given
                       ? lower_constant(l, (int32_t)i, e->span)
                       : lower_expr(l, dimension == 0 ? e->a : e->arguments.at[dimension - 1]),
                   v->extent[dimension]);
    flatten_rows(l, path, e, dimension + 1, list);
    path->levels.n--;
  }
}

/* Appends the values that an argument of `unchanged` stands for. */
static void add_scalars(struct promela_lower *l, const struct promela_expr *e,
                        struct lower_exprs *list) {
  const bool is_remote = e->kind == PROMELA_REMOTE_VAR;
  const struct promela_expr *own = is_remote ? e->b : e;
  const uint32_t first = list->n;
  if (!e->is_part || own->variable == NULL) {
    *ARENA_PUSH(l->arena, list) = lower_expr(l, e);
    return;
  }
  struct lower_path path = {0};
  if (own->kind == PROMELA_FIELD)
    path = find_path(l, own->b);
  path.storage = own->kind == PROMELA_FIELD ? &path.storage->field[own->variable->index]
                                            : lower_storage_of(l, own->variable);
  flatten_rows(l, &path, own, 0, list);
  for (uint32_t i = first; i < list->n; i++) {
    list->at[i] = is_remote ? remote_variable(l, e, list->at[i]) : known_value(l, list->at[i]);
    list->at[i]->is_in_macro = true;
  }
}

static struct ir_expr *all_equal(struct promela_lower *l, struct ir_expr *const *now,
                                 struct ir_expr *const *before, uint32_t n) {
  if (n > 1) {
    struct ir_expr *left = all_equal(l, now, before, n / 2);
    return lower_binary(l, IR_AND, left, all_equal(l, now + n / 2, before + n / 2, n - n / 2));
  }
  struct ir_expr *e = lower_binary(l, IR_EQ, *now, old_of(l, *before, (*before)->span));
  e->is_unchanged = e->kind == IR_EQ;
  return e;
}

static struct ir_expr *unchanged(struct promela_lower *l, const struct promela_expr *e) {
  struct lower_exprs now = {0}, before = {0};
  for (uint32_t i = 0; i < e->arguments.n; i++) {
    refuse_channels(l, e->arguments.at[i], &e->arguments.at[i]->type);
    add_scalars(l, e->arguments.at[i], &now);
    l->in_old = true;
    add_scalars(l, e->arguments.at[i], &before);
    l->in_old = false;
  }
  assert(now.n == before.n);
  struct ir_expr *all = now.n == 0 || before.n == 0 ? lower_constant(l, 1, e->span)
                                                    : all_equal(l, now.at, before.at, now.n);
  all->span = e->span;
  return all;
}

/* ---- dispatch ---- */

static struct ir_expr *lower_other(struct promela_lower *l, const struct promela_expr *e) {
  switch (e->kind) {
  case PROMELA_LEN:
    return channel_query(l, IR_LENGTH, e);
  case PROMELA_EMPTY:
    return as_term(IR_TERM_EMPTY, channel_test(l, IR_LENGTH, IR_EQ, e));
  case PROMELA_NEMPTY:
    return as_term(IR_TERM_NEMPTY, channel_test(l, IR_LENGTH, IR_GT, e));
  case PROMELA_FULL:
    return as_term(IR_TERM_FULL, is_full(l, e));
  case PROMELA_NFULL:
    return as_term(IR_TERM_NFULL, lower_unary(l, IR_NOT, is_full(l, e)));
  case PROMELA_POLL:
    return poll(l, e);
  case PROMELA_MESSAGE:
    return message_field(l, e);
  case PROMELA_ENABLED:
    return with_operand(l, IR_ENABLED, e);
  case PROMELA_PC_VALUE:
    promela_remark(l->model, l->diag, e->span, "Cairn and Spin number locations differently",
                   "compare with a label instead: P[i]@label");
    return with_operand(l, IR_PC_VALUE, e);
  case PROMELA_GET_PRIORITY:
    return with_operand(l, IR_PRIORITY, e);
  case PROMELA_REMOTE_LABEL:
    return remote_label(l, e);
  case PROMELA_REMOTE_VAR:
    return remote_variable(l, e, NULL);
  case PROMELA_OLD:
    return old_value(l, e);
  case PROMELA_UNCHANGED:
    return unchanged(l, e);
  case PROMELA_EVAL:
    return lower_expr(l, e->a);
  case PROMELA_C_EXPR:
    return c_expr(l, e);
  default:
    return refuse(l, e);
  }
}

/* Lowers a unary operator. The span includes the operator, for reports. */
static struct ir_expr *unary(struct promela_lower *l, const struct promela_expr *e) {
  struct ir_expr *x = lower_unary(l, promela_operator(e), lower_expr(l, e->a));
  x->span = e->span;
  return x;
}

/* `a -> b` is !a || b, and `a <-> b` is !a == !b. */
static struct ir_expr *arrow(struct promela_lower *l, const struct promela_expr *e) {
  struct ir_expr *a = lower_unary(l, IR_NOT, lower_expr(l, e->a)), *b = lower_expr(l, e->b);
  struct ir_expr *x = e->kind == PROMELA_IMPLIES
                          ? lower_binary(l, IR_OR, a, b)
                          : lower_binary(l, IR_EQ, a, lower_unary(l, IR_NOT, b));
  x->span = e->span;
  return x;
}

/* Lowers by kind. Outside a process and its initialisers, `timeout` becomes IR_STUCK, a test of
 * the state in which no process can move. */
static struct ir_expr *lower_kind(struct promela_lower *l, const struct promela_expr *e) {
  switch (e->kind) {
  case PROMELA_CONST:
    lower_check_own(l, e);
    return lower_constant(l, e->value, e->span);
  case PROMELA_VARIABLE:
  case PROMELA_FIELD:
    return known_value(l, lower_target(l, e));
  case PROMELA_PID_VALUE:
    return lower_new(l, IR_SELF, e->span);
  case PROMELA_NR_PR:
    return process_count(l, e);
  case PROMELA_LAST:
    return lower_new(l, IR_LAST, e->span);
  case PROMELA_PRIORITY:
    return lower_new(l, IR_PRIORITY, e->span);
  case PROMELA_TIMEOUT:
    return lower_new(l, l->process == NULL && l->created == NULL ? IR_STUCK : IR_TIMEOUT,
                     e->span);
  case PROMELA_NP:
    return lower_new(l, IR_NONPROGRESS, e->span);
  case PROMELA_OVER:
    return over_messages(l, e);
  case PROMELA_COND:
    return conditional(l, e);
  case PROMELA_IMPLIES:
  case PROMELA_EQUIVALENT:
    return arrow(l, e);
  default:
    if (ir_is_operator(promela_operator(e)))
      return e->b == NULL ? unary(l, e) : binary(l, e);
    return lower_other(l, e);
  }
}

/* IR_REVISION_2 has the process move after its effects (ir_moves_first()), and gives it its
 * priority before its initial values. */
static struct ir_expr *revise(struct promela_lower *l, const struct promela_expr *e,
                              struct ir_expr *x) {
  const bool is_label = e->kind == PROMELA_REMOTE_LABEL;
  const bool sees_step =
      (is_label || x->kind == IR_PC_VALUE || x->kind == IR_ENABLED) &&
      (l->in_effect || l->created != NULL) &&
      is_within_step(l, is_label ? l->frame[e->proctype->index].process : NULL);
  lower_record_revision(l, IR_REVISION_2, sees_step);
  const bool is_initial_priority = x->kind == IR_PRIORITY && l->created != NULL;
  const bool is_revised = lower_record_revision(l, IR_REVISION_2, is_initial_priority);
  if (is_initial_priority && !is_revised && (x->a == NULL || x->a->kind == IR_SELF))
    return lower_constant(l, 1, e->span);
  return x;
}

static struct ir_expr *lower_plain(struct promela_lower *l, const struct promela_expr *e) {
  return revise(l, e, lower_kind(l, e));
}

/* Inside an inline (l->call), an expression that was written outside this call is one of its
 * arguments. It is marked so that reports rebuild the text around it, since the source would
 * show the parameter's name. So is the value of a bound name, and a constant made of it. */
struct ir_expr *lower_expr(struct promela_lower *l, const struct promela_expr *e) {
  const bool was_unrolled = l->is_unrolled;
  l->is_unrolled = e->is_unrolled;
  struct ir_expr *lowered = lower_sharing(l, e, lower_plain);
  l->is_unrolled = was_unrolled;
  lowered->is_argument |=
      e->is_bound || (e->is_unrolled && !lowered->is_form && lowered->kind == IR_CONST &&
                      e->kind != PROMELA_CONST);
  lowered->is_in_macro |= e->is_in_macro;
  if (e->macro != NULL)
    lowered->macro = e->macro;
  for (const struct promela_expr *part = e; part->kind == PROMELA_FIELD; part = part->b)
    lowered->is_in_macro |= part->b->is_in_macro;
  while (e->kind == PROMELA_FIELD && e->call == l->call)
    e = e->b;
  if (l->call != NULL && e->call != l->call)
    lowered->is_argument = true;
  return lowered;
}
