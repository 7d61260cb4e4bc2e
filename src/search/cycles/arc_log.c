/* arc_log.c - see arc_log.h. */
#include "search/cycles/arc_log.h"

#include "base/array.h"

enum { ITEM_COST = 20 }; /* of joining or writing a node or an arc */

/* ---- the log ---- */

static void put_goals(struct arc_log *log, const uint64_t *goals) {
  for (uint32_t i = 0; i < log->words; i++)
    tape_put_number(&log->main, goals[i]);
}

void arc_log_add_arc(struct arc_log *log, struct arc_name to, const uint64_t *met) {
  tape_put_number(&log->main, to.bucket + 1);
  put_goals(log, met);
  tape_put(&log->targets[to.bucket], &to.hash, sizeof to.hash);
  for (uint32_t i = 0; i < log->words; i++)
    log->summary.met_everywhere[i] &= met[i];
  log->summary.n_arcs++;
}

void arc_log_add_node(struct arc_log *log, struct arc_name name, uint64_t state,
                      const uint64_t *due, const uint64_t *met) {
  struct arc_summary *sum = &log->summary;
  const struct arc_entry entry = {name.hash, (uint32_t)sum->n_nodes++};
  if (sum->n_nodes == ARC_NONE)
    blocks_fail(&log->blocks);
  tape_put_number(&log->main, 0);
  put_goals(log, due);
  put_goals(log, met);
  tape_put(&log->nodes[name.bucket], &entry, sizeof entry);
  tape_put_number(&log->states, state - sum->last_state);
  sum->last_state = state;
  for (uint32_t i = 0; i < log->words; i++) {
    sum->due_somewhere[i] |= due[i];
    sum->due_everywhere[i] &= due[i];
  }
}

uint64_t arc_log_state(struct arc_log *log, uint32_t node) {
  uint64_t state = 0;
  tape_rewind(&log->reader, &log->states);
  for (uint64_t i = 0; i <= node; i++)
    state += tape_take_number(&log->reader);
  return state;
}

size_t arc_log_entries(struct arc_log *log, const uint64_t *nodes, struct arc_entry *list) {
  struct arc_entry entry;
  size_t n = 0;
  for (uint32_t b = 0; b < ARC_BUCKETS; b++)
    for (tape_rewind(&log->reader, &log->nodes[b]); tape_has_more(&log->reader);) {
      tape_take(&log->reader, &entry, sizeof entry);
      if (bits_test(nodes, entry.node) && !log->blocks.has_failed)
        list[n++] = entry;
    }
  return n;
}

enum { LOG_TAPES = 2 + 2 * ARC_BUCKETS };

static struct tape *tape_of(struct arc_log *log, uint32_t i) {
  return i == 0       ? &log->main
         : i == 1     ? &log->states
         : i % 2 == 0 ? &log->nodes[i / 2 - 1]
                      : &log->targets[i / 2 - 1];
}

void arc_log_init(struct arc_log *log, uint32_t words) {
  log->words = words;
  for (uint32_t i = 0; i < words; i++)
    log->summary.due_everywhere[i] = log->summary.met_everywhere[i] = UINT64_MAX;
  for (uint32_t i = 0; i < LOG_TAPES; i++)
    tape_of(log, i)->blocks = &log->blocks;
}

void arc_log_close(struct arc_log *log) {
  for (uint32_t i = 0; i < LOG_TAPES; i++)
    tape_free(tape_of(log, i));
  blocks_close(&log->blocks);
}

bool arc_log_serialize(struct arc_log *log, struct sink *sink) {
  struct arc_summary *sum = &log->summary;
  uint64_t *const goals[] = {sum->due_somewhere, sum->due_everywhere, sum->met_everywhere};
  bool fine = true;
  sink_expect(sink, log->words, "was written for other fairness conditions");
  sink_pass_count(sink, &sum->n_nodes, ARC_NONE - 1);
  sink_pass_number(sink, &sum->n_arcs);
  sink_pass_number(sink, &sum->last_state);
  for (uint32_t i = 0; i < COUNT_OF(goals); i++)
    sink_pass(sink, goals[i], log->words * sizeof *goals[i]);
  for (uint32_t i = 0; i < LOG_TAPES && fine; i++)
    fine = tape_serialize(tape_of(log, i), sink);
  return fine;
}

/* ---- the join ---- */

/* The entry with this hash value, or the vacant one where it belongs. */
static struct arc_entry *find(struct arc_entry *table, uint64_t size, uint64_t hash) {
  uint64_t i = (hash >> 32) * size >> 32;
  while (table[i].node != ARC_NONE && table[i].hash != hash)
    i = i + 1 == size ? 0 : i + 1;
  return &table[i];
}

static void join_bucket(struct arc_join *j, uint64_t b) {
  struct blocks *blocks = j->graph->blocks;
  struct tape_reader *r = &j->log->reader;
  struct arc_entry entry;
  const uint64_t size = tape_size(&j->log->nodes[b]) / sizeof entry * 4 / 3 + 2;
  struct arc_entry *table =
      array_resize(blocks->pages.budget, BUDGET_OTHER, NULL, 0, size * sizeof entry);
  if (table == NULL) {
    blocks_fail(blocks);
    return;
  }
  j->answer[b].at = tape_size(&j->answers);
  memset(table, 0xFF, size * sizeof entry);
  for (tape_rewind(r, &j->log->nodes[b]); tape_has_more(r); blocks->cost += ITEM_COST) {
    tape_take(r, &entry, sizeof entry);
    struct arc_entry *place = find(table, size, entry.hash);
    j->n_twins += place->node != ARC_NONE ? 1 : 0;
    *place = entry;
  }
  for (tape_rewind(r, &j->log->targets[b]); tape_has_more(r); blocks->cost += ITEM_COST) {
    uint64_t hash;
    tape_take(r, &hash, sizeof hash);
    const uint32_t node = find(table, size, hash)->node;
    tape_put(&j->answers, &node, sizeof node);
  }
  array_free(blocks->pages.budget, BUDGET_OTHER, table, size * sizeof entry);
}

static void take_goals(struct arc_join *j, uint64_t *goals) {
  for (uint32_t i = 0; i < j->log->words; i++)
    goals[i] = tape_take_number(&j->main);
}

static void write_node(struct arc_join *j) {
  uint64_t due[FAIR_WORDS], met[FAIR_WORDS];
  for (uint64_t bucket; (bucket = tape_take_number(&j->main)) != 0;) {
    uint32_t to;
    tape_take(&j->answer[bucket - 1], &to, sizeof to);
    take_goals(j, met);
    if (to == ARC_NONE)
      j->n_missing++;
    else
      arc_graph_add_arc(j->graph, to, met);
    j->graph->blocks->cost += ITEM_COST;
  }
  take_goals(j, due);
  take_goals(j, met);
  arc_graph_add_node(j->graph, due, met);
}

void arc_join_close(struct arc_join *j) {
  tape_free(&j->answers);
}

bool arc_join_step(struct arc_join *j) {
  struct arc_graph *g = j->graph;
  if (j->bucket < ARC_BUCKETS) {
    join_bucket(j, j->bucket++);
  } else if (g->writing == g->n) {
    arc_join_close(j);
    return false;
  } else if (g->set != NULL || arc_graph_open(g)) {
    do
      write_node(j);
    while (g->writing < g->n && g->writing % g->block_nodes != 0);
  }
  return true;
}

void arc_join_init(struct arc_join *j, struct arc_log *log, struct arc_graph *graph) {
  j->log = log;
  j->graph = graph;
  tape_rewind(&j->main, &log->main);
  j->answers.blocks = graph->blocks;
  for (uint32_t b = 0; b < ARC_BUCKETS; b++)
    tape_rewind(&j->answer[b], &j->answers);
}

bool arc_join_serialize(struct arc_join *j, struct sink *sink) {
  sink_pass_count(sink, &j->bucket, ARC_BUCKETS);
  sink_pass_number(sink, &j->n_missing);
  sink_pass_number(sink, &j->n_twins);
  sink_pass_number(sink, &j->main.at);
  for (uint32_t b = 0; b < ARC_BUCKETS; b++)
    sink_pass_number(sink, &j->answer[b].at);
  return tape_serialize(&j->answers, sink);
}
