/* reading.c - reads the lines of a log that count. See conform.h. */
#include "cli/conform/conform.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "base/input.h"

#include <ctype.h>
#include <string.h>

static const char TIMESTAMP_BYTES[] = " \t|0123456789-:.,/+TZ[]";

struct reading {
  struct log_check *c;
  bool *has_bound; /* by expression of --bind: it has had a match */
  /* Of the current file: */
  struct log_file *file;
  uint32_t n_skipped, n_records;
  uint32_t n_bare;       /* records without a prefix */
  uint32_t quoting_line; /* the first that was dropped as text, but would count as a record */
  const char *quoted;    /* the object in that line */
  uint32_t naming_line;  /* the first that was dropped, and has fields outside any object */
  uint32_t lacking_line, n_lacking; /* records that were dropped, and lack the first field */
  bool is_cut_off;
  int depth; /* open braces, for fields_find_remains() */
  /* Of the current line: */
  struct text plain, trial, key;
};

/* ---- records ---- */

/* True if --ignore removes a line with this prefix whatever follows, as ^DEBUG.* does. The line
 * itself cannot show that: ^\S+ may be meant for one word, and remove a whole record. */
static bool is_ignored_prefix(struct reading *r, const char *prefix, size_t length) {
  struct lines *lines = &r->c->runs->lines;
  r->trial.length = 0;
  text_add(&r->trial, prefix, length);
  text_puts(&r->trial, "{\"any\": [1, 2, 3, 4, 5, 6, 7, 8]}");
  if (r->trial.failed)
    arena_fail(r->c->arena);
  return lines_select(lines, r->trial.at, r->trial.length) == NULL &&
         *lines->latest.rest == '\0';
}

/* True if the options take a line for plain text, although a record follows its prefix:
 * --ignore removes it, or --only selects it, because of that prefix. */
static bool is_meant_as_text(struct reading *r, const char *line, struct record_place at) {
  struct lines *lines = &r->c->runs->lines;
  if (at.offset == 0)
    return false;
  if (lines_select(lines, line, strlen(line)) == NULL)
    return *lines->latest.rest == '\0' && is_ignored_prefix(r, line, at.offset);
  return !at.follows_bar && lines_select(lines, line, at.offset) != NULL &&
         lines->latest.is_named;
}

/* True for the prefix of `docker compose`: a service, its number and a bar, as in web-1 |, and
 * perhaps a timestamp. */
static bool follows_container(const char *line, size_t offset) {
  const size_t end = strcspn(line, " |");
  size_t i = end;
  while (i > 0 && isdigit((unsigned char)line[i - 1]))
    i--;
  return line[end + strspn(line + end, " ")] == '|' && isalpha((unsigned char)*line) &&
         i < end && strchr("-_", line[i - 1]) != NULL &&
         end + strspn(line + end, TIMESTAMP_BYTES) >= offset;
}

/* True for a dropped message that quotes an object, such as DEBUG got {"id": 7}. Where most
 * records have a prefix, it is one of them. */
static bool only_quotes(struct reading *r, const char *line, struct record_place at,
                        uint32_t number) {
  struct lines *lines = &r->c->runs->lines;
  const char *built;
  if (at.offset == 0 || follows_container(line, at.offset) ||
      r->n_bare < r->n_records - r->n_bare || lines_select(lines, line, strlen(line)) != NULL ||
      !fields_may_be_quoted(r->c->format->fields, line + at.offset, &built) ||
      formats_may_print(r->c, built))
    return false;
  if (r->quoting_line == 0 && lines_select(lines, built, strlen(built)) != NULL) {
    r->quoting_line = number;
    r->quoted = arena_printf(r->c->arena, "%s", line + at.offset);
  }
  return true;
}

/* False, after a message, if --only drops a line with the remains of a record. */
static bool check_plain_line(struct reading *r, const char *line, uint32_t number) {
  struct lines *lines = &r->c->runs->lines;
  const bool is_in_object = r->depth > 0 || strpbrk(line, "{}") != NULL;
  if (lines_select(lines, line, strlen(line)) != NULL || *lines->latest.rest == '\0' ||
      !fields_find_remains(r->c->format->fields, line, &r->depth))
    return true;
  const char *escaped = fields_build_escaped(r->c->format->fields, line);
  if (!is_in_object || (escaped != NULL && !formats_may_print(r->c, escaped))) {
    r->naming_line = r->naming_line == 0 ? number : r->naming_line;
    return true;
  }
  return loaded_fail(
      &r->c->runs->loaded, EXIT_INVALID,
      "%s:%u is no JSON record, but has the fields of one; --fields needs one whole object on "
      "each line; if it is no event, let --ignore remove the whole line",
      r->file->name, number);
}

/* If the line holds a record, replaces its text and sets its key. False after an error. */
static bool read_record(struct reading *r, const struct input_line *input,
                        struct fields_line *line) {
  struct runs *runs = r->c->runs;
  struct fields *fields = r->c->format->fields;
  struct record_place at;
  if (fields == NULL)
    return true;
  if (!fields_find_record(fields, line->text, &at))
    return check_plain_line(r, line->text, input->number);
  if (is_meant_as_text(r, line->text, at) || only_quotes(r, line->text, at, input->number))
    return true;
  const enum fields_status status = fields_build(fields, at, !input->has_newline, line);
  if (status == FIELDS_INVALID)
    return loaded_fail(&runs->loaded, EXIT_INVALID, "%s:%u is no JSON record: %s; %s",
                       r->file->name, input->number, line->text,
                       at.offset == 0
                           ? "--fields needs one whole object on each line"
                           : "if it is no event, let --ignore remove the whole line");
  if (status == FIELDS_NESTED)
    return loaded_fail(
        &runs->loaded, EXIT_INVALID,
        "%s:%u: {%s} is an object or an array; name a value within it, as in {%s.KEY}",
        r->file->name, input->number, line->text, line->text);
  if (status == FIELDS_CUT_OFF) {
    log_warn(runs, "warning", "%s:%u is not checked: the log is cut off within this record",
             r->file->name, input->number);
    r->is_cut_off = r->c->is_cut_off = true;
    line->text = "";
  }
  if (status != FIELDS_FOREIGN)
    r->n_records++;
  if (at.offset == 0)
    r->n_bare++;
  return true;
}

/* ---- lines ---- */

/* NULL if the line has none. A pattern that does not match it may match what --ignore has left
 * of it, or the record from which it was built. */
static const char *key_of(struct reading *r, struct fields_line line, const char *plain) {
  struct pattern *pattern = r->c->format->key;
  if (pattern == NULL)
    return line.key;
  r->key.length = 0;
  pattern_extract(pattern, line.text, &r->key);
  if (r->key.length == 0)
    pattern_extract(pattern, r->c->runs->lines.latest.rest, &r->key);
  if (r->key.length == 0 && line.text != plain)
    pattern_extract(pattern, plain, &r->key);
  if (r->key.failed)
    arena_fail(r->c->arena);
  return r->key.length == 0 ? NULL : r->key.at;
}

/* Under --split, matches are bound later, for each key. False after an error. */
static bool keep_line(struct reading *r, const struct input_line *input, const char *text,
                      const char *key) {
  struct log_check *c = r->c;
  struct loaded *l = &c->runs->loaded;
  struct log_line line = {.number = input->number, .text = text, .original = input->text};
  if (c->n == INT32_MAX - 1)
    return loaded_fail(l, EXIT_INCONCLUSIVE, "%s: the logs have more than two billion lines",
                       r->file->name);
  if (c->keys != NULL && key == NULL)
    return loaded_fail(l, EXIT_INVALID,
                       "%s:%u has no key for --split '%.100s'; if it is no event, leave it out "
                       "with --only or --ignore",
                       r->file->name, input->number, l->o->value[OPTION_SPLIT_LOG].text);
  for (uint32_t i = 0; i < c->format->bound.n; i++)
    r->has_bound[i] = r->has_bound[i] || pattern_matches(c->format->bound.at[i], text);
  if (c->keys != NULL)
    keys_add_line(c->keys, c->arena, key, (uint32_t)(r->file - c->file), r->file->n);
  else if (!log_bind_line(c, r->file, &line))
    return false;
  log_add_line(c, r->file, line, !input->has_newline);
  return true;
}

/* False, after a message, if a record that holds an event would be dropped. */
static bool check_built_line(struct reading *r, struct fields_line line, uint32_t number) {
  struct runs *runs = r->c->runs;
  if ((line.respelt == NULL && line.wrapper == NULL) ||
      lines_select(&runs->lines, line.text, strlen(line.text)) != NULL)
    return true;
  if (line.wrapper != NULL &&
      (line.wrapped == NULL ||
       lines_select(&runs->lines, line.wrapped, strlen(line.wrapped)) != NULL))
    return loaded_fail(&runs->loaded, EXIT_INVALID,
                       "%s:%u wraps a record in its field '%s'; unwrap the log with jq -r .%s",
                       r->file->name, number, line.wrapper, line.wrapper);
  return line.respelt == NULL || !formats_may_print(r->c, line.respelt) ||
         loaded_fail(&runs->loaded, EXIT_INVALID,
                     "%s:%u would be the event '%.100s', but its key for {%s} is spelt "
                     "differently; add --fields with that spelling",
                     r->file->name, number, line.respelt, line.misspelt);
}

static bool take_line(void *reading, const struct input_line *input) {
  struct reading *r = reading;
  struct log_check *c = r->c;
  struct lines *lines = &c->runs->lines;
  if (strlen(input->text) < input->length)
    return loaded_fail(&c->runs->loaded, EXIT_INVALID,
                       "%s:%u has a null byte, but a log must be plain text", r->file->name,
                       input->number);
  const char *plain = lines_plain(lines, &r->plain, input->text, input->length);
  struct fields_line line = {.text = plain};
  if (!read_record(r, input, &line) || !check_built_line(r, line, input->number))
    return false;
  const size_t length = strlen(line.text == plain ? input->text : line.text);
  const char *text = lines_select(lines, line.text, strlen(line.text));
  if (text != NULL) {
    c->longest = MAX_OF(length, c->longest);
    c->only_needs_ignored |= lines->latest.needs_ignored;
    return keep_line(r, input, text, key_of(r, line, plain));
  }
  if (*plain != '\0')
    r->n_skipped++;
  if (line.text != plain && fields_lack_first(c->format->fields) && r->n_lacking++ == 0)
    r->lacking_line = input->number;
  if (*lines->latest.rest == '\0')
    return true;
  if (only_wants_dropped(c))
    only_note_dropped(c, (struct log_place){(uint32_t)(r->file - c->file), input->number},
                      key_of(r, line, plain), lines->latest.rest);
  return true;
}

/* ---- files ---- */

/* Names the dropped lines that may be events, but may as well be other messages. */
static void warn_of_dropped(const struct reading *r) {
  const struct runs *runs = r->c->runs;
  const char *name = r->file->name;
  if (r->quoting_line > 0)
    log_warn(runs, "warning", "%s:%u is dropped as text, but has some fields of a record", name,
             r->quoting_line);
  if (r->naming_line > 0)
    log_warn(runs, "warning", "%s:%u is dropped as text, but names the fields of a record",
             name, r->naming_line);
  if (r->n_lacking > 0)
    log_warn(runs, "note",
             "%s:%u: a record without the first field of --fields is dropped (%u in this file)",
             name, r->lacking_line, r->n_lacking);
}

/* True if later records have shown that only_quotes() was wrong. */
static bool has_lost_record(const struct reading *r) {
  const char *built;
  return r->quoting_line > 0 &&
         (r->n_bare < r->n_records - r->n_bare ||
          !fields_may_be_quoted(r->c->format->fields, r->quoted, &built));
}

static const char *selecting_options(const struct loaded *l) {
  return l->o->value[OPTION_FIELDS].given ? "--fields, --only and --ignore"
                                          : "--only and --ignore";
}

static bool read_file(struct reading *r, struct log_file *file, const char *path) {
  struct log_check *c = r->c;
  struct loaded *l = &c->runs->loaded;
  r->file = file;
  r->n_skipped = r->n_records = r->n_bare = r->quoting_line = 0;
  r->naming_line = r->n_lacking = 0;
  r->is_cut_off = false;
  r->depth = 0;
  if (c->format->fields != NULL)
    fields_begin_file(c->format->fields);
  file->name = log_name(path);
  file->spool = spool_open(l, c->arena, file->name);
  const char *why = input_each_line(c->arena, path, take_line, r);
  c->result->n_skipped += r->n_skipped;
  if (why != NULL)
    loaded_fail(l, clock_stop_requested() ? EXIT_INCONCLUSIVE : EXIT_INVALID, "%s: %s",
                file->name, why);
  if (l->status != 0)
    return false;
  if (l->o->value[OPTION_FIELDS].given && r->n_records == 0 &&
      (file->n > 0 || r->n_skipped > 0))
    return loaded_fail(l, EXIT_INVALID,
                       "%s: no line is a JSON record; --fields needs one object on each line",
                       file->name);
  if (has_lost_record(r))
    return loaded_fail(l, EXIT_INVALID,
                       "%s:%u has only some fields of a record; if it is no event, let "
                       "--ignore remove the whole line",
                       file->name, r->quoting_line);
  if (c->n_files > 1 && file->n == 0 && r->n_skipped > (r->is_cut_off ? 1 : 0))
    return loaded_fail(l, EXIT_INVALID,
                       "%s: %s leave none of its lines; if its events follow a prefix, let "
                       "--ignore remove that; if it has none, leave the file out",
                       file->name, selecting_options(l));
  warn_of_dropped(r);
  spool_finish(file->spool);
  return true;
}

/* Warns of options that have made no difference to this log. */
static void warn_of_options(const struct reading *r) {
  const struct log_check *c = r->c;
  uint32_t cursor = 0;
  if (c->keys != NULL && c->keys->chains.n == 1 && c->n > 1)
    log_warn(c->runs, "warning", "%s: --split gives all lines the same key", c->result->log);
  for (uint32_t i = 0; i < c->format->bound.n; i++) {
    const char *expression = options_next(c->runs->o, OPTION_BIND, &cursor);
    if (!r->has_bound[i])
      log_warn(c->runs, "warning", "%s: --bind '%s' matches nothing", c->result->log,
               expression);
  }
}

static void close_reading(void *reading) {
  struct reading *r = reading;
  text_free(&r->plain);
  text_free(&r->trial);
  text_free(&r->key);
}

bool log_read(struct log_check *c) {
  struct loaded *l = &c->runs->loaded;
  struct reading *r = ARENA_NEW(c->arena, struct reading);
  r->c = c;
  r->has_bound = ARENA_ARRAY(c->arena, c->format->bound.n, bool);
  text_init(&r->plain, l->budget, BUDGET_OTHER);
  text_init(&r->trial, l->budget, BUDGET_OTHER);
  text_init(&r->key, l->budget, BUDGET_OTHER);
  arena_at_close(c->arena, close_reading, r);
  c->file = ARENA_ARRAY(c->arena, c->n_files, struct log_file);
  if (l->o->value[OPTION_SPLIT_LOG].given)
    c->keys = ARENA_NEW(c->arena, struct keys);
  else
    c->bindings = bindings_open(c->arena, &c->format->bound);
  for (uint32_t i = 0; i < c->n_files; i++)
    if (!read_file(r, &c->file[i], options_operand(l->o, c->number + i)))
      return false;
  if (c->n > 0) {
    warn_of_options(r);
    return true;
  }
  return loaded_fail(
      l, EXIT_INVALID, "%s: %s, so there is nothing to check", c->result->log,
      c->result->n_skipped == 0
          ? "the log is empty"
          : arena_printf(c->arena, "%s leave none of its lines", selecting_options(l)));
}
