/* writers.h - the steps that last wrote the variables of a failed condition. */
#ifndef CAIRN_REPORT_TRAIL_WRITERS_H
#define CAIRN_REPORT_TRAIL_WRITERS_H

#include "report/trail/origins.h"

struct last_write {
  char name[VALUE_NAME];
  const struct ts_scope *scope;
  struct value_cursor at;
  uint32_t step;                /* 0: it has its initial value */
  const struct ts_mover *mover; /* NULL if the statement is unknown */
  /* The last change before `step`, and the processes that began the two steps. */
  uint32_t earlier_step;
  const char *earlier_process, *process;
  bool only_changes; /* later steps may have written the same value */
  bool is_new;       /* the step only starts its process */
  struct origin origin;
};

struct writers {
  const struct ts_shape *shape;
  uint32_t n;
  struct last_write *at;
  bool has_more, is_claim; /* as in struct ts_reads and struct origins_run */
};

struct writers_request {
  struct origins_run run;
  struct details *details; /* scratch space, like `inside`, which may be NULL */
  struct inside *inside;
  const struct ts_reads *reads;
  const uint8_t *last; /* the last state */
};

/* Replays the run. The result lives in the arena, and is empty if the budget is exhausted. */
struct writers writers_find(const struct writers_request *, struct arena *);

void writers_print(const struct writers *, const struct steps *);
/* Writes the array "writers". The list may be NULL. */
void writers_write_json(const struct writers *, struct json *);

#endif
