/* patterns.h - the regular expressions of an option, in Perl's syntax.
 *
 * A match that cannot be decided is never taken for a failed one: the functions report it, and
 * jump to the guard of the model's arena.
 */
#ifndef CAIRN_DRIVER_LINES_PATTERNS_H
#define CAIRN_DRIVER_LINES_PATTERNS_H

#include "driver/load/loader.h"

#include "base/regex.h"
#include "base/text.h"

enum { PATTERN_WORD_BYTES = 32 }; /* pattern_may_match() divides a longer word */

struct patterns {
  struct pattern **at;
  uint32_t n, capacity;
};

/* NULL after a message. It is closed with the model's arena. */
struct pattern *pattern_compile(struct loaded *, enum option, const char *source);
/* Likewise for all values of a repeatable option. False after a message. */
bool patterns_compile(struct loaded *, enum option, struct patterns *);

bool pattern_matches(struct pattern *, const char *line);
/* True if it only says which lines do not match, as ^(?!DEBUG) does. */
bool pattern_is_exclusion(const struct pattern *);
/* False only if it matches no line of some set, because every match needs a word that
 * `may_occur` rules out for those lines. A word has no blank or control character, except
 * for a newline in front if it must begin the line. */
bool pattern_may_match(const struct pattern *,
                       bool (*may_occur)(void *context, const char *word), void *context);
/* The first match that is not empty, from an offset on; anchors see the text before that too.
 * The calls for a line begin with the offset 0, which then grows. The pattern remembers its
 * next match, and must not be used otherwise between them. */
bool pattern_find(struct pattern *, const char *line, size_t from, struct regex_span *);
/* Removes all matches from the line. */
void pattern_remove(struct pattern *, char *line);
/* Prepares for pattern_extract(). False, after a message, if that could not tell keys apart. */
bool pattern_use_for_keys(struct pattern *);
/* Appends a part of a key, in quotes unless the separator that follows shows where it ends. */
void pattern_add_part(struct text *to, const char *part, size_t length, char separator);
/* Appends the groups of the first match that is not empty, separated by blanks; if the pattern
 * has none, the whole match. Nothing is appended if all groups are empty. */
void pattern_extract(struct pattern *, const char *line, struct text *to);

#endif
