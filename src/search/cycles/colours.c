/* colours.c - keeps the colours in the store's bits, or in a hash set and a second store. See
 * colours.h. */
#include "search/cycles/colours.h"

#include "search/migration/migration.h"

#include "store/arrays/save.h"

#include "base/array.h"

/* What identifies row i's state on the path: its ref, or else its hash. */
static uint64_t path_key(const struct dfs_colouring *c, const struct rows *rows, uint32_t i) {
  return c->in_store ? rows->ref[i] : rows->raw[i];
}

static bool open_red_store(struct dfs_colouring *c, const struct store_kind *kind) {
  struct search *s = c->worker->search;
  const struct store_config config = {.parameter = s->options->store.parameter,
                                      .size = s->options->store.size,
                                      .hash_bits = s->options->store.hash_bits,
                                      .rebuild = s->options->store.rebuild};
  const struct store_config of_search = s->store_config;
  c->red_kind = kind;
  const bool fine = rows_open(&c->probe, s->shape, s->budget, 1) &&
                    search_open_store(c->worker, kind, &config, &c->red, &c->red_work);
  s->store_config = of_search;
  return fine;
}

static void close_red_store(struct dfs_colouring *c) {
  path_free(&c->cyan);
  rows_close(&c->probe, c->worker->search->budget);
  if (c->red != NULL) {
    c->red_kind->end(c->red_work);
    c->red_kind->close(c->red);
  }
  c->red = NULL;
}

bool colouring_open(struct dfs_colouring *c, struct worker *w) {
  struct search *s = w->search;
  *c = (struct dfs_colouring){.worker = w,
                              .in_store = (s->store_kind->has & STORE_KEEPS_BITS) != 0,
                              .cyan.budget = s->budget};
  return c->in_store || open_red_store(c, s->store_kind);
}

void colouring_close(struct dfs_colouring *c) {
  struct search *s = c->worker->search;
  array_free(s->budget, BUDGET_OPEN, c->path, c->capacity * sizeof *c->path);
  array_free(s->budget, BUDGET_OPEN, c->flags, c->flags_capacity);
  if (!c->in_store)
    close_red_store(c);
}

/* Colours in the store's bits are saved with the store. */
bool colouring_serialize(struct dfs_colouring *c, struct sink *sink) {
  struct search *s = c->worker->search;
  void *path = c->path, *flags = c->flags;
  uint64_t n = c->n;
  const bool fine =
      array_serialize(sink, s->budget, BUDGET_OPEN, &path, &c->capacity, &c->n,
                      sizeof *c->path) &&
      array_serialize(sink, s->budget, BUDGET_OPEN, &flags, &c->flags_capacity, &n, 1);
  c->path = path;
  c->flags = flags;
  if (!fine || c->in_store)
    return fine;
  if (!path_serialize(&c->cyan, sink))
    return false;
  if (sink_is_reading(sink))
    return c->red_kind->load(c->red, sink);
  c->red_kind->save(c->red, sink);
  return true;
}

/* ---- migration: the states move to a more compact store when memory is short ---- */

/* Fills `cyan` with the hashes of the path, while the old store can still return its states. */
static bool hash_path(struct dfs_colouring *c) {
  struct search *s = c->worker->search;
  uint8_t *row = rows_at(&c->probe, 0);
  for (uint64_t i = 0; i < c->n; i++) {
    const uint32_t length = s->store_kind->get(c->worker->store, c->path[i], row);
    if (!path_push(&c->cyan, hash_raw(s->hash, row, length)))
      return false;
  }
  return true;
}

bool colouring_begin_migration(struct dfs_colouring *c, const struct store_kind *to) {
  const unsigned has = c->worker->search->store_kind->has;
  c->n_migrated = 0;
  if (!c->in_store)
    return false;
  if (to->has & STORE_KEEPS_BITS)
    return (has & STORE_IDS) != 0;
  if (!(has & STORE_GETS) || !open_red_store(c, to) || !hash_path(c)) {
    close_red_store(c);
    return false;
  }
  c->in_store = false;
  for (uint64_t i = 0; i < c->n; i++) {
    c->path[i] = c->cyan.at[i];
    c->flags[i] &= (uint8_t)~COLOURING_ALL_RED;
  }
  return true;
}

/* States migrate in order of insertion, which is also their order on the path. */
bool colouring_state_migrated(struct dfs_colouring *c, const struct engine_migrated *state) {
  if (c->in_store) {
    if (c->n_migrated < c->n && c->path[c->n_migrated] == state->old_ref)
      c->path[c->n_migrated++] = state->ref;
    return true;
  }
  return state->bits != COLOUR_RED ||
         colouring_set_red(c, state->ref, state->row, state->length);
}

static bool grow_path(struct dfs_colouring *c) {
  struct budget *budget = c->worker->search->budget;
  if (c->n == c->capacity) {
    uint64_t *more = array_grow(budget, BUDGET_OPEN, c->path, &c->capacity, sizeof *c->path);
    if (more == NULL)
      return false;
    c->path = more;
  }
  if (c->n == c->flags_capacity) {
    uint8_t *more = array_grow(budget, BUDGET_OPEN, c->flags, &c->flags_capacity, 1);
    if (more == NULL)
      return false;
    c->flags = more;
  }
  return true;
}

bool colouring_push(struct dfs_colouring *c, const struct rows *rows, uint32_t i,
                    unsigned flags) {
  while ((c->n == c->capacity || c->n == c->flags_capacity) && !grow_path(c))
    if (!worker_reclaim(c->worker))
      return false;
  c->path[c->n] = path_key(c, rows, i);
  c->flags[c->n++] = (uint8_t)(c->in_store ? flags : flags & ~(unsigned)COLOURING_ALL_RED);
  return c->in_store || path_push(&c->cyan, rows->raw[i]);
}

unsigned colouring_pop(struct dfs_colouring *c, uint64_t *ref) {
  const struct store_kind *kind = c->worker->search->store_kind;
  const unsigned flags = c->flags[--c->n];
  *ref = c->path[c->n];
  if (c->in_store)
    kind->set_bits(c->worker->store, *ref,
                   (flags & COLOURING_ALL_RED) != 0 ? COLOUR_RED : COLOUR_BLUE);
  else
    path_pop(&c->cyan);
  return flags;
}

enum dfs_colour colouring_get(struct dfs_colouring *c, const struct rows *rows, uint32_t i) {
  const struct store_kind *kind = c->worker->search->store_kind;
  if (c->in_store)
    return (enum dfs_colour)kind->bits(c->worker->store, rows->ref[i]);
  if (path_has(&c->cyan, rows->raw[i]))
    return COLOUR_CYAN;
  rows_set(&c->probe, rows_at(rows, i), rows->batch.edge[i].length, rows->raw[i]);
  c->red_kind->find(c->red_work, &c->probe, 0, 1);
  return c->probe.answer[0] == STORE_OLD ? COLOUR_RED : COLOUR_BLUE;
}

uint64_t colouring_position(const struct dfs_colouring *c, const struct rows *rows,
                            uint32_t i) {
  const uint64_t key = path_key(c, rows, i);
  uint64_t at = c->n - 1;
  while (at > 0 && c->path[at] != key)
    at--;
  return at;
}

bool colouring_set_red(struct dfs_colouring *c, uint64_t ref, const uint8_t *row,
                       uint32_t length) {
  struct search *s = c->worker->search;
  if (c->in_store) {
    s->store_kind->set_bits(c->worker->store, ref, COLOUR_RED);
    return true;
  }
  rows_set(&c->probe, row, length, hash_raw(s->hash, row, length));
  return c->red_kind->put(c->red_work, &c->probe, 0, 1) == 1;
}
