/* aut.c - state spaces in the Aldebaran format (CADP, mCRL2): one line per edge.
 *
 * The format has a single initial state, so an extra root state leads to the model's initial
 * states if it has several. Failed events all lead to one extra state. The extra states are
 * numbered after the real ones.
 */
#include "report/graph/graph.h"
#include "report/trail/steps.h"

#include <string.h>

static uint64_t failed_state(const struct state_graph *g) {
  return g->n_states;
}

static uint64_t root_state(const struct state_graph *g) {
  return g->n_states + (g->n_failed > 0 ? 1 : 0);
}

/* Writes the header: the initial state, and the numbers of edges and states. */
static void aut_begin(const struct state_graph *g) {
  bool root = g->ts->shape->n_initial != 1;
  uint64_t states = root_state(g) + (root ? 1 : 0);
  fprintf(g->out, "des (%llu, %llu, %llu)\n", root ? (unsigned long long)root_state(g) : 0,
          (unsigned long long)g->n_edges, (unsigned long long)states);
}

static void aut_initial(const struct state_graph *g, uint64_t state) {
  if (g->ts->shape->n_initial != 1)
    fprintf(g->out, "(%llu, \"initial\", %llu)\n", (unsigned long long)root_state(g),
            (unsigned long long)state);
}

/* AUT has only edges. */
static void aut_state(const struct state_graph *, uint64_t, const uint8_t *, uint32_t,
                      enum graph_state) {
}

/* Returns the end of the digits. fprintf() would take a third of the time for a graph. */
static char *put_number(char *at, uint64_t number) {
  if (number >= 10)
    at = put_number(at, number / 10);
  *at = (char)('0' + number % 10);
  return at + 1;
}

/* Labels are quoted, have no escapes and must be ASCII. Other bytes are written as in a URL, so
 * that different names stay different. */
static char *put_label(char *at, const char *label) {
  for (const char *c = label; *c != '\0'; c++)
    if ((unsigned char)*c > 127)
      at += snprintf(at, sizeof "%FF", "%%%02X", (unsigned char)*c);
    else
      *at++ = *c == '"' ? '\'' : *c < 32 || *c == 127 ? '?' : *c;
  return at;
}

/* Writes an edge, labelled with the processes and statements of its event. */
static void aut_edge(const struct state_graph *g, uint64_t from, const uint8_t *before,
                     uint32_t length, const struct ts_edge *edge, uint64_t to) {
  char label[1200], line[3 * sizeof label + 64], *end = line;
  const struct steps_label_options how = {
      .inside = g->inside, .length = length, .statements = false};
  const struct ts_shape *shape = g->ts->shape;
  if (ts_notes(shape)->label != NULL && shape->product_of == NULL)
    snprintf(label, sizeof label, "%s", ts_notes(shape)->label[edge->event.action]);
  else
    steps_label(g->ts, &how, before, edge->event, label, sizeof label);
  const bool failed = edge->kind == TS_MODEL_ERROR;
  end = put_number(stpcpy(end, "("), from);
  end = stpcpy(end, failed ? ", \"model error: " : ", \"");
  end = put_label(end, label);
  end = put_number(stpcpy(end, "\", "), failed ? failed_state(g) : to);
  end = stpcpy(end, ")\n");
  fwrite(line, 1, (size_t)(end - line), g->out);
}

static void aut_end(const struct state_graph *) {
}

const struct graph_format graph_aut = {
    .name = "aut",
    .summary = "Aldebaran",
    .begin = aut_begin,
    .initial = aut_initial,
    .state = aut_state,
    .edge = aut_edge,
    .end = aut_end,
};
