/* c_order.c - finds models whose initial state may differ from Spin's.
 *
 * Spin computes the initial values of Global and Hidden c_state after the initial processes
 * have started, and Cairn before. That matters only if one of the two sides may write what the
 * other names. Such a model gets an unchecked property, so it is never verified.
 *
 * The C text is not parsed. A value names the words in it and, recursively, those in their
 * definitions. A text that assigns or calls anything may write all data that it names.
 */
#include "lang/promela/lower/embedded.h"

#include <ctype.h>
#include <string.h>

/* Words that stand for no data. The result of a call of one depends on no earlier call. */
static const char neutral[] =
    "char const double float int long short signed static unsigned void "
    "volatile for if return sizeof switch while calloc malloc memcpy memset strcpy strlen";

struct order {
  struct promela_lower *l;
  enum embedded_side side; /* the side whose values are being read */
  bool has_any[2];         /* by side: it names or writes some data */
  bool has_all[2];         /* by side: it runs code that cannot be read */
  bool conflicts;
  struct {
    const char **at;
    uint32_t n, capacity;
  } pending; /* definitions that have yet to be read */
};

/* ---- definitions ---- */

static const char *line_end(const char *at) {
  while (*at != '\0' && (*at != '\n' || at[-1] == '\\'))
    at++;
  return at;
}

/* The end of a declarator with its initialiser, or of a function's body. */
static const char *definition_end(const char *at) {
  for (int depth = 0; *(at = embedded_skip(at)) != '\0'; at++) {
    if (strchr("({[", *at) != NULL)
      depth++;
    if (strchr(")}]", *at) != NULL)
      depth--;
    if (depth <= 0 && strchr(";,}", *at) != NULL)
      break;
  }
  return at;
}

/* Appends the text between the word and `end` to the word's definition, and moves past it. */
static void define(struct promela_lower *l, struct embedded_word *w, const char *end) {
  struct embedded_name *name = embedded_name_of(l, w);
  const char *from = w->at + w->length, *old = name->start.definition;
  from = w->next < end && *w->next == '=' ? w->next + 1 : from;
  name->start.definition =
      arena_printf(l->arena, "%s %.*s", old != NULL ? old : "", (int)(end - from), from);
  *w = (struct embedded_word){.at = end};
}

static void read_definitions(struct promela_lower *l, const char *text) {
  for (struct embedded_word w = {.at = text}; embedded_next_word(&w);) {
    const char *sign = embedded_skip(w.next);
    if (w.before == '#') {
      const char *end = line_end(w.at);
      if (embedded_is_word(&w, "define") && embedded_next_word(&w) && w.at < end)
        define(l, &w, end);
      w = (struct embedded_word){.at = end};
    } else if (embedded_is_word(&w, "typedef")) {
      const char *end = w.at;
      while (*(end = definition_end(end)) != '\0' && *end != ';')
        end++;
      while (embedded_next_word(&w) && w.at < end)
        if (w.next == end)
          embedded_name_of(l, &w)->start.is_type = true;
      w = (struct embedded_word){.at = end};
    } else if (*sign != '\0' && strchr("([=", *sign) != NULL) {
      define(l, &w, definition_end(sign));
    }
  }
}

/* ---- uses ---- */

static bool is_call(const struct embedded_word *w) {
  return *w->next == '(' &&
         !embedded_is_among(w, "calloc for if malloc return sizeof switch while");
}

static bool may_write(const char *text) {
  for (struct embedded_word w = {.at = text}; embedded_next_word(&w);)
    if (is_call(&w))
      return true;
  for (const char *at = text; *(at = embedded_skip(at)) != '\0'; at++) {
    const bool is_double = at[1] == *at;
    if ((*at == '=' && !is_double) || (strchr("+-", *at) != NULL && is_double))
      return true;
    if (strchr("<>!=", *at) != NULL && (is_double || at[1] == '='))
      at++;
  }
  return false;
}

static enum embedded_side other_side(const struct order *o) {
  return o->side == EMBEDDED_GLOBALS ? EMBEDDED_LOCALS : EMBEDDED_GLOBALS;
}

static void use(struct order *o, struct embedded_name *name, bool writes) {
  o->has_any[o->side] = name->start.is_named[o->side] = true;
  name->start.is_written[o->side] |= writes;
  o->conflicts |= o->has_all[other_side(o)] || name->start.is_written[other_side(o)] ||
                  (writes && name->start.is_named[other_side(o)]);
}

static void use_all(struct order *o) {
  o->has_any[o->side] = o->has_all[o->side] = true;
  o->conflicts |= o->has_any[other_side(o)];
}

/* A function counts as data if it may keep some. The generators of random numbers share it. */
static void use_function(struct order *o, struct embedded_name *name) {
  const char *body = name->start.definition;
  if (body != NULL && (name->is_replaced || strchr(body, '{') != NULL)) {
    if (strstr(body, "static") != NULL)
      use(o, name, true);
  } else if (name->is_declared || name->is_replaced || o->l->has_unread_c ||
             o->l->ir.embedded->needs_cc) {
    use_all(o);
  } else {
    use(o, strstr(name->text, "rand") != NULL ? embedded_name(o->l, "rand") : name, true);
  }
}

static void read_word(struct order *o, const struct embedded_word *w, bool writes) {
  struct embedded_name *name = embedded_name_of(o->l, w);
  if (name->start.definition != NULL && !name->start.is_read[o->side])
    *ARENA_PUSH(o->l->arena, &o->pending) = name->start.definition;
  name->start.is_read[o->side] = true;
  if (embedded_is_word(w, "now") && *w->next != '.')
    use_all(o);
  else if (is_call(w) || (name->is_replaced && name->is_own))
    use_function(o, name);
  else if (name->global != NULL || name->views.n > 0 || name->start.is_c_state ||
           name->is_extern || (name->is_own && !name->start.is_type))
    use(o, name, writes);
}

static void read_value(struct order *o, const char *value) {
  *ARENA_PUSH(o->l->arena, &o->pending) = value;
  while (o->pending.n > 0) {
    const char *text = o->pending.at[--o->pending.n];
    const bool writes = may_write(text);
    for (struct embedded_word w = {.at = text}; embedded_next_word(&w);)
      if (embedded_is_among(&w, "enum struct union"))
        embedded_next_word(&w);
      else if (!isdigit((unsigned char)*w.at) && !embedded_is_among(&w, neutral))
        read_word(o, &w, writes);
  }
}

/* ---- the two sides ---- */

/* `assignment` is "NAME = VALUE". Zero changes nothing, unless the other side has written. */
static void read_global(struct order *o, const char *assignment) {
  const char *value = strchr(assignment, '=') + 1;
  struct embedded_word w = {.at = assignment};
  embedded_next_word(&w);
  struct embedded_name *name = embedded_name_of(o->l, &w);
  const char *rest = value + strspn(value, " 0;");
  const bool is_zero = *rest == '\0' || embedded_skip_signs(&rest, "NULL;");
  name->start.is_c_state = true;
  use(o, name, !is_zero || name->global != NULL || name->start.definition != NULL);
  read_value(o, value);
}

static void read_globals(struct order *o) {
  struct promela_lower *l = o->l;
  const struct ir_embedded *c = l->ir.embedded;
  for (uint32_t i = 0; i < l->model->c_globals.n; i++) {
    const struct promela_c_global *part = &l->model->c_globals.at[i];
    if (embedded_is_hidden_state(part))
      embedded_name(l, embedded_declared_name(l->arena, part->text[0]))->start.is_c_state =
          true;
    else if (part->kind == PROMELA_C_DECL || part->kind == PROMELA_C_GLOBAL_CODE)
      read_definitions(l, part->text[0]);
  }
  for (uint32_t i = 0; i < l->model->c_globals.n; i++) {
    const struct promela_c_global *part = &l->model->c_globals.at[i];
    if (embedded_is_hidden_state(part) && part->text[2] != NULL)
      read_global(o,
                  arena_printf(l->arena, "%s = %s;",
                               embedded_declared_name(l->arena, part->text[0]), part->text[2]));
  }
  for (uint32_t k = 0; k < c->c_states.n; k++)
    if (c->c_states.at[k].variable->owner == NULL && c->c_states.at[k].initial != NULL)
      read_global(o, c->c_states.at[k].initial + strlen("now."));
}

/* A callback for ir_any_subexpr(), which never ends the walk. */
static bool read_expr(const struct ir_expr *e, const void *order) {
  struct order *o = (struct order *)(uintptr_t)order;
  if (e->kind == IR_C_EXPR)
    read_value(o, e->fragment->text);
  if ((e->kind == IR_VARIABLE || e->kind == IR_ELEMENT) && e->variable->owner == NULL) {
    struct embedded_word root = {.at = e->variable->name};
    if (embedded_next_word(&root))
      use(o, embedded_name_of(o->l, &root), false);
  }
  return false;
}

/* The first start effect of the process that conflicts with the globals' values, or NULL. */
static const struct ir_effect *find_conflict(struct order *o, const struct ir_process *p) {
  for (uint32_t i = 0; i < p->n_starts; i++) {
    const struct ir_effect *e = &p->start[i];
    if (e->kind == IR_C_CODE && e->fragment->is_start)
      read_value(o, strchr(e->fragment->text, '=') + 1);
    else if (e->value != NULL)
      ir_any_subexpr(e->value, read_expr, o);
    if (o->conflicts)
      return e;
  }
  return NULL;
}

void lower_check_c_order(struct promela_lower *l) {
  struct order o = {.l = l, .side = EMBEDDED_GLOBALS};
  if (l->ir.embedded == NULL)
    return;
  read_globals(&o);
  o.side = EMBEDDED_LOCALS;
  for (uint32_t i = 0; i < l->ir.n_active && o.has_any[EMBEDDED_GLOBALS]; i++) {
    const struct ir_effect *e =
        l->ir.active[i]->n_starts > 0 ? find_conflict(&o, l->ir.active[i]) : NULL;
    if (e == NULL)
      continue;
    const struct ts_position at = ir_position(e->span);
    l->ir.unchecked[l->ir.n_unchecked++] = (struct ts_unchecked){
        .kind = TS_UNCHECKED_START,
        .text = arena_printf(
            l->arena,
            "Spin's initial state, where the initial value at %s:%u is computed before "
            "those of global c_state (assign it in a statement instead)",
            at.file, at.line)};
    return;
  }
}
