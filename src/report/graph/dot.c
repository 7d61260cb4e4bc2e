/* dot.c - state spaces for Graphviz.
 *
 * A node shows the control locations and the nonzero variables. A deadlock has a red frame, a
 * state that violates a property is filled, and a state with omitted successors has a dashed
 * frame. Failed events are red, and so are the edges of a run that a claim accepts.
 */
#include "report/graph/graph.h"

#include "base/graphviz.h"
#include "base/utf8.h"
#include "report/format/outfile.h"
#include "report/trail/steps.h"
#include "ts/describe/value.h"
#include "ts/describe/wording.h"

#include <string.h>

static void dot_begin(const struct state_graph *g) {
  fprintf(g->out, "%s\"", outfile_graph.prefix[0]);
  graphviz_print(g->out, g->ts->shape->name);
  fputs("\" {\n  graph [nodesep=0.15, ranksep=0.35];\n  node [shape=box, style=rounded, "
        "fontname=\"sans-serif\", fontsize=10];\n"
        "  edge [fontname=\"sans-serif\", fontsize=9];\n",
        g->out);
}

static void dot_initial(const struct state_graph *g, uint64_t state) {
  unsigned long long n = state;
  fprintf(g->out, "  i%llu [shape=point];\n  i%llu -> s%llu;\n", n, n, n);
}

/* True if a state property, such as an invariant, is false in the state or cannot be
 * evaluated. */
static bool violates_property(const struct ts *ts, const uint8_t *state, uint32_t length) {
  uint32_t fault = TS_NONE;
  uint32_t first = ts_code(ts)->violated(ts, state, length, 0, &fault);
  return first < ts->shape->n_properties || fault != TS_NONE;
}

/* Writes a node: its number, the model's own text for the state if it has one, and the
 * values. */
static void dot_state(const struct state_graph *g, uint64_t number, const uint8_t *state,
                      uint32_t length, enum graph_state kind) {
  const struct ts_shape *shape = g->ts->shape;
  fprintf(g->out, "  s%llu [label=\"%llu", (unsigned long long)number,
          (unsigned long long)number);
  char text[WORDING_STATE];
  char *next = text;
  if (wording_state(shape, state, text, sizeof text))
    for (char *line; (line = strsep(&next, "\n")) != NULL && next != NULL;) {
      fputs("\\n", g->out);
      graphviz_print(g->out, line);
    }
  for (struct value_cursor at = {0, 0}; at.slot < shape->n_slots; value_advance(shape, &at)) {
    struct value value;
    if (!value_read_at(shape, at, state, &value) || value.is_own_channel ||
        value.variable->is_internal ||
        ((!value.variable->is_location || value.place > 0) && value.number == 0))
      continue;
    fputs("\\n", g->out);
    graphviz_print(g->out, value_name(&value).at);
    fputs(value.has_ended ? " " : " = ", g->out);
    graphviz_print(g->out, value.has_ended ? VALUE_ENDED : value_text(&value).at);
  }
  const bool violates = violates_property(g->ts, state, length),
             is_truncated = kind == GRAPH_TRUNCATED;
  fprintf(g->out, "\"%s%s];\n", kind == GRAPH_DEADLOCK ? ", color=red, penwidth=2" : "",
          violates && is_truncated ? ", style=\"rounded,filled,dashed\", fillcolor=\"#f4b8b0\""
          : violates               ? ", style=\"rounded,filled\", fillcolor=\"#f4b8b0\""
          : is_truncated           ? ", style=\"rounded,dashed\""
                                   : "");
}

/* Long statements would make the picture unreadable. A label is cut to DOT_LABEL bytes, of
 * which DOT_TAIL come from its end. It is broken into short lines, because graphs tend to be
 * wide rather than tall. */
#define DOT_LABEL 90u
#define DOT_TAIL  30u
#define DOT_LINE  8u

/* Copies the label, without its middle if it is too long. */
static void shorten(const char *label, char *text, size_t size) {
  const size_t n = strlen(label);
  if (n <= DOT_LABEL) {
    snprintf(text, size, "%.*s", (int)size - 1, label);
    return;
  }
  size_t head = DOT_LABEL - DOT_TAIL, tail = n - DOT_TAIL;
  while (head > 0 && !utf8_begins(label[head]))
    head--;
  while (!utf8_begins(label[tail]))
    tail++;
  snprintf(text, size, "%.*s…%s", (int)head, label, label + tail);
}

/* Prints a label, breaking each line at the first space after DOT_LINE bytes. */
static void print_label(FILE *out, const char *label) {
  while (*label != '\0') {
    size_t n = strnlen(label, DOT_LINE);
    n += strcspn(label + n, " ");
    char line[DOT_LABEL + 8];
    snprintf(line, sizeof line, "%.*s", (int)n, label);
    graphviz_print(out, line);
    label += n;
    label += strspn(label, " ");
    if (*label != '\0')
      fputs("\\n", out);
  }
}

/* True if the caller asked for this edge to be highlighted. */
static bool is_marked(const struct state_graph *g, uint64_t from, struct ts_event event) {
  for (uint32_t i = 0; i < g->n_marks; i++)
    if (g->mark[i].from == from && g->mark[i].event.action == event.action &&
        g->mark[i].event.choice == event.choice)
      return true;
  return false;
}

/* Writes an edge. A model error has no successor, so its edge goes to the node "failed". */
static void dot_edge(const struct state_graph *g, uint64_t from, const uint8_t *before,
                     uint32_t length, const struct ts_edge *edge, uint64_t to) {
  char label[1200], text[DOT_LABEL + 8];
  const struct steps_label_options how = {
      .inside = g->inside, .length = length, .statements = true, .edge = edge};
  steps_label(g->ts, &how, before, edge->event, label, sizeof label);
  shorten(label, text, sizeof text);
  unsigned long long a = from;
  if (edge->kind == TS_MODEL_ERROR)
    fprintf(g->out, "  failed [label=\"model error\", color=red];\n  s%llu -> failed", a);
  else
    fprintf(g->out, "  s%llu -> s%llu", a, (unsigned long long)to);
  fputs(" [label=\"", g->out);
  print_label(g->out, text);
  fprintf(g->out, "\"%s];\n",
          is_marked(g, from, edge->event) ? ", color=red, penwidth=2"
          : edge->kind == TS_FINE         ? ""
                                          : ", color=red");
}

static void dot_end(const struct state_graph *g) {
  fputs("}\n", g->out);
}

const struct graph_format graph_dot = {
    .name = "dot",
    .summary = "Graphviz",
    .begin = dot_begin,
    .initial = dot_initial,
    .state = dot_state,
    .edge = dot_edge,
    .end = dot_end,
};
