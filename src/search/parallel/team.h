/* team.h - what the files of the parallel search share. Private to this folder.
 *
 * A team is the partitions of one search and, in each process, a coordinator. Work is done in
 * rounds: the coordinator gives orders, every partition carries them out and fills in its
 * status, and all statuses are added up. Each decision follows from that sum alone, so all
 * ranks take the same ones without a master, and a run does not depend on timing.
 *
 *   parallel.c   opens the team, gives the orders of the breadth-first search, saves it
 *   team.c       one round, with the limits, pauses and checkpoints between rounds
 *   partition.c  opening, saving and closing a partition
 *   round.c      its work in a round: stores what has arrived, expands states
 *   wire.c       rows and notes in boxes
 *   waiting.c    expanded states that wait for answers: the proviso, references to nodes
 *   caching.c    state caching; locality.c chooses its partition function
 *   owcty.c      accepting cycles; sweep.c is a partition's work for it
 *   trace.c      counterexamples; lineage.c keeps the parents
 *   figures.c    the figures of the whole
 */
#ifndef CAIRN_SEARCH_PARALLEL_TEAM_H
#define CAIRN_SEARCH_PARALLEL_TEAM_H

#include "search/core.h"
#include "search/parallel/lineage.h"

#include "transport/transport.h"
#include "ts/pack.h"

/* What a partition reports after a round. Zero must be neutral, for transport_merge(). */
struct status {
  uint64_t found, stored, visited, events, work; /* so far */
  uint64_t level_end;     /* states of the current level and those before it */
  uint64_t left;          /* states of the level that are still to be expanded */
  uint64_t busy;          /* not 0: it has more to send in this level, or awaits answers */
  uint64_t rows, crossed; /* sent in this round: all, and to other partitions */
  uint64_t bytes;         /* sent to other partitions in this round */
  uint64_t load;          /* expansions, and rows sent and received, in this round */
  uint64_t expanded;      /* states, in this round of the search */
  uint64_t nodes, unrefs; /* of state caching: in the tree; sent in this round or still to be */
  uint64_t count;         /* what a phase of OWCTY counts */
  uint64_t error;         /* 1 + the length of its counterexample; 0: it has none */
  uint32_t limit_fault;   /* see struct search_result */
  uint8_t limit, ending;  /* enum search_limit; `ending` applies after a checkpoint */
  uint8_t flags;          /* enum status_flag */
  uint8_t stopped;        /* grades of the reduction that do not pay, 1 << grade */
  uint8_t n_moves, store; /* migrations, and the index of its store's kind */
  uint8_t apart[46];      /* from the next one's cache line */
};

enum status_flag {
  STATUS_STOP = 1,
  STATUS_PARTIAL = 2, /* a state is expanded in part, so it cannot be saved */
  STATUS_NEWS = 4,    /* for the visitor */
  STATUS_TIGHT = 8,   /* a partition that caches has used half of its memory */
  STATUS_SAVE = 16,   /* a checkpoint is due */
  STATUS_FIGURES = 32 /* so are complete figures */
};

struct orders {
  bool turns;      /* after storing what has arrived, the next level begins */
  bool expands;    /* else nothing is fired */
  bool collects;   /* unref messages are sent */
  uint64_t visits; /* expansions that the limit leaves to all together */
  uint32_t only;   /* the partition whose turn it is to store, under a limit on states */
};

/* The part of a team that a checkpoint holds, by the table in parallel.c. */
struct team_progress {
  uint64_t room;   /* bytes of a box */
  uint64_t window; /* of waiters, a power of two; 0: no state waits */
  uint64_t levels; /* that have begun; rows in boxes are of this depth */
  uint64_t look;   /* cycles are looked for when this many states are stored */
  uint64_t peak_stored, peak_open, peak_nodes;
  struct search_parallel figures;
};

struct partition;

struct team {
  struct search whole; /* first. It has the caller's budget and result, and no store */
  struct worker worker;
  struct transport transport;
  struct partition **partition; /* the local ones */
  struct status *status, sum;   /* by partition; and added up */
  struct team_progress at;
  struct orders orders;
  bool stop;        /* all ranks agree that the search ends */
  bool is_sweeping; /* the boxes hold OWCTY's rows, which are not saved */
  bool finds_cycles, keeps_nodes, is_packed;
  uint64_t share;      /* of the budget, for each partition */
  uint64_t *level_end; /* by level: the sum of status.level_end */
  uint64_t n_ends, ends_room;
  uint64_t *mask;     /* of the bits of a row that decide its owner; NULL: all do */
  uint8_t *summaries; /* the visitor's block of each partition */
  void *reports;      /* for figures.c */
  uint64_t cycles;    /* that were found */
  double next_figures;
};

/* A box that is being filled. */
struct outbox {
  uint8_t *at;
  const uint8_t *last; /* the last place where any row fits */
  uint64_t note;       /* the last one that was written */
};

/* A box that is being read. */
struct inbox {
  const uint8_t *at, *end;
  uint64_t newest;
  uint32_t from;
};

/* An expanded state that waits for answers. Its ticket is its place in a ring of
 * team.at.window. */
struct waiter {
  uint64_t number;
  uint64_t name;              /* the store's, or its node */
  uint64_t sent;              /* reducer_bit() of the successors that were sent so far */
  uint32_t length;            /* of its copy, which follows if it was reduced */
  uint8_t spared;             /* events that were counted as left out, at most 255 */
  uint8_t how : 4, tries : 4; /* enum choose_how; reduced sets that were sent */
  uint8_t n_moves;            /* `name` holds until the next migration */
  uint8_t flags;
};

/* The part of a partition that a checkpoint holds, by the table in partition.c. */
struct partition_progress {
  uint64_t taken, level_end; /* states that were fired, and that will be when the level ends */
  uint64_t rows;             /* sent in the last round, */
  uint64_t unrefs;           /* and these */
  /* Tickets: the first that waits, and the next. All rows were sent for those below `shipped`:
   * now, at the end of the last round, and of the one before. */
  uint64_t head, tail, shipped[3];
  uint64_t room, most;    /* of the cache: its share of size=, and what memory allows */
  struct ts_event rest;   /* the next event of ticket `head`, if the rest is being fired */
  uint32_t nth, rest_nth; /* successors so far of the state that is being fired; of that one */
  uint32_t sent;          /* rows of `fired` */
  uint32_t is_partial;    /* a state, or the root, has more events */
};

struct sweep;

struct partition {
  struct worker worker; /* first */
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
  struct outbox *out; /* by partition */
  struct inbox *in;   /* in the same block */
  struct pack *pack;  /* if rows travel packed */
  struct lineage lineage;
  uint8_t *waiting; /* the ring of waiters */
  uint64_t *unref;  /* messages that are due: partition << 32 | node */
  uint64_t n_unrefs, unref_room;
  uint64_t *targets;               /* bits: states that an accepting event leads to */
  uint64_t n_targets, target_room; /* words */
  struct sweep *sweep;
  enum search_limit refuses; /* a new state is not stored, and means this limit; or none */
  bool has_news;
};

static inline uint64_t least(uint64_t a, uint64_t b) {
  return a < b ? a : b;
}

static inline uint64_t larger(uint64_t a, uint64_t b) {
  return a > b ? a : b;
}

/* team.c */

typedef void team_job(struct partition *);

/* Has each partition do a job without boxes, and adds up. `work` is as for pool_run(). */
void team_each(struct team *, team_job *, uint64_t work);
/* The same as the last step of a round, which begins with transport_exchange(): also checks the
 * limits, and pauses. */
void team_round(struct team *, team_job *, uint64_t work);
/* Collective, after a round. */
void team_save_if_due(struct team *);
/* Collective: if `fine` is false in some rank, ends the search for lack of memory. */
bool team_agree(struct team *, bool fine);

static inline bool team_is_decided(const struct team *t) {
  return (t->sum.error != 0 && !t->whole.options->keep_going) || t->cycles > 0;
}

static inline struct partition *team_partition(const struct team *t, uint32_t i) {
  return transport_is_local(&t->transport, i) ? t->partition[i - t->transport.first] : NULL;
}

/* Of a block in team.summaries: whole cache lines. */
static inline size_t team_summary_bytes(const struct team *t) {
  const struct search_summary *summary = t->whole.options->summary;
  return summary == NULL ? 0 : summary->bytes / 64 * 64 + 128;
}

/* partition.c */

/* Opens partition i, or loads it. False if memory ran out or the sink refused; it can be closed
 * then, too. */
bool partition_open(struct team *, uint32_t i);
void partition_close(struct partition *);
void partition_save(struct partition *, struct sink *);

/* round.c */

/* A round of the breadth-first search, and its two halves. */
void round_search(struct partition *);
void round_store(struct partition *);
void round_expand(struct partition *);
/* An error was found: looks for a deadlock in the rest of the level, which would be nearer. */
void round_finish_level(struct partition *);

/* wire.c */

enum wire_flag { WIRE_ASKS = 1, WIRE_ACCEPTING = 2 };
enum wire_note { WIRE_OPEN, WIRE_LEADS, WIRE_KEEPS, WIRE_UNREF, WIRE_NOTES };

/* What travels with a row besides the state. A larger nth is cut, and its trail won't replay.
 */
static inline uint64_t wire_tag(uint64_t number, uint32_t nth, unsigned flags) {
  return (uint32_t)number | (uint64_t)(nth << 2 | flags) << 32;
}

/* The most bytes that a row takes in a box, and what a box needs besides its rows. */
size_t wire_row_bytes(const struct team *);
enum { WIRE_HEAD = 16 };
/* Rows of at least this many bytes are packed even within a process. */
enum { WIRE_LONG = 128 };
/* A hash of the bits in team.mask. */
uint64_t wire_key(const struct team *, const uint8_t *row);
uint32_t wire_owner(const struct team *, const uint8_t *row, uint64_t raw);

/* Boxes are filled in this order: begin, notes, end_notes, sends, end. */
void wire_begin(struct partition *);
/* There is room for one in answer to each row that arrives. Else false: the box is full. */
bool wire_note(struct partition *, uint32_t to, enum wire_note, uint64_t value);
void wire_end_notes(struct partition *);
/* Sends the rest of `fired`, which is empty afterwards; false: a box is full. */
bool wire_send(struct partition *);
/* No number in a tag is above `newest`, or below it by 2^32 or more. */
void wire_end(struct partition *, uint64_t newest);

/* Reads all boxes: calls `noted` for each note, and `take` whenever `arrived` is full, and at
 * the end. Ends early if the search has to stop. */
void wire_receive(struct partition *,
                  void (*noted)(struct partition *, enum wire_note, uint64_t),
                  void (*take)(struct partition *));

/* waiting.c */

bool waiting_open(struct partition *);
void waiting_close(struct partition *);
void waiting_pass(struct partition *, struct sink *);
/* Bytes for each state of the window. */
size_t waiting_bytes(const struct team *);
/* A state was fired into the rows from this one on. It waits if it has a node, or if it was
 * reduced and a proviso is needed; then its rows get their ticket. Returns the flags for them.
 */
unsigned waiting_add(struct partition *, const struct open *, uint32_t from, uint64_t node,
                     uint64_t spared);
/* Answers those rows of `arrived` that ask. */
void waiting_answer(struct partition *);
/* WIRE_OPEN or WIRE_LEADS has come for a ticket. */
void waiting_hear(struct partition *, enum wire_note, uint64_t ticket);
/* Settles the states for which all answers are there, up to the first whose reduced set was
 * refused, which it fires again. False: there is none. Else *open is that state, and *flags are
 * for its rows; at.rest_nth counts those before. */
bool waiting_fire(struct partition *, struct open *, uint64_t *node, unsigned *flags);
void waiting_end_round(struct partition *);

/* caching.c */

void caching_open(struct partition *);
/* Before storing: takes the partition's share of the cache. */
void caching_make_room(struct partition *);
/* Rows [0, n) of `arrived` were put: links the new nodes to their predecessors. */
void caching_link(struct partition *, uint32_t n, uint64_t depth);
/* WIRE_KEEPS or WIRE_UNREF has come for a node. */
void caching_hear(struct partition *, enum wire_note, uint64_t node);
void caching_send_unrefs(struct partition *);

/* locality.c */

/* Collective: chooses team.mask. False if memory ran out. */
bool locality_choose(struct team *);

/* owcty.c */

/* Collective, when a level is complete and no row is under way: looks for an accepting cycle
 * among the expanded states, and notes it in the whole. False if memory ran out. */
bool owcty_look(struct team *);

/* trace.c */

/* Room for events: the first names the initial state, the others have nth as their choice. */
struct route {
  struct ts_event *event;
  uint64_t n, room;
};

/* Collective: opens a path with room for `more` events, and writes the way to a state into it.
 * False if memory ran out; it has to be closed in any case. */
bool trace_stem(struct team *, uint32_t partition, uint64_t number, uint64_t more,
                struct route *);
/* In rank 0: makes real events of them. False: they do not lead anywhere, which is our fault.
 */
bool trace_follow(struct team *, struct route *);
void trace_close(struct team *, struct route *);
/* Collective: makes the nearest error of any partition that of the whole, with its trail. */
void trace_error(struct team *);

/* figures.c */

size_t figures_report_bytes(void);
/* Collective: brings all figures of the whole up to date. */
void figures_gather(struct team *);
/* Collective, at the end: the same, with levels, statements reached and truncations. */
void figures_finish(struct team *);
/* Collective: hands all summaries to the visitor. */
void figures_merge_summaries(struct team *);

#endif
