/* oracle.h - asks the compiled model about single states of a diagram. Counterexamples and the
 * audit rely on it, and not on the stepper. */
#ifndef CAIRN_SEARCH_SYMBOLIC_ORACLE_H
#define CAIRN_SEARCH_SYMBOLIC_ORACLE_H

#include "search/symbolic/learn.h"

#include "ts/paths.h"

/* In the action of an event: its choice is the index of a path that guide.h has found. */
#define ORACLE_GUIDED UINT32_C(0x80000000)

struct oracle {
  const struct ts *ts;
  const struct learner *learner;
  bool errors_are_limits, ignores_properties; /* as in struct symbolic_options */
  uint8_t *row;                               /* the current state */
  uint32_t length;
  struct ts_batch batch; /* some of its events */
  int32_t *cells;
  struct movers *movers;
  bool *moves;         /* by label */
  uint32_t max_listed; /* events of a state, unless a fault is sought */
  struct {
    struct ts_path *at;
    uint32_t n, capacity;
  } path;
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } step; /* the steps of `path` */
};

enum oracle_extent { ORACLE_BOUNDED, ORACLE_UNTIL_FAULT };

/* What the events of a state have shown. */
struct oracle_findings {
  bool has_fault, needs_layout; /* the latter: a fault that a larger layout would avoid */
  bool meets_limit;             /* the compiled code has met one of its limits */
  bool is_deadlock, violates;   /* the latter: some property */
  bool is_partial;              /* the state has more events than were listed */
};

/* Called with each event that has a successor and no fault. False ends the enumeration. */
typedef bool oracle_visit(void *context, const struct ts_edge *, const uint8_t *row);

/* Within a step, like oracle_examine(). */
void oracle_open(struct oracle *, const struct ts *, const struct learner *);
/* Makes a state the current one. False for an inner state. */
bool oracle_load(struct oracle *, const int32_t *state);
/* Likewise for states as they are, whatever the learner's view. */
void oracle_load_row(struct oracle *, const uint8_t *row, uint32_t length);
void oracle_load_initial(struct oracle *, uint32_t which);
/* Loads the initial state that has these values, or else the first. Returns its number. */
uint32_t oracle_find_initial(struct oracle *, const int32_t *state);
/* The values of a row, or of its image under the learner's view, by level. False if it
 * has no image, or differs in a cell that has no level. */
bool oracle_read(struct oracle *, const uint8_t *row, int32_t *state);
/* `visit` may be NULL. */
struct oracle_findings oracle_examine(struct oracle *, enum oracle_extent, oracle_visit *,
                                      void *context);
void oracle_note_fault(const struct oracle *, const struct ts_edge *, struct oracle_findings *);
/* By label (labels.h): this event of the current state has it. */
const bool *oracle_movers(struct oracle *, struct ts_event);
/* What one state or event costs, in cells. */
static inline uint64_t oracle_cost(const struct oracle *o) {
  return 16 + stepper_cells(o->learner->stepper);
}

#endif
