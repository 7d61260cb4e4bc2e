/* store.h - the interface to the set of visited states.
 *
 * A store looks up a batch of states at a time and says which of them are new. Everything else
 * that is recorded per state (parents, colours, depth, counters) belongs to the search, which
 * keeps it in arrays indexed by id if the store has ids, and otherwise in the opaque `bits` of
 * each entry. No store depends on a search.
 *
 * An implementation is a file that exports one constant store_kind, plus a line in kinds.def.
 * It declares its traits in `has`, so that impossible combinations are refused before a run. A
 * "ref" is the 64-bit value by which a store identifies a state.
 */
#ifndef CAIRN_STORE_STORE_H
#define CAIRN_STORE_STORE_H

#include "store/rows.h"

#include "base/budget.h"
#include "base/sink.h"
#include "base/system/system.h"

#define STORE_NONE  UINT64_MAX
#define STORE_DRAIN 64u

enum store_answer { STORE_OLD, STORE_NEW };

/* The traits of a kind. A kind has an optional function if and only if it declares its
 * trait. */
enum store_has {
  STORE_EXACT = 1,          /* a new state is never taken for an old one */
  STORE_IDS = 2,            /* refs are dense, stable ids from 0, in order of insertion */
  STORE_HANDLES = 4,        /* refs identify states, but need not be dense */
  STORE_GETS = 8,           /* can return the state of a ref */
  STORE_REMOVES = 16,       /* can remove single states */
  STORE_KEEPS_BITS = 32,    /* opaque bits per state, by ref */
  STORE_GUESSES = 64,       /* can split a lookup into guess() and confirm() */
  STORE_DRAINS = 128,       /* can hand its states over to another store */
  STORE_USES_PARENTS = 256, /* is faster or smaller for rows that have parents */
  STORE_SAVES = 512,        /* can be saved in a checkpoint and loaded */
  STORE_REBUILDS = 1024,    /* reconstructs most states by firing their events again */
  STORE_PATCHES = 2048,     /* is faster for long rows that have parents */
  STORE_LISTS = 4096,       /* can list its refs */
  STORE_IN_TREE = 8192,     /* creates the nodes of the search tree: search/nodes/rebuilt.h */
  STORE_PAIRS = 16384,      /* uses store_config.halves */
  STORE_ENCODES = 32768,    /* uses store_config.codec */
  STORE_SPELLS = 65536,     /* keeps states as words, whose letters STORE_BYTES chooses */
  STORE_DEFERS = 131072     /* finds the new states only at the end of a level: deferral.h */
};

/* Variants of the ComBack method (comback.c), and one of the automaton (automaton.c). */
enum store_variants {
  STORE_SHORTENS = 1,  /* replace a backedge when a shorter path is found */
  STORE_NUMBERS = 2,   /* reconstruct open states too, instead of keeping them in full */
  STORE_FORWARD = 4,   /* fire events forward even where they could be undone */
  STORE_ACTIONS = 8,   /* backedges record the action but not its outcome */
  STORE_BACKWARD = 16, /* the model must be able to undo events, whatever that costs */
  STORE_BYTES = 32 /* the letters are the bytes of a state, not the numbers of its components */
};

#define STORE_NO_ANCHORS UINT32_MAX
#define STORE_NO_CACHE   UINT32_MAX

/* Options of a store with STORE_REBUILDS. One with STORE_SPELLS reads only `variants`. */
struct store_rebuild {
  uint32_t cached;   /* states in each worker's cache, or STORE_NO_CACHE; 0: default */
  uint32_t anchors;  /* events between anchors, or STORE_NO_ANCHORS; 0: automatic */
  uint32_t variants; /* a set of enum store_variants */
};

/* How a store with STORE_PAIRS splits states in two: by the mask `front` if `has_front`,
 * otherwise at `middle`. The split is chosen from a sample whose size depends on free memory,
 * so it must be recorded for a store that is to be loaded again. */
struct store_halves {
  uint32_t middle; /* bits of the first half; 0: nothing was chosen */
  uint16_t has_front;
  uint16_t is_fixed; /* open() uses this split; otherwise it chooses one and writes it here */
  uint64_t front[];  /* a mask over a row: the bits of the first half */
};

static inline size_t store_halves_bytes(const struct ts_shape *shape) {
  return sizeof(struct store_halves) + ts_stride(shape);
}

struct store_config {
  const struct ts_shape *shape;
  struct budget *budget;
  uint32_t bits; /* opaque bits wanted per entry, 0 to 64 */
  /* Reuse the memory and the refs of removed states, so that ids stay below the peak number of
   * stored states. */
  bool recycles;
  uint64_t ample;     /* a hash table of fewer bytes may trade memory for speed */
  uint32_t hash_bits; /* for tests: only that many low bits of each hash are used; 0: all */
  uint32_t parameter; /* between the kind's min_parameter and max_parameter; 0: default */
  uint64_t size;      /* bytes of a fixed-size table; 0: the kind chooses */
  uint64_t states;    /* the number of states about to migrate into it; 0: unknown */
  /* For a lossy store that a checkpoint of 2.0.0 or earlier has migrated to; otherwise 0. */
  uint32_t kept_bits; /* only this many high bits of each hash are known, and the rest are 0 */
  uint64_t available; /* bytes that it can expect to get, for these and later states */
  /* Some states of the model, for kinds that adapt their layout to it, or NULL. Only open()
   * reads them. */
  const struct ts_batch *sample;
  struct store_halves *halves; /* for STORE_PAIRS, or NULL */
  /* For STORE_ENCODES, or NULL. Such a store has one worker, and no state is removed from it.
   * It trains the codec and extends it, unless the caller does that (`shares_codec`). Then it
   * begins to use the codec when it is first given an encoded row. */
  struct codec *codec;
  bool shares_codec;
  /* For STORE_REBUILDS: the model whose events are fired again. If NULL, all states are kept in
   * full. */
  const struct ts *ts;
  /* The hash function of the rows. If NULL, STORE_ACTIONS is ignored, and the index of `full`
   * is wide. */
  const struct hash *hash;
  struct store_rebuild rebuild;
  /* For STORE_DEFERS: its disk, which may lack a folder, and whether it keeps parent links. */
  struct disk *disk;
  bool keeps_links;
  /* For tests, unless 0: divides the blocks and tables of a store with STORE_DEFERS, and the
   * number of states at which the index of `full` becomes wide. */
  uint32_t scale;
};

struct store_usage {
  uint64_t states;
  /* The used part of `reserved`; a hash table counts as a whole. With STORE_DEFERS, what the
   * states take in memory and on disk. */
  uint64_t bytes;
  uint64_t reserved; /* exactly what was taken from the budget, workers included */
  uint64_t index_bytes, vector_bytes;
  uint64_t link_bytes;    /* STORE_DEFERS: what the parent links take besides */
  double omissions;       /* expected number of omitted states for a uniform hash; 0 if exact */
  double omission_chance; /* probability that a new state would now be reported as old */
  uint32_t kept_bits;     /* hash compaction: bits kept of each hash; otherwise 0 */
  uint32_t set_bits; /* bitstate hashing: bits set per state, out of table_bits; otherwise 0 */
  uint64_t table_bits;
  bool rebuilds;    /* it reconstructs states by firing events */
  uint64_t refired; /* events fired to reconstruct states, by all workers */
};

struct store;

/* A worker's handle on a store. A kind with per-worker data starts its own struct with this. */
struct store_work {
  struct store *store;
};

struct store_kind {
  const char *name, *summary;
  unsigned has;
  uint32_t min_parameter, max_parameter; /* range of the parameter; maximum 0: there is none */
  const char *parameter;                 /* describes the parameter */
  bool sized;                            /* it uses store_config.size */
  uint32_t samples; /* states wanted in store_config.sample: a power of two, or 0 */

  /* Every kind has the functions from open() to check(). */

  /* Creates an empty store. NULL if the budget is exhausted. */
  struct store *(*open)(const struct store_config *);
  void (*close)(struct store *);

  /* Creates a worker's handle; NULL if the budget is exhausted. All handles must be ended
   * before the store is closed. */
  struct store_work *(*begin)(struct store *);
  void (*end)(struct store_work *);

  /* put() looks up rows [from, to) and inserts the new ones; find() only looks them up.
   *
   * Both read the batch (a state's length is in its edge and is never 0) and hash[i], through
   * store_hash(). With STORE_USES_PARENTS or STORE_PATCHES they read parent[i] if the rows have
   * parents, and with STORE_REBUILDS also the event of the edge.
   *
   * Both fill answer[i] and ref[i]. For a missing state, find() gives STORE_NEW and STORE_NONE.
   * Without STORE_IDS and STORE_HANDLES the ref of every stored state is 0.
   *
   * put() also detects duplicates within the batch. It returns the first unanswered row, which
   * is less than `to` only if memory ran out; that row was then not stored. A kind with
   * STORE_REMOVES may report matched rows to rows->on_match, some at a time.
   */
  uint32_t (*put)(struct store_work *, struct rows *, uint32_t from, uint32_t to);
  void (*find)(struct store_work *, struct rows *, uint32_t from, uint32_t to);

  /* A hint that these hashes will be looked up soon. */
  void (*prefetch)(const struct store_work *, const uint64_t *hash, uint32_t n);
  /* Fills all statistics; those that do not apply are 0. */
  void (*usage)(const struct store *, struct store_usage *);
  /* Checks the structure. Returns a description of the first broken invariant, or NULL. */
  const char *(*check)(struct store_work *);

  /* STORE_GUESSES: find() in two steps, so that other work can overlap the cache misses:
   * depth-first search expands the probable next state meanwhile. guess() sets ref[i] from the
   * hash alone, nearly always correctly, or to STORE_NONE. confirm() completes the lookup.
   * Nothing may be put or removed in between. */
  void (*guess)(struct store_work *, struct rows *, uint32_t from, uint32_t to);
  void (*confirm)(struct store_work *, struct rows *, uint32_t from, uint32_t to);

  /* STORE_REBUILDS: declares that all states before `ref` are closed, and that get() will be
   * called for the others in order. An order that works this way calls it before the first
   * state is stored, and repeatedly afterwards. */
  void (*shed)(struct store_work *, uint64_t ref);

  /* STORE_GETS: writes the state of a ref to a row of the shape's stride. Returns its length,
   * or 0 if it was removed and the ref has not been reused. */
  uint32_t (*get)(struct store_work *, uint64_t ref, uint8_t *row);
  /* STORE_REMOVES: removes a state; `hash` is the finished hash that it was put with. With
   * STORE_IDS its ref is never reused unless store_config.recycles is set. A mere handle may be
   * reused, for the same state or later for another. False, and nothing changes, if memory ran
   * out or there is no such state. */
  bool (*remove)(struct store_work *, uint64_t ref, uint64_t hash);

  /* STORE_KEEPS_BITS; 0 for a new state. */
  uint64_t (*bits)(const struct store_work *, uint64_t ref);
  void (*set_bits)(struct store_work *, uint64_t ref, uint64_t bits);

  /* STORE_DRAINS: iterates over all states, for a migration, without changing the store.
   * *cursor starts at 0 and is advanced. Fills at most the capacity of `rows`, which must be at
   * least STORE_DRAIN, and returns the count, or 0 at the end. With STORE_IDS the refs ascend.
   * State i is described by row i, its edge's length, ref[i] and bits[i]; a kind that keeps
   * only hashes sets just hash[i], to the bits that it kept. */
  uint32_t (*each)(struct store_work *, uint64_t *cursor, struct rows *, uint64_t *bits);
  /* Discards the n states that each() has just returned, up to this cursor, and gradually frees
   * their memory. With 0 and 0 it frees only what each() does not need. Afterwards only each()
   * from this cursor, release(), usage(), save() and close() may be called. Such a store is
   * loaded into an empty one that has had the call with 0 and 0. */
  void (*release)(struct store_work *, uint64_t cursor, uint32_t n);

  /* STORE_LISTS: iterates over the refs and, unless `bits` is NULL, their bits, in an order
   * unrelated to their values. *cursor starts at 0. Returns the count, at most STORE_DRAIN, or
   * 0 at the end. release() accepts these cursors too, and get() still works after it unless a
   * state was ever removed. */
  uint32_t (*list)(const struct store_work *, uint64_t *cursor, uint64_t *ref, uint64_t *bits);

  /* STORE_SAVES: save() writes the whole store, while no worker is using it. load() reads it
   * into a store that was just opened with the same config, which then has the same refs, bits,
   * answers and statistics. Tables are copied verbatim, through the sink's buffer. load()
   * returns false if memory ran out or the file was refused; the store can then only be
   * closed. */
  void (*save)(const struct store *, struct sink *);
  bool (*load)(struct store *, struct sink *);

  const struct store_deferral *deferral; /* STORE_DEFERS */
};

/* The browser has no such store, and so needs no code for one. */
static inline bool store_defers(const struct store_kind *kind) {
  return !SYSTEM_IS_BROWSER && (kind->has & STORE_DEFERS) != 0;
}

/* All kinds, terminated by NULL; the first is the default. */
extern const struct store_kind *const store_kinds[];

/* The name of the first function that a kind lacks, or has without declaring its trait; NULL if
 * there is none. */
const char *store_broken(const struct store_kind *);

/* The mask for store_hash(), or 0 if hashes are used whole. Tests shorten hashes to force
 * collisions. Tables are indexed by the high bits, so store_hash() spreads a shortened hash out
 * again. */
static inline uint64_t store_hash_mask(const struct store_config *config) {
  return config->hash_bits > 0 && config->hash_bits < 64
             ? UINT64_MAX >> (64 - config->hash_bits)
             : 0;
}

static inline uint64_t store_hash(uint64_t mask, uint64_t hash) {
  if (__builtin_expect(mask != 0, 0))
    return (hash & mask) * UINT64_C(0x9E3779B97F4A7C15);
  return hash;
}

/* Bits that bitstate hashing sets per state when the number of states is unknown. */
#define STORE_DEFAULT_BITS 3u

/* The number of bits per state that minimises omissions in a bit table: ln 2 * table_bits /
 * states (Bloom 1970), clamped to 1 to 64. Half of the table is then set at the end. */
uint32_t store_best_bits(uint64_t table_bits, uint64_t states);

/* Takes the next states out of a store: each() followed by release(). */
static inline uint32_t store_drain(const struct store_kind *kind, struct store_work *work,
                                   uint64_t *cursor, struct rows *rows, uint64_t *bits) {
  uint32_t n = kind->each(work, cursor, rows, bits);
  kind->release(work, *cursor, n);
  return n;
}

/* The kind with this name, which may be followed by ":" or "," and options; NULL if none. */
const struct store_kind *store_by_name(const char *name);
/* The position in store_kinds of the kind with this one's name; 0 if there is none. */
uint32_t store_position(const struct store_kind *);

/* Whether rows->on_match has already dealt with row i, in a put() that then ran out of memory
 * at an earlier row. */
static inline bool store_was_handled(const struct rows *rows, uint32_t i) {
  return i < rows->on_match.notified && rows->answer[i] == STORE_OLD &&
         rows->ref[i] == STORE_NONE;
}

#endif
