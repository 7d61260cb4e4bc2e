/* details.h - what happens inside one event: its statements, what each does with messages and
 * with weak memory, and the values that wrap around (*wraps*). */
#ifndef CAIRN_REPORT_TRAIL_DETAILS_H
#define CAIRN_REPORT_TRAIL_DETAILS_H

#include "report/format/json.h"
#include "report/trail/steps_label.h"
#include "ts/describe/value.h"

#include "search/search.h"
#include "ts/describe/explain.h"

/* Of one event, at most this many different wraps are listed. */
#define DETAILS_WRAPS   16u
/* Likewise for the *marks* of weak memory: delayed stores, commits and loads of old values. */
#define DETAILS_MARKS   64u
/* Statements that are searched for wraps in the steps that a report leaves out. */
#define DETAILS_SKIMMED 250000u

struct details_wrap {
  char target[VALUE_NAME];
  struct ts_wrap first; /* its `target` is not valid */
  uint32_t count;       /* how often this statement wrapped this target in the event */
};

/* How much an inner step tells the reader. A change is final if no later step changes that
 * slot. */
enum details_rank {
  DETAILS_DULL,
  DETAILS_TEST,
  DETAILS_LOCAL,
  DETAILS_GLOBAL,
  DETAILS_FINAL_LOCAL,
  DETAILS_FINAL_GLOBAL,
  DETAILS_CHOICE,
  DETAILS_SHOWN
};

/* The variable of a `select` that is a loop, and its value before one of the loop's steps. */
struct details_select {
  uint32_t slot; /* plus 1; 0 for any other step */
  int32_t value;
};

struct details {
  const struct ts *ts;
  struct budget *budget;
  size_t bytes; /* the size of this struct, and of `changer` after it */
  const uint8_t *before;
  uint32_t n_steps, n_listed; /* the inner steps; reports list at most STEPS_INNER */
  uint32_t capacity;
  uint32_t *action;              /* by inner step */
  struct ts_transfer *transfer;  /* by inner step */
  struct details_select *select; /* by inner step */
  uint8_t *rank;                 /* by inner step: enum details_rank */
  uint32_t *changer;             /* by slot: 1 + the last inner step that changed it, or 0 */
  uint32_t failed;               /* the first inner step that is known to fail, or TS_NONE */
  bool is_obscure;               /* the values at that step are not all known */
  bool shows_all;                /* as in the latest details_abridge() */
  bool has_messages;
  char message[VALUE_TEXT]; /* the values of the last one, for models that do not trace them */
  char statement[VALUE_TEXT]; /* the latest result of details_statement() */
  uint32_t n_wraps;
  uint64_t n_unlisted;
  uint64_t n_skimmed; /* statements that details_skim() has examined */
  struct details_wrap wrap[DETAILS_WRAPS];
  uint32_t n_marks;
  struct ts_mark mark[DETAILS_MARKS];
};

/* NULL if the budget is exhausted. */
struct details *details_open(const struct ts *, struct budget *);
void details_close(struct details *);

/* Examines an event of the state `before`. It is also read into `inside`, which may be NULL. */
void details_read(struct details *, struct inside *, const uint8_t *before, uint32_t length,
                  struct ts_event);
/* Likewise for an event that is left out. False, without examining it, after DETAILS_SKIMMED
 * statements of such events. */
bool details_skim(struct details *, struct inside *, const uint8_t *before, uint32_t length,
                  struct ts_event);
/* Examines the initialisers that gave the initial state its values. */
void details_read_initial(struct details *, const uint8_t *state);

/* The action (struct ts_call) that inner step i is part of, if that is a whole step of its
 * process but for merging; or NULL. Of several, it is the outermost. */
const struct ts_call *details_action(const struct details *, uint32_t i);

/* Gives the inner steps that a reader should see the rank DETAILS_SHOWN. Returns how many
 * statements that leaves out. */
uint32_t details_abridge(struct details *, const struct inside *, bool shows_all);

/* False for an inner step that is no statement of the text: an implicit one, or one that counts
 * in a select. */
bool details_is_written(const struct details *, uint32_t i);
/* True if the walk's latest event, which has been read, does nothing but count in a select, and
 * no other process or proposition can see that. A report then shows only the select's end. */
bool details_folds(const struct details *, const struct search_walk *);
/* The statement of a mover in inner step i; the end of a select has its value, and its
 * counting is not spelt out unless all steps are shown. Valid until the
 * next call. */
const char *details_statement(struct details *, const struct ts_edge *, uint32_t i,
                              const struct ts_mover *);
/* "select(n : 0 .. N): n = 2", given the mover that ends the select. */
void details_select_text(const struct ts_shape *, const struct ts_mover *,
                         struct details_select, char text[VALUE_TEXT]);

/* True if the claim raised the fault. It reads the state before the event. */
bool details_blames_claim(const struct ts_shape *, uint32_t fault);
/* The statement that raised the event's fault; NULL if there is none, or it is unknown. */
const struct ts_mover *details_culprit(const struct details *, const struct ts_edge *);

/* Writes the state just before the statement that fails or, if that is not among the inner
 * steps, after them all. False if the budget is exhausted. */
bool details_failing_state(const struct details *, uint8_t *row);

/* The name of the channel that inner step i uses, or NULL. */
const char *details_channel(const struct details *, uint32_t i);

/* The number of values that wrapped, including repeated and unlisted ones. */
uint64_t details_count_wraps(const struct details *);

/* "x wraps around: 256 becomes 0, as its range is 0 to 255 (m.pml:4)". */
#define DETAILS_TEXT 700u
void details_wrap_text(const struct details_wrap *, char text[DETAILS_TEXT]);

/* "in step 2, a * b wraps around: …" for the first condition of a run in which that happens, or
 * NULL. It searches only DETAILS_SKIMMED statements, and does not run embedded C again. */
const char *details_wrapped_condition(const struct ts *, const struct search_trail *,
                                      struct arena *);

/* Writes the wraps as an array. */
void details_write_wraps(const struct details *, struct json *, const char *key);

/* The name of the variable or element in a mark's slot. */
struct value_name details_cell_name(const struct ts_shape *, uint32_t slot);
/* "delayed: x = 1 waits in the store buffer". */
void details_mark_text(const struct details *, const struct ts_mark *, char text[DETAILS_TEXT]);
/* Writes the marks as the array "memory", if the model runs under weak memory. */
void details_write_marks(const struct details *, struct json *);

#endif
