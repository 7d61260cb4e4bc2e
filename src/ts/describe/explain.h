/* explain.h - explanations for reports: why processes are blocked, and with which values a
 * condition failed.
 *
 * Only the front end knows what a statement requires, so this interface just passes on its
 * answers. Nothing here is called during a search. All texts are allocated in the given arena,
 * which jumps to its guard if memory runs out.
 */
#ifndef CAIRN_TS_DESCRIBE_EXPLAIN_H
#define CAIRN_TS_DESCRIBE_EXPLAIN_H

#include "ts/ts.h"

#include "base/arena.h"

/* A statement that is not executable in the state. */
struct ts_blocked {
  const char *statement; /* on one line; "" if it is not worth showing */
  const char *reason;    /* "fork[right] == 0, is 1"; "" if unknown */
  struct ts_position position;
};

/* A blocked process, or a whole net. */
struct ts_waiter {
  const char *process;         /* its name */
  const char *at;              /* its label or control location, or NULL */
  struct ts_position position; /* of its next statement */
  bool is_at_end;              /* it is at a valid end state */
  uint32_t n_blocked, n_more;  /* statements listed, and statements omitted */
  const struct ts_blocked *blocked;
};

struct ts_waiters {
  uint32_t n;
  const struct ts_waiter *at;
};

/* The statements that an event executed up to a fault, as actions. */
struct ts_event_prefix {
  const uint32_t *action;
  uint32_t n;
  struct ts_position position; /* of the fault */
};

/* The functions that a front end provides in ts_notes.explain. Any of them may be NULL. */
struct ts_explain {
  const void *model;
  const struct ts_shape *shape; /* the shape to which the states belong */
  void (*waiters)(const struct ts_explain *, const uint8_t *state, struct arena *,
                  struct ts_waiters *);
  /* Returns the values that a property reads, as "x = 3, y = 0", or NULL. */
  const char *(*property)(const struct ts_explain *, uint32_t property, const uint8_t *state,
                          struct arena *);
  const char *(*fault)(const struct ts_explain *, const uint8_t *before,
                       const struct ts_event_prefix *, struct arena *);
  /* Describes a net's error, given its index; see enum ts_flaw. */
  void (*flaw)(const struct ts_explain *, uint32_t index, char *text, size_t size);
};

/* These accept any ts, including a product. If the model has no explanation, they give an empty
 * list or NULL. */
void ts_explain_waiters(const struct ts *, const uint8_t *state, struct arena *,
                        struct ts_waiters *);
const char *ts_explain_property(const struct ts *, uint32_t property, const uint8_t *state,
                                struct arena *);
/* The values with which the last of the statements failed. `before` is the state before the
 * event. */
const char *ts_explain_fault(const struct ts *, const uint8_t *before,
                             const struct ts_event_prefix *, struct arena *);

#endif
