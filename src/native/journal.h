/* journal.h - the answers that embedded C with external state gave in its first search.
 *
 * Such C cannot be started afresh, so replays and later searches take its answers from here.
 * The argument is in src/ir/PROOFS.md, under "Embedded C".
 */
#ifndef CAIRN_NATIVE_JOURNAL_H
#define CAIRN_NATIVE_JOURNAL_H

#include "base/arena.h"
#include "ts/memory.h"

struct journal;

/* One call of a fragment. */
struct journal_call {
  uint32_t fragment, self;
  uint8_t *row;
  uint32_t length; /* the length of the state in `row` */
  /* The answer, together with the changes to the row: */
  uint32_t status; /* as ts_fragments.call returns */
  int32_t value;
  const char *message; /* an abort's text, or NULL; if recalled, valid until the next call */
};

/* The journal lives as long as the arena, and keeps `external->doubt` up to date. */
struct journal *journal_open(struct arena *, struct ts_external *external);

/* True if the journal has answered the call. Otherwise the caller must run the fragment, and
 * then call journal_record(). */
bool journal_recall(struct journal *, struct journal_call *);
void journal_record(struct journal *, const struct journal_call *);

/* Takes note of a request. True if the untracked memory must stay as it is, because the calls
 * that would rebuild it are answered by the journal. */
bool journal_intercept(struct journal *, enum ts_memory_request);

#endif
