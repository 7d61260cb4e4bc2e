/* sequence.h - a run as a message sequence chart: a column per process, an arrow per
 * message. */
#ifndef CAIRN_REPORT_SEQUENCE_H
#define CAIRN_REPORT_SEQUENCE_H

#include "base/arena.h"
#include "search/search.h"
#include "ts/ts.h"

#include <stdio.h>

struct json;
struct sequence_pen;

/* Replays the trail and draws it. The arena jumps to its guard if memory runs out. */
void sequence_draw(const struct ts *, const struct search_trail *, struct budget *,
                   struct arena *, const struct sequence_pen *);

/* The output formats: text for a terminal, SVG with a one-line title, and the key "chart" for
 * the HTML page. */
struct sequence_pen sequence_text(FILE *);
struct sequence_pen sequence_svg(FILE *, const char *title);
struct sequence_pen sequence_json(struct json *);

#endif
