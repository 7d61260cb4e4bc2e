/* equation.h - refutes goals with the state equation over the integers. */
#ifndef CAIRN_NET_DECIDE_EQUATION_H
#define CAIRN_NET_DECIDE_EQUATION_H

#include "net/decide/facts.h"
#include "net/decide/solver.h"
#include "net/marking.h"

enum equation_result {
  EQUATION_OPEN,
  EQUATION_BY_INVARIANTS, /* no reachable marking satisfies the term */
  EQUATION_BY_EQUATION,   /* the state equation shows that none does */
  EQUATION_SOLVED         /* the equation has a solution, which need not be a run */
};

struct equation {
  const struct net_facts *facts;
  /* n terms that smtlib_supports(). NULL stands for the goal that the net is unbounded. */
  const struct net_term *const *term;
  uint32_t n;
  uint64_t effort; /* for each term, in Z3's resource units: a few million take a second */
  double seconds;  /* for each term; 0: no limit */
  struct solver solver;
};

/* Starts to solve in the background. False if too little memory is left. */
bool equation_start(struct equation *);
/* After the solver has ended or was stopped. */
enum equation_result equation_result(const struct equation *, uint32_t term);
/* The solution for a term: how often each transition fires. */
const uint32_t *equation_counts(const struct equation *, uint32_t term);
/* The traps that the solver has assumed to stay marked, as a bit for each place. */
uint32_t equation_count_traps(const struct equation *);
const uint64_t *equation_trap(const struct equation *, uint32_t i);
void equation_close(struct equation *);

#endif
