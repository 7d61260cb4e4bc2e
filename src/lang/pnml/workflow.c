/* workflow.c - default markings for workflow nets. See workflow.h.
 *
 * A workflow net has one source and one sink place, and every node on a path between them.
 */
#include "lang/pnml/workflow.h"

struct edge {
  uint32_t to, next; /* next: index plus 1 of the node's next edge, or 0 */
};

static bool has_tokens(const struct symmetric_net *net) {
  for (uint32_t i = 0; i < net->n_places; i++)
    if (net->place[i].initial.n > 0)
      return true;
  return false;
}

/* The only place without incoming arcs (if `source`) or without outgoing arcs. TS_NONE after an
 * error. */
static uint32_t find_end(const struct symmetric_net *net, bool source, struct diag *diag) {
  const char *side = source ? "incoming" : "outgoing",
             *marking = source ? "an initial" : "a final";
  bool *is_inner = ARENA_ARRAY(net->arena, net->n_places, bool);
  uint32_t end[2] = {TS_NONE, TS_NONE}, n = 0;
  for (uint32_t t = 0; t < net->n_transitions; t++) {
    const struct symmetric_arcs *arcs =
        source ? &net->transition[t].out : &net->transition[t].in;
    for (uint32_t k = 0; k < arcs->n; k++)
      is_inner[arcs->at[k].place] = true;
  }
  for (uint32_t i = 0; i < net->n_places && n < 2; i++)
    if (!is_inner[i])
      end[n++] = i;
  if (n == 0)
    diag_error(diag, (struct span){net->source, 0, 0},
               "this is not a workflow net: every place has an %s arc", side);
  else if (n > 1)
    diag_error(diag, net->place[end[1]].span,
               "this is not a workflow net: neither '%s' nor '%s' has an %s arc",
               net->place[end[0]].name, net->place[end[1]].name, side);
  else if (source && net->place[end[0]].sort->n_cells > 0)
    diag_error(diag, net->place[end[0]].span, "the source place has colours, but no token");
  else
    return end[0];
  diag_hint(diag, "--property sound needs one %s place, or %s marking in the file",
            source ? "source" : "sink", marking);
  return TS_NONE;
}

/* Extends `seen` to all nodes reachable from it, along the arcs or against them. Places are
 * numbered before transitions. */
static void mark_reachable(const struct symmetric_net *net, bool forward, bool *seen) {
  struct {
    struct edge *at;
    uint32_t n, capacity;
  } edges = {0};
  const size_t nodes = (size_t)net->n_places + net->n_transitions;
  uint32_t *first = ARENA_ARRAY(net->arena, nodes, uint32_t), n = 0;
  uint32_t *queue = ARENA_ARRAY(net->arena, nodes, uint32_t);
  for (uint32_t t = 0; t < net->n_transitions; t++) {
    const struct symmetric_transition *at = &net->transition[t];
    for (uint32_t k = 0; k < at->in.n + at->out.n; k++) {
      const bool is_input = k < at->in.n;
      const uint32_t place = is_input ? at->in.at[k].place : at->out.at[k - at->in.n].place;
      const uint32_t transition = net->n_places + t;
      const bool leaves_place = is_input == forward;
      const uint32_t from = leaves_place ? place : transition;
      const uint32_t to = leaves_place ? transition : place;
      *ARENA_PUSH(net->arena, &edges) = (struct edge){to, first[from]};
      first[from] = edges.n;
    }
  }
  for (uint32_t i = 0; i < nodes; i++)
    if (seen[i])
      queue[n++] = i;
  for (uint32_t i = 0; i < n && edges.at != NULL; i++)
    for (uint32_t k = first[queue[i]]; k != 0; k = edges.at[k - 1].next)
      if (!seen[edges.at[k - 1].to]) {
        queue[n++] = edges.at[k - 1].to;
        seen[edges.at[k - 1].to] = true;
      }
}

/* Warns of a node on no path from the initial to a final marking. This is no error, because
 * soundness is defined for every net with a final marking. */
static void check_paths(const struct symmetric_net *net, struct diag *diag) {
  const size_t nodes = (size_t)net->n_places + net->n_transitions;
  bool *after = ARENA_ARRAY(net->arena, nodes, bool);
  bool *before = ARENA_ARRAY(net->arena, nodes, bool);
  for (uint32_t i = 0; i < net->n_places; i++)
    after[i] = net->place[i].initial.n > 0;
  for (uint32_t i = 0; i < net->final.n; i++)
    for (uint32_t k = 0; k < net->final.at[i].n; k++)
      before[net->final.at[i].at[k].place] = true;
  mark_reachable(net, true, after);
  mark_reachable(net, false, before);
  uint32_t i = 0;
  while (i < nodes && after[i] && before[i])
    i++;
  if (i == nodes)
    return;
  const bool is_place = i < net->n_places;
  diag_warning(diag, is_place ? net->place[i].span : net->transition[i - net->n_places].span,
               "this is not a workflow net: no path of normal arcs leads %s '%s'%s",
               after[i] ? "from" : "from the initial marking to",
               is_place ? net->place[i].name : net->transition[i - net->n_places].name,
               after[i] ? " to a final marking" : "");
}

bool workflow_complete(struct symmetric_net *net, bool is_workflow, struct diag *diag) {
  if (!is_workflow && net->n_places > 0 && !has_tokens(net)) {
    diag_warning(diag, net->place[0].span, "no place has a token in the initial marking");
    diag_hint(diag, "mark a place; --property sound puts a token into the source place of a "
                    "workflow net");
  }
  if (is_workflow && !has_tokens(net)) {
    const uint32_t source = find_end(net, true, diag);
    if (source == TS_NONE)
      return false;
    *ARENA_PUSH(net->arena, &net->place[source].initial) = (struct symmetric_row){.count = 1};
  }
  if (is_workflow && net->final.n == 0) {
    struct net_arc *sink = ARENA_NEW(net->arena, struct net_arc);
    *sink = (struct net_arc){find_end(net, false, diag), 1};
    *ARENA_PUSH(net->arena, &net->final) = (struct net_final){1, sink};
    if (sink->place == TS_NONE)
      return false;
  }
  if (is_workflow)
    check_paths(net, diag);
  return true;
}
