/* reading.c - reads the lines of a log that count. See conform.h. */
#include "cli/conform/conform.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "base/input.h"

#include <string.h>

struct reading {
  struct log_check *c;
  bool *has_bound; /* by expression of --bind: it has had a match */
  /* Of the current file: */
  struct log_file *file;
  uint32_t n_skipped, n_records;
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

/* If the line holds a record, replaces its text and sets its key. False after an error. */
static bool read_record(struct reading *r, const struct input_line *input,
                        struct fields_line *line) {
  struct runs *runs = r->c->runs;
  struct fields *fields = r->c->format->fields;
  struct record_place at;
  if (fields == NULL || !fields_find_record(fields, line->text, &at) ||
      is_meant_as_text(r, line->text, at))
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
    r->c->is_cut_off = true;
    line->text = "";
  }
  if (status != FIELDS_FOREIGN)
    r->n_records++;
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
  if (!read_record(r, input, &line))
    return false;
  const size_t length = strlen(line.text == plain ? input->text : line.text);
  const char *text = lines_select(lines, line.text, strlen(line.text));
  if (text != NULL) {
    c->longest = length > c->longest ? length : c->longest;
    c->only_needs_ignored |= lines->latest.needs_ignored;
    return keep_line(r, input, text, key_of(r, line, plain));
  }
  if (*plain != '\0')
    r->n_skipped++;
  if (*lines->latest.rest != '\0' && only_wants_dropped(c))
    only_note_dropped(c, (struct log_place){(uint32_t)(r->file - c->file), input->number},
                      key_of(r, line, plain), lines->latest.rest);
  return true;
}

/* ---- files ---- */

static bool read_file(struct reading *r, struct log_file *file, const char *path) {
  struct log_check *c = r->c;
  struct loaded *l = &c->runs->loaded;
  r->file = file;
  r->n_skipped = r->n_records = 0;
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
  spool_finish(file->spool);
  return true;
}

/* Warns of what is probably a mistake in the command. */
static void warn_of_options(const struct reading *r) {
  const struct log_check *c = r->c;
  uint32_t cursor = 0;
  for (uint32_t i = 0; i < c->n_files; i++)
    if (c->file[i].n == 0)
      log_warn(c->runs, "warning", "%s: none of its lines counts", c->file[i].name);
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
  return loaded_fail(l, EXIT_INVALID, "%s: %s, so there is nothing to check", c->result->log,
                     c->result->n_skipped == 0 ? "the log is empty"
                     : l->o->value[OPTION_FIELDS].given
                         ? "--fields, --only and --ignore leave none of its lines"
                         : "--only and --ignore leave none of its lines");
}
