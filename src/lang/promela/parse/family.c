/* family.c - unrolls `any` into options, and `each` into a sequence.
 *
 *   option  :: {any binder | mark} sequence
 *   each    each binder { sequence }
 *
 * A `where` that is not constant becomes part of an option's first step, and in `each` a test
 * before the copy. One that reads only _pid is constant for each instance. It may therefore
 * join any first step, and an `each` that opens an option begins with the first copy that the
 * instance has, or is a skip if it has none.
 */
#include "lang/promela/parse/parser.h"

#include "ir/ir.h"

/* ---- statements that the text does not contain ---- */

static struct promela_stmt *generated(struct promela_parser *p, enum promela_stmt_kind kind,
                                      struct promela_position position, const char *text) {
  struct promela_stmt *stmt = ARENA_NEW(p->tree, struct promela_stmt);
  *stmt = (struct promela_stmt){.kind = kind,
                                .span = position.span,
                                .call = position.call,
                                .code = text,
                                .display = {text, text},
                                .first_token = p->n_consumed,
                                .end_token = p->n_consumed,
                                .is_generated = true};
  return stmt;
}

static struct promela_stmt *test_of(struct promela_parser *p, const struct promela_copy *copy,
                                    struct promela_expr *condition) {
  struct promela_stmt *stmt =
      generated(p, PROMELA_EXPR, promela_position_of(condition), copy->where_text);
  stmt->a = condition;
  stmt->values = copy->values;
  return stmt;
}

static struct promela_sequence *sequence_of(struct promela_parser *p,
                                            struct promela_stmt *stmt) {
  struct promela_sequence *sequence = ARENA_NEW(p->tree, struct promela_sequence);
  sequence->span = stmt->span;
  *ARENA_PUSH(p->tree, sequence) = stmt;
  return sequence;
}

static void insert(struct promela_parser *p, struct promela_sequence *sequence, uint32_t at,
                   struct promela_stmt *stmt) {
  (void)ARENA_PUSH(p->tree, sequence);
  for (uint32_t i = sequence->n - 1; i > at; i--)
    sequence->at[i] = sequence->at[i - 1];
  sequence->at[at] = stmt;
}

/* ---- joining a condition to a first step ---- */

static bool reads_state(const struct promela_expr *e, const void *) {
  return e->kind != PROMELA_CONST && e->kind != PROMELA_PID_VALUE &&
         e->kind != PROMELA_IMPLIES && !ir_is_operator(promela_operator(e));
}

static bool reads_only_pid(const struct promela_expr *e) {
  return promela_find(e, reads_state, NULL) == NULL;
}

static struct promela_expr *both(struct promela_parser *p, struct promela_expr *a,
                                 struct promela_expr *b) {
  return a == NULL ? b : b == NULL ? a : promela_joint(p, PROMELA_AND, a, b);
}

static bool is_block(const struct promela_stmt *stmt) {
  return stmt->kind == PROMELA_BLOCK || stmt->kind == PROMELA_ATOMIC ||
         stmt->kind == PROMELA_D_STEP;
}

bool promela_is_empty_block(const struct promela_stmt *stmt) {
  return stmt->kind == PROMELA_BLOCK && stmt->body->n == 0;
}

void promela_clear_if_empty(struct promela_stmt *stmt) {
  if (stmt->kind != PROMELA_BLOCK)
    return;
  for (uint32_t i = 0; i < stmt->body->n; i++)
    if (!promela_is_empty_block(stmt->body->at[i]) || stmt->body->at[i]->labels.n > 0)
      return;
  stmt->body->n = 0;
  stmt->is_generated = true;
}

/* The index of the first statement that is no empty `each`, or the length. */
static uint32_t first_step(const struct promela_sequence *sequence) {
  uint32_t i = 0;
  while (i < sequence->n && promela_is_empty_block(sequence->at[i]))
    i++;
  return i;
}

/* The first simple statement or selection, within blocks; NULL if there is none. */
static const struct promela_stmt *opening(const struct promela_sequence *sequence) {
  const uint32_t i = first_step(sequence);
  if (i == sequence->n)
    return NULL;
  return is_block(sequence->at[i]) ? opening(sequence->at[i]->body) : sequence->at[i];
}

static bool has_else(const struct promela_stmt *stmt) {
  for (uint32_t i = 0; stmt != NULL && i < stmt->options.n; i++)
    if (has_else(opening(stmt->options.at[i])))
      return true;
  return stmt != NULL && stmt->kind == PROMELA_ELSE;
}

static bool may_block(const struct promela_stmt *stmt) {
  int32_t value;
  if (stmt == NULL)
    return false;
  if (stmt->kind == PROMELA_EXPR)
    return !promela_evaluate(stmt->a, PROMELA_NO_PID, &value) || value == 0;
  if (stmt->kind == PROMELA_UNLESS)
    return may_block(opening(stmt->body));
  for (uint32_t i = 0; i < stmt->options.n; i++)
    if (!may_block(opening(stmt->options.at[i])))
      return false;
  return stmt->kind == PROMELA_SEND || stmt->kind == PROMELA_RECEIVE || stmt->where != NULL ||
         (stmt->options.n > 0 && !stmt->is_generated);
}

/* The first step of the text after the `each`s that may lack a copy, or NULL. Sets *each to
 * the first of those. */
static const struct promela_stmt *step_after_skips(const struct promela_sequence *sequence,
                                                   const struct promela_stmt **each) {
  for (uint32_t i = 0; i < sequence->n; i++) {
    const struct promela_stmt *stmt = sequence->at[i];
    if (stmt->may_lack_copy) {
      *each = *each == NULL ? stmt : *each;
      continue;
    }
    if (is_block(stmt) || stmt->kind == PROMELA_UNLESS)
      stmt = step_after_skips(stmt->body, each);
    if (stmt != NULL && stmt->kind != PROMELA_DECLARE && stmt->kind != PROMELA_EXCLUSIVE)
      return stmt;
  }
  return NULL;
}

/* For such an instance the option would have to begin with the next statement, but all
 * instances share their statements. If that cannot block, the skip makes no difference. */
static void refuse_lost_guard(struct promela_parser *p,
                              const struct promela_sequence *sequence) {
  const struct promela_stmt *each = NULL, *next = step_after_skips(sequence, &each);
  if (each != NULL && may_block(next) &&
      promela_soft_error(
          p, (struct promela_position){.span = each->span, .call = each->call},
          "some instance has no copy of this 'each', so it cannot open an option in "
          "which a statement that may block comes next"))
    promela_hint(p, "begin the option with a condition that says when it can be taken");
}

/* False if the sequence has no step. */
static bool negate_first_test(struct promela_parser *p, struct promela_sequence *sequence) {
  for (uint32_t i = 0; i < sequence->n; i++) {
    struct promela_stmt *stmt = sequence->at[i];
    struct promela_stmt *last = stmt->kind == PROMELA_IF && stmt->is_generated
                                    ? stmt->options.at[stmt->options.n - 1]->at[0]
                                    : NULL;
    if (last != NULL && last->kind == PROMELA_ELSE && last->is_generated) {
      last->kind = PROMELA_EXPR;
      last->a = promela_joint(p, PROMELA_NOT, stmt->options.at[0]->at[0]->a, NULL);
    }
    const bool is_open = stmt->kind == PROMELA_BLOCK || stmt->kind == PROMELA_ATOMIC ||
                         stmt->kind == PROMELA_UNLESS;
    const bool declares = stmt->kind == PROMELA_DECLARE || stmt->kind == PROMELA_EXCLUSIVE;
    if (is_open ? negate_first_test(p, stmt->body) : !declares)
      return true;
  }
  return false;
}

void promela_open_option(struct promela_parser *p, struct promela_sequence *sequence) {
  refuse_lost_guard(p, sequence);
  negate_first_test(p, sequence);
}

struct promela_sequence *promela_parse_option(struct promela_parser *p,
                                              struct promela_option_head head,
                                              const struct ir_fairness *mark) {
  head.body = promela_place(&p->token);
  head.prefix_end = p->last_place.end;
  struct promela_sequence *option = p->grammar->sequence(p);
  if (option == NULL)
    return NULL;
  option->fairness = mark;
  option->choice = promela_option_choice(p, head, mark);
  promela_open_option(p, option);
  return option;
}

struct joining {
  const struct promela_copy *copy;
  struct promela_expr *where;
  bool is_per_instance, is_atomic;
};

static bool refuse_join(struct promela_parser *p, const struct promela_stmt *stmt,
                        bool is_per_instance) {
  if (promela_error(p, (struct promela_position){.span = stmt->span, .call = stmt->call},
                    is_per_instance ? "a 'where' cannot be joined to this first statement"
                                    : "after a 'where' that reads the state, an option must "
                                      "begin with a condition or an assignment"))
    promela_hint(p, "put a condition in front of it, and both into an atomic sequence");
  return false;
}

/* True for the statements whose step can get a guard. A claim tests only conditions. */
static bool takes_guard(const struct promela_parser *p, const struct promela_stmt *stmt,
                        bool is_per_instance) {
  if (stmt->kind == PROMELA_SEND || stmt->kind == PROMELA_RECEIVE)
    return is_per_instance;
  return stmt->kind <= PROMELA_PRINTM && !promela_in_claim(p);
}

/* Makes the first step of a sequence wait for the condition. Where that step never blocks, a
 * test in front of it does the same, if nothing can change the condition in between. */
static bool join(struct promela_parser *p, struct promela_sequence *sequence,
                 struct joining j) {
  const uint32_t i = first_step(sequence);
  struct promela_stmt *stmt = i < sequence->n ? sequence->at[i] : NULL;
  const bool is_choice = stmt != NULL && stmt->options.n > 0 && !has_else(stmt);
  if (stmt != NULL && is_block(stmt)) {
    j.is_atomic |= stmt->kind != PROMELA_BLOCK;
    return join(p, stmt->body, j);
  }
  if (stmt != NULL && stmt->kind == PROMELA_UNLESS && j.is_per_instance)
    return join(p, stmt->body, j) && join(p, stmt->escape, j);
  if (is_choice && (j.is_per_instance || stmt->kind == PROMELA_IF)) {
    for (uint32_t k = 0; k < stmt->options.n; k++)
      if (!join(p, stmt->options.at[k], j))
        return false;
    return true;
  }
  if (stmt != NULL && stmt->kind == PROMELA_EXPR && stmt->a->kind != PROMELA_RUN) {
    stmt->a = both(p, j.where, stmt->a);
  } else if (stmt != NULL && takes_guard(p, stmt, j.is_per_instance)) {
    stmt->where = both(p, j.where, stmt->where);
  } else if (stmt == NULL || stmt->kind == PROMELA_GOTO || stmt->kind == PROMELA_BREAK ||
             ((j.is_per_instance || j.is_atomic) && !is_choice &&
              stmt->kind != PROMELA_UNLESS && stmt->kind != PROMELA_SEND &&
              stmt->kind != PROMELA_RECEIVE)) {
    stmt = test_of(p, j.copy, j.where);
    insert(p, sequence, i, stmt);
  } else {
    return refuse_join(p, stmt, j.is_per_instance);
  }
  if (j.is_per_instance)
    stmt->instances = both(p, j.where, stmt->instances);
  return true;
}

static bool join_where(struct promela_parser *p, struct promela_sequence *sequence,
                       const struct promela_copy *copy, struct promela_expr *where) {
  return where == NULL ||
         join(p, sequence, (struct joining){copy, where, reads_only_pid(where), false});
}

static void skip_separators(struct promela_parser *p) {
  while (promela_at(p, PROMELA_T_SEMICOLON) || promela_at(p, PROMELA_T_ARROW))
    promela_advance(p);
}

static bool check_where(struct promela_parser *p, const struct promela_copy *copy) {
  const enum promela_process_kind kind = p->proctype->kind;
  if (copy->is_dry || copy->where == NULL)
    return true;
  if (kind == PROMELA_TRACE || kind == PROMELA_NOTRACE)
    return promela_error(p, promela_position_of(copy->where),
                         "in a trace, 'where' must be constant"),
           false;
  return promela_check_value(p, copy->where, false);
}

/* ---- any ---- */

/* What the prefixes of an option have said so far. */
struct family {
  struct promela_options *options;
  const struct ir_fairness *fairness;
  struct promela_option_head head;
};

static bool parse_rest(struct promela_parser *, const struct promela_copy *, struct family);

static bool parse_members(struct promela_parser *p, const struct promela_copy *copy,
                          void *context) {
  const struct family *family = context;
  const uint32_t first = family->options->n;
  skip_separators(p);
  if (!check_where(p, copy) || !parse_rest(p, copy, *family))
    return false;
  for (uint32_t i = first; i < family->options->n; i++)
    if (!join_where(p, family->options->at[i], copy, copy->where))
      return false;
  return true;
}

/* Parses the remaining prefixes and the sequence. `copy` is that of the last binder, or NULL.
 */
static bool parse_rest(struct promela_parser *p, const struct promela_copy *copy,
                       struct family family) {
  if (promela_at_marked_option(p)) {
    const uint32_t first = family.options->n;
    family.head.mark = promela_place(&p->token);
    struct ir_fairness *mark = promela_parse_option_mark(p, family.fairness);
    family.head.mark.end = promela_place(&p->token).begin;
    family.fairness = mark;
    if (mark == NULL || !parse_rest(p, copy, family))
      return mark == NULL && promela_stop(p);
    if (family.options->n == first + 1)
      mark->action = promela_action_of(family.options->at[first], false);
    return true;
  }
  if (promela_at_binder(p, "any")) {
    if (p->d_step == NULL)
      return promela_unroll(
          p, &(struct promela_binder){"any", true, parse_members, &family, NULL});
    if (promela_error(p, p->token.position,
                      "in a d_step, 'any' would always take its first value"))
      promela_hint(p, "put 'any' in front of the d_step, or write atomic instead");
    return promela_stop(p);
  }
  p->is_at_guard = true;
  struct promela_sequence *option = promela_parse_option(p, family.head, family.fairness);
  if (option == NULL)
    return false;
  const struct promela_stmt *start = opening(option);
  if (copy != NULL && start != NULL && start->kind == PROMELA_ELSE) {
    if (promela_error(p, (struct promela_position){.span = start->span, .call = start->call},
                      "'else' cannot follow 'any'"))
      promela_hint(p, "make it an option of its own, which waits for the whole family");
    return false;
  }
  if (copy == NULL || !copy->is_dry)
    *ARENA_PUSH(p->tree, family.options) = option;
  return true;
}

bool promela_at_prefix(struct promela_parser *p) {
  return promela_at_binder(p, "any") || promela_at_marked_option(p);
}

/* An empty family becomes the option `false`, so that no selection is without options. */
bool promela_parse_prefixed(struct promela_parser *p, struct promela_options *options,
                            struct promela_option_head head) {
  const struct promela_position begin = p->token.position;
  const uint32_t before = options->n;
  if (!parse_rest(p, NULL, (struct family){options, NULL, head}))
    return false;
  if (options->n == before) {
    struct promela_stmt *never = generated(p, PROMELA_EXPR, begin, "false");
    never->a = promela_number(p, 0, begin);
    *ARENA_PUSH(p->tree, options) = sequence_of(p, never);
  }
  return true;
}

/* ---- each ---- */

struct round {
  struct promela_copy copy;
  struct promela_sequence *body;
  bool is_first; /* of some instance */
};

struct rounds {
  struct round *at;
  uint32_t n, capacity;
  bool is_at_guard;
  bool has_step; /* an earlier round takes a step in every instance */
};

static bool parse_round(struct promela_parser *p, const struct promela_copy *copy,
                        void *context) {
  struct rounds *rounds = context;
  skip_separators(p);
  if (!check_where(p, copy))
    return false;
  p->is_at_guard = rounds->is_at_guard && !rounds->has_step;
  struct promela_sequence *body = p->grammar->block(p, "before the body of 'each'");
  if (body == NULL || copy->is_dry || (copy->where == NULL && opening(body) == NULL))
    return body != NULL;
  *ARENA_PUSH(p->tree, rounds) = (struct round){*copy, body, false};
  rounds->has_step |= copy->where == NULL || !reads_only_pid(copy->where);
  return true;
}

static struct promela_expr *negation(struct promela_parser *p, struct promela_expr *e) {
  return e == NULL ? NULL : promela_joint(p, PROMELA_NOT, e, NULL);
}

/* Appends `if :: condition -> body :: else fi`, or without a condition the body. An `else` that
 * opens an option would also wait for other options, so a first round tests the negation. */
static void add_round(struct promela_parser *p, struct promela_sequence *out,
                      const struct round *round, struct promela_expr *condition) {
  if (condition == NULL) {
    for (uint32_t i = 0; i < round->body->n; i++)
      *ARENA_PUSH(p->tree, out) = round->body->at[i];
    return;
  }
  const struct promela_position position = promela_position_of(condition);
  struct promela_stmt *choice = generated(p, PROMELA_IF, position, "if");
  struct promela_stmt *otherwise = generated(
      p, PROMELA_ELSE, position, arena_printf(p->tree, "!(%s)", round->copy.where_text));
  otherwise->values = round->copy.values;
  if (out->n == 0) {
    otherwise->kind = PROMELA_EXPR;
    otherwise->a = negation(p, condition);
  }
  insert(p, round->body, 0, test_of(p, &round->copy, condition));
  *ARENA_PUSH(p->tree, &choice->options) = round->body;
  *ARENA_PUSH(p->tree, &choice->options) = sequence_of(p, otherwise);
  *ARENA_PUSH(p->tree, out) = choice;
}

/* Marks the rounds with which some instance begins, and sets *may_be_empty if one has none.
 * False if all begin alike, or if that depends on the state. */
static bool mark_first_rounds(struct rounds *rounds, bool *may_be_empty) {
  if (rounds->n == 0 || rounds->at[0].copy.where == NULL)
    return false;
  for (int32_t pid = 0; pid < (int32_t)IR_MAX_LIVE; pid++) {
    int32_t holds = 0;
    for (struct round *r = rounds->at; r < rounds->at + rounds->n && holds == 0; r++) {
      holds = 1;
      if (r->copy.where != NULL && !promela_evaluate(r->copy.where, pid, &holds))
        return false;
      r->is_first |= holds != 0;
    }
    *may_be_empty |= holds == 0;
  }
  return true;
}

/* True if an instance of the current proctype has none of the rounds. One that is not active
 * may have any pid. */
static bool lacks_round(const struct promela_parser *p, const struct rounds *rounds) {
  const uint32_t n = p->proctype->n_active;
  uint32_t first = 0;
  for (uint32_t i = 0; i < p->proctype->index; i++)
    first += p->model->proctypes.at[i]->n_active;
  for (uint32_t pid = first; pid < first + n; pid++) {
    int32_t holds = 0;
    for (const struct round *r = rounds->at; r < rounds->at + rounds->n && holds == 0; r++)
      if (r->copy.where == NULL || !promela_evaluate(r->copy.where, (int32_t)pid, &holds))
        holds = 1;
    if (holds == 0)
      return true;
  }
  return n == 0;
}

/* Appends a selection of each instance's first round, from `heads`, and then the rounds of
 * `tails` under the condition that they are not its first. */
static bool add_per_instance(struct promela_parser *p, struct promela_sequence *out,
                             const struct rounds *heads, const struct rounds *tails,
                             bool may_be_empty) {
  const struct promela_copy *first = &heads->at[0].copy;
  struct promela_stmt *choice =
      generated(p, PROMELA_IF, promela_position_of(first->where), "if");
  struct promela_expr *has_begun = NULL; /* the instance has an earlier round */
  *ARENA_PUSH(p->tree, out) = choice;
  for (uint32_t i = 0; i < heads->n; i++) {
    const struct round *head = &heads->at[i];
    struct promela_expr *where = head->copy.where;
    if (choice->options.n > 0)
      add_round(p, out, &tails->at[i], both(p, where, head->is_first ? has_begun : NULL));
    if (!head->is_first)
      continue;
    promela_open_option(p, head->body);
    if (!join_where(p, head->body, where != NULL ? &head->copy : first,
                    both(p, where, negation(p, has_begun))))
      return false;
    *ARENA_PUSH(p->tree, &choice->options) = head->body;
    if (where != NULL)
      has_begun = has_begun == NULL ? where : promela_joint(p, PROMELA_OR, has_begun, where);
  }
  if (may_be_empty) {
    const struct promela_copy none = {.where_text = "skip"};
    struct promela_expr *condition =
        has_begun != NULL ? negation(p, has_begun) : promela_number(p, 1, p->token.position);
    *ARENA_PUSH(p->tree, &choice->options) = sequence_of(p, test_of(p, &none, condition));
  }
  return true;
}

bool promela_parse_each(struct promela_parser *p, struct promela_stmt *stmt) {
  const struct promela_mark start = promela_mark(p);
  struct rounds rounds = {.is_at_guard = p->is_at_guard}, tails = {0};
  bool may_be_empty = false;
  stmt->kind = PROMELA_BLOCK;
  stmt->code = "each";
  stmt->is_generated = true;
  stmt->body = ARENA_NEW(p->tree, struct promela_sequence);
  stmt->body->span = stmt->span;
  if (!promela_unroll(p, &(struct promela_binder){"each", true, parse_round, &rounds, NULL}))
    return false;
  if (rounds.is_at_guard && mark_first_rounds(&rounds, &may_be_empty)) {
    stmt->may_lack_copy = may_be_empty && lacks_round(p, &rounds);
    promela_rewind(p, &start);
    return promela_unroll(p,
                          &(struct promela_binder){"each", true, parse_round, &tails, NULL}) &&
           (add_per_instance(p, stmt->body, &rounds, &tails, may_be_empty) || promela_stop(p));
  }
  for (uint32_t i = 0; i < rounds.n; i++)
    add_round(p, stmt->body, &rounds.at[i], rounds.at[i].copy.where);
  return true;
}
