/* save.c - saves a search to a checkpoint, and resumes it.
 *
 * A search is saved between two expansions, when its order has no rows in flight. Each part has
 * one function that both saves and loads it (sink_pass). The head of the file holds what
 * decides how the parts are opened: the store that the states have migrated to or are migrating
 * to, and whether the tree of open states was built. The rest is loaded into parts that were
 * opened as usual.
 *
 * A resumed search continues with the same counts, order and random numbers as an uninterrupted
 * one. Only what depends on the clock or on free memory may happen at other moments.
 */
#include "search/save.h"
#include "search/error/errors.h"
#include "search/migration/migration.h"
#include "search/polling.h"
#include "search/tree/tree.h"

#include "base/array.h"
#include "base/bits.h"
#include "base/clock.h"
#include "base/record.h"
#include "ts/samples.h"

#define FIELD(...) RECORD_FIELD(struct store_rebuild, __VA_ARGS__)
/* A row gives a field's name in the file, its member, and its offset in older files, which have
 * no names. The number in RECORD() is the size of the struct in those files. */
static const struct record_field rebuild_fields[] = {
    FIELD("cached", cached, 0),
    FIELD("anchors", anchors, 4),
    FIELD("variants", variants, 8),
};
#undef FIELD

#define FIELD(...) RECORD_FIELD(struct search, __VA_ARGS__)
static const struct record_field found_fields[] = {
    FIELD("number", found.number, 0),        FIELD("action", found.event.action, 8),
    FIELD("choice", found.event.choice, 12), FIELD("length", found.length, 16),
    FIELD("order", found.order, 24),         FIELD("is_held", holds_error_node, RECORD_ADDED),
};
#undef FIELD

/* A kind of store is saved as its position in the list of stores. */
static void serialize_store_kind(const struct store_kind **kind, struct sink *sink) {
  uint32_t n = 0, which = sink_is_reading(sink) ? 0 : store_position(*kind);
  while (store_kinds[n] != NULL)
    n++;
  sink_pass(sink, &which, sizeof which);
  if (which >= n)
    sink_refuse(sink, "has a store that is not known");
  else if (sink_is_reading(sink))
    *kind = store_kinds[which];
}

void search_serialize_migrations(struct search_result *result, struct sink *sink) {
  sink_pass(sink, &result->n_migrations, sizeof result->n_migrations);
  if (result->n_migrations > SEARCH_MAX_MIGRATIONS)
    sink_refuse(sink, "has more moves of states than there can be");
  for (uint32_t i = 0; i < result->n_migrations && sink_is_ok(sink); i++) {
    struct search_migration *migration = &result->migration[i];
    serialize_store_kind(&migration->to, sink);
    sink_pass(sink, &migration->states, sizeof migration->states);
    sink_pass(sink, &migration->seconds, sizeof migration->seconds);
  }
}

/* Once loaded the halves are fixed, because the saved states depend on them. */
static void serialize_halves(struct search *s, struct sink *sink) {
  if (s->halves == NULL) {
    sink_refuse(sink, "was written for another store");
    return;
  }
  sink_pass(sink, s->halves, store_halves_bytes(s->shape));
  s->halves->is_fixed |= sink_is_reading(sink);
}

/* Optional parts of a saved search. Format 14 has only the first. */
enum {
  SAVED_TREE = 1,
  SAVED_MARKS = 2,
  SAVED_HALVES = 4,
  SAVED_CODEC = 8,
  SAVED_SAMPLES = 16,
  SAVED_PRUNED = 32,
  SAVED_CANDIDATE_MARKS = 64,
  SAVED_MIGRATION = 128
};

/* What is needed to open a store as it was. */
static void serialize_config(const struct store_kind **kind, struct store_config *config,
                             struct sink *sink) {
  serialize_store_kind(kind, sink);
  sink_pass(sink, &config->parameter, sizeof config->parameter);
  sink_pass(sink, &config->size, sizeof config->size);
  sink_pass(sink, &config->hash_bits, sizeof config->hash_bits);
  record_serialize(RECORD(rebuild_fields, 12), &config->rebuild, sink);
  sink_pass(sink, &config->kept_bits, sizeof config->kept_bits);
  sink_pass(sink, &config->states, sizeof config->states);
  sink_pass(sink, &config->available, sizeof config->available);
}

static bool uses_halves(const struct search *s) {
  return (s->store_kind->has & STORE_PAIRS) ||
         (s->migration.is_running && (s->migration.to.kind->has & STORE_PAIRS));
}

bool search_serialize_head(struct search *s, struct sink *sink) {
  struct search_migration_state *m = &s->migration;
  uint8_t parts = (tree_is_built(s) ? SAVED_TREE : 0) | (m->is_running ? SAVED_MIGRATION : 0);
  if (s->store_has_marks && !m->adds_marks)
    parts |= SAVED_MARKS;
  if (s->halves != NULL && (s->halves->is_fixed || uses_halves(s)))
    parts |= SAVED_HALVES;
  if (s->codec != NULL && codec_phase(s->codec) != CODEC_LEARNING)
    parts |= SAVED_CODEC;
  if (s->worker->samples != NULL)
    parts |= SAVED_SAMPLES;
  if (s->tree != NULL && s->tree->is_pruned)
    parts |= SAVED_PRUNED;
  if (s->marks_candidates)
    parts |= SAVED_CANDIDATE_MARKS;
  if (sink_is_reading(sink))
    sink_stop_by(sink, worker_tick_overdue, s->worker);
  sink_section(sink, "search");
  serialize_config(&s->store_kind, &s->store_config, sink);
  sink_pass(sink, &parts, sizeof parts);
  s->resumes_tree = (parts & SAVED_TREE) && sink_is_reading(sink);
  s->resumes_samples = (parts & SAVED_SAMPLES) && sink_is_reading(sink);
  s->resumes_pruned = (parts & SAVED_PRUNED) && sink_is_reading(sink);
  s->marks_candidates = (parts & SAVED_CANDIDATE_MARKS) != 0;
  if (sink_is_reading(sink))
    s->store_has_marks = (parts & SAVED_MARKS) != 0;
  m->is_running = (parts & SAVED_MIGRATION) != 0;
  if (m->is_running) {
    serialize_config(&m->to.kind, &m->to.config, sink);
    sink_pass_number(sink, &m->old_copy_pass);
  }
  if (parts & SAVED_HALVES)
    serialize_halves(s, sink);
  if ((parts & SAVED_CODEC) && s->codec == NULL)
    sink_refuse(sink, "was written for another store");
  else if (parts & SAVED_CODEC)
    codec_serialize(s->codec, sink);
  search_serialize_migrations(s->result, sink);
  return sink_is_ok(sink);
}

static bool serialize_trail(struct search_result *result, struct sink *sink) {
  struct search_trail *trail = &result->error.trail;
  bool has_trail = trail->event != NULL;
  sink_pass(sink, &has_trail, sizeof has_trail);
  if (!has_trail)
    return sink_is_ok(sink);
  sink_pass(sink, &trail->initial, sizeof trail->initial);
  sink_pass(sink, &trail->n_events, sizeof trail->n_events);
  sink_pass(sink, &trail->n_cycle, sizeof trail->n_cycle);
  uint64_t bytes = (trail->n_events + UINT64_C(1)) * sizeof *trail->event;
  if (sink_is_reading(sink)) {
    trail->event = sink_is_ok(sink) ? budget_alloc(result->budget, BUDGET_OTHER, bytes) : NULL;
    if (trail->event == NULL)
      return false;
    result->trail_bytes = bytes;
  }
  sink_pass(sink, trail->event, trail->n_events * sizeof *trail->event);
  return sink_is_ok(sink);
}

static void serialize_error_kind(struct search_error *error, struct sink *sink) {
  sink_pass(sink, &error->kind, sizeof error->kind);
  sink_pass(sink, &error->index, sizeof error->index);
  sink_pass(sink, &error->in_last_event, sizeof error->in_last_event);
}

/* The first error, and its trail if that was built. */
static bool serialize_error(struct search *s, struct sink *sink) {
  serialize_error_kind(&s->result->error, sink);
  record_serialize(RECORD(found_fields, 32), s, sink);
  const bool fine = serialize_trail(s->result, sink);
  if (sink_is_reading(sink))
    s->kept_trail = s->result->error.trail.event;
  return fine;
}

bool search_open_notes(struct search_result *result, const struct ts_shape *shape) {
  result->n_statements = ts_notes(shape)->n_statements;
  if (shape->n_truncations > 0) {
    result->truncated_bytes = shape->n_truncations * sizeof *result->truncated;
    result->truncated = budget_alloc(result->budget, BUDGET_OTHER, result->truncated_bytes);
    if (result->truncated == NULL)
      return false;
  }
  if (ts_notes(shape)->n_statements > 0) {
    result->reached = budget_alloc(result->budget, BUDGET_OTHER, ts_notes(shape)->n_statements);
    result->endless = budget_alloc(result->budget, BUDGET_OTHER, ts_notes(shape)->n_statements);
    return result->reached != NULL && result->endless != NULL;
  }
  return true;
}

/* The file has `bytes` of cuts. Those of an earlier release may be fewer, and are then skipped.
 */
static void serialize_note_data(struct search_result *result, uint64_t bytes,
                                struct sink *sink) {
  if (bytes > result->truncated_bytes || bytes % sizeof *result->truncated != 0)
    sink_refuse(sink, "is of another model");
  else if (bytes > 0)
    sink_pass(sink, result->truncated, bytes);
  if (bytes < result->truncated_bytes)
    memset(result->truncated, 0, result->truncated_bytes);
  if (result->reached != NULL) {
    sink_pass(sink, result->reached, result->n_statements);
    sink_pass(sink, result->endless, result->n_statements);
  }
}

static void serialize_notes(struct search_result *result, struct sink *sink) {
  uint64_t bytes = result->truncated_bytes;
  sink_pass_number(sink, &bytes);
  sink_expect(sink, result->n_statements, "is of another model");
  serialize_note_data(result, bytes, sink);
}

/* A result that no search has made, such as a symbolic lasso, has no notes. */
static bool serialize_optional_notes(struct search_result *result, const struct ts_shape *shape,
                                     struct sink *sink) {
  uint64_t bytes = result->truncated_bytes, n = result->n_statements;
  sink_pass_number(sink, &bytes);
  sink_pass_number(sink, &n);
  if (sink_is_reading(sink) && (bytes > 0 || n > 0) && !search_open_notes(result, shape))
    return false;
  if (n != result->n_statements)
    sink_refuse(sink, "is of another model");
  serialize_note_data(result, bytes, sink);
  return true;
}

/* The counters, the time used and the first error. A file without field names is of an older
 * format. */
static bool serialize_stats(struct search *s, struct sink *sink) {
  struct worker *w = s->worker;
  double now = clock_now(), seconds = s->before + (now - s->began);
  sink_section(sink, "figures");
  if (sink_is_unnamed(sink))
    sink_take_number(sink);   /* the size of the struct that follows */
  if (!sink_is_reading(sink)) /* a job that cannot load the store needs to know what fills it */
    s->store_kind->usage(s->store, &w->stats.memory.store);
  search_stats_serialize(&w->stats, sink);
  cost_model_serialize(&w->reducer.cost_model, sink);
  sink_pass(sink, &seconds, sizeof seconds);
  sink_pass(sink, &w->found, sizeof w->found);
  sink_pass(sink, &w->lost, sizeof w->lost);
  sink_pass(sink, &w->rows_settled, sizeof w->rows_settled);
  sink_pass(sink, &w->clock.work, sizeof w->clock.work);
  sink_pass(sink, &s->migration.earlier_omissions, sizeof s->migration.earlier_omissions);
  sink_pass(sink, &s->migration.at, sizeof s->migration.at);
  sink_pass(sink, &s->result->limit, sizeof s->result->limit);
  if (sink_is_reading(sink)) {
    s->before = seconds;
    w->clock.saved_states = w->stats.stored;
    w->clock.next = w->clock.work;
    search_schedule_check(s);
  }
  return serialize_error(s, sink);
}

static bool serialize_samples(struct search *s, struct sink *sink) {
  struct samples *samples = s->worker->samples;
  if (!sink_is_reading(sink) || s->resumes_samples)
    return samples != NULL ? samples_serialize(samples, sink) : !s->resumes_samples;
  if (samples != NULL)
    samples_merge(samples, NULL);
  return true;
}

static bool serialize_store(const struct store_kind *kind, struct store *store,
                            struct sink *sink) {
  sink_section(sink, "store");
  if (!(kind->has & STORE_SAVES))
    sink_refuse(sink, "cannot hold a store of this kind");
  if (!sink_is_ok(sink))
    return false;
  if (sink_is_reading(sink))
    return kind->load(store, sink);
  kind->save(store, sink);
  return true;
}

/* The target of a running migration. */
static bool serialize_target(struct search *s, struct sink *sink) {
  struct search_migration_state *m = &s->migration;
  if (!m->is_running)
    return true;
  uint64_t has_reserve = m->reserve > 0 || m->regains_reserve;
  sink_pass_number(sink, &m->cursor);
  sink_pass_number(sink, &m->next_open);
  sink_pass_number(sink, &has_reserve);
  if (sink_is_reading(sink))
    m->regains_reserve = has_reserve != 0;
  return serialize_store(m->to.kind, m->to.store, sink);
}

bool search_serialize(struct search *s, struct sink *sink) {
  struct worker *w = s->worker;
  if (sink_is_reading(sink))
    tree_begin_loading(s);
  if (!serialize_stats(s, sink))
    return false;
  serialize_notes(s->result, sink);
  if (!serialize_store(s->store_kind, s->store, sink) || !serialize_target(s, sink) ||
      !tree_serialize(s, sink))
    return false;
  if (s->path_source.kind == PATH_FROM_PARENTS && !parents_serialize(&s->parents, sink))
    return false;
  sink_section(sink, w->order->name);
  if (!w->order->serialize(w->frontier, sink))
    return false;
  if (!reducer_serialize(&w->reducer, s->budget, sink) || !serialize_samples(s, sink))
    return false;
  sink_section(sink, w->engine->name);
  if (w->engine->serialize != NULL && !w->engine->serialize(w, sink))
    return false;
  sink_section(sink, "end");
  if (sink_is_reading(sink))
    tree_end_loading(s);
  return sink_is_ok(sink);
}

void search_save_partition(struct search *s, uint32_t partition, struct sink *sink) {
  if (s->saving != NULL)
    s->saving->save(s, partition, sink);
  else if (!search_serialize_head(s, sink) || !search_serialize(s, sink))
    sink_refuse(sink, "cannot be written: memory ran out"); /* unless it has failed already */
}

void search_save(struct search *s, struct sink *sink) {
  search_save_partition(s, TS_NONE, sink);
}

bool search_has_partition(const struct search *s, uint32_t partition) {
  return s->saving != NULL ? s->saving->has_partition(s, partition) : partition == 0;
}

const struct search_options *search_options_of(const struct search *s) {
  return s->options;
}

static bool serialize_widths(struct search_result *result, struct sink *sink) {
  struct search_levels *level = &result->stats.level;
  uint64_t *width = (uint64_t *)(uintptr_t)level->width, n = width == NULL ? 0 : level->n;
  sink_pass_count(sink, &n, level->n);
  if (n > 0 && sink_is_reading(sink)) {
    width = array_resize(result->budget, BUDGET_OPEN, NULL, 0, n * sizeof *width);
    if (width == NULL)
      return false;
    level->width = width;
    result->level_bytes = n * sizeof *width;
  }
  if (n > 0)
    sink_pass(sink, width, n * sizeof *width);
  return true;
}

bool search_result_serialize(struct search_result *result, const struct ts_shape *shape,
                             struct sink *sink) {
  sink_section(sink, "result");
  search_stats_serialize(&result->stats, sink);
  if (sink_is_reading(sink))
    result->error.trail.initial = TS_NONE;
  sink_pass(sink, &result->verdict, sizeof result->verdict);
  sink_pass(sink, &result->guarantee, sizeof result->guarantee);
  sink_pass(sink, &result->work, sizeof result->work);
  serialize_store_kind(&result->store, sink);
  search_serialize_migrations(result, sink);
  if (!serialize_optional_notes(result, shape, sink))
    return false;
  serialize_error_kind(&result->error, sink);
  return serialize_widths(result, sink) && serialize_trail(result, sink);
}

/* Whether the first checkpoint is still to be written, and is due after a number of visits
 * instead of a time. */
static bool counts_visits(const struct worker *w) {
  return w->search->options->checkpoint.visits > 0 && !w->clock.is_saved;
}

/* A search that has run out of memory is in the middle of a step, and cannot be saved. So it is
 * saved from when SHORT_PART of its budget is left, each time its states have grown by
 * GROWTH_PART. */
enum { SHORT_PART = 4, GROWTH_PART = 8 };

/* A table of fixed size and a cache are meant to fill the budget. A disk may fail at any time.
 */
bool search_is_short_of_memory(const struct search *s) {
  if (s->disk.used > 0)
    return true;
  return !s->store_kind->sized && s->options->forget.kind == NULL &&
         budget_left_nominal(s->budget) < budget_limit(s->budget) / SHORT_PART;
}

bool worker_has_outgrown_checkpoint(const struct worker *w) {
  return w->stats.stored > w->clock.saved_states + w->clock.saved_states / GROWTH_PART;
}

/* Due after the interval, or when a limit (clock.ending) waits to end the search. */
bool worker_checkpoint_is_due(const struct worker *w) {
  const struct search_checkpoint_options *options = &w->search->options->checkpoint;
  if (options->write == NULL || w->search->stop)
    return false;
  if (w->clock.ending != SEARCH_NO_LIMIT)
    return true;
  return counts_visits(w) ? w->stats.visited >= options->visits
                          : options->seconds > 0 && clock_now() >= w->clock.next_checkpoint;
}

/* Writes a checkpoint by the caller's function, and then ends the search if that failed or a
 * limit was waiting. */
void worker_write_checkpoint(struct worker *w) {
  struct search *s = w->search;
  const struct search_checkpoint_options *options = &s->options->checkpoint;
  if (!options->write(options->context, s))
    search_limit(s, SEARCH_INTERRUPTED);
  if (w->clock.ending != SEARCH_NO_LIMIT)
    search_limit(s, w->clock.ending);
  w->clock.is_saved = true;
  w->clock.saved_states = w->stats.stored;
  w->clock.next_checkpoint = clock_now() + options->seconds;
}

void worker_checkpoint(struct worker *w) {
  if (w->search->options->checkpoint.write == NULL || w->search->stop)
    return;
  const bool due = worker_checkpoint_is_due(w) ||
                   (worker_has_outgrown_checkpoint(w) && search_is_short_of_memory(w->search));
  /* keep checking after every expansion until it is written */
  w->attention |= counts_visits(w) || due;
  if (!due || search_is_decided(w->search) || !w->order->can_save(w->frontier))
    return;
  worker_write_checkpoint(w);
  w->attention = false;
}
