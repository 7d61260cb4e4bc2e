/* differs.c - finds statements that Spin executes contrary to its language reference. See
 * remark.h.
 *
 * Only differences visible in the text are reported here. Those that depend on the execution
 * become model errors with their own messages. docs/reference/spin-differences.md lists them
 * all.
 */
#include "lang/promela/parse/parser.h"
#include "lang/promela/parse/remark.h"

/* ---- elements of bit arrays ---- */

static bool fits_in_bit(const struct promela_expr *e) {
  int32_t value;
  return promela_fold(e, &value) ? value == 0 || value == 1 : e->type.base == PROMELA_BIT;
}

/* `value` is NULL if it is unknown. */
static void note_bit_array(struct promela_parser *p, const struct promela_variable *v,
                           const struct promela_expr *value, struct span span) {
  if (v != NULL && v->is_array && v->type.base == PROMELA_BIT &&
      (value == NULL || !fits_in_bit(value)))
    promela_remark(
        p->model, p->diag, span,
        "an element of an array of bits is one bit: the value is cut; Spin keeps it whole",
        NULL);
}

/* True if field i of the channel is declared wider than a bit. */
static bool is_wide_field(const struct promela_expr *channel, uint32_t i) {
  const struct promela_channel *c =
      channel->variable == NULL ? NULL : channel->variable->channel;
  return c != NULL && i < c->fields.n && c->fields.at[i].base != PROMELA_BIT;
}

/* ---- values ---- */

static void note_number(struct promela_parser *p, const struct promela_expr *e) {
  if (e != NULL && e->kind == PROMELA_POLL && e->random)
    promela_remark(p->model, p->diag, e->span,
                   "this poll is 0 or 1; in Spin it is the position of the message", NULL);
}

void promela_note_expr(struct promela_parser *p, const struct promela_expr *e) {
  const enum ir_expr_kind op = promela_operator(e);
  if ((ir_arity(op) == 2 && !ir_operator_is(op, IR_LAZY)) || e->kind == PROMELA_VARIABLE) {
    note_number(p, e->a);
    note_number(p, e->b);
  }
  if (e->kind == PROMELA_TIMEOUT && !p->is_command_line && promela_in_claim(p))
    promela_remark(
        p->model, p->diag, e->span,
        "here timeout is true if no process can move; in Spin it also depends on the claim",
        NULL);
}

/* Spin initialises the globals type by type, in this order. */
static bool has_later_type(const struct promela_expr *e, const void *base) {
  static const uint8_t rank[] = {
      [PROMELA_UNSIGNED] = 0, [PROMELA_BIT] = 1,  [PROMELA_BYTE] = 2,
      [PROMELA_PID] = 2,      [PROMELA_CHAN] = 3, [PROMELA_MTYPE] = 4,
      [PROMELA_SHORT] = 5,    [PROMELA_INT] = 6,  [PROMELA_STRUCT] = 7};
  return e->kind == PROMELA_VARIABLE &&
         rank[e->type.base] > rank[*(const enum promela_base *)base];
}

static bool reads_later_type(const struct promela_expr *e, enum promela_base base) {
  return promela_find(e, has_later_type, &base) != NULL;
}

void promela_note_initial(struct promela_parser *p, const struct promela_variable *v) {
  note_number(p, v->initial);
  note_bit_array(p, v, v->initial, v->span);
  if (v->owner == NULL && reads_later_type(v->initial, v->type.base))
    promela_remark(p->model, p->diag, v->initial->span,
                   "globals are initialised in the order of the text; Spin goes by their "
                   "types, and reads 0 here",
                   NULL);
}

/* ---- receives that change their own operands ---- */

static bool mentions(const struct promela_expr *e, const struct promela_variable *v) {
  return promela_find(e, promela_is_use_of, v) != NULL;
}

/* Whether the variable occurs in the receive's channel expression or in an eval(). */
static bool depends_on(const struct promela_stmt *stmt, const struct promela_variable *v) {
  if (mentions(stmt->a, v))
    return true;
  for (uint32_t i = 0; i < stmt->arguments.n; i++)
    if (stmt->arguments.at[i]->kind == PROMELA_EVAL && mentions(stmt->arguments.at[i], v))
      return true;
  return false;
}

/* Whether the variable occurs in the index of one of the receive's targets. */
static bool is_in_target_index(const struct promela_stmt *stmt,
                               const struct promela_variable *v) {
  for (uint32_t i = 0; i < stmt->arguments.n; i++)
    if (stmt->arguments.at[i]->kind == PROMELA_VARIABLE &&
        mentions(stmt->arguments.at[i]->a, v))
      return true;
  return false;
}

static bool shows_transfer(const struct promela_expr *e, const void *channel) {
  return e->kind == PROMELA_LAST ||
         ((e->kind == PROMELA_LEN || e->kind == PROMELA_POLL) && e->a->variable == channel);
}

/* Whether it reads _last or the contents of that channel. */
static bool sees_transfer(const struct promela_expr *e, const struct promela_expr *channel) {
  return promela_find(e, shows_transfer, channel->variable) != NULL;
}

static void note_receive(struct promela_parser *p, const struct promela_stmt *stmt) {
  for (uint32_t i = 0; i < stmt->arguments.n; i++) {
    const struct promela_expr *target = stmt->arguments.at[i];
    if (is_wide_field(stmt->a, i))
      note_bit_array(p, target->variable, NULL, target->span);
    if (sees_transfer(target, stmt->a))
      promela_remark(p->model, p->diag, target->span,
                     "this reads what the receive itself changes; Spin sees a rendezvous half "
                     "done, and a buffer as its C compiler chooses",
                     NULL);
    if (target->kind == PROMELA_VARIABLE && depends_on(stmt, target->variable))
      promela_remark(p->model, p->diag, stmt->span,
                     "this receive changes a variable that selects its channel or message; "
                     "Spin does not undo it correctly, and its search loses states",
                     NULL);
    else if (target->kind == PROMELA_VARIABLE && is_in_target_index(stmt, target->variable))
      promela_remark(p->model, p->diag, stmt->span,
                     "this receive changes the index of what it assigns; Spin restores the "
                     "wrong element, and its search loses states or adds some",
                     NULL);
  }
}

/* ---- labels first in an option ---- */

/* Remarks on labels at the start of an option of an if or do. Also descends into blocks that
 * begin the option. */
void promela_note_option(struct promela_parser *p, const struct promela_sequence *option) {
  while (option != NULL && option->n > 0) {
    uint32_t k = 0;
    while (k + 1 < option->n && option->at[k]->kind == PROMELA_EXCLUSIVE)
      k++;
    const struct promela_stmt *first = option->at[k];
    for (uint32_t i = 0; i < first->labels.n; i++)
      promela_remark(
          p->model, p->diag, first->labels.at[i]->span,
          first->labels.at[i]->is_accept
              ? "as in Spin, this label marks the location after the first step of the option, "
                "however a process gets there"
          : promela_is_special(first->labels.at[i])
              ? "a process that waits to choose this option is not at its label; Spin "
                "applies this label to the statement after the first, as --spin does "
                "unless Spin refuses the model"
              : "a process that waits to choose this option is not at its label: only a "
                "goto leads to this label, and Spin reports it as placed incorrectly",
          "put it in front of the selection to be at it there");
    const bool is_block = first->kind == PROMELA_BLOCK || first->kind == PROMELA_ATOMIC ||
                          first->kind == PROMELA_D_STEP || first->kind == PROMELA_UNLESS;
    option = is_block ? first->body : NULL;
  }
}

/* ---- statements and declarations ---- */

void promela_note_stmt(struct promela_parser *p, const struct promela_stmt *stmt) {
  switch (stmt->kind) {
  case PROMELA_ASSIGN:
  case PROMELA_INCREMENT:
  case PROMELA_DECREMENT:
    note_bit_array(p, stmt->target == NULL ? NULL : stmt->target->variable, stmt->a,
                   stmt->span);
    note_number(p, stmt->a);
    break;
  case PROMELA_SEND:
    for (uint32_t i = 0; i < stmt->arguments.n; i++)
      note_number(p, stmt->arguments.at[i]);
    break;
  case PROMELA_RECEIVE:
    note_receive(p, stmt);
    break;
  default:
    break;
  }
}

/* Remarks on an array or struct that is declared after the first statement. Without an initial
 * value, only a declaration that may execute again matters: one in a loop or after a label. */
void promela_note_declaration(struct promela_parser *p, const struct promela_stmt *stmt) {
  const bool may_repeat =
      p->has_labels || p->loop != NULL || (p->d_step != NULL && p->d_step->loop != NULL);
  for (uint32_t i = 0; i < stmt->variables.n && !stmt->at_start; i++) {
    const struct promela_variable *v = stmt->variables.at[i];
    if (v->length > 1 && v->initial != NULL)
      promela_remark(p->model, p->diag, v->span,
                     "every element gets this value; after the first statement, Spin gives it "
                     "only to element 0",
                     NULL);
    else if (may_repeat && (v->type.base == PROMELA_STRUCT || v->length > 1))
      promela_remark(p->model, p->diag, v->span,
                     "the whole variable is reinitialised each time; Spin reinitialises only "
                     "the first element of an array, and no field of a struct",
                     NULL);
  }
}
