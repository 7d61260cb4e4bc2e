/* c_memory.c - see c_memory.h. */
#include "driver/checkpoint/c_memory.h"

#include "ts/memory.h"

static const char reason[] = "the states may depend on untracked memory or pointers of C code, "
                             "which a checkpoint cannot hold";

void c_memory_watch(const struct ts *ts) {
  if (ts->memory != NULL)
    ts->memory->seeks_addresses = true;
}

enum c_memory c_memory_update(enum c_memory so_far, const struct ts *ts, FILE *messages) {
  const struct ts_memory *memory = ts_watched_memory(ts);
  if (so_far == C_MEMORY_LOST || memory == NULL ||
      !(memory->has_changed || memory->has_addresses || ts_external(ts) != NULL))
    return so_far;
  fprintf(messages, "warning: %s; --resume will start the search again\n", reason);
  return C_MEMORY_LOST;
}

bool c_memory_is_lost(enum c_memory saved, const struct ts *ts) {
  return saved == C_MEMORY_LOST || ts_external(ts) != NULL ||
         (saved != C_MEMORY_KEPT && ts->memory != NULL && ts->memory->has_libraries);
}

void c_memory_explain_restart(FILE *messages) {
  fprintf(messages, "note: %s; the search starts again\n", reason);
}
