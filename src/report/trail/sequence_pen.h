/* sequence_pen.h - a message sequence chart as data, and the interface of those that draw it.
 */
#ifndef CAIRN_REPORT_SEQUENCE_PEN_H
#define CAIRN_REPORT_SEQUENCE_PEN_H

#include "report/trail/filter.h"

#include <string.h>

enum sequence_kind {
  SEQUENCE_LOCAL,      /* a statement without a message */
  SEQUENCE_RENDEZVOUS, /* an arrow from `column` to `to` */
  SEQUENCE_SEND,       /* a buffered message is sent */
  SEQUENCE_RECEIVE,
  SEQUENCE_WRAP,  /* a value wrapped around in the step above */
  SEQUENCE_CYCLE, /* the beginning or end of a lasso's cycle */
  SEQUENCE_ERROR, /* an error in the step above, or in the state after it */
  SEQUENCE_GOAL   /* the end of a witness */
};

/* Why a buffered message has no receipt further down. */
enum sequence_fate {
  SEQUENCE_PAIRED, /* the message is received, or the row is not a send */
  SEQUENCE_LOST,
  SEQUENCE_UNRECEIVED,
  SEQUENCE_LATER /* the message is received when the cycle repeats */
};

struct sequence_row {
  enum sequence_kind kind;
  enum sequence_fate fate;
  uint32_t step;
  uint32_t column;  /* the process's column, from 0; TS_NONE for a row across the chart */
  uint32_t to;      /* the column at the other end of the message, or TS_NONE */
  uint32_t partner; /* the row at the other end of a buffered message, or TS_NONE */
  const char *text;
  const char *tail; /* the end of `text` that survives a cut: a sent message's number, or "" */
  const char *channel; /* the name of the one that the statement uses, or NULL */
  const char *remark;  /* the fate in words, or the other end if that is not shown; or NULL */
};

struct sequence_chart {
  struct arena *arena; /* for the use of pens */
  uint32_t n_columns, n_rows;
  const char *const *name; /* by column: the process's name */
  const struct sequence_row *row;
};

struct sequence_pen {
  FILE *out;
  const char *title;           /* may be NULL */
  const struct filter *filter; /* may be NULL */
  const char *ending;          /* the error or goal that the last state shows, or NULL */
  bool is_witness;             /* `ending` is a goal */
  struct json *json;           /* may be NULL */
  void (*draw)(const struct sequence_pen *, const struct sequence_chart *);
};

/* True for the rows that belong to a step, and show its number. */
static inline bool sequence_is_numbered(const struct sequence_row *row) {
  return row->kind < SEQUENCE_CYCLE;
}

/* True for the rows of messages, whose labels are shown whole. */
static inline bool sequence_is_message(const struct sequence_row *row) {
  return row->kind >= SEQUENCE_RENDEZVOUS && row->kind <= SEQUENCE_RECEIVE;
}

/* The bytes of the longest such label. */
static inline uint32_t sequence_longest_message(const struct sequence_chart *chart) {
  size_t longest = 0;
  for (uint32_t i = 0; i < chart->n_rows; i++)
    if (sequence_is_message(&chart->row[i]) && strlen(chart->row[i].text) > longest)
      longest = strlen(chart->row[i].text);
  return (uint32_t)longest;
}

#endif
