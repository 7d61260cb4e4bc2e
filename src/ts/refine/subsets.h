/* subsets.h - a specification as a deterministic automaton over observations, built on demand.
 *
 * An *observation* is a number that stands for a line or for the shown values. A *word* is a
 * sequence of them. The specification runs with a monitor that appends each observation to a
 * word, so a successor holds what its step has observed. A step with the empty word is
 * *silent*.
 *
 * A *node* is a state of the specification, with the observations of its last step that are
 * still due. A *set* has the nodes at which the specification can be after some word, and from
 * which it observes something next. Sets with equal nodes have the same number.
 *
 * One thread at a time may call these functions. They jump to the guard of the arena if memory
 * runs out, or after setting `limit`. Later calls may still succeed.
 */
#ifndef CAIRN_TS_REFINE_SUBSETS_H
#define CAIRN_TS_REFINE_SUBSETS_H

#include "ts/ts.h"

#include "base/pair_map.h"

enum {
  SUBSETS_START = 0, /* the set before any observation */
  SUBSETS_EMPTY_WORD = 0,
  SUBSETS_MAX_WORD = 4096 /* observations of one step */
};

struct subsets_numbers {
  uint32_t *at;
  uint32_t n, capacity;
};

struct subsets_move {
  uint32_t from, observation, to;
};

struct subsets {
  /* Set by the caller; all others begin as zero. */
  struct arena *arena;
  const struct ts *specification;
  uint32_t word_offset; /* of the monitor's first number in a state */
  uint64_t max_states;  /* or 0 */
  double deadline;      /* or 0; for the threads that have no stop condition (base/guard.h) */
  /* The caller may read these. */
  const char *limit; /* a sentence; the caller clears it */
  uint64_t n_states;
  bool *has_raised; /* by fault: a step with it was left out. NULL before the first move */
  uint8_t *endless; /* as in ts_batch; NULL likewise */
  struct {
    struct subsets_move *at;
    uint32_t n, capacity;
  } moves; /* the accepted ones, in the order in which they were first made */
  /* Private. */
  struct {
    struct subsets_letter *at;
    uint32_t n, capacity;
  } words;
  struct {
    struct subsets_node *at;
    uint32_t n, capacity;
  } nodes;
  struct {
    struct subsets_arc *at;
    uint32_t n, capacity;
  } arcs;
  struct {
    struct subsets_numbers *at;
    uint32_t n, capacity;
  } sets;
  struct hash_table state_index, set_index;
  struct pair_map word_index, due_index, move_index;
  struct subsets_numbers closure, members;
  uint32_t round; /* of the latest closure */
  struct ts_batch batch;
};

/* For the specification's monitor: the word with one more observation. */
[[nodiscard]] uint32_t subsets_append(struct subsets *, uint32_t word, uint32_t observation);

/* The set after an observation, or TS_NONE if no node of this set can make it. */
[[nodiscard]] uint32_t subsets_move(struct subsets *, uint32_t set, uint32_t observation);

bool subsets_includes(const struct subsets *, uint32_t set, uint32_t subset);

/* The observations that a set accepts, each once. */
struct subsets_numbers subsets_offers(struct subsets *, uint32_t set);

/* A state of the specification, and the fault of a step that fails there or TS_NONE. */
struct subsets_state {
  const uint8_t *row;
  uint32_t fault;
};

/* Lists up to `capacity` states that the specification can be in after this accepted move, or
 * at its start if that is NULL, and returns their number. Unlike a set, they include those that
 * observe nothing next. */
uint32_t subsets_states(struct subsets *, const struct subsets_move *, struct subsets_state *,
                        uint32_t capacity);

/* The steps that have been explored; one is matched if a move has made its first observation.
 */
enum subsets_steps { SUBSETS_SILENT = 1, SUBSETS_UNMATCHED = 2, SUBSETS_MATCHED = 4 };

/* Clears the flag, by statement, of each one that a step of these kinds has executed. */
void subsets_clear_executed(struct subsets *, unsigned kinds, bool *flag);

#endif
