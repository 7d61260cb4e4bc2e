/* source.h - a model's text, and positions in it.
 *
 * A span is a half-open byte range of one source; lines and columns are computed only for
 * printing. Columns count bytes from 1, tabs as one.
 */
#ifndef CAIRN_BASE_SOURCE_H
#define CAIRN_BASE_SOURCE_H

#include "base/arena.h"

struct source {
  const char *name;  /* as the user gave it; "<stdin>" for standard input */
  const char *shown; /* the name for reports, with its control characters masked */
  const char *text;  /* NUL-terminated after `length`; may hold NULs */
  uint32_t length;
  const uint32_t *line; /* start of each line; line[0] is that of line 1 */
  uint32_t n_lines;
  uint32_t n_omitted;           /* lines of the file before an excerpt, which diagnostics add */
  const struct source *earlier; /* the previous source read into the same arena */
  /* original bytes of a pipe or standard input, which cannot be reread */
  const struct source *uncleaned;
  uint64_t device, inode; /* identify the file it was read from */
  bool was_cleaned;       /* cleaning changed its bytes */
  bool is_exact; /* it is read without cleaning, and so are the files that it includes */
};

struct span {
  const struct source *source; /* NULL if there is no position */
  uint32_t begin, end;
};

/* True if both have a position in sources of the same name. */
bool span_same_file(struct span, struct span);
/* The same, and `inner` lies within `outer`. */
bool span_contains(struct span outer, struct span inner);

/* The largest text accepted, in bytes. */
#define SOURCE_MAX (256u << 20)

/* Makes a source of bytes that outlive the arena (they are not copied). */
struct source *source_make(struct arena *, const char *name, const char *text, uint32_t length);

/* Reads a file ("-" for standard input) into the arena. Returns NULL, with an arena-owned
 * message in *why, if it is unreadable, not a text file or too long. A source that the outer
 * arena has already read is reused, since the file may have changed or been a pipe. A request
 * to stop does not end the reading of a regular file. */
struct source *source_read(struct arena *, const char *path, const char **why);
/* source_read() cleans the text (clean.h). With `exact` the bytes are kept, for trails and
 * checkpoints that hold a hash of them. */
struct source *source_read_as(struct arena *, const char *path, bool exact, const char **why);
/* Like source_make(), but makes a cleaned copy. On failure NULL, with a message in *why. */
struct source *source_make_clean(struct arena *, const char *name, const char *text,
                                 uint32_t length, const char **why);

/* The text that was read into this arena from a file of this name or shown name, or NULL. */
const struct source *source_of_name(struct arena *, const char *name);

/* The part of a path after its last slash. */
const char *source_base_name(const char *path);

/* True if two paths name the same regular file, or would once it is created, or are equal. */
bool source_same_file(const char *a, const char *b);

/* True if the file exists and was read into this arena under any name, or a text there stands
 * in for it. */
bool source_was_read(struct arena *, const char *path);

uint32_t source_line(const struct source *, uint32_t offset);   /* from 1 */
uint32_t source_column(const struct source *, uint32_t offset); /* from 1 */

/* The text of a span on one line: white space and comments (// and slash-star)
 * squeezed to one space, cut with "…" beyond `width` bytes. Arena-owned. */
const char *source_squeeze(struct arena *, struct span, uint32_t width);
/* The same for a span that has a source, into `out`, which has width + sizeof "…" + 1 bytes. */
const char *source_squeeze_into(char *out, struct span, uint32_t width);
/* The text without parentheses around the whole. */
const char *source_bare(struct arena *, const char *text);

#endif
