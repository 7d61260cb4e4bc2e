/* equation.c - refutes goals with the state equation over the integers. See equation.h.
 *
 * Each term is tried first against the place invariants alone, which is much cheaper in a net
 * with many transitions. A solution of the equation is then tested against traps: a set of
 * places that cannot lose its last token must not be empty if it is marked initially (Esparza
 * and Melzer, "Verification of safety properties using integer programming"). Each trap that
 * excludes a solution is added as a constraint.
 */
#include "net/decide/equation.h"

#include "net/decide/smtlib.h"

#include "base/bits.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum {
  MAX_TRAPS = 16,          /* for one term */
  LIBRARY_BYTES = 64 << 20 /* Z3's code, and what its allocator does not count */
};

static const char NO_MEMORY[] = "the memory budget was reached";

struct child {
  const struct equation *equation;
  const struct net *net;
  struct solver_session *session;
  struct text text;
  struct text traps; /* found for the current term, and valid for all */
  uint32_t *tokens;  /* [place]: of a solution */
  bool *in_trap;     /* [place] */
};

/* The shared memory has the number of traps, the traps, and a row for each term: the result,
 * then the firing counts. This is the index of a trap's first word. */
static size_t trap_at(const struct equation *e, size_t i) {
  return 1 + i * (e->facts->net->n_places / 64 + 1);
}

static size_t row_at(const struct equation *e, uint32_t term) {
  return 2 * trap_at(e, (size_t)MAX_TRAPS * e->n) +
         term * (e->facts->net->n_transitions + (size_t)1);
}

static uint32_t *row_of(const struct equation *e, uint32_t term) {
  return (uint32_t *)e->solver.shared + row_at(e, term);
}

static const char *flush(struct child *c) {
  if (c->text.failed)
    solver_fail(c->session, NO_MEMORY);
  const char *output = solver_run(c->session, c->text.length > 0 ? c->text.at : "");
  c->text.length = 0;
  return output;
}

/* Reads the values of the variables with this letter, from "((x0 3) (x1 0))". */
static void read_values(struct child *c, char letter, uint32_t *value, uint32_t n) {
  if (n == 0)
    return;
  text_puts(&c->text, "(get-value (");
  for (uint32_t i = 0; i < n; i++)
    text_printf(&c->text, " %c%u", letter, i);
  text_puts(&c->text, "))");
  const char *at = flush(c);
  for (uint32_t i = 0; i < n && (at = strchr(at, letter)) != NULL; i++) {
    at += strcspn(at, " \n");
    const unsigned long long read = strtoull(at, NULL, 10);
    value[i] = (uint32_t)MIN_OF(read, UINT32_MAX);
  }
}

/* ---- traps ---- */

static bool touches(const struct child *c, const struct net_arcs *arcs, uint32_t t) {
  for (uint32_t k = arcs->start[t]; k < arcs->start[t + 1]; k++)
    if (c->in_trap[arcs->at[k].place] && arcs->at[k].weight > 0)
      return true;
  return false;
}

static bool remove_places(struct child *c, const struct net_arcs *arcs, uint32_t t) {
  bool any = false;
  for (uint32_t k = arcs->start[t]; k < arcs->start[t + 1]; k++) {
    any |= c->in_trap[arcs->at[k].place];
    c->in_trap[arcs->at[k].place] = false;
  }
  return any;
}

/* Finds the largest trap among the places that the solution leaves empty: every transition that
 * takes from it also puts into it. If that is marked initially, adds it and returns true. */
static bool add_trap(struct child *c) {
  const struct net *net = c->net;
  bool is_marked = false;
  read_values(c, 'm', c->tokens, net->n_places);
  for (uint32_t p = 0; p < net->n_places; p++)
    c->in_trap[p] = c->tokens[p] == 0;
  for (bool has_shrunk = true; has_shrunk;) {
    has_shrunk = false;
    for (uint32_t t = 0; t < net->n_transitions; t++)
      if (!touches(c, &net->out, t)) {
        has_shrunk |= remove_places(c, &net->in, t);
        has_shrunk |= remove_places(c, &net->reset, t);
      }
  }
  for (uint32_t p = 0; p < net->n_places; p++)
    is_marked |= c->in_trap[p] && net->place[p].initial > 0;
  if (!is_marked)
    return false;
  const size_t from = c->traps.length;
  uint64_t *shared = c->equation->solver.shared;
  text_puts(&c->traps, "(assert (< 0 (+ 0");
  for (uint32_t p = 0; p < net->n_places; p++)
    if (c->in_trap[p]) {
      text_printf(&c->traps, " m%u", p);
      bits_set(shared + trap_at(c->equation, shared[0]), p);
    }
  shared[0]++;
  text_puts(&c->traps, ")))");
  if (c->traps.failed)
    solver_fail(c->session, NO_MEMORY);
  text_puts(&c->text, c->traps.at + from);
  return true;
}

/* ---- solving ---- */

/* The limits hold only during the check, because other commands fail if they reach one. */
static enum equation_result check(struct child *c, enum equation_result if_refuted,
                                  uint64_t divisor) {
  const struct equation *e = c->equation;
  const uint64_t effort = e->effort / divisor + 1;
  text_printf(&c->text, "(set-option :rlimit %" PRIu64 ")", MIN_OF(effort, INT32_MAX));
  if (e->seconds > 0 && e->seconds < 1e6)
    text_printf(&c->text, "(set-option :timeout %u)",
                1 + (unsigned)(1000 * e->seconds / (double)divisor));
  text_printf(&c->text, "(check-sat)(set-option :rlimit 0)(set-option :timeout %u)",
              UINT32_MAX);
  const char *answer = flush(c);
  return strcmp(answer, "unsat\n") == 0 ? if_refuted
         : strcmp(answer, "sat\n") == 0 ? EQUATION_SOLVED
                                        : EQUATION_OPEN;
}

static void begin_term(struct child *c, const struct net_term *term) {
  text_puts(&c->text, "(push)");
  if (term == NULL) {
    smtlib_growth(&c->text, c->equation->facts);
    return;
  }
  text_puts(&c->text, "(assert");
  smtlib_term(&c->text, c->equation->facts, term);
  text_puts(&c->text, ")");
}

static void try_invariants(struct child *c, uint32_t i) {
  begin_term(c, c->equation->term[i]);
  if (check(c, EQUATION_BY_INVARIANTS, 4) == EQUATION_BY_INVARIANTS)
    row_of(c->equation, i)[0] = EQUATION_BY_INVARIANTS;
  text_puts(&c->text, "(pop)");
}

static void try_equation(struct child *c, uint32_t i) {
  const struct net_term *term = c->equation->term[i];
  uint32_t *row = row_of(c->equation, i), n_traps = 0;
  begin_term(c, term);
  enum equation_result result = check(c, EQUATION_BY_EQUATION, 1);
  while (result == EQUATION_SOLVED && term != NULL) {
    read_values(c, 'x', row + 1, c->net->n_transitions);
    if (n_traps == MAX_TRAPS || !add_trap(c))
      break;
    n_traps++;
    result = check(c, EQUATION_BY_EQUATION, 4);
  }
  row[0] = result;
  text_printf(&c->text, "(pop)%s", c->traps.length > 0 ? c->traps.at : "");
  c->traps.length = 0;
}

/* The child's work. */
static void solve(struct solver_session *session, void *equation) {
  const struct equation *e = equation;
  const struct net *net = e->facts->net;
  struct child c = {.equation = e, .net = net, .session = session};
  jmp_buf out_of_memory;
  if (setjmp(out_of_memory) != 0)
    solver_fail(session, NO_MEMORY);
  arena_guard(net->arena, &out_of_memory);
  text_init(&c.text, arena_budget(net->arena), BUDGET_OTHER);
  text_init(&c.traps, arena_budget(net->arena), BUDGET_OTHER);
  c.tokens = ARENA_ARRAY(net->arena, net->n_places, uint32_t);
  c.in_trap = ARENA_ARRAY(net->arena, net->n_places, bool);
  text_puts(&c.text, "(set-logic QF_LIA)");
  smtlib_markings(&c.text, e->facts);
  for (uint32_t i = 0; i < e->n; i++)
    if (e->term[i] != NULL)
      try_invariants(&c, i);
  smtlib_equation(&c.text, e->facts);
  for (uint32_t i = 0; i < e->n; i++)
    if (row_of(e, i)[0] == EQUATION_OPEN)
      try_equation(&c, i);
}

bool equation_start(struct equation *e) {
  struct budget *budget = arena_budget(e->facts->net->arena);
  const size_t bytes = row_at(e, e->n) * sizeof(uint32_t);
  const uint64_t left = budget_left(budget);
  if (left < bytes + 2 * (uint64_t)LIBRARY_BYTES || !solver_open(&e->solver, bytes))
    return false;
  solver_start(&e->solver, (left - bytes - LIBRARY_BYTES) / 2, solve, e);
  return true;
}

enum equation_result equation_result(const struct equation *e, uint32_t term) {
  return (enum equation_result)row_of(e, term)[0];
}

const uint32_t *equation_counts(const struct equation *e, uint32_t term) {
  return row_of(e, term) + 1;
}

uint32_t equation_count_traps(const struct equation *e) {
  return (uint32_t)*(const uint64_t *)e->solver.shared;
}

const uint64_t *equation_trap(const struct equation *e, uint32_t i) {
  return (const uint64_t *)e->solver.shared + trap_at(e, i);
}

void equation_close(struct equation *e) {
  solver_close(&e->solver);
}
