/* only.c - keeps --only from making a mismatch of a correct log. See conform.h.
 *
 * --only selects the model's lines as it does the log's. That fails if it relies on text that
 * the model does not print: a level that --ignore removes, or an id that --bind replaces. It
 * then selects in the log alone, and all lines of the model count. No line of the model is
 * hidden because the log's was dropped, since that could also hide a line that is missing.
 */
#include "cli/conform/conform.h"

#include "base/exit_status.h"

#include <ctype.h>
#include <xxhash.h>

enum { BUDGET_PART = 32 }; /* of the memory limit, for the dropped lines */

/* ---- dropped lines ---- */

/* Under --bind, the hash is that of the line without its matches and digits. */
static uint64_t hash_of(const struct log_check *c, const char *key, char *line) {
  const struct patterns *bound = &c->format->bound;
  size_t n = 0;
  for (uint32_t i = 0; i < bound->n; i++)
    pattern_remove(bound->at[i], line);
  for (const char *at = line; *at != '\0'; at++)
    if (bound->n == 0 || !isdigit((unsigned char)*at))
      line[n++] = *at;
  return XXH3_64bits_withSeed(line, n, key == NULL ? 0 : XXH3_64bits(key, strlen(key)));
}

bool only_wants_dropped(const struct log_check *c) {
  const struct option_value *v = c->runs->o->value;
  return (v[OPTION_IGNORE].given || v[OPTION_BIND].given) &&
         c->dropped.n * sizeof *c->dropped.at <
             budget_limit(arena_budget(c->arena)) / BUDGET_PART;
}

void only_note_dropped(struct log_check *c, struct log_place place, const char *key,
                       char *line) {
  const uint64_t hash = hash_of(c, key, line);
  *ARENA_PUSH(c->arena, &c->dropped) = (struct dropped_line){place, hash};
}

/* True if a line lies between the last explained line of its file and the next. */
static bool is_at_cut(const struct log_check *c, struct log_place place) {
  const struct next_line *next = &c->result->next[place.file];
  return place.number > next->previous && (next->is_explained || place.number < next->number);
}

/* A mismatch says nothing about the program if the line that the model needs was dropped. */
static void blame_dropped(const struct log_check *c) {
  const struct conformance *r = c->result;
  for (const struct alternative *a = r->alternative; a < r->alternative + r->n_alternatives;
       a++) {
    const uint64_t hash = hash_of(c, r->key, arena_text(c->arena, a->text, strlen(a->text)));
    for (uint32_t i = 0; i < c->dropped.n; i++) {
      const struct log_place place = c->dropped.at[i].place;
      if (c->dropped.at[i].hash != hash || !is_at_cut(c, place))
        continue;
      loaded_fail(&c->runs->loaded, EXIT_INVALID,
                  "%s:%u: --only drops this line, but not the model's '%.100s', and the log "
                  "does not conform without it; select by text that both print",
                  c->file[place.file].name, place.number, a->text);
      return;
    }
  }
}

/* ---- the lines to which --only applies ---- */

/* Takes over the outcome of a copy of the check. */
static void adopt(struct log_check *c, const struct log_check *copy) {
  struct conformance *result = c->result;
  *result = *copy->result;
  *c = *copy;
  c->result = result;
}

/* --only may still select some lines of the model. So unless the search rules that out, a log
 * that does not conform is also checked as usual, and the result that explains more stands. */
static void match_in_log_alone(struct log_check *c) {
  struct lines *lines = &c->runs->lines;
  struct conformance *result = c->result, other = *result;
  struct log_check usual = *c;
  lines->takes_all = result->selects_in_log_alone = true;
  lines->has_wanted = false;
  match_log(c);
  lines->takes_all = false;
  if (result->verdict == CONFORM_YES || (!lines->has_wanted && result->n_explained > 0))
    return;
  usual.result = &other;
  match_log(&usual);
  if (other.verdict == CONFORM_YES || other.n_explained > result->n_explained)
    adopt(c, &usual);
}

/* True if the log conforms with --only applied to the model's lines. That stands whether or not
 * the model prints a level. Otherwise `c` is unchanged. */
static bool try_as_usual(struct log_check *c) {
  struct conformance other = *c->result;
  struct log_check usual = *c;
  usual.result = &other;
  usual.skips_explanation = true;
  match_log(&usual);
  if (other.verdict != CONFORM_YES)
    return false;
  usual.skips_explanation = false;
  adopt(c, &usual);
  return true;
}

/* For a log whose lines are selected by a level (level.c). */
static void match_by_level(struct log_check *c) {
  level_read_formats(c);
  const bool is_known = c->level->answer == LEVEL_ABSENT || c->level->answer == LEVEL_PRINTED;
  if (!is_known && try_as_usual(c))
    return;
  const enum level_answer answer = level_search(c);
  if (answer == LEVEL_PRINTED)
    match_log(c);
  else if (answer == LEVEL_ABSENT)
    match_in_log_alone(c);
  else
    c->result->message = c->level->message;
}

void only_match_log(struct log_check *c) {
  if (c->only_needs_ignored)
    match_by_level(c);
  else if (c->only_needs_bound)
    match_in_log_alone(c);
  else
    match_log(c);
  if (c->result->verdict == CONFORM_MISMATCH && c->result->selects_in_log_alone)
    blame_dropped(c);
}
