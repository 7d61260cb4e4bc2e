/* memory.h - memory that a model's code keeps outside the state vector.
 *
 * Searches and replays reset it, so that none sees what an earlier one left behind. External
 * state cannot be reset, and so a search that may have met used state is in doubt.
 */
#ifndef CAIRN_TS_MEMORY_H
#define CAIRN_TS_MEMORY_H

#include "ts/ts.h"

enum ts_memory_request {
  TS_MEMORY_BEGIN,     /* reset, for a search or for the first replay of a trail file */
  TS_MEMORY_END,       /* ends what TS_MEMORY_BEGIN began */
  TS_MEMORY_RESET,     /* restore the initial contents and forget the mark */
  TS_MEMORY_MARK,      /* remember the current contents */
  TS_MEMORY_REWIND,    /* restore the marked contents, if any, to fire an event a second time */
  TS_MEMORY_RETRACE,   /* mark, in a search that follows a path again until it rewinds */
  TS_MEMORY_SET_ASIDE, /* save the contents of a search that pauses for another, and reset */
  TS_MEMORY_TAKE_BACK  /* restore those */
};

#define TS_MAX_REQUESTS 64u

/* The trails that embedded C has requested with putrail(). Both the model's code and the search
 * write to this. */
struct ts_trail_requests {
  long *next; /* Nr_Trails: the number of the next trail */
  uint32_t n; /* may exceed TS_MAX_REQUESTS */
  long number[TS_MAX_REQUESTS];
};

/* Why a search of a model with external state proves nothing. Only with the first two does an
 * error count. */
enum ts_doubt {
  TS_DOUBT_NONE,
  TS_DOUBT_TWO_ANSWERS,  /* the code had different results in one state */
  TS_DOUBT_LATER_SEARCH, /* the code made a call that is not in the journal */
  TS_DOUBT_EARLIER_RUN,  /* the code had run before the first search, or in another load */
  TS_DOUBT_SHARED_INPUT, /* another check may have taken the standard input */
  TS_DOUBT_UNLISTED /* without such code: the search knew only some initial states (starts.h) */
};

struct ts_external {
  const char *name; /* names something through which the code reaches external state */
  bool reads_input;
  bool hides_heap; /* it may have blocks from before the search, whose changes are not seen */
  const char *keeper;  /* a function that keeps other such memory for it, or NULL */
  enum ts_doubt doubt; /* what has arisen since TS_MEMORY_BEGIN */
  /* The driver may raise these before the first search: */
  enum ts_doubt doubt_of_load; /* applies to every search */
  bool has_later_searches;
};

struct ts_memory {
  void (*request)(struct ts_memory *, enum ts_memory_request);
  atomic_bool has_changed;      /* it has changed at some time since the model was loaded */
  bool is_aside;                /* TS_MEMORY_SET_ASIDE has had the memory for its copy */
  bool is_large;                /* a request takes far longer than an ordinary event */
  bool seeks_addresses;         /* the caller wants `has_addresses` kept up to date */
  bool has_addresses;           /* some state may hold a pointer */
  bool has_libraries;           /* it includes the variables of shared libraries */
  struct ts_external *external; /* NULL: the model has no external state */
  size_t bytes;
  const char *variables;       /* some that have changed, as a list in words; NULL: unknown */
  struct ts_position position; /* the code that changed it; file NULL: unknown */
  struct ts_trail_requests *requests; /* NULL: the code makes none */
};

static inline void ts_memory_request(const struct ts *ts, enum ts_memory_request request) {
  if (ts->memory != NULL)
    ts->memory->request(ts->memory, request);
}

static inline struct ts_trail_requests *ts_trail_requests(const struct ts *ts) {
  return ts->memory == NULL ? NULL : ts->memory->requests;
}

static inline struct ts_external *ts_external(const struct ts *ts) {
  return ts->memory == NULL ? NULL : ts->memory->external;
}

/* True if a second load of the model, beside this one, would not start afresh. */
static inline bool ts_memory_is_unique(const struct ts_memory *memory) {
  return memory != NULL && (memory->external != NULL || memory->has_libraries);
}

static inline bool ts_memory_is_large(const struct ts *ts) {
  return ts->memory != NULL && ts->memory->is_large;
}

static inline bool ts_memory_has_changed(const struct ts *ts) {
  return ts->memory != NULL && ts->memory->has_changed;
}

/* The memory whose changes are detected, even if it cannot be reset; or NULL. */
static inline struct ts_memory *ts_watched_memory(const struct ts *ts) {
  return ts->memory != NULL ? ts->memory : ts->statics;
}

static inline bool ts_watched_has_changed(const struct ts *ts) {
  const struct ts_memory *memory = ts_watched_memory(ts);
  return memory != NULL && memory->has_changed;
}

#endif
