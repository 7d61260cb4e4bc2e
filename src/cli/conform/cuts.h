/* cuts.h - follows a model's output through the files of a log.
 *
 * A *cut* is a number of lines from each file, with a binding under which some interleaving of
 * these lines is the output so far. A line of the model may fit several files, but a monitor
 * must be deterministic. So the memory of its cursor (lines.h) is the set of all cuts.
 *
 * If memory runs out, the functions jump to the arena's guard.
 */
#ifndef CAIRN_CLI_CONFORM_CUTS_H
#define CAIRN_CLI_CONFORM_CUTS_H

#include "cli/conform/bindings.h"
#include "cli/conform/spool.h"

struct log_file {
  const char *name;
  struct spool *spool; /* its texts are patterns (bindings.h); may be NULL if n is 0 */
  int32_t n;           /* lines that count */
  bool lacks_newline;  /* the last line that counts has no newline */
};

struct log_cut {
  uint32_t binding;
  int32_t *next; /* by file: the index of its next line */
};

/* The files must have been read. It is closed with the arena. */
struct cuts *cuts_open(struct arena *, struct bindings *, const struct log_file *, uint32_t n);

/* True if the text is, or begins, the next line of some file in some cut. A whole line moves
 * the cursor. */
bool cuts_read(struct cuts *, struct line_cursor *, const char *text, bool is_whole);
/* True if it is the last line of a file that ends without a newline, and that line is next. */
bool cuts_ends_with(struct cuts *, struct line_cursor, const char *text);

/* Makes one cut of the cursor the *chosen* one, which a report describes. */
void cuts_choose(struct cuts *, struct line_cursor);
/* For a cursor with as many lines as the chosen cut: true if it has that cut. */
bool cuts_has_chosen(const struct cuts *, struct line_cursor);
struct log_cut cuts_chosen(struct cuts *);

/* Call it with true before one run is read from its start, and with false before a search. */
void cuts_record(struct cuts *, bool records);
/* For the last cursor of a recorded run: the file of each line, on a path to the chosen cut if
 * the cursor has it, and else to another. Sets the binding of that cut. */
const uint32_t *cuts_trace(struct cuts *, struct line_cursor, uint32_t *binding);

#endif
