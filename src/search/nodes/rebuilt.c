/* rebuilt.c - a store that rebuilds states from the tree. See rebuilt.h.
 *
 * Evangelista and Kristensen, "Search-order independent state caching", section 4.3. A node
 * already has a predecessor and an event, and its ancestors stay as long as it does. So a state
 * of the tree is only an index entry that names its node, and is rebuilt by firing the events
 * of its path. A state that leaves the tree may outlive its predecessor, so it is stored in
 * full.
 *
 * This store is here, and not with the others, because it reads and makes nodes. ComBack's own
 * backedge table (store/back/) would duplicate the nodes, and cannot reuse entries.
 *
 * Refs are even for nodes and odd for full states, and one index holds both. Two things keep
 * paths short. One in every `spacing` node numbers is an anchor, whose state is kept; the
 * number determines which, so anchors need no table. And a direct-mapped cache holds the states
 * that were last inserted or rebuilt. Both are overwritten when a node number is reused.
 */
#include "search/nodes/rebuilt.h"

#include "store/arrays/extra.h"
#include "store/index/index.h"

#include "base/array.h"

#include <stdlib.h>

enum {
  ANCHOR_SPACING = 32, /* default number of nodes per anchor */
  CACHED = 4096,       /* default number of states in the cache */
  CACHE_SHARE = 64,    /* CACHED is limited to this part of the budget */
  RESERVE = 8          /* full states leave 1/RESERVE of the free memory to the tree */
};

struct cached {
  uint32_t node; /* 0, which is never a node, if the entry is empty */
  uint32_t length;
  uint8_t row[];
};

/* `full` has the packed states that left the tree, each in a numbered slot, and `removed` lists
 * the slots that eviction has vacated. */
struct store {
  struct store_work work; /* there is only one worker */
  struct budget *budget;
  const struct ts *ts;
  struct tdtree *tree;
  struct pack *pack;
  const struct hash *hash;
  uint64_t hash_mask;
  uint64_t fired;   /* events fired to rebuild states */
  uint64_t reserve; /* bytes that the full states leave free */
  uint64_t left;    /* bytes that were free when they last grew */
  uint32_t spacing; /* 0: there are no anchors */
  uint32_t stride;
  uint64_t n_entries; /* the cache's entries; an extra one is scratch for firing */
  uint8_t *cache, *packed;
  struct index index;
  struct vacant removed;
  struct vectors full;
  struct segments anchors; /* packed */
  struct extra extra;      /* by ref */
};

/* ---- opening ---- */

static struct cached *entry_at(const struct store *s, uint64_t i) {
  return (struct cached *)(void *)(s->cache + i * (sizeof(struct cached) + s->stride));
}

/* The size of the cache and of the buffer `packed` after it. The last 16 bytes are slack, since
 * packing may write up to 8 beyond a state. */
static uint64_t cache_bytes(const struct store *s) {
  return (s->n_entries + 1) * (sizeof(struct cached) + s->stride) + pack_spacing(s->pack) + 16;
}

static void rebuilt_close(struct store *s) {
  if (s->cache != NULL)
    array_free(s->budget, BUDGET_STORE, s->cache, cache_bytes(s));
  if (s->index.bucket != NULL)
    index_close(&s->index);
  vacant_close(&s->removed);
  vectors_free(&s->full);
  segments_free(&s->anchors);
  extra_free(&s->extra);
  pack_close(s->pack);
  budget_free(s->budget, BUDGET_STORE, s, sizeof *s);
}

static struct store *rebuilt_open(const struct store_config *config) {
  struct budget *budget = config->budget;
  const struct store_rebuild *asked = &config->rebuild;
  struct pack *pack = pack_open_sparse(config->shape, budget);
  struct store *s = pack == NULL ? NULL : budget_alloc(budget, BUDGET_STORE, sizeof *s);
  if (s == NULL) {
    pack_close(pack);
    return NULL;
  }
  s->work.store = s;
  s->budget = budget;
  s->ts = config->ts;
  s->pack = pack;
  s->hash = config->hash;
  s->hash_mask = store_hash_mask(config);
  s->stride = pack_stride(pack);
  s->spacing = asked->anchors == STORE_NO_ANCHORS ? 0
               : asked->anchors                   ? asked->anchors
                                                  : ANCHOR_SPACING;
  const uint64_t fit =
      budget_limit(budget) / CACHE_SHARE / (sizeof(struct cached) + s->stride) + 1;
  s->n_entries = asked->cached == STORE_NO_CACHE ? 1 : asked->cached;
  if (s->n_entries == 0)
    s->n_entries = MIN_OF(fit, CACHED);
  vectors_init(&s->full, pack, budget);
  segments_init(&s->anchors, budget, BUDGET_STORE, pack_bytes(pack) + 1, 1024);
  extra_init(&s->extra, budget, config->bits);
  s->cache = array_resize(budget, BUDGET_STORE, NULL, 0, cache_bytes(s));
  if (s->cache == NULL || !vacant_open(&s->removed, &s->full, budget, true) ||
      !index_open(&s->index, budget, BUDGET_STORE, s->hash_mask != 0)) {
    rebuilt_close(s);
    return NULL;
  }
  s->packed = (uint8_t *)entry_at(s, s->n_entries + 1);
  /* The index grows by only a sixth at a time, to save memory. */
  s->index.tight = true;
  return s;
}

static struct store_work *rebuilt_begin(struct store *s) {
  return &s->work;
}

static void rebuilt_end(struct store_work *) {
}

void rebuilt_attach(struct tdtree *tree) {
  tree->work->store->tree = tree;
}

/* ---- rebuilding ---- */

/* Each run of `spacing` numbers has its anchor at a pseudo-random offset: a 32-bit
 * multiplicative hash of the run's index, scaled to [0, spacing). Otherwise a path whose
 * numbers grow in equal steps could miss all anchors. */
static bool is_anchor(const struct store *s, uint32_t node) {
  return s->spacing > 0 &&
         node % s->spacing == (uint64_t)(node / s->spacing * 0x9E3779B9u) * s->spacing >> 32;
}

static struct cached *entry_of(const struct store *s, uint32_t node) {
  return entry_at(s, node % (uint32_t)s->n_entries);
}

/* Puts a node's state into the cache. */
static struct cached *remember(struct store *s, uint32_t node, const uint8_t *row,
                               uint32_t length) {
  struct cached *to = entry_of(s, node);
  to->node = node;
  to->length = length;
  memcpy(to->row, row, s->stride);
  return to;
}

/* A node's state if it is cached, an anchor or initial; otherwise NULL. */
static const struct cached *known_state(struct store *s, uint32_t node) {
  struct cached *to = entry_of(s, node);
  if (to->node == node)
    return to;
  const struct tdtree_node *at = tdtree_at(s->tree, node);
  if (is_anchor(s, node)) {
    to->length = pack_unrow(s->pack, segments_at(&s->anchors, node / s->spacing), to->row);
  } else if (at->pred == TDTREE_NONE) {
    memset(to->row, 0, s->stride);
    to->length = ts_code(s->ts)->initial(s->ts, at->event.choice, to->row);
  } else {
    return NULL;
  }
  to->node = node;
  return to;
}

/* Sets a node's predecessor link to `to`, and returns the old link. */
static uint32_t swap_link(const struct store *s, uint32_t node, uint32_t to) {
  struct tdtree_node *at = tdtree_at(s->tree, node);
  const uint32_t pred = at->pred;
  at->pred = to;
  return pred;
}

/* The state of a node, valid until the next call. The links are reversed on the way up and
 * restored on the way down, so a path of any length takes no memory. If an event cannot be
 * fired again, the model's code is wrong, and aborting is better than a wrong answer. */
static const struct cached *rebuild(struct store *s, uint32_t node) {
  uint8_t *row = entry_at(s, s->n_entries)->row;
  uint32_t below = TDTREE_NONE;
  const struct cached *state;
  while ((state = known_state(s, node)) == NULL) {
    const uint32_t pred = swap_link(s, node, below);
    below = node;
    node = pred;
  }
  while (below != TDTREE_NONE) {
    const uint32_t next = swap_link(s, below, node);
    struct ts_edge edge;
    node = below;
    below = next;
    s->fired++;
    if (!ts_fire(s->ts, state->row, state->length, tdtree_at(s->tree, node)->event, &edge, row))
      abort();
    state = remember(s, node, row, edge.length);
  }
  return state;
}

/* The state of any ref, valid until the next call. */
static const struct cached *state_of(struct store *s, uint64_t ref) {
  if (ref % 2 == 0)
    return rebuild(s, tdtree_node(ref / 2));
  struct cached *to = entry_at(s, s->n_entries);
  to->length = pack_unrow(s->pack, vectors_at(&s->full, ref / 2), to->row);
  return to;
}

static uint32_t rebuilt_get(struct store_work *work, uint64_t ref, uint8_t *row) {
  const struct cached *state = state_of(work->store, ref);
  memcpy(row, state->row, work->store->stride);
  return state->length;
}

/* ---- looking up and storing ---- */

struct sought {
  struct store *store;
  const uint8_t *row;
  uint32_t length;
};

static bool is_same(const void *context, uint64_t ref) {
  const struct sought *sought = context;
  const struct cached *state = state_of(sought->store, ref);
  return state->length == sought->length && memcmp(state->row, sought->row, state->length) == 0;
}

static void rebuilt_prefetch(const struct store_work *work, const uint64_t *hash, uint32_t n) {
  const struct store *s = work->store;
  for (uint32_t i = 0; i < n; i++)
    index_prefetch(&s->index, store_hash(s->hash_mask, hash[i]));
}

static void rebuilt_find(struct store_work *work, struct rows *rows, uint32_t from,
                         uint32_t to) {
  struct store *s = work->store;
  for (uint32_t i = from; i < to; i++) {
    const struct sought sought = {s, rows_at(rows, i), rows->batch.edge[i].length};
    union bucket *end;
    uint64_t hash = store_hash(s->hash_mask, rows->hash[i]);
    rows->ref[i] = index_find(&s->index, hash, is_same, &sought, false, &end);
    rows->answer[i] = rows->ref[i] == STORE_NONE ? STORE_NEW : STORE_OLD;
  }
}

/* Makes row i a node; false, and nothing is stored, if memory ran out. */
static bool insert(struct store *s, struct rows *rows, uint32_t i) {
  const struct ts_edge *edge = &rows->batch.edge[i];
  const uint8_t *row = rows_at(rows, i);
  const uint32_t node = tdtree_next(s->tree);
  const uint64_t ref = 2 * (uint64_t)node;
  if (node == TDTREE_NONE || !extra_reserve(&s->extra, ref))
    return false;
  if (is_anchor(s, node)) {
    if (segments_reserve(&s->anchors, node / s->spacing) == NULL)
      return false;
    const uint32_t bytes = pack_row(s->pack, row, edge->length, s->packed);
    memcpy(segments_at(&s->anchors, node / s->spacing), s->packed, bytes);
  }
  if (!index_insert(&s->index, store_hash(s->hash_mask, rows->hash[i]), ref))
    return false;
  const uint32_t pred = rows->pred[i] == STORE_NONE ? TDTREE_NONE : tdtree_node(rows->pred[i]);
  tdtree_add(s->tree, pred, edge->event, ref, row, edge->length);
  extra_set(&s->extra, ref, 0);
  remember(s, node, row, edge->length);
  rows->ref[i] = ref;
  return true;
}

static uint32_t rebuilt_put(struct store_work *work, struct rows *rows, uint32_t from,
                            uint32_t to) {
  for (uint32_t i = from; i < to; i++) {
    rebuilt_find(work, rows, i, i + 1);
    if (rows->answer[i] == STORE_NEW && !insert(work->store, rows, i))
      return i;
  }
  return to;
}

/* ---- full states ---- */

/* Allocates a slot for a packed state of this size, reusing a vacant one if possible. False if
 * there is no space. full.left is the room before `full` must allocate again, in states if
 * their size is fixed and otherwise in bytes. removed.reuses is false after a failed
 * rebuilt_release(). */
static bool take_slot(struct store *s, uint32_t bytes, uint64_t *id) {
  if (vacant_take(&s->removed, bytes, id))
    return true;
  const uint32_t size = vacant_entry_bytes(&s->removed, bytes);
  const bool grows = s->full.left < (s->full.fixed ? 1 : size);
  *id = s->full.n;
  if (*id == 0)
    s->reserve = budget_left(s->budget) / RESERVE;
  if (!s->removed.reuses || (grows && budget_left(s->budget) < s->reserve) ||
      !extra_reserve(&s->extra, 2 * *id + 1) || !vacant_reserve(&s->removed, *id) ||
      vectors_reserve(&s->full, size) == NULL)
    return false;
  vectors_commit(&s->full, size);
  if (grows)
    s->left = budget_left(s->budget);
  return true;
}

uint64_t rebuilt_keep(struct tdtree *tree, uint32_t node) {
  struct store *s = tree->work->store;
  const struct cached *state = rebuild(s, node);
  const uint32_t bytes = pack_row(s->pack, state->row, state->length, s->packed);
  uint64_t id;
  if (!take_slot(s, bytes, &id))
    return STORE_NONE;
  memcpy((uint8_t *)(uintptr_t)vectors_at(&s->full, id), s->packed, bytes);
  const uint64_t hash = hash_finish(hash_raw(s->hash, state->row, state->length));
  const uint64_t before = 2 * (uint64_t)node, ref = 2 * id + 1;
  if (!index_rename(&s->index, store_hash(s->hash_mask, hash), before, ref)) {
    vacant_add(&s->removed, id);
    return STORE_NONE;
  }
  extra_set(&s->extra, ref, extra_get(&s->extra, before));
  return ref;
}

static bool rebuilt_remove(struct store_work *work, uint64_t ref, uint64_t hash) {
  struct store *s = work->store;
  return index_remove(&s->index, store_hash(s->hash_mask, hash), ref) &&
         (ref % 2 == 0 || vacant_add(&s->removed, ref / 2));
}

bool rebuilt_memory_is_low(const struct tdtree *tree) {
  const struct store *s = tree->work->store;
  const uint64_t most = MIN_OF(s->left, s->reserve);
  return s->full.n > 0 && budget_left(s->budget) < most / 4;
}

bool rebuilt_release(struct tdtree *tree) {
  struct store *s = tree->work->store;
  if (s->removed.n < s->full.n)
    return true; /* the index has lost an entry */
  vacant_close(&s->removed);
  vectors_free(&s->full);
  vectors_init(&s->full, s->pack, s->budget);
  s->removed.reuses = vacant_open(&s->removed, &s->full, s->budget, true);
  return s->removed.reuses;
}

/* ---- bits, statistics and checkpoints ---- */

static uint64_t rebuilt_bits(const struct store_work *work, uint64_t ref) {
  return extra_get(&work->store->extra, ref);
}

static void rebuilt_set_bits(struct store_work *work, uint64_t ref, uint64_t bits) {
  extra_set(&work->store->extra, ref, bits);
}

static void rebuilt_usage(const struct store *s, struct store_usage *usage) {
  *usage = (struct store_usage){.states = s->index.entries};
  usage->index_bytes = index_reserved(&s->index);
  usage->vector_bytes = vectors_reserved(&s->full) + s->anchors.reserved;
  usage->reserved = usage->index_bytes + usage->vector_bytes + extra_reserved(&s->extra) +
                    vacant_bytes(&s->removed) + array_size(cache_bytes(s)) + sizeof *s;
  usage->bytes = usage->reserved;
  usage->rebuilds = true;
  usage->refired = s->fired;
}

/* The index has an entry for each node whose state is still stored (`pinned`) and for each full
 * state, unless it lost some while growing without enough memory. */
static const char *rebuilt_check(struct store_work *work) {
  const struct store *s = work->store;
  const uint64_t pinned = s->tree == NULL ? 0 : s->tree->pinned;
  if (s->index.lost == 0 && s->index.entries != pinned + s->full.n - s->removed.n)
    return "comback: the index is not that of the tree and the whole states";
  return index_check(&s->index);
}

/* The numbers of anchors and of refs that may be in use with this many nodes. */
static uint64_t n_anchors(const struct store *s, uint64_t nodes) {
  return s->spacing == 0 || nodes == 0 ? 0 : (nodes - 1) / s->spacing + 1;
}

static uint64_t n_refs(const struct store *s, uint64_t nodes) {
  return 2 * MAX_OF(nodes, s->full.n);
}

static void rebuilt_save(const struct store *s, struct sink *sink) {
  const uint64_t nodes = s->tree->n_allocated;
  sink_put_number(sink, nodes);
  sink_put_number(sink, s->fired);
  sink_put_number(sink, s->reserve);
  segments_save(&s->anchors, sink, n_anchors(s, nodes));
  vectors_save(&s->full, sink);
  vacant_save(&s->removed, sink);
  index_save(&s->index, sink);
  extra_save(&s->extra, sink, n_refs(s, nodes));
}

static bool rebuilt_load(struct store *s, struct sink *sink) {
  const uint64_t nodes = sink_take_count(sink, TDTREE_NONE);
  s->fired = sink_take_number(sink);
  s->reserve = sink_take_number(sink);
  s->left = s->reserve;
  return segments_load(&s->anchors, sink, n_anchors(s, nodes)) &&
         vectors_load(&s->full, sink) && vacant_load(&s->removed, sink) &&
         index_load(&s->index, sink) && extra_load(&s->extra, sink, n_refs(s, nodes));
}

const struct store_kind rebuilt_store = {
    .name = "comback",
    .has = STORE_EXACT | STORE_HANDLES | STORE_GETS | STORE_REMOVES | STORE_KEEPS_BITS |
           STORE_SAVES | STORE_IN_TREE,
    .open = rebuilt_open,
    .close = rebuilt_close,
    .begin = rebuilt_begin,
    .end = rebuilt_end,
    .put = rebuilt_put,
    .find = rebuilt_find,
    .prefetch = rebuilt_prefetch,
    .get = rebuilt_get,
    .remove = rebuilt_remove,
    .bits = rebuilt_bits,
    .set_bits = rebuilt_set_bits,
    .usage = rebuilt_usage,
    .check = rebuilt_check,
    .save = rebuilt_save,
    .load = rebuilt_load,
};
