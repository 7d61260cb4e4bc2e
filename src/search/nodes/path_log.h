/* path_log.h - the events of the nodes that were pruned from the tree of open states, for
 * counterexamples.
 *
 * An entry is an event and the position of its parent's entry, in three to six bytes as a rule.
 * The log only grows. All but its end is in a file, as far as the disk allows.
 */
#ifndef CAIRN_SEARCH_NODES_PATH_LOG_H
#define CAIRN_SEARCH_NODES_PATH_LOG_H

#include "base/budget.h"
#include "base/disk.h"
#include "base/sink.h"
#include "ts/ts.h"

/* In place of a parent's position: there is none; or its entry will be added next. */
#define PATH_LOG_ROOT UINT64_MAX
#define PATH_LOG_NEXT (UINT64_MAX - 1)

struct path_log_entry {
  uint64_t parent;
  struct ts_event event;
};

/* Starts with a budget and the disk of its file, which may lack a folder. */
struct path_log {
  struct budget *budget;
  struct disk_file file;
  uint8_t *tail; /* the bytes after those of the file */
  uint64_t used, capacity;
};

void path_log_close(struct path_log *);

/* The position of the next entry. */
static inline uint64_t path_log_end(const struct path_log *log) {
  return log->file.size + log->used;
}

/* False if neither the disk nor the budget has space. */
[[nodiscard]] bool path_log_add(struct path_log *, struct path_log_entry);
/* The parent is a position or PATH_LOG_ROOT. The entry is meaningless if the disk has lost
 * data. */
struct path_log_entry path_log_get(const struct path_log *, uint64_t position);

/* Saves the log, or loads it into an empty one. False if that has failed. */
[[nodiscard]] bool path_log_serialize(struct path_log *, struct sink *);

#endif
