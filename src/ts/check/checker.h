/* checker.h - helpers of all self-checks, and the data of the one in self_check.c. */
#ifndef CAIRN_TS_CHECK_CHECKER_H
#define CAIRN_TS_CHECK_CHECKER_H

#include "ts/list.h"

#include <pthread.h>
#include <string.h>

/* The kinds of fact on which reduced searches rely. */
enum check_fact {
  CHECK_NOTHING,
  CHECK_SETS, /* which events may be skipped */
  CHECK_MERGED,
  CHECK_DATA, /* dead, sliced and constant */
  CHECK_REMOVALS,
  CHECK_RENAMINGS,
  CHECK_CODE,    /* the reduced model is what the other facts allow */
  CHECK_MEANING, /* the interpreter agrees with the compiled model */
  CHECK_RESULT   /* the search's result agrees with real runs */
};

enum { CHECK_SENTENCE = 1200 /* bytes of a complaint */ };

/* Writes a complaint: the phrase, the action unless it is TS_NONE, and the state. */
void check_describe(const struct ts_shape *, const char *what, uint32_t action,
                    const uint8_t *state, char text[CHECK_SENTENCE]);
/* True if a statement was executed and yet is not among the reached ones; `text` then says so.
 */
bool check_find_unreached(const struct ts_notes *, const uint8_t *executed,
                          const uint8_t *reached, char text[CHECK_SENTENCE]);
/* For a property of steps, a hash of its values on imagined steps between the first initial
 * state and this one, which no invisible step changes. 0 for any other claim, and in a
 * quotient. */
uint64_t check_step_labels(const struct ts *, const struct claim *, const uint8_t *state);
/* A hash of the values of all properties and atoms in a state, and of which fail. */
uint64_t check_labels(const struct ts *, const uint8_t *state, uint32_t length);
/* True if a model error is a limit of Cairn, or a lack of slots for processes or channels. */
bool check_is_limit(const struct ts_shape *, const struct ts_edge *);

/* A bitmap that makes successors() skip all actions but a range. */
struct check_actions {
  uint64_t *skip;
  size_t bytes;
  struct ts_range kept;
};

/* False if the budget is exhausted; it may then still be closed. */
[[nodiscard]] bool check_actions_open(struct check_actions *, const struct ts_shape *,
                                      struct budget *);
void check_actions_close(struct check_actions *, struct budget *);
/* Returns the bitmap for these actions, which is valid until the next call. */
const uint64_t *check_only(struct check_actions *, struct ts_range);

/* ---- self_check.c and its parts ---- */

#define CHECK_SEEN   8 /* states kept as a source of slot values */
#define CHECK_LENGTH 640

struct check {
  struct ts ts;
  struct ts_code code;
  const struct ts *inner;
  const struct ts_shape *shape;
  struct budget *budget;
  size_t stride;
  pthread_mutex_t mutex;
  uint64_t random;
  uint32_t next_slot;
  uint64_t untested; /* how often memory ran out */
  struct list_poll poll;
  struct list original, other; /* successors of the state, and of an altered copy */
  struct real_sets *real;      /* NULL without a stepper */
  bool ignores_sets;           /* real_sets.c compares only the behaviour */
  /* With a claim, real_sets.c compares only its atoms and those of the riders. */
  const struct claim *claim, *const *riders;
  uint32_t n_riders;
  uint8_t *altered, *row;
  uint8_t *seen; /* CHECK_SEEN states */
  uint32_t seen_length[CHECK_SEEN], n_seen;
  uint8_t *covered;       /* by byte of a state: 1 if it belongs to a slot */
  uint8_t *is_structural; /* by slot: 1 if it decides which variables exist; never altered */
  uint64_t *skip;         /* bitmap of actions */
  const struct ts_code *inner_code; /* the inner code, fixed while one state is checked */
  char complaint[CHECK_LENGTH];
};

/* Records a complaint, unless there is one already. Always returns false. */
bool check_complain(struct check *, const struct ts_event *, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Appends the values of a state to the sentence in `text`, as far as they fit. */
void check_append_state(const struct ts_shape *, const uint8_t *state, char *text, size_t size);
/* Writes the name of a slot to `name`, and returns that. */
const char *check_slot_name(const struct check *, uint32_t slot, char name[160]);
/* Lists the successors of a state, omitting the actions in `skip`. False if the poll stops, if
 * memory ran out, which is counted, or if a batch is malformed, which is a complaint. */
[[nodiscard]] bool check_fill(struct check *, struct list *, const uint8_t *state,
                              uint32_t length, const uint64_t *skip);

/* Compares the state's successors and conditions, and the static sets, with the stepper's
 * paths. The state's successors must be in check->original. False after a complaint, or if
 * memory ran out. */
[[nodiscard]] bool check_real_sets(struct check *, const uint8_t *state, uint32_t length);
/* False if the budget is exhausted; it may then still be closed. */
[[nodiscard]] bool check_real_sets_open(struct check *);
void check_real_sets_close(struct check *);

static inline int check_compare(struct ts_event a, struct ts_event b) {
  if (a.action != b.action)
    return a.action < b.action ? -1 : 1;
  return a.choice == b.choice ? 0 : a.choice < b.choice ? -1 : 1;
}

static inline bool check_same(const uint8_t *a, const uint8_t *b, const struct ts_slot *slot) {
  return memcmp(a + slot->offset, b + slot->offset, slot->bytes) == 0;
}

#endif
