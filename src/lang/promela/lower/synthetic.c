/* synthetic.c - statements that the source text does not contain. See synthetic.h. */
#include "lang/promela/lower/synthetic.h"

/* A statement with the source position and text of `like`, which may be NULL. */
static struct promela_stmt *new_stmt(struct arena *arena, enum promela_stmt_kind kind,
                                     const struct promela_stmt *like) {
  struct promela_stmt *s = ARENA_NEW(arena, struct promela_stmt);
  s->kind = kind;
  if (like != NULL) {
    s->span = like->span;
    s->call = like->call;
    s->first_token = like->first_token;
    s->whole = like->whole;
    s->display.shown = like->display.shown;
    s->code = like->code;
    s->values = like->values;
  }
  return s;
}

static struct promela_expr *new_expr(struct arena *arena, enum promela_expr_kind kind,
                                     struct span span) {
  struct promela_expr *e = ARENA_NEW(arena, struct promela_expr);
  e->kind = kind;
  e->span = span;
  e->type = (struct promela_type){.base = PROMELA_INT, .bits = 32, .is_signed = true};
  e->height = 1;
  return e;
}

static struct promela_expr *constant(struct arena *arena, struct span span, int32_t value) {
  struct promela_expr *e = new_expr(arena, PROMELA_CONST, span);
  e->value = value;
  return e;
}

static struct promela_expr *compare(struct arena *arena, enum promela_expr_kind kind,
                                    struct promela_expr *a, struct promela_expr *b) {
  struct promela_expr *e = new_expr(arena, kind, a->span);
  e->a = a;
  e->b = b;
  e->height = 1 + MAX_OF(a->height, b->height);
  return e;
}

struct promela_stmt *synthetic_skip(struct arena *arena, const struct promela_stmt *like) {
  struct promela_stmt *s = new_stmt(arena, PROMELA_EXPR, like);
  s->a = constant(arena, s->span, 1);
  return s;
}

struct promela_stmt *synthetic_break(struct arena *arena, const struct promela_stmt *loop) {
  struct promela_stmt *s = new_stmt(arena, PROMELA_BREAK, loop);
  /* Casts away const: the pointer is only compared. */
  union {
    const struct promela_stmt *given;
    struct promela_stmt *kept;
  } same = {.given = loop};
  s->loop = same.kept;
  s->is_counting = true;
  s->selected = loop->kind == PROMELA_SELECT ? loop->target : NULL;
  return s;
}

static struct promela_stmt *assignment(struct arena *arena, const struct promela_stmt *like,
                                       struct promela_expr *target, struct promela_expr *a) {
  struct promela_stmt *s = new_stmt(arena, PROMELA_ASSIGN, like);
  s->target = target;
  s->a = a;
  return s;
}

static struct promela_text text_of(struct arena *arena, const struct promela_stmt *stmt) {
  const char *source = source_squeeze(arena, promela_key_span(stmt), PROMELA_PART_WIDTH);
  const struct promela_text own = stmt->display;
  return (struct promela_text){own.shown != NULL ? own.shown : source,
                               own.key != NULL ? own.key : source};
}

static const struct promela_text nothing = {"", ""};

static struct promela_text joined(struct arena *arena, struct promela_text a,
                                  const char *between, struct promela_text b) {
  return (struct promela_text){arena_printf(arena, "%s%s%s", a.shown, between, b.shown),
                               arena_printf(arena, "%s%s%s", a.key, between, b.key)};
}

static struct promela_text numeral(struct arena *arena, int32_t value) {
  const char *text = arena_printf(arena, "%d", (int)value);
  return (struct promela_text){text, text};
}

struct promela_stmt *synthetic_choice(struct arena *arena, const struct promela_stmt *select,
                                      int32_t value) {
  struct promela_stmt *s =
      assignment(arena, select, select->target, constant(arena, select->span, value));
  s->display = joined(arena, text_of(arena, select), ": ",
                      joined(arena, select->head->target, " = ", numeral(arena, value)));
  return s;
}

struct promela_stmt *synthetic_declaration(struct arena *arena, const struct promela_stmt *like,
                                           struct promela_variable *v) {
  struct promela_stmt *s = new_stmt(arena, PROMELA_DECLARE, like);
  s->span = s->whole = v->span;
  s->display.shown = text_of(arena, like).shown;
  if (like->variables.n > 1)
    s->display.shown = arena_printf(arena, "%s: %s", s->display.shown, v->name);
  *ARENA_PUSH(arena, &s->variables) = v;
  return s;
}

/* ---- loops ---- */

/* Adds the hidden local that counts the messages in a loop over a channel. */
static struct promela_expr *counter(struct arena *arena, struct promela_proctype *p,
                                    const struct promela_stmt *stmt) {
  const struct promela_variable *q = stmt->a->variable;
  bool is_long = q->channel != NULL && q->channel->capacity > 255;
  struct promela_variable *v = ARENA_NEW(arena, struct promela_variable);
  v->name = "for";
  v->span = stmt->span;
  v->call = stmt->call;
  v->type = (struct promela_type){.base = is_long ? PROMELA_SHORT : PROMELA_BYTE,
                                  .bits = is_long ? 16 : 8,
                                  .is_signed = is_long};
  v->length = 1;
  v->owner = p;
  v->index = p->variables.n;
  *ARENA_PUSH(arena, &p->variables) = v;
  struct promela_expr *e = new_expr(arena, PROMELA_VARIABLE, stmt->span);
  e->type = v->type;
  e->variable = v;
  return e;
}

/* The send or receive of the loop variable on the loop's channel. */
static struct promela_stmt *message(struct arena *arena, enum promela_stmt_kind kind,
                                    const struct promela_stmt *stmt) {
  struct promela_stmt *s = new_stmt(arena, kind, stmt);
  s->a = stmt->a;
  s->loop = (struct promela_stmt *)(uintptr_t)stmt;
  *ARENA_PUSH(arena, &s->arguments) = stmt->target;
  return s;
}

/* Display texts for a loop over a channel. They avoid the counter, which is not in the
 * source. */
static void show_messages(struct arena *arena, const struct promela_stmt *stmt,
                          struct synthetic_for *parts) {
  const struct promela_text head = text_of(arena, stmt);
  parts->start->display = joined(arena, head, ": begins", nothing);
  parts->condition->display = joined(arena, head, ": another message", nothing);
  parts->receive->display = joined(arena, stmt->head->a, "?", stmt->head->target);
  parts->resend->display = joined(arena, stmt->head->a, "!", stmt->head->target);
  parts->increment->display = joined(arena, head, ": the message is done", nothing);
  parts->otherwise->display = joined(arena, head, ": no other message", nothing);
}

/* Display texts for the other loops: the statements of the equivalent do loop. */
static void show_parts(struct arena *arena, const struct promela_stmt *stmt,
                       struct synthetic_for *parts) {
  const bool is_select = stmt->kind == PROMELA_SELECT, is_in = stmt->kind == PROMELA_FOR_IN;
  const struct promela_text target = stmt->head->target;
  const struct promela_text last =
      is_in ? numeral(arena, (int32_t)stmt->a->variable->length - 1) : stmt->head->b;
  parts->start->display =
      joined(arena, target, " = ", is_in ? numeral(arena, 0) : stmt->head->a);
  parts->condition->display = joined(arena, target, is_select ? " < " : " <= ", last);
  parts->increment->display = joined(arena, target, "++", nothing);
  if (parts->otherwise != NULL)
    parts->otherwise->display = joined(arena, target, " > ", last);
}

/* The statements of `target = a; do :: target <= b -> body; target++ :: else -> break od`. A
 * select tests with < and may break at any time. A loop over an array runs over its indices;
 * one over a channel counts to len(), and receives and resends one message each time. */
struct synthetic_for synthetic_for(struct arena *arena, struct promela_proctype *p,
                                   const struct promela_stmt *stmt) {
  struct synthetic_for parts = {0};
  struct promela_expr *target = stmt->target, *a = stmt->a, *b = stmt->b;
  const bool is_select = stmt->kind == PROMELA_SELECT;
  enum promela_expr_kind test = is_select ? PROMELA_LT : PROMELA_LE;
  if (stmt->kind == PROMELA_FOR_IN && stmt->a->type.base == PROMELA_CHAN &&
      (!stmt->a->variable->is_array || stmt->a->a != NULL)) {
    target = counter(arena, p, stmt);
    test = PROMELA_LT;
    b = new_expr(arena, PROMELA_LEN, stmt->a->span);
    b->a = stmt->a;
    parts.receive = message(arena, PROMELA_RECEIVE, stmt);
    parts.resend = message(arena, PROMELA_SEND, stmt);
    a = constant(arena, stmt->span, 0);
  } else if (stmt->kind == PROMELA_FOR_IN) {
    a = constant(arena, stmt->span, 0);
    b = constant(arena, stmt->span, (int32_t)stmt->a->variable->length - 1);
  }
  parts.start = assignment(arena, stmt, target, a);
  parts.condition = new_stmt(arena, PROMELA_EXPR, stmt);
  parts.condition->a = compare(arena, test, target, b);
  parts.increment = new_stmt(arena, PROMELA_INCREMENT, stmt);
  parts.increment->target = target;
  parts.start->is_counting = parts.condition->is_counting = parts.increment->is_counting = true;
  if (is_select)
    parts.start->selected = parts.condition->selected = parts.increment->selected = target;
  else
    parts.otherwise = new_stmt(arena, PROMELA_ELSE, stmt);
  if (parts.receive != NULL)
    show_messages(arena, stmt, &parts);
  else
    show_parts(arena, stmt, &parts);
  return parts;
}
