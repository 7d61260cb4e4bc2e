/* facts.h - what the reductions of a model assume about it: which steps are local, which data
 * has no effect, and which removals of processes go unnoticed.
 *
 * The facts are statements about the unreduced model, which has the same slots and actions as
 * the reduced one. check/merge_dead.h tests them.
 */
#ifndef CAIRN_TS_FACTS_H
#define CAIRN_TS_FACTS_H

#include "ts/ts.h"

/* A process. It exists if live_slot is above `number` and tag_slot has the value `tag`. A slot
 * of TS_NONE imposes no condition. */
struct ts_instance {
  uint32_t location_slot;
  uint32_t live_slot, number;
  uint32_t tag_slot, tag;
};

/* At a local location, no other process can observe when this one moves, so its step may be
 * merged with the previous one. The instances of a template share the arrays. */
struct ts_local {
  struct ts_instance process;
  uint32_t first_action, n_locations;
  const uint32_t *first; /* by location, and one more: its actions, from first_action on */
  const bool *is_local;  /* by location */
};

struct ts_dead_slots {
  uint32_t first, n;
  bool is_own; /* the slots belong to the process, and so are shifted */
};

/* The values of dead slots have no effect. The instances of a template share the arrays. */
struct ts_dead {
  struct ts_instance process;
  uint32_t shift; /* in slots, from the template's first instance */
  uint32_t n_locations;
  /* The slots that are dead at location l begin at slots[start[l]]. Location n_locations stands
   * for a process that does not exist. */
  const uint32_t *start;
  const struct ts_dead_slots *slots;
};

/* While the slot's variable exists, it has this value. The reduced model stores 0 instead. */
struct ts_constant {
  uint32_t slot;
  int32_t value;
  bool is_parameter;
};

struct ts_facts {
  struct {
    struct ts_local *at;
    uint32_t n, capacity;
  } local;
  struct {
    struct ts_dead *at;
    uint32_t n, capacity;
  } dead;
  const struct ts_constant *constant;
  uint32_t n_constants;
  struct { /* the other sliced slots, which are dead everywhere; those of a range exist together
            */
    struct ts_range *at;
    uint32_t n, capacity;
  } inert;
  const bool *removes; /* by action: it removes an ended process. NULL: no fact concerns that */
  bool removes_at_once; /* no removal matters; otherwise only those that the model omits */
  bool omits_before_timeouts; /* the model takes a `timeout` despite an omitted removal */
  uint32_t joined_length;     /* a removal that leaves at most this many bytes does matter */
  bool fair;                  /* local steps do not change which other processes are enabled */
  bool has_priorities;        /* a higher process may hold up all local steps of another */
};

/* The location of a process in a state, or TS_NONE if it does not exist. */
uint32_t facts_location(const struct ts_shape *, const struct ts_instance *,
                        const uint8_t *state);
/* The local actions of the process in a state; n is 0 if its location is not local. */
struct ts_range facts_local_actions(const struct ts_shape *, const struct ts_local *,
                                    const uint8_t *state);

/* The number of facts that the next functions look up. */
static inline uint32_t facts_count(const struct ts_facts *f) {
  return f->dead.n + f->inert.n + f->n_constants;
}
/* Gives random values to the dead and inert slots of a state. False if it has none. */
bool facts_scramble(const struct ts_shape *, const struct ts_facts *, uint8_t *state,
                    uint64_t *random);
/* Zeroes them and the constants, which gives the state that the reduced model stores. */
void facts_clear(const struct ts_shape *, const struct ts_facts *, uint8_t *state);
/* True if each constant has its value. */
bool facts_has_constants(const struct ts_shape *, const struct ts_facts *,
                         const uint8_t *state);
/* True if an event of this state may have started a process with a wrong constant. The reduced
 * model does not need the arguments from which constants come, so they may be dead in it. Such
 * an event says nothing about a state whose dead slots have been overwritten. */
bool facts_may_miss_argument(const struct ts_shape *, const struct ts_facts *,
                             const uint8_t *state, const struct ts_batch *successors);
/* Turns a state of the reduced model into an equivalent one of the unreduced model. */
void facts_restore(const struct ts_shape *, const struct ts_facts *, uint8_t *state);

#endif
