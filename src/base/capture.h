/* capture.h - collects in memory what is written to a stream.
 *
 * The memory comes from malloc(), outside the budget. The struct must not move while its stream
 * is open. Closing or freeing a zeroed struct, or one that failed to open, is allowed.
 */
#ifndef CAIRN_BASE_CAPTURE_H
#define CAIRN_BASE_CAPTURE_H

#include <stdio.h>

struct capture {
  FILE *out;
  char *text; /* ends in NUL. It and `size` are valid after fflush() or capture_close(). */
  size_t size;
};

/* False if memory has run out. */
[[nodiscard]] bool capture_open(struct capture *);
/* Closes the stream. Returns the text, which the caller frees, or NULL if any of it was lost.
 */
char *capture_close(struct capture *);
/* Closes the stream if it is open, and frees the text. */
void capture_free(struct capture *);

#endif
