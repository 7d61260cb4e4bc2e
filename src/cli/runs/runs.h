/* runs.h - what `cairn conform` and `cairn cover` share: they search a reduced model for runs,
 * and then follow, extend and save these in the unreduced one.
 *
 * If memory runs out, these functions jump to the guard of the model's arena.
 */
#ifndef CAIRN_CLI_RUNS_RUNS_H
#define CAIRN_CLI_RUNS_RUNS_H

#include "cli/runs/invariants.h"
#include "driver/exploration.h"
#include "driver/lines/lines.h"
#include "driver/output/rerun.h"

#include "ts/list.h"

/* A sequence of events from the initial state. */
struct event_list {
  const struct ts *ts;   /* the system that has these events */
  struct ts_paths paths; /* as in a trail file */
  struct ts_event *at;
  uint32_t n, capacity;
};

/* A state of one system, and the buffers for looking at its events. */
struct runs_view {
  const struct ts *ts;
  uint8_t *state;
  uint32_t length;
  struct list events;   /* filled by runs_list() */
  bool is_cut;          /* `events` is incomplete */
  struct inside inside; /* filled by runs_output() */
  bool has_fault;       /* after runs_fire_all(): some event has one */
  uint8_t *endless;     /* as in a batch */
};

struct runs {
  const struct options *o;
  struct loaded loaded;
  const struct ts_notes *notes;
  struct lines lines;
  struct invariants invariants;
  const struct ts *model;   /* without reductions and monitor */
  struct runs_view plain;   /* a view of `model`, or of the system of a translated run */
  struct runs_view reduced; /* a view of the searched model, once there was a search */
  const char *limit;        /* why the latest search was cut short, or NULL */
  bool lacks_slots;         /* an event needed more process slots */
  bool has_met_fault;       /* a search has had an event without a successor */
  bool is_replaying;        /* known events, which neither --time nor an interrupt ends */
  uint64_t visited;         /* by all searches */
  struct rerun rerun;
  struct exploration exploration;

  /* Private: */
  struct variants variants; /* the variants in which runs are shown */
  struct variant *unreduced;
  struct replay replay;
};

/* Loads the model, with `lines` as its monitor if `reads_output`. Returns the exit status of
 * `work`, or that of a failure. */
int runs_main(const struct options *, bool reads_output, int (*work)(struct runs *));

/* If the model lacks process slots, compiles it with more and returns true. All states and runs
 * are then invalid. */
bool runs_grow(struct runs *);

/* True, with `limit` set, after an interrupt or the time limit. */
bool runs_must_stop(struct runs *);
/* The limit that has caused a jump to the guard.  */
const char *runs_why_jumped(struct runs *);

/* ---- searching (search.c) ---- */

/* The members without a comment are as in struct exploration_query. */
struct runs_query {
  struct runs_view *view; /* `plain` or `reduced`: the system to search */
  /* If it stops at assertions, the states that violate an invariant are left out too. */
  struct restriction restriction;
  enum exploration_order order;
  uint64_t max_states;
  bool is_proof;
  const uint8_t *reached;
  bool (*wants)(void *context); /* the state is in the view */
  bool (*take)(void *context, const struct search_trail *);
  void *context;
};

enum exploration_outcome runs_search(struct runs *, const struct runs_query *);
/* The monitor's state in a state of the reduced model, and in that of its view. */
struct line_position runs_position_in(const struct runs *, const uint8_t *state);
static inline struct line_position runs_position(const struct runs *r) {
  return runs_position_in(r, r->reduced.state);
}
void runs_set_position(const struct runs *, uint8_t *state, struct line_position);
/* Turns a path of the reduced model into a run of the unreduced one. Except during a search,
 * that may make all positions of the monitor invalid. */
struct event_list runs_translate(struct runs *, const struct search_trail *, bool is_searching,
                                 struct arena *);

/* ---- single runs ---- */

/* Puts a view at the initial state of a system. */
void runs_begin(struct runs *, struct runs_view *, const struct ts *);
/* Lists the edges of the view's state, but stops after about `most` of each action. Reading
 * them all takes time quadratic in that number, so it is usually RUNS_LISTED. */
enum { RUNS_LISTED = 256 };
const struct ts_batch *runs_list(struct runs *, struct runs_view *, uint32_t most);
/* Fires all events, for what they tell the monitor and `reached` (ts_batch). False if the run
 * stops here: there is neither an event nor an atomic sequence that never ends. */
bool runs_fire_all(struct runs_view *, uint8_t *reached);
/* Fires an event into the view's `inside`, and returns what it prints. */
const char *runs_output(struct runs *, struct runs_view *, struct ts_event);
/* Moves the view to the successor by that event, if it has one. */
void runs_advance(struct runs_view *);

/* Reports a run that the unreduced model does not confirm, and jumps to the guard. */
[[noreturn]] void runs_fail_replay(struct runs *);

void runs_append(struct event_list *, const struct search_trail *, struct arena *);

static inline struct search_trail runs_trail(const struct event_list *run) {
  return (struct search_trail){.n_events = run->n, .event = run->at};
}

/* The trail of a run. If `last`, its last edge, has a fault, that is the trail's error. */
struct trailfile runs_trailfile(const struct runs *, const struct event_list *,
                                const struct ts_edge *last, const char *purpose);
/* Describes the fault of an edge, in the model's arena. */
const char *runs_fault_text(const struct runs *, const struct ts *, const struct ts_edge *);

#endif
