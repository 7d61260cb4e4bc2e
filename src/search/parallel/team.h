/* team.h - what the files of the parallel search share. Private to this folder.
 *
 * A team consists of the partitions of one search and a coordinator in each process. It works
 * in rounds: the coordinator gives orders, every partition carries them out and fills in its
 * status, and the statuses are summed. Every decision depends on that sum alone, so all ranks
 * agree without a master, and a run does not depend on timing. A collective function must be
 * called by all ranks.
 *
 *   parallel.c   opens the team, and directs the breadth-first search
 *   saved.c      saves the team, and loads it on any number of threads or ranks
 *   team.c       one round, with the limits, pauses and checkpoints between rounds; the codecs
 *   partition.c  opening, saving and closing a partition
 *   round.c      its work in a round: stores what has arrived, expands states
 *   wire.c       the encoding of rows and notes (short messages) in boxes
 *   waiting.c    expanded states that wait for answers: the proviso, references to nodes
 *   caching.c    state caching; locality.c chooses its partition function
 *   owcty.c      accepting cycles
 *   trace.c      counterexamples; parent_log.c has the parents
 *   statistics.c sums the statistics
 */
#ifndef CAIRN_SEARCH_PARALLEL_TEAM_H
#define CAIRN_SEARCH_PARALLEL_TEAM_H

#include "search/core.h"
#include "search/parallel/parent_log.h"

#include "transport/transport.h"
#include "ts/pack.h"

/* What a partition reports after a round. Zero must be neutral, for transport_merge(). */
struct status {
  uint64_t found, stored, visited, events, work; /* totals so far */
  uint64_t steps, iterations;                    /* the work within events so far */
  uint64_t level_end;     /* states of the current level and those before it */
  uint64_t left;          /* states of the level that are still to be expanded */
  uint64_t busy;          /* not 0: it has more to send in this level, or awaits answers */
  uint64_t rows, crossed; /* sent in this round: all, and to other partitions */
  uint64_t bytes;         /* sent to other partitions in this round */
  uint64_t load;          /* expansions, and rows sent and received, in this round */
  uint64_t expanded;      /* states, in this round of the search */
  uint64_t nodes, unrefs; /* state caching: nodes in the tree; unrefs just sent or queued */
  uint64_t pending;       /* search_pending() */
  uint64_t count;         /* what a phase of OWCTY counts */
  uint64_t error;         /* 1 + the length of its counterexample; 0: it has none */
  uint64_t refuted;       /* the observer's conditions for which it has a witness */
  uint64_t host_bytes;    /* its rank's memory, if that is another rank on the host of rank 0 */
  uint32_t limit_fault;   /* see struct search_result */
  uint8_t limit, ending;  /* enum search_limit; `ending` applies after a checkpoint */
  uint8_t ended_by;       /* as in struct search_result */
  uint8_t flags;          /* enum status_flag */
  uint8_t stopped;        /* strategies that the cost model stopped, 1 << strategy */
  uint8_t n_migrations, store; /* migrations, and the index of its store's kind */
  uint8_t is_short;            /* search_is_short_of_memory() */
  uint8_t is_tied;             /* as in struct search_result */
  uint8_t is_sorted;           /* its store has STORE_DEFERS */
  uint8_t is_migrating;        /* search_is_migrating() */
  uint8_t padding[1];          /* padding against false sharing */
};

enum status_flag {
  STATUS_STOP = 1,
  STATUS_PARTIAL = 2,    /* a state is partly expanded, so no checkpoint can be written */
  STATUS_NEWS = 4,       /* the visitor's summary has news */
  STATUS_TIGHT = 8,      /* a partition that caches has used half of its memory */
  STATUS_SAVE = 16,      /* a checkpoint is due */
  STATUS_STATS = 32,     /* full statistics are due */
  STATUS_UNCOVERED = 64, /* a state was sent that the codecs must be extended for */
  STATUS_ABANDONED = 128 /* the partition has abandoned its codec */
};

/* The coordinator's instructions for one round. */
struct round_orders {
  bool begins_level; /* after storing what has arrived, the next level begins */
  bool resolves;     /* what has arrived completes the candidates of the level */
  bool expands;      /* otherwise nothing is fired */
  bool collects;     /* unref messages are sent */
  uint64_t visits;   /* the most expansions by all partitions together */
  uint32_t only;     /* under a state limit, the one partition that stores; else TS_NONE */
};

/* The part of a team that a checkpoint holds, by the table in saved.c. */
struct team_progress {
  uint64_t box_bytes; /* bytes of a box */
  uint64_t window;    /* size of the ring of waiters, a power of two; 0: no state waits */
  uint64_t levels;    /* levels that have begun; rows in boxes are of this depth */
  uint64_t next_cycle_check; /* the next cycle check is due at this many states */
  uint64_t peak_stored, peak_open, peak_nodes;
  struct search_parallel stats;
};

struct partition;

struct team {
  struct search whole; /* must be first; has the caller's budget and result, and no store */
  struct worker worker;
  struct transport transport;
  struct partition **partition; /* the local ones */
  struct status *status, sum;   /* by partition; and added up */
  struct team_progress at;
  struct round_orders orders;
  bool stop;        /* all ranks agree that the search ends */
  bool is_sweeping; /* the boxes hold OWCTY's rows, which are not saved */
  bool finds_cycles, keeps_nodes, is_packed;
  uint64_t share;      /* each partition's share of the budget */
  uint64_t host_bytes; /* what the budget has been charged for other ranks */
  uint64_t *level_end; /* by level: the sum of status.level_end */
  uint64_t n_ends, ends_capacity;
  uint64_t *mask;     /* the bits of a row that decide its owner; NULL: all do */
  uint8_t *summaries; /* the block of each partition in which the visitor collects its data */
  void *reports;      /* for statistics.c */
  uint64_t cycles;    /* accepting cycles found */
  double next_stats;
};

/* A box that is being filled. */
struct outbox {
  uint8_t *at;        /* NULL: it has not been opened in this round */
  const uint8_t *end; /* any row fits at the positions before this */
  uint64_t note;      /* the last note written */
};

/* A box that is being read. */
struct inbox {
  const uint8_t *at, *end;
  uint64_t newest;
  uint32_t from;
  bool is_encoded;
};

/* An expanded state that waits for answers. Its ticket, modulo team.at.window, is its index in
 * a ring. */
struct waiter {
  uint64_t number;
  uint64_t ref;                   /* its reference in the store, or its node */
  uint64_t sent;                  /* reducer_bit() of the successors that were sent so far */
  uint32_t length;                /* the length of its copy, which follows if it was reduced */
  uint8_t skipped;                /* events that were counted as skipped, at most 255 */
  uint8_t outcome : 4, tries : 4; /* enum por_outcome; reduced sets sent so far */
  uint8_t n_migrations;           /* `ref` is valid until the next migration */
  uint8_t flags;
};

/* The part of a partition that a checkpoint holds, by the table in partition.c. */
struct partition_progress {
  uint64_t taken, level_end; /* states expanded so far, and by the end of the level */
  uint64_t rows;             /* sent in the last round */
  uint64_t unrefs;           /* unrefs sent in the last round */
  /* Tickets: `head` is the oldest waiter, and `tail` the next to be issued. All rows were sent
   * for the tickets below shipped[0] now, below shipped[1] at the end of the last round, and
   * below shipped[2] a round earlier. */
  uint64_t head, tail, shipped[3];
  uint64_t capacity, max_capacity; /* the cache's share of size=, and what memory allows */
  struct ts_event rest;   /* the next event of waiter `head`, while it is fired again */
  uint32_t nth, rest_nth; /* successors so far of the current state, and of that waiter */
  uint32_t sent;          /* rows of `fired` that were already sent */
  uint32_t is_partial;    /* a state, or the root, has more events */
};

struct sweep;

struct partition {
  struct worker worker; /* must be first */
  struct search search;
  struct search_options options;
  struct search_result result;
  struct team *team;
  struct status *status;
  uint32_t me;
  struct budget *budget;
  struct partition_progress at;
  /* Rows to be sent have their tag in `number` (wire_tag), their state's ticket in `ref` and
   * its node in `parent`. In rows that have arrived, `pred` is the sender's number and `parent`
   * its node, if that is local. The edge holds the sender and nth as its event, the flags as
   * its note, the ticket as its source, and the sender's node as its fault. */
  struct rows fired, arrived;
  struct outbox *out;         /* by partition */
  struct inbox *in;           /* in the same block, like the next array and arrived.encoded */
  uint32_t *opened, n_opened; /* the partitions whose boxes were opened in this round */
  bool encodes;               /* the opened boxes hold encoded states */
  bool has_uncovered;         /* its codec has observed a state that it cannot encode */
  struct pack *pack;          /* if rows travel packed */
  struct parent_log parent_log;
  uint8_t *waiting; /* the ring of waiters */
  uint64_t *unref;  /* queued unref messages: partition << 32 | node */
  uint64_t n_unrefs, unref_capacity;
  uint64_t *targets;                   /* bits: states that an accepting event leads to */
  uint64_t n_targets, target_capacity; /* words */
  struct sweep *sweep;
  enum search_limit refuses; /* if set, a new state is not stored but hits this limit */
  struct search_found witness[SEARCH_MAX_OBSERVED]; /* see struct search */
  bool has_news, is_open;
};

/* team.c */

typedef void team_job(struct partition *);

/* Runs a job that sends nothing in every partition, and sums the statuses. `work` is as for
 * pool_run(). */
void team_each(struct team *, team_job *, uint64_t work);
/* As team_each(), for a round that transport_exchange() has begun. Also checks the limits and
 * runs pauses. */
void team_round(struct team *, team_job *, uint64_t work);
/* Collective, after a round: runs the migrations that are due, or that a checkpoint has
 * interrupted, if the search can be saved. */
void team_migrate(struct team *);
/* Collective, after a round: writes a checkpoint if one is due and possible. */
void team_save_if_due(struct team *);
/* Collective: if `fine` is false in some rank, ends the search for lack of memory. */
[[nodiscard]] bool team_agree(struct team *, bool fine);

/* Collective: ends the search if its states mean something only in one process. */
void team_check_ties(struct team *);

static inline bool team_is_decided(const struct team *t) {
  return (t->sum.error != 0 && !t->whole.options->keep_going) || t->cycles > 0;
}

static inline struct partition *team_partition(const struct team *t, uint32_t i) {
  return transport_is_local(&t->transport, i) ? t->partition[i - t->transport.first] : NULL;
}

/* The size of a block in team.summaries, padded to whole cache lines. */
static inline size_t team_summary_bytes(const struct team *t) {
  const struct search_summary *summary = t->whole.options->summary;
  return summary == NULL ? 0 : summary->bytes / 64 * 64 + 128;
}

/* saved.c */

extern const struct search_saving team_saving;
/* Collective: loads the coordinator's part. False if memory ran out or the sink refused. */
[[nodiscard]] bool team_load_whole(struct team *);
/* Collective: creates and loads the local partitions, unless `is_ready` is false. Returns as
 * team_load_whole() does. */
bool team_load_partitions(struct team *, bool is_ready);

/* partition.c */

/* Creates partition i; false if memory ran out. */
[[nodiscard]] bool partition_create(struct team *, uint32_t i);
/* Opens its search, and loads it if the search is resumed. False if memory ran out or the sink
 * refused; it must still be closed. New partitions may be opened side by side. */
[[nodiscard]] bool partition_open(struct partition *);
/* Opening a partition with a reduction can take long. True if a limit forbids that, after so
 * many have been opened. */
bool partition_is_too_late(struct team *, uint32_t opened);
void partition_close(struct partition *);
void partition_save(struct partition *, struct sink *);

/* round.c */

/* Prepares the split of states for the `tree` store. False if memory ran out. */
[[nodiscard]] bool team_open_halves(struct team *);

/* A round of the breadth-first search, and its two halves. */
void round_search(struct partition *);
void round_store(struct partition *);
void round_expand(struct partition *);
/* After an error: looks for a deadlock in the rest of the level, which would have a shorter
 * trail. */
void round_finish_level(struct partition *);

/* wire.c */

/* Flags of a row: its sender wants an answer for the proviso; its event is accepting. */
enum wire_flag { WIRE_ASKS = 1, WIRE_ACCEPTING = 2 };
/* Notes. The first two answer a row that asks: its state is open, or leads to a fully expanded
 * one. The others add and remove a reference to a node (caching.c). */
enum wire_note { WIRE_OPEN, WIRE_LEADS, WIRE_KEEPS, WIRE_UNREF, WIRE_NOTES };

/* Packs what travels with a row besides the state. An nth of more than 30 bits is truncated,
 * and its trail does not replay. */
static inline uint64_t wire_tag(uint64_t number, uint32_t nth, unsigned flags) {
  return (uint32_t)number | (uint64_t)(nth << 2 | flags) << 32;
}

/* The most bytes that a row takes in a box. WIRE_HEAD is the size of a box's header. */
size_t wire_row_bytes(const struct team *);
enum { WIRE_HEAD = 16 };
/* Rows of at least this many bytes are packed even within a process. */
enum { WIRE_LONG = 128 };
/* A hash of the bits in team.mask. */
uint64_t wire_key(const struct team *, const uint8_t *row);
/* The partition that owns a state. */
uint32_t wire_owner(const struct team *, const uint8_t *row, uint64_t raw);

/* Boxes are filled in this order: begin, notes, end_notes, sends, end. */
void wire_begin(struct partition *);
/* Appends a note. One answer to each row that arrived always fits. For WIRE_UNREF, false if the
 * box is full. */
bool wire_note(struct partition *, uint32_t to, enum wire_note, uint64_t value);
void wire_end_notes(struct partition *);
/* Sends the remaining rows of `fired`, and empties it. False if a box filled up first. */
bool wire_send(struct partition *);
/* Completes the boxes. Tags hold only 32 bits of a state's number, so each number must be at
 * most `newest`, and less than 2^32 below it. */
void wire_end(struct partition *, uint64_t newest);

/* Reads all boxes: calls `noted` for each note, and `take` whenever `arrived` is full, and at
 * the end. Ends early if the search has to stop. */
void wire_receive(struct partition *,
                  void (*noted)(struct partition *, enum wire_note, uint64_t),
                  void (*take)(struct partition *));

/* waiting.c */

bool waiting_open(struct partition *);
void waiting_close(struct partition *);
void waiting_serialize(struct partition *, struct sink *);
/* Bytes for each state of the window. */
size_t waiting_bytes(const struct team *);
/* Called after a state was fired into rows [from, n). The state waits if it has a node, or if
 * it was reduced and a proviso is needed; in the latter case its rows get its ticket. Returns
 * the wire flags for the rows. */
unsigned waiting_add(struct partition *, const struct open *, uint32_t from, uint64_t node,
                     uint64_t skipped);
/* Answers the rows of `arrived` that have WIRE_ASKS. */
void waiting_answer(struct partition *);
/* In its place, before the rows are put into a store with STORE_DEFERS: confirms those that ask
 * for a revisit, and passes that request on. */
void waiting_promise(struct partition *);
/* Handles WIRE_OPEN or WIRE_LEADS for a ticket. */
void waiting_receive(struct partition *, enum wire_note, uint64_t ticket);
/* Releases the waiters whose answers have all arrived, up to the first whose reduced set was
 * refused, and fires that one again. Returns false if there is none. Otherwise *open is that
 * state, *flags are the wire flags for its rows, and at.rest_nth counts its earlier rows. */
bool waiting_fire(struct partition *, struct open *, uint64_t *node, unsigned *flags);
void waiting_end_round(struct partition *);

/* caching.c */

void caching_open(struct partition *);
/* Called before storing. Sets the partition's share of the cache. */
void caching_set_capacity(struct partition *);
/* Rows [0, n) of `arrived` were put: links the new nodes to their predecessors. */
void caching_link(struct partition *, uint32_t n, uint64_t depth);
/* Handles WIRE_KEEPS or WIRE_UNREF for a node. */
void caching_receive(struct partition *, enum wire_note, uint64_t node);
void caching_send_unrefs(struct partition *);

/* locality.c */

/* Collective: chooses team.mask. False if memory ran out. */
[[nodiscard]] bool locality_choose(struct team *);

/* owcty.c */

/* Collective, when a level is complete and no row is in transit: looks for an accepting cycle
 * among the expanded states, and records it in the whole. False if memory ran out. */
[[nodiscard]] bool owcty_check(struct team *);

/* trace.c */

/* A path. The first event names the initial state; until trace_follow(), the others hold only
 * the successor's index, as their choice. */
struct team_route {
  struct ts_event *event;
  uint64_t n, capacity;
};

/* Collective: as transport_merge(), for one step of a path. False in all ranks, with an
 * internal error, if a limit leaves no time for more steps. */
[[nodiscard]] bool trace_share(struct team *, struct parent_link *, bool *flag);
/* Collective: fills a route with the path to a state, leaving space for `more` events. False if
 * memory or time ran out. The route must be closed in either case. */
[[nodiscard]] bool trace_stem(struct team *, uint32_t partition, uint64_t number, uint64_t more,
                              struct team_route *);
/* In rank 0: replaces the indices by real events. False, with an internal error, if the path
 * does not replay. */
[[nodiscard]] bool trace_follow(struct team *, struct team_route *);
void trace_close(struct team *, struct team_route *);
/* Collective: makes the error with the shortest trail that of the whole, and builds its
 * trail. */
void trace_error(struct team *);
/* Collective: reports the observer's conditions that have newly been found false. */
void trace_witnesses(struct team *);

/* statistics.c */

size_t stats_report_bytes(void);
/* Collective: updates the statistics of the whole. */
void stats_gather(struct team *);
/* For a team that could not be opened: takes over the failure of a local disk. */
void stats_gather_disks(struct team *);
/* Collective, at the end: as stats_gather(), with the levels, statement coverage and
 * truncations. */
void stats_finish(struct team *);
/* Collective: hands all summaries to the visitor, and ends the search if it needs no more. */
void stats_merge_summaries(struct team *);

#endif
