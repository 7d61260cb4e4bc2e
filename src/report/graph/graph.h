/* graph.h - state spaces in the formats of other tools.
 *
 * The caller visits the states and passes them to a format, which is a constant struct
 * graph_format. States are numbered from 0. If the numbering has no gaps, a format may use the
 * numbers from n_states on for extra nodes, such as the target of failed events.
 */
#ifndef CAIRN_REPORT_GRAPH_H
#define CAIRN_REPORT_GRAPH_H

#include "ts/ts.h"

#include <stdio.h>

struct inside;

struct graph_mark { /* an event that is shown in red */
  uint64_t from;
  struct ts_event event;
};

/* GRAPH_DEADLOCK: no events, and not a valid end. GRAPH_TRUNCATED: successors are omitted. */
enum graph_state { GRAPH_PLAIN, GRAPH_DEADLOCK, GRAPH_TRUNCATED };

struct state_graph {
  const struct ts *ts;
  struct inside *inside; /* finds the steps inside an event, or NULL */
  FILE *out;
  uint64_t n_states, n_edges; /* known before the first call; edges include those
                               * from the root, where n_initial is not 1 */
  uint64_t n_failed;          /* events without a successor, among the edges */
  const struct graph_mark *mark;
  uint32_t n_marks;
};

struct graph_format {
  const char *name, *summary;
  void (*begin)(const struct state_graph *);
  void (*initial)(const struct state_graph *, uint64_t state);
  void (*state)(const struct state_graph *, uint64_t number, const uint8_t *state,
                uint32_t length, enum graph_state);
  /* `before` is the source state. `to` is ignored if the event failed. */
  void (*edge)(const struct state_graph *, uint64_t from, const uint8_t *before,
               uint32_t length, const struct ts_edge *edge, uint64_t to);
  void (*end)(const struct state_graph *);
};

extern const struct graph_format graph_dot, graph_aut;

#endif
