/* lines.h - splits a model's output into lines, and selects those that count. */
#ifndef CAIRN_DRIVER_LINES_LINES_H
#define CAIRN_DRIVER_LINES_LINES_H

#include "driver/lines/patterns.h"

#include "base/hash_table.h"
#include "base/text.h"
#include "ts/describe/inside.h"

struct line_set { /* distinct texts, numbered from 0 */
  const char **at;
  uint32_t n, capacity;
  struct hash_table table;
  uint64_t bytes; /* its memory, roughly */
};

/* The number of a text. If it is new, the first returns TS_NONE, and the second copies it. */
uint32_t line_set_find(const struct line_set *, const char *);
uint32_t line_set_add(struct line_set *, struct arena *, const char *);

/* The state of the monitor. */
struct line_position {
  int32_t count;   /* accepted lines; only the reader changes it */
  int32_t partial; /* the unfinished line and the reader's memory, as an index into
                      lines.partial; 0 if both are empty */
};

/* The reader's part of that state. */
struct line_cursor {
  int32_t count;
  const char *memory; /* any text; a new one must last until the reader's next call */
};

struct line_reader {
  /* Gets each line that counts, and the statement that ended it. If no option selects lines, it
   * also gets their beginnings, for which `is_whole` is false. False rejects the run. */
  bool (*read)(void *context, struct line_cursor *, const char *text, bool is_whole,
               uint32_t statement);
  void *context;
  int32_t last;       /* nothing is read once the count is this */
  size_t longest;     /* bytes of the longest line that it expects */
  bool reads_emptied; /* it also gets the selected lines of which --ignore leaves nothing */
};

struct lines {
  struct ts_monitor monitor;
  struct line_set partial; /* a newline separates a memory from the unfinished line */
  /* The monitor caches the reader's answers, unless the reader sets this during the call. */
  bool is_uncached;
  const char *limit;      /* why a run was rejected without the reader, or NULL */
  struct text shortened;  /* the first line since lines_begin() that --ignore has changed */
  bool takes_all;         /* the caller may set it: lines count whatever --only says */
  bool has_wanted;        /* --only has matched a printed line since the caller cleared this */
  struct line_selection { /* by the latest lines_select() */
    char *rest;           /* what --ignore has left, even if it does not count */
    bool is_wanted;       /* by --only */
    bool has_ignored;     /* it counts, and --ignore has removed something */
    bool needs_ignored;   /* --only matches the line, but not the rest */
    bool is_named;        /* an expression that is no exclusion matches */
  } latest;
  struct patterns only, ignore;
  /* Private: */
  struct line_reader reader;
  struct arena *arena;
  struct arena *partial_arena, *spare_arena; /* `partial` is rebuilt in the second */
  struct text line, plain, selected, entry;
  struct inside inside;
  struct line_answer *cache;
};

/* Compiles --only and --ignore. False after a message. It is closed with the model's arena. */
bool lines_open(struct lines *, struct loaded *);
/* Sets the reader. All positions become invalid. */
void lines_begin(struct lines *, struct line_reader);
/* Replaces `partial` by a copy of this set, whose first text, if any, is empty. */
void lines_restore(struct lines *, const struct line_set *);
/* While one run is followed: forgets all other positions, if they take much memory. It never
 * jumps to the guard. */
void lines_keep_only(struct lines *, struct line_position *);

/* Copies a line without a terminal's codes, invisible characters and the blanks around it. */
char *lines_plain(struct lines *, struct text *to, const char *text, size_t length);
/* True if a code or character that it removes or replaces can begin with this byte. */
bool lines_may_begin_code(char);
/* True if --only matches this very text, or is not given. */
bool lines_is_wanted(const struct lines *, const char *text);
/* What counts of a line, valid until the next call; NULL if nothing does. */
const char *lines_select(struct lines *, const char *text, size_t length);
/* Likewise for the unfinished line. */
const char *lines_unfinished(struct lines *, struct line_position);
/* True if the unfinished line is not empty. */
bool lines_has_begun(const struct lines *, struct line_position);
/* Its memory is valid as long as the position. */
struct line_cursor lines_cursor(const struct lines *, struct line_position);

/* What a print makes of its arguments, valid until the next print. */
const char *lines_format(struct lines *, const char *format, const struct inside_note *);
/* Passes printed text to the reader. False if the run is rejected. */
bool lines_feed(struct lines *, struct line_position *, const char *text, uint32_t statement);

/* Replaces control characters by blanks or question marks: in the text, or in a copy. */
char *lines_make_printable(char *text);
const char *lines_printable(struct arena *, const char *text);

#endif
