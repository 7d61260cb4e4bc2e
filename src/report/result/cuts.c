/* cuts.c - see cuts.h. */
#include "report/result/cuts.h"

#include "report/trail/steps_label.h"

#include <string.h>

enum { MAX_LINES = 4, OPTION_WIDTH = 40 };

/* Values come before options. */
static int compare(const struct cuts_entry *a, const struct cuts_entry *b) {
  const int by_kind = (a->kind == TS_CUT_OPTION) - (b->kind == TS_CUT_OPTION);
  const int order = by_kind != 0 ? by_kind : strcmp(a->file, b->file);
  if (order != 0 || a->line != b->line)
    return order != 0 ? order : a->line < b->line ? -1 : 1;
  return (a->column > b->column) - (a->column < b->column);
}

static bool is_same(const struct cuts_entry *a, const struct cuts_entry *b) {
  return a->kind == b->kind &&
         (a->kind == TS_CUT_OPTION ? compare(a, b) == 0 : strcmp(a->name, b->name) == 0);
}

/* Copies at most `width` bytes, and only whole characters. */
static void copy(char *to, const char *text, size_t width) {
  size_t n = strlen(text);
  const bool is_long = n > width;
  if (is_long)
    for (n = width - strlen("…"); n > 0 && (text[n] & 0xC0) == 0x80;)
      n--;
  snprintf(to, width + 1, "%.*s%s", (int)n, text, is_long ? "…" : "");
}

void cuts_add(struct cuts *c, const struct ts_cut *cut, int32_t value, int32_t kept) {
  struct cuts_entry e = {cut->kind, "",  "", cut->position.line, cut->position.column,
                         value,     kept};
  copy(e.name, cut->name, cut->kind == TS_CUT_OPTION ? OPTION_WIDTH : sizeof e.name - 1);
  copy(e.file, cut->position.file, sizeof e.file - 1);
  uint32_t i = 0;
  while (i < c->n && !is_same(&c->at[i], &e))
    i++;
  c->has_more |= i == CUTS_MAX;
  i = MIN_OF(i, CUTS_MAX - 1);
  if (i < c->n && compare(&c->at[i], &e) <= 0)
    return;
  c->n = MAX_OF(c->n, i + 1);
  for (; i > 0 && compare(&c->at[i - 1], &e) > 0; i--)
    c->at[i] = c->at[i - 1];
  c->at[i] = e;
}

static uint32_t count(const struct outcome *run) {
  const bool is_proof = run->verdict == OUTCOME_VERIFIED || outcome_is_unreachable(run);
  return is_proof && run->cuts != NULL ? run->cuts->n : 0;
}

struct sentence {
  char at[200];
};

static struct sentence sentence_of(const struct cuts_entry *e) {
  struct sentence s;
  if (e->kind == TS_CUT_OPTION)
    snprintf(s.at, sizeof s.at, "a d_step passes over the executable option '%s'", e->name);
  else if (e->kind == TS_CUT_RESULT)
    snprintf(s.at, sizeof s.at, "%s wraps around to %d", e->name, (int)e->value);
  else if (e->kind == TS_CUT_FIELD)
    snprintf(s.at, sizeof s.at, "%s wraps around: %d does not fit", e->name, (int)e->value);
  else
    snprintf(s.at, sizeof s.at, "%s wraps around: %d becomes %d", e->name, (int)e->value,
             (int)e->kept);
  return s;
}

void cuts_print(const struct outcome *run, const char *head, FILE *out) {
  const uint32_t n = count(run), shown = n > MAX_LINES ? MAX_LINES - 1 : n;
  for (uint32_t i = 0; i < shown; i++) {
    const struct cuts_entry *e = &run->cuts->at[i];
    fprintf(out, "%snote: %s (%s:%u)\n", head, sentence_of(e).at, e->file, e->line);
  }
  if (shown < n)
    fprintf(out, "%snote: %s%u more such notes, which --json lists\n", head,
            run->cuts->has_more ? "over " : "", n - shown);
}

void cuts_write(const struct outcome *run, struct json *json) {
  json_open_array(json, "notes", false);
  for (uint32_t i = 0; i < count(run); i++) {
    const struct cuts_entry *e = &run->cuts->at[i];
    json_open_object(json, NULL, true);
    json_put_string(json, "kind", e->kind == TS_CUT_OPTION ? "d-step" : "wrap");
    json_put_string(json, "message", sentence_of(e).at);
    steps_write_position(json, &(struct ts_position){e->file, e->line, e->column});
    json_close_object(json);
  }
  json_close_array(json);
}
