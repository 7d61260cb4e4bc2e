/* steps.c - properties of steps. See writer.h.
 *
 * Such a property becomes a never claim that keeps the old values in ghosts. In each state it
 * asserts the property, renews the ghosts, and asserts it again for standing still. The
 * processes are not changed.
 */
#include "lang/promela/expand/writer.h"
#include "lang/promela/parse/evaluate.h"

#include <string.h>
#include <xxhash.h>

/* ---- expressions that can fail ---- */

static const char *all(struct expand_writer *w, const char *a, const char *b) {
  return expand_join(w, a, " && ", b);
}

static const char *within(struct expand_writer *w, const struct promela_expr *e, uint32_t n) {
  int32_t value;
  if (e == NULL || (promela_evaluate(e, PROMELA_NO_PID, &value) && (uint32_t)value < n))
    return "";
  const char *text = expand_value(w, e);
  return EXPAND_TEXT(w, "(%s) >= 0 && (%s) < %u", text, text, n);
}

static const char *is_defined(struct expand_writer *, const struct promela_expr *);

/* For an operand that is evaluated only if `test` has this truth. */
static const char *is_defined_if(struct expand_writer *w, const struct promela_expr *test,
                                 bool truth, const struct promela_expr *e) {
  const char *text = is_defined(w, e);
  return *text == '\0'
             ? ""
             : EXPAND_TEXT(w, "(%s(%s) || %s)", truth ? "!" : "", expand_value(w, test), text);
}

/* The test that the expression has no model error, or "" if it never has one. */
static const char *is_defined(struct expand_writer *w, const struct promela_expr *e) {
  int32_t value;
  if (e == NULL || w->n_nodes >= EXPAND_MAX_NODES || promela_size(e) >= EXPAND_MAX_NODES ||
      promela_evaluate(e, PROMELA_NO_PID, &value))
    return "";
  const char *text = is_defined(w, e->a);
  if (e->kind == PROMELA_AND || e->kind == PROMELA_OR || e->kind == PROMELA_IMPLIES ||
      e->kind == PROMELA_COND)
    return all(w, all(w, text, is_defined_if(w, e->a, e->kind != PROMELA_OR, e->b)),
               is_defined_if(w, e->a, false, e->c));
  text = all(w, text, is_defined(w, e->b));
  for (uint32_t i = 0; i < e->arguments.n; i++)
    text = all(w, text, is_defined(w, e->arguments.at[i]));
  for (uint32_t i = 0; e->variable != NULL && e->a != NULL && i < e->variable->n_dimensions;
       i++)
    text =
        all(w, text, within(w, i == 0 ? e->a : e->arguments.at[i - 1], e->variable->extent[i]));
  if (e->kind == PROMELA_SOME)
    return all(w, text, EXPAND_TEXT(w, "(%s)", expand_value(w, e->b)));
  if (e->kind == PROMELA_SHL || e->kind == PROMELA_SHR)
    return all(w, text, within(w, e->b, 32));
  if ((e->kind == PROMELA_DIV || e->kind == PROMELA_MOD) &&
      !(promela_evaluate(e->b, PROMELA_NO_PID, &value) && value != 0))
    return all(w, text, EXPAND_TEXT(w, "(%s) != 0", expand_value(w, e->b)));
  return text;
}

/* ---- long conjunctions ---- */

/* They are written in groups, since parsers limit the depth of an expression. */
enum { GROUP_TESTS = PROMELA_MAX_DEPTH / 2 };

struct conjunction {
  struct expand_buffer text;
  uint32_t n;
};

static void add_test(struct expand_writer *w, struct conjunction *c, const char *test) {
  expand_append(w, &c->text, c->n++ % GROUP_TESTS == 0 ? ") && (" : " && ", test);
}

static const char *conjunction_text(struct expand_writer *w, const struct conjunction *c) {
  const char *text = expand_contents(w, &c->text);
  return c->n > GROUP_TESTS ? EXPAND_TEXT(w, "(%s)", text) : text;
}

/* ---- old values ---- */

static const char *new_ghost(struct expand_writer *w, const char *type, const char *size) {
  return expand_helper(w, false, type, EXPAND_TEXT(w, "old_%u", w->n_old_ghosts++), size);
}

/* An error counts only if the property reads the value. So it is kept in a second ghost, which
 * then is an index out of range. */
static const char *old_value(struct expand_writer *w, const struct promela_expr *e) {
  const char *value = expand_value(w, e);
  const char *test = w->n_nodes < EXPAND_MAX_NODES ? is_defined(w, e) : "";
  const bool is_small = e->variable != NULL && e->type.bits <= 8;
  const char *type = is_small ? "byte" : "int";
  if (e->type.base == PROMELA_CHAN)
    expand_refuse(w, e->span, "the old value of a channel", "use len() or a poll");
  const uint64_t hash = XXH3_64bits(value, strlen(value));
  for (struct hash_probe p = hash_table_probe(&w->olds.index, hash); hash_table_next(&p);)
    if (strcmp(w->olds.at[p.number].value, value) == 0)
      return w->olds.at[p.number].ghost;
  struct expand_old old = {value, new_ghost(w, type, *test == '\0' ? "" : "[1]"), NULL, NULL};
  if (*test == '\0') {
    old.renewal = EXPAND_TEXT(w, "%s = (%s)", old.ghost, value);
    old.is_current = EXPAND_TEXT(w, "%s == (%s)", old.ghost, value);
  } else {
    const char *fails = new_ghost(w, "bool", "");
    old.renewal = EXPAND_TEXT(w, "%s = !(%s); %s[0] = (%s -> 0 : (%s))", fails, test, old.ghost,
                              fails, value);
    old.is_current = EXPAND_TEXT(w, "%s == !(%s) && (%s || %s[0] == (%s))", fails, test, fails,
                                 old.ghost, value);
    old.ghost = EXPAND_TEXT(w, "%s[%s]", old.ghost, fails);
  }
  hash_table_add(w->arena, &w->olds.index, hash, w->olds.n);
  *ARENA_PUSH(w->arena, &w->olds) = old;
  return old.ghost;
}

static struct promela_expr *copy_of(struct expand_writer *w, struct promela_expr e) {
  struct promela_expr *copy = ARENA_ARRAY(w->arena, 1, struct promela_expr);
  *copy = e;
  return copy;
}

static struct promela_expr *with_index(struct expand_writer *w, const struct promela_expr *e,
                                       uint32_t value) {
  struct promela_expr *element = copy_of(w, *e);
  struct promela_expr *index =
      copy_of(w, (struct promela_expr){.kind = PROMELA_CONST, .value = (int32_t)value});
  element->arguments = (struct promela_exprs){0};
  for (uint32_t i = 0; i < e->arguments.n; i++)
    *ARENA_PUSH(w->arena, &element->arguments) = e->arguments.at[i];
  *(e->a == NULL ? &element->a : ARENA_PUSH(w->arena, &element->arguments)) = index;
  return element;
}

/* Appends a comparison for each scalar of `e`, which may be an array or a struct. `remote`,
 * unless NULL, is the reference around it. */
static void add_unchanged(struct expand_writer *w, struct conjunction *tests,
                          struct promela_expr *e, const struct promela_expr *remote) {
  const uint32_t n_indices = e->a == NULL ? 0 : 1 + e->arguments.n;
  if (remote != NULL && e->type.base == PROMELA_STRUCT) {
    expand_refuse(w, remote->span, "unchanged() of a local struct", "make the variable global");
    return;
  }
  if (e->is_part && n_indices < e->variable->n_dimensions) {
    for (uint32_t i = 0; i < e->variable->extent[n_indices]; i++)
      add_unchanged(w, tests, with_index(w, e, i), remote);
    return;
  }
  for (uint32_t i = 0; e->type.base == PROMELA_STRUCT && i < e->type.structure->fields.n; i++) {
    struct promela_variable *v = e->type.structure->fields.at[i];
    const struct promela_expr field = {.kind = PROMELA_FIELD,
                                       .span = e->span,
                                       .type = v->type,
                                       .is_part = true,
                                       .variable = v,
                                       .b = e};
    add_unchanged(w, tests, copy_of(w, field), remote);
  }
  if (e->type.base == PROMELA_STRUCT)
    return;
  if (remote != NULL) {
    struct promela_expr *local = e;
    e = copy_of(w, *remote);
    e->b = local;
  }
  add_test(w, tests, EXPAND_TEXT(w, "(%s) == %s", expand_value(w, e), old_value(w, e)));
}

static const char *step_word(struct expand_writer *w, const struct promela_expr *e) {
  if (e->kind == PROMELA_OLD)
    return old_value(w, e->a);
  struct conjunction tests = {0};
  for (uint32_t i = 0; i < e->arguments.n; i++) {
    struct promela_expr *operand = e->arguments.at[i];
    const bool is_remote = operand->kind == PROMELA_REMOTE_VAR;
    struct promela_expr *part = copy_of(w, is_remote ? *operand->b : *operand);
    part->is_part = operand->is_part && part->variable != NULL;
    add_unchanged(w, &tests, part, is_remote ? operand : NULL);
  }
  return EXPAND_TEXT(w, "(%s)", conjunction_text(w, &tests));
}

/* ---- the claim ---- */

/* The formula is a conjunction of parts `[] (p)`. */
static const char *condition_of(struct expand_writer *w, const struct promela_expr *e) {
  if (e->kind == PROMELA_ALWAYS)
    return expand_conjunct(w, e->a);
  const char *first = condition_of(w, e->a);
  return all(w, first, condition_of(w, e->b));
}

/* Spin allows no remote reference in a d_step. `rests` is NULL in the initial state. */
static void write_check(struct expand_writer *w, const char *holds, const char *rests) {
  expand_begin(w, "atomic");
  if (rests != NULL)
    expand_line(w, "!%s -> assert(%s);", rests, holds);
  for (uint32_t i = 0; i < w->olds.n; i++)
    expand_line(w, "%s;", w->olds.at[i].renewal);
  expand_line(w, "assert(%s)", holds);
  expand_end(w);
}

/* Where no process can move, Spin would repeat an atomic step without storing a state. So the
 * claim takes a plain one if the property holds and the ghosts are current. */
void expand_step_property(struct expand_writer *w, const struct promela_formula *formula) {
  const char *holds = expand_fresh(w, EXPAND_TEXT(w, "%s_holds", formula->name));
  const char *rests = expand_fresh(w, EXPAND_TEXT(w, "%s_rests", formula->name));
  struct conjunction tests = {0};
  w->olds = (typeof(w->olds)){0};
  w->step_word = step_word;
  expand_put(w, "\n");
  expand_line(w, "#define %s (%s)", holds, condition_of(w, formula->formula));
  for (uint32_t i = 0; i < w->olds.n; i++)
    add_test(w, &tests, w->olds.at[i].is_current);
  expand_line(w, "#define %s (%s)", rests, all(w, holds, conjunction_text(w, &tests)));
  expand_line(w, "never %s { /* of steps: %s */", formula->name, EXPAND_UNREDUCED);
  w->depth += 2;
  if (w->ready != NULL)
    expand_line(w, "!%s;", w->ready);
  write_check(w, holds, NULL);
  expand_put(w, ";");
  expand_line(w, "do");
  expand_line(w, ":: %s", rests);
  expand_line(w, ":: ");
  w->continues_line = true;
  w->depth += 3;
  write_check(w, holds, rests);
  w->depth -= 3;
  expand_line(w, "od");
  expand_end(w);
}
