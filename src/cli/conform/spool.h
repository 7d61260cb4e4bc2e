/* spool.h - the lines of a log that count. Those of a long log are in a temporary file, with a
 * cache in memory. After an error of that file, the functions report it and jump to the arena's
 * guard. */
#ifndef CAIRN_CLI_CONFORM_SPOOL_H
#define CAIRN_CLI_CONFORM_SPOOL_H

#include "driver/load/loader.h"

struct log_line {
  uint32_t number;             /* the line number in the log */
  const char *text, *original; /* what counts of it, and all of it */
};

/* It is closed with the arena. */
struct spool *spool_open(struct loaded *, struct arena *, const char *log);
void spool_add(struct spool *, struct log_line);
/* Call it after the last spool_add(), and before spool_get(). */
void spool_finish(struct spool *);
/* Line i, from 0. Its texts are valid until the next call. */
struct log_line spool_get(struct spool *, int32_t i);

#endif
