/* page.h - a counterexample or a simulation as an HTML page.
 *
 * The template and its style are compiled into the program. The page is self-contained: it
 * holds the run and the model's source as JSON, and the user steps through it with keys or the
 * mouse.
 */
#ifndef CAIRN_REPORT_PAGE_H
#define CAIRN_REPORT_PAGE_H

#include "report/outcome.h"
#include "report/trail/filter.h"
#include "report/trail/remarks.h"

#include "base/source.h"

/* A model's source is left out if it has more bytes than this. */
#define PAGE_MAX_SOURCE (UINT32_C(200) << 10)

struct page {
  const struct outcome *outcome; /* must have a run */
  const struct source *source;   /* may be NULL */
  const struct filter *filter;   /* the one with which the page opens, or NULL */
  const char *ending;            /* how a simulation has ended, in words; else NULL */
  bool has_error;                /* the simulation has met one */
  bool has_locations;            /* the model can explain any state, not only a deadlock */
  const char *purpose;           /* what the trail is for, or NULL */
  struct remarks remarks;
};

/* The arena jumps to its guard if memory runs out. */
void page_write(const struct page *, struct arena *, FILE *);

/* Makes a chart end with the error or goal, unless the last step shows it as its fault. */
struct sequence_pen;
void page_mark_ending(const struct outcome *, struct arena *, struct sequence_pen *);

#endif
