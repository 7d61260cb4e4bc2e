/* page.h - a counterexample as an HTML page.
 *
 * The template, page.html, is compiled into the program. The page is self-contained: it holds
 * the run and the model's source as JSON, and the user steps through it with keys or the mouse.
 */
#ifndef CAIRN_REPORT_PAGE_H
#define CAIRN_REPORT_PAGE_H

#include "report/outcome.h"

#include "base/source.h"

/* A model's source is left out if it has more bytes than this. */
#define PAGE_MAX_SOURCE (UINT32_C(200) << 10)

extern const char page_text[]; /* page.html */

/* The outcome must have a counterexample. The source may be NULL. */
void page_write(const struct outcome *, const struct source *, FILE *);

#endif
