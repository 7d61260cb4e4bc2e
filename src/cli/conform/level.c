/* level.c - finds out whether the model prints a log level. See conform.h.
 *
 * The answers depend only on the model and the options, so all logs share them.
 */
#include "cli/conform/conform.h"

enum {
  TRIED_VALUES = 256,  /* from 0: all names of an mtype, and all characters */
  TRIED_ARGUMENTS = 32 /* of one print; later ones print nothing */
};

/* ---- formats ---- */

static bool has_level(struct lines *lines, const char *text) {
  for (size_t n; *(text += strspn(text, "\r\n")) != '\0'; text += n) {
    n = strcspn(text, "\r\n");
    lines_select(lines, text, n);
    if (lines->latest.needs_ignored)
      return true;
  }
  return false;
}

/* True if text follows the last newline. Another print may then complete a level. */
static bool leaves_line_unfinished(const char *format) {
  const char *newline = strrchr(format, '\n');
  const char *tail = newline == NULL ? format : newline + 1;
  return tail[strspn(tail, " \t\r")] != '\0';
}

/* Gives all arguments the same value. */
static bool format_may_have_level(struct lines *lines, const char *format) {
  const int32_t n_values = strchr(format, '%') == NULL ? 1 : TRIED_VALUES;
  int32_t argument[TRIED_ARGUMENTS];
  for (int32_t value = 0; value < n_values; value++) {
    for (int i = 0; i < TRIED_ARGUMENTS; i++)
      argument[i] = value;
    const struct inside_note print = {.n_values = TRIED_ARGUMENTS, .value = argument};
    if (has_level(lines, lines_format(lines, format, &print)))
      return true;
  }
  return leaves_line_unfinished(format);
}

bool level_fits_formats(const struct log_check *c) {
  struct runs *r = c->runs;
  struct level_facts *facts = c->level;
  if (facts->has_read_formats)
    return facts->fits_formats;
  for (uint32_t i = 0; i < r->notes->n_statements && !facts->fits_formats; i++) {
    const char *format = r->notes->statement[i].format;
    facts->fits_formats = format != NULL && format_may_have_level(&r->lines, format);
  }
  facts->has_read_formats = true;
  return facts->fits_formats;
}

/* ---- runs ---- */

/* Accepts every line, and counts the first that has a level. It also records that, since the
 * event may have no successor. */
static bool read_line(void *check, struct line_cursor *cursor, const char *text, bool is_whole,
                      uint32_t statement) {
  (void)text, (void)is_whole, (void)statement;
  const struct log_check *c = check;
  cursor->count = c->runs->lines.latest.needs_ignored;
  if (c->runs->exploration.is_auditing)
    c->runs->lines.is_uncached = true;
  else if (cursor->count > 0)
    c->level->answer = LEVEL_PRINTED;
  return true;
}

/* An unfinished line counts too, since the run may never end it. But if it holds nothing else,
 * the level may be the beginning of another word, unless the run stops here. */
static bool has_printed_level(void *check) {
  const struct log_check *c = check;
  struct lines *lines = &c->runs->lines;
  const bool has_rest = lines_unfinished(lines, runs_position(c->runs)) != NULL;
  if (lines->latest.needs_ignored && (has_rest || !runs_fire_all(&c->runs->reduced, NULL)))
    c->level->answer = LEVEL_PRINTED;
  return c->level->answer == LEVEL_PRINTED;
}

static bool end_search(void *check, const struct search_trail *path) {
  (void)check, (void)path;
  return false;
}

enum level_answer level_search(struct log_check *c) {
  struct runs *r = c->runs;
  struct level_facts *facts = c->level;
  if (facts->answer != LEVEL_NOT_SEARCHED)
    return facts->answer;
  lines_begin(&r->lines, (struct line_reader){read_line, c, .last = 1, .longest = c->longest,
                                              .reads_emptied = true});
  const struct runs_query query = {.view = &r->reduced,
                                   .order = EXPLORATION_FURTHEST,
                                   .is_proof = true,
                                   .wants = has_printed_level,
                                   .take = end_search,
                                   .context = c};
  const enum exploration_outcome outcome = runs_search(r, &query);
  if (facts->answer == LEVEL_PRINTED)
    return LEVEL_PRINTED;
  if (outcome == EXPLORATION_COMPLETE)
    return facts->answer = LEVEL_ABSENT;
  facts->message = arena_printf(r->loaded.arena,
                                "the search for a line of the model that --only selects by "
                                "ignored text is incomplete: %s",
                                r->limit);
  /* A later search may have more process slots, or allow longer lines. */
  if (!r->lacks_slots && r->lines.limit == NULL)
    facts->answer = LEVEL_UNDECIDED;
  return LEVEL_UNDECIDED;
}
