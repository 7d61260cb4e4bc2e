/* engine.h - the interface of search algorithms: reachability, and the searches for cycles.
 *
 * An engine runs a worker until the search is complete or search->stop is set. It is built from
 * the steps in step.h, which fire a state and put or look up rows. It declares what else it
 * needs, and search.c opens that first. An engine is one file that exports a constant struct
 * engine, plus a line in engines.def.
 *
 * Cycle engines look for a reachable cycle whose events carry all acceptance marks
 * (ts_code.marks), and report it with worker_note_cycle(). Those with ENGINE_PATH run the loop
 * of explore.c depth-first and listen to the stack (frontier/frontier.h): they see each push,
 * each pop and each event to a stored state. They keep their data for a state in bits of the
 * store, or in arrays indexed by its number. Those with ENGINE_AFTER let the states be visited,
 * and then work on the stored states or on a log of their arcs.
 */
#ifndef CAIRN_SEARCH_ENGINE_H
#define CAIRN_SEARCH_ENGINE_H

#include <stdint.h>

struct sink;
struct store_kind;
struct worker;

enum engine_needs {
  ENGINE_ORDER = 1,     /* a search order that picks the next open state */
  ENGINE_CYCLES = 2,    /* looks for cycles */
  ENGINE_PATH = 4,      /* the order must be depth-first and exact: a path (FRONTIER_PATH) */
  ENGINE_GETS = 8,      /* the store must be able to return states */
  ENGINE_ONE_MARK = 32, /* supports only one acceptance mark */
  ENGINE_FAIR = 64,     /* supports fairness, and the pairs of a claim */
  ENGINE_RENAMES = 512, /* does so even if a symmetry moves their goals */
  ENGINE_BITS = 256,    /* the store must keep bits */
  ENGINE_AFTER = 128    /* works after the states were visited, in the order of their numbers */
};

/* A state that has migrated: its references in the old and the new store, and its bits. */
struct engine_migrated {
  uint64_t old_ref, ref, bits;
  const uint8_t *row;
  uint32_t length;
};

struct engine {
  const char *name, *summary;
  unsigned needs;
  uint32_t bits; /* per state, kept in the store if it can; with ENGINE_BITS it must */
  /* `open` is called after the store is opened and before the order is, and may set
   * w->listener. It returns false if memory ran out. `close` must cope with a failed `open`.
   * Both may be NULL. */
  bool (*open)(struct worker *);
  void (*close)(struct worker *);
  void (*run)(struct worker *);
  /* Called between two expansions, soon after w->attention was set. May be NULL. */
  void (*attend)(struct worker *);
  /* Saves the engine's data between two expansions, or loads it into a freshly opened engine
   * after the store and the order. False if memory ran out or the sink refused. NULL if there
   * is nothing to save. */
  bool (*serialize)(struct worker *, struct sink *);
  /* `begin_migration` is called while the old store is still usable. It returns false, and
   * changes nothing, if the engine cannot migrate or memory is short. `state_migrated` is then
   * called for each state, in the old store's order, and returns false if memory ran out. Both
   * may be NULL. */
  bool (*begin_migration)(struct worker *, const struct store_kind *to);
  bool (*state_migrated)(struct worker *, const struct engine_migrated *);
};

/* Every engine, ended by NULL; the first is the default. */
extern const struct engine *const engines[];

/* For search_options.terminal. No option names it, so it is not in the list. */
extern const struct engine engine_terminal;

/* Returns the engine with this name, or NULL. */
const struct engine *engine_by_name(const char *name);

/* The loop of explore.c, for engines that run it. */
void engine_explore_run(struct worker *);

/* Called between two expansions. Submits all fired rows to the store. */
void engine_explore_flush(struct worker *);

#endif
