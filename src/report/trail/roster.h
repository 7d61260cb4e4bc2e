/* roster.h - a list of processes as text, such as "node[0] to node[4], client[5] and
 * master[6]".
 */
#ifndef CAIRN_REPORT_TRAIL_ROSTER_H
#define CAIRN_REPORT_TRAIL_ROSTER_H

#include <stdint.h>

enum { ROSTER_RANGES = 6 }; /* that are spelt out; the processes after them are only counted */

/* Begins zeroed. It keeps the pointers to the names. */
struct roster {
  uint32_t n, n_ranges, n_more;
  struct {
    const char *first, *last;
    uint32_t n;
  } range[ROSTER_RANGES];
};

struct roster_text {
  char at[400];
};

void roster_add(struct roster *, const char *name);
struct roster_text roster_text(const struct roster *);

/* True if two texts are equal apart from their numbers. */
bool roster_are_alike(const char *a, const char *b);

#endif
