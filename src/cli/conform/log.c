/* log.c - the lines of a log that count, and the reader that accepts them. See conform.h. */
#include "cli/conform/conform.h"

#include "base/clock.h"

#include <string.h>

struct span log_span(const struct log_check *c, int32_t i) {
  const uint32_t begin = c->source->line[c->line[i].number - 1];
  return (struct span){c->source, begin,
                       begin + (uint32_t)strcspn(c->source->text + begin, "\n")};
}

const char *log_printable(const struct log_check *c, int32_t i, struct arena *arena) {
  const struct span span = log_span(c, i);
  return lines_printable(arena, c->source->text + span.begin, span.end - span.begin);
}

static void select_lines(struct log_check *c) {
  const struct source *s = c->source;
  c->line = ARENA_ARRAY(c->arena, s->n_lines, struct log_line);
  char *end = c->texts = arena_alloc(c->arena, s->length + (size_t)1);
  for (uint32_t i = 0; i < s->n_lines; i++) {
    const char *line = s->text + s->line[i];
    const size_t length = strcspn(line, "\n");
    const char *text = lines_select(&c->runs->lines, line, length);
    if (text == NULL) {
      c->result->n_skipped += strspn(line, " \t\r") < length;
      continue;
    }
    c->line[c->n++] = (struct log_line){i + 1, (uint32_t)(end - c->texts)};
    end = stpcpy(end, text) + 1;
    c->longest = length > c->longest ? length : c->longest;
  }
  c->result->n_lines = (uint32_t)c->n;
}

bool log_read(struct log_check *c, const char *path) {
  struct loaded *l = &c->runs->loaded;
  const char *name = c->result->log, *why = NULL;
  const struct source *s = c->source = source_read(c->arena, path, &why);
  if (s == NULL)
    return loaded_fail(l, clock_stop_requested() ? 3 : 2, "%s: %s", name, why);
  if (strlen(s->text) < s->length)
    return loaded_fail(l, 2, "%s:%u has a null byte, but a log must be plain text", name,
                       source_line(s, (uint32_t)strlen(s->text)));
  select_lines(c);
  return c->n > 0 ||
         loaded_fail(l, 2, "%s: %s, so there is nothing to check", name,
                     c->result->n_skipped == 0 ? "the log is empty"
                                               : "--only and --ignore leave none of its lines");
}

static bool read_line(void *check, int32_t *count, const char *text, bool is_whole,
                      uint32_t statement) {
  struct log_check *c = check;
  const char *expected = log_text(c, *count);
  (void)statement;
  if (expected == NULL || strncmp(text, expected, strlen(text) + is_whole) != 0)
    return false;
  *count += is_whole;
  c->runs->lines.is_uncached |= c->runs->is_auditing;
  if (*count > c->furthest && !c->runs->is_auditing)
    c->furthest = *count;
  return true;
}

struct line_reader log_reader(struct log_check *c) {
  return (struct line_reader){read_line, c, c->must_end ? -1 : c->n, c->longest};
}
