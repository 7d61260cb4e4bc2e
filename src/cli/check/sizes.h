/* sizes.h - the sizes that --vary names, and an estimate for the next one.
 *
 * A size gives a value to each macro that is varied. Sizes are ordered by the sum of the ranks
 * of their values, so none comes before a smaller one.
 */
#ifndef CAIRN_CLI_CHECK_SIZES_H
#define CAIRN_CLI_CHECK_SIZES_H

#include "cli/check/child.h"

enum { SIZES_MAX_MACROS = 8 };

struct sizes {
  struct arena *arena;
  uint32_t n_macros, n;
  struct sizes_macro {
    const char *name;
    int64_t *at;       /* its values, ascending; NULL if they are words */
    const char **word; /* its values, if `at` is NULL */
    uint32_t n, capacity;
  } macro[SIZES_MAX_MACROS];
  struct sizes_size {
    uint32_t rank[SIZES_MAX_MACROS]; /* by macro: the index of its value */
  } *size;
};

/* Returns what is wrong, or NULL. Without --vary there are no sizes. */
const char *sizes_read(struct sizes *, const struct options *, struct arena *);
/* "N=2 K=3" */
const char *sizes_label(const struct sizes *, uint32_t i);
/* Makes each --vary of the options name only its value in size i. */
void sizes_apply(const struct sizes *, uint32_t i, struct options *);

/* These take the results of the first n sizes. The first prints a line, unless a size is
 * violated or rejected. The second writes the JSON members "sizes" and "next", with commas. */
void sizes_print_estimate(const struct sizes *, const struct child *, uint32_t n);
void sizes_write(const struct sizes *, const struct child *, uint32_t n, FILE *);

#endif
