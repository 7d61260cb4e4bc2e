/* channels.c - sends and receives. See writer.h.
 *
 * An unordered channel is kept sorted, so each multiset has one state. A receive first chooses
 * a position. A d_step then rotates the channel to the first matching message from there on,
 * receives it, and rotates the rest back. Every distinct message is the result of some choice.
 */
#include "lang/promela/expand/writer.h"
#include "lang/promela/parse/parser.h"

/* ---- arguments ---- */

struct types {
  const struct promela_type **at;
  uint32_t n, capacity;
};

static struct types field_types(struct expand_writer *w, const struct promela_channel *c) {
  struct types types = {0};
  for (uint32_t i = 0; i < c->fields.n; i++) {
    struct expand_scalars scalars = {0};
    if (c->fields.at[i].base == PROMELA_STRUCT)
      expand_struct_scalars(w, "", c->fields.at[i].structure, &scalars);
    else
      *ARENA_PUSH(w->arena, &types) = &c->fields.at[i];
    for (uint32_t k = 0; k < scalars.n; k++)
      *ARENA_PUSH(w->arena, &types) = &scalars.at[k].variable->type;
  }
  return types;
}

/* Spin finds the place of a message before it truncates the values. */
static const char *sorted_values(struct expand_writer *w, const struct promela_stmt *stmt,
                                 const struct promela_channel *c) {
  const struct types types = field_types(w, c);
  const char *text = "";
  for (uint32_t i = 0, field = 0; i < stmt->arguments.n && field < types.n; i++) {
    const struct promela_expr *e = stmt->arguments.at[i];
    struct expand_scalars scalars = {0};
    if (e->type.base != PROMELA_STRUCT) {
      text = expand_join(w, text, ", ", expand_truncated(w, e, types.at[field++]));
      continue;
    }
    expand_struct_scalars(w, "", e->type.structure, &scalars);
    for (uint32_t k = 0; k < scalars.n && field < types.n; k++)
      if (scalars.at[k].variable->type.bits > types.at[field++]->bits)
        expand_refuse(w, e->span, "this struct in a message of narrower fields",
                      "send its fields one by one");
    text = expand_join(w, text, ", ", expand_value(w, e));
  }
  return text;
}

static const char *operation(struct expand_writer *w, const struct promela_stmt *stmt,
                             const char *channel, const struct promela_channel *unordered) {
  if (stmt->kind == PROMELA_RECEIVE)
    return EXPAND_TEXT(w, stmt->peek ? "%s%s<%s>" : "%s%s%s", channel,
                       stmt->random || unordered != NULL ? "??" : "?",
                       expand_targets(w, &stmt->arguments));
  const char *values =
      unordered != NULL ? sorted_values(w, stmt, unordered) : expand_list(w, &stmt->arguments);
  return EXPAND_TEXT(w, "%s%s%s%s", channel, stmt->sorted || unordered != NULL ? "!!" : "!",
                     values[0] == '!' ? " " : "", values);
}

/* ---- a `where` that reads only _pid ---- */

/* The condition under which an operation on a buffer is executable, with its `where`. */
static const char *guard_of(struct expand_writer *w, const struct promela_stmt *stmt,
                            struct expand_channel kind) {
  const char *channel = expand_value(w, stmt->a);
  const char *test = stmt->kind == PROMELA_RECEIVE
                         ? EXPAND_TEXT(w, "%s%s[%s]", channel,
                                       stmt->random || kind.unordered != NULL ? "??" : "?",
                                       expand_targets(w, &stmt->arguments))
                     : kind.capacity > 0
                         ? EXPAND_TEXT(w, "len(%s) < %u", channel, kind.capacity)
                         : EXPAND_TEXT(w, "nfull(%s)", channel);
  return expand_join(w, stmt->where == NULL ? "" : expand_conjunct(w, stmt->where), " && ",
                     test);
}

static bool may_change(const struct promela_expr *e, const void *) {
  const struct promela_variable *v = e->variable;
  if (v != NULL)
    return v->is_assigned || (v->channel == NULL && !v->is_parameter && v->owner != NULL);
  return e->kind != PROMELA_CONST && e->kind != PROMELA_PID_VALUE &&
         promela_operator(e) == IR_CONST;
}

/* True if the expression has the same value for the whole life of a process. */
static bool is_fixed(const struct promela_expr *e) {
  return promela_find(e, may_change, NULL) == NULL;
}

static uint32_t count_fields(const struct promela_stmt *stmt) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < stmt->arguments.n; i++)
    n += promela_count_scalars(&stmt->arguments.at[i]->type);
  return n;
}

/* A rendezvous cannot be tested. So it gets a local channel variable, which in the excluded
 * instances holds a channel without a partner. Spin allows no channel in a conditional
 * expression, but a byte with its number. */
static const char *guarded_channel(struct expand_writer *w, const struct promela_stmt *stmt) {
  const char *fields = "";
  if (!is_fixed(stmt->a))
    expand_refuse(w, stmt->span, "a 'where' on a rendezvous whose channel depends on the state",
                  "index the channel only with constants and _pid");
  for (uint32_t i = count_fields(stmt); i > 0; i--)
    fields = expand_join(w, fields, ", ", "int");
  const char *unused =
      expand_helper(w, false, "chan", stmt->kind == PROMELA_SEND ? "no_receiver" : "no_sender",
                    EXPAND_TEXT(w, " = [0] of { %s }", fields));
  const char *where = w->index_guard = expand_value(w, stmt->where);
  const char *channel = expand_value(w, stmt->a);
  w->index_guard = NULL;
  const char *yes =
      expand_helper(w, true, "byte", "included", EXPAND_TEXT(w, " = %s", channel));
  const char *no = expand_helper(w, true, "byte", "excluded", EXPAND_TEXT(w, " = %s", unused));
  return expand_helper(w, true, "chan", "via",
                       EXPAND_TEXT(w, " = (%s -> %s : %s)", where, yes, no));
}

/* ---- a receive from an unordered channel ---- */

bool expand_has_choice(struct expand_writer *w, const struct promela_stmt *stmt) {
  if (stmt->kind != PROMELA_RECEIVE || w->proctype->kind >= PROMELA_TRACE)
    return false;
  const struct promela_channel *c = expand_channel_of(w, stmt->a, &stmt->arguments).unordered;
  for (uint32_t i = 0; c != NULL && c->capacity > 1 && i < stmt->arguments.n; i++)
    if (stmt->arguments.at[i]->kind != PROMELA_CONST &&
        stmt->arguments.at[i]->kind != PROMELA_EVAL)
      return true;
  return false;
}

static const char *position_variable(struct expand_writer *w) {
  return expand_helper(w, true, w->model->has_long_channel ? "int" : "byte", "bag_position",
                       "");
}

void expand_choice(struct expand_writer *w, const struct promela_stmt *stmt) {
  const struct expand_channel kind = expand_channel_of(w, stmt->a, &stmt->arguments);
  const char *position = position_variable(w);
  if (w->proctype->deterministic)
    expand_refuse(w, stmt->span, "a choice of messages in a D_proctype", "make it a proctype");
  expand_line(w, "%s ->", guard_of(w, stmt, kind));
  expand_line(w, "do :: %s + 1 < len(%s) -> %s++ :: break od;", position,
              expand_value(w, stmt->a), position);
  w->chosen = stmt;
  w->follows_loop = true;
}

static bool reads(const struct promela_expr *e, const struct promela_variable *v) {
  return promela_find(e, promela_is_use_of, v) != NULL;
}

/* The channel's expression is evaluated again after the receive, to rotate it back. */
static void check_rotation(struct expand_writer *w, const struct promela_stmt *stmt) {
  for (uint32_t i = 0; i < stmt->arguments.n; i++) {
    const struct promela_expr *e = stmt->arguments.at[i];
    if (e->variable != NULL && reads(stmt->a, e->variable))
      expand_refuse(w, e->span, "a receive that changes which unordered channel it means",
                    "receive into another variable, and copy that");
  }
}

static void rotate_while(struct expand_writer *w, const char *condition, const char *turn) {
  expand_line(w, "do");
  expand_line(w, ":: %s ->", condition);
  expand_line(w, "   %s", turn);
  expand_line(w, ":: else -> break");
  expand_line(w, "od;");
}

/* The added variables are 0 between steps, so they add no states. */
static void take_chosen(struct expand_writer *w, const struct promela_stmt *stmt,
                        const struct promela_channel *c) {
  const char *channel = expand_value(w, stmt->a), *position = position_variable(w);
  const char *turns = expand_helper(w, false, "hidden int", "bag_turns", "");
  const char *targets = expand_targets(w, &stmt->arguments), *fields = "";
  const char *resets = EXPAND_TEXT(w, "%s = 0; %s = 0", position, turns);
  check_rotation(w, stmt);
  for (uint32_t i = 0; i < c->n_scalars; i++) {
    const char *field = expand_helper(w, false, "hidden int", EXPAND_TEXT(w, "bag_%u", i), "");
    fields = expand_join(w, fields, ", ", field);
    resets = EXPAND_TEXT(w, "%s; %s = 0", resets, field);
  }
  const char *turn =
      EXPAND_TEXT(w, "%s?%s; %s!%s; %s++", channel, fields, channel, fields, turns);
  rotate_while(w, EXPAND_TEXT(w, "%s < %s || !(%s?[%s])", turns, position, channel, targets),
               turn);
  expand_line(w, "%s = %s %% len(%s);", turns, turns, channel);
  expand_line(w, stmt->peek ? "%s?<%s>;" : "%s?%s;", channel, targets);
  rotate_while(w, EXPAND_TEXT(w, "%s < len(%s)", turns, channel), turn);
  expand_line(w, "%s", resets);
}

/* ---- all operations ---- */

/* If the model has a rendezvous channel, Spin writes invalid C for `c?<…>` at the start of a
 * d_step. A poll in front of it avoids that. */
static bool needs_poll(const struct expand_writer *w, const struct promela_stmt *stmt) {
  for (uint32_t i = 0; stmt->peek && w->in_d_step && i < w->channels.n; i++)
    if (w->channels.at[i]->capacity == 0)
      return true;
  return false;
}

void expand_message(struct expand_writer *w, const struct promela_stmt *stmt) {
  const struct expand_channel kind = expand_channel_of(w, stmt->a, &stmt->arguments);
  const bool is_guarded = stmt->where != NULL || needs_poll(w, stmt);
  const bool meets = kind.may_meet && !stmt->peek;
  w->has_sent = true;
  if (kind.unordered != NULL && w->proctype->kind >= PROMELA_TRACE) {
    expand_refuse(w, stmt->span, "a trace of an unordered channel", "use assertions instead");
  } else if (kind.unordered != NULL && count_fields(stmt) != kind.unordered->n_scalars) {
    expand_refuse(w, stmt->span, "this message of an unordered channel", "give it all fields");
  } else if (kind.unordered != NULL && stmt == w->chosen) {
    take_chosen(w, stmt, kind.unordered);
  } else if (expand_has_choice(w, stmt)) {
    expand_refuse(w, stmt->span, "this receive within a d_step", "make it the first statement");
  } else if (is_guarded && !meets) {
    expand_line(w, w->in_d_step ? "%s -> %s" : "atomic { %s -> %s }", guard_of(w, stmt, kind),
                operation(w, stmt, expand_value(w, stmt->a), kind.unordered));
  } else {
    const char *channel = is_guarded ? guarded_channel(w, stmt) : expand_value(w, stmt->a);
    expand_line(w, "%s", operation(w, stmt, channel, kind.unordered));
  }
}
