/* core.h - the state that the parts of one search share, and the state that each worker owns.
 * Private to this folder.
 *
 * A search has one transition system, one store, one memory budget and one result. Its worker
 * has the search order, the reductions, the statistics and a clock. A parallel search has one
 * search and worker for each partition, and one more pair, without a store, for the whole
 * (parallel/).
 */
#ifndef CAIRN_SEARCH_CORE_H
#define CAIRN_SEARCH_CORE_H

#include "search/engine.h"
#include "search/error/parents.h"
#include "search/error/path_source.h"
#include "search/frontier/frontier.h"
#include "search/reduce/reducer.h"
#include "search/search.h"
#include "search/watch.h"

#include "ts/hash.h"

/* The most rows that are put into the store in one range. */
#define SEARCH_MAX_ROWS 4096u

/* Where the first error was found. The trail is built from this. */
struct search_found {
  uint64_t number;       /* the last state before the error, or STORE_NONE */
  struct ts_event event; /* fired in that state; with a number, action TS_NONE means no event */
  uint64_t length;       /* of the trail in events */
  uint64_t order;        /* breaks ties between errors of equal length */
};

struct search_trend {
  uint64_t stored, open;
};

/* When and where the states migrate next, and the buffers for doing so. */
struct search_migration_state {
  const struct store_kind *next;    /* the target, or NULL if there is none */
  uint64_t at;                      /* this many stored states force a migration */
  uint64_t check_at;                /* at this many, search_migrate_if_due() is called */
  const struct store_kind *refused; /* an attempt to migrate to this one failed */
  bool stopped_compiler;            /* the C compiler was stopped to free its memory */
  struct search_trend trend[2];     /* at two earlier checks, the older first */
  bool is_running;
  bool estimated;           /* the sizes of other stores were estimated, or that was tried */
  double earlier_omissions; /* expected false matches in earlier stores */
  uint64_t cursor;          /* position of the migration in the old store */
  struct rows rows;         /* the states in transit */
  uint64_t *old_ref, *bits;
  size_t bytes;
};

/* Bytes that are charged to BUDGET_OPEN and BUDGET_PARENTS. Differences wrap around. */
struct search_usage {
  uint64_t open, parents;
};

struct tree;
struct worker;

struct search {
  const struct ts *ts;
  const struct ts_shape *shape;
  const struct search_options *options;
  struct budget *budget;
  struct search_result *result;
  struct hash *hash;
  bool stop;         /* a limit was hit that ends the search */
  bool is_partition; /* its store holds only some states; successors are sent to their owners */
  /* Replaces search_serialize() for the whole of a parallel search; otherwise NULL. */
  void (*save)(struct search *, struct sink *);

  const struct store_kind *store_kind;
  struct store *store;
  uint32_t store_bits;  /* opaque bits per state */
  bool store_has_marks; /* those bits are the queue proviso's enum queue_proviso_mark */
  struct store_config store_config; /* the part of the store's configuration that is saved */
  struct store_halves *halves;      /* NULL: no store of this search keeps pairs */
  struct codec *codec;              /* NULL: the states are only packed */
  bool resumes_tree;                /* the checkpoint being loaded holds a built tree */
  bool resumes_samples;             /* and samples for the audit */
  struct search_migration_state migration;

  struct tree *tree; /* of open states (tree/tree.h); NULL if none is ever needed */
  struct path_source path_source; /* of counterexamples */
  struct parents parents;
  struct disk disk;                   /* without a folder until search_spill() */
  struct search_found found;          /* locates result->error */
  struct ts_event *kept_trail;        /* of an error that an earlier one may still replace */
  struct ts_trail_requests *requests; /* for trails, by the model's code; or NULL */
  uint64_t watched; /* the observer's conditions that have not been false yet */
  /* In a partition: by condition, the first state in which it was false. Otherwise NULL. */
  struct search_found *witness;

  struct worker *worker;
  double began, before;        /* before: seconds spent before the checkpoint, minus pauses */
  struct search_usage foreign; /* of the other searches that exist at the same time */
};

/* Schedules the polls of the clock, pauses and checkpoints. Work counts events and
 * expansions. */
struct worker_clock {
  double checked, next_progress;
  uint64_t work, next, step; /* work done; work at the next poll; work between polls */
  uint64_t due;              /* the work at which the next pause is due */
  uint64_t ticks;            /* within long expansions */
  double next_checkpoint;
  enum search_limit ending; /* ends the search once a checkpoint is written, */
  double ends_by;           /* or at this time, if the order cannot be saved by then */
  double overdue_at;        /* when worker_is_overdue() turns true; 0 before any limit */
  bool is_saved;            /* a checkpoint was written; see checkpoint.visits */
  bool is_between;          /* the search was abandoned in a pause, so it could continue */
};

/* The outcome of step_ahead(), kept until that state is expanded. */
struct worker_ahead {
  uint32_t n; /* rows */
  bool more;
  bool hashed;      /* the rows have no faults and are hashed */
  uint32_t outcome; /* enum por_outcome */
  struct ts_event cursor;
};

/* For a worker whose store does not hold all successors of its states (parallel/partition.c).
 * All zero in a sequential search. */
struct worker_overrides {
  /* Whether the state with this raw hash belongs in the worker's store. */
  bool (*owns)(const struct worker *, const uint8_t *row, uint64_t raw);
  /* At the depth limit: whether the hashed rows from `from` on are known to hold a new state.
   */
  bool (*has_new_state)(struct worker *, const struct open *, uint32_t from);
  /* Adjusts the configuration before the search order is opened. */
  void (*configure_order)(struct frontier_config *);
  /* The queue proviso is checked later, and a state whose reduced set fails it is fired again
   * with reducer.refused. */
  bool defers_proviso;
};

struct worker {
  struct search *search;
  struct store_work *store;
  const struct frontier_kind *order;
  struct frontier *frontier;
  struct reducer reducer;
  struct samples *samples;         /* those of the result */
  struct rows_match_hook on_match; /* installed in the rows that are put */
  struct watches watches;
  struct worker_ahead ahead;
  struct search_stats stats;
  uint64_t found;        /* states that were new */
  uint64_t next_sample;  /* the value of `found` at which the profile gets a state */
  uint64_t sampled;      /* the states that the profile has seen, as far as this worker knows */
  uint64_t lost;         /* events without a successor */
  uint64_t rows_settled; /* for search_found.order */
  struct worker_clock clock;
  bool attention;   /* something is due before the next expansion */
  bool was_aborted; /* a call of the model's own code was aborted, so later results are invalid
                     */
  struct worker_overrides overrides;
  const struct open_range *settling; /* the range that the order is settling, or NULL */
  const struct engine *engine;
  void *engine_data;                        /* the engine's private data */
  const struct frontier_listener *listener; /* set by the engine, or NULL */
  struct ts_batch walk;                     /* a few rows for replaying trails */
  size_t walk_bytes;
};

/* search.c */

/* Initialises a search, its worker and its result. Allocates nothing. */
void search_begin(struct search *, struct worker *, const struct ts *,
                  const struct search_options *, struct budget *, struct search_result *);
/* Opens all parts, and loads them if the search is resumed. False if the budget is exhausted or
 * the file was refused. */
bool search_open_parts(struct search *);
/* Ends a search whose opening failed or hit a limit, and discards what was partly loaded. */
void search_give_up(struct search *);
/* After the engine has run: completes the statistics and the trail, and sets the verdict. */
void search_conclude(struct search *);
void search_close_parts(struct search *);

/* save.c */

/* Allocates the result's arrays for truncations and statement coverage. False if the budget is
 * exhausted. */
bool search_open_notes(struct search_result *, const struct ts_shape *);
/* Save or load a search. The head decides how the parts are opened; the rest is loaded into
 * freshly opened parts. False if memory ran out or the sink refused. */
bool search_serialize_head(struct search *, struct sink *);
bool search_serialize(struct search *, struct sink *);
/* Called between two expansions. Writes a checkpoint if one is due and the order can be
 * saved. */
void worker_checkpoint(struct worker *);
/* The two halves of worker_checkpoint(). The caller ensures that the search can be saved. */
bool worker_checkpoint_is_due(const struct worker *);
void worker_write_checkpoint(struct worker *);
/* Saves or loads the migrations of a result. */
void search_serialize_migrations(struct search_result *, struct sink *);

/* order.c */

/* Opens the search order. With `skips_root` it starts empty, and the caller adds the open
 * states. False if the budget is exhausted. */
bool worker_open_order(struct worker *, bool skips_root);
void worker_close_order(struct worker *);

/* reduce/apply.c */

/* The set of actions that need not be fired in a state because of how it was discovered, as
 * with sleep sets. NULL if there are none. */
static inline const uint64_t *worker_skip(const struct worker *w, const struct open *open) {
  if (w->reducer.secondary != NULL)
    return w->reducer.secondary_kind->skip(w->reducer.secondary, open);
  return w->reducer.reduction == NULL || w->reducer.uses_por
             ? NULL
             : w->reducer.kind->skip(w->reducer.reduction, open);
}
/* Whether the queue proviso needs marks and a store of this kind can keep them. */
bool search_wants_marks(const struct search *, const struct store_kind *);
/* For reducer.sorts_events: sorts the newly fired rows [from, n) by the rank of their
 * actions. */
void worker_sort_events(struct worker *, struct ts_batch *, uint32_t from);
/* For reducer.reports_fired: passes the newly fired rows to the reductions. */
void worker_reduction_fired(struct worker *, const struct open *, uint32_t from, bool done);
/* Whether a state that yielded no successors has an enabled event, which a reduction
 * skipped. */
bool worker_any_enabled(const struct worker *, const struct open *);

/* reduce/choose.c */

/* With partial order reduction, before the first event of a state is fired: whether the cost
 * model wants a reduction to be tried. If so, call worker_fire_reduced(). */
static inline bool worker_tries_por(struct worker *w, const struct open *open) {
  stack_proviso_unwind(&w->reducer.stack_proviso, open->depth);
  return w->reducer.cost_model.tries != 0;
}
/* Appends the successors of a reduced set of the state's events, or of all events if no set is
 * acceptable, and sets w->reducer.outcome. The rows are hashed unless one has a fault. Returns
 * true if not all fit; *cursor is then the next event. */
bool worker_fire_reduced(struct worker *, const struct open *, struct ts_event *cursor);
/* Counts an expansion with this enum por_outcome, in the statistics and the cost model. */
static inline void worker_count_choice(struct worker *w, uint32_t outcome, uint32_t events) {
  struct search_por_stats *choice = &w->stats.por;
  if (outcome == POR_UNTRIED)
    choice->untried++;
  else if (outcome >= POR_REDUCED)
    choice->reduced[outcome - POR_REDUCED]++;
  else
    choice->refused += outcome == POR_REFUSED;
  cost_model_count(&w->reducer.cost_model, outcome < POR_REDUCED, events);
}
/* Reports the expansion of a state, with the rows from `from` on, to --check por. */
void worker_report_choice(struct worker *, const struct open *, uint32_t from);
static inline void worker_check_choice(struct worker *w, const struct open *open,
                                       uint32_t from) {
  if (__builtin_expect(w->search->options->reduce.check != NULL, 0))
    worker_report_choice(w, open, from);
}
/* Reports the new states among the answered rows [from, to) to the cost model. */
void worker_note_reached(struct worker *, const struct rows *, uint32_t from, uint32_t to);
/* For the queue proviso in a partition. The first returns the mark of a stored state. The
 * second marks an expanded state as leading to a fully expanded one. */
enum queue_proviso_mark worker_mark_of(const struct worker *, uint64_t ref);
void worker_mark_leading(struct worker *, uint64_t number, uint64_t ref);
/* Recomputes the reduced set that an edge's nonzero note identifies, to replay a path. Returns
 * the actions that were skipped, valid until the next call. */
const uint64_t *worker_choose_again(struct worker *, const uint8_t *row, uint32_t length,
                                    uint32_t note);
/* Values of an edge's note. Each strategy offers at most POR_SETS_EACH reduced sets in a state.
 * Notes up to POR_NOTE_LAST_SET identify one of them, and come with OPEN_REDUCED.
 * POR_NOTE_SKIPPED means that only worker_skip() was left out. No note exceeds POR_NOTE_MAX.
 * The bits outside POR_NOTE_MASK and OPEN_REDUCED belong to the engine. */
enum {
  POR_SETS_EACH = 4,
  POR_NOTE_LAST_SET = POR_SETS_EACH * POR_STRATEGIES,
  POR_NOTE_SKIPPED,
  POR_NOTE_MAX = POR_NOTE_SKIPPED,
  POR_NOTE_MASK = 0x7F
};
/* Notes in rows [from, n) that they are all the successors except for worker_skip(). */
static inline void worker_note_skipped(const struct worker *w, struct ts_batch *batch,
                                       uint32_t from) {
  for (uint32_t i = from; w->reducer.uses_por && i < batch->n; i++)
    batch->edge[i].note = POR_NOTE_SKIPPED;
}

/* stop.c */

/* Records a limit in the result (`limit` and `ended_by`), and stops the search. The search
 * continues after the depth limit, and after SEARCH_CYCLE if the reduction is forced. */
void search_limit(struct search *, enum search_limit);

/* limits.c */

void worker_begin_clock(struct worker *);
/* The memory of this search alone. */
struct search_usage search_own_usage(const struct search *);
/* After other searches have run: attributes all memory to them except `own`. */
void search_set_own_usage(struct search *, struct search_usage own);
/* Checks the time limit and reports progress. Call it when clock.work >= clock.next. */
void worker_check_limits(struct worker *);
/* Applies limit.deep, which must be set. True if that has stopped the search. */
bool search_check_deep(struct search *, uint64_t stored, uint64_t depth);
/* Called between two expansions. Runs the pause callback of the options. */
void worker_pause(struct worker *);
/* Returns SEARCH_TIME, SEARCH_INTERRUPTED after a signal, or SEARCH_NO_LIMIT. Does not stop the
 * search. */
enum search_limit search_reached_limit(const struct search *);
/* Whether a long call of the model's own code must be aborted (base/guard.h). */
bool worker_must_stop(void *worker);
/* The tick of a batch, called during events of many steps. Nonzero if the search must stop. */
int32_t worker_tick(void *worker);
/* For optional work, such as sampling states or shortening a trail: true from shortly after the
 * time limit or a signal. It does not end the search, and can be the tick of a batch. */
int32_t worker_is_overdue(void *worker);
/* The same, as the tick of a batch or between the blocks of a file. */
int32_t worker_tick_overdue(void *worker);
/* Updates the statistics in the result. */
void search_report(struct search *);

/* error/errors.c */

/* Records the faults among the newly fired rows [from, n), and removes rows that hold no
 * state. */
void worker_note_faults(struct worker *, const struct open *, uint32_t from);
/* Checks the state properties of row i, a new state. */
void worker_check_state(struct worker *, const struct rows *, uint32_t i, uint64_t depth);
void worker_note_deadlock(struct worker *, const struct open *);
/* True if an error was found and the search is not to look for more. */
static inline bool search_is_decided(const struct search *s) {
  return s->result->error.kind != SEARCH_NO_ERROR && !s->options->keep_going;
}

/* error/each.c */

/* Counts an error, and stops the search at max_errors. False if that limit was reached
 * before. */
bool worker_count_error(struct worker *);
/* Tests the observer's conditions in the new states among rows [from, to). */
void worker_observe(struct worker *, const struct rows *, uint32_t from, uint32_t to);
/* Pass the trail of the error just counted to trails.write, if the options ask for that. */
void search_emit_error(struct search *, const struct search_error *,
                       const struct search_found *);
void search_emit_lasso(struct search *, const struct search_error *);
/* If search.requests is set, call these before and after firing a state. */
void search_open_requests(struct search *);
void search_serve_requests(struct search *, const struct open *);

/* error/paths.c */

/* Chooses the source of paths, unless the tree is installed as one. False if the budget is
 * exhausted. */
bool path_source_open(struct search *);
/* Starts to record parent links. Call it before the first state is stored. False if the budget
 * is exhausted. */
bool path_source_keep_parents(struct search *);
/* Leaves the search without a source of paths. The parent links recorded so far stay until they
 * are freed. */
void path_source_close(struct search *);
/* Whether a parent link with this `nth` comes from a reduced set (open.by_reduced). */
static inline bool parent_link_is_reduced(const struct worker *w, uint32_t nth) {
  uint32_t note = w->reducer.uses_por ? nth % (POR_NOTE_MAX + 1) : 0;
  return note > 0 && note <= POR_NOTE_LAST_SET;
}
/* As path_source.path, from the parent links, even if they are no longer the source. */
uint64_t path_from_parents(struct search *, uint64_t number, struct ts_event *);

/* error/trail.c */

/* Allocates worker.walk early, while memory is available. False if the budget is exhausted. */
bool worker_open_walk(struct worker *);
void worker_close_walk(struct worker *);
/* Returns an initial state, in a row of worker.walk, and sets *length. */
const uint8_t *worker_walk_initial(struct worker *, uint32_t which, uint32_t *length);
/* Takes one step of a path: finds the event that yields successor number nth of the state in
 * `row`, which was itself discovered by action `by`. The successor overwrites the row that
 * worker_walk_initial() returned, and *length is updated. False if there is no such
 * successor. */
bool worker_follow(struct worker *, const uint8_t *row, uint32_t *length, uint32_t by,
                   uint32_t nth, struct ts_event *event);
/* error/lasso.c */

/* As search_trail_cycles(), using worker.walk. */
bool worker_trail_cycles(struct worker *, const struct search_trail *);
/* Records an accepting cycle as a lasso of n events. The first names the initial state, and the
 * last n_cycle form the cycle. With a lossy store the lasso is replayed first, and dropped if
 * it is spurious. With n == 0 the cycle is recorded without a trail. False if the lasso is
 * too long. */
bool worker_note_cycle(struct worker *, const struct ts_event *event, uint64_t n,
                       uint64_t n_cycle);

/* Whether worker_note_cycle() needs the events. It does not if the cycle is only counted and
 * the store is exact. */
static inline bool worker_wants_cycle(const struct worker *w) {
  return w->search->result->error.kind == SEARCH_NO_ERROR ||
         w->search->options->trails.of_errors || !(w->search->store_kind->has & STORE_EXACT);
}

/* error/shorten.c */

/* Shortens the trail. The store is not used, and may already be closed. */
void search_shorten_trail(struct search *);

/* error/slice.c */

/* Removes events that the error does not depend on from a trail. The scratch
 * must hold as many events. Returns the number that it has fired. */
uint64_t search_slice_trail(struct search *, struct ts_event *scratch, uint64_t max_fired);

/* error/trail.c, continued */

/* Builds the trail of the recorded error, if there is one and it has no trail yet. */
void search_keep_trail(struct search *);
/* Builds the trail of the error just recorded, replacing that of an earlier one. */
void search_replace_trail(struct search *);
/* Whether a state shows the recorded error, which must be an error of a state. Uses
 * worker.walk. */
bool worker_is_error_state(struct worker *, const uint8_t *row, uint32_t length);
/* Whether an edge shows the recorded error, which must be an error of an event. */
bool worker_is_error_edge(const struct worker *, const struct ts_edge *);
/* Whether the edge, or a property in the state, is an error at which the search would stop. */
bool search_ends_run(const struct search *, const struct ts_edge *);
bool search_stops_in(const struct search *, const uint8_t *row, uint32_t length);
/* Builds the trail of the first error if necessary, and replays it unless that was done. */
void search_confirm_trail(struct search *);

/* migration/move.c */

/* Allocates the buffers of a migration in advance. False if the budget is exhausted. */
bool search_open_migration(struct search *);
void search_close_migration(struct search *);
/* Migrates all states to the next store. Rows [from, to), if any, have been answered but not
 * yet passed to the order. Returns false if no migration is possible, which changes nothing, or
 * if states were lost, which sets the limit. It spills if that is all that can free memory. */
bool search_migrate(struct search *, struct rows *, uint32_t from, uint32_t to);
/* True if the queue has moved to disk now (spill.c). */
bool search_spill(struct search *, bool is_for_migration);
/* Called when the order or the engine runs out of memory. As search_migrate(), for the range
 * that is being settled, if any. */
bool worker_reclaim(struct worker *);
/* Rows [from, to) were answered by the old store. Replaces their references by those of the new
 * store, and keeps the answers. */
void search_refresh_refs(struct search *, struct rows *, uint32_t from, uint32_t to);
/* Sets migration.check_at, which depends only on the budget and the number of stored states. */
void search_schedule_check(struct search *);
/* Sets migration.next and migration.check_at. */
void search_choose_next_store(struct search *);

/* migration/trigger.c */

/* Called when migration.check_at states are stored. Migrates if memory is nearly exhausted, and
 * schedules the next check. */
void search_migrate_if_due(struct search *);
/* If at most `bytes` are left because the C compiler is running, waits briefly for it to
 * finish, and then stops it. */
void search_await_memory(struct search *, uint64_t bytes);

/* migration/copy.c */

/* Whether a migration to this kind of store must use search_copy_states(). */
bool search_must_copy(const struct search *, const struct store_kind *);
/* Hashes the first n rows of migration.rows. */
void search_hash_migrating(struct search *, uint32_t n);
/* Copies all states of a store with STORE_LISTS, which stays intact, into another. False if
 * memory ran out or the search was stopped. */
bool search_copy_states(struct search *, const struct store_kind *, struct store_work *to);
/* After that, reports each state to the engine and frees the index of the old store, which can
 * then only return states. False if memory ran out or the search was stopped. */
bool search_finish_copy(struct search *);

/* migration/sample.c */

/* Allocates search.halves if a store may need it. False if memory ran out. */
bool search_open_halves(struct search *);
/* Collects up to `max` reachable states; `max` is a power of two. False if memory ran out. */
bool search_open_sample(struct search *, uint32_t max, struct ts_batch *, size_t *bytes);
void search_close_sample(struct search *, struct ts_batch *, size_t bytes);
/* Opens a store, giving it the shape, the budget and a sample of states. False if memory ran
 * out. */
bool search_open_store(struct worker *, const struct store_kind *, const struct store_config *,
                       struct store **opened, struct store_work **work);

#endif
