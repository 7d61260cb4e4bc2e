/* old_copy.c - resumes a search that a release up to 2.0.0 saved while it was copying the store
 * `tree` into `automaton`.
 *
 * Such a copy left the old store intact. Its first COPY_PASSES passes filled the target, which
 * is dropped if they had not ended. Later passes showed the states to the engine, which had by
 * then given up the old store's refs. A drain completes those: the target already has every
 * state, and the engine may see one twice.
 */
#include "search/migration/migration.h"

enum { COPY_PASSES = 64 };

bool search_is_old_copy(const struct search *s) {
  return s->store_kind == store_by_name("tree") &&
         s->migration.to.kind == store_by_name("automaton");
}

static bool is_target_complete(const struct search *s) {
  return s->migration.old_copy_pass >= COPY_PASSES;
}

bool search_reopen_old_copy(struct search *s) {
  struct worker *w = s->worker;
  return search_open_target(s) &&
         (!is_target_complete(s) || w->engine->begin_migration == NULL ||
          w->engine->begin_migration(w, s->migration.to.kind));
}

/* It takes one slice, since a checkpoint of that drain would be read as one of a copy. */
void search_end_old_copy(struct search *s) {
  struct search_migration_state *m = &s->migration;
  if (!is_target_complete(s))
    search_discard_target(&m->to);
  m->cursor = m->old_copy_pass = 0;
  while (m->to.store != NULL)
    search_continue_draining(s, &(struct open_range){.rows = NULL});
}
