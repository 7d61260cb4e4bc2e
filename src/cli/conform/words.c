/* words.c - rules out that a word occurs in the lines that some formats print. See conform.h.
 *
 * It follows the formats with the set of the word's prefixes in which the line may end (the
 * Shift-And algorithm). That set is never too small: the formats may be printed in any order
 * and with any arguments, and whatever lines_plain() could remove may be missing.
 */
#include "cli/conform/conform.h"

#include <assert.h>
#include <ctype.h>

enum { NUMBER_BYTES = 11 }; /* of the longest, -2147483648 or 37777777777 */

/* Two sets of prefixes. Bit n stands for the prefix of length n. */
struct prefixes {
  uint64_t at_end;      /* prefixes that end the line so far; always has the empty one */
  uint64_t before_code; /* in this line; the code may reach to any later byte */
};

struct word_scan {
  struct runs *runs;
  const char *word;
  uint64_t seen;         /* all prefixes that were ever at the end */
  struct prefixes entry; /* prefixes that may end the line when a print begins */
};

static struct prefixes unite(struct prefixes a, struct prefixes b) {
  return (struct prefixes){a.at_end | b.at_end, a.before_code | b.before_code};
}

/* The prefixes that one of these characters extends. */
static uint64_t extended_by(const struct word_scan *s, const char *characters) {
  uint64_t set = 0;
  for (size_t n = 0; s->word[n] != '\0'; n++)
    set |= (uint64_t)(strchr(characters, s->word[n]) != NULL) << n;
  return set;
}

static struct prefixes advance(struct word_scan *s, struct prefixes p, uint64_t extended) {
  p.at_end = (p.at_end & extended) << 1 | 1 | p.before_code;
  s->seen |= p.at_end;
  return p;
}

static struct prefixes add_byte(struct word_scan *s, struct prefixes p, char byte) {
  if (byte == '\n' || byte == '\r')
    return advance(s, (struct prefixes){.at_end = 1}, extended_by(s, "\n"));
  if (isspace((unsigned char)byte)) /* no word has one, and a line may be trimmed of it */
    return p;
  if (lines_may_begin_code(byte))
    p.before_code |= p.at_end;
  return advance(s, p, extended_by(s, (char[]){byte, '\0'}));
}

/* %c may print a newline, begin a code, or end its print with a null character. */
static struct prefixes add_any_byte(struct word_scan *s, struct prefixes p) {
  s->entry = unite(s->entry, p);
  p.before_code |= p.at_end;
  return advance(s, p, extended_by(s, s->word));
}

/* An argument that fails prints a question mark, and one that is missing nothing. */
static struct prefixes add_number(struct word_scan *s, struct prefixes p, bool is_hexadecimal) {
  const uint64_t extended =
      extended_by(s, is_hexadecimal ? "0123456789abcdef?" : "-0123456789?");
  for (int i = 0; i < NUMBER_BYTES; i++)
    p = unite(p, advance(s, p, extended));
  return p;
}

/* %e prints a number for a value that has no name. */
static struct prefixes add_symbol(struct word_scan *s, struct prefixes before) {
  struct prefixes any = add_number(s, before, false);
  for (int32_t value = 0; value < (int32_t)s->runs->notes->n_symbols; value++) {
    const struct inside_note print = {.n_values = 1, .value = &value};
    struct prefixes p = before;
    for (const char *c = lines_format(&s->runs->lines, "%e", &print); *c != '\0'; c++)
      p = add_byte(s, p, *c);
    any = unite(any, p);
  }
  return any;
}

static void scan_format(struct word_scan *s, const char *format) {
  struct prefixes p = s->entry;
  for (const char *c = format; *c != '\0'; c++) {
    if (*c != '%' || c[1] == '\0') {
      p = add_byte(s, p, *c);
      continue;
    }
    const char conversion = *++c;
    if (conversion == '%')
      p = add_byte(s, p, '%');
    else if (conversion == 'c')
      p = add_any_byte(s, p);
    else if (conversion == 'e')
      p = add_symbol(s, p);
    else
      p = add_number(s, p, conversion == 'x');
  }
  s->entry = unite(s->entry, p);
}

bool words_may_occur(void *format_list, const char *word) {
  const struct format_list *formats = format_list;
  static_assert(PATTERN_WORD_BYTES < 64, "a set of prefixes has 64 bits");
  assert(strlen(word) <= PATTERN_WORD_BYTES);
  struct word_scan s = {.runs = formats->runs, .word = word};
  s.entry = add_byte(&s, s.entry, '\n');
  struct prefixes scanned;
  do {
    scanned = s.entry;
    for (uint32_t i = 0; i < formats->n; i++)
      scan_format(&s, formats->at[i]);
  } while (s.entry.at_end != scanned.at_end || s.entry.before_code != scanned.before_code);
  return (s.seen >> strlen(word) & 1) != 0;
}
