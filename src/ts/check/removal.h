/* removal.h - tests that removing ended processes at once makes no difference (--check calls).
 */
#ifndef CAIRN_TS_CHECK_REMOVAL_H
#define CAIRN_TS_CHECK_REMOVAL_H

#include "ts/list.h"

/* A state, with room for its successors. */
struct removal_side {
  uint8_t *state; /* a whole row */
  uint32_t length;
  struct list *list;
};

struct removal_walk {
  const struct ts *ts; /* without the reduction */
  const bool *removes; /* by action: it removes an ended process */
  struct removal_side late, early;
  uint64_t *random;
  bool is_omitted;        /* the reduction leaves removals out, and does not only hasten them */
  uint32_t joined_length; /* as in struct ts_facts; the walk ends at such a removal */
};

enum removal_result { REMOVAL_SAME, REMOVAL_DIFFERS, REMOVAL_UNTESTED };

/* Both sides begin in the same state, and are overwritten. The result is REMOVAL_UNTESTED if a
 * list could not be filled. */
enum removal_result removal_compare(struct removal_walk *);

#endif
