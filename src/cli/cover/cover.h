/* cover.h - the goals and runs of `cairn cover`, shared by its files. */
#ifndef CAIRN_CLI_COVER_COVER_H
#define CAIRN_CLI_COVER_COVER_H

#include "cli/runs/runs.h"

enum { COVER_MAX_LINES = 10000 }; /* distinct ones, of which a counter could make billions */

/* A statement of the text, or under --lines also a distinct line of output. */
struct cover_goal {
  const struct ts_statement *statement; /* NULL for a line */
  enum cover_status {
    COVER_OPEN,
    COVER_SEEN, /* by a search, but only on a path within an event that could not be listed */
    COVER_COVERED,
    COVER_UNREACHABLE
  } status;
  /* Lines only: a failing event has printed it, in a state with too many events to list. One of
   * the others may print it without a fault. */
  bool is_doubtful;
  /* Equal to cover.stamp if the goal is to be passed over: the active run has met it already,
   * or a failing event of the search's state prints it. */
  uint32_t stamp;
  uint32_t chosen; /* how many of the chosen runs meet it */
};

enum cover_end {
  COVER_UNFINISHED, /* no end was found */
  COVER_ENDLESS,    /* the run has no end */
  COVER_DEADLOCK,
  COVER_ERROR,
  COVER_VALID_END
};

struct cover_run {
  struct event_list events;
  struct {
    struct cover_hit {
      uint32_t goal, n_events; /* by then */
    } *at;                     /* the first of each goal, in their order */
    uint32_t n, capacity;
  } hits;
  struct line_position position;
  struct ts_edge last;
  enum cover_end end;
};

/* What a line means that the monitor reads during a search. */
enum cover_line_use {
  COVER_IGNORE_LINES, /* nothing: the search itself is firing events */
  COVER_MEET_LINES,   /* its goal is met, unless it is to be passed over */
  COVER_SKIP_LINES    /* a failing event prints it, so its goal is passed over in this state */
};

struct cover {
  struct runs *runs;
  struct arena *arena;
  bool by_lines;
  struct {
    struct cover_goal *at; /* the statements, and then the lines */
    uint32_t n, capacity;
  } goals;
  uint32_t n_statements; /* goals that are statements; under --lines only the prints */
  uint32_t *goal_of;     /* by ts_notes.statement; or TS_NONE */
  struct line_set lines;
  struct {
    struct cover_run *at;
    uint32_t n, capacity;
  } found;
  uint32_t n_random;            /* random runs among `found` */
  struct cover_run *active;     /* the run that is being followed in runs->plain, or NULL */
  uint32_t stamp;               /* identifies `active`, or the search's state */
  enum cover_line_use line_use; /* while no run is active */
  bool has_news;                /* an event of the search's state has met an open goal */
  uint64_t random;
  const char *limit; /* why goals may be undecided, or NULL */
};

/* True for the goals that the runs are chosen for. */
static inline bool cover_is_wanted(const struct cover *c, uint32_t goal) {
  return c->by_lines == (goal >= c->n_statements);
}

/* goals.c: lists the statements, and becomes the reader of lines. */
void cover_open(struct cover *, struct runs *);
/* Notes that the active run, or else the search, has met a goal or TS_NONE. */
void cover_meet(struct cover *, uint32_t goal);
/* Likewise for the statements of an event, and for the unfinished line where a run stops. */
void cover_meet_steps(struct cover *, const struct inside *);
void cover_meet_unfinished(struct cover *, struct line_position);
/* Makes a run the active one, and follows its events anew. */
void cover_follow(struct cover *, struct cover_run *);
/* Appends an event to the active run, without moving the view. */
void cover_append(struct cover *, struct ts_event);
/* Lists the next events of the active run. NULL, with its `end` set, if it cannot go on. */
const struct ts_batch *cover_next(struct cover *);
/* Marks the goals of the active run as covered, and leaves it. True if one of them was not. */
bool cover_credit(struct cover *);

/* collect.c: finds runs, until each goal is covered or unreachable, or a limit is reached. */
void cover_collect(struct cover *);
/* choice.c: keeps a few of them that cover as much, and leads each to an end. */
void cover_choose(struct cover *);

/* files.c; the first two return false after a message. */
bool cover_make_folder(struct runs *);
bool cover_save(struct cover *);
/* Write a goal as an element of an array, and the keys that describe run i. */
void cover_write_goal(const struct cover *, uint32_t goal, struct json *);
void cover_write_run(const struct cover *, uint32_t i, struct json *);

#endif
