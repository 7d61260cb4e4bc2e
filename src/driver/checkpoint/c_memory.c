/* c_memory.c - see c_memory.h. */
#include "driver/checkpoint/c_memory.h"

#include "transport/ranks.h"
#include "ts/memory.h"

static const char reason[] =
    "the states may depend on untracked memory or pointers of embedded C, "
    "which a checkpoint cannot hold";

void c_memory_watch(const struct ts *ts) {
  if (ts->memory != NULL)
    ts->memory->seeks_addresses = true;
}

/* Each rank has memory of its own. */
static bool is_lost(const struct ts *ts, struct ranks *ranks) {
  const bool is_lost_here = ts_memory_has_changed(ts) || ts->memory->has_addresses;
  bool any = is_lost_here;
  for (uint32_t i = 0; ranks != NULL && i < ranks->n; i++) {
    bool is_lost_there = is_lost_here;
    ranks_broadcast(ranks, i, &is_lost_there, sizeof is_lost_there);
    any |= is_lost_there;
  }
  return any;
}

enum c_memory c_memory_update(enum c_memory so_far, const struct ts *ts, struct ranks *ranks,
                              FILE *messages) {
  if (ts->memory == NULL || !is_lost(ts, ranks))
    return so_far;
  if (so_far != C_MEMORY_LOST && (ranks == NULL || ranks->me == 0))
    fprintf(messages, "warning: %s; --resume will start the search again\n", reason);
  return C_MEMORY_LOST;
}

void c_memory_explain_restart(FILE *messages) {
  fprintf(messages, "note: %s; the search starts again\n", reason);
}
