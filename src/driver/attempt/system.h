/* system.h - the transition system that one search runs on: the model or its product with a
 * claim, inside the decorators that test it (--self-check, --check). */
#ifndef CAIRN_DRIVER_ATTEMPT_SYSTEM_H
#define CAIRN_DRIVER_ATTEMPT_SYSTEM_H

#include "driver/load/loader.h"

struct outcome;
struct ts_paths;

struct system {
  /* These two may be set before system_open(). */
  bool ignores_fairness; /* the search ignores --fairness */
  bool renames_goals;    /* it can follow goals of fairness that a symmetry moves */
  bool is_too_large;    /* system_open() has failed for the size of the claim, not for memory */
  struct ts *base;      /* the model, or its product with the claim */
  struct ts *product;   /* NULL without a claim */
  struct ts *ts;        /* what is searched: the base, or the outermost decorator */
  struct ts *checker;   /* NULL without --self-check */
  struct ts *diamond;   /* NULL without --check independence */
  struct ts *facts;     /* NULL without --check merge or dead */
  struct ts *joins;     /* NULL without --check join */
  struct ts *guided;    /* the model inside the base, if a trail names paths; or NULL */
  struct ts *quotient;  /* the model's representatives, inside the base; or NULL */
  struct ts *renamings; /* inside the quotient; NULL without --check symmetry */
  const struct ts_group *symmetry; /* the group or its obstacle; NULL if none was sought */
  struct por_check *por;           /* NULL without --check por */
  const char *complaint;           /* under --check: how the reduced model differs; or NULL */
};

/* Sets `symmetry` to the group that a search for the claim, which may be NULL, would use, or to
 * an obstacle. False if memory ran out for the trial in one of several ranks. A single process
 * then keeps the group. */
bool system_choose_group(struct system *, const struct loaded *, const struct claim *);

/* The joint claim that begins with this one, if such a search would use its symmetry; or NULL.
 */
const struct claim *system_joint_claim(struct system, const struct loaded *, uint32_t claim);

/* The message for a claim that ts_product_open() has refused for this reason. */
const char *system_why_no_product(const struct loaded *, const struct claim *, const char *why);

/* Opens the base; the claim may be NULL. Returns why that failed, or NULL. */
const char *system_open(struct system *, const struct loaded *, const struct claim *);
/* Likewise, for a trail whose events refer to these paths (ts/paths.h), which may be NULL. */
const char *system_open_paths(struct system *, const struct loaded *, const struct claim *,
                              const struct ts_paths *);
/* Adds the decorators that the options name. False if memory ran out. */
bool system_wrap(struct system *, const struct loaded *);
/* After the search, prints what the self-checks found, and sets outcome->reason if that
 * invalidates the verdict. */
void system_judge(const struct system *, const struct loaded *, struct outcome *);
/* Closes the decorators. */
void system_unwrap(struct system *);
/* May be called twice. */
void system_close(struct system *);

#endif
