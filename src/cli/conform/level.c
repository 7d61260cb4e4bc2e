/* level.c - finds out whether the model prints a log level. See conform.h.
 *
 * The answers depend only on the model and the options, so all logs share them.
 */
#include "cli/conform/conform.h"

#include <assert.h>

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

/* True if another print may continue its last line. A null character ends a print early, and a
 * newline after % is taken for a conversion. */
static bool may_leave_line_unfinished(const char *format) {
  bool has_begun = false;
  for (const char *c = format; *c != '\0'; c++) {
    if (*c == '%' && c[1] != '\0') {
      if (*++c == 'c')
        return true;
      has_begun = true;
    } else if (*c != ' ' && *c != '\t') {
      has_begun = *c != '\n' && *c != '\r';
    }
  }
  return has_begun;
}

static bool may_print_in_pieces(const struct ts_notes *notes) {
  for (uint32_t i = 0; i < notes->n_statements; i++) {
    const char *format = notes->statement[i].format;
    if (format != NULL && may_leave_line_unfinished(format))
      return true;
  }
  return false;
}

static bool any_may_match(const struct patterns *patterns, struct format_list *formats) {
  for (uint32_t i = 0; i < patterns->n; i++)
    if (pattern_may_match(patterns->at[i], words_may_occur, formats))
      return true;
  return false;
}

/* A line that stands whole in a format is tested itself. Any other can have a level only if
 * both options may match it. */
static bool formats_allow_level(const struct log_check *c) {
  struct runs *r = c->runs;
  const bool has_pieces = may_print_in_pieces(r->notes);
  struct format_list varying = {.runs = r};
  for (uint32_t i = 0; i < r->notes->n_statements; i++) {
    const char *format = r->notes->statement[i].format;
    if (format == NULL)
      continue;
    if (has_pieces || strchr(format, '%') != NULL)
      *ARENA_PUSH(c->arena, &varying) = format;
    else if (has_level(&r->lines, format))
      return true;
  }
  return varying.n > 0 && any_may_match(&r->lines.only, &varying) &&
         any_may_match(&r->lines.ignore, &varying);
}

void level_read_formats(const struct log_check *c) {
  if (c->level->answer == LEVEL_UNKNOWN)
    c->level->answer = formats_allow_level(c) ? LEVEL_POSSIBLE : LEVEL_ABSENT;
}

/* ---- runs ---- */

/* Accepts every line, and counts the first that has a level. It also records that, since the
 * event may have no successor. */
static bool read_line(void *check, struct line_cursor *cursor, const char *, bool, uint32_t) {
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

static bool end_search(void *, const struct search_trail *) {
  return false;
}

enum level_answer level_search(struct log_check *c) {
  struct runs *r = c->runs;
  struct level_facts *facts = c->level;
  assert(facts->answer != LEVEL_UNKNOWN);
  if (facts->answer != LEVEL_POSSIBLE)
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
                                "ignored text is incomplete: %s; to avoid that search, drop "
                                "lines with --ignore instead",
                                r->limit);
  /* A later search may have more process slots, or allow longer lines. */
  if (!r->lacks_slots && r->lines.limit == NULL)
    facts->answer = LEVEL_UNDECIDED;
  return LEVEL_UNDECIDED;
}
