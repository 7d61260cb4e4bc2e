/* batch_table.h - the state of a command with several checks, and its table. */
#ifndef CAIRN_CLI_CHECK_BATCH_TABLE_H
#define CAIRN_CLI_CHECK_BATCH_TABLE_H

#include "cli/check/folder.h"
#include "cli/check/sizes.h"

struct batch {
  const struct options *o;
  struct arena *arena;
  struct several_paths paths;
  struct sizes sizes;  /* n is 0 unless they are the rows */
  struct child *reply; /* n_all of them, of which the first n have run */
  uint32_t n, n_all, n_printed;
  uint32_t n_unlisted; /* models in which `cairn test` has found no check */
  int width;           /* of the first column, once the heading is printed */
};

static inline bool batch_is_test(const struct batch *s) {
  return s->o->command == COMMAND_TEST;
}

/* Prints the rows that are new, after the heading if they are the first. */
void batch_print_rows(struct batch *);
/* Prints the remaining rows and the sums. */
void batch_print_table(struct batch *);

#endif
