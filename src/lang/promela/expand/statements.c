/* statements.c - sequences and statements. See writer.h.
 *
 * The output must have the same locations as the model, so some blocks keep their braces, and a
 * declaration that is a step becomes an assignment.
 */
#include "lang/promela/expand/writer.h"
#include "lang/promela/flow/flow.h"
#include "lang/promela/parse/evaluate.h"

static void write_stmt(struct expand_writer *, const struct promela_stmt *);

/* ---- sequences ---- */

bool expand_is_set_at_start(const struct promela_variable *v) {
  const struct promela_proctype *p = v->owner;
  if (v->channel != NULL || p->kind == PROMELA_INITIALLY)
    return v->channel != NULL;
  for (uint32_t i = 0; v->depth == 1 && i < p->body.n; i++)
    for (uint32_t k = 0; k < p->body.at[i]->variables.n; k++)
      if (p->body.at[i]->variables.at[k] == v)
        return p->body.at[i]->at_start || flow_is_filled_once(p, v);
  return false;
}

static bool is_step(const struct promela_stmt *stmt) {
  for (uint32_t i = 0; i < stmt->variables.n; i++)
    if (!expand_is_set_at_start(stmt->variables.at[i]))
      return true;
  return stmt->kind != PROMELA_DECLARE && stmt->kind != PROMELA_EXCLUSIVE &&
         (stmt->kind != PROMELA_BLOCK || stmt->body->n > 0 || stmt->labels.n > 0);
}

bool expand_statements(struct expand_writer *w, const struct promela_sequence *sequence) {
  const char *separator = NULL;
  for (uint32_t i = 0; i < sequence->n; i++) {
    const struct promela_stmt *stmt = sequence->at[i];
    if (!is_step(stmt))
      continue;
    expand_put(w, separator == NULL ? "" : separator);
    write_stmt(w, stmt);
    w->is_beside_else = false;
    const bool is_guard = stmt->kind == PROMELA_ELSE ||
                          (stmt->kind == PROMELA_EXPR && stmt->a->kind != PROMELA_RUN);
    separator = separator == NULL && is_guard ? " ->" : ";";
  }
  return separator != NULL;
}

static bool is_skip(const struct promela_stmt *stmt) {
  return stmt->kind == PROMELA_EXPR && stmt->a->kind == PROMELA_CONST && stmt->a->value == 1;
}

/* Spin's verifier refuses a round of a loop that is only `skip`, but not another true one. */
static void write_sequence(struct expand_writer *w, const struct promela_sequence *sequence) {
  const struct promela_stmt *last = NULL;
  uint32_t n = 0;
  for (uint32_t i = 0; i < sequence->n; i++)
    if (is_step(sequence->at[i])) {
      last = sequence->at[i];
      n++;
    }
  w->is_round &=
      last == NULL || (n == 1 && last->labels.n == 0 && expand_noted(w, last) == NULL);
  if (w->is_round && (last == NULL || is_skip(last))) {
    expand_line(w, "1 == 1");
  } else {
    w->is_round &= last != NULL && (last->kind == PROMELA_BLOCK ||
                                    last->kind == PROMELA_ATOMIC || last->kind == PROMELA_IF);
    if (!expand_statements(w, sequence))
      expand_line(w, "skip");
  }
  w->is_round = w->is_beside_else = false;
}

static void write_block(struct expand_writer *w, const char *head,
                        const struct promela_sequence *body) {
  expand_begin(w, head);
  w->follows_loop = false;
  write_sequence(w, body);
  expand_end(w);
}

bool expand_is_block(const struct promela_stmt *stmt) {
  return stmt->kind == PROMELA_BLOCK || stmt->kind == PROMELA_ATOMIC ||
         stmt->kind == PROMELA_D_STEP;
}

const struct promela_stmt *expand_first(const struct promela_sequence *sequence) {
  for (uint32_t i = 0; i < sequence->n; i++)
    if (is_step(sequence->at[i]))
      return sequence->at[i];
  return NULL;
}

/* Braces make a first jump a step, give a first loop another location, and keep a skip from
 * being dropped. None of that counts in a d_step, where Spin mistranslates nested ones. */
static bool needs_braces(const struct expand_writer *w, const struct promela_stmt *block) {
  const struct promela_stmt *first = expand_first(block->body);
  if (w->in_d_step)
    return false;
  if (block->kind != PROMELA_BLOCK || first == NULL || block->labels.n > 0 ||
      first->labels.n > 0)
    return true;
  for (uint32_t i = 0; i < block->body->n; i++) {
    const struct promela_stmt *stmt = block->body->at[i];
    if (is_skip(stmt) || stmt->kind == PROMELA_PRINTF || stmt->kind == PROMELA_PRINTM)
      return true;
  }
  return first->kind == PROMELA_DO ||
         (first->kind >= PROMELA_BLOCK && first->kind <= PROMELA_ELSE);
}

/* ---- labels ---- */

static bool jumps_to(const struct promela_sequence *sequence, const struct promela_stmt *to) {
  for (uint32_t i = 0; sequence != NULL && i < sequence->n; i++) {
    const struct promela_stmt *stmt = sequence->at[i];
    if ((stmt->kind == PROMELA_GOTO && stmt->label->stmt == to) || jumps_to(stmt->body, to) ||
        jumps_to(stmt->escape, to))
      return true;
    for (uint32_t k = 0; k < stmt->options.n; k++)
      if (jumps_to(stmt->options.at[k], to))
        return true;
  }
  return false;
}

/* Spin refuses a label at the start of a block, except on a loop. So the labels of the first
 * statements within `stmt` are written in front of it too. False if there are none. */
static bool write_labels(struct expand_writer *w, const struct promela_stmt *stmt) {
  const struct promela_stmt *atomic = NULL;
  bool has_labels = false;
  if (w->labelled != NULL) {
    w->labelled = w->labelled == stmt ? NULL : w->labelled;
    return false;
  }
  for (const struct promela_stmt *s = stmt; s != NULL && (s == stmt || s->kind != PROMELA_DO);
       s = expand_is_block(s) || s->kind == PROMELA_UNLESS ? expand_first(s->body) : NULL) {
    if (atomic != NULL && s->labels.n > 0 && jumps_to(atomic->body, s))
      expand_refuse(w, s->labels.at[0]->span, "a goto to the start of its own atomic sequence",
                    "write a do loop, or put a skip in front of the label");
    for (uint32_t i = 0; i < s->labels.n; i++)
      expand_line(w, "%s:", expand_label_name(w, s->labels.at[i]));
    has_labels |= s->labels.n > 0;
    w->labelled = s == stmt ? NULL : s;
    if (atomic == NULL && (s->kind == PROMELA_ATOMIC || s->kind == PROMELA_D_STEP))
      atomic = s;
  }
  return has_labels;
}

/* ---- d_step ---- */

/* The statement with which a d_step certainly begins, or NULL. */
static const struct promela_stmt *opening(const struct promela_stmt *stmt) {
  while (stmt != NULL &&
         (expand_is_block(stmt) || (stmt->kind == PROMELA_IF && stmt->options.n == 1)))
    stmt = expand_first(expand_is_block(stmt) ? stmt->body : stmt->options.at[0]);
  return stmt;
}

/* Spin takes a jump to a d_step for one into it, unless there are braces around it. Returns the
 * number of blocks to close. */
static uint32_t open_d_step(struct expand_writer *w, const struct promela_stmt *first) {
  uint32_t n = 1;
  if (first != NULL && expand_has_choice(w, first)) {
    expand_begin(w, "atomic");
    expand_choice(w, first);
    n++;
  }
  if (w->follows_loop) {
    expand_begin(w, "");
    n++;
  }
  expand_begin(w, "d_step");
  w->in_d_step = true;
  w->follows_loop = false;
  return n;
}

static void close_d_step(struct expand_writer *w, uint32_t n) {
  while (n-- > 0)
    expand_end(w);
  w->in_d_step = w->follows_loop = false;
  w->chosen = NULL;
}

/* Spin takes a break at the end of a d_step for a jump out of it. */
static void write_d_step(struct expand_writer *w, const struct promela_stmt *stmt) {
  const uint32_t n = open_d_step(w, opening(stmt));
  write_sequence(w, stmt->body);
  if (w->follows_loop) {
    expand_put(w, ";");
    expand_line(w, "skip");
  }
  close_d_step(w, n);
}

static void write_message(struct expand_writer *w, const struct promela_stmt *stmt) {
  const uint32_t n = !w->in_d_step && expand_has_choice(w, stmt) ? open_d_step(w, stmt) : 0;
  expand_message(w, stmt);
  if (n > 0)
    close_d_step(w, n);
}

static void write_declare(struct expand_writer *w, const struct promela_stmt *stmt) {
  const char *separator = "";
  for (uint32_t i = 0; i < stmt->variables.n; i++) {
    const struct promela_variable *v = stmt->variables.at[i];
    if (expand_is_set_at_start(v))
      continue;
    expand_put(w, separator);
    separator = ";";
    const bool has_parts = v->length > 1 || v->type.base == PROMELA_STRUCT;
    const uint32_t n = has_parts && !w->in_d_step ? open_d_step(w, NULL) : 0;
    expand_line(w, "%s", expand_assignments(w, v, true));
    if (n > 0)
      close_d_step(w, n);
  }
}

/* ---- selections and loops ---- */

static bool has_else(const struct promela_stmt *selection) {
  for (uint32_t i = 0; i < selection->options.n; i++) {
    const struct promela_stmt *first = expand_first(selection->options.at[i]);
    if (first != NULL && first->kind == PROMELA_ELSE)
      return true;
  }
  return false;
}

static void write_selection(struct expand_writer *w, const struct promela_stmt *stmt) {
  const bool is_loop = stmt->kind == PROMELA_DO;
  const bool is_round = w->is_round || (is_loop && w->proctype->kind < PROMELA_NEVER);
  const bool is_beside_else = w->is_beside_else || has_else(stmt);
  bool ends_with_loop = is_loop;
  expand_line(w, is_loop ? "do" : "if");
  for (uint32_t i = 0; i < stmt->options.n; i++) {
    expand_line(w, ":: ");
    w->continues_line = true;
    w->follows_loop = false;
    w->depth += 3;
    w->is_round = is_round;
    w->is_beside_else = is_beside_else;
    write_sequence(w, stmt->options.at[i]);
    w->depth -= 3;
    ends_with_loop |= w->follows_loop;
  }
  expand_line(w, is_loop ? "od" : "fi");
  w->follows_loop = ends_with_loop;
}

/* Spin keeps a whole byte for each element of an array of bits. */
static bool is_in_bit_array(const struct promela_expr *target) {
  const struct promela_variable *v = target->variable;
  return v != NULL && v->is_array && v->type.base == PROMELA_BIT;
}

/* Whether Spin makes a select one step depends on its spelling, so it is written out. */
static void write_select(struct expand_writer *w, const struct promela_stmt *stmt) {
  const char *target = expand_value(w, stmt->target);
  const uint32_t n = promela_select_size(stmt);
  w->follows_loop = n == 0;
  if (n == 0) {
    expand_line(w, "%s = %s;", target, expand_value(w, stmt->a));
    expand_line(w, "do :: break :: %s < (%s) -> %s++ od", target, expand_value(w, stmt->b),
                target);
    return;
  }
  const int32_t mask = is_in_bit_array(stmt->target) ? 1 : -1;
  expand_line(w, "if");
  for (uint32_t i = 0; i < n; i++)
    expand_line(w, ":: %s = %d", target, (stmt->a->value + (int32_t)i) & mask);
  expand_line(w, "fi");
}

/* Spin puts the label of a `for` after its first assignment, unless it is on a block. */
static void write_for(struct expand_writer *w, const struct promela_stmt *stmt,
                      bool has_labels) {
  const struct promela_expr *a = stmt->a;
  const char *range =
      stmt->kind == PROMELA_FOR
          ? EXPAND_TEXT(w, ": %s .. %s", expand_value(w, a), expand_value(w, stmt->b))
      : a->variable->is_array && a->a == NULL
          ? EXPAND_TEXT(w, ": 0 .. %u", a->variable->length - 1)
          : EXPAND_TEXT(w, "in %s", expand_value(w, a));
  w->has_sent |= range[0] == 'i';
  if (has_labels)
    expand_begin(w, "");
  write_block(w, EXPAND_TEXT(w, "for (%s %s)", expand_value(w, stmt->target), range),
              stmt->body);
  if (has_labels)
    expand_end(w);
  w->follows_loop = true;
}

/* Braces around a whole side of an unless form no block of their own. */
static void write_side(struct expand_writer *w, const char *head,
                       const struct promela_sequence *side) {
  const struct promela_stmt *only = side->at[0];
  if (only->kind == PROMELA_BLOCK && w->labelled == only)
    w->labelled = NULL;
  write_block(w, head, only->kind == PROMELA_BLOCK ? only->body : side);
}

static void write_unless(struct expand_writer *w, const struct promela_stmt *stmt) {
  write_side(w, "", stmt->body);
  const bool ends_with_loop = w->follows_loop;
  write_side(w, "unless", stmt->escape);
  w->follows_loop |= ends_with_loop;
}

/* ---- simple statements ---- */

/* A literal true or false can change the locations, so a folded condition must not become one.
 */
static const char *condition(struct expand_writer *w, const struct promela_stmt *stmt) {
  int32_t value;
  if (is_skip(stmt))
    return "skip";
  if (stmt->a->kind != PROMELA_CONST && promela_evaluate(stmt->a, PROMELA_NO_PID, &value))
    return value != 0 ? "1 == 1" : "0 == 1";
  return expand_condition(w, stmt->a);
}

static const char *assignment(struct expand_writer *w, const struct promela_stmt *stmt) {
  const struct promela_variable *v = stmt->target->variable;
  const char *target = expand_value(w, stmt->target);
  const bool is_cut = is_in_bit_array(stmt->target);
  if (stmt->kind != PROMELA_ASSIGN)
    return is_cut
               ? EXPAND_TEXT(w, "%s = !%s", target, target)
               : EXPAND_TEXT(w, "%s%s", target, stmt->kind == PROMELA_INCREMENT ? "++" : "--");
  return EXPAND_TEXT(
      w, "%s = %s", target,
      is_cut && stmt->a->kind != PROMELA_RUN ? expand_truncated(w, stmt->a, &v->type)
      : stmt->a->type.is_bool && stmt->a->kind != PROMELA_POLL && stmt->a->kind != PROMELA_COND
          ? expand_condition(w, stmt->a)
          : expand_value(w, stmt->a));
}

static const char *simple(struct expand_writer *w, const struct promela_stmt *stmt) {
  switch (stmt->kind) {
  case PROMELA_EXPR:
    return condition(w, stmt);
  case PROMELA_ASSERT:
    return EXPAND_TEXT(w, "assert(%s)", expand_condition(w, stmt->a));
  case PROMELA_PRINTF:
    return EXPAND_TEXT(w, "printf(\"%s\"%s%s)", stmt->text, stmt->arguments.n > 0 ? ", " : "",
                       expand_list(w, &stmt->arguments));
  case PROMELA_PRINTM:
    return EXPAND_TEXT(w, "printm(%s)", expand_value(w, stmt->a));
  case PROMELA_GOTO:
    return EXPAND_TEXT(w, "goto %s", expand_label_name(w, stmt->label));
  case PROMELA_BREAK:
    return "break";
  case PROMELA_ELSE:
    return "else";
  case PROMELA_SET_PRIORITY:
    return EXPAND_TEXT(w, "set_priority(%s, %s)", expand_value(w, stmt->a),
                       expand_value(w, stmt->b));
  case PROMELA_C_CODE:
    return EXPAND_TEXT(w, "c_code %s{%s}",
                       stmt->precondition == NULL ? ""
                                                  : EXPAND_TEXT(w, "[%s] ", stmt->precondition),
                       stmt->text);
  default:
    return assignment(w, stmt);
  }
}

/* The test of a `where` changes nothing, so with the statement it is one step. */
static void write_simple(struct expand_writer *w, const struct promela_stmt *stmt) {
  if (stmt->where == NULL)
    expand_line(w, "%s", simple(w, stmt));
  else
    expand_line(w, w->in_d_step ? "%s -> %s" : "atomic { %s -> %s }",
                expand_condition(w, stmt->where), simple(w, stmt));
}

/* ---- all kinds ---- */

static void write_unlabelled(struct expand_writer *w, const struct promela_stmt *stmt,
                             bool has_labels) {
  switch (stmt->kind) {
  case PROMELA_IF:
  case PROMELA_DO:
    write_selection(w, stmt);
    return;
  case PROMELA_BLOCK:
  case PROMELA_ATOMIC:
  case PROMELA_D_STEP:
    if (stmt->kind == PROMELA_D_STEP && !w->in_d_step)
      write_d_step(w, stmt);
    else if (needs_braces(w, stmt))
      write_block(w, stmt->kind == PROMELA_ATOMIC ? "atomic" : "", stmt->body);
    else
      write_sequence(w, stmt->body);
    return;
  case PROMELA_UNLESS:
    write_unless(w, stmt);
    return;
  case PROMELA_FOR:
  case PROMELA_FOR_IN:
    write_for(w, stmt, has_labels);
    return;
  case PROMELA_SELECT:
    write_select(w, stmt);
    return;
  case PROMELA_DECLARE:
    write_declare(w, stmt);
    break;
  case PROMELA_SEND:
  case PROMELA_RECEIVE:
    write_message(w, stmt);
    break;
  default:
    write_simple(w, stmt);
    break;
  }
  w->follows_loop = false;
}

/* The first step of a marked option also sets the ghost (fairness.c). A jump is no step once
 * the assignment stands before it. */
static void write_marked(struct expand_writer *w, const struct promela_stmt *stmt,
                         const char *number) {
  const char *choice =
      EXPAND_TEXT(w, "if :: %s = %s :: %s = 0 fi", w->taken_ghost, number, w->taken_ghost);
  if (stmt->kind == PROMELA_GOTO || stmt->kind == PROMELA_BREAK) {
    expand_line(w, "%s;", choice);
    write_unlabelled(w, stmt, false);
    return;
  }
  expand_begin(w, "atomic");
  write_unlabelled(w, stmt, false);
  expand_put(w, ";");
  expand_line(w, "%s", choice);
  expand_end(w);
}

static void write_stmt(struct expand_writer *w, const struct promela_stmt *stmt) {
  const char *label = expand_noted(w, &stmt->labels), *number = expand_noted(w, stmt);
  if (label != NULL)
    expand_line(w, "%s:", label);
  const bool has_labels = write_labels(w, stmt);
  w->follows_loop |= has_labels || label != NULL;
  if (number != NULL)
    write_marked(w, stmt, number);
  else
    write_unlabelled(w, stmt, has_labels);
}
