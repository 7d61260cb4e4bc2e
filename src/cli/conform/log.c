/* log.c - the lines of a log that count, and the reader that accepts them. See conform.h. */
#include "cli/conform/conform.h"
#include "options/errors.h"

#include "base/exit_status.h"

#include <string.h>

enum { OLD_REFUSALS = 1000 }; /* of earlier lines are kept, since most recur */

void log_warn(const struct runs *r, const char *kind, const char *format, ...) {
  va_list list;
  va_start(list, format);
  const char *text = arena_vprintf(r->loaded.arena, format, list);
  va_end(list);
  fprintf(r->o->messages, "%s: ", kind);
  fail_print_clean(r->o->messages, text);
  fputc('\n', r->o->messages);
}

/* ---- the lines ---- */

bool log_bind_line(struct log_check *c, const struct log_file *file, struct log_line *line) {
  const struct lines *lines = &c->runs->lines;
  const char *text = line->text;
  if (c->format->bound.n == 0)
    return true;
  if (!bindings_mark(c->bindings, text, &line->text))
    return loaded_fail(&c->runs->loaded, EXIT_INVALID,
                       "%s:%u: a digit or another match follows '%.100s', so its number would "
                       "have no end; let --bind match the whole id",
                       file->name, line->number, line->text);
  if (c->runs->o->value[OPTION_ONLY_LINES].given && !c->only_needs_bound)
    c->only_needs_bound =
        !lines_is_wanted(lines, bindings_expand(c->bindings, BINDING_EMPTY, line->text, "0")) &&
        lines_is_wanted(lines, text);
  return true;
}

void log_add_line(struct log_check *c, struct log_file *file, struct log_line line,
                  bool lacks_newline) {
  spool_add(file->spool, line);
  file->n++;
  file->lacks_newline = lacks_newline;
  c->result->n_lines = (uint32_t)++c->n;
}

/* ---- the reader ---- */

static void note_refusal(struct log_check *c, const char *text, struct refusal refusal) {
  struct refusals *r = &c->refused;
  if (r->arena == NULL)
    r->arena = arena_open_nested(c->arena);
  const uint32_t i = 2 * line_set_add(&r->texts, r->arena, text) + (refusal.is_whole ? 1 : 0);
  while (r->n <= i)
    ARENA_PUSH(r->arena, r)->count = -1;
  if (r->at[i].count < refusal.count)
    r->at[i] = refusal;
}

bool log_is_furthest(const struct log_check *c, struct line_cursor at) {
  return at.count == c->furthest && cuts_has_chosen(c->cuts, at);
}

static bool read_line(void *check, struct line_cursor *at, const char *text, bool is_whole,
                      uint32_t statement) {
  struct log_check *c = check;
  const bool fits = cuts_read(c->cuts, at, text, is_whole);
  if (c->runs->exploration.is_auditing) {
    c->runs->lines.is_uncached = true;
  } else if (!fits && log_is_furthest(c, *at)) {
    note_refusal(c, text, (struct refusal){at->count, statement, is_whole});
  } else if (at->count > c->furthest) {
    c->furthest = at->count;
    cuts_choose(c->cuts, *at);
    if (c->refused.n > OLD_REFUSALS) {
      arena_close(c->refused.arena);
      c->refused = (struct refusals){0};
    }
  }
  return fits;
}

struct line_reader log_reader(struct log_check *c) {
  return (struct line_reader){read_line, c, .last = c->must_end ? -1 : c->n,
                              .longest = c->longest};
}

bool log_is_done(struct log_check *c, struct runs_view *v, struct line_position *at) {
  struct lines *lines = &c->runs->lines;
  const bool stops = (lines_has_begun(lines, *at) || (c->must_end && at->count == c->n)) &&
                     !runs_fire_all(v, NULL);
  const char *rest =
      c->may_lack_newline && at->count == c->n - 1 ? lines_unfinished(lines, *at) : NULL;
  if ((stops || (rest != NULL && cuts_ends_with(c->cuts, lines_cursor(lines, *at), rest))) &&
      !lines_feed(lines, at, "\n", TS_NONE))
    return false;
  return at->count == c->n &&
         (!c->must_end || (stops && ts_is_valid_end(v->ts, v->state, v->length)));
}
