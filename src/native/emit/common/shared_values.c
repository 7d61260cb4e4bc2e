/* shared_values.c - prints the shared values of an expression (ir/types.h) as C functions.
 *
 * Each value of a scope gets a function that computes it on its first call. One more function
 * opens the scope: it takes the variables of the caller that these need, and keeps them and the
 * known values in a `struct scope`. A failed check leaves its number there, and each caller
 * returns in turn. A scope is printed once, however often its expression is.
 */
#include "native/emit/emit.h"

#include "ir/model/visit.h"

#include <assert.h>

enum {
  MAX_INLINED = 32
}; /* the values of a scope; with more, inlining slows the compiler down */

/* The variables that a function may take from the code around its scope. */
enum input { STATE, NOW, BEFORE, RUN, TS, LENGTH, SELF, FRAME, INPUTS };
static const struct {
  const char *type, *name;
} inputs[] = {
    [STATE] = {"const uint8_t *", "s"},       [NOW] = {"const uint8_t *", "now"},
    [BEFORE] = {"const uint8_t *", EMIT_OLD}, [RUN] = {"struct run *", "run"},
    [TS] = {"const struct ts *", "ts"},       [LENGTH] = {"uint32_t ", "length"},
    [SELF] = {"uint32_t ", "self"},           [FRAME] = {"uint32_t ", EMIT_OWN_FRAME}};

struct emit_scope {
  uint32_t id, n;
  const struct ir_expr **value; /* by number; NULL if folding has removed all its uses */
  bool *may_fail;               /* by number */
  bool *is_old;                 /* by number: it is below an IR_OLD */
  bool needs[INPUTS];
};

/* ---- the functions ---- */

static void print_inputs(struct text *t, const char *separator) {
  for (uint32_t i = 0; i < INPUTS; i++)
    text_printf(t, "%s%s%s ", inputs[i].type, inputs[i].name, separator);
}

static void print_value(struct emit *e, struct emit_scope *scope, uint32_t i) {
  const char *now = scope->is_old[i] ? EMIT_OLD : "now";
  struct emit_context in = emit_context(now, now);
  const size_t from = e->expr.length;
  in.scope = scope;
  in.is_old = scope->is_old[i];
  emit_escape(&in, 0, "return m->fault = ", ", 0;");
  e->depth = e->temps = 0;
  e->escaped = false;
  emit_line(e, "\nstatic %sOPTIONAL int32_t value_%u_%u(struct scope *m) {",
            scope->n > MAX_INLINED ? "NOINLINE " : "", scope->id, i);
  e->depth = 1;
  emit_line(e, "if (m->is_known[%u]) return m->value[%u];", i, i);
  emit_line(e, "m->is_known[%u] = 1;", i);
  const size_t begin = e->out->length;
  emit_bare(e, &in, scope->value[i]);
  emit_statement(e, arena_printf(e->arena, "return m->value[%u] = ", i), from, ";");
  scope->may_fail[i] = e->escaped;
  for (uint32_t k = 0; k < INPUTS; k++)
    scope->needs[k] |=
        emit_declare(e, begin, inputs[k].name,
                     arena_printf(e->arena, "%sconst %s = m->%s;", inputs[k].type,
                                  inputs[k].name, inputs[k].name));
  text_puts(e->out, "}\n");
}

static void print_head(struct text *t, const struct emit_scope *scope) {
  text_printf(t, "static OPTIONAL int32_t scope_%u(", scope->id);
  print_inputs(t, ",");
  text_puts(t, "uint32_t *fault)");
}

static void print_entry(struct emit *e, const struct emit_scope *scope) {
  print_head(&e->tables, scope);
  text_puts(&e->tables, ";\n");
  text_puts(e->out, "\n");
  print_head(e->out, scope);
  text_printf(e->out, " {\n  uint8_t is_known[%u];\n  int32_t value[%u];\n  struct scope m = {",
              scope->n, scope->n);
  for (uint32_t i = 0; i < INPUTS; i++)
    text_printf(e->out, "%s, ", inputs[i].name);
  text_printf(e->out,
              "TS_NONE, is_known, value};\n  memset(is_known, 0, sizeof is_known);\n"
              "  const int32_t result = value_%u_%u(&m);\n"
              "  if (fault) *fault = m.fault;\n  return result;\n}\n",
              scope->id, scope->n - 1);
}

static void mark_old(void *scope, struct ir_expr *x) {
  if (x->kind == IR_SHARED)
    ((struct emit_scope *)scope)->is_old[x->shared->number] = true;
}

static void list_value(void *scope, struct ir_expr *x) {
  if (x->kind == IR_OLD)
    ir_visit_expr(x->a, &(struct ir_visitor){mark_old, scope});
  if (x->kind == IR_SHARED)
    ((struct emit_scope *)scope)->value[x->shared->number] = x->a;
}

/* The functions see no variable as written, so they read all from `s`. */
static void print_scope(struct emit *e, struct emit_scope *scope) {
  const struct emit outer = *e;
  e->out = &e->shared;
  e->event = UINT32_MAX;
  e->is_folding = false;
  e->fault_base = "";
  if (scope->id == 0) { /* shared_cases.c would take a literal 0 for a number */
    text_puts(&e->tables, "#define NOTHING ((void *)0)\n");
    text_puts(e->out, "\nstruct scope { ");
    print_inputs(e->out, ";");
    text_puts(e->out, "uint32_t fault; uint8_t *is_known; int32_t *value; };\n");
  }
  for (uint32_t i = 0; i < scope->n; i++)
    if (scope->value[i] != NULL)
      print_value(e, scope, i);
  print_entry(e, scope);
  e->out = outer.out;
  e->event = outer.event;
  e->is_folding = outer.is_folding;
  e->fault_base = outer.fault_base;
  e->depth = outer.depth;
  e->temps = outer.temps;
  e->escaped = outer.escaped;
}

static const struct emit_scope *scope_of(struct emit *e, const struct ir_expr *x) {
  const uint32_t id = emit_define(e, x->shared, e->scopes.n), n = x->shared->number + 1;
  if (id < e->scopes.n)
    return e->scopes.at[id];
  struct emit_scope *scope = ARENA_NEW(e->arena, struct emit_scope);
  *scope = (struct emit_scope){.id = id,
                               .n = n,
                               .value = ARENA_ARRAY(e->arena, n, const struct ir_expr *),
                               .may_fail = ARENA_ARRAY(e->arena, n, bool),
                               .is_old = ARENA_ARRAY(e->arena, n, bool)};
  *ARENA_PUSH(e->arena, &e->scopes) = scope;
  ir_visit_expr(x, &(struct ir_visitor){list_value, scope});
  print_scope(e, scope);
  return scope;
}

/* ---- their calls ---- */

struct reading {
  const struct emit *emit;
  const struct emit_context *in;
  const char *state;
};

/* The row that an event writes has the unchanged variables too. */
static void note_read(void *context, struct ir_expr *x) {
  struct reading *r = context;
  if ((x->kind == IR_VARIABLE || x->kind == IR_ELEMENT) && !x->variable->is_const &&
      x->variable->length > 0 &&
      emit_base(r->emit, r->in, x->variable->first_slot) == r->in->work)
    r->state = r->in->work;
}

static void open_scope(struct emit *e, const struct emit_context *in, const struct ir_expr *x) {
  const struct emit_scope *scope = scope_of(e, x);
  struct reading reading = {e, in, in->is_old ? EMIT_OLD : "s"};
  ir_visit_expr(x, &(struct ir_visitor){note_read, &reading});
  const char *const given[INPUTS] = {
      [STATE] = reading.state, [NOW] = in->now, [SELF] = in->self, [FRAME] = in->frame};
  const size_t from = e->expr.length;
  text_printf(&e->expr, "scope_%u(", scope->id);
  for (uint32_t i = 0; i < INPUTS; i++)
    text_printf(&e->expr, "%s, ",
                !scope->needs[i]   ? (i < LENGTH ? "NOTHING" : "0")
                : given[i] != NULL ? given[i]
                                   : inputs[i].name);
  if (!scope->may_fail[scope->n - 1]) {
    text_puts(&e->expr, "NOTHING)");
    return;
  }
  const uint32_t fault = e->temps++;
  emit_line(e, "uint32_t h%u;", fault);
  text_printf(&e->expr, "&h%u)", fault);
  emit_spill(e, from);
  e->escaped = true;
  e->helpers |= in->escape.needs;
  emit_line(e, "if (h%u != TS_NONE) {", fault);
  emit_line(e, "  %s%s%s%s", in->escape.head, e->fault_base,
            in->escape.omits_fault ? "0u" : arena_printf(e->arena, "h%u", fault),
            in->escape.tail);
  emit_line(e, "}");
}

void emit_shared(struct emit *e, const struct emit_context *in, const struct ir_expr *x) {
  const size_t from = e->expr.length;
  if (in->scope == NULL) {
    open_scope(e, in, x);
    return;
  }
  assert(x->shared->number < in->scope->n && in->scope->value[x->shared->number] == x->a);
  text_printf(&e->expr, "value_%u_%u(m)", in->scope->id, x->shared->number);
  if (in->scope->may_fail[x->shared->number]) {
    emit_spill(e, from);
    emit_line(e, "if (m->fault != TS_NONE) return 0;");
    e->escaped = true;
  }
}
