/* log.c - the lines of a log that count, and the reader that accepts them. See conform.h. */
#include "cli/conform/conform.h"
#include "options/errors.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "base/input.h"

#include <string.h>

enum { OLD_REFUSALS = 1000 }; /* of earlier lines are kept, since most recur */

/* ---- the files ---- */

struct reading {
  struct log_check *c;
  struct log_file *file;
  uint32_t n_skipped, n_records;
};

void log_warn(const struct runs *r, const char *kind, const char *format, ...) {
  va_list list;
  va_start(list, format);
  const char *text = arena_vprintf(r->loaded.arena, format, list);
  va_end(list);
  fprintf(r->o->messages, "%s: ", kind);
  fail_print_clean(r->o->messages, text);
  fputc('\n', r->o->messages);
}

/* The line that --fields makes of a record. NULL after an error. */
static const char *build_line(struct reading *r, const struct input_line *line) {
  struct runs *runs = r->c->runs;
  const char *text;
  const enum fields_status status = fields_build(r->c->format->fields, line->text, &text);
  r->n_records++;
  if (status == FIELDS_FINE)
    return text;
  if (status == FIELDS_UNFINISHED && !line->has_newline) {
    log_warn(runs, "warning", "%s:%u is not checked: the log is cut off within this record",
             r->file->name, line->number);
    return "";
  }
  if (status != FIELDS_NESTED)
    loaded_fail(&runs->loaded, EXIT_INVALID,
                "%s:%u is no JSON record: %s; --fields needs one whole object on each line",
                r->file->name, line->number, text);
  else
    loaded_fail(&runs->loaded, EXIT_INVALID,
                "%s:%u: {%s} is an object or an array; name a value within it, as in {%s.KEY}",
                r->file->name, line->number, text, text);
  return NULL;
}

static bool select_line(void *reading, const struct input_line *line) {
  struct reading *r = reading;
  struct log_check *c = r->c;
  struct loaded *l = &c->runs->loaded;
  const char *text = line->text;
  if (strlen(text) < line->length)
    return loaded_fail(l, EXIT_INVALID, "%s:%u has a null byte, but a log must be plain text",
                       r->file->name, line->number);
  if (c->format->fields != NULL && fields_is_record(text))
    text = build_line(r, line);
  if (text == NULL)
    return false;
  const size_t length = strlen(text);
  text = lines_select(&c->runs->lines, text, length);
  if (text == NULL) {
    if (strspn(line->text, " \t") < line->length)
      r->n_skipped++;
    return true;
  }
  if (c->format->bound.n > 0 && !bindings_mark(c->bindings, text, &text))
    return loaded_fail(l, EXIT_INVALID,
                       "%s:%u: a digit or another match follows '%.100s', so its number would "
                       "have no end; let --bind match the whole id",
                       r->file->name, line->number, text);
  if (c->n == INT32_MAX - 1)
    return loaded_fail(l, EXIT_INCONCLUSIVE, "%s: the logs have more than two billion lines",
                       r->file->name);
  spool_add(r->file->spool,
            (struct log_line){.number = line->number, .text = text, .original = line->text});
  r->file->n++;
  r->file->lacks_newline = !line->has_newline;
  c->result->n_lines = (uint32_t)++c->n;
  c->longest = length > c->longest ? length : c->longest;
  return true;
}

static bool read_file(struct log_check *c, struct log_file *file, const char *path) {
  struct loaded *l = &c->runs->loaded;
  struct reading r = {.c = c, .file = file};
  file->name = log_name(path);
  file->spool = spool_open(l, c->arena, file->name);
  const char *why = input_each_line(c->arena, path, select_line, &r);
  c->result->n_skipped += r.n_skipped;
  if (why != NULL)
    loaded_fail(l, clock_stop_requested() ? EXIT_INCONCLUSIVE : EXIT_INVALID, "%s: %s",
                file->name, why);
  if (l->status != 0)
    return false;
  if (c->format->fields != NULL && r.n_records == 0 && (file->n > 0 || r.n_skipped > 0))
    return loaded_fail(l, EXIT_INVALID,
                       "%s: no line is a JSON record; --fields needs one object on each line",
                       file->name);
  spool_finish(file->spool);
  return true;
}

/* Warns of what is probably a mistake in the command. */
static void warn_of_options(const struct log_check *c) {
  const struct runs *r = c->runs;
  uint32_t cursor = 0;
  for (uint32_t i = 0; i < c->n_files && c->n > 0; i++)
    if (c->file[i].n == 0)
      log_warn(r, "warning", "%s: none of its lines counts", c->file[i].name);
  for (uint32_t i = 0; i < c->format->bound.n && c->n > 0; i++) {
    const char *expression = options_next(r->o, OPTION_BIND, &cursor);
    uint32_t match = 0;
    while (match < bindings_count(c->bindings) && bindings_expression(c->bindings, match) != i)
      match++;
    if (match == bindings_count(c->bindings))
      log_warn(r, "warning", "%s: --bind '%s' matches nothing", c->result->log, expression);
  }
}

bool log_read(struct log_check *c, uint32_t first) {
  struct loaded *l = &c->runs->loaded;
  struct fields *fields = c->format->fields;
  c->file = ARENA_ARRAY(c->arena, c->n_files, struct log_file);
  c->bindings = bindings_open(c->arena, &c->format->bound);
  for (uint32_t i = 0; i < c->n_files; i++)
    if (!read_file(c, &c->file[i], options_operand(l->o, first + i)))
      return false;
  warn_of_options(c);
  c->cuts = cuts_open(c->arena, c->bindings, c->file, c->n_files);
  c->may_lack_newline = true;
  if (c->n > 0)
    return true;
  return loaded_fail(l, EXIT_INVALID, "%s: %s, so there is nothing to check", c->result->log,
                     c->result->n_skipped == 0 ? "the log is empty"
                     : fields != NULL ? "--fields, --only and --ignore leave none of its lines"
                                      : "--only and --ignore leave none of its lines");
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
  return (struct line_reader){read_line, c, c->must_end ? -1 : c->n, c->longest};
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
