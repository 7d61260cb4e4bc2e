/* unreached.h - the statements that no run ever reached. */
#ifndef CAIRN_REPORT_UNREACHED_H
#define CAIRN_REPORT_UNREACHED_H

#include "report/format/json.h"
#include "report/outcome.h"

enum unreached_kind {
  UNREACHED,               /* control never arrived at the statement */
  UNREACHED_FIRST,         /* UNREACHED, and the first of a stretch of such statements */
  UNREACHED_NEVER_POSSIBLE /* control arrived, but it was never executable */
};

/* Orders edges by proctype and position, so that those of one statement are equal. Each call of
 * an inline counts separately. */
int unreached_compare(const struct ts_statement *, const struct ts_statement *);

/* True after a complete, exact search of the whole system. */
bool unreached_is_known(const struct outcome *);
/* The outcome that a report takes the statements from. */
const struct outcome *unreached_source(const struct outcome *);

/* A statement as a line of a list, and as an element of an array in a struct json. */
void unreached_print_statement(const struct ts_statement *, FILE *);
void unreached_write_statement(void *json, const struct ts_statement *);

/* Calls `visit` with each statement of this kind, ordered by proctype and source position. The
 * result must have `reached`. False if memory ran out. */
bool unreached_each(const struct outcome *, enum unreached_kind,
                    void (*visit)(void *context, const struct ts_statement *), void *context);

/* Writes the keys "unreached" and "never_possible": arrays of objects, or null if unknown. */
void unreached_write(struct json *, const struct outcome *);

#endif
