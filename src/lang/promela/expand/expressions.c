/* expressions.c - an unrolled expression in the syntax of Spin. See writer.h.
 *
 * Constant parts are folded. Spin accepts empty(), full() and their negations only under && and
 * ||, so elsewhere they become comparisons of len().
 */
#include "lang/promela/expand/writer.h"
#include "lang/promela/parse/parser.h"

#include <string.h>

/* A longer chain of && or + keeps its parentheses, so that parsers need not recurse deeply. */
enum { MAX_CHAIN_HEIGHT = 8 };
enum { PRIMARY = 14 }; /* above the precedences of ir/operators.def */

/* What an expression is needed for. */
enum use { VALUE, TRUTH, GUARD /* truth, where Spin accepts empty() and the like */ };

struct term {
  const char *text;
  enum ir_expr_kind op; /* the outermost operator; IR_CONST if there is none */
};

static struct term term_of(struct expand_writer *, const struct promela_expr *, enum use);

const char *expand_value(struct expand_writer *w, const struct promela_expr *e) {
  return term_of(w, e, VALUE).text;
}

static enum use guard_use(const struct expand_writer *w) {
  return w->in_formula ? TRUTH : GUARD;
}

const char *expand_condition(struct expand_writer *w, const struct promela_expr *e) {
  return term_of(w, e, guard_use(w)).text;
}

/* ---- operators ---- */

static struct term primary(const char *text) {
  return (struct term){text, IR_CONST};
}

static int precedence(enum ir_expr_kind op) {
  return op == IR_CONST ? PRIMARY : ir_operators[op].precedence;
}

static const char *grouped(struct expand_writer *w, struct term t, int lowest) {
  return precedence(t.op) < lowest ? EXPAND_TEXT(w, "(%s)", t.text) : t.text;
}

/* Spin reprints a formula without blanks, and would then read `a - -1` as `a--1`. */
static struct term unary(struct expand_writer *w, enum ir_expr_kind op, struct term a) {
  if (op == IR_NEG && w->in_formula)
    return (struct term){EXPAND_TEXT(w, "0 - %s", grouped(w, a, PRIMARY)), IR_SUB};
  return (struct term){
      EXPAND_TEXT(w, "%s%s", ir_operators[op].spelling, grouped(w, a, PRIMARY)), op};
}

/* Operators with little known precedences get parentheses around any other. */
static const char *operand(struct expand_writer *w, enum ir_expr_kind op, struct term t,
                           bool is_chained) {
  const int own = precedence(op);
  const bool is_obscure = op == IR_SHL || op == IR_SHR || (op >= IR_BAND && op <= IR_BOR);
  if (is_chained)
    return t.text;
  return grouped(w, t,
                 is_obscure             ? precedence(IR_NOT)
                 : op == IR_OR          ? precedence(IR_AND) + 1
                 : ir_is_comparison(op) ? precedence(IR_SHL)
                                        : own + 1);
}

static struct term binary(struct expand_writer *w, enum ir_expr_kind op, struct term a,
                          struct term b, bool may_chain) {
  const bool chains = may_chain && (op == IR_AND || op == IR_OR || op == IR_ADD);
  return (struct term){EXPAND_TEXT(w, "%s %s %s", operand(w, op, a, chains && a.op == op),
                                   ir_operators[op].spelling,
                                   operand(w, op, b, chains && b.op == op)),
                       op};
}

static struct term number(struct expand_writer *w, int32_t value) {
  if (value == INT32_MIN)
    return binary(w, IR_SUB, number(w, -INT32_MAX), primary("1"), false);
  return value < 0 ? unary(w, IR_NEG, number(w, -value)) : primary(EXPAND_TEXT(w, "%d", value));
}

static struct term negation(struct expand_writer *w, const struct promela_expr *e) {
  return unary(w, IR_NOT, term_of(w, e, TRUTH));
}

static struct term operation(struct expand_writer *w, const struct promela_expr *e,
                             enum use use) {
  const enum ir_expr_kind op = promela_operator(e);
  const bool is_logical = op == IR_AND || op == IR_OR;
  const enum use inner = !is_logical ? VALUE : use == GUARD ? GUARD : TRUTH;
  if (e->b == NULL)
    return op == IR_NOT ? negation(w, e->a) : unary(w, op, term_of(w, e->a, VALUE));
  const struct term a = term_of(w, e->a, inner);
  return binary(w, op, a, term_of(w, e->b, inner),
                !e->is_joint || e->height <= MAX_CHAIN_HEIGHT);
}

const char *expand_conjunct(struct expand_writer *w, const struct promela_expr *e) {
  return grouped(w, term_of(w, e, guard_use(w)), precedence(IR_AND));
}

static bool fits(const struct promela_expr *e, const struct promela_type *to) {
  const int64_t half = INT64_C(1) << (to->bits - 1);
  int32_t value;
  if (promela_evaluate(e, PROMELA_NO_PID, &value))
    return to->is_signed ? value >= -half && value < half : value >= 0 && value < 2 * half;
  const uint32_t bits = e->kind == PROMELA_COND        ? 32
                        : e->kind == PROMELA_PID_VALUE ? 8
                                                       : e->type.bits;
  return to->bits == 32 || bits < to->bits ||
         (bits == to->bits && e->type.is_signed == to->is_signed) ||
         (e->kind == PROMELA_PID_VALUE && to->bits == 8);
}

const char *expand_truncated(struct expand_writer *w, const struct promela_expr *e,
                             const struct promela_type *type) {
  const struct term t = term_of(w, e, VALUE);
  if (fits(e, type))
    return t.text;
  const int32_t half = 1 << (type->bits - 1), mask = half - 1 + half;
  const char *low = EXPAND_TEXT(w, "%s & %d", grouped(w, t, precedence(IR_NOT)), mask);
  return type->is_signed ? EXPAND_TEXT(w, "((%s) ^ %d) - %d", low, half, half) : low;
}

/* ---- variables ---- */

bool expand_is_nested(const struct promela_variable *v) {
  int32_t value;
  return v->n_dimensions > 1 && v->owner == NULL && v->list.n == 0 &&
         (v->initial == NULL || promela_fold(v->initial, &value));
}

static bool is_within(const struct promela_expr *e, uint32_t extent, int32_t *value) {
  *value = 0;
  return e == NULL || (promela_evaluate(e, PROMELA_NO_PID, value) && *value >= 0 &&
                       (uint32_t)*value < extent);
}

static const struct promela_expr *index_of(const struct promela_expr *e, uint32_t dimension) {
  return dimension == 0 || e->a == NULL ? e->a : e->arguments.at[dimension - 1];
}

static const char *conditional(struct expand_writer *w, const char *test, const char *yes,
                               const char *no) {
  w->needs_claim = true;
  return EXPAND_TEXT(w, "(%s -> %s : %s)", test, yes, no);
}

static const char *guarded_index(struct expand_writer *w, const char *index) {
  return w->index_guard == NULL ? index : conditional(w, w->index_guard, index, "0");
}

/* An index that is out of its own range gives -1, which is out of range too. */
static const char *flat_index(struct expand_writer *w, const struct promela_expr *e) {
  const struct promela_variable *v = e->variable;
  const char *sum = "", *checks = "";
  uint32_t stride = v->length, offset = 0;
  for (uint32_t i = 0; i < v->n_dimensions; i++) {
    int32_t value;
    stride /= v->extent[i];
    if (is_within(index_of(e, i), v->extent[i], &value)) {
      offset += stride * (uint32_t)value;
      continue;
    }
    const char *index = grouped(w, term_of(w, index_of(e, i), VALUE), precedence(IR_NOT));
    sum = expand_join(w, sum, " + ",
                      stride == 1 ? index : EXPAND_TEXT(w, "%u * %s", stride, index));
    checks = expand_join(w, checks, " && ",
                         EXPAND_TEXT(w, "%s >= 0 && %s < %u", index, index, v->extent[i]));
  }
  if (offset > 0 || *sum == '\0')
    sum = expand_join(w, sum, " + ", EXPAND_TEXT(w, "%u", offset));
  return *checks == '\0' ? sum : guarded_index(w, conditional(w, checks, sum, "-1"));
}

static bool is_word_of_formulas(const char *name) {
  static const char *const words[] = {
      "U",           "V",       "W",       "X",         "always",     "eventually", "until",
      "stronguntil", "release", "implies", "weakuntil", "equivalent", "next"};
  for (size_t i = 0; i < COUNT_OF(words); i++)
    if (strcmp(name, words[i]) == 0)
      return true;
  return false;
}

static const char *access(struct expand_writer *w, const struct promela_expr *e) {
  const struct promela_variable *v = e->variable;
  const char *text = expand_variable_name(w, v);
  w->needs_claim |= w->in_formula && is_word_of_formulas(text);
  if (e->kind == PROMELA_FIELD)
    text = EXPAND_TEXT(w, "%s.%s", access(w, e->b), text);
  if (v->n_dimensions > 1 && !expand_is_nested(v))
    return EXPAND_TEXT(w, "%s[%s]", text, flat_index(w, e));
  for (uint32_t i = 0; i < v->n_dimensions; i++) {
    int32_t value;
    const struct promela_expr *index = index_of(e, i);
    const char *own = index == NULL ? "0" : expand_value(w, index);
    if (index != NULL && index->variable == v) /* Spin refuses a[a[i]] */
      own = EXPAND_TEXT(w, "0 + %s", own);
    text = EXPAND_TEXT(w, "%s[%s]", expand_join(w, text, ".", i == 0 ? "" : w->element),
                       is_within(index, v->extent[i], &value) ? own : guarded_index(w, own));
  }
  return text;
}

/* ---- min and max ---- */

/* Both operands are written twice. */
static struct term extremum(struct expand_writer *w, const struct promela_expr *e) {
  const struct term a = term_of(w, e->a, VALUE), b = term_of(w, e->b, VALUE);
  const struct term test = binary(w, e->kind == PROMELA_MIN ? IR_LT : IR_GT, a, b, false);
  return primary(conditional(w, test.text, expand_value(w, e->a), expand_value(w, e->b)));
}

/* Without values, an index is out of range. */
static struct term some_value(struct expand_writer *w, const struct promela_expr *e) {
  const char *zero = expand_helper(w, false, "byte", "no_values", "[1]");
  const char *index = conditional(w, term_of(w, e->b, TRUTH).text, "0", "-1");
  return binary(w, IR_ADD, term_of(w, e->a, VALUE),
                primary(EXPAND_TEXT(w, "%s[%s]", zero, guarded_index(w, index))), false);
}

/* ---- channels ---- */

static bool has_same_fields(const struct promela_channel *a, const struct promela_channel *b) {
  bool is_same = a->fields.n == b->fields.n;
  for (uint32_t i = 0; is_same && i < a->fields.n; i++)
    is_same = a->fields.at[i].bits == b->fields.at[i].bits &&
              a->fields.at[i].structure == b->fields.at[i].structure;
  return is_same;
}

struct expand_channel expand_channel_of(struct expand_writer *w, const struct promela_expr *e,
                                        const struct promela_exprs *message) {
  const struct promela_variable *v = e->variable;
  const bool is_fixed = v != NULL && v->channel != NULL && !v->is_assigned;
  struct expand_channel found = {0};
  uint32_t n_fields = 0, n_found = 0;
  bool is_mixed = false;
  for (uint32_t i = 0; message != NULL && i < message->n; i++)
    n_fields += promela_count_scalars(&message->at[i]->type);
  for (uint32_t i = 0; i < (is_fixed ? 1 : w->channels.n); i++) {
    const struct promela_channel *c = is_fixed ? v->channel : w->channels.at[i];
    if (!is_fixed && message != NULL && c->n_scalars != n_fields)
      continue;
    found.may_meet |= c->capacity == 0;
    found.capacity = n_found++ == 0 || found.capacity == c->capacity ? c->capacity : 0;
    is_mixed |=
        !c->is_unordered || (found.unordered != NULL && !has_same_fields(c, found.unordered));
    if (c->is_unordered && (found.unordered == NULL || c->capacity > found.unordered->capacity))
      found.unordered = c;
  }
  if (is_mixed && found.unordered != NULL && message != NULL)
    expand_refuse(w, e->span, "a channel that is known to be unordered only at run time",
                  "name the channel, or give the other channels another number of fields");
  return found;
}

/* Spin complains of empty() and the like beside an `else`, but not of len(). That needs the
 * capacity, and could violate an xr or xs. */
static bool prefers_len(struct expand_writer *w, const struct promela_expr *e) {
  for (uint32_t i = 0; w->is_beside_else && i < w->model->proctypes.n; i++)
    if (w->model->proctypes.at[i]->exclusive.n > 0)
      return false;
  return w->is_beside_else && expand_channel_of(w, e->a, NULL).capacity > 0;
}

static struct term channel_test(struct expand_writer *w, const struct promela_expr *e,
                                enum use use) {
  static const char *const words[] = {"empty", "nempty", "full", "nfull"};
  static const enum ir_expr_kind tests[] = {IR_EQ, IR_GT, IR_EQ, IR_LT};
  const uint32_t which = e->kind - PROMELA_EMPTY;
  const char *channel = expand_value(w, e->a);
  if (use == GUARD && !prefers_len(w, e))
    return primary(EXPAND_TEXT(w, "%s(%s)", words[which], channel));
  const uint32_t bound = e->kind < PROMELA_FULL ? 0 : expand_channel_of(w, e->a, NULL).capacity;
  if (e->kind >= PROMELA_FULL && bound == 0)
    expand_refuse(w, e->span, "this test here, since the channel has no known buffer",
                  "compare len() with the capacity");
  return binary(w, tests[which], primary(EXPAND_TEXT(w, "len(%s)", channel)),
                number(w, (int32_t)bound), false);
}

const char *expand_list(struct expand_writer *w, const struct promela_exprs *list) {
  const char *text = "";
  for (uint32_t i = 0; i < list->n; i++)
    text = expand_join(w, text, ", ", expand_value(w, list->at[i]));
  return text;
}

const char *expand_targets(struct expand_writer *w, const struct promela_exprs *list) {
  const char *text = "";
  for (uint32_t i = 0; i < list->n; i++) {
    const struct promela_expr *e = list->at[i];
    const bool is_negative = e->kind == PROMELA_CONST && e->value < 0;
    w->needs_claim |= is_negative || e->kind == PROMELA_SCRATCH;
    text = expand_join(w, text, ", ",
                       is_negative ? EXPAND_TEXT(w, "%d", e->value) : expand_value(w, e));
  }
  return text;
}

/* In Spin, the value of ??[…] is the position of the message. */
static struct term poll(struct expand_writer *w, const struct promela_expr *e, enum use use) {
  const bool is_random =
      expand_channel_of(w, e->a, &e->arguments).unordered != NULL || e->random;
  const char *channel = expand_value(w, e->a);
  const struct term t = primary(EXPAND_TEXT(w, "%s%s[%s]", channel, is_random ? "??" : "?",
                                            expand_targets(w, &e->arguments)));
  return is_random && use == VALUE ? binary(w, IR_NE, t, primary("0"), false) : t;
}

/* ---- other processes ---- */

/* `process` is P or P[pid]. Several inlines may have the label. Spin drops the index of a
 * remote array from a formula. */
static const char *remote_at(struct expand_writer *w, const struct promela_expr *e,
                             const char *process) {
  if (e->kind == PROMELA_REMOTE_VAR) {
    w->needs_claim |= e->b->a != NULL;
    return EXPAND_TEXT(w, "%s:%s", process, expand_value(w, e->b));
  }
  const char *text = "";
  for (uint32_t i = 0; i < e->proctype->labels.n; i++) {
    const struct promela_label *label = e->proctype->labels.at[i];
    if (strcmp(label->name, e->label->name) == 0 &&
        (label->call == NULL) == (e->label->call == NULL))
      text = expand_join(w, text, " || ",
                         EXPAND_TEXT(w, "%s@%s", process, expand_label_name(w, label)));
  }
  return strstr(text, " || ") != NULL ? EXPAND_TEXT(w, "(%s)", text) : text;
}

/* Process 0 may belong to a copy of its proctype. */
static const char *remote(struct expand_writer *w, const struct promela_expr *e) {
  const char *name = e->proctype->name, *pid = e->a == NULL ? NULL : expand_value(w, e->a);
  const char *text = remote_at(w, e, pid == NULL ? name : EXPAND_TEXT(w, "%s[%s]", name, pid));
  int32_t value = 0;
  const bool is_known = e->a == NULL || promela_evaluate(e->a, PROMELA_NO_PID, &value);
  w->needs_claim |= w->in_formula && is_word_of_formulas(name);
  if (e->proctype != w->first || w->first_copy == NULL || (is_known && value != 0))
    return text;
  if (w->proctype == w->first)
    expand_refuse(w, e->span, "this reference to process 0, which also runs 'initially'",
                  "put another active proctype in front of this one");
  const char *copy = remote_at(w, e, EXPAND_TEXT(w, "%s[0]", w->first_copy));
  return is_known ? copy : conditional(w, EXPAND_TEXT(w, "(%s) == 0", pid), copy, text);
}

const char *expand_instance(struct expand_writer *w) {
  const bool is_copy = w->pid == 0 && w->first_copy != NULL;
  return EXPAND_TEXT(w, "%s[%d]", is_copy ? w->first_copy : w->instance->name, w->pid);
}

static bool is_local(const struct promela_expr *e) {
  return e->kind == PROMELA_FIELD ? is_local(e->b)
                                  : e->kind == PROMELA_VARIABLE && e->variable->owner != NULL;
}

/* A claim has to repeat the guards of marked options, and enabled() ignores `timeout`. */
static void check_for_fairness(struct expand_writer *w, const struct promela_expr *e) {
  if (e->kind == PROMELA_TIMEOUT && (w->conditions.n > 0 || w->instance != NULL))
    expand_refuse(w, e->span, "'timeout' together with conditions of fairness",
                  "use a condition on variables");
  else if (w->instance != NULL && (e->kind == PROMELA_C_EXPR || e->kind == PROMELA_REMOTE_VAR ||
                                   (e->kind == PROMELA_FIELD && is_local(e))))
    expand_refuse(w, e->span, "fairness that depends on embedded C, a local struct or P:x",
                  "keep the value in a plain variable");
}

static const char *run(struct expand_writer *w, const struct promela_expr *e) {
  return EXPAND_TEXT(w, "run %s(%s)%s", e->proctype->name, expand_list(w, &e->arguments),
                     e->priority == NULL ? ""
                                         : EXPAND_TEXT(w, " priority %d", e->priority->value));
}

/* ---- all kinds ---- */

/* A predefined name or function. */
static const char *predefined(struct expand_writer *w, const struct promela_expr *e) {
  static const char *const words[] = {[PROMELA_PID_VALUE] = "_pid",
                                      [PROMELA_NR_PR] = "_nr_pr",
                                      [PROMELA_LAST] = "_last",
                                      [PROMELA_PRIORITY] = "_priority",
                                      [PROMELA_SCRATCH] = "_",
                                      [PROMELA_LEN] = "len",
                                      [PROMELA_ENABLED] = "enabled",
                                      [PROMELA_PC_VALUE] = "pc_value",
                                      [PROMELA_GET_PRIORITY] = "get_priority",
                                      [PROMELA_TIMEOUT] = "timeout",
                                      [PROMELA_NP] = "np_",
                                      [PROMELA_EVAL] = "eval"};
  if (e->kind == PROMELA_PC_VALUE && w->model->initially != NULL)
    expand_refuse(w, e->span, "pc_value() together with 'initially', which renumbers locations",
                  "refer to a label instead");
  return e->a == NULL ? words[e->kind]
                      : EXPAND_TEXT(w, "%s(%s)", words[e->kind], expand_value(w, e->a));
}

static struct term variable_term(struct expand_writer *w, const struct promela_expr *e,
                                 enum use use) {
  check_for_fairness(w, e);
  if (w->instance != NULL && is_local(e))
    return primary(EXPAND_TEXT(w, "%s:%s", expand_instance(w), access(w, e)));
  switch (e->kind) {
  case PROMELA_OLD:
  case PROMELA_UNCHANGED:
    return primary(w->step_word(w, e));
  case PROMELA_VARIABLE:
  case PROMELA_FIELD:
    return primary(access(w, e));
  case PROMELA_COND:
    return primary(conditional(w, term_of(w, e->a, TRUTH).text, expand_value(w, e->b),
                               expand_value(w, e->c)));
  case PROMELA_MIN:
  case PROMELA_MAX:
    return extremum(w, e);
  case PROMELA_SOME:
    return some_value(w, e);
  case PROMELA_OVER:
  case PROMELA_MESSAGE:
    if (diag_errors(w->diag) == 0)
      expand_refuse(w, e->span,
                    "a binder over messages, since Spin's expressions cannot read them",
                    "test for single messages by c?\?[…], or count them in a variable");
    return primary("0");
  case PROMELA_IMPLIES:
    return binary(w, IR_OR, negation(w, e->a), term_of(w, e->b, use == GUARD ? GUARD : TRUTH),
                  true);
  case PROMELA_EQUIVALENT:
    return binary(w, IR_EQ, negation(w, e->a), negation(w, e->b), false);
  case PROMELA_EMPTY:
  case PROMELA_NEMPTY:
  case PROMELA_FULL:
  case PROMELA_NFULL:
    return channel_test(w, e, use);
  case PROMELA_POLL:
    return poll(w, e, use);
  case PROMELA_RUN:
    return primary(run(w, e));
  case PROMELA_REMOTE_LABEL:
  case PROMELA_REMOTE_VAR:
    return primary(remote(w, e));
  case PROMELA_C_EXPR:
    w->needs_claim = true;
    return primary(EXPAND_TEXT(
        w, "c_expr %s{%s}",
        e->precondition == NULL ? "" : EXPAND_TEXT(w, "[%s] ", e->precondition), e->text));
  default:
    return promela_operator(e) != IR_CONST ? operation(w, e, use) : primary(predefined(w, e));
  }
}

static struct term term_of(struct expand_writer *w, const struct promela_expr *e,
                           enum use use) {
  int32_t value;
  if (w->n_nodes < EXPAND_MAX_NODES && e->shared != NULL && e->shared->size >= EXPAND_MAX_NODES)
    w->n_nodes = EXPAND_MAX_NODES - 1;
  if (++w->n_nodes == EXPAND_MAX_NODES) {
    diag_error(w->diag, e->span, "the expansion would have more than %d operators",
               EXPAND_MAX_NODES);
    diag_hint(w->diag, "Spin has no definitions, so each use of an argument repeats it");
  }
  if (w->n_nodes >= EXPAND_MAX_NODES)
    return primary("0");
  if (e->kind == PROMELA_CONST && e->symbol != NULL && e->symbol->value == e->value)
    return primary(e->symbol->name);
  if (!promela_evaluate(e, w->instance != NULL ? w->pid : PROMELA_NO_PID, &value))
    return variable_term(w, e, use);
  if (e->type.is_bool && (value == 0 || value == 1))
    return primary(value != 0 ? "true" : "false");
  return number(w, value);
}
