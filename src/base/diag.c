/* diag.c - collects and prints diagnostics. See diag.h.
 *
 * Messages stay in the order in which they were added: passes go through the text from top to
 * bottom, and notes belong to the message before them.
 *
 * Whatever bytes the source holds, the output is well-formed UTF-8 without control characters,
 * on lines of bounded length. To keep the caret below the right character, a tab is shown as
 * one space and a multibyte character takes one column.
 */
#include "base/diag.h"

#include "base/clean.h"
#include "base/terminal.h"
#include "base/utf8.h"

#include <string.h>

#define DIAG_WIDTH    100u /* bytes shown of a source line, unless a terminal sets the width */
#define DIAG_GUTTER   10u  /* columns reserved beside them */
#define DIAG_TEXT     480u /* bytes of a message, at most */
#define DIAG_NAME_MAX 48u  /* longest name that is compared for a hint */

struct message {
  enum diag_severity severity;
  struct span span;
  const char *text;
  struct hint *hint, **hint_end;
  struct message *next;
};

struct hint {
  const char *text;
  struct hint *next;
};

struct diag {
  struct arena *arena;
  struct message *first, **end;
  /* NULL if there is none or it was dropped; its notes and hints are then dropped too */
  struct message *last;
  uint32_t n[4]; /* added, by severity */
  uint32_t n_repeated_errors;
};

struct diag *diag_open(struct arena *arena) {
  struct diag *diag = ARENA_NEW(arena, struct diag);
  diag->arena = arena;
  diag->end = &diag->first;
  return diag;
}

/* The length of the character at `at`, or 0 if it is invalid or a control character. The
 * controls U+0080 to U+009F are 0xC2 and a byte below 0xA0. */
static uint32_t character(const char *at, size_t available) {
  const unsigned char first = (unsigned char)at[0];
  const uint32_t n = utf8_length_within(at, available);
  const bool control = n == 1 ? first < ' ' || first == 0x7F
                              : n == 2 && first == 0xC2 && (unsigned char)at[1] < 0xA0;
  return control ? 0 : n;
}

/* Prints bytes with the bad ones as '?'. */
static void print_clean(FILE *out, const char *text, size_t length) {
  for (size_t i = 0; i < length;) {
    const uint32_t n = character(text + i, length - i);
    if (n == 0)
      fputc(text[i] == '\t' ? ' ' : '?', out);
    else
      fwrite(text + i, 1, n, out);
    i += n == 0 ? 1 : n;
  }
}

/* Formats a text, truncated to DIAG_TEXT bytes. The cut may split a multibyte character, so a
 * last one is dropped whole, including its first byte (0xC0 or above). */
__attribute__((format(printf, 2, 0))) static const char *format_text(struct arena *arena,
                                                                     const char *format,
                                                                     va_list arguments) {
  char text[DIAG_TEXT + sizeof "…"];
  const int n = vsnprintf(text, DIAG_TEXT + 1, format, arguments);
  if (n < 0)
    text[0] = '\0';
  if (n > (int)DIAG_TEXT) {
    size_t end = DIAG_TEXT;
    while (end > 0 && !utf8_begins(text[end - 1]))
      end--;
    strcpy(text + end - (end > 0 && (unsigned char)text[end - 1] >= 0xC0 ? 1 : 0), "…");
  }
  return arena_text(arena, text, strlen(text));
}

/* Adds a hint if the span holds a character that is invisible or looks like an ASCII one. The
 * span is first extended to whole characters, since a lexer may point at only the first byte.
 */
static void hint_at_lookalike(struct diag *diag, struct span span) {
  enum { MOST = 80 };
  if (span.source == NULL || span.begin >= span.source->length || span.end - span.begin > MOST)
    return;
  uint32_t end = MIN_OF(span.end, span.source->length);
  for (end += end == span.begin ? 1 : 0;
       end < span.source->length && !utf8_begins(span.source->text[end]);)
    end++;
  const char *sentence = clean_lookalike(span.source->text + span.begin, end - span.begin);
  if (sentence != NULL)
    diag_hint(diag, "%s", sentence);
}

/* True if the texts are equal but for their numbers. */
static bool is_alike(const char *a, const char *b) {
  static const char number[] = "-0123456789";
  for (;; a++, b++) {
    a += strspn(a, number);
    b += strspn(b, number);
    if (*a != *b || *a == '\0')
      return *a == *b;
  }
}

/* Text that is read several times, as in an inline or under a binder, gets one message. */
static bool is_repeated(const struct diag *diag, const struct message *new) {
  for (const struct message *m = diag->first; m != NULL; m = m->next)
    if (m->severity == new->severity && m->span.source == new->span.source &&
        m->span.begin == new->span.begin && m->span.end == new->span.end &&
        is_alike(m->text, new->text))
      return new->span.source != NULL && new->span.end > 0 && new->severity != DIAG_NOTE;
  return false;
}

void diag_add(struct diag *diag, enum diag_severity severity, struct span span,
              const char *format, ...) {
  diag->n[severity]++;
  const bool dropped =
      severity == DIAG_NOTE ? diag->last == NULL : diag->n[severity] > DIAG_MAX;
  if (dropped) {
    diag->last = NULL;
    return;
  }
  struct message *message = ARENA_NEW(diag->arena, struct message);
  message->severity = severity;
  message->span = span;
  message->hint_end = &message->hint;
  va_list arguments;
  va_start(arguments, format);
  message->text = format_text(diag->arena, format, arguments);
  va_end(arguments);
  if (is_repeated(diag, message)) {
    diag->n[severity]--;
    diag->n_repeated_errors += severity == DIAG_ERROR;
    diag->last = NULL;
    return;
  }
  *diag->end = message;
  diag->end = &message->next;
  diag->last = message;
  if (severity == DIAG_ERROR)
    hint_at_lookalike(diag, span);
}

void diag_hint(struct diag *diag, const char *format, ...) {
  if (diag->last == NULL)
    return;
  struct hint *hint = ARENA_NEW(diag->arena, struct hint);
  va_list arguments;
  va_start(arguments, format);
  hint->text = format_text(diag->arena, format, arguments);
  va_end(arguments);
  for (const struct hint *given = diag->last->hint; given != NULL; given = given->next)
    if (strcmp(given->text, hint->text) == 0)
      return; /* nested parsers may both see the mistake */
  *diag->last->hint_end = hint;
  diag->last->hint_end = &hint->next;
}

void diag_relocate(struct diag *diag, const struct source *part, struct span whole) {
  const bool same = part->length == whole.end - whole.begin;
  for (struct message *m = diag->first; m != NULL; m = m->next) {
    if (m->span.source != part)
      continue;
    const struct span moved = {whole.source, whole.begin + m->span.begin,
                               whole.begin + m->span.end};
    m->span = same ? moved : whole;
  }
}

void diag_append(struct diag *diag, struct diag *other) {
  *diag->end = other->first;
  diag->end = other->first != NULL ? other->end : diag->end;
  diag->last = NULL;
  for (size_t i = 0; i < COUNT_OF(diag->n); i++)
    diag->n[i] += other->n[i];
  diag->n_repeated_errors += other->n_repeated_errors;
  *other = (struct diag){.arena = other->arena, .end = &other->first};
}

uint32_t diag_errors(const struct diag *diag) {
  return diag->n[DIAG_ERROR] + diag->n_repeated_errors;
}

struct style { /* terminal sequences, or empty strings */
  const char *bold, *severity[4], *caret, *off;
};

static const struct style style_plain = {"", {"", "", "", ""}, "", ""};
static const struct style style_color = {
    "\033[1m",
    {"\033[1;31m", "\033[1;35m", "\033[1;36m", "\033[1;36m"},
    "\033[1;32m",
    "\033[0m"};

struct window { /* the part of a line that is shown, as offsets into the text */
  uint32_t begin, end;
  bool cut_before, cut_after;
};

/* The offset of the end of a line, before its terminator. */
static uint32_t line_end(const struct source *source, uint32_t line) {
  uint32_t end = line < source->n_lines ? source->line[line] - 1 : source->length;
  if (end > source->line[line - 1] && source->text[end - 1] == '\r')
    end--;
  return end;
}

/* Moves an offset back to where its character starts, in a text from `low` up to `high`. */
static uint32_t character_start(const char *text, uint32_t low, uint32_t at, uint32_t high) {
  for (uint32_t back = 1; back <= 3 && back <= at - low; back++)
    if (character(text + at - back, high - at + back) > back)
      return at - back;
  return at;
}

static uint32_t width_for(FILE *out) {
  const uint32_t columns = terminal_columns(out);
  return columns == 0 ? DIAG_WIDTH : columns - DIAG_GUTTER;
}

static struct window window_around(const struct source *source, uint32_t line, uint32_t at,
                                   uint32_t width) {
  const uint32_t begin = source->line[line - 1];
  const uint32_t end = line_end(source, line);
  struct window window = {.begin = begin, .end = end};
  if (end - begin <= width)
    return window;
  /* Put the caret a third from the left, since what follows it is more informative. */
  if (at - begin > width / 3)
    window.begin = at - width / 3;
  if (end - window.begin <= width)
    window.begin = end - width;
  else
    window.end = window.begin + width;
  window.begin = character_start(source->text, begin, window.begin, end);
  if (window.end < end)
    window.end = character_start(source->text, begin, window.end, end);
  window.cut_before = window.begin > begin;
  window.cut_after = window.end < end;
  return window;
}

/* One `mark` for each character that print_clean() shows for these bytes. */
static void print_marks(FILE *out, char mark, const char *text, size_t length) {
  for (size_t i = 0; i < length;) {
    const uint32_t n = character(text + i, length - i);
    fputc(mark, out);
    i += n == 0 ? 1 : n;
  }
}

static void print_excerpt(FILE *out, struct span span, const struct style *style) {
  const struct source *source = span.source;
  const uint32_t line = source_line(source, span.begin);
  /* A position on the line terminator is shown just after the last byte of the line. */
  uint32_t at = span.begin;
  at = MIN_OF(at, line_end(source, line));
  const struct window window = window_around(source, line, at, width_for(out));
  const char *text = source->text;
  fprintf(out, "%5u | %s", source->n_omitted + line, window.cut_before ? "…" : "");
  print_clean(out, text + window.begin, window.end - window.begin);
  fprintf(out, "%s\n      | %s", window.cut_after ? "…" : "", window.cut_before ? " " : "");
  print_marks(out, ' ', text + window.begin, at - window.begin);
  fprintf(out, "%s^", style->caret);
  const uint32_t end = MIN_OF(span.end, window.end);
  if (at < end) {
    const uint32_t first = character(text + at, end - at);
    const uint32_t rest = at + (first == 0 ? 1 : first);
    print_marks(out, '~', text + rest, end - rest);
  }
  fprintf(out, "%s\n", style->off);
}

static void print_message(FILE *out, const struct message *message, const struct style *style) {
  static const char *const name[] = {"error", "warning", "note", "note"};
  struct span span = message->span;
  fputs(style->bold, out);
  if (span.source != NULL) {
    span.begin = MIN_OF(span.begin, span.source->length);
    print_clean(out, span.source->name, strlen(span.source->name));
    fprintf(out, ":%u:%u: ", span.source->n_omitted + source_line(span.source, span.begin),
            source_column(span.source, span.begin));
  }
  fprintf(out, "%s%s:%s ", style->severity[message->severity], name[message->severity],
          style->off);
  print_clean(out, message->text, strlen(message->text));
  fputc('\n', out);
  if (span.source != NULL)
    print_excerpt(out, span, style);
  for (const struct hint *hint = message->hint; hint != NULL; hint = hint->next) {
    fprintf(out, "%shint:%s ", style->bold, style->off);
    print_clean(out, hint->text, strlen(hint->text));
    fputc('\n', out);
  }
}

void diag_print(const struct diag *diag, FILE *out, bool color) {
  const struct style *style = color ? &style_color : &style_plain;
  for (const struct message *at = diag->first; at != NULL; at = at->next)
    print_message(out, at, style);
  static const char *const names[] = {"errors", "warnings", NULL, "notes"};
  for (uint32_t severity = DIAG_ERROR; severity <= DIAG_REMARK; severity++)
    if (names[severity] != NULL && diag->n[severity] > DIAG_MAX)
      fprintf(out, "%u more %s not shown\n", diag->n[severity] - DIAG_MAX, names[severity]);
}

/* ---- machine-readable output ---- */

void diag_each(const struct diag *diag, void (*report)(void *context, const struct diag_item *),
               void *context) {
  static const char *const name[] = {"error", "warning", "note", "note"};
  for (const struct message *at = diag->first; at != NULL; at = at->next) {
    struct diag_item item = {.severity = name[at->severity],
                             .text = at->text,
                             .is_attached = at->severity == DIAG_NOTE};
    const struct source *source = at->span.source;
    if (source != NULL) {
      const uint32_t begin = MIN_OF(at->span.begin, source->length);
      const uint32_t end = MIN_OF(at->span.end, source->length);
      item.span = (struct span){source, begin, MAX_OF(begin, end)};
      item.file = source->name;
      item.line = source->n_omitted + source_line(source, begin);
      item.column = source_column(source, begin);
      item.end_line = source->n_omitted + source_line(source, MAX_OF(begin, end));
      item.end_column = source_column(source, MAX_OF(begin, end));
    }
    report(context, &item);
    item.severity = "hint";
    item.is_attached = true;
    for (const struct hint *hint = at->hint; hint != NULL; hint = hint->next) {
      item.text = hint->text;
      report(context, &item);
    }
  }
}

static void keep_first_error(void *first, const struct diag_item *item) {
  struct diag_item *kept = first;
  if (kept->text == NULL && strcmp(item->severity, "error") == 0)
    *kept = *item;
}

struct diag_item diag_first_error(const struct diag *diag) {
  struct diag_item first = {0};
  if (diag != NULL)
    diag_each(diag, keep_first_error, &first);
  return first;
}

static void print_line(void *context, const struct diag_item *item) {
  FILE *out = context;
  if (item->file != NULL) {
    print_clean(out, item->file, strlen(item->file));
    fprintf(out, ":%u:%u: ", item->line, item->column);
  }
  /* Tools that parse these lines have no severity "hint". */
  fprintf(out, "%s: ", strcmp(item->severity, "hint") == 0 ? "note" : item->severity);
  print_clean(out, item->text, strlen(item->text));
  fputc('\n', out);
}

void diag_print_lines(const struct diag *diag, FILE *out) {
  diag_each(diag, print_line, out);
}

/* ---- names ---- */

/* The restricted Damerau-Levenshtein distance, with three rows of the usual table. */
uint32_t diag_distance(const char *a, const char *b) {
  const size_t n = strnlen(a, DIAG_COMPARED), m = strnlen(b, DIAG_COMPARED);
  uint32_t rows[3][DIAG_COMPARED + 1];
  uint32_t *before = rows[0], *above = rows[1], *row = rows[2];
  for (size_t j = 0; j <= m; j++) {
    above[j] = (uint32_t)j;
    before[j] = (uint32_t)j;
  }
  for (size_t i = 1; i <= n; i++) {
    row[0] = (uint32_t)i;
    for (size_t j = 1; j <= m; j++) {
      uint32_t best = above[j - 1] + (a[i - 1] != b[j - 1] ? 1 : 0);
      best = MIN_OF(above[j] + 1, best);
      best = MIN_OF(row[j - 1] + 1, best);
      if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
        best = MIN_OF(before[j - 2] + 1, best);
      row[j] = best;
    }
    uint32_t *spare = before;
    before = above;
    above = row;
    row = spare;
  }
  return above[m];
}

const char *diag_closest(const char *wrong, const char *const *names, uint32_t n) {
  const size_t length = strlen(wrong);
  if (length == 0 || length > DIAG_NAME_MAX)
    return NULL;
  /* Up to one edit in three letters is a typo; more is a different name. */
  uint32_t best = (uint32_t)(length + 2) / 3 + 1;
  const char *closest = NULL;
  for (uint32_t i = 0; i < n; i++) {
    const size_t other = strlen(names[i]);
    if (other == 0 || other > DIAG_NAME_MAX)
      continue;
    const uint32_t edits = diag_distance(wrong, names[i]);
    if (edits < best && edits < other) {
      best = edits;
      closest = names[i];
    }
  }
  return closest;
}
