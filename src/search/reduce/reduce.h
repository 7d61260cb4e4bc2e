/* reduce.h - the reduction interface: which events of an open state need not be fired.
 *
 * There are two families. The searches of Bosnacki, Elkind, Genest and Peled, "On commutativity
 * based edge lean search" (commute/), skip actions that commute with earlier ones. They decide
 * by how a state was discovered: by the last action alone, or by the whole path, which the
 * reduction then records itself. Partial order reduction (por/) decides by the state alone and
 * fires a persistent set. The proofs are in src/search/reduce/PROOFS.md.
 *
 * A reduction is a file without a header that exports one constant reduction_kind, plus a line
 * in kinds.def. Its traits determine which functions it must have (reduce.c).
 */
#ifndef CAIRN_SEARCH_REDUCE_REDUCE_H
#define CAIRN_SEARCH_REDUCE_REDUCE_H

#include "search/open.h"
#include "search/search.h"

#include "base/sink.h"

struct reduction_config {
  const struct ts_shape *shape;
  struct budget *budget;
  const uint32_t *rank; /* by action: its position in the order; NULL: the model's order */
  uint32_t parameter;
  bool is_fair; /* weakly fair runs must keep a weakly fair representative */
};

enum reduction_traits {
  REDUCTION_PATH = 1,       /* the open states must form a path: needs FRONTIER_STACK */
  REDUCTION_ORDERED = 2,    /* a state's events must be fired in action order */
  REDUCTION_OBSERVES = 4,   /* it has fired() */
  REDUCTION_MAY_LOSE = 8,   /* it may miss states, and detects when it might */
  REDUCTION_ALLOCATES = 16, /* it allocates during the search, and so can fail */
  /* Partial order reduction: it chooses events by the state alone. It visits fewer states, but
   * preserves deadlocks and errors. */
  REDUCTION_CHOOSES = 32,
  REDUCTION_WITH_POR = 64 /* With a parameter below exact_from, it may be combined with partial
                           order reduction: it does not rely on events that were postponed. */
};

/* The most events that a reduction_choice can describe. */
enum { REDUCTION_MAX_EVENTS = 64 };

/* A reduced set: a subset of the enabled events that suffices in a state. */
struct reduction_choice {
  bool is_reduced;  /* false: no event may be skipped */
  uint64_t skipped; /* bit i: event number i may be skipped */
  uint64_t work;    /* the cost of finding the set, in steps examined */
};

struct reduction;

struct reduction_kind {
  const char *name, *summary;
  unsigned traits;
  uint32_t min_parameter,
      max_parameter; /* the range of the required N in `name:N`; both 0 if there is none */
  /* from this parameter on, no state is ever missed; 0: no such parameter */
  uint32_t exact_from;

  /* NULL if the budget is exhausted. */
  struct reduction *(*open)(const struct reduction_config *);
  void (*close)(struct reduction *);

  /* Returns the actions that need not be fired in the state, as a bitmap (independence.h), or
   * NULL for none. The result is valid until the next call. It is not called for the root, and
   * an initial state has no open->by. With REDUCTION_PATH, the state is at open->depth on the
   * path, deeper entries are dropped, and it must be hashed when it is first fired. */
  const uint64_t *(*skip)(struct reduction *, const struct open *);
  /* With REDUCTION_OBSERVES: rows [from, n) of open->into were fired in the state last passed
   * to skip(), and are hashed. Unless `done`, more will follow. It may remove rows. */
  void (*fired)(struct reduction *, const struct open *, uint32_t from, bool done);
  /* With REDUCTION_MAY_LOSE: true if it may have missed states so far. */
  bool (*may_lose)(const struct reduction *);

  /* With REDUCTION_CHOOSES, skip() always returns NULL and choose.c calls the next six
   * functions.
   *
   * Begins the choice for a state. Returns the cost, in steps examined.
   */
  uint64_t (*enter_state)(struct reduction *, const uint8_t *row, uint32_t length);
  /* Offers the next process that has only local steps, before any event is known. Returns the
   * actions to skip, or NULL if there is no further process. The remaining actions are a
   * persistent set if one of them is enabled. */
  const uint64_t *(*next_local)(struct reduction *);
  /* Reports n enabled events of the state. All must be reported before choose(), in one call or
   * several. */
  void (*add_enabled)(struct reduction *, const struct ts_edge *, uint32_t n);
  /* Returns the actions to skip under a strategy's candidate set number `which`, best first, or
   * NULL if there is no such set. The candidates for local steps are those of next_local() that
   * have an event. Adds the steps examined to *work. The result is valid until the next call.
   */
  const uint64_t *(*choose)(struct reduction *, enum por_strategy, uint32_t which,
                            uint64_t *work);
  /* Given all events of the state, returns a strategy's cached first choice, or NULL. Local
   * steps are not cached this way. After a miss, the caller may pass the first result of
   * choose() to cache_choice(), before it asks for anything else, if there are at most
   * REDUCTION_MAX_EVENTS events. */
  const struct reduction_choice *(*cached_choice)(struct reduction *, enum por_strategy,
                                                  const struct ts_edge *, uint32_t n);
  void (*cache_choice)(struct reduction *, enum por_strategy, const struct reduction_choice *);

  /* Saves its data, or loads it into a newly opened reduction; as in frontier.h. */
  bool (*serialize)(struct reduction *, struct sink *);
  /* With REDUCTION_ALLOCATES: true if memory ran out. */
  bool (*failed)(const struct reduction *);
};

/* True if the reduction can miss states with this parameter. */
static inline bool reduction_may_lose(const struct reduction_kind *kind, uint32_t parameter) {
  return (kind->traits & REDUCTION_MAY_LOSE) &&
         (kind->exact_from == 0 || parameter < kind->exact_from);
}

/* All kinds, terminated by NULL. */
extern const struct reduction_kind *const reduction_kinds[];

/* The name of a function that is missing or present contrary to the kind's traits, or NULL. */
const char *reduction_broken(const struct reduction_kind *);

#endif
