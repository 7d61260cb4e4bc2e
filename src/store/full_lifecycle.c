/* full_lifecycle.c - opens, measures, checks, saves and loads the default store. See full.c. */
#include "store/full_lifecycle.h"

#define FULL_PACKED (32u << 10) /* the most bytes of the rows that are packed at once */

static size_t packed_bytes(const struct store *s) {
  return (size_t)s->rows * s->row_bytes;
}

static size_t worker_bytes(const struct store *s) {
  return sizeof(struct full_worker) + packed_bytes(s) +
         (s->codec == NULL ? 0 : 2 * (size_t)pack_stride(s->pack));
}

void full_close(struct store *s) {
  if (!s)
    return;
  vacant_close(&s->removed);
  extra_free(&s->extra);
  vectors_free(&s->vectors);
  if (s->encoded != NULL)
    encoded_free(s->encoded);
  budget_free(s->budget, BUDGET_STORE, s->encoded, sizeof *s->encoded);
  index_close(&s->index);
  pack_close(s->pack);
  budget_free(s->budget, BUDGET_STORE, s, sizeof *s);
}

static bool take_codec(struct store *s, const struct store_config *config) {
  s->review_at = UINT64_MAX;
  if (config->codec == NULL)
    return true;
  s->encoded = budget_alloc(s->budget, BUDGET_STORE, sizeof *s->encoded);
  if (s->encoded == NULL)
    return false;
  s->codec = config->codec;
  s->shares_codec = config->shares_codec;
  s->review_at = s->shares_codec ? 0 : FULL_FIRST_REVIEW;
  encoded_init(s->encoded, codec_max_bytes(s->codec), s->budget);
  return true;
}

/* Patching is unsafe if the entries of removed states are reused (`recycles`). */
struct store *full_open(const struct store_config *config) {
  struct pack *pack = pack_open_sparse(config->shape, config->budget);
  uint32_t row_bytes = pack ? pack_spacing(pack) : 1, rows = FULL_PACKED / row_bytes;
  rows = rows < 1 ? 1 : rows > FULL_BATCH ? FULL_BATCH : rows;
  struct store *s = pack ? budget_alloc(config->budget, BUDGET_STORE, sizeof *s) : NULL;
  if (s && !index_open(&s->index, config->budget, BUDGET_STORE, config->hash_bits != 0)) {
    budget_free(config->budget, BUDGET_STORE, s, sizeof *s);
    s = NULL;
  }
  if (!s) {
    pack_close(pack);
    return NULL;
  }
  s->budget = config->budget;
  s->index.ample = config->ample;
  s->pack = pack;
  s->row_bytes = row_bytes;
  s->rows = rows;
  s->hash_mask = store_hash_mask(config);
  if (!config->recycles && patch_is_useful(pack, config->shape))
    s->patched = config->shape;
  vectors_init(&s->vectors, pack, s->budget);
  extra_init(&s->extra, s->budget, config->bits);
  if (!vacant_open(&s->removed, &s->vectors, s->budget, config->recycles) ||
      !take_codec(s, config)) {
    full_close(s);
    return NULL;
  }
  return s;
}

void full_end(struct store_work *work) {
  struct store *s = work->store;
  packer_close(&worker_of(work)->packer);
  s->work_bytes -= worker_bytes(s) + packer_bytes(s->pack, s->patched);
  budget_free(s->budget, BUDGET_STORE, work, worker_bytes(s));
}

struct store_work *full_begin(struct store *s) {
  struct full_worker *worker = budget_alloc(s->budget, BUDGET_STORE, worker_bytes(s));
  if (!worker)
    return NULL;
  worker->base.store = s;
  worker->scratch = worker->packed + packed_bytes(s);
  s->worker = worker;
  s->work_bytes += worker_bytes(s) + packer_bytes(s->pack, s->patched);
  if (packer_open(&worker->packer, &s->vectors, s->patched, s->budget))
    return &worker->base;
  full_end(&worker->base);
  return NULL;
}

void full_usage(const struct store *s, struct store_usage *usage) {
  uint64_t rest = sizeof *s + s->work_bytes + vacant_bytes(&s->removed);
  *usage = (struct store_usage){.states = s->states, .index = &s->index};
  usage->index_bytes = s->draining ? 0 : index_reserved(&s->index);
  usage->vector_bytes = vectors_reserved(&s->vectors);
  usage->bytes = usage->index_bytes + vectors_used(&s->vectors) + rest +
                 extra_used(&s->extra, full_ids(s));
  if (s->encoded != NULL) {
    usage->vector_bytes += sizeof *s->encoded + encoded_reserved(s->encoded);
    usage->bytes += sizeof *s->encoded + encoded_used(s->encoded);
  }
  usage->reserved = usage->index_bytes + usage->vector_bytes + extra_reserved(&s->extra) + rest;
}

struct index_audit {
  const struct store *store;
  uint64_t *found; /* bitmap of the ids found so far */
  const char *broken;
};

static bool check_entry(void *context, uint64_t id) {
  struct index_audit *c = context;
  uint64_t bit = UINT64_C(1) << (id % 64);
  if (id >= full_ids(c->store))
    c->broken = "full: the index leads to a state that does not exist";
  else if (vacant_has(&c->store->removed, id))
    c->broken = "full: the index leads to a removed state";
  else if (c->found[id / 64] & bit)
    c->broken = "full: the index leads to a state twice";
  else
    c->found[id / 64] |= bit;
  return !c->broken;
}

/* The index must lead to each stored state exactly once, except for the entries that it `lost`
 * when memory ran out while it grew. */
const char *full_check(struct store_work *work) {
  const struct store *s = work->store;
  if (s->draining)
    return NULL;
  const char *broken = index_check(&s->index);
  if (broken)
    return broken;
  if (s->index.entries + s->index.lost != s->states)
    return "full: the index and the number of states differ";
  size_t size = full_ids(s) / 64 * 8 + 8;
  struct index_audit audit = {s, budget_alloc(s->budget, BUDGET_OTHER, size), NULL};
  if (audit.found)
    index_each(&s->index, check_entry, &audit);
  budget_free(s->budget, BUDGET_OTHER, audit.found, size);
  return audit.broken ? audit.broken : vacant_check(&s->removed);
}

/* A codec that is still learning is not saved, and neither is this part. */
static bool saves_encoded(const struct store *s) {
  return s->codec != NULL && codec_phase(s->codec) != CODEC_LEARNING;
}

static bool load_encoded(struct store *s, struct sink *sink) {
  s->first_encoded = sink_take_count(sink, s->vectors.n);
  s->encodes = sink_take_count(sink, 1) != 0;
  s->review_at = sink_take_number(sink);
  if (!encoded_load(s->encoded, codec_max_bytes(s->codec), sink))
    return false;
  s->n_encoded = s->encoded->n;
  full_note_gap(s->worker);
  return true;
}

void full_save(const struct store *s, struct sink *sink) {
  sink_put_number(sink, s->states);
  vectors_save(&s->vectors, sink);
  if (saves_encoded(s)) {
    sink_put_number(sink, s->first_encoded);
    sink_put_number(sink, s->encodes);
    sink_put_number(sink, s->review_at);
    encoded_save(s->encoded, sink);
  }
  index_save(&s->index, sink);
  extra_save(&s->extra, sink, full_ids(s));
  vacant_save(&s->removed, sink);
}

bool full_load(struct store *s, struct sink *sink) {
  s->states = sink_take_number(sink);
  return vectors_load(&s->vectors, sink) && (!saves_encoded(s) || load_encoded(s, sink)) &&
         index_load(&s->index, sink) && extra_load(&s->extra, sink, full_ids(s)) &&
         vacant_load(&s->removed, sink);
}
