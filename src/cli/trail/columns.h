/* columns.h - the columns that --table names, and their cells in a state. */
#ifndef CAIRN_CLI_TRAIL_COLUMNS_H
#define CAIRN_CLI_TRAIL_COLUMNS_H

#include "driver/load/loader.h"

#include "report/trail/run_table.h"

/* Makes a table for runs of `ts`, which is the loaded model or its product. The model must have
 * been compiled with `reads_later`. The table lives in its arena, which must be guarded while
 * the table is made or used. NULL after a message. */
struct run_table *columns_open(struct loaded *, const struct options *, const struct ts *);

#endif
