/* trailfile.c - reads and writes trail files. See trailfile.h.
 *
 * The reader accepts exactly what the writer writes. A file that was truncated, concatenated or
 * edited by accident is refused at the position of the damage, instead of showing some other
 * run. Files are untrusted, so every number is bounded before it is used.
 */
#include "report/trail/trailfile.h"

#include "ts/starts.h"

#include "report/trail/cause.h"
#include "report/trail/cycle.h"

#include "base/ascii.h"
#include "base/capture.h"
#include "base/source.h"
#include "base/staged.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

struct reader {
  struct arena *arena;
  struct diag *diag;
  const struct source *source;
  uint32_t at;  /* next byte */
  uint32_t end; /* the end of the current line, without its newline */
  struct trailfile_format format;
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } steps; /* becomes statements.step */
};

/* ---- reading ---- */

static bool damaged(struct reader *r, const char *expected) {
  uint32_t begin = MIN_OF(r->at, r->end);
  struct span span = {r->source, begin, r->end};
  diag_error(r->diag, span, "this file is not a trail, or is damaged: expected %s", expected);
  return false;
}

/* Finds the end of the next line. A line without a newline means that the file is truncated:
 * reports that and returns false. */
static bool next_line(struct reader *r, const char *expected) {
  const char *text = r->source->text;
  const char *newline = memchr(text + r->at, '\n', r->source->length - r->at);
  r->end = newline == NULL ? r->source->length : (uint32_t)(newline - text);
  return newline != NULL || damaged(r, expected);
}

static bool finish_line(struct reader *r) {
  if (r->at != r->end)
    return damaged(r, "the end of the line");
  r->at = r->end + 1;
  return true;
}

static bool take_word(struct reader *r, const char *word) {
  const size_t length = strlen(word);
  if (r->end - r->at < length || memcmp(r->source->text + r->at, word, length) != 0)
    return false;
  r->at += (uint32_t)length;
  return true;
}

/* Like take_word(), but reports a word that is missing. */
static bool need_word(struct reader *r, const char *word, const char *expected) {
  return take_word(r, word) || damaged(r, expected);
}

/* A decimal number without leading zeros. */
static bool take_number(struct reader *r, uint32_t *value) {
  const char *text = r->source->text;
  uint32_t from = r->at;
  uint64_t number = 0;
  while (r->at < r->end && ascii_is_digit(text[r->at]) && r->at - from < 10)
    number = number * 10 + (uint64_t)(text[r->at++] - '0');
  bool ok = r->at > from && number <= UINT32_MAX && (text[from] != '0' || r->at == from + 1);
  if (!ok) {
    r->at = from;
    return damaged(r, "a number");
  }
  *value = (uint32_t)number;
  return true;
}

/* Like take_word(), at the start of a line that the format may lack. */
static bool take_optional(struct reader *r, enum trailfile_lines kind, const char *word) {
  return !(r->format.lacks & kind) && take_word(r, word);
}

/* Ends a line before "initial", and makes the next one current. */
static bool continue_head(struct reader *r) {
  return finish_line(r) && next_line(r, "'initial'");
}

static bool take_space(struct reader *r) {
  return need_word(r, " ", "a space");
}

static int hex_digit(char c) {
  if (ascii_is_digit(c))
    return c - '0';
  if (c >= 'a' && c <= 'f')
    return c - 'a' + 10;
  return -1;
}

/* A number from 1 to `most`. */
static bool take_count(struct reader *r, uint32_t *value, uint32_t most, const char *expected) {
  const uint32_t at = r->at;
  if (!take_number(r, value))
    return false;
  if (*value > 0 && *value <= most)
    return true;
  r->at = at;
  return damaged(r, expected);
}

static bool take_hash(struct reader *r, uint64_t *hash) {
  for (uint32_t i = 0; i < 16; i++) {
    const int digit = r->end - r->at < 16 - i ? -1 : hex_digit(r->source->text[r->at]);
    if (digit < 0)
      return damaged(r, "16 hexadecimal digits");
    *hash = *hash << 4 | (uint64_t)digit;
    r->at++;
  }
  return true;
}

/* Reads the rest of the line, which must not be empty, and decodes its escapes. */
static bool take_text(struct reader *r, const char **value) {
  const char *text = r->source->text;
  if (r->at == r->end)
    return damaged(r, "a text");
  char *to = arena_alloc(r->arena, r->end - r->at + 1);
  *value = to;
  while (r->at < r->end) {
    unsigned char c = (unsigned char)text[r->at];
    if (c < 32 || c == 127)
      return damaged(r, "a printable character");
    if (c != '\\') {
      *to++ = text[r->at++];
      continue;
    }
    bool whole = r->end - r->at >= 4 && text[r->at + 1] == 'x';
    int high = whole ? hex_digit(text[r->at + 2]) : -1;
    int low = whole ? hex_digit(text[r->at + 3]) : -1;
    if (high < 0 || low < 0 || high + low == 0)
      return damaged(r, "\\x and two hexadecimal digits");
    *to++ = (char)(high << 4 | low);
    r->at += 4;
  }
  return true;
}

/* Reports an error and returns true if the first line is from a Spin trail: three numbers
 * separated by colons. */
static bool reject_spin_trail(const struct reader *r) {
  const char *at = r->source->text;
  for (uint32_t i = 0; i < 3; i++) {
    const size_t n = strspn(at, "-0123456789");
    if (n == 0 || (i < 2 ? at[n] != ':' : at[n] != '\n' && at[n] != '\r'))
      return false;
    at += n + 1;
  }
  diag_error(r->diag, (struct span){r->source, 0, r->end},
             "this trail was written by Spin, whose step numbers Cairn cannot follow");
  diag_hint(r->diag, "verify the model again with Cairn, and replay the trail that it writes");
  return true;
}

static bool read_head(struct reader *r, const struct trailfile_format *formats,
                      struct trailfile *trail) {
  if (!next_line(r, "'cairn trail'") || reject_spin_trail(r) ||
      !need_word(r, "cairn trail ", "'cairn trail'"))
    return false;
  char *end;
  const long format = strtol(r->source->text + r->at, &end, 10);
  if (end != r->source->text + r->end || format < 1 || format > TRAILFILE_FORMAT) {
    struct span span = {r->source, r->at, r->end};
    diag_error(r->diag, span, "this version reads trails of formats 1 to %d only",
               TRAILFILE_FORMAT);
    return false;
  }
  r->at = r->end;
  trail->format = (uint32_t)format;
  if (formats != NULL)
    r->format = formats[format];
  trail->merging = r->format.merging;
  return finish_line(r) && next_line(r, "'model'") && need_word(r, "model ", "'model'") &&
         take_hash(r, &trail->model_hash) &&
         need_word(r, " ", "a space and the model's name") && take_text(r, &trail->model) &&
         continue_head(r);
}

/* Reads consecutive lines that begin with `word`, starting at the current one. The line after
 * them becomes current. */
static bool read_texts(struct reader *r, const char *word, const char *const **text,
                       uint32_t *n) {
  struct {
    const char **at;
    uint32_t n, capacity;
  } list = {0};
  while (take_word(r, word)) {
    const char **slot = ARENA_PUSH(r->arena, &list);
    if (!take_text(r, slot) || !continue_head(r))
      return false;
  }
  *text = list.at;
  *n = list.n;
  return true;
}

static bool read_options(struct reader *r, struct trailfile *trail) {
  return ((r->format.lacks & TRAILFILE_OPTIONS) ||
          read_texts(r, "option ", &trail->option, &trail->n_options)) &&
         read_texts(r, "invariant ", &trail->invariant, &trail->n_invariants);
}

/* Present only if the model had to be laid out again. */
static bool read_places(struct reader *r, uint32_t *places) {
  return !take_word(r, "places ") ||
         (take_count(r, places, TRAILFILE_MAX_PLACES, "a number of processes from 1 to 255") &&
          continue_head(r));
}

/* Reads an optional line without a value. */
static bool read_flag(struct reader *r, const char *line, bool *is_there) {
  *is_there = take_word(r, line);
  return !*is_there || continue_head(r);
}

/* "fair" is the rule for --fairness, which also preserves which processes are enabled. */
static bool read_merge(struct reader *r, struct trailfile *trail) {
  if (take_optional(r, TRAILFILE_RULES, "legacy")) {
    trail->merging = TS_MERGE_LEGACY;
    if (!continue_head(r))
      return false;
  }
  trail->merges = take_word(r, "merge");
  if (trail->merges && trail->merging == TS_MERGE_DEFAULT && take_word(r, " fair"))
    trail->merging = TS_MERGE_FAIR;
  trail->merges_selects =
      trail->merges && trail->merging == TS_MERGE_DEFAULT && take_word(r, " select");
  return !trail->merges || continue_head(r);
}

/* Present only if a claim ran with the model. */
static bool read_claim(struct reader *r, struct trailfile *trail) {
  if (!take_optional(r, TRAILFILE_CLAIM, "claim "))
    return true;
  return take_text(r, &trail->claim) && continue_head(r) &&
         read_flag(r, "general", &trail->is_generalised);
}

static bool read_fairness(struct reader *r, struct trailfile *trail) {
  if (trail->claim == NULL || !take_optional(r, TRAILFILE_RULES, "fairness "))
    return true;
  if (take_word(r, "weak"))
    trail->fairness = SEARCH_WEAK;
  else if (take_word(r, "strong"))
    trail->fairness = SEARCH_STRONG;
  else
    return damaged(r, "'weak' or 'strong'");
  return continue_head(r);
}

static bool read_paths(struct reader *r, struct trailfile *trail) {
  struct {
    struct ts_path *at;
    uint32_t n, capacity;
  } paths = {0};
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } actions = {0};
  while (take_optional(r, TRAILFILE_PATHS, "path ")) {
    struct ts_path *path = ARENA_PUSH(r->arena, &paths);
    *path = (struct ts_path){.first = actions.n};
    if (!take_number(r, &path->choice))
      return false;
    for (; take_word(r, " "); path->n++)
      if (!take_number(r, ARENA_PUSH(r->arena, &actions)))
        return false;
    if (path->n == 0)
      return damaged(r, "the actions of the path");
    if (!continue_head(r))
      return false;
  }
  trail->paths = (struct ts_paths){paths.at, actions.at, paths.n};
  return paths.n > 0 || !(r->format.needs & TRAILFILE_PATHS) || damaged(r, "'path'");
}

/* Reads the names of the actions of the run, in ascending order. */
static bool read_statements(struct reader *r, struct trailfile *trail) {
  struct statements *s = &trail->statements;
  while (take_optional(r, TRAILFILE_STATEMENTS, "statement ")) {
    struct statement *own = ARENA_PUSH(r->arena, s);
    const uint32_t at = r->at;
    if (!take_number(r, &own->action))
      return false;
    if (s->n > 1 && own->action <= own[-1].action) {
      r->at = at;
      return damaged(r, "a higher number than in the line before");
    }
    if (!take_space(r) || !take_number(r, &own->rank) || !take_space(r) ||
        !take_text(r, &own->name) || !continue_head(r))
      return false;
  }
  return true;
}

/* An action, which must have a line "statement" if the trail has those. */
static bool take_action(struct reader *r, struct statements *s, uint32_t *action) {
  const uint32_t at = r->at;
  if (!take_number(r, action))
    return false;
  if (s->first == NULL)
    return true;
  *ARENA_PUSH(r->arena, &r->steps) = *action;
  if (statements_find(s, *action) != NULL)
    return true;
  r->at = at;
  return damaged(r, "the action of a line 'statement'");
}

/* Present only for a lasso. The line after it becomes current. */
static bool read_cycle(struct reader *r, struct search_trail *trail) {
  return !take_optional(r, TRAILFILE_CLAIM, "cycle ") ||
         (take_count(r, &trail->n_cycle, trail->n_events,
                     "a number of events from 1 to all of them") &&
          finish_line(r) && next_line(r, "'error'"));
}

/* Negative values are written modulo 2^32. */
static bool read_start(struct reader *r, struct trailfile *file) {
  uint32_t value;
  if (!take_word(r, " with"))
    return true;
  while (take_word(r, " ")) {
    if (!take_number(r, &value))
      return false;
    *ARENA_PUSH(r->arena, &file->start) = (int32_t)value;
  }
  return true;
}

static bool read_events(struct reader *r, struct trailfile *file) {
  struct search_trail *trail = &file->error.trail;
  struct statements *s = &file->statements;
  if (!need_word(r, "initial ", "'invariant' or 'initial'") ||
      !take_number(r, &trail->initial) || !read_start(r, file) || !finish_line(r) ||
      !next_line(r, "'events'") || !need_word(r, "events ", "'events'"))
    return false;
  uint32_t number_at = r->at;
  if (!take_number(r, &trail->n_events) || !finish_line(r))
    return false;
  /* An event takes at least four bytes of text: "0 0" and the newline. */
  if (trail->n_events > (r->source->length - r->at) / 4) {
    r->at = number_at;
    return damaged(r, "no more events than the file has lines");
  }
  trail->event = ARENA_ARRAY(r->arena, trail->n_events, struct ts_event);
  if (s->n > 0 || (r->format.needs & TRAILFILE_STATEMENTS) ||
      (trail->n_events == 0 && !(r->format.lacks & TRAILFILE_STATEMENTS)))
    s->first = ARENA_ARRAY(r->arena, trail->n_events + (size_t)1, uint32_t);
  for (uint32_t i = 0, inner; i < trail->n_events; i++) {
    if (!next_line(r, "an event") || !take_action(r, s, &trail->event[i].action) ||
        !take_space(r) || !take_number(r, &trail->event[i].choice))
      return false;
    while (s->first != NULL && take_word(r, " "))
      if (!take_action(r, s, &inner))
        return false;
    if (s->first != NULL)
      s->first[i + 1] = r->steps.n;
    if (!finish_line(r))
      return false;
  }
  s->step = r->steps.at;
  return true;
}

static bool take_kind(struct reader *r, enum search_error_kind *kind) {
  for (uint32_t k = SEARCH_NO_ERROR; k <= SEARCH_NOT_REVERSIBLE; k++)
    if (take_word(r, search_error_name((enum search_error_kind)k))) {
      *kind = (enum search_error_kind)k;
      return true;
    }
  return damaged(r, "the kind of the error");
}

static bool read_error(struct reader *r, struct search_error *error) {
  if (!next_line(r, "'error'") || !read_cycle(r, &error->trail) ||
      !need_word(r, "error ", "'error'") || !take_kind(r, &error->kind) || !take_space(r))
    return false;
  error->index = TS_NONE;
  if (!take_word(r, "-") && !take_number(r, &error->index))
    return false;
  error->in_last_event = take_word(r, " in");
  if (!error->in_last_event && !need_word(r, " after", "'in' or 'after'"))
    return false;
  if (error->in_last_event && error->trail.n_events == 0)
    return damaged(r, "'after', since there are no events");
  return finish_line(r);
}

/* The line after it becomes current. */
static bool read_cause(struct reader *r, struct trailfile *trail) {
  if (!next_line(r, "'end'"))
    return false;
  if (!take_optional(r, TRAILFILE_CAUSE, "cause "))
    return !(r->format.needs & TRAILFILE_CAUSE) || damaged(r, "'cause'");
  return take_text(r, &trail->cause) && finish_line(r) && next_line(r, "'end'");
}

/* A purpose has any number of remarks. The line after them becomes current. */
static bool read_remarks(struct reader *r, struct trailfile *trail) {
  if (!take_optional(r, TRAILFILE_PURPOSE, "purpose "))
    return !(r->format.needs & TRAILFILE_PURPOSE) || damaged(r, "'purpose'");
  if (!take_text(r, &trail->purpose))
    return false;
  for (uint32_t least = 1; finish_line(r) && next_line(r, "'end'");) {
    if (!take_word(r, "remark "))
      return true;
    struct remark *remark = ARENA_PUSH(r->arena, &trail->remarks);
    if (!take_number(r, &remark->step))
      return false;
    if (remark->step < least || remark->step > trail->error.trail.n_events)
      return damaged(r, "remarks about steps of the run, in their order");
    least = remark->step;
    if (!take_space(r) || !take_text(r, &remark->text))
      return false;
  }
  return false;
}

bool trailfile_read(struct arena *arena, struct diag *diag, const struct source *source,
                    const struct trailfile_format *formats, struct trailfile *trail) {
  struct reader r = {.arena = arena, .diag = diag, .source = source};
  *trail = (struct trailfile){0};
  if (!read_head(&r, formats, trail) || !read_options(&r, trail) ||
      !read_places(&r, &trail->places) || !read_merge(&r, trail) ||
      !read_flag(&r, "labels acceptance", &trail->acceptance) ||
      !read_flag(&r, "labels progress", &trail->progress) ||
      (!(r.format.lacks & TRAILFILE_PREMISES) &&
       !read_flag(&r, "premises", &trail->has_pairs)) ||
      !read_claim(&r, trail) || !read_fairness(&r, trail) || !read_paths(&r, trail) ||
      !read_statements(&r, trail) || !read_events(&r, trail) ||
      !read_error(&r, &trail->error) || !read_cause(&r, trail) || !read_remarks(&r, trail) ||
      !need_word(&r, "end", "'end'") || !finish_line(&r))
    return false;
  r.end = source->length;
  return r.at == source->length || damaged(&r, "nothing after 'end'");
}

/* ---- writing ---- */

static void write_escaped(FILE *out, const char *text) {
  for (const unsigned char *c = (const unsigned char *)text; *c != '\0'; c++)
    if (*c < 32 || *c == 127 || *c == '\\')
      fprintf(out, "\\x%02x", *c);
    else
      fputc(*c, out);
}

static void write_texts(FILE *out, const char *word, const char *const *text, uint32_t n) {
  for (uint32_t i = 0; i < n; i++) {
    fputs(word, out);
    write_escaped(out, text[i]);
    fputc('\n', out);
  }
}

static bool has_fairness(const struct trailfile *trail) {
  return (trail->fairness == SEARCH_WEAK || trail->fairness == SEARCH_STRONG) &&
         trail->error.trail.n_cycle > 0;
}

/* The text of the line "cause", which may be in `buffer`; NULL if there is none. */
static const char *cause_of(const struct trailfile *trail, char buffer[CAUSE_TEXT]) {
  if (trail->cause != NULL || trail->shape == NULL)
    return trail->cause;
  return cause_text(trail->shape, &trail->error, buffer) ? buffer : NULL;
}

/* Writes only the first lines: the format, the model, its options and the invariants. */
static void trailfile_write_head(FILE *out, const struct trailfile *trail) {
  fprintf(out, "cairn trail %d\nmodel %016llx ", TRAILFILE_FORMAT,
          (unsigned long long)trail->model_hash);
  write_escaped(out, trail->model);
  fputc('\n', out);
  write_texts(out, "option ", trail->option, trail->n_options);
  write_texts(out, "invariant ", trail->invariant, trail->n_invariants);
}

/* An event's choice counts the paths through its atomic sequence. If those are too many to
 * number, the trail names events by their paths: a line lists the actions inside one, after a
 * choice among the events that have these actions. */
static void write_paths(FILE *out, const struct ts_paths *paths) {
  for (uint32_t i = 0; i < paths->n; i++) {
    fprintf(out, "path %u", paths->at[i].choice);
    for (uint32_t k = 0; k < paths->at[i].n; k++)
      fprintf(out, " %u", paths->action[paths->at[i].first + k]);
    fputc('\n', out);
  }
}

/* fprintf() would take as long as a replay of the events. */
static void write_number(FILE *out, uint32_t number) {
  if (number >= 10)
    write_number(out, number / 10);
  putc_unlocked('0' + (int)(number % 10), out);
}

static void write_cell(void *out, uint32_t cell, int32_t value) {
  fputs(cell == 0 ? " with " : " ", out);
  write_number(out, (uint32_t)value);
}

static void write_events(FILE *out, const struct trailfile *trail) {
  const struct search_trail *run = &trail->error.trail;
  const struct statements *s = &trail->statements;
  for (uint32_t i = 0; i < s->n; i++) {
    fprintf(out, "statement %u %u ", s->at[i].action, s->at[i].rank);
    write_texts(out, "", &s->at[i].name, 1);
  }
  fprintf(out, "initial %u", run->initial);
  if (trail->shape != NULL && trail->shape->starts != NULL)
    starts_read(trail->shape->starts, run->initial, write_cell, out);
  fprintf(out, "\nevents %u\n", run->n_events);
  for (uint32_t i = 0; i < run->n_events; i++) {
    write_number(out, run->event[i].action);
    putc_unlocked(' ', out);
    write_number(out, run->event[i].choice);
    for (uint32_t k = 1; s->first != NULL && s->first[i] + k < s->first[i + 1]; k++) {
      putc_unlocked(' ', out);
      write_number(out, s->step[s->first[i] + k]);
    }
    putc_unlocked('\n', out);
  }
}

void trailfile_write(FILE *out, const struct trailfile *trail) {
  const struct search_error *error = &trail->error;
  char buffer[CAUSE_TEXT];
  const char *cause = cause_of(trail, buffer);
  trailfile_write_head(out, trail);
  if (trail->places > 0)
    fprintf(out, "places %u\n", trail->places);
  if (trail->merging == TS_MERGE_LEGACY)
    fputs("legacy\n", out);
  if (trail->merges)
    fputs(trail->merging == TS_MERGE_FAIR ? "merge fair\n"
          : trail->merges_selects         ? "merge select\n"
                                          : "merge\n",
          out);
  if (trail->acceptance)
    fputs("labels acceptance\n", out);
  if (trail->progress)
    fputs("labels progress\n", out);
  if (trail->has_pairs)
    fputs("premises\n", out);
  if (trail->claim != NULL)
    write_texts(out, "claim ", &trail->claim, 1);
  if (trail->is_generalised)
    fputs("general\n", out);
  if (has_fairness(trail))
    fprintf(out, "fairness %s\n", cycle_fairness_name(trail->fairness));
  write_paths(out, &trail->paths);
  write_events(out, trail);
  if (error->trail.n_cycle > 0)
    fprintf(out, "cycle %u\n", error->trail.n_cycle);
  fprintf(out, "error %s ", search_error_name(error->kind));
  if (error->index == TS_NONE)
    fputc('-', out);
  else
    fprintf(out, "%u", error->index);
  fprintf(out, " %s\n", error->in_last_event ? "in" : "after");
  write_texts(out, "cause ", &cause, cause != NULL);
  if (trail->purpose != NULL) {
    write_texts(out, "purpose ", &trail->purpose, 1);
    for (uint32_t i = 0; i < trail->remarks.n; i++) {
      fprintf(out, "remark %u ", trail->remarks.at[i].step);
      write_texts(out, "", &trail->remarks.at[i].text, 1);
    }
  }
  fputs("end\n", out);
}

/* ---- the trail of another model ---- */

/* Decides whether an existing trail file belongs to another model.
 *
 * A trail of another model, or of the same one with other options, must not be overwritten,
 * since the user may still need it. The comparison ignores the hash, because the model may have
 * been edited, and the properties (invariants, claims, formulas and their fairness).
 */

/* A reader of a trail's head: the lines before "initial", such as "model HASH FILE" and "option
 * NAME=VALUE". */
struct head {
  FILE *file;
  char *line;
  size_t capacity;
};

static bool starts_with(const char *line, const char *word) {
  return strncmp(line, word, strlen(word)) == 0;
}

/* The line `claim` says which claim has failed. The size of the buffers and the reading are
 * chosen by the check. */
static bool is_ignored(const char *option) {
  static const char *const name[] = {
      "claim=", "unfair=", "buffer=", "full-buffer=", "reading="};
  for (uint32_t i = 0; i < COUNT_OF(name); i++)
    if (starts_with(option, name[i]))
      return true;
  return false;
}

/* The next line that identifies the model, its options or the property, or NULL. */
static const char *next_head_line(struct head *head) {
  while (getline(&head->line, &head->capacity, head->file) > 0) {
    char *line = head->line;
    line[strcspn(line, "\n")] = '\0';
    if (starts_with(line, "initial "))
      return NULL;
    if (starts_with(line, "model ") || starts_with(line, "invariant ") ||
        starts_with(line, "claim ") ||
        (starts_with(line, "option ") && !is_ignored(line + strlen("option "))))
      return line;
  }
  return NULL;
}

/* A claim can fail in a finite run or in a cycle. Every other kind of error is a property. */
static enum search_error_kind property_of(enum search_error_kind kind) {
  return kind == SEARCH_ACCEPTANCE ? SEARCH_CLAIM : kind;
}

/* Reads on to the line of the error. */
static bool has_other_error(struct head *head, enum search_error_kind own) {
  while (own != SEARCH_NO_ERROR && getline(&head->line, &head->capacity, head->file) > 0) {
    if (!starts_with(head->line, "error "))
      continue;
    char *name = head->line + strlen("error ");
    name[strcspn(name, " ")] = '\0';
    for (enum search_error_kind kind = 0; kind <= SEARCH_NOT_REVERSIBLE; kind++)
      if (strcmp(name, search_error_name(kind)) == 0)
        return property_of(kind) != property_of(own);
  }
  return false;
}

/* True if the name says nothing of the model, as with /dev/fd/63. */
static bool is_stream(const char *name) {
  struct stat info;
  return strcmp(name, "<stdin>") == 0 || staged_descriptor(name) >= 0 ||
         (stat(name, &info) == 0 && !S_ISREG(info.st_mode));
}

/* Compares two "model" lines by file. Models from streams are compared by hash. */
static bool is_same_model(const char *a, const char *b) {
  const size_t hash = strlen("model 0123456789abcdef ");
  if (strlen(a) < hash || strlen(b) < hash || is_stream(a + hash))
    return strcmp(a, b) == 0;
  return source_same_file(a + hash, b + hash);
}

/* Compares two "model" lines without the working directory: the hash or the name must agree. */
static bool has_same_text_or_name(const char *a, const char *b) {
  const size_t hash = strlen("model 0123456789abcdef ");
  return strncmp(a, b, hash) == 0 || (strlen(a) >= hash && strlen(b) >= hash &&
                                      !is_stream(a + hash) && strcmp(a + hash, b + hash) == 0);
}

typedef bool same_model(const char *a, const char *b);

/* After an edit, a check replaces its trail even if it now finds another kind of error. */
// NOLINTBEGIN(clang-analyzer-unix.Malloc): the caller frees the lines
static bool differ(struct head *a, struct head *b, enum search_error_kind kind_of_b,
                   same_model *is_same) {
  bool is_edited = false;
  for (;;) {
    const char *one = next_head_line(a), *other = next_head_line(b);
    if (one == NULL || other == NULL)
      return one != other || (!is_edited && has_other_error(a, kind_of_b));
    if (starts_with(one, "model ") ? !is_same(one, other) : strcmp(one, other) != 0)
      return true;
    is_edited |= strncmp(one, other, strlen("model 0123456789abcdef")) != 0;
  }
}

static bool is_other(const char *path, const struct trailfile *trail, same_model *is_same) {
  struct head existing = {.file = fopen(path, "r")}, own = {0};
  struct capture head = {0};
  if (existing.file != NULL && capture_open(&head)) {
    trailfile_write_head(head.out, trail);
    write_texts(head.out, "claim ", &trail->claim, trail->claim != NULL);
  }
  char *text = capture_close(&head);
  if (text != NULL)
    own.file = fmemopen(text, head.size, "r");
  const bool other = existing.file != NULL &&
                     getline(&existing.line, &existing.capacity, existing.file) > 0 &&
                     starts_with(existing.line, "cairn trail ") &&
                     (own.file == NULL || differ(&existing, &own, trail->error.kind, is_same));
  if (own.file != NULL)
    fclose(own.file);
  if (existing.file != NULL)
    fclose(existing.file);
  free(own.line);
  free(existing.line);
  free(text);
  return other;
}
// NOLINTEND(clang-analyzer-unix.Malloc)

bool trailfile_is_other(const char *path, const struct trailfile *trail) {
  return is_other(path, trail, is_same_model);
}

bool trailfile_is_other_run(const char *path, const struct trailfile *trail) {
  return is_other(path, trail, has_same_text_or_name);
}
