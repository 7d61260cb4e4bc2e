/* archive.h - stores numbers and diagrams in an array of words, or loads them from one.
 *
 *   archive  nodes(sets) nodes(relations) contents
 *   nodes    n node[n], each as in its heap
 *
 * A diagram is DD_EMPTY, DD_FULL, or 2 plus the position of an earlier node. The contents are
 * whatever a callback *passes*. The same callback stores and loads, and when storing it changes
 * no value and makes no nodes. So another thread may store a step that waits in a poll.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_ARCHIVE_H
#define CAIRN_SEARCH_SYMBOLIC_ARCHIVE_H

#include "search/symbolic/diagram.h"

#include "base/record.h"

struct archive {
  /* Set by the caller. */
  struct diagrams *d;
  void (*pass)(void *context, struct archive *);
  void *context;
  /* For the callback. */
  bool is_loading;
  /* Private. */
  uint32_t *word; /* NULL while the words are only counted */
  uint64_t at, end;
  /* Loading, by number: the node. Storing, by dd_index(): 0, or a node that is needed, which
   * its number replaces once it is written. */
  uint32_t *table[DD_KINDS];
  uint32_t n[DD_KINDS]; /* entries in use */
};

/* The archive follows `offset` zeroed words for the caller. Empty if memory ran out. */
struct record_blob archive_store(struct archive *, uint64_t offset, struct budget *);
/* The callback runs within a step, and must make no nodes. DD_CANCELLED: it is malformed. */
enum dd_status archive_load(struct archive *, uint64_t offset, const struct record_blob *);

/* For the callback. Loading is cancelled unless this holds. */
void archive_require(struct archive *, bool holds);
/* Stores a number, or else ignores it and returns the stored one. That is at most `max`. */
uint32_t archive_number(struct archive *, uint64_t number, uint64_t max);
/* Data without padding, for which any bytes are valid. */
void archive_bytes(struct archive *, void *bytes, size_t n);
/* A diagram that begins on this level or below. */
void archive_diagram(struct archive *, enum dd_kind, uint32_t level, dd *);

#endif
