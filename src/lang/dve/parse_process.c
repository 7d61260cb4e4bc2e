/* parse_process.c - parses a DVE process, its sections and its transitions.
 *
 * DiVinE fixes the order of the sections. Here any order works, because names are resolved only
 * after the whole text is parsed. DiVinE 3's local channels are rejected.
 */
#include "lang/dve/parser.h"

/* ---- transitions ---- */

/* Parses the transitions of a DVE process.
 *
 * DiVinE 2 separates transitions by commas, ends the list with `;`, and lets all but the first
 * omit the source state. DiVinE 3 makes the commas and the `;` optional. Both forms are
 * accepted.
 */

/* guard = "guard" expr {"," expr} ";" */
static bool parse_guard(struct dve_parser *p, struct dve_transition *t) {
  const uint32_t begin = p->token.begin;
  if (!dve_parse_exprs(p, &t->guard))
    return false;
  t->guard_span = dve_span_from(p, begin);
  if (dve_at(p, DVE_ASSIGN)) {
    if (DVE_PARSE_ERROR(p, dve_token_span(p), "'=' assigns, and a guard only compares"))
      diag_hint(p->diag, "did you mean '=='?");
    return false;
  }
  return dve_expect(p, DVE_SEMICOLON, "after the guard");
}

/* values = expr | "{" expr {"," expr} "}", or nothing */
static bool parse_values(struct dve_parser *p, struct dve_exprs *values) {
  if (dve_at(p, DVE_SEMICOLON))
    return true;
  if (dve_open_list(p))
    return dve_parse_exprs(p, values) && dve_close_list(p, "after the values");
  struct dve_expr *e = dve_parse_expr(p);
  if (e == NULL)
    return false;
  *ARENA_PUSH(p->arena, values) = e;
  if (dve_at(p, DVE_COMMA)) {
    if (DVE_PARSE_ERROR(p, dve_token_span(p), "several values need braces"))
      diag_hint(p->diag, "write them as {first, second}");
    return false;
  }
  return true;
}

/* sync = "sync" name ("!" | "?") values ";" */
static bool parse_sync(struct dve_parser *p, struct dve_transition *t, uint32_t begin) {
  if (!dve_expect_name(p, "the name of a channel", &t->channel))
    return false;
  if (dve_at(p, DVE_ARROW)) {
    if (DVE_PARSE_ERROR(p, dve_token_span(p),
                        "channels of other processes ('P->c') are not supported"))
      diag_hint(p->diag, "declare the channel outside the processes");
    return false;
  }
  if (!dve_at(p, DVE_EXCLAM) && !dve_at(p, DVE_QUESTION))
    return dve_unexpected(p, "'!' (send) or '?' (receive) after the channel");
  t->sync = dve_at(p, DVE_EXCLAM) ? IR_SEND : IR_RECEIVE;
  dve_advance(p);
  if (!parse_values(p, &t->values) ||
      !dve_expect(p, DVE_SEMICOLON, "after the channel operation"))
    return false;
  t->sync_span = dve_span_from(p, begin);
  /* Leave out the ';'. */
  t->sync_span.end--;
  return true;
}

static bool is_operator(const struct dve_parser *p) {
  return p->token.kind >= DVE_PLUS && p->token.kind <= DVE_CARET;
}

/* Reports the token that stands where an assignment needs '=', with a hint. Returns false. */
static bool report_missing_assign(struct dve_parser *p) {
  bool is_colon = dve_at(p, DVE_COLON);
  bool is_equal = dve_at(p, DVE_EQ);
  bool silent = p->panic;
  dve_unexpected(p, "'=' after the variable");
  if (silent)
    return false;
  if (is_equal || is_colon)
    diag_hint(p->diag, "an effect assigns with '='");
  else if (is_operator(p))
    diag_hint(p->diag, "an effect is written out, such as 'x = x + 1'");
  return false;
}

/* assignment = reference "=" expr */
static bool parse_assignment(struct dve_parser *p, struct dve_assignments *list) {
  uint32_t begin = p->token.begin;
  struct dve_assignment a = {0};
  a.target = dve_parse_reference(p);
  if (a.target == NULL)
    return false;
  if (!dve_take(p, DVE_ASSIGN))
    return report_missing_assign(p);
  const uint32_t value = p->token.begin;
  a.value = dve_parse_expr(p);
  if (a.value == NULL)
    return false;
  a.value_span = dve_span_from(p, value);
  a.span = dve_span_from(p, begin);
  *ARENA_PUSH(p->arena, list) = a;
  return true;
}

/* effect = "effect" assignment {"," assignment} ";" */
static bool parse_effect(struct dve_parser *p, struct dve_transition *t) {
  do {
    if (!parse_assignment(p, &t->effects))
      return false;
  } while (dve_take(p, DVE_COMMA));
  return dve_expect(p, DVE_SEMICOLON, "after the effect");
}

static bool parse_part(struct dve_parser *p, struct dve_transition *t) {
  uint32_t begin = p->token.begin;
  struct span keyword = dve_token_span(p);
  bool repeated = false;
  bool ok;
  switch (p->token.kind) {
  case DVE_GUARD:
    repeated = t->guard.n > 0;
    dve_advance(p);
    ok = parse_guard(p, t);
    break;
  case DVE_SYNC:
    repeated = t->sync != IR_NO_SYNC;
    dve_advance(p);
    ok = parse_sync(p, t, begin);
    break;
  case DVE_EFFECT:
    repeated = t->effects.n > 0;
    dve_advance(p);
    ok = parse_effect(p, t);
    t->effect_span = dve_span_from(p, begin);
    break;
  default:
    return dve_unexpected(p, "'guard', 'sync', 'effect' or '}'");
  }
  if (ok && repeated) {
    (void)DVE_PARSE_ERROR(p, keyword, "a transition has one part of each kind");
    p->panic = false;
  }
  return ok;
}

/* body = "{" [guard] [sync] [effect] "}", with the parts in any order
 *
 * A name, arrow or comma in place of a part is taken as the next transition, after a missing
 * '}'.
 */
static bool parse_body(struct dve_parser *p, struct dve_transition *t) {
  t->body_span = dve_token_span(p);
  if (!dve_expect(p, DVE_OPEN_BLOCK, "after the states of the transition"))
    return false;
  while (!dve_at(p, DVE_CLOSE_BLOCK) && !dve_at(p, DVE_END) && !dve_at_section(p)) {
    if (dve_at(p, DVE_ID) || dve_at(p, DVE_ARROW) || dve_at(p, DVE_COMMA)) {
      dve_unexpected(p, "'guard', 'sync', 'effect' or '}'");
      p->panic = false;
      return true;
    }
    if (!parse_part(p, t))
      dve_recover_part(p);
  }
  return dve_expect(p, DVE_CLOSE_BLOCK, "after the transition");
}

/* transition = [name] "->" name body; the source defaults to that of the previous transition */
static bool parse_transition(struct dve_parser *p, struct dve_transitions *list) {
  uint32_t begin = p->token.begin;
  struct dve_transition t = {0};
  if (dve_at(p, DVE_ARROW) && list->n > 0)
    t.from = list->at[list->n - 1].from;
  else if (!dve_expect_name(p, "the state where a transition starts", &t.from))
    return false;
  if (dve_at(p, DVE_WIDE_ARROW)) {
    (void)DVE_PARSE_ERROR(p, dve_token_span(p),
                          "probabilistic transitions ('=>') are not supported");
    return false;
  }
  if (!dve_expect(p, DVE_ARROW, "between the states of a transition") ||
      !dve_expect_name(p, "the state where the transition leads", &t.to) || !parse_body(p, &t))
    return false;
  t.span = dve_span_from(p, begin);
  t.body_span.end = t.span.end;
  *ARENA_PUSH(p->arena, list) = t;
  return true;
}

/* Skips the rest of a transition that has a syntax error. p->depth, the nesting of the
 * abandoned expression, starts again. */
static void recover_transition(struct dve_parser *p) {
  p->panic = false;
  p->depth = 0;
  uint32_t blocks = 0;
  while (!dve_at(p, DVE_END) && !dve_at_section(p)) {
    if (blocks == 0 &&
        (dve_at(p, DVE_CLOSE_BLOCK) || dve_at(p, DVE_SEMICOLON) || dve_at(p, DVE_COMMA)))
      return;
    if (dve_at(p, DVE_OPEN_BLOCK))
      blocks++;
    if (dve_take(p, DVE_CLOSE_BLOCK)) {
      blocks--;
      if (blocks == 0)
        return;
      continue;
    }
    dve_advance(p);
  }
}

/* transitions = "trans" [transition {[","] transition}] [";"] */
static void dve_parse_transitions(struct dve_parser *p, struct dve_transitions *list) {
  dve_advance(p);
  while (!dve_at(p, DVE_SEMICOLON) && !dve_at(p, DVE_CLOSE_BLOCK) && !dve_at(p, DVE_END) &&
         !dve_at_section(p)) {
    if (!parse_transition(p, list))
      recover_transition(p);
    (void)dve_take(p, DVE_COMMA);
  }
  (void)dve_take(p, DVE_SEMICOLON);
}

/* ---- processes ---- */

/* names = name {"," name} */
static bool parse_names(struct dve_parser *p, struct dve_names_list *list) {
  do {
    struct span name;
    if (!dve_expect_name(p, "the name of a state", &name))
      return false;
    *ARENA_PUSH(p->arena, list) = name;
  } while (dve_take(p, DVE_COMMA));
  return true;
}

/* A section that lists states: keyword names ";" */
static bool parse_state_list(struct dve_parser *p, struct dve_names_list *list) {
  dve_advance(p);
  return parse_names(p, list) && dve_expect(p, DVE_SEMICOLON, "after the states");
}

/* init = "init" name ";"
 *
 * process->init is an empty span until it is given. */
static bool parse_init(struct dve_parser *p, struct dve_process *process) {
  struct span keyword = dve_token_span(p);
  dve_advance(p);
  if (dve_present(process->init)) {
    if (DVE_PARSE_ERROR(p, keyword, "a process has one initial state"))
      diag_add(p->diag, DIAG_NOTE, process->init, "it was given here");
    return false;
  }
  struct span name;
  if (!dve_expect_name(p, "the name of the initial state", &name))
    return false;
  process->init = name;
  if (dve_at(p, DVE_COMMA)) {
    (void)DVE_PARSE_ERROR(p, dve_token_span(p), "a process has one initial state");
    return false;
  }
  return dve_expect(p, DVE_SEMICOLON, "after the initial state");
}

/* The states of all sets share one list, and `sets` records where each set ends. */
static void end_set(struct dve_parser *p, struct dve_acceptance *acceptance) {
  *ARENA_PUSH(p->arena, &acceptance->sets) = acceptance->states.n;
}

/* set = "(" [names] ")"; pair = "(" [names] ";" [names] ")" */
static bool parse_acceptance_set(struct dve_parser *p, struct dve_acceptance *acceptance,
                                 bool is_pair) {
  if (!dve_expect(p, DVE_OPEN, "before a set of states"))
    return false;
  if (dve_at(p, DVE_ID) && !parse_names(p, &acceptance->states))
    return false;
  end_set(p, acceptance);
  if (is_pair) {
    if (!dve_expect(p, DVE_SEMICOLON, "between the sets of a pair"))
      return false;
    if (dve_at(p, DVE_ID) && !parse_names(p, &acceptance->states))
      return false;
    end_set(p, acceptance);
  }
  return dve_expect(p, DVE_CLOSE, "after a set of states");
}

static enum dve_accepts kind_of(enum dve_token_kind kind) {
  return kind == DVE_GENBUCHI  ? DVE_ACCEPTS_GENBUCHI
         : kind == DVE_MULLER  ? DVE_ACCEPTS_MULLER
         : kind == DVE_RABIN   ? DVE_ACCEPTS_RABIN
         : kind == DVE_STREETT ? DVE_ACCEPTS_STREETT
                               : DVE_ACCEPTS_BUCHI;
}

/* accept = "accept" ["buchi"] names ";"
 *        | "accept" ("genbuchi" | "muller") set {"," set} ";"
 *        | "accept" ("rabin" | "streett") pair {"," pair} ";" */
static bool parse_accept(struct dve_parser *p, struct dve_acceptance *acceptance) {
  dve_advance(p);
  const enum dve_accepts kind = kind_of(p->token.kind);
  if (acceptance->states.n + acceptance->sets.n > 0 && acceptance->kind != kind) {
    (void)DVE_PARSE_ERROR(p, dve_token_span(p),
                          "a process has one kind of acceptance, and another was given before");
    return false;
  }
  acceptance->kind = kind;
  if (acceptance->kind == DVE_ACCEPTS_BUCHI) {
    (void)dve_take(p, DVE_BUCHI);
    if (!parse_names(p, &acceptance->states))
      return false;
  } else {
    const bool is_pair =
        acceptance->kind == DVE_ACCEPTS_RABIN || acceptance->kind == DVE_ACCEPTS_STREETT;
    acceptance->span = dve_token_span(p);
    dve_advance(p);
    do {
      if (!parse_acceptance_set(p, acceptance, is_pair))
        return false;
    } while (dve_take(p, DVE_COMMA));
  }
  return dve_expect(p, DVE_SEMICOLON, "after the accepting states");
}

/* assert = "assert" name ":" expr {"," name ":" expr} ";" */
static bool parse_assert(struct dve_parser *p, struct dve_assertions *list) {
  dve_advance(p);
  do {
    uint32_t begin = p->token.begin;
    struct dve_assertion a = {0};
    if (!dve_expect_name(p, "the name of a state", &a.state) ||
        !dve_expect(p, DVE_COLON, "after the state of an assertion"))
      return false;
    a.condition = dve_parse_expr(p);
    if (a.condition == NULL)
      return false;
    a.span = dve_span_from(p, begin);
    *ARENA_PUSH(p->arena, list) = a;
  } while (dve_take(p, DVE_COMMA));
  if (dve_at(p, DVE_ASSIGN)) {
    if (DVE_PARSE_ERROR(p, dve_token_span(p), "'=' assigns, and an assertion only compares"))
      diag_hint(p->diag, "did you mean '=='?");
    return false;
  }
  return dve_expect(p, DVE_SEMICOLON, "after the assertion");
}

static bool parse_local_channel(struct dve_parser *p) {
  if (DVE_PARSE_ERROR(p, dve_token_span(p), "a channel cannot be declared inside a process"))
    diag_hint(p->diag, "declare it outside the processes");
  dve_advance(p);
  return false;
}

static bool parse_section(struct dve_parser *p, struct dve_process *process) {
  switch (p->token.kind) {
  case DVE_STATE:
    return parse_state_list(p, &process->states);
  case DVE_COMMIT: {
    const uint32_t begin = p->token.begin;
    const bool ok = parse_state_list(p, &process->commits);
    process->commit_span = dve_span_from(p, begin);
    return ok;
  }
  case DVE_INIT:
    return parse_init(p, process);
  case DVE_ACCEPT:
    return parse_accept(p, &process->acceptance);
  case DVE_ASSERT:
    return parse_assert(p, &process->assertions);
  case DVE_CHANNEL:
    return parse_local_channel(p);
  case DVE_TRANS:
    dve_parse_transitions(p, &process->transitions);
    return true;
  default:
    return dve_unexpected(p, "a declaration, 'state', 'init', 'trans' or '}'");
  }
}

static bool parse_header(struct dve_parser *p, struct dve_process *process) {
  dve_advance(p);
  if (!dve_expect_name(p, "the name of the process", &process->name))
    return false;
  if (dve_at(p, DVE_OPEN)) {
    (void)DVE_PARSE_ERROR(p, dve_token_span(p), "processes have no parameters");
    return false;
  }
  return dve_expect(p, DVE_OPEN_BLOCK, "after the name of the process");
}

/* After an error in the header, skips to the body of the process. */
static void recover_header(struct dve_parser *p) {
  p->panic = false;
  while (!dve_at(p, DVE_OPEN_BLOCK) && !dve_at(p, DVE_SEMICOLON) && !dve_at(p, DVE_STATE) &&
         !dve_at(p, DVE_PROCESS) && !dve_at(p, DVE_SYSTEM) && !dve_at(p, DVE_END))
    dve_advance(p);
  (void)dve_take(p, DVE_OPEN_BLOCK);
}

/* process = "process" name "{" {variables | section} "}" */
void dve_parse_process(struct dve_parser *p, struct dve_processes *list) {
  struct dve_process *process = ARENA_NEW(p->arena, struct dve_process);
  *ARENA_PUSH(p->arena, list) = process;
  if (!parse_header(p, process))
    recover_header(p);
  while (!dve_at(p, DVE_CLOSE_BLOCK) && !dve_at(p, DVE_END) && !dve_at(p, DVE_PROCESS) &&
         !dve_at(p, DVE_SYSTEM)) {
    if (dve_at_variables(p))
      dve_parse_variables(p, &process->variables);
    else if (!parse_section(p, process))
      dve_recover(p);
  }
  if (!dve_expect(p, DVE_CLOSE_BLOCK, "to end the process"))
    p->panic = false;
}
