/* fairness.h - decides whether a strongly connected component has a fair cycle.
 *
 * The goals of a cycle form a bit set: the acceptance marks and, above them, one bit for each
 * *condition*. That is a process under --fairness, or a condition that the model states
 * (ts/fairness.h). Its goal is met by an event that takes it or, if it is weak, by a state in
 * which it is disabled. A strongly connected set of states has a weakly fair accepting cycle
 * exactly if it meets all goals.
 *
 * The claim's pairs (ts/claim.h) are goals too, in further words of the set. A state
 * makes some goals *due*: marks and weak conditions always, the strong conditions that it
 * enables, and the pairs that it triggers. A cycle is fair and accepting if it meets every goal
 * that is due in one of its states.
 *
 * Under symmetry, the sets of two states cannot be compared if the search renames goals. Only
 * fair_find_cycle() then says anything about more than one state.
 */
#ifndef CAIRN_SEARCH_CYCLES_FAIRNESS_H
#define CAIRN_SEARCH_CYCLES_FAIRNESS_H

#include "search/cycles/region.h"
#include "ts/product/premises.h"

struct fair;

/* The goals of the first word, and the limit on marks and processes together. */
#define FAIR_GOALS 64u
#define FAIR_WORDS REGION_WORDS

/* The number of processes to which --fairness applies. */
uint32_t fair_processes(const struct ts_shape *);
/* The number of a search's conditions. */
uint32_t fair_conditions(const struct search *);

/* NULL if memory ran out. Processes beyond FAIR_GOALS get no goal, and are not treated fairly.
 */
struct fair *fair_open(struct worker *, int32_t (*tick)(void *worker));
void fair_close(struct fair *);
/* True if all goals are in the first word, no condition is strong, and none is renamed. */
bool fair_is_simple(const struct fair *);
/* For struct region; NULL unless the search renames goals. */
struct goal_maps *fair_maps(const struct fair *);

/* The next functions deal with whole sets of goals, which have this many words. */
uint32_t fair_words(const struct fair *);
/* Sets `met` to an event's marks and the conditions that it takes. Adds the conditions that it
 * makes its state enable to `enabled`. */
void fair_event_goals(struct fair *, const uint8_t *row, uint32_t length, struct ts_event,
                      uint64_t *met, uint64_t *enabled);
/* Adds those that all events of a state make it enable. */
void fair_add_enabled(struct fair *, const uint8_t *row, uint32_t length, uint64_t *enabled);
/* Given these in `due`, completes the goals that are due in the state. Sets `met` to those that
 * each of its events meets besides its own. */
void fair_state_goals(const struct fair *, const uint8_t *row, uint32_t length, uint64_t *due,
                      uint64_t *met);

/* The next functions deal with the first word. These are the goals of all marks and conditions,
 * and those of the weak conditions. */
uint64_t fair_goals(const struct fair *);
uint64_t fair_weak_goals(const struct fair *);

/* The conditions that an event takes, and those that it makes its state enable. */
struct fair_event {
  uint64_t taken, enabled;
};
struct fair_event fair_event(struct fair *, const uint8_t *row, uint32_t length,
                             struct ts_event);
/* The conditions that are disabled in a state, which is cached under the number i. */
uint64_t fair_disabled(struct fair *, uint64_t i, const uint8_t *row, uint32_t length);
/* Sets *disabled likewise, given all n events of a state. False if one of them would have to be
 * fired again to learn who moves. */
bool fair_disabled_among(struct fair *, const struct ts_edge *, uint32_t n, uint64_t *disabled);
/* Returns `goals` plus the conditions that are disabled in one of the region's states
 * [from, to), or taken by their events within the region. Returns early when it has all goals
 * or the region is stopped. */
uint64_t fair_collect(struct fair *, struct region *, uint64_t from, uint64_t to,
                      uint64_t goals);

/* Describes a fair cycle: a state of the region on it, and the goals that it must meet. */
struct fair_cycle {
  uint64_t start, goals[FAIR_WORDS];
  uint32_t words;
};

/* True if the region has a fair accepting cycle. It must be strongly connected and, unless
 * goals are renamed, meet all of fair_goals(). It then sets the region's `goals` and `outside`
 * for region_cycle(). If memory runs out, it stops the region and returns false. */
bool fair_find_cycle(struct fair *, struct region *, struct fair_cycle *);
/* Frees what fair_find_cycle() allocated, and resets those members of the region. */
void fair_release(struct fair *, struct region *);

#endif
