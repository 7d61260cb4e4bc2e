/* run_table.h - a run as a table: a row for each step, and a column for each value that the
 * user names.
 *
 * Steps that change no column are *folded*: their row has no cells, and several in succession
 * share one row. The last step is never folded, nor is one that fails, wraps a value or has a
 * remark. A fold ends where a cycle begins.
 */
#ifndef CAIRN_REPORT_TRAIL_RUN_TABLE_H
#define CAIRN_REPORT_TRAIL_RUN_TABLE_H

#include "report/trail/steps.h"

/* The text of a column in a state. It is valid until the next call. A brief text is shorter if
 * it can be, but must tell the same values apart. */
typedef const char *run_table_cell(void *context, uint32_t column, const uint8_t *state,
                                   uint32_t length, bool is_brief);

struct run_table_column {
  const char *heading;
  /* Private: */
  char *text; /* the cell in the latest state */
  size_t capacity;
  bool is_changed; /* since the last row with cells */
  bool has_key;    /* a number stands for the heading */
  int width;
};

struct run_table {
  struct run_table_column *column;
  const struct filter *filter; /* the steps that it rejects are folded too; may be NULL */
  struct remarks remarks;
  uint64_t error_step;   /* a further step that is not folded, or 0 */
  bool grows;            /* as in struct steps */
  const uint8_t *before; /* while cells are read: the state before the step, or NULL */
  /* Private: */
  struct arena *arena;
  uint32_t n_columns;
  run_table_cell *cell;
  void *context;
  uint8_t *failing; /* room for the state at a failure, or NULL */
  bool is_brief;
};

/* The caller sets the headings. The arena must be guarded whenever the table is used. */
struct run_table *run_table_open(struct arena *, uint32_t n_columns, run_table_cell *,
                                 void *context);

/* Prints the table, in several parts if it is too wide for the terminal. Like steps_replay(),
 * it leaves the last state in `steps`. */
void run_table_print(struct run_table *, struct steps *, const struct search_trail *,
                     struct budget *);
/* Prints a table with one row. The walk needs no trail. */
void run_table_print_step(struct run_table *, struct steps *, const struct search_walk *);

/* Writes the object "table"; nothing if the table is NULL. */
void run_table_write_json(struct run_table *, const struct ts *, const struct search_trail *,
                          struct budget *, struct json *);

#endif
