/* weak.h - what reports need to know of a model that runs under weak memory.
 *
 * The front end has built the memory model into the transition system (ir/weak/weak.h), so no
 * search reads this. src/README.md defines the terms.
 */
#ifndef CAIRN_TS_WEAK_H
#define CAIRN_TS_WEAK_H

#include "ts/ts.h"

/* In the order of the choices of --memory-model. */
enum ts_memory_model { TS_SC, TS_TSO, TS_PSO, TS_RA };

static inline const char *ts_memory_model_name(enum ts_memory_model model) {
  static const char *const name[] = {[TS_SC] = "sequential consistency",
                                     [TS_TSO] = "TSO",
                                     [TS_PSO] = "PSO",
                                     [TS_RA] = "strong release/acquire"};
  return name[model];
}

/* In the order of the choices of --reading. Each doubts more guesses than the one before. */
enum ts_reading {
  TS_READ_USUAL,
  TS_READ_PLAIN, /* doubts the guesses about steps, channels and init */
  TS_READ_WEAK,  /* also doubts the guesses about variables */
  TS_READINGS
};

static inline const char *ts_reading_name(enum ts_reading reading) {
  return reading == TS_READ_USUAL ? "usual" : reading == TS_READ_PLAIN ? "plain" : "weak";
}

/* In the order of the choices of --full-buffer. */
enum ts_full_buffer { TS_FULL_COMMITS, TS_FULL_STOPS, TS_FULL_MERGES };

enum ts_weak_role {
  TS_DELAYED, /* memory: its stores reach other processes later */
  TS_GHOST,   /* seen at once, and never a fence */
  TS_STRONG,  /* seen at once, and each store is a fence */
  TS_PRIVATE, /* only one process uses it */
  TS_ROLES
};

struct ts_weak_names {
  const char **at; /* names of globals and their fields */
  uint32_t n, capacity;
};

/* A step that reads and writes memory directly. */
struct ts_locked_step {
  struct ts_position position; /* the position of its first store */
  const char *text;            /* the text of its first store */
  enum ts_lock_reason {
    TS_LOCK_EXCHANGE, /* an atomic sequence that loads one variable and then stores it */
    TS_LOCK_STATED,   /* by --locked */
    TS_LOCK_SEQUENCE, /* any other sequence that stores, and loads what others may store */
    TS_LOCK_UPDATE,   /* x = f(x), where others store x too */
    TS_LOCK_FENCE,    /* a store that a fence follows within its atomic sequence */
    TS_LOCK_INIT,     /* a store of init while others may run */
    TS_LOCK_FAILING,  /* only in a guess: a failing compare-and-swap reads the newest value */
    TS_LOCK_CHANNEL   /* only in a guess: a send or receive is a fence */
  } reason;
  bool is_guess;
};

/* The text of the implicit step at which a doubted TS_LOCK_FENCE ends an event. */
#define TS_FENCE_WAITS "the fence waits"

struct ts_guess {
  enum ts_reading reading;    /* the first that doubts it */
  enum ts_lock_reason reason; /* unless it is about a variable */
  struct ts_position position;
  const char *text; /* the statement, or the name of the variable */
  const char *name; /* states it, as a value of --locked or of --ghost */
};

/* A statement after which a fence can be added, or a fence of the text. All calls of an inline
 * share its places. */
struct ts_fence_place {
  const char *name; /* for --fence and --no-fence: "12", "12.2" or "lock.h:12" */
  const char *text;
  struct ts_position position;
  enum ts_place_kind { TS_AFTER_STORE, TS_AFTER_LOAD, TS_WRITTEN_FENCE } kind;
  bool is_in_sequence; /* the fence comes after the whole atomic sequence */
  bool is_doubted;     /* it is a place only because of a guess */
  bool is_fenced;
};

struct ts_weak {
  enum ts_memory_model model;
  uint32_t bound; /* the stores in a buffer; under TS_RA, the old values of a variable */
  /* Some store may commit a full buffer, so the model lacks runs that a larger bound has. */
  bool lacks_runs;
  bool adds_runs;          /* old values are merged, so an error may be spurious */
  bool has_channel_fences; /* by a guess */
  enum ts_reading reading;
  struct {
    struct ts_guess *at;
    uint32_t n, capacity;
  } guesses; /* a statement may be there several times */
  struct ts_weak_names role[TS_ROLES];
  struct {
    struct ts_locked_step *at;
    uint32_t n, capacity;
  } locked;
  struct {
    struct ts_fence_place *at;
    uint32_t n, capacity;
  } places;
};

/* The next reading that differs from this one, or TS_READINGS. */
static inline enum ts_reading ts_next_reading(const struct ts_weak *weak,
                                              enum ts_reading after) {
  enum ts_reading next = TS_READINGS;
  for (uint32_t i = 0; i < weak->guesses.n; i++)
    if (weak->guesses.at[i].reading > after && weak->guesses.at[i].reading < next)
      next = weak->guesses.at[i].reading;
  return next;
}

/* What a statement does with memory, as a counterexample marks it. */
enum ts_mark_kind { TS_MARK_DELAY, TS_MARK_COMMIT, TS_MARK_OLD_VALUE };

struct ts_mark {
  enum ts_mark_kind kind;
  uint32_t step; /* the step within the event, from 0 */
  uint32_t slot; /* the variable or element, in the model without a claim */
  int32_t value; /* the value that is stored, committed or loaded */
  /* For TS_MARK_OLD_VALUE: the value that has not arrived, and the number of the process in
   * whose buffer it waits. Under TS_RA that is TS_NONE. */
  int32_t newer;
  uint32_t writer;
  uint32_t n_older; /* for TS_MARK_COMMIT under TSO: the stores before it in the buffer */
};

#endif
