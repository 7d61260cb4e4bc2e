/* binder.c - parses a binder, and reads the text that follows it once for each of its values.
 *
 *   binder  ( range {, range} [where condition] )
 *   range   NAME : expr .. expr | NAME in PROCTYPE | channel ? pattern
 *   pattern field {, field} | field ( pattern )
 *   field   NAME | _ | constant | eval ( expr )
 *
 * A *dry* pass comes first, in which the names have no values. It finds the end of the body,
 * and reports the errors of a body that no value reaches. The stream is then rewound for each
 * value. Binders within a dry pass get only their own, so reading stays linear in the result.
 */
#include "lang/promela/parse/parser.h"

/* ---- recognising a binder ---- */

bool promela_allow_form(struct promela_parser *p, const char *what) {
  if (!p->model->is_plain)
    return true;
  if (promela_error(p, p->token.position, "Spin has no %s", what))
    promela_hint(p, "cairn expand writes this model in plain Promela");
  return promela_stop(p);
}

/* Consumes tokens up to a `..` outside further brackets. False if there is none. */
static bool finds_dots(struct promela_parser *p) {
  for (uint32_t depth = 0; !promela_at(p, PROMELA_T_END); promela_advance(p)) {
    if (promela_at(p, PROMELA_T_DOTS) && depth == 0)
      return true;
    if (promela_at(p, PROMELA_T_LPAREN))
      depth++;
    if (promela_at(p, PROMELA_T_RPAREN) && depth-- == 0)
      return false;
  }
  return false;
}

/* Consumes tokens up to the `?` of `NAME[…].NAME ? …`. False if they are anything else, such as
 * a poll. */
static bool finds_question(struct promela_parser *p) {
  for (uint32_t depth = 0; !promela_at(p, PROMELA_T_END); promela_advance(p)) {
    if (promela_at(p, PROMELA_T_LBRACKET))
      depth++;
    else if (depth > 0)
      depth -= promela_at(p, PROMELA_T_RBRACKET);
    else if (!promela_at(p, PROMELA_T_NAME) && !promela_at(p, PROMELA_T_DOT))
      break;
  }
  return (promela_take(p, PROMELA_T_RECEIVE) || promela_take(p, PROMELA_T_RANDOM_RECEIVE)) &&
         !promela_at(p, PROMELA_T_LBRACKET);
}

/* A faulty range is a type, or `NAME :` without dots. */
enum range_kind { NO_RANGE, FAULTY_RANGE, OF_NUMBERS, OF_MESSAGES };

/* What begins this many tokens ahead. */
static enum range_kind range_ahead(struct promela_parser *p, uint32_t n_tokens) {
  const struct promela_mark start = promela_look_ahead(p);
  enum range_kind kind = NO_RANGE;
  while (n_tokens-- > 0)
    promela_advance(p);
  if (!promela_take(p, PROMELA_T_NAME))
    kind = promela_at_type(p) ? FAULTY_RANGE : NO_RANGE;
  else if (promela_at_word(p, "in") || promela_at(p, PROMELA_T_COLON))
    kind = !promela_take(p, PROMELA_T_COLON) || finds_dots(p) ? OF_NUMBERS : FAULTY_RANGE;
  else if (finds_question(p))
    kind = OF_MESSAGES;
  promela_go_back(p, &start);
  return kind;
}

/* What looks like a faulty range may be an argument such as P:x, so it makes a binder only if
 * the word has no other meaning. */
bool promela_at_binder(struct promela_parser *p, const char *word) {
  if (!promela_at_word(p, word) || promela_peek(p)->kind != PROMELA_T_LPAREN)
    return false;
  const struct promela_name *name = promela_intern_text(p, word);
  if (name->inline_def != NULL)
    return false;
  const enum range_kind kind = range_ahead(p, 2);
  return kind == FAULTY_RANGE ? name->binding == NULL && promela_other_meaning(name) == NULL
                              : kind != NO_RANGE;
}

/* ---- ranges ---- */

struct range {
  int64_t first, last;
  bool is_fixed; /* it has written ends, which are the same wherever this text is read */
};

/* The set that the tokens after `mtype` name, or NULL. */
static const struct promela_mtype *find_mtype(struct promela_parser *p) {
  const bool has_name = promela_take(p, PROMELA_T_COLON);
  for (uint32_t i = 0; i < p->model->mtypes.n; i++) {
    const struct promela_mtype *set = p->model->mtypes.at[i];
    if (set->name == NULL ? !has_name : has_name && promela_at_word(p, set->name))
      return set;
  }
  return NULL;
}

bool promela_refuse_type_as_range(struct promela_parser *p) {
  if (!promela_at_type(p))
    return false;
  const bool is_mtype = promela_at(p, PROMELA_T_TYPE_MTYPE);
  const bool is_bit = promela_at(p, PROMELA_T_TYPE_BIT) || promela_at(p, PROMELA_T_TYPE_BOOL);
  if (!promela_error(p, p->token.position, "a type is not a range"))
    return true;
  promela_advance(p);
  const char *end[2] = {is_bit ? "0" : "first", is_bit ? "1" : "last"};
  const struct promela_mtype *set = is_mtype ? find_mtype(p) : NULL;
  const uint32_t n = set == NULL ? 0 : set->symbols.n;
  for (uint32_t i = 0; i < n; i++) {
    const struct promela_symbol *s = set->symbols.at[i];
    end[0] = s->value == 1 ? s->name : end[0];
    end[1] = s->value == (int32_t)n ? s->name : end[1];
  }
  promela_hint(p, "write its ends, as in ': %s .. %s'", end[0], end[1]);
  return true;
}

#define LARGEST_RANGE "name the largest range, and restrict it: (i : 0 .. N-1 where i < n)"

/* One expression that is the whole range is taken for a count. `1, 5` and `1 - 5` are not: they
 * are more likely two ends with the wrong sign between them. */
bool promela_expect_dots(struct promela_parser *p, const struct promela_expr *first,
                         bool needs_constant) {
  int32_t value;
  const bool ends = promela_at(p, PROMELA_T_RPAREN) || promela_at_word(p, "where") ||
                    (promela_at(p, PROMELA_T_COMMA) && range_ahead(p, 1) != NO_RANGE);
  if (!ends || first->kind == PROMELA_SUB)
    return promela_expect(p, PROMELA_T_DOTS, "between the ends of the range");
  const char *text = source_squeeze(p->arena, first->span, 40);
  const bool is_bare = ir_arity(promela_operator(first)) == 2 && !first->parenthesised;
  if (!promela_error(p, promela_position_of(first), "a range needs two ends, not a count"))
    return false;
  if (needs_constant && !promela_fold(first, &value))
    promela_hint(p, LARGEST_RANGE);
  else if (first->kind == PROMELA_CONST && *text >= '0' && *text <= '9')
    promela_hint(p, "write ': 0 .. %lld'", (long long)first->value - 1);
  else
    promela_hint(p, is_bare ? "write ': 0 .. (%s) - 1'" : "write ': 0 .. %s - 1'", text);
  return false;
}

/* Returns the expression, or NULL after an error. */
static const struct promela_expr *parse_bound(struct promela_parser *p, int64_t *bound) {
  const struct promela_expr *e = promela_parse_expr(p);
  int32_t value = 0;
  if (e == NULL)
    return NULL;
  if (!promela_is_dry(p) && !promela_evaluate_noting(e, &value, &p->model->misfit)) {
    if (promela_error(p, promela_position_of(e), "the end of a range must be a constant"))
      promela_hint(p, LARGEST_RANGE);
    return NULL;
  }
  *bound = value;
  return e;
}

/* Adds the processes that the unit at `t` starts with to *n. Returns the name of its proctype,
 * or NULL. */
static const struct promela_token *count_active(struct promela_parser *p,
                                                const struct promela_token *t, int32_t *n) {
  const struct promela_token *end = p->text.at + p->text.n - 1;
  int32_t own = 1;
  if (promela_token_is(t, "init") &&
      (t[1].kind == PROMELA_T_LBRACE || promela_token_is(t + 1, "priority")))
    ++*n;
  if (!promela_token_is(t, "active"))
    return NULL;
  const struct promela_token *word = t + 1;
  while (word < end && word->kind != PROMELA_T_SEMICOLON &&
         !promela_token_is(word, "proctype") && !promela_token_is(word, "D_proctype"))
    word++;
  if (word == end || word->kind == PROMELA_T_SEMICOLON)
    return NULL;
  if (t[1].kind == PROMELA_T_LBRACKET) {
    const struct promela_mark back = promela_look_ahead(p);
    bool is_name;
    promela_read_tokens(p, t + 2, word);
    promela_parse_const(p, "the number of processes", &own, &is_name);
    promela_go_back(p, &back);
  }
  *n += MIN_OF(MAX_OF(own, 0), 255);
  return word + 1;
}

/* The pids of a proctype that is declared further down, from the heads of the units. */
static bool find_later_pids(struct promela_parser *p, struct promela_name *name) {
  int32_t n = 0;
  for (uint32_t i = 0; i + 1 < p->text.n && !p->panic && !name->has_pids; i++) {
    name->first_pid = n;
    const struct promela_token *declared = count_active(p, &p->text.at[i], &n);
    name->n_pids = n - name->first_pid;
    name->has_pids = declared != NULL && promela_token_is(declared, name->text);
  }
  return name->has_pids;
}

#define OTHER_VALUES                                                                           \
  "'in' gives the pids of a proctype; other values are written (i : first .. last)"

/* in PROCTYPE. Whether some `run` starts it is known only at the end, so resolve.c reports
 * that, and an empty range. */
static bool parse_pids(struct promela_parser *p, struct range *range) {
  promela_advance(p);
  if (promela_refuse_type_as_range(p))
    return false;
  if (!promela_at(p, PROMELA_T_NAME)) {
    if (promela_error(p, p->token.position, "expected the name of a proctype after 'in'"))
      promela_hint(p, OTHER_VALUES);
    return false;
  }
  struct promela_name *name = promela_intern(p, p->token.text, p->token.length);
  if (name->proctype != NULL && !name->has_pids) {
    name->first_pid = 0;
    for (uint32_t i = 0; i < name->proctype->index; i++)
      name->first_pid += (int32_t)p->model->proctypes.at[i]->n_active;
    name->n_pids = (int32_t)name->proctype->n_active;
    name->has_pids = true;
  }
  if (!name->has_pids && !find_later_pids(p, name)) {
    if (promela_error(p, p->token.position, "there is no active proctype '%s'", name->text))
      promela_hint(p, OTHER_VALUES);
    return false;
  }
  if (!name->is_range)
    *ARENA_PUSH(p->arena, &p->fixups) =
        (struct promela_fixup){NULL, name, p->token.position, NULL};
  name->is_range = true;
  *range = (struct range){.first = name->first_pid, .last = name->first_pid + name->n_pids - 1};
  promela_advance(p);
  return true;
}

/* The range after its name. */
static bool parse_range(struct promela_parser *p, struct range *range) {
  const uint32_t n_uses = p->n_bound_uses, begin = p->log.n;
  const struct promela_expr *first, *last;
  if (promela_at_word(p, "in"))
    return parse_pids(p, range);
  if (!promela_expect(p, PROMELA_T_COLON, "and a range, or 'in' and a proctype") ||
      promela_refuse_type_as_range(p) || (first = parse_bound(p, &range->first)) == NULL ||
      !promela_expect_dots(p, first, true) || (last = parse_bound(p, &range->last)) == NULL)
    return false;
  range->is_fixed = p->n_bound_uses == n_uses;
  for (uint32_t i = begin; i < p->log.n; i++)
    range->is_fixed &= p->log.at[i].replaces == NULL;
  const bool has_bound_names = first->is_bound || last->is_bound;
  range->is_fixed &= has_bound_names || promela_check_names_range(p, first, last);
  return true;
}

/* ---- names ---- */

/* What the name at the current token would hide, or NULL. The names of an inline's caller do
 * not count, since an argument keeps its meaning. */
static const char *hidden_meaning(struct promela_parser *p, const struct promela_name *name) {
  const struct promela_call *call = p->token.position.call;
  const struct promela_bound *bound = promela_find_bound(p);
  if (p->token.replaces != NULL)
    return "a parameter of this inline";
  if (bound != NULL && bound->call == call)
    return bound->is_parameter ? "a parameter of this let" : "the name of an enclosing binder";
  for (const struct promela_binding *b = name->binding; b != NULL; b = b->shadowed)
    if (!b->is_placeholder && (b->depth == 0 || b->variable->call == call))
      return "a variable";
  return promela_other_meaning(name);
}

/* Consumes the name of a range. Those in a `let` are checked where it is defined. */
static struct promela_name *parse_name(struct promela_parser *p, bool is_field) {
  if (!promela_at(p, PROMELA_T_NAME)) {
    promela_unexpected(p, "a name and its range");
    return NULL;
  }
  struct promela_name *name = promela_intern(p, p->token.text, p->token.length);
  const char *hidden = p->let != NULL && p->let->is_checked ? NULL : hidden_meaning(p, name);
  if (hidden == NULL && promela_is_predefined(name->text))
    hidden = "declared by the language";
  if (hidden != NULL) {
    if (promela_error(p, p->token.position, "'%s' is already %s", name->text, hidden))
      promela_hint(p, "a binder declares a name of its own: choose another one%s",
                   is_field
                       ? arena_printf(p->arena, ", or match its value by eval(%s)", name->text)
                       : "");
    return NULL;
  }
  promela_advance(p);
  return name;
}

/* ---- unrolling ---- */

struct unrolling {
  const struct promela_binder *binder;
  const struct promela_bound *outer; /* the innermost name that its copies do not show */
  uint32_t n_logged;                 /* the log keeps this length between copies */
  struct promela_expr *filter;       /* the messages of the enclosing ranges match; or NULL */
};

/* Returns to the end of a range, to read what follows for another value. */
static void begin_copy(struct promela_parser *p, const struct unrolling *u,
                       const struct promela_mark *after_range) {
  promela_rewind(p, after_range);
  if (!promela_is_dry(p))
    p->log.n = MIN_OF(p->log.n, u->n_logged);
}

static const char *join_values(struct promela_parser *p, const struct promela_bound *bound,
                               const struct promela_bound *outer) {
  const char *before = bound->previous == outer ? "" : join_values(p, bound->previous, outer);
  if (bound->argument != NULL)
    return before;
  if (bound->shown != NULL)
    return arena_printf(p->tree, "%s%s%s", before, *before == '\0' ? "" : ", ", bound->shown);
  return arena_printf(p->tree, "%s%s%s = %d", before, *before == '\0' ? "" : ", ",
                      bound->name->text, (int)bound->number);
}

/* [where condition] ) body. A value that a constant `where` excludes has no body. */
static bool parse_copy(struct promela_parser *p, const struct unrolling *u) {
  struct promela_copy copy = {.is_dry = promela_is_dry(p)};
  int32_t value;
  if (promela_at_word(p, "where")) {
    promela_advance(p);
    const uint32_t begin = p->log.n;
    copy.where = promela_parse_condition(p);
    if (copy.where == NULL)
      return false;
    if (!copy.is_dry && promela_evaluate_noting(copy.where, &value, &p->model->misfit)) {
      if (value == 0)
        return true;
      copy.where = NULL;
    } else if (u->binder->is_statement) {
      copy.where_text = promela_show_part(p, begin, NULL).shown;
    }
  }
  if (!promela_expect(p, PROMELA_T_RPAREN, "after the ranges"))
    return false;
  if (u->filter != NULL) {
    struct promela_expr *filter = promela_copy_expr(p, u->filter);
    copy.where =
        copy.where == NULL ? filter : promela_joint(p, PROMELA_AND, filter, copy.where);
  }
  copy.values = copy.is_dry ? "" : join_values(p, p->bound, u->outer);
  return u->binder->parse_body(p, &copy, u->binder->context);
}

/* In an assertion, the test for vacuity reports it. */
static void warn_if_empty(struct promela_parser *p, struct span span, struct range range) {
  if (range.first <= range.last || !range.is_fixed || promela_is_dry(p) ||
      p->model->no_suspects || p->in_assertion)
    return;
  diag_warning(p->diag, span, "this range has no values: it is %lld .. %lld",
               (long long)range.first, (long long)range.last);
}

static bool parse_ranges(struct promela_parser *, const struct unrolling *);

/* What follows a range, for one of its values. */
static bool parse_rest(struct promela_parser *p, const struct unrolling *u) {
  return (promela_take(p, PROMELA_T_COMMA) ? parse_ranges(p, u) : parse_copy(p, u)) &&
         !p->panic;
}

static void note_name(struct promela_parser *p, const struct promela_name *name,
                      struct promela_position begin) {
  if (p->observe != NULL && promela_is_dry(p) && p->n_silent == 0)
    *ARENA_PUSH(p->arena, &p->binder_names) =
        (struct promela_declared_name){name->text, begin.span, promela_span_from(p, begin)};
}

/* ---- messages ---- */

/* One position in a channel, while its pattern is read. */
struct message {
  struct promela_expr *channel;
  const struct promela_channel *declared; /* NULL if only the run decides that */
  uint32_t position, capacity, n_fields;
  struct promela_expr *matches;
};

/* Field -1 is the test that there is a message. */
static struct promela_expr *field_of(struct promela_parser *p, const struct message *m,
                                     int32_t field) {
  struct promela_expr *e =
      promela_new_expr(p, PROMELA_MESSAGE, promela_position_of(m->channel));
  const struct promela_channel *c = m->declared;
  e->a = m->channel;
  e->height = m->channel->height + 1;
  e->value = field;
  e->position = (uint16_t)m->position;
  e->capacity = (uint16_t)m->capacity;
  if (field < 0)
    e->type = (struct promela_type){.base = PROMELA_BIT, .is_bool = true, .bits = 1};
  else if (c != NULL && c->fields.n == c->n_scalars && (uint32_t)field < c->fields.n &&
           c->fields.at[field].base != PROMELA_STRUCT)
    e->type = c->fields.at[field];
  return e;
}

static struct promela_expr *parse_matched(struct promela_parser *p) {
  const struct promela_position begin = p->token.position;
  if (promela_take(p, PROMELA_T_EVAL) && !promela_at(p, PROMELA_T_LPAREN))
    return promela_unexpected(p, "'(' after 'eval'"), NULL;
  const bool is_negated = promela_take(p, PROMELA_T_MINUS);
  struct promela_expr *e = p->grammar->primary(p);
  if (e != NULL && promela_is_temporal(e))
    return promela_error(p, begin, "a pattern cannot have a temporal operator"), NULL;
  return e != NULL && is_negated ? promela_joint(p, PROMELA_NEG, e, NULL) : e;
}

/* As in a receive, the name of a constant, a `let` or an enclosing binder is a value. */
static bool parse_field(struct promela_parser *p, struct message *m) {
  struct promela_expr *field = field_of(p, m, (int32_t)m->n_fields++);
  const struct promela_name *known =
      promela_at(p, PROMELA_T_NAME) ? promela_intern(p, p->token.text, p->token.length) : NULL;
  if (promela_at_word(p, "_")) {
    promela_advance(p);
  } else if (known == NULL || known->symbol != NULL || known->let != NULL ||
             promela_find_bound(p) != NULL) {
    struct promela_expr *value = parse_matched(p);
    if (value == NULL)
      return false;
    m->matches =
        promela_joint(p, PROMELA_AND, m->matches, promela_joint(p, PROMELA_EQ, field, value));
  } else {
    struct promela_bound *bound = ARENA_NEW(p->tree, struct promela_bound);
    field->span = p->token.position.span;
    *bound = (struct promela_bound){
        .call = p->token.position.call, .has_value = !promela_is_dry(p), .argument = field};
    bound->name = parse_name(p, true);
    if (bound->name == NULL)
      return false;
    field->text = bound->name->text;
    promela_push_bound(p, bound);
  }
  return promela_check_height(p, m->matches);
}

/* A comma may also begin the next range. */
static bool parse_pattern(struct promela_parser *p, struct message *m) {
  uint32_t depth = 0;
  for (bool goes_on = true; goes_on;) {
    if (!parse_field(p, m))
      return false;
    const enum range_kind next = promela_at(p, PROMELA_T_COMMA) ? range_ahead(p, 1) : NO_RANGE;
    goes_on = promela_at(p, PROMELA_T_LPAREN) ||
              (promela_at(p, PROMELA_T_COMMA) && next != OF_NUMBERS && next != OF_MESSAGES);
    depth += promela_at(p, PROMELA_T_LPAREN);
    if (goes_on)
      promela_advance(p);
  }
  while (depth-- > 0)
    if (!promela_expect(p, PROMELA_T_RPAREN, "after the fields of the message"))
      return false;
  if (m->declared == NULL || m->n_fields == m->declared->n_scalars)
    return true;
  if (promela_error(p, promela_position_of(m->channel),
                    "the messages of '%s' have %u field%s, but this pattern has %u",
                    m->channel->variable->name, m->declared->n_scalars,
                    m->declared->n_scalars == 1 ? "" : "s", m->n_fields))
    promela_hint(p, "write _ for each field that does not matter");
  return false;
}

/* The pattern and all that follows it, for one position. */
static bool parse_message(struct promela_parser *p, struct unrolling u, struct message m) {
  const struct promela_bound *outer = p->bound;
  struct promela_bound position = {.name = promela_intern_text(p, "?"),
                                   .shown =
                                       arena_printf(p->tree, "message %u", m.position + 1)};
  promela_push_bound(p, &position);
  m.matches = field_of(p, &m, -1);
  bool ok = parse_pattern(p, &m);
  u.filter = promela_share(
      p, u.filter == NULL ? m.matches : promela_joint(p, PROMELA_AND, u.filter, m.matches));
  ok = ok && parse_rest(p, &u);
  for (; p->bound != outer; promela_pop_bound(p))
    if (p->bound->argument != NULL)
      note_name(p, p->bound->name, promela_position_of(p->bound->argument));
  return ok;
}

/* A variable without a channel of its own may hold any that is declared so far. */
static bool parse_channel(struct promela_parser *p, const struct unrolling *u,
                          struct message *m) {
  const struct promela_position begin = p->token.position;
  if (u->binder->join == NULL) {
    if (promela_error(p, begin, "'%s' cannot range over messages", u->binder->word))
      promela_hint(p, "only a quantifier can; a receive takes one that matches");
    return false;
  }
  const struct promela_expr *e = promela_parse_lvalue(p, false);
  if (e == NULL)
    return false;
  promela_advance(p);
  *m = (struct message){.channel = promela_share(p, e),
                        .declared = e->variable != NULL ? e->variable->channel : NULL};
  m->capacity = promela_is_dry(p)     ? 1
                : m->declared != NULL ? m->declared->capacity
                                      : p->model->max_capacity;
  if (!promela_is_dry(p) && (e->variable == NULL || e->type.base != PROMELA_CHAN))
    promela_error(p, begin, "this is not a channel");
  else if (m->capacity == 0 && m->declared != NULL)
    promela_error(p, begin, "'%s' is a rendezvous channel, which holds no messages",
                  e->variable->name);
  else if (m->capacity == 0 &&
           promela_error(p, begin, "the capacity of this channel is unknown"))
    promela_hint(p, "declare the channels that it may hold before this quantifier");
  return !p->panic;
}

/* There is a copy for each position, which counts only if a message there matches. */
static bool parse_messages(struct promela_parser *p, const struct unrolling *u) {
  const struct promela_binder *b = u->binder;
  struct message m;
  if (!parse_channel(p, u, &m) || !promela_nest(p))
    return false;
  const struct promela_mark after = promela_mark(p);
  const uint32_t first = b->join(p, b->context, UINT32_MAX, 0);
  bool ok = true;
  for (uint32_t next = first; ok && m.position < m.capacity; m.position++) {
    begin_copy(p, u, &after);
    ok = parse_message(p, *u, m);
    next = b->join(p, b->context, next, 0);
  }
  if (ok)
    b->join(p, b->context, first, m.capacity);
  p->depth--;
  return ok;
}

/* ---- all ranges ---- */

/* Parses the ranges from the current one on, and then the body, for all their values. */
static bool parse_ranges(struct promela_parser *p, const struct unrolling *u) {
  if (promela_refuse_type_as_range(p))
    return false;
  if (promela_peek(p)->kind != PROMELA_T_COLON && range_ahead(p, 0) == OF_MESSAGES)
    return parse_messages(p, u);
  const struct promela_position begin = p->token.position;
  struct range range = {0};
  struct promela_name *name = parse_name(p, false);
  if (name == NULL || !parse_range(p, &range) || !promela_nest(p))
    return false;
  warn_if_empty(p, promela_span_from(p, begin), range);
  if (promela_is_dry(p))
    range.last = range.first;
  else if (range.last - range.first >= PROMELA_MAX_TOKENS)
    return promela_refuse_size(p);
  struct promela_bound bound = {.name = name,
                                .call = begin.call,
                                .has_value = !promela_is_dry(p),
                                .is_of_statement = u->binder->is_statement};
  const struct promela_mark after = promela_mark(p);
  bool ok = true;
  promela_push_bound(p, &bound);
  for (int64_t value = range.first; ok && value <= range.last; value++) {
    bound.number = (int32_t)value;
    bound.is_wanted = true;
    begin_copy(p, u, &after);
    ok = parse_rest(p, u);
  }
  promela_pop_bound(p);
  note_name(p, name, begin);
  p->depth--;
  return ok;
}

bool promela_unroll(struct promela_parser *p, const struct promela_binder *binder) {
  struct unrolling u = {.binder = binder, .outer = binder->is_statement ? NULL : p->bound};
  const uint32_t n_errors = diag_errors(p->diag);
  const bool is_outermost = promela_begin_form(p);
  if (!promela_allow_form(p, arena_printf(p->tree, "'%s'", binder->word)))
    return false;
  promela_advance(p);
  promela_advance(p);
  const struct promela_mark start = promela_mark(p);
  promela_begin_dry(p);
  bool ok = parse_ranges(p, &u) && diag_errors(p->diag) == n_errors;
  promela_end_dry(p);
  if (ok && !promela_is_dry(p)) {
    /* The tokens of an expression count once, and those of a statement for each copy. */
    const struct promela_mark end =
        binder->is_statement ? promela_mark(p) : promela_look_ahead(p);
    u.n_logged = p->log.n;
    promela_rewind(p, &start);
    ok = parse_ranges(p, &u) && diag_errors(p->diag) == n_errors;
    promela_go_back(p, &end);
  }
  promela_end_form(p, is_outermost);
  return ok || promela_stop(p);
}
