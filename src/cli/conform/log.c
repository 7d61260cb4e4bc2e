/* log.c - the lines of a log that count, and the reader that accepts them. See conform.h. */
#include "cli/conform/conform.h"

#include "base/clock.h"
#include "base/guard.h"
#include "base/input.h"

#include <string.h>

enum {
  OLD_REFUSALS = 1000, /* of earlier lines are kept, since most recur */
  POLLED_LINES = 1024  /* are read between two looks at the clock */
};

const char *log_printable(const struct log_check *c, int32_t i, struct arena *arena) {
  const char *line = spool_get(c->spool, i).original;
  return lines_printable(arena, line, strlen(line));
}

static bool select_line(void *check, const struct input_line *line) {
  struct log_check *c = check;
  if (strlen(line->text) < line->length)
    return loaded_fail(&c->runs->loaded, 2,
                       "%s:%u has a null byte, but a log must be plain text", c->result->log,
                       line->number);
  if (line->number % POLLED_LINES == 0 && guard_must_stop())
    arena_fail(c->arena);
  const char *text = lines_select(&c->runs->lines, line->text, line->length);
  if (text == NULL) {
    c->result->n_skipped += strspn(line->text, " \t") < line->length;
    return true;
  }
  spool_add(c->spool, (struct log_line){line->number, text, line->text});
  c->result->n_lines = (uint32_t)++c->n;
  c->lacks_newline = !line->has_newline;
  c->longest = line->length > c->longest ? line->length : c->longest;
  return true;
}

bool log_read(struct log_check *c, const char *path) {
  struct loaded *l = &c->runs->loaded;
  const char *name = c->result->log;
  c->spool = spool_open(l, c->arena, name);
  const char *why = input_each_line(c->arena, path, select_line, c);
  if (why != NULL)
    loaded_fail(l, clock_stop_requested() ? 3 : 2, "%s: %s", name, why);
  if (l->status != 0)
    return false;
  spool_finish(c->spool);
  return c->n > 0 ||
         loaded_fail(l, 2, "%s: %s, so there is nothing to check", name,
                     c->result->n_skipped == 0 ? "the log is empty"
                                               : "--only and --ignore leave none of its lines");
}

static void note_refusal(struct log_check *c, const char *text, struct refusal refusal) {
  struct refusals *r = &c->refused;
  if (r->arena == NULL)
    r->arena = arena_open_nested(c->arena);
  const uint32_t i = 2 * line_set_add(&r->texts, r->arena, text) + refusal.is_whole;
  while (r->n <= i)
    ARENA_PUSH(r->arena, r)->count = -1;
  if (r->at[i].count < refusal.count)
    r->at[i] = refusal;
}

static bool read_line(void *check, int32_t *count, const char *text, bool is_whole,
                      uint32_t statement) {
  struct log_check *c = check;
  const char *expected = log_text(c, *count);
  const bool fits = expected != NULL && strncmp(text, expected, strlen(text) + is_whole) == 0;
  *count += fits && is_whole;
  if (c->runs->is_auditing) {
    c->runs->lines.is_uncached = true;
  } else if (!fits && *count == c->furthest) {
    note_refusal(c, text, (struct refusal){*count, statement, is_whole});
  } else if (*count > c->furthest) {
    c->furthest = *count;
    if (c->refused.n > OLD_REFUSALS) {
      arena_close(c->refused.arena);
      c->refused = (struct refusals){0};
    }
  }
  return fits;
}

struct line_reader log_reader(struct log_check *c) {
  return (struct line_reader){read_line, c, c->must_end ? -1 : c->n, c->longest};
}

bool log_is_done(struct log_check *c, struct runs_view *v, struct line_position *at) {
  struct lines *lines = &c->runs->lines;
  const bool stops =
      (at->partial != 0 || (c->must_end && at->count == c->n)) && !runs_fire_all(v, NULL);
  const char *rest =
      c->lacks_newline && at->count == c->n - 1 ? lines_unfinished(lines, *at) : NULL;
  if ((stops || (rest != NULL && strcmp(rest, log_text(c, at->count)) == 0)) &&
      !lines_feed(lines, at, "\n", TS_NONE))
    return false;
  return at->count == c->n &&
         (!c->must_end || (stops && ts_is_valid_end(v->ts, v->state, v->length)));
}
