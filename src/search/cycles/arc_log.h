/* arc_log.h - the nodes and arcs that a search has found, and the join that makes a graph of
 * them.
 *
 * A store on disk does not tell the number of a successor. So the log names states by hash
 * values, which the join replaces by the numbers of their nodes. It takes one bucket of names
 * at a time, and so needs a quarter of a byte of memory for each node.
 */
#ifndef CAIRN_SEARCH_CYCLES_ARC_LOG_H
#define CAIRN_SEARCH_CYCLES_ARC_LOG_H

#include "search/cycles/arc_graph.h"

enum { ARC_BUCKETS = 64 };

struct arc_name {
  uint64_t hash;
  uint32_t bucket;
};

struct [[gnu::packed]] arc_entry { /* within its bucket */
  uint64_t hash;
  uint32_t node;
};

/* What holds for the whole log. */
struct arc_summary {
  uint64_t n_nodes, n_arcs;
  uint64_t last_state; /* the search's number for the latest node */
  uint64_t due_somewhere[FAIR_WORDS], due_everywhere[FAIR_WORDS], met_everywhere[FAIR_WORDS];
};

struct arc_log {
  struct blocks blocks;
  uint32_t words; /* of a set of goals */
  struct arc_summary summary;
  /* For each node: the bucket plus one and the goals of each arc, a 0, and its own goals. */
  struct tape main;
  struct tape states;               /* for each node: how far `last_state` has advanced */
  struct tape nodes[ARC_BUCKETS];   /* struct arc_entry */
  struct tape targets[ARC_BUCKETS]; /* the hash value of each arc's target */
  struct tape_reader reader;
};

/* The log must be zero, apart from its blocks, which must be open. Failures are recorded there.
 */
void arc_log_init(struct arc_log *, uint32_t words);
/* Also closes the blocks. */
void arc_log_close(struct arc_log *);
[[nodiscard]] bool arc_log_serialize(struct arc_log *, struct sink *);

/* A node follows its arcs. The goals are as for a graph. */
void arc_log_add_arc(struct arc_log *, struct arc_name to, const uint64_t *met);
void arc_log_add_node(struct arc_log *, struct arc_name, uint64_t state, const uint64_t *due,
                      const uint64_t *met);

/* The search's number for a node. */
uint64_t arc_log_state(struct arc_log *, uint32_t node);
/* Lists the entries of a set of nodes, in no order, and returns their number. */
size_t arc_log_entries(struct arc_log *, const uint64_t *nodes, struct arc_entry *);

struct arc_join {
  struct arc_log *log;
  struct arc_graph *graph;
  uint64_t bucket;     /* the next one */
  uint64_t n_missing;  /* arcs that are left out, because their targets are no nodes */
  uint64_t n_twins;    /* nodes that have the name of an earlier one */
  struct tape answers; /* for each target, bucket after bucket: its node, or ARC_NONE */
  struct tape_reader answer[ARC_BUCKETS], main;
};

/* The join must be zero, and the graph not yet open. It gets the answers in its blocks. */
void arc_join_init(struct arc_join *, struct arc_log *, struct arc_graph *);
/* Frees the answers, which the last step also does. */
void arc_join_close(struct arc_join *);
[[nodiscard]] bool arc_join_serialize(struct arc_join *, struct sink *);
/* Joins one bucket, or writes one block of the graph. False, without doing so, if that is
 * complete. */
bool arc_join_step(struct arc_join *);

#endif
