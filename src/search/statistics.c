/* statistics.c - the statistics of a search as the fields of a checkpoint (base/record.h).
 *
 * A new counter gets a row with RECORD_ADDED. It is 0 for the work before an older checkpoint.
 */
#include "search/statistics.h"

#include "base/record.h"

#define FIELD(...) RECORD_FIELD(struct search_stats, __VA_ARGS__)
/* A row gives a field's name in the file, its member, and its offset in older files, which have
 * no names. The number in RECORD() below is the size of the struct in those files. */
static const struct record_field sequential[] = {
    FIELD("stored", stored, 0),
    FIELD("open", open, 8),
    FIELD("visited", visited, 16),
    FIELD("matched", matched, 24),
    FIELD("events", events, 32),
    FIELD("deadlocks", deadlocks, 40),
    FIELD("errors", errors, 48),
    FIELD("depth", depth, 56),
    FIELD("nested", nested, 64),
    FIELD("in_doubt", in_doubt, RECORD_ADDED),
    FIELD("hiding_errors", hiding_errors, RECORD_ADDED),
    FIELD("counted_faults", counted_faults, RECORD_ADDED),
    FIELD("por.revisits", por.revisits, RECORD_ADDED),
    FIELD("level.begun", level.begun, RECORD_ADDED),
    FIELD("level.current", level.current, RECORD_ADDED),
    FIELD("level.previous", level.previous, RECORD_ADDED),
    FIELD("memory.disk", memory.disk, RECORD_ADDED),
    FIELD("memory.is_sorted", memory.is_sorted, RECORD_ADDED),
    FIELD("inner.steps", inner.steps, RECORD_ADDED),
    FIELD("inner.iterations", inner.iterations, RECORD_ADDED),
    FIELD("seconds", seconds, 72),
    FIELD("expected_wrong_matches", expected_omissions, 80),
    FIELD("peak.stored", peak.stored, 88),
    FIELD("peak.open", peak.open, 96),
    FIELD("peak.stack", peak.stack, 104),
    FIELD("peak.tree", peak.tree, 112),
    FIELD("forgetting.is_used", forgetting.is_used, 120),
    FIELD("forgetting.reached", forgetting.reached, 128),
    FIELD("forgetting.states", forgetting.states, 136),
    FIELD("forgetting.revisited", forgetting.revisited, 144),
    FIELD("forgetting.once", forgetting.once, 152),
    FIELD("forgetting.uncounted", forgetting.uncounted, 160),
    FIELD("forgetting.dropped", forgetting.dropped, 168),
    FIELD("forgetting.caches", forgetting.caches, 176),
    FIELD("forgetting.kept_known", forgetting.kept_known, 177),
    FIELD("forgetting.full", forgetting.saturated, 184),
    FIELD("sweep.is_used", sweep.is_used, 192),
    FIELD("sweep.persistent", sweep.persistent, 200),
    FIELD("sweep.widest_class", sweep.widest_class, 208),
    FIELD("sweep.rounds", sweep.rounds, 216),
    FIELD("first.is_used", first.is_used, 224),
    FIELD("first.is_whole", first.is_complete, 225),
    FIELD("first.visited", first.visited, 232),
    FIELD("first.events", first.events, 240),
    FIELD("first.bytes", first.bytes, 248),
    FIELD("first.seconds", first.seconds, 256),
    FIELD("por.is_used", por.is_used, 264),
    FIELD("por.local.reduced", por.reduced[POR_LOCAL], 272),
    FIELD("por.cluster.reduced", por.reduced[POR_CLUSTER], 280),
    FIELD("por.stubborn.reduced", por.reduced[POR_STUBBORN], 288),
    FIELD("por.refused", por.refused, 296),
    FIELD("por.untried", por.untried, 304),
    FIELD("por.left_out", por.skipped, 312),
    FIELD("por.local.stopped", por.stopped[POR_LOCAL], 320),
    FIELD("por.cluster.stopped", por.stopped[POR_CLUSTER], 321),
    FIELD("por.stubborn.stopped", por.stopped[POR_STUBBORN], 322),
    FIELD("level.known", level.known, 328),
    FIELD("level.back_edges_known", level.back_edges_known, 329),
    FIELD("level.n", level.n, 336),
    FIELD("level.widest", level.widest, 344),
    FIELD("level.back_edges", level.back_edges, 352),
    FIELD("level.longest_back_edge", level.longest_back_edge, 360),
    FIELD("store.states", memory.store.states, 376),
    FIELD("store.bytes", memory.store.bytes, 384),
    FIELD("store.reserved", memory.store.reserved, 392),
    FIELD("store.index_bytes", memory.store.index_bytes, 400),
    FIELD("store.vector_bytes", memory.store.vector_bytes, 408),
    FIELD("store.link_bytes", memory.store.link_bytes, RECORD_ADDED),
    FIELD("store.wrong_matches", memory.store.omissions, 424),
    FIELD("store.wrong_chance", memory.store.omission_chance, 432),
    FIELD("store.kept_bits", memory.store.kept_bits, 440),
    FIELD("store.set_bits", memory.store.set_bits, 444),
    FIELD("store.table_bits", memory.store.table_bits, 448),
    FIELD("store.rebuilds", memory.store.rebuilds, 456),
    FIELD("store.refired", memory.store.refired, 464),
    FIELD("memory.open", memory.open, 472),
    FIELD("memory.parents", memory.parents, 480),
    FIELD("memory.resident", memory.resident, 488),
    FIELD("sets.is_used", sets.is_used, RECORD_ADDED),
    FIELD("sets.is_shortest", sets.is_shortest, RECORD_ADDED),
    FIELD("sets.log2", sets.log2, RECORD_ADDED),
    FIELD("sets.order", sets.order, RECORD_ADDED),
    FIELD("sets.reorderings", sets.reorderings, RECORD_ADDED),
    FIELD("sets.levels", sets.levels, RECORD_ADDED),
    FIELD("sets.nodes", sets.nodes, RECORD_ADDED),
    FIELD("sets.made", sets.made, RECORD_ADDED),
    FIELD("sets.paths", sets.paths, RECORD_ADDED),
    FIELD("sets.collections", sets.collections, RECORD_ADDED),
    FIELD("sets.bytes", sets.bytes, RECORD_ADDED),
    FIELD("sets.work", sets.work, RECORD_ADDED),
    FIELD("sets.coarse_runs", sets.coarse_runs, RECORD_ADDED),
    FIELD("sets.widest", sets.widest, RECORD_ADDED),
};
#undef FIELD

#define FIELD(...) RECORD_FIELD(struct search_parallel, __VA_ARGS__)
static const struct record_field parallel[] = {
    FIELD("partitions", partitions, 0), FIELD("threads", threads, 4),
    FIELD("ranks", ranks, 8),           FIELD("rounds", rounds, 16),
    FIELD("crossed", crossed, 24),      FIELD("bytes", bytes, 32),
    FIELD("largest", largest, 40),      FIELD("work", work, 48),
    FIELD("critical", critical, 56),
};
#undef FIELD

void search_stats_serialize(struct search_stats *stats, struct sink *sink) {
  record_serialize(RECORD(sequential, 496), stats, sink);
}

void search_parallel_serialize(struct search_parallel *stats, struct sink *sink) {
  record_serialize(RECORD(parallel, 64), stats, sink);
}

/* An event or expansion costs a look-up, and copying and hashing a state. A step within an
 * atomic sequence also compares states, and an iteration of a d_step copies nothing. The
 * weights, in nanoseconds, are the lowest that were measured with libtcc's code, so a search
 * rarely takes less time than its cost. */
uint64_t search_cost(const struct ts_shape *shape, const struct search_stats *stats,
                     uint64_t work) {
  const uint64_t width = ts_stride(shape);
  return work * (32 + width / 12) + stats->inner.steps * (44 + width / 3) +
         stats->inner.iterations * 16;
}
