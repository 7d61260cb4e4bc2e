/* target.c - the new store of a migration: it is opened, and then replaces the old one or is
 * discarded. */
#include "search/migration/migration.h"
#include "search/reduce/apply.h"

#include "base/clock.h"

enum { SLICE_STATES = 1 << 14 };

uint64_t search_slice_states(const struct search *s) {
  const uint32_t scale = s->options->store.scale;
  return scale > 1 ? SLICE_STATES / scale + 1 : SLICE_STATES;
}

bool search_open_target(struct search *s) {
  struct migration_target *to = &s->migration.to;
  return search_open_store(s->worker, to->kind, &to->config, &to->store, &to->work);
}

/* The search reports earlier_omissions plus those of the current store. That sum must stay the
 * same. */
static void carry_omissions(struct search *s, const struct migration_target *to) {
  struct store_usage before, after;
  s->store_kind->usage(s->store, &before);
  to->kind->usage(to->store, &after);
  s->migration.earlier_omissions += before.omissions - after.omissions;
}

void search_install_target(struct search *s) {
  struct migration_target *to = &s->migration.to;
  carry_omissions(s, to);
  s->store_kind->end(s->worker->store);
  s->store_kind->close(s->store);
  queue_proviso_free(&s->worker->reducer.queue_proviso, s->budget);
  budget_trim();
  if (!(to->kind->has & STORE_KEEPS_BITS)) {
    s->store_bits = 0;
    s->store_has_marks = false;
  }
  s->store_kind = to->kind;
  s->store_config = to->config;
  s->store = to->store;
  s->worker->store = to->work;
  s->result->migration[s->result->n_migrations++] =
      (struct search_migration){to->kind, s->worker->stats.stored, clock_now() - s->began};
  to->store = NULL;
}

void search_discard_target(struct migration_target *to) {
  if (to->store == NULL)
    return;
  to->kind->end(to->work);
  to->kind->close(to->store);
  to->store = NULL;
  budget_trim();
}

void search_fail_migration(struct search *s, const struct store_kind *to) {
  s->result->migration_failed = true;
  s->result->next_kind = to;
  search_limit(s, SEARCH_MEMORY);
}

void search_refresh_refs(struct search *s, struct rows *rows, uint32_t from, uint32_t to) {
  for (uint32_t i = from; i < to; i++) {
    const uint8_t answer = rows->answer[i];
    s->store_kind->find(s->worker->store, rows, i, i + 1);
    rows->answer[i] = answer;
  }
}
