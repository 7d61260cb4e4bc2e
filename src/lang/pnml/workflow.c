/* workflow.c - where a net starts and ends if its file does not say. See workflow.h. */
#include "lang/pnml/workflow.h"

static bool has_tokens(const struct symmetric_net *net) {
  for (uint32_t i = 0; i < net->n_places; i++)
    if (net->place[i].initial.n > 0)
      return true;
  return false;
}

/* The only place that no transition fills (the source), or else empties; TS_NONE after an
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
    return sink->place != TS_NONE;
  }
  return true;
}
