/* reason.c - the values that an expression reads in a state, and why it fails. See reason.h. */
#include "ir/explain/reason.h"

#include "ts/describe/value.h"
#include "ts/stepper.h"

#include <string.h>

#define REASON_WIDTH  160u /* bytes of the text of one condition */
#define REASON_MAX    8u   /* values that are listed */
#define REASON_FORMS  8u   /* parts, quantifiers and calls of `let` that are listed */
#define REASON_SHARED 64u  /* uses of shared values that are followed */

const char *reason_text(struct arena *arena, const struct evaluation *e,
                        const struct ir_expr *x) {
  return ir_expr_shown(arena, e->model, x, REASON_WIDTH);
}

/* The span of a connective that unrolling has added is that of one operand. */
const char *reason_part(struct arena *arena, const struct evaluation *e,
                        const struct deciding_part *part) {
  struct ir_expr rebuilt = *part->x;
  rebuilt.is_argument = true;
  const bool is_compound =
      (deciding_is_connective(part->x) || ir_is_unchanged(part->x)) && !part->x->is_form;
  const char *text = reason_text(arena, e, is_compound ? &rebuilt : part->x);
  return arena_printf(arena, "%s is %s%s", source_bare(arena, text),
                      part->result ? "true" : "false", deciding_place(arena, part, text));
}

bool reason_is_call(const struct evaluation *e, const struct ir_expr *x) {
  const struct ir_form *form = x->is_form ? ir_form_of(&e->model->forms, x) : NULL;
  return form != NULL && form->kind == IR_LET;
}

/* ---- values ---- */

/* The type of a variable reference; NULL for other expressions. */
static const struct ir_type *type_of(const struct ir_expr *x) {
  x = x->kind == IR_FOREIGN ? x->b : ir_as_written(x);
  return x->kind == IR_VARIABLE || x->kind == IR_ELEMENT ? x->variable->type : NULL;
}

const char *reason_value(struct arena *arena, const struct evaluation *e,
                         const struct ir_expr *x, int32_t value) {
  const struct ir_type *type = type_of(x);
  struct ts_field field = {0};
  if (type != NULL)
    field = (struct ts_field){
        .n_values = type->n_values, .values = type->values, .is_channel = type->is_channel};
  return arena_printf(arena, "%s", value_number(e->shape, &field, value, e->state).at);
}

/* Collects "name = value" for the variables and similar terms of an expression, in source
 * order. */
struct value_list {
  struct arena *arena;
  const struct evaluation *e;
  const char
      *verb; /* as in reason_values(); NULL: "=", and each term is named as it is written */
  bool is_in_index; /* the terms being added only select an element */
  bool is_old;      /* they are below an IR_OLD */
  const char *text;
  const char *separator; /* before the next entry, unless the text is empty; NULL: a comma */
  uint32_t n, n_forms, n_shared;
  const char *usual;             /* the value of most terms, if one is; by a majority vote */
  uint32_t lead;                 /* its votes */
  const char *omitted;           /* the terms with this value are left out; or NULL */
  const struct ir_expr *too_low; /* a `count` that is below what it is compared with */
  bool has_more;                 /* a value was left out, so the text is complete */
  const char *name[REASON_MAX];
};

static void add_entry(struct value_list *v, const char *entry) {
  if (v->has_more)
    return;
  const char *separator = *v->text == '\0' ? "" : v->separator != NULL ? v->separator : ", ";
  v->text = arena_printf(v->arena, "%s%s%s", v->text, separator, entry);
  v->separator = NULL;
}

/* True for the terms that are listed with their values: variables, and queries of the state
 * such as len() or _pid. */
static bool is_named(const struct ir_expr *x) {
  x = ir_as_written(x);
  switch (x->kind) {
  case IR_VARIABLE:
    return !x->variable->is_const;
  case IR_ELEMENT:
  case IR_FOREIGN:
  case IR_AT:
  case IR_COUNT:
  case IR_SELF:
  case IR_LIVE:
  case IR_LAST:
  case IR_NUMBER:
  case IR_LOCATED:
  case IR_LENGTH:
  case IR_FREE_SPACE:
  case IR_POLL:
  case IR_PC_VALUE:
  case IR_ENABLED:
  case IR_PRIORITY:
  case IR_TIMEOUT:
  case IR_STUCK:
    return true;
  case IR_MESSAGE:
    return x->message->name != NULL;
  default:
    return x->term != IR_NO_TERM;
  }
}

/* The text of such a term, without the parentheses around it. */
static const char *written_name(struct arena *arena, const struct evaluation *e,
                                const struct ir_expr *x) {
  const char *text = reason_text(arena, e, x);
  size_t n = strlen(text);
  while (n > 2 && text[0] == '(' && text[n - 1] == ')') {
    const size_t opening = text[1] == ' ' ? 2 : 1;
    n -= opening + (text[n - 2] == ' ' ? 2 : 1);
    text += opening;
  }
  return arena_text(arena, text, n);
}

const char *reason_name(struct arena *arena, const struct evaluation *e,
                        const struct ir_expr *x) {
  const struct ir_expr *y = ir_as_written(x);
  const uint32_t channel =
      y->kind == IR_LENGTH && y->term == IR_NO_TERM ? evaluate_channel(e, y->a) : TS_NONE;
  if (channel != TS_NONE)
    return arena_printf(arena, "len(%s)", ts_notes(e->shape)->channel[channel].name);
  const uint32_t slot = y->kind == IR_ELEMENT ? evaluate_slot(e, y) : TS_NONE;
  if (slot == TS_NONE && y->kind == IR_ELEMENT && y->variable->is_const &&
      evaluate(e, y->a).known && strchr(y->variable->name, '.') == NULL)
    return arena_printf(arena, "%s[%d]", y->variable->name, (int)evaluate(e, y->a).value);
  if (slot == TS_NONE)
    return written_name(arena, e, x);
  const struct ts_scope *scope = &e->shape->variable[e->shape->slot[slot].variable].scope;
  char name[VALUE_NAME];
  ts_slot_name(e->shape, slot, name, sizeof name);
  return arena_printf(arena, "%s", value_local_name(scope, value_plain_name(scope, name).at));
}

static const char *dated(const struct value_list *v, const char *name) {
  return v->is_old ? arena_printf(v->arena, "old(%s)", name) : name;
}

/* The resolved name of an element shows the _pid in its index, and "c is c" says nothing. */
static void add_value(struct value_list *v, const struct ir_expr *x) {
  const struct ir_value value = evaluate(v->e, x);
  const bool is_resolved = v->verb != NULL;
  if (!value.known || (is_resolved && v->is_in_index && x->kind == IR_SELF))
    return;
  const char *name = (is_resolved ? reason_name : written_name)(v->arena, v->e, x);
  const char *shown = reason_value(v->arena, v->e, x, value.value);
  if (is_resolved && strcmp(name, shown) == 0)
    return;
  v->usual = v->lead == 0 ? shown : v->usual;
  v->lead += strcmp(shown, v->usual) == 0 ? 1 : -1u;
  if (v->omitted != NULL && strcmp(shown, v->omitted) == 0)
    return;
  name = dated(v, name);
  for (uint32_t i = 0; i < v->n; i++)
    if (strcmp(v->name[i], name) == 0)
      return;
  if (v->n == REASON_MAX) {
    add_entry(v, "…");
    v->has_more = true;
    return;
  }
  v->name[v->n] = name;
  add_entry(v, arena_printf(v->arena, "%s %s %s", name, is_resolved ? v->verb : "=", shown));
  v->n++;
}

/* Adds the messages of a channel with a buffer. */
static void add_contents(struct value_list *v, const struct ir_expr *number) {
  const uint32_t i = evaluate_channel(v->e, number);
  const struct ts_channel *c = i == TS_NONE ? NULL : &ts_notes(v->e->shape)->channel[i];
  struct value contents;
  if (c == NULL || c->capacity == 0 || v->verb == NULL ||
      (v->e->is_unknown != NULL && v->e->is_unknown[c->count]) ||
      !value_read(v->e->shape, c->first, v->e->state, &contents))
    return;
  const char *entry =
      arena_printf(v->arena, "%s %s %s", c->name, v->verb, value_text(&contents).at);
  if (strstr(v->text, entry) == NULL)
    add_entry(v, entry);
}

static void add_values(struct value_list *, const struct ir_expr *);

/* The inner nodes of a term such as full(c) have its text but other values. The only one that
 * is listed is the length, with a text of its own. */
static void add_operands(struct value_list *v, const struct ir_expr *x) {
  const bool is_term = x->term != IR_NO_TERM;
  x = ir_term_base(ir_as_written(x));
  if (is_term && x->kind == IR_LENGTH) {
    struct ir_expr length = *x;
    length.is_in_macro = true;
    add_value(v, &length);
  }
  if (x->kind == IR_POLL) {
    add_contents(v, x->operation->channel);
    add_values(v, x->operation->channel);
    for (uint32_t i = 0; i < x->operation->n_values; i++)
      if (x->operation->value[i]->kind == IR_MATCH)
        add_values(v, x->operation->value[i]);
  } else if (x->kind != IR_AT && x->kind != IR_COUNT) {
    const bool was_in_index = v->is_in_index;
    v->is_in_index |= x->kind == IR_ELEMENT;
    add_values(v, x->a);
    add_values(v, x->kind == IR_FOREIGN ? x->b->a : x->b);
    add_values(v, ir_third(x));
    v->is_in_index = was_in_index;
  }
}

/* Evaluates without noting what is read. */
static struct ir_value peek(const struct value_list *v, const struct ir_expr *x) {
  struct evaluation e = *v->e;
  e.reads = NULL;
  return evaluate(&e, x);
}

static void add_old(struct value_list *v, const struct ir_expr *x) {
  const struct evaluation *now = v->e, before = evaluation_before(now);
  v->e = &before;
  v->is_old = true;
  add_values(v, x->a);
  v->is_old = false;
  v->e = now;
}

/* Says so if the result of an arithmetic operator does not fit an int. */
static void add_wrap(struct value_list *v, const struct ir_expr *x) {
  if (x->kind != IR_ADD && x->kind != IR_SUB && x->kind != IR_MUL)
    return;
  const struct ir_value a = peek(v, x->a), b = peek(v, x->b);
  const int64_t exact = ir_unwrapped(x->kind, a.value, b.value);
  if (!a.known || !b.known || exact == (int32_t)exact || v->n_forms++ >= REASON_FORMS)
    return;
  struct ir_expr rebuilt = *x;
  rebuilt.is_argument = true;
  rebuilt.is_form = false;
  v->separator = "; ";
  add_entry(v, arena_printf(v->arena, "%s wraps around: %lld becomes %d",
                            reason_text(v->arena, v->e, &rebuilt), (long long)exact,
                            (int)(int32_t)exact));
  v->separator = "; ";
}

/* Adds the operands of a part, all of which decide. */
static void add_leaves(struct value_list *v, const struct ir_expr *x,
                       const struct ir_expr *root) {
  if (!deciding_is_connective(x) || (x->is_form && x != root)) {
    add_values(v, x);
    return;
  }
  add_leaves(v, x->a, root);
  if (x->b != NULL)
    add_leaves(v, x->b, root);
}

/* A variable is named by its value, and the call of a `let` by its result. */
static void add_parts(struct value_list *v, const struct ir_expr *x, bool result) {
  const struct deciding parts = deciding_parts(v->arena, v->e, x, result, false);
  for (const struct deciding_part *p = parts.at; p < parts.at + parts.n; p++) {
    const bool is_plain = p->x->is_form ? reason_is_call(v->e, p->x) : is_named(p->x);
    const bool has_name = !parts.is_whole && !is_plain && p->x->kind != IR_CONST &&
                          !v->is_old && v->n_forms++ < REASON_FORMS;
    if (has_name) {
      v->separator = v->separator != NULL ? v->separator : "; ";
      add_entry(v, reason_part(v->arena, v->e, p));
      v->separator = ": ";
    }
    add_leaves(v, p->x, x);
    if (has_name)
      v->separator = "; ";
  }
}

static bool is_count(const struct value_list *v, const struct ir_expr *x) {
  const struct ir_form *form = x->is_form ? ir_form_of(&v->e->model->forms, x) : NULL;
  while (form != NULL && form->kind == IR_LET)
    form = form->inner;
  return form != NULL && form->kind == IR_COUNT_OF;
}

/* The `count` that a comparison has as an operand, if only a higher one could change the
 * result. Then the copies that it does not count are the cause. */
static const struct ir_expr *too_low(const struct value_list *v, const struct ir_expr *x) {
  if (!ir_is_comparison(x->kind) || is_count(v, x->a) == is_count(v, x->b))
    return NULL;
  const bool is_left = is_count(v, x->a);
  const struct ir_value count = peek(v, is_left ? x->a : x->b),
                        bound = peek(v, is_left ? x->b : x->a);
  int32_t with_fewer = 0;
  if (!count.known || !bound.known || count.value > bound.value)
    return NULL;
  ir_fold(x->kind, is_left ? count.value - 1 : bound.value,
          is_left ? bound.value : count.value - 1, &with_fewer);
  return with_fewer == peek(v, x).value ? (is_left ? x->a : x->b) : NULL;
}

/* Of what `unchanged` compares, only the values that differ are listed. */
static void add_plain(struct value_list *v, const struct ir_expr *x) {
  const bool is_choice = x->kind == IR_COND && !x->is_load && x->term == IR_NO_TERM;
  const struct ir_value test = is_choice                   ? peek(v, x->a)
                               : deciding_is_connective(x) ? peek(v, x)
                                                           : ir_unknown;
  if (is_named(x))
    add_value(v, x);
  if (x->kind == IR_SHARED && v->n_shared++ >= REASON_SHARED)
    return;
  if (x->kind == IR_MESSAGE) {
    add_contents(v, x->a);
  } else if (x->kind == IR_OLD) {
    add_old(v, x);
  } else if (test.known && is_choice) {
    add_values(v, x->a);
    add_values(v, test.value != 0 ? x->b : x->c);
  } else if (test.known) {
    add_parts(v, x, test.value != 0);
  } else if (!x->is_unchanged || peek(v, x).value == 0) {
    const struct ir_expr *count = too_low(v, x);
    v->too_low = count != NULL ? count : v->too_low;
    add_operands(v, x);
    add_wrap(v, x);
  }
}

static void add_form(struct value_list *, const struct ir_form *);

static void add_copy(struct value_list *v, const char *verb, const struct ir_form *copy) {
  if (v->n_forms++ < REASON_FORMS) {
    v->separator = v->separator != NULL ? v->separator : "; ";
    add_entry(v, arena_printf(v->arena, "%s%s for %s", verb,
                              v->is_old ? " before the step" : "", copy->text));
    v->separator = ": ";
  }
  add_form(v, copy);
  v->separator = "; ";
}

/* Adds the copies that have made the result: the first that fails a `forall` or satisfies an
 * `exists`, or all that a `count` counts, or lacks. False if there is none. */
static bool add_copies(struct value_list *v, const struct ir_form *form) {
  static const char *const verb[] = {[IR_FORALL] = "forall fails",
                                     [IR_EXISTS] = "exists holds",
                                     [IR_COUNT_OF] = "count holds"};
  const bool lacks = form->kind == IR_COUNT_OF && v->too_low == form->value;
  bool is_found = false;
  if (lacks && v->n_forms++ < REASON_FORMS)
    add_entry(v,
              arena_printf(v->arena, "the count is only %d", (int)peek(v, form->value).value));
  for (uint32_t i = 0; i < form->copies.n && (!is_found || form->kind == IR_COUNT_OF); i++) {
    const struct ir_form *copy = form->copies.at[i];
    const struct ir_value value = peek(v, copy->value);
    if (!value.known || (value.value != 0) == (form->kind == IR_FORALL || lacks))
      continue;
    is_found = true;
    add_copy(v, lacks ? "count fails" : verb[form->kind], copy);
  }
  return is_found;
}

/* True if the evaluation reads a variable that the step has changed. */
static bool sees_change(const struct value_list *v, const struct ir_expr *x) {
  struct ts_reads reads = {0};
  struct evaluation e = *v->e;
  e.reads = &reads;
  evaluate(&e, x);
  for (const uint32_t *slot = reads.slot; slot < reads.slot + reads.n; slot++)
    if (stepper_cell(e.shape, *slot, e.old) != stepper_cell(e.shape, *slot, e.state))
      return true;
  return false;
}

/* Of an `exists` that fails on a step, adds the copies that concern it. False if there is none.
 */
static bool add_concerned(struct value_list *v, const struct ir_form *form) {
  bool is_found = false;
  for (uint32_t i = 0; i < form->copies.n && v->e->old != NULL && !v->is_old; i++)
    if (sees_change(v, form->copies.at[i]->value)) {
      is_found = true;
      add_copy(v, "exists fails, also", form->copies.at[i]);
    }
  return is_found;
}

static void add_call(struct value_list *v, const struct ir_form *form) {
  const struct ir_value value = peek(v, form->value);
  const struct ir_range range = ir_range(form->value);
  const char *entry = arena_printf(v->arena, "%s is %s", dated(v, form->text),
                                   range.low < 0 || range.high > 1
                                       ? reason_value(v->arena, v->e, form->value, value.value)
                                   : value.value != 0 ? "true"
                                                      : "false");
  if (value.known && form->value->kind != IR_CONST && strstr(v->text, entry) == NULL &&
      v->n_forms++ < REASON_FORMS)
    add_entry(v, entry);
}

static void add_form(struct value_list *v, const struct ir_form *form) {
  static const char *const result[IR_COPY + 1] = {
      [IR_SUM] = "sum", [IR_LEAST] = "minimum", [IR_GREATEST] = "maximum"};
  if (form->kind == IR_LET)
    add_call(v, form);
  if (result[form->kind] != NULL && peek(v, form->value).known && v->n_forms++ < REASON_FORMS)
    add_entry(v, arena_printf(v->arena, "the %s is %d", result[form->kind],
                              (int)peek(v, form->value).value));
  if ((form->kind <= IR_COUNT_OF && add_copies(v, form)) ||
      (form->kind == IR_EXISTS && add_concerned(v, form)))
    return;
  if (form->inner != NULL)
    add_form(v, form->inner);
  else
    add_plain(v, form->value);
}

static void add_values(struct value_list *v, const struct ir_expr *x) {
  if (x == NULL)
    return;
  const struct ir_form *form = x->is_form ? ir_form_of(&v->e->model->forms, x) : NULL;
  if (form != NULL)
    add_form(v, form);
  else
    add_plain(v, x);
}

/* A list that is too long leaves out the most frequent value, which is seldom the guilty one.
 */
const char *reason_values(struct arena *arena, const struct evaluation *e,
                          const struct ir_expr *x, const char *verb) {
  struct value_list v = {.arena = arena, .e = e, .verb = verb, .text = ""};
  add_values(&v, x);
  if (!v.has_more)
    return v.text;
  struct value_list rare = {
      .arena = arena, .e = e, .verb = verb, .text = "", .omitted = v.usual};
  add_values(&rare, x);
  if (rare.has_more || rare.n == 0)
    return v.text;
  return arena_printf(arena, "%s; the other values are %s", rare.text, rare.omitted);
}

/* ---- failures ---- */

static bool is_constant(const struct ir_expr *x) {
  return x->kind == IR_CONST || (x->kind == IR_VARIABLE && x->variable->is_const);
}

/* The values from which `side` is computed, such as " (right = 2)". Returns "" for a plain
 * variable. */
static const char *parts(struct arena *arena, const struct evaluation *e,
                         const struct ir_expr *side) {
  struct value_list v = {.arena = arena, .e = e, .text = ""};
  (side->is_form ? add_values : add_operands)(&v, side);
  return *v.text == '\0' ? "" : arena_printf(arena, " (%s)", v.text);
}

const char *reason_number(struct arena *arena, const struct evaluation *e,
                          const struct ir_expr *x) {
  const struct ir_value value = evaluate(e, x);
  if (!value.known)
    return NULL;
  if (x->kind == IR_CONST && x->span.source != NULL) /* a macro's span may be a statement */
    return arena_printf(arena, "%s is %d",
                        x->is_in_macro ? "the operand"
                                       : source_squeeze(arena, x->span, REASON_WIDTH),
                        (int)value.value);
  return arena_printf(arena, "%s is %d%s", reason_text(arena, e, x), (int)value.value,
                      is_constant(x) ? "" : parts(arena, e, x));
}

const char *reason_no_channel(struct arena *arena, const struct evaluation *e,
                              const struct ir_expr *x) {
  const struct ir_value value = evaluate(e, x);
  if (e->lack != NULL && value.known && value.value == 0)
    *e->lack =
        strcmp(reason_text(arena, e, x), "STDIN") == 0 ? TS_NO_KEYBOARD : TS_UNINITIALISED;
  return reason_number(arena, e, x);
}

/* Explains a remote reference whose process does not exist or has another type. */
static const char *no_process(struct arena *arena, const struct evaluation *e,
                              const struct ir_expr *x) {
  if (x->a == NULL)
    return arena_printf(arena, "there is no process %s", x->process->name);
  const int32_t number = evaluate(e, x->a).value;
  const struct ir_instance *instance =
      number < 0 ? NULL : evaluate_instance(e, (uint32_t)number);
  const char *values = is_constant(x->a) ? "" : parts(arena, e, x->a);
  if (is_named(x->a))
    values = arena_printf(arena, " (%s = %d)", reason_text(arena, e, x->a), (int)number);
  if (instance == NULL)
    return arena_printf(arena, "there is no process %d%s", (int)number, values);
  return arena_printf(arena, "process %d%s is %s", (int)number, values,
                      instance->process->name);
}

static const char *number_of(struct arena *arena, const struct evaluation *e,
                             const struct ir_expr *x) {
  return arena_printf(arena, "%d", (int)evaluate(e, x).value);
}

static const char *failure_of(struct arena *arena, const struct evaluation *e,
                              const struct ir_expr *failing) {
  if (failing->kind == IR_FOREIGN || failing->kind == IR_NUMBER)
    return no_process(arena, e, failing);
  if (failing->kind == IR_LENGTH || failing->kind == IR_FREE_SPACE)
    return reason_no_channel(arena, e, failing->a);
  if (failing->kind == IR_POLL)
    return reason_no_channel(arena, e, failing->operation->channel);
  if (failing->kind == IR_ELEMENT || failing->kind == IR_CHECKED) {
    const struct ir_expr *index = failing->a;
    const char *value = number_of(arena, e, index);
    return is_constant(index)
               ? arena_printf(arena, "the index is %s", value)
               : arena_printf(arena, "the index %s is %s%s", reason_text(arena, e, index),
                              value, parts(arena, e, index));
  }
  if (failing->kind == IR_MESSAGE)
    return reason_no_channel(arena, e, failing->a);
  if (failing->kind == IR_SOME) {
    struct value_list v = {.arena = arena, .e = e, .text = ""};
    add_values(&v, failing->b);
    return arena_printf(arena, "the binder has no values%s%s", *v.text == '\0' ? "" : ": ",
                        v.text);
  }
  failing = ir_as_written(failing);
  if (failing->b == NULL) /* a negation that overflows */
    return reason_number(arena, e, failing->a);
  if (is_constant(failing->a) && is_constant(failing->b))
    return NULL; /* the source text already shows the values */
  const char *sign = ir_operators[failing->kind].spelling;
  return arena_printf(arena, "%s is %s %s %s", reason_text(arena, e, failing),
                      number_of(arena, e, failing->a), sign, number_of(arena, e, failing->b));
}

static bool is_same_node(const struct ir_expr *x, const void *node) {
  const struct ir_operation *o = ir_polled(x);
  bool is_found = x == node || (o != NULL && ir_any_subexpr(o->channel, is_same_node, node));
  for (uint32_t i = 0; o != NULL && i < o->n_values; i++)
    is_found |= ir_any_subexpr(o->value[i], is_same_node, node);
  return is_found;
}

static bool is_old_around(const struct ir_expr *x, const void *node) {
  return x->kind == IR_OLD && ir_any_subexpr(x->a, is_same_node, node);
}

const char *reason_failure(struct arena *arena, const struct evaluation *e,
                           const struct ir_expr *x) {
  const struct ir_expr *failing = evaluate_failing(e, x);
  if (failing == NULL)
    return NULL;
  if (e->old == NULL || !ir_any_subexpr(x, is_old_around, failing))
    return failure_of(arena, e, failing);
  const struct evaluation before = evaluation_before(e);
  const char *text = failure_of(arena, &before, failing);
  return text == NULL ? NULL : arena_printf(arena, "%s before the step", text);
}
