/* stepper.h - follows one path of one process, and tells the caller what that reads and writes.
 *
 * A stepper sees a state as *cells*. Cell i has the value of slot i, plus 1 for a control
 * location, or 0 if the slot's variable does not exist. One more cell, the *control cell*, is
 * the stepper's own. It reaches them only through a `struct stepper_path`, so its result holds
 * for every state that would give the same answers. The paths from a state, over all processes
 * and choices, lead to the same successors as its events.
 */
#ifndef CAIRN_TS_STEPPER_H
#define CAIRN_TS_STEPPER_H

#include "ts/ts.h"

#include "base/arena.h"

/* An interpreted model, which runs on its stepper, is about this many times slower. */
enum { STEPPER_SLOWDOWN = 4 };

enum { STEPPER_PIECES = 8 };

/* A function of a cell, which is constant on each of n ranges. The first begins at 0. */
struct stepper_term {
  uint32_t cell, n;
  int32_t high[STEPPER_PIECES];
  int8_t value[STEPPER_PIECES];
};

/* A value that is on its way from some cells to others. */
struct stepper_datum {
  int32_t low, high; /* the range in which it lies */
  uint32_t origin;   /* the path's name for it; 0 for a constant */
};

enum { STEPPER_LESS = 1, STEPPER_EQUAL = 2, STEPPER_GREATER = 4 }; /* outcomes of comparing */

/* Any callback may leave the stepper by a long jump. A path sees its own writes. */
struct stepper_path {
  int32_t (*read)(struct stepper_path *, uint32_t cell);
  bool (*is_at_least)(struct stepper_path *, uint32_t cell, int64_t bound);
  void (*write)(struct stepper_path *, uint32_t cell, int32_t value);
  /* The stepper has made sure that the sum fits. */
  void (*add)(struct stepper_path *, uint32_t cell, int32_t amount);
  /* Selects one of n > 1 alternatives. */
  uint32_t (*choose)(struct stepper_path *, uint32_t n);
  /* A step is executable. `statement` is an index into ts_notes.statement, or TS_NONE. */
  void (*execute)(struct stepper_path *, uint32_t action, uint32_t statement);
  /* NULL, or the sum of n terms. The stepper has made sure that each cell is in their ranges.
   */
  int32_t (*total)(struct stepper_path *, const struct stepper_term *, uint32_t n);
  /* NULL, or true if it sends the message itself, to the buffer whose length is in this cell
   * and which is not full. Without a message it removes one. `is_first`: the message may
   * overtake all others, or the first one is removed. */
  bool (*transfer)(struct stepper_path *, uint32_t cell, const int32_t *message, bool is_first);
  bool *failed_assertion; /* if not NULL, a failed assertion sets it, and the path goes on */
  bool wants_inner_state; /* the path asks to end at the next one */
  /* The rest is NULL unless the path hides cells. With get() and put(), the stepper copies a
   * value without looking at it. Where it does depend on a datum with an origin, it calls
   * resolve(), combine() or compare(). */
  struct stepper_datum (*get)(struct stepper_path *, uint32_t cell);
  void (*put)(struct stepper_path *, uint32_t cell, struct stepper_datum);
  int32_t (*resolve)(struct stepper_path *, struct stepper_datum);
  /* get() knows the values of all other cells. The stepper never adds to a hidden one. */
  bool (*hides)(const struct stepper_path *, uint32_t cell);
  /* The result of an operation, which lies in this range. */
  struct stepper_datum (*combine)(struct stepper_path *, uint32_t operation,
                                  struct stepper_datum, struct stepper_datum, int32_t low,
                                  int32_t high);
  /* True if comparing the first with the second has one of these outcomes. */
  bool (*compare)(struct stepper_path *, struct stepper_datum, struct stepper_datum,
                  unsigned outcomes);
};

enum stepper_end {
  TS_BLOCKED, /* no successor; of a condition: false */
  TS_PASSED,  /* the writes give a successor; of a condition: true */
  TS_FAILED   /* some event of the state has a fault; of a condition: a model error */
};

enum { TS_ANY_VALUE = -1 };

struct ts_summand { /* the weight times the cell, or once if the cell has this value > 0 */
  uint32_t cell;
  int32_t value, weight;
};

struct ts_sum {
  struct ts_summand *at;
  uint32_t n, capacity;
  int64_t constant;
  bool is_largest; /* it stands for the largest of its terms, which are not negative */
};

enum ts_condition_kind {
  TS_LEAF,
  TS_SUM, /* the subject, a struct ts_sum, is at most 0 */
  TS_NOT,
  TS_AND, /* TS_AND and TS_OR evaluate their operands in order, until one decides */
  TS_OR,
  TS_INITIAL, /* from here on they are temporal, and their operands must not fail */
  TS_NEXT,    /* EX, E U and A U of CTL, on runs that end in a state without successors */
  TS_UNTIL,
  TS_ALL_UNTIL
};

struct ts_condition {
  enum ts_condition_kind kind;
  bool is_temporal;                    /* the condition or some operand is temporal */
  struct ts_condition *operand, *next; /* the first operand; the next one of the parent */
  const void *subject;                 /* what a leaf tests, for the stepper */
  uint32_t index;
  const void *origin; /* what it was translated from, for the stepper; or NULL */
  /* NULL, or what tests a leaf that is not the stepper's. */
  enum stepper_end (*test)(const struct ts_condition *, struct stepper_path *);
};

enum ts_condition_of { TS_OF_PROPERTY, TS_OF_ATOM, TS_OF_VALID_END };

struct ts_flag { /* a slot that is 1 if the cell has this value, and otherwise 0 */
  uint32_t cell;
  int32_t value; /* 0: the slot is no flag, and this is its own cell */
};

struct ts_stepper {
  const struct ts_shape *shape;
  const char *obstacle;       /* why it cannot follow this model, after "because"; or NULL */
  uint32_t n_processes;       /* in a net, transitions */
  const struct ts_range *own; /* by process: its location and variables; or NULL */
  /* By slot, or NULL. Flags that are thought to exclude each other share the cell of one of
   * them, and the others' cells are 0. A path that would set two fails, without a fault. */
  const struct ts_flag *flag;
  /* Long atomic sequences are followed in parts. Between them, the control cell is 1 plus the
   * process that goes on, and the cells are an *inner state*, which no search stores. */
  bool has_inner_states;
  bool has_timeout; /* if no path executes a step, all are followed again with `timeout` */
  /* The paths of a process are few, only compare cells, and execute no statement of the notes,
   * so they may be listed in advance. Process i has action i, and no leaf fails. */
  bool is_static;
  enum stepper_end (*follow)(const struct ts_stepper *, uint32_t process, bool timeout,
                             struct stepper_path *);
  /* Property or atom number `index`, or the valid end states. */
  struct ts_condition *(*condition)(const struct ts_stepper *, enum ts_condition_of,
                                    uint32_t index, struct arena *);
  enum stepper_end (*test)(const struct ts_stepper *, const struct ts_condition *leaf,
                           struct stepper_path *);
  /* These three serve properties of steps. begin() is follow() from a stored state, for the
   * paths whose first step is this action. may_change() is false if writing these cells leaves
   * a part of an atom with the value that it has for standing still. test_step() tests a leaf
   * on two states, which differ at most in these cells. */
  enum stepper_end (*begin)(const struct ts_stepper *, uint32_t action, bool timeout,
                            struct stepper_path *);
  bool (*may_change)(const struct ts_stepper *, const struct ts_condition *,
                     const bool *is_written);
  enum stepper_end (*test_step)(const struct ts_stepper *, const struct ts_condition *leaf,
                                struct stepper_path *before, struct stepper_path *after,
                                const bool *is_written);
  /* The value of a condition's origin in a row, computed without the stepper. */
  bool (*holds)(const struct ts_stepper *, const void *origin, const uint8_t *row);
  /* Of a stored state: its control cell, and its length in bytes. NULL: 0, and max_bytes. */
  int32_t (*control)(const struct ts_stepper *, const int32_t *cells);
  uint32_t (*length)(const struct ts_stepper *, const int32_t *cells);
};

static inline uint32_t stepper_control_cell(const struct ts_stepper *s) {
  return s->shape->n_slots;
}

static inline uint32_t stepper_cells(const struct ts_stepper *s) {
  return s->shape->n_slots + 1;
}

static inline struct ts_flag stepper_flag(const struct ts_stepper *s, uint32_t slot) {
  return s->flag == NULL ? (struct ts_flag){slot, 0} : s->flag[slot];
}

static inline bool stepper_is_inner(const struct ts_stepper *s, const int32_t *cells) {
  return s->has_inner_states && cells[stepper_control_cell(s)] != 0;
}

static inline bool stepper_equals(struct stepper_path *path, uint32_t cell, int64_t value) {
  return path->is_at_least(path, cell, value) && !path->is_at_least(path, cell, value + 1);
}

static inline struct stepper_datum stepper_known(int32_t value) {
  return (struct stepper_datum){value, value, 0};
}

/* As stepper_path.total, by comparing each cell. */
int32_t stepper_add_terms(struct stepper_path *, const struct stepper_term *, uint32_t n);

/* The cell of a slot, in a whole row. */
int32_t stepper_cell(const struct ts_shape *, uint32_t slot, const uint8_t *row);
/* False if two flags of a cell are set. */
bool stepper_encode(const struct ts_stepper *, const uint8_t *row, int32_t *cells);
/* Fills a whole row, and returns the state's length. */
uint32_t stepper_decode(const struct ts_stepper *, const int32_t *cells, uint8_t *row);

/* A condition whose operands are `operand` and those that follow it. */
struct ts_condition *stepper_join(struct arena *, enum ts_condition_kind,
                                  struct ts_condition *operand);
struct ts_condition *stepper_leaf(struct arena *, const void *subject, uint32_t index,
                                  struct ts_condition *next);

#endif
