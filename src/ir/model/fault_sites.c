/* fault_sites.c - lists the faults of expressions and effects. faults.h fixes the order. */
#include "ir/model/fault_sites.h"

#include "base/guard.h"
#include "ir/embedded.h"

/* The number of a construct. A new one gets `next`. */
static uint32_t number(struct ir_faults *f, const void *construct, enum ir_numbered what,
                       uint32_t next) {
  const uint32_t known = ir_number_of(f, construct, what);
  if (known != PAIR_MAP_NONE)
    return known;
  pair_map_add(f->model->arena, &f->numbers, (uintptr_t)construct, what, next);
  return next;
}

void sites_add(struct ir_faults *f, const struct fault_site *s, const char *format, ...) {
  if (!s->is_safe)
    f->n_checks++;
  if (number(f, s->construct, s->which, s->is_safe ? IR_NO_CHECK : f->list.n) != f->list.n)
    return;
  va_list list;
  va_start(list, format);
  const char *message = arena_vprintf(f->model->arena, format, list);
  va_end(list);
  *ARENA_PUSH(f->model->arena, &f->list) = (struct ts_fault){
      .message = s->shown != NULL ? s->shown : message,
      .key = message,
      .position = ir_position(s->span),
      .spin_text = s->spin_text,
      .is_assertion = s->kind == SITE_ASSERTION || s->kind == SITE_TRACE,
      .is_limit = s->kind == SITE_LIMIT || s->kind == SITE_OVERFLOW,
      .is_overflow = s->kind == SITE_OVERFLOW,
      .is_capacity = s->kind == SITE_CAPACITY,
      .is_abort = s->kind == SITE_ABORT,
      .is_trace = s->kind == SITE_TRACE,
      .is_rejection = s->kind == SITE_REJECTION,
      .is_exclusive = s->kind == SITE_EXCLUSIVE,
      .is_index = s->kind == SITE_INDEX || s->kind == SITE_INDEX_OR_CHANNEL,
      .is_channel = s->kind == SITE_CHANNEL || s->kind == SITE_INDEX_OR_CHANNEL,
      .has_successor = !(f->model->legacy.unrevised & IR_REVISION_2)};
}

static void bad_index(struct ir_faults *f, const struct ir_expr *x, enum site_kind kind) {
  const struct ir_variable *v =
      x->variable->copy_of != NULL ? x->variable->copy_of : x->variable;
  sites_add(f, SITE(x, x->span, kind), "%sindex of '%.80s' out of range (0 to %lld)",
            kind == SITE_INDEX ? "" : "no such channel, or ", v->name,
            (long long)v->length - 1);
}

void ir_add_operand_fault(struct ir_faults *f, const struct ir_expr *x) {
  if (!ir_node_may_fail(x))
    return;
  if (x->kind == IR_ELEMENT)
    bad_index(f, x, SITE_INDEX);
  else if (x->kind == IR_EXACT)
    sites_add(f, SITE(x, x->span), "overflow: '%s' does not fit in an int",
              ir_expr_shown(f->model->arena, f->model, x->a, 80));
  else if (x->kind == IR_CHECKED && x->is_capacity)
    sites_add(f, SITE(x, x->span, SITE_OVERFLOW), "a store exceeds --buffer %u",
              f->model->weak->bound);
  else if (x->kind == IR_CHECKED)
    sites_add(f, SITE(x, x->span, SITE_INDEX), "index out of range (0 to %d)",
              (int)x->value - 1);
  else
    sites_add(f, SITE(x, x->span), "%s", ir_operators[x->kind].failure->message);
}

/* ---- channels ---- */

void sites_exclusive(struct ir_faults *f, const struct ir_expr *x) {
  if (x->kind != IR_EXCLUSIVE)
    return;
  sites_expr(f, x->a);
  for (uint32_t i = 0; i < x->exclusion->n; i++) {
    const struct ir_claimant *c = &x->exclusion->claimant[i];
    const bool receives = c->claim->use == IR_RECEIVES;
    sites_add(f, SITE(c, x->span, SITE_EXCLUSIVE),
              "%s %.40s of %.40s (process %u): no other process may %s the channel or look "
              "into it, and %.40s does",
              receives ? "xr" : "xs", c->claim->name, c->claim->process->name, c->number,
              receives ? "receive from" : "send to", x->exclusion->process->name);
    struct ir_seen *const seen = f->seen;
    f->seen = NULL;
    if (!c->channel.known)
      sites_expr(f, c->claim->channel);
    f->seen = seen;
  }
}

/* True if an element that exists is certain to be a channel. */
static bool only_index_fails(const struct ir_faults *f, const struct ir_expr *x) {
  const struct ir_variable *v = x->variable;
  const struct ir_range index = ir_range(x->a);
  bool are_channels = v->is_const && v->initial != NULL;
  for (uint32_t i = 0; are_channels && i < v->length; i++)
    are_channels = v->initial[i] >= 1 && (uint32_t)v->initial[i] <= f->kinds.n_globals;
  return are_channels || index.high < 0 || index.low >= (int64_t)v->length;
}

/* A lookup and the index into an array of channels are one construct, and so share a fault. */
struct site_channels sites_channel(struct ir_faults *f, const struct ir_expr *x) {
  const uint32_t constant = kinds_constant(&f->kinds, x);
  sites_exclusive(f, x);
  if (constant != 0)
    return (struct site_channels){&f->kinds.global[constant], 1};
  if (x->kind == IR_ELEMENT && ir_node_may_fail(x))
    bad_index(f, x, only_index_fails(f, x) ? SITE_INDEX : SITE_INDEX_OR_CHANNEL);
  else
    sites_add(f, SITE(x, x->span, SITE_CHANNEL), "no such channel");
  sites_expr(f, x);
  return (struct site_channels){f->kinds.at, f->kinds.n};
}

void sites_matches(struct ir_faults *f, const struct ir_operation *o, uint32_t n) {
  for (uint32_t i = 0; !o->is_send && i < n && i < o->n_values; i++)
    if (ir_is_match(o->value[i]))
      sites_expr(f, o->value[i]);
}

/* A poll without values guards a send that begins a d_step. */
static void channel_poll(struct ir_faults *f, const struct ir_operation *o) {
  const struct site_channels c = sites_channel(f, o->channel);
  for (uint32_t k = 0; k < c.n; k++)
    if (c.at[k]->capacity > 0)
      sites_matches(f, o, c.at[k]->n_fields);
    else if (o->keep)
      sites_add(f, SITE(o, o->span),
                o->n_values == 0 ? "rendezvous inside a d_step"
                                 : "a rendezvous channel cannot be polled");
}

/* ---- expressions ---- */

static void fragment(struct ir_faults *f, const struct ir_fragment *c) {
  for (uint32_t code = 1; code < TS_FRAGMENT_ENDS; code++) {
    const struct fault_site *site = SITE(ir_fragment_error(c, code), c->span,
                                         code == GUARD_ABORT ? SITE_ABORT : SITE_ERROR);
    if (code < TS_FRAGMENT_REFUSED)
      sites_add(f, site, "%s", guard_message[code]);
    else if (code == TS_FRAGMENT_REFUSED)
      sites_add(f, site, "the precondition of %s is false: %.150s",
                c->is_expression ? "c_expr" : "c_code",
                c->precondition == NULL ? "" : c->precondition);
    else
      sites_add(f, site, "the model's C code did not return before the search was stopped");
  }
}

static void live_process(struct ir_faults *f, const struct ir_expr *x) {
  sites_expr(f, x->a);
  sites_add(f, SITE(x, x->span), "no live process of type '%.60s' has this number",
            x->process->name);
}

static void operands(struct ir_faults *f, const struct ir_expr *x) {
  sites_expr(f, x->a);
  sites_expr(f, x->b);
  sites_expr(f, ir_third(x));
  ir_add_operand_fault(f, x);
}

/* Inside a scope, each value is visited once. */
static __attribute__((noinline)) void scope(struct ir_faults *f, const struct ir_expr *x) {
  struct ir_seen seen = {0};
  f->seen = &seen;
  sites_expr(f, x->a);
  f->seen = NULL;
}

void sites_expr(struct ir_faults *f, const struct ir_expr *x) {
  f->n_visits++;
  if (f->n_visits % 4096 == 0)
    arena_poll(f->model->arena);
  if (x == NULL || (x->kind == IR_ELEMENT && x->variable->length == 0) ||
      (x->kind == IR_PRIORITY && !f->model->uses_priority))
    return;
  switch (x->kind) {
  case IR_FOREIGN:
  case IR_NUMBER:
    live_process(f, x);
    sites_expr(f, x->b);
    break;
  case IR_LENGTH:
  case IR_FREE_SPACE:
  case IR_MESSAGE:
    sites_channel(f, x->a);
    break;
  case IR_SHARED:
    if (f->seen == NULL)
      scope(f, x);
    else if (ir_see(f->seen, x))
      sites_expr(f, x->a);
    break;
  case IR_POLL:
    channel_poll(f, x->operation);
    break;
  case IR_C_EXPR:
    fragment(f, x->fragment);
    break;
  case IR_ENABLED:   /* passes on the faults of another process */
  case IR_EXCLUSIVE: /* checked where the channel is used */
    sites_expr(f, x->a);
    break;
  default:
    operands(f, x);
  }
}

/* ---- effects ---- */

static void add_cut(struct ir_faults *f, const void *construct, struct ts_cut cut) {
  if (!f->lists_truncations)
    return;
  const uint32_t i = number(f, construct, IR_TRUNCATION, f->truncations.n);
  if (i == f->truncations.n)
    *ARENA_PUSH(f->model->arena, &f->truncations) = cut;
  f->truncations.at[i].is_quiet |= cut.is_quiet;
}

/* `cut` has the kind and the name. */
static void convert(struct ir_faults *f, const void *construct, struct site_value value,
                    const struct ir_type *type, struct ts_cut cut) {
  const struct ir_range r = ir_type_range(type);
  if (!ir_may_truncate(value.range, type))
    return;
  cut.position = ir_position(value.span);
  cut.bits = type->bits;
  cut.is_signed = type->is_signed;
  cut.is_quiet |= value.is_offered || (value.expr != NULL && ir_is_mask(value.expr));
  if (!f->model->forbids_overflow)
    add_cut(f, construct, cut);
  else if (cut.kind == TS_CUT_FIELD) /* whose type may depend on the channel */
    sites_add(f, SITE(construct, value.span, .which = IR_MISFIT),
              "overflow: the value does not fit in %s", cut.name);
  else
    sites_add(f, SITE(construct, value.span, .which = IR_MISFIT),
              "overflow: '%.80s' leaves its range, %d to %d", cut.name, (int)r.low,
              (int)r.high);
}

static struct ts_cut cut_of(enum ts_cut_kind kind, const struct ir_variable *v) {
  v = v->copy_of != NULL ? v->copy_of : v;
  return (struct ts_cut){kind, v->name, .is_quiet = v->is_internal || v->is_unlisted};
}

void sites_fit(struct ir_faults *f, const void *construct, struct site_value value,
               const struct ir_variable *v) {
  convert(f, construct, value, v->type, cut_of(TS_CUT_VARIABLE, v));
}

void sites_field(struct ir_faults *f, struct site_value value, const struct ir_operation *o,
                 const struct ir_channel *c, uint32_t i) {
  struct arena *arena = f->model->arena;
  if (!ir_may_truncate(value.range, c->field[i]))
    return;
  const bool is_known = o->channel == NULL || kinds_constant(&f->kinds, o->channel) != 0;
  const char *channel = is_known ? c->name : ir_expr_shown(arena, f->model, o->channel, 60);
  convert(f, value.expr, value, c->field[i],
          (struct ts_cut){.kind = TS_CUT_FIELD,
                          .name = arena_printf(arena, "field %u of %.60s", i + 1, channel)});
}

void sites_option(struct ir_faults *f, const struct ir_edge *e) {
  const char *text =
      e->shown != NULL ? e->shown : source_squeeze(f->model->arena, e->span, IR_TEXT_WIDTH);
  add_cut(f, e, (struct ts_cut){TS_CUT_OPTION, text, .position = ir_position(e->span)});
}

static void assignment(struct ir_faults *f, const struct ir_effect *e) {
  const struct ir_expr *x = e->target->kind == IR_FOREIGN ? e->target->b : e->target;
  sites_expr(f, e->value);
  sites_store(f, e->target, (struct site_value){e->span, ir_range(e->value), .expr = e->value});
  if (!ir_may_wrap_int(e))
    return;
  struct ts_cut cut = cut_of(TS_CUT_RESULT, x->variable);
  cut.position = ir_position(e->span);
  cut.is_quiet |= !x->variable->type->is_signed;
  if (ir_wraps(e->value->a) || ir_wraps(e->value->b)) /* two wraps may cancel */
    cut.name = arena_printf(f->model->arena, "an operation for %s", cut.name);
  add_cut(f, e->value, cut);
}

void sites_store(struct ir_faults *f, const struct ir_expr *x, struct site_value value) {
  if (x->kind == IR_FOREIGN) {
    live_process(f, x);
    x = x->b;
  }
  sites_fit(f, x, value, x->variable);
  operands(f, x);
  if (f->model->synchronous)
    sites_add(f,
              SITE(x, x->span, .which = IR_SECOND_FAULT, .is_safe = x->variable->owner != NULL),
              "two processes of one common step assign the same variable");
}

/* The step continues after a model error in an argument. */
static void print(struct ir_faults *f, const struct ir_effect *e) {
  const uint32_t first = f->list.n;
  number(f, e, IR_OUTPUT, f->prints.n);
  *ARENA_PUSH(f->model->arena, &f->prints) = (struct ts_print){e->text, ir_position(e->span)};
  for (uint32_t i = 0; i < e->n_arguments; i++)
    if (ir_may_fail(e->argument[i]))
      sites_expr(f, e->argument[i]);
  for (uint32_t i = first; i < f->list.n; i++)
    f->list.at[i].has_successor = true;
  for (uint32_t i = 0; i < e->n_arguments; i++)
    if (!ir_may_fail(e->argument[i]))
      sites_expr(f, e->argument[i]);
  if (e->target != NULL)
    sites_add(f, SITE(e, e->span, SITE_REJECTION), "the monitor rejects this output");
}

static void discard(struct ir_faults *f, const struct ir_effect *e) {
  const struct ir_fault_list others = f->list;
  f->list = f->late;
  sites_expr(f, e->argument[0]);
  f->late = f->list;
  f->list = others;
}

static void run(struct ir_faults *f, const struct ir_effect *e) {
  const char *limit = f->model->slots_limit;
  sites_add(f, SITE(e, e->span, limit != NULL ? SITE_LIMIT : SITE_CAPACITY), "%s",
            limit != NULL ? limit : "too many processes");
  if (e->process->n_instances == 0)
    return;
  for (uint32_t i = 0; i < e->n_arguments && i < e->process->n_parameters; i++)
    sites_expr(f, e->argument[i]);
  if (f->model->uses_priority)
    sites_expr(f, e->value);
  sites_add(
      f, SITE(&e->process, e->span, SITE_CAPACITY, .is_safe = e->process->n_own_channels == 0),
      "too many channels: at most 255 can exist");
  if (e->target != NULL)
    sites_store(f, e->target, (struct site_value){e->span, .range = {0, IR_MAX_LIVE}});
}

static void set_priority(struct ir_faults *f, const struct ir_effect *e) {
  const struct ir_range r = ir_range(e->value);
  sites_expr(f, e->argument[0]);
  sites_expr(f, e->value);
  sites_add(f, SITE(e, e->span, .is_safe = r.low >= 1 && r.high <= 255),
            "priority out of range (1 to 255)");
}

void sites_effects(struct ir_faults *f, const struct ir_effect *e, uint32_t n) {
  for (; n > 0; n--, e++)
    switch (e->kind) {
    case IR_ASSIGN:
      assignment(f, e);
      break;
    case IR_ASSERT:
      sites_add(f,
                SITE(e, e->span, SITE_ASSERTION, .spin_text = e->spin_text, .shown = e->shown),
                "%.200s", e->text != NULL ? e->text : ir_expr_text(f->model->arena, e->value));
      sites_expr(f, e->value);
      break;
    case IR_PRINT:
      if (e->text != NULL)
        print(f, e);
      else
        discard(f, e);
      break;
    case IR_RUN:
      run(f, e);
      break;
    case IR_C_CODE:
      fragment(f, e->fragment);
      break;
    case IR_SET_PRIORITY:
      set_priority(f, e);
      break;
    }
}
