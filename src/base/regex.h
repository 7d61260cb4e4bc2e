/* regex.h - regular expressions in Perl's syntax, which PCRE2 matches against single lines.
 *
 * The browser has no PCRE2, and so lacks this module.
 */
#ifndef CAIRN_BASE_REGEX_H
#define CAIRN_BASE_REGEX_H

#include "base/arena.h"

#define REGEX_UNSET SIZE_MAX /* both offsets of a group that has no part in the match */

struct regex_span {
  size_t begin, end;
};

enum regex_result {
  REGEX_NO_MATCH,
  REGEX_MATCH,
  REGEX_UNDECIDED /* as at a limit on work or memory; regex_failure() says why */
};

/* The result is closed with the arena. NULL if the source is refused; *why then completes a
 * sentence that begins "the pattern". */
struct regex *regex_compile(struct arena *, const char *source, const char **why);
uint32_t regex_n_groups(const struct regex *);

/* Finds the first match from an offset on; anchors see the text before that too. The first call
 * for a line must have the offset 0. */
enum regex_result regex_match(struct regex *, const char *line, size_t from, bool may_be_empty);
/* A group of the latest match, counted from 1. Group 0 is the whole match. */
struct regex_span regex_group(const struct regex *, uint32_t);
const char *regex_failure(const struct regex *);

/* For reading a source: the last byte of the escape, the quotation \Q…\E, the list […] or the
 * single byte that begins here. */
const char *regex_end_of_item(const char *);

#endif
