/* control.h - control flow and accesses of processes: the static facts that partial order
 * reduction needs in addition to read and write sets.
 *
 * A *process* moves from one control location to another. A *step* is an edge of one process.
 * An action is one step, or several that happen together, as in a rendezvous. A step accesses
 * *items*: the slots of the state vector, and abstract objects such as a channel or the set of
 * live processes. Access kinds are finer than read and write. For example, a send and a receive
 * on one buffered channel commute wherever both are enabled. The facts may list too many
 * accesses, but never too few.
 *
 * Two steps of different processes conflict if they access one item with incompatible kinds
 * (TS_ACCESS_CONFLICTS). Steps of one process always depend on each other.
 *
 * src/search/reduce/PROOFS.md explains how these facts are used, and why that is sound.
 */
#ifndef CAIRN_TS_CONTROL_H
#define CAIRN_TS_CONTROL_H

#include "ts/ts.h"

/* Kinds of access, as bits. A step may access one item with several kinds. */
enum ts_access_kind {
  TS_READ = 1,
  TS_WRITE = 2,
  TS_SEND = 4,    /* appends a message to a channel that is not full */
  TS_RECEIVE = 8, /* removes a message from a channel that is not empty */
  /* An update that commutes with others of its kind: either their order is fixed, as for
   * terminating processes, or it does not affect the result. */
  TS_COMMUTING = 16,
  TS_RV_SEND = 32,    /* rendezvous send */
  TS_RV_RECEIVE = 64, /* rendezvous receive */
  TS_NFULL = 128,     /* requires that a channel is not full, and changes nothing */
  TS_NEMPTY = 256     /* requires that it is not empty, and may read its first message */
};

enum { TS_ACCESS_KINDS = 9 };

/* Two tables, indexed by the bit number of a kind with which a step accesses an item. Each
 * entry is a set of kinds of access to that item by another process.
 *   CONFLICTS: the step is enabled, and its order relative to these accesses matters.
 *   ENABLES:   the step is disabled, its guard makes the access, and these may enable it. */
#define TS_ACCESS_READS (TS_READ | TS_NFULL | TS_NEMPTY)
#define TS_ACCESS_CHANGES                                                                      \
  (TS_WRITE | TS_SEND | TS_RECEIVE | TS_COMMUTING | TS_RV_SEND | TS_RV_RECEIVE)
#define TS_ACCESS_CONFLICTS                                                                    \
  {TS_ACCESS_CHANGES,                                                                          \
   TS_ACCESS_READS | TS_ACCESS_CHANGES,                                                        \
   TS_READ | TS_WRITE | TS_SEND | TS_NFULL,                                                    \
   TS_READ | TS_WRITE | TS_RECEIVE | TS_NEMPTY,                                                \
   TS_READ | TS_WRITE,                                                                         \
   TS_READ | TS_WRITE | TS_RV_RECEIVE,                                                         \
   TS_READ | TS_WRITE | TS_RV_SEND,                                                            \
   TS_WRITE | TS_SEND,                                                                         \
   TS_WRITE | TS_RECEIVE}
#define TS_ACCESS_ENABLES                                                                      \
  {TS_ACCESS_CHANGES,     TS_ACCESS_CHANGES,       TS_WRITE | TS_RECEIVE,                      \
   TS_WRITE | TS_SEND,    TS_WRITE | TS_COMMUTING, TS_WRITE | TS_RV_RECEIVE,                   \
   TS_WRITE | TS_RV_SEND, TS_WRITE | TS_RECEIVE,   TS_WRITE | TS_SEND}

/* How one step accesses one item. The 16-bit members are sets of enum ts_access_kind. */
struct ts_access {
  uint32_t item;
  uint16_t kinds; /* the kinds in the whole step, until other processes may move again */
  uint16_t guard; /* the kinds that decide whether the step is enabled */
  /* Kinds that are an error for every other process while this one lives (`xr`, `xs`). They
   * never cause a conflict. */
  uint16_t exclusive;
  uint16_t guard_only;   /* the kinds that come only from listed guards (ts_guard) */
  uint16_t indexed_only; /* the kinds that come only from a ts_indexed_access */
  uint16_t certain;      /* the channel operation that every execution of the step performs */
  bool bounded;          /* a write leaves the value unchanged, or between `low` and `high` */
  int32_t low, high;
};

/* An access to an array element that is resolved in each state. Let i be the value of `slot`
 * before the step, plus `offset`. If 0 <= i < length, the step accesses item first + i, and
 * otherwise none of these items. The step also has a read access to `slot`. */
struct ts_indexed_access {
  uint32_t slot;
  int32_t offset;
  uint32_t first, length;
  uint16_t kinds;
};

/* A guard is an expression over slots, stored as terms in postfix order. Arithmetic has 32
 * bits, as in ir/types.h. */
enum ts_term_kind {
  TS_TERM_CONST, /* the constant `value` */
  TS_TERM_SLOT,  /* the value of slot `value` */
  /* The value of slot `value` + operand. If the operand is not below `length`, the whole guard
   * counts as true, because the step may raise a model error. */
  TS_TERM_ELEMENT,
  TS_TERM_NOT,
  TS_TERM_NEG,
  TS_TERM_ADD,
  TS_TERM_SUB,
  TS_TERM_MUL,
  TS_TERM_LT,
  TS_TERM_LE,
  TS_TERM_GT,
  TS_TERM_GE,
  TS_TERM_EQ,
  TS_TERM_NE,
  TS_TERM_AND,
  TS_TERM_OR
};

enum { TS_TERM_DEPTH = 16 }; /* maximum depth of the evaluation stack */

struct ts_term {
  uint8_t kind;
  int32_t value;
  uint32_t length;
};

/* A necessary condition of a step. While it is false, the step has no event, not even one that
 * raises a fault. */
struct ts_guard {
  uint32_t first_term, n_terms;
  /* A range of ts_control.guard_access: the accesses that may make the guard true. */
  uint32_t first_access, n_accesses;
};

/* The union of the entries for all of `kinds` in TS_ACCESS_CONFLICTS or TS_ACCESS_ENABLES. */
unsigned ts_access_lookup(unsigned kinds, const unsigned table[TS_ACCESS_KINDS]);

/* Applies a term that reads no slot to a stack of n operands. Returns the new depth. */
uint32_t ts_term_apply(const struct ts_term *, int32_t stack[TS_TERM_DEPTH], uint32_t n);

/* Evaluates a comparison, TS_TERM_LT to TS_TERM_NE. */
static inline bool ts_relation_holds(enum ts_term_kind relation, int32_t a, int32_t b) {
  switch (relation) {
  case TS_TERM_LT:
    return a < b;
  case TS_TERM_LE:
    return a <= b;
  case TS_TERM_GT:
    return a > b;
  case TS_TERM_GE:
    return a >= b;
  case TS_TERM_EQ:
    return a == b;
  default:
    return a != b;
  }
}

/* Evaluates a guard in a state. */
bool ts_guard_holds(const struct ts_shape *, const struct ts_guard *, const uint8_t *state);

enum ts_step_flag {
  TS_STEP_TIMEOUT = 1, /* enabled only if no process has an enabled step without this flag */
  TS_STEP_PASSIVE = 2, /* its events may appear under the action of another process */
  TS_STEP_ENDS = 4,    /* terminates its process */
  TS_STEP_CLOSES_CYCLE =
      8, /* in a product: every cycle of states has an event with such a step */
  /* Never in a reduced set, for one of four reasons. It may be enabled together with
   * TS_STEP_TIMEOUT steps, as `g || timeout` is. Its rendezvous may lead to another one, and so
   * move a process a second time. It `meets_started`. Or it starts or finishes a process under
   * --reduce calls. */
  TS_STEP_GLOBAL = 16,
  /* Under weak fairness: it may enable a process that a fair run starves, and so is never in a
   * reduced set. */
  TS_STEP_ENABLES = 32
};

struct ts_step {
  uint32_t process;
  uint32_t from, to; /* locations, numbered across all processes */
  /* A set of enum ts_step_flag. */
  unsigned flags;
  /* The step keeps control, in an atomic sequence or by merging, and may then reach a location
   * that is numbered no higher than `from`. */
  bool sequence_goes_back;
  bool keeps_control; /* the event may go on with a step from `to` */
  bool never_blocks;  /* at `from`, the process is always enabled, and not only by a timeout */
  bool meets_started; /* the event may have a rendezvous with a process that it starts */
  /* Bit sets of counters, numbered within the process. A cycle of states in which a step counts
   * also has a step of that process which resets the same counter, or starts it again. */
  uint16_t counts, resets;
};

struct ts_process {
  uint32_t location_slot; /* holds the location, counted from 0; TS_NONE: there is only one */
  uint32_t first, n_locations; /* its locations, in the numbering across all processes */
  uint32_t initial;            /* its initial location, numbered like `first` */
  /* The process exists while the value of live_slot is above `number` and the value of tag_slot
   * is `tag`. A slot of TS_NONE imposes no condition. */
  uint32_t live_slot, number, tag_slot, tag;
  /* The rest is set only under ts_control.has_priorities. */
  uint32_t priority_slot;
  const uint16_t *priorities_ahead; /* by its own location: those that it may still assign */
  bool can_end;
};

/* A set of priorities is one of these, or its only member. */
enum { TS_NO_PRIORITY = 0, TS_SEVERAL_PRIORITIES = 256 };

static inline uint16_t ts_priority_join(uint16_t a, uint16_t b) {
  return a == TS_NO_PRIORITY || a == b ? b : b == TS_NO_PRIORITY ? a : TS_SEVERAL_PRIORITIES;
}

/* Each array first_x has one entry for each owner, plus one: the x of owner i are x[first_x[i]]
 * to x[first_x[i+1]-1]. */
struct ts_control {
  uint32_t first_slot; /* slot i here is slot first_slot + i of the shape */
  bool has_priorities; /* the facts ignore them; see ts_control_applies() */
  uint32_t n_processes, n_locations, n_steps, n_items;
  const struct ts_process *process;
  const struct ts_step *step;     /* sorted by source location */
  const uint32_t *first_step;     /* by location */
  const uint32_t *first_access;   /* by step */
  const struct ts_access *access; /* at most one for each step and item */
  uint32_t n_slot_items;          /* an item below this is the slot with that number */
  const uint32_t *first_indexed;  /* by step; NULL if there are none */
  const struct ts_indexed_access *indexed;
  /* By step: the guards that are known, which need not be all. NULL if none is. */
  const uint32_t *first_guard;
  const struct ts_guard *guard;
  const struct ts_access *guard_access;
  const struct ts_term *term;
  struct ts_rows action_steps; /* by action: its steps */
  struct ts_rows starts;       /* by step: the processes that it may start */
  /* By item: a slot that is not 0 while a receive finds a message in that channel, or TS_NONE.
   * No send can then change the message that the receive finds. */
  const uint32_t *count_slot;
  uint32_t n_visible; /* accesses of the properties; steps that affect them are visible */
  const struct ts_access *visible;
  /* By atom of the shape: the accesses that evaluate it. NULL if they are unknown. */
  const uint32_t *first_atom_access;
  const struct ts_access *atom_access;
  /* By step: one of the steps to which the renamings of a quotient map it (quotient.h), the
   * same for all of them. NULL in other systems. */
  const uint32_t *orbit;
};

/* Under has_priorities: true if they make no difference in this state or any later one, so that
 * the facts hold. The shape numbers its slots as the control does. */
bool ts_control_applies(const struct ts_shape *, const struct ts_control *,
                        const uint8_t *state);

#endif
