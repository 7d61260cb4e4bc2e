/* cause.h - identifies an error by its text, so that a trail can recognise it after an edit. */
#ifndef CAIRN_REPORT_TRAIL_CAUSE_H
#define CAIRN_REPORT_TRAIL_CAUSE_H

#include "search/search.h"

#define CAUSE_TEXT 600u

/* Writes the message of a fault, the text of a state assertion, or a claim of the model with
 * its propositions. False for an error that its kind and the trail's options identify already,
 * such as a deadlock or an --invariant. */
bool cause_text(const struct ts_shape *, const struct search_error *, char text[CAUSE_TEXT]);

/* True if two such texts differ only in layout. */
bool cause_is_same(const char *a, const char *b);

#endif
