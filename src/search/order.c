/* order.c - configures and opens the search order (frontier/frontier.h). */
#include "search/lifecycle.h"
#include "search/migration/migration.h"
#include "search/polling.h"

#include "search/tree/tree.h"

#include "ts/patch.h"

static bool reclaim(void *context) {
  return worker_reclaim(context);
}

static bool spill(void *worker) {
  return worker_relieve_queue(worker);
}

/* Whether the store profits from knowing the reference of each row's parent. With a tree, the
 * parent may have been forgotten, so its reference is unsafe unless the store rebuilds
 * states. */
static bool wants_parent_refs(const struct search *s) {
  unsigned has = s->store_kind->has;
  bool uses = (has & STORE_USES_PARENTS) || ((has & STORE_PATCHES) && patch_is_long(s->shape));
  return (has & STORE_IDS) && uses && (!tree_holds_refs(s) || (has & STORE_REBUILDS));
}

bool worker_open_order(struct worker *w, bool skips_root) {
  struct search *s = w->search;
  const struct search_options *options = s->options;
  struct search_result *result = s->result;
  struct frontier_config config = {
      .shape = s->shape,
      .store_kind = s->store_kind,
      .store = w->store,
      .budget = s->budget,
      .truncated = result->truncated,
      .reached = result->reached,
      .endless = result->endless,
      .effort = &w->stats.inner,
      .tick = worker_tick,
      .reclaim = reclaim,
      .spill = spill,
      .context = w,
      .stats = &w->stats,
      .uses_parents = wants_parent_refs(s),
      .needs_origins = options->reduce.kind != NULL,
      .tree = tree_nodes(s),
      .forgets = tree_forgets_once(w),
      .skips_root = skips_root,
      .measure = options->order.measure,
      .parameter = {options->order.parameter[0], options->order.parameter[1]},
      .seed = options->seed,
      .listener = w->listener};
  if (w->overrides.configure_order != NULL)
    w->overrides.configure_order(&config);
  w->frontier = w->order->open(&config);
  if (w->frontier != NULL && s->has_spilled)
    (void)w->order->spill(w->frontier, &s->disk);
  return w->frontier != NULL;
}

void worker_close_order(struct worker *w) {
  if (w->frontier != NULL)
    w->order->close(w->frontier);
  w->frontier = NULL;
}
