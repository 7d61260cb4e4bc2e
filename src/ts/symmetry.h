/* symmetry.h - renamings of processes and data that a front end has proved to be symmetries.
 *
 * A renaming moves slots and changes the ids in them. It maps the events of a state to those of
 * the renamed state, with the same kinds of fault, and changes no property. The processes,
 * variables or values that a group permutes are its *members*, and a *class* lists members that
 * can take each other's place. See src/ir/PROOFS.md.
 */
#ifndef CAIRN_TS_SYMMETRY_H
#define CAIRN_TS_SYMMETRY_H

#include "ts/claim.h"
#include "ts/ts.h"

enum {
  TS_MAX_MEMBERS = 255,
  TS_MAX_FEATURES = 4096,
  /* Changes whenever the same tables give other representatives. Checkpoints record it. */
  TS_SYMMETRY_VERSION = 1
};

/* Where a number is in the state vector. `bytes` is 0 if there is none. */
struct ts_place {
  uint32_t offset;
  uint8_t bytes;
  bool is_signed;
};

/* ---- renamings ---- */

struct ts_copy {
  uint32_t from, to, bytes;
};

#define TS_NOT_KNOWN INT64_MIN

/* Moves one slot to offset `to`. A value v from `low` to below low + n becomes map[v - low]. */
struct ts_move {
  struct ts_place from;
  uint32_t to;
  int32_t low;
  uint32_t n;
  const int32_t *map;
  /* Without `known`, the number of messages in the old state: the slot is cell `index` of a
   * channel, and is mapped only if it is in use. With `known`, the location in the new state:
   * the slot gets known[location], unless that is TS_NOT_KNOWN. */
  struct ts_place condition;
  uint32_t index;
  const int64_t *known;
};

/* An unordered channel, whose messages are kept in ascending order. */
struct ts_bag {
  struct ts_place count;
  uint32_t n_fields;
  const struct ts_place *field; /* in the first message; those of the later ones follow each */
};

/* The copies come first, and then the moves in order. All read the old state. The bags are
 * sorted last. */
struct ts_renaming {
  uint32_t n_copies, n_moves, n_bags;
  const struct ts_copy *copy;
  const struct ts_move *move;
  const struct ts_bag *bag;
  uint64_t changed;     /* as in struct ts_edge */
  const uint32_t *part; /* the image of each part (struct ts_parts) */
};

/* Members are numbered across the classes of a group. A class has n - 1 renamings. In a ring,
 * renaming k moves each member k + 1 places on. Otherwise it swaps members k and k + 1. */
struct ts_class {
  uint32_t first, n;
  bool is_ring;
  const struct ts_renaming *renaming;
  /* NULL, or a renaming for each two members i < k, which swaps them: see symmetry_swap(). */
  const struct ts_renaming *swap;
  bool is_data;          /* the members are no processes */
  const char *values_of; /* the variable or field whose values they are, or NULL */
};

static inline uint32_t symmetry_swap(uint32_t i, uint32_t k) {
  return k * (k - 1) / 2 + i;
}

/* A claim, its stutter closure, and their generalised forms. */
enum { TS_AUTOMATA = 4 };

/* The *parts* are what a renaming permutes outside the model's state. They are numbered in this
 * order: the processes, the conditions of stated fairness (ts/fairness.h), the pairs of the
 * group's claim, and the states of its automata. Only the processes are always listed. Pairs
 * and states that are not listed stay in place. */
struct ts_parts {
  uint32_t first_condition, first_pair, first_state, n;
  struct {
    const uint32_t *first; /* that of struct claim, which identifies the automaton */
    uint32_t first_state;
  } automaton[TS_AUTOMATA];
  /* By state, from first_state on: its first role (struct ts_role). One more entry ends them.
   */
  const uint32_t *first_role;
  /* An event takes and enables the images of the conditions that its preimage does, and is
   * exempt from --fairness alike. Otherwise nothing is known about that. */
  bool respect_fairness;
  bool move_fair_process, move_condition, move_pair, move_state;
};

/* ---- the keys by which members are sorted ---- */

/* A member that a value concerns. Roles that a renaming exchanges have the same weight. */
struct ts_role {
  uint32_t member, weight;
};

/* A slot that contributes to keys. If n is 0, all values have the roles from first[0] to below
 * first[1]. Otherwise those of value v begin at first[v - low], if that index is below n. */
struct ts_feature {
  struct ts_place place;
  int32_t low;
  uint32_t n;
  const uint32_t *first;
  /* As in struct ts_move, but of the same state. The slot is ignored if it is unused or
   * known. */
  struct ts_place condition;
  uint32_t index;
  const int64_t *known;
  bool is_unordered; /* the index is that in a bag, and so does not enter the keys */
  uint32_t n_later;  /* the next features that are unused if this one is */
  /* Most slots concern one member. As a shortcut, value low + i adds term[i] to its key, and
   * nothing to any other, if i is below n_terms. */
  uint32_t member, n_terms;
  const uint32_t *term;
};

/* ---- groups ---- */

struct ts_obstacle {
  const char *cause; /* a clause that follows "because"; NULL if there is none */
  struct ts_position place;
};

struct ts_replica { /* any process, whether or not it is a member */
  struct ts_place location;
  uint32_t location_slot, component;
  const uint8_t *is_covered; /* by location: renamings may apply; NULL if they always may */
  /* By step, in the order of ts/control.h: one of the steps to which renamings map it, the same
   * for all of them. Step k of process i is k * TS_MAX_MEMBERS + i. */
  const uint32_t *orbit;
};

struct ts_implication { /* statement `then` counts as reached if `given` is */
  uint32_t given, then;
};

/* A useless group saves too few states; a costly one is too small for the size of its keys. */
enum ts_worth { TS_UNTRIED, TS_USEFUL, TS_USELESS, TS_COSTLY };

struct ts_group {
  uint32_t n_classes; /* 0: there is no symmetry to use, and the obstacle says why */
  struct ts_obstacle obstacle;
  bool has_copies; /* some processes look alike, so the obstacle is worth showing */
  const struct ts_class *class;
  uint32_t n_members;
  const char *const *name; /* by member */
  struct ts_parts parts;
  /* Renamings apply while `live` counts at least min_live processes, and each of these is at a
   * covered location. */
  struct ts_place live;
  uint32_t min_live, n_processes;
  const struct ts_replica *process;
  uint32_t n_features;
  const struct ts_feature *feature;
  struct ts_rows readers; /* by byte of the state: the features that depend on it */
  uint32_t read_bytes;    /* a multiple of 8, beyond which no byte has any */
  const struct ts_role *role;
  uint32_t n_implications;
  const struct ts_implication *implication;
  bool overstates_reached; /* some implication need not hold, even from a symmetric start */
  enum ts_worth worth;     /* for the driver, which may try the group on a sample of states */
  /* If it has classes of both processes and data: the group of the former. Otherwise NULL. */
  struct ts_group *without_data;
  uint64_t hash; /* covers the tables that decide the representatives */
};

struct ts_removals { /* the removals of one process */
  struct ts_place location;
  const uint32_t *action; /* by location: the one that would remove it there, or TS_NONE */
  /* Unless NULL, the action is executable only if this is true of `clause` and the state. */
  bool (*is_provided)(const void *clause, const uint8_t *state);
  const void *clause;
};

/* The copies of a formula that was too large for one automaton. No renaming can take one to
 * another, unless a search runs them together. */
struct ts_joint {
  struct claim claim;
  struct ts_group *group;
};

struct ts_symmetry {
  /* By claim, and last for safety. Tasks that may share a search have the same group. */
  struct ts_group **group;
  uint32_t n_groups;
  const struct ts_joint **joint; /* by claim: that of which it is the first copy, or NULL */
  /* NULL, or by claim: the group of safety maps this formula `[] p` to another one, and so only
   * preserves their conjunction. All formulas then have groups of their own. */
  const bool *is_exchanged;
  /* The group of safety need not preserve the properties of steps, which have their own. */
  bool parts_steps;
  /* By process number, if the model has been changed to keep ended processes; otherwise NULL.
   * `live` then counts the processes, and they are kept while there are at least keeps_from. */
  const struct ts_removals *removals;
  struct ts_place live;
  uint32_t keeps_from;
  /* TS_NONE, or the processes from this one on are removed once they have all ended.
   * A group's min_live says whether it applies from then on. */
  uint32_t joined;
  bool precede_timeouts; /* the model itself makes the removals before it takes a `timeout` */
};

/* ---- applying them ---- */

static inline int32_t symmetry_read(struct ts_place place, const uint8_t *state) {
  const uint8_t *at = state + place.offset;
  if (__builtin_expect(place.bytes == 1 && !place.is_signed, 1))
    return at[0];
  if (place.bytes == 1)
    return (int8_t)at[0];
  const uint32_t low = at[0] | (uint32_t)at[1] << 8;
  if (place.bytes == 2)
    return place.is_signed ? (int16_t)low : (int32_t)low;
  return (int32_t)(low | (uint32_t)at[2] << 16 | (uint32_t)at[3] << 24);
}

/* True if renamings apply to the state. */
bool symmetry_applies(const struct ts_group *, const uint8_t *state);
void symmetry_rename(const struct ts_renaming *, uint8_t *state, uint32_t length);
/* The part that state 0 of the claim is, or TS_NONE if the group moves no state. The group may
 * be NULL. */
uint32_t symmetry_first_state(const struct ts_group *, const struct claim *);
/* True if the group, which may be NULL, moves a goal of a fair cycle: a pair, a stated
 * condition, or a process under --fairness. Only some searches can follow such goals. */
bool symmetry_moves_goals(const struct ts_group *, bool is_fair_to_processes);
/* The number of renamings in the group, including the identity. */
double symmetry_order(const struct ts_group *);

#endif
