/* findings.c - the report of `cairn mutate`, as text, diagnostics and JSON. See campaign.h. */
#include "cli/mutate/campaign.h"

#include "cli/common/json_head.h"
#include "options/errors.h"

#include "base/clock.h"
#include "report/format/json.h"
#include "report/format/style.h"

#include <string.h>

enum { LINE_WIDTH = 400 }; /* bytes that are quoted */

static const struct {
  const char *words, *explanation;
} results[MUTANT_RESULTS] = {
    {"unnoticed", "every property still holds"},
    {"noticed", "each counts for the first property that was found to fail"},
    {"undecided",
     "their checks were cut short or not begun; raise the limits, or check one alone with "
     "--mutant N"},
    {"only taking behaviour away",
     "processes wait longer or forever, which no safety property notices; add a liveness "
     "property, or --reachable"},
    {"in bookkeeping",
     "only properties read this data; if it is the model's result, they are too weak"},
    {"only in printing", "they change what the model prints, and nothing else"},
    {"without effect", "the model behaves as before"},
    {"accepted", "by a comment in the model"},
    {"in the baseline", "they are unnoticed or undecided, but not new"},
    {"skipped", "by --skip, or a comment in the model"},
    {"invalid", "the changed text is no model, or the options do not apply to it"}};

static const char *meaning_of(const struct mutant *m) {
  static const char *const meaning[MUTATION_KINDS] = {
      "a property about its effect is missing, or the statement is not needed",
      "a property about what it prevents is missing, or the guard is not needed",
      "a property about the bound is missing, or the exact bound does not matter",
      "a property about the interleavings is missing, or the steps need not be atomic",
      "a property about the order is missing, or either order works",
      "a property about this operand is missing, or it is not needed"};
  if (m->was_noticed && m->is_same)
    return "the baseline has this change as noticed, but no check reaches a state in which it "
           "makes a difference";
  if (m->was_noticed)
    return "the baseline has this change as noticed, so a property has become weaker, or the "
           "code needless";
  if (m->impact == MUTATION_BOOKKEEPING)
    return "only properties read this data, and they have noticed no change at all: make them "
           "stronger";
  return m->impact == MUTATION_UNREAD ? "no guard or property depends on this value: check it "
                                        "in a property, or delete it"
                                      : meaning[m->change->kind];
}

/* Why a mutant has no effect, or is not decided; otherwise NULL. */
static const char *reason_of(const struct mutant *m) {
  const enum mutation_kind kind = m->change->kind;
  if (m->result != MUTANT_NO_EFFECT)
    return m->is_verified || m->result == MUTANT_NOTICED || m->result == MUTANT_INVALID
               ? NULL
               : m->reason;
  if (!m->is_same)
    return kind == MUTATION_SPLIT ? "no path through the sequence has two shared accesses"
                                  : "nothing reads a value that it changes";
  if (kind == MUTATION_WEAKEN)
    return "the guard holds whenever a process gets there";
  if (kind == MUTATION_DROP)
    return "the operand never decides the condition";
  return strstr(m->change->detector, "assert(false)") == m->change->detector
             ? "the statement never runs"
             : "the variable has this value whenever the statement runs";
}

/* ---- properties ---- */

struct scores {
  struct score {
    const char *property;
    uint32_t noticed;
  } *at;
  uint32_t n, capacity;
};

static struct score *score_of(struct arena *arena, struct scores *all, const char *property) {
  for (uint32_t i = 0; i < all->n; i++)
    if (strcmp(all->at[i].property, property) == 0)
      return &all->at[i];
  *ARENA_PUSH(arena, all) = (struct score){property, 0};
  return &all->at[all->n - 1];
}

static struct scores scores_of(const struct campaign *c) {
  struct arena *arena = c->loaded.arena;
  struct scores all = {0};
  for (uint32_t i = 0; i < c->suite.n; i++)
    for (const char *at = c->suite.at[i].model.text[CHILD_PROPERTIES];
         at != NULL && *at != '\0'; at = strchr(at, '\n') + 1)
      score_of(arena, &all, arena_text(arena, at, strcspn(at, "\n")));
  for (uint32_t i = 0; i < c->n; i++)
    if (c->mutant[i].property != NULL)
      score_of(arena, &all, c->mutant[i].property)->noticed++;
  return all;
}

/* ---- text ---- */

static void print_lines(const struct campaign *c, char sign, const char *text) {
  const bool color = config_color(c->o, stdout);
  const struct source *s = source_make(c->loaded.arena, "", text, (uint32_t)strlen(text));
  for (uint32_t i = 0; i < s->n_lines; i++) {
    const struct span line = mutant_lines((struct span){s, s->line[i], s->line[i]});
    const char *code = mutant_quote(c->loaded.arena, line, LINE_WIDTH);
    if (*code == '\0' && i > 0)
      continue;
    printf("    %s%c ", style_on(color, sign == '-' ? STYLE_DIM : STYLE_NAME), sign);
    fail_print_clean(stdout, code);
    printf("%s\n", style_off(color));
  }
}

static void print_mutant(const struct campaign *c, const struct mutant *m, bool shows_lines) {
  struct arena *arena = c->loaded.arena;
  const struct span span = m->change->span;
  const struct ts_position at = ir_position(m->change->subject);
  fail_print_clean(stdout, arena_printf(arena, "  %s:%u: %s (mutant %u)", at.file, at.line,
                                        mutant_description(c->loaded.arena, m), m->number));
  putchar('\n');
  if (reason_of(m) != NULL)
    printf("    %s%s\n", m->result > MUTANT_NO_EFFECT ? "undecided: " : "", reason_of(m));
  if (!shows_lines)
    return;
  struct span lines = mutant_lines(span);
  lines.begin = span.begin - lines.begin > LINE_WIDTH / 2 ? span.begin : lines.begin;
  print_lines(c, '-', mutation_text(arena, lines));
  print_lines(c, '+', mutant_edit(arena, lines, span, m->change->text));
  if (m->result == MUTANT_UNNOTICED)
    printf("    %s\n", meaning_of(m));
}

static void print_scores(const struct campaign *c) {
  const struct scores all = scores_of(c);
  for (uint32_t i = 0; i < all.n; i++) {
    printf("%5u  %s\n", all.at[i].noticed, all.at[i].property);
    for (const struct mutant *m = c->mutant;
         m < c->mutant + c->n && c->o->value[OPTION_VERBOSE].given; m++)
      if (m->property != NULL && strcmp(m->property, all.at[i].property) == 0) {
        fputs("       ", stdout);
        print_mutant(c, m, false);
      }
  }
}

static void print_group(const struct campaign *c, enum mutant_result r) {
  const bool color = config_color(c->o, stdout), is_single = c->o->value[OPTION_MUTANT].given;
  const bool has_scores = r == MUTANT_NOTICED && !is_single;
  if (campaign_count(c, r) == 0 && !has_scores)
    return;
  printf("%s%u %s:%s %s\n",
         style_on(color, r == MUTANT_UNNOTICED ? STYLE_BAD
                         : r == MUTANT_NOTICED ? STYLE_GOOD
                                               : STYLE_WARN),
         campaign_count(c, r), results[r].words, style_off(color),
         is_single && r == MUTANT_NOTICED ? c->mutant->property : results[r].explanation);
  if (has_scores)
    print_scores(c);
  const bool is_listed = r == MUTANT_KNOWN || r == MUTANT_SKIPPED
                             ? is_single || c->o->value[OPTION_VERBOSE].given
                             : !has_scores;
  for (const struct mutant *m = c->mutant; m < c->mutant + c->n && is_listed; m++)
    if (m->result == r)
      print_mutant(c, m, is_single || r == MUTANT_UNNOTICED);
  putchar('\n');
  if (is_single && c->mutant->report != NULL)
    printf("%s\n", c->mutant->report);
}

static const char *describe_unchecked(struct arena *arena, const struct unchecked_change *u) {
  const struct source *s = source_make(arena, "", u->text, (uint32_t)strlen(u->text));
  return arena_printf(arena, "%s '%s': %s", mutant_kind_name(u->kind),
                      mutant_quote(arena, (struct span){s, 0, s->length}, MUTANT_QUOTE_WIDTH),
                      u->reason);
}

static void print_unchecked(const struct campaign *c) {
  struct arena *arena = c->loaded.arena;
  const bool color = config_color(c->o, stdout);
  printf("%s%u no longer checked:%s the baseline has these changes as noticed; restore their "
         "test line or options, delete the code, or write the baseline again\n",
         style_on(color, STYLE_BAD), c->unchecked.n, style_off(color));
  for (uint32_t i = 0; i < c->unchecked.n; i++) {
    const struct ts_position at = ir_position(c->unchecked.at[i].span);
    fail_print_clean(stdout, arena_printf(arena, "  %s:%u: %s", at.file, at.line,
                                          describe_unchecked(arena, &c->unchecked.at[i])));
    putchar('\n');
  }
  putchar('\n');
}

void campaign_print(struct campaign *c) {
  if (c->unchecked.n > 0 && !c->o->value[OPTION_QUIET].given)
    print_unchecked(c);
  for (enum mutant_result r = 0; r < MUTANT_RESULTS && !c->o->value[OPTION_QUIET].given; r++)
    print_group(c, r);
  printf("%u change%s", c->n, number_plural(c->n));
  for (enum mutant_result r = 0; r < MUTANT_RESULTS; r++)
    if (r <= MUTANT_NOTICED || campaign_count(c, r) > 0)
      printf("%s %u %s", r == 0 ? ":" : ",", campaign_count(c, r), results[r].words);
  if (c->unchecked.n > 0)
    printf("; %u of the baseline no longer checked", c->unchecked.n);
  putchar('\n');
}

/* ---- for programs ---- */

/* Each has a list of its own, since a list keeps only its first few messages. */
void campaign_print_diagnostics(struct campaign *c) {
  for (uint32_t i = 0; i < c->unchecked.n; i++) {
    struct diag *diag = diag_open(c->loaded.arena);
    diag_add(diag, DIAG_WARNING, c->unchecked.at[i].span, "no longer checked: %s",
             describe_unchecked(c->loaded.arena, &c->unchecked.at[i]));
    loaded_print_diag(&c->loaded, diag);
  }
  for (uint32_t i = 0; i < c->n; i++) {
    const struct mutant *m = &c->mutant[i];
    struct diag *diag = diag_open(c->loaded.arena);
    if (m->result == MUTANT_NOTICED || m->result > MUTANT_RESTRICTS)
      continue;
    diag_add(diag, m->result == MUTANT_UNNOTICED ? DIAG_WARNING : DIAG_REMARK,
             m->change->subject, "%s: %s (mutant %u)", results[m->result].words,
             mutant_description(c->loaded.arena, m), m->number);
    loaded_print_diag(&c->loaded, diag);
  }
}

static void write_mutant(const struct campaign *c, const struct mutant *m, struct json *json) {
  const struct mutation *change = m->change;
  const struct ts_position at = ir_position(change->subject);
  const struct span lines = mutant_lines(change->span);
  struct arena *arena = arena_open_nested(c->loaded.arena);
  json_open_object(json, NULL, true);
  json_put_unsigned(json, "number", m->number);
  json_put_string(json, "file", at.file);
  json_put_unsigned(json, "line", at.line);
  json_put_unsigned(json, "column", at.column);
  json_put_string(json, "kind", mutant_kind_name(change->kind));
  json_put_string(json, "result", mutant_result_name(m->result));
  json_put_string(json, "property", m->property);
  json_put_string(json, "reason", reason_of(m));
  json_put_bool(json, "replayed", m->is_replayed);
  json_put_string(json, "description", mutant_description(arena, m));
  json_put_unsigned(json, "first_line", ir_position(lines).line);
  json_put_string(json, "before", mutation_text(arena, lines));
  json_put_string(json, "after", mutant_edit(arena, lines, change->span, change->text));
  json_close_object(json);
  arena_close(arena);
}

static void write_unchecked(const struct unchecked_change *u, struct json *json) {
  const struct ts_position at = ir_position(u->span);
  json_open_object(json, NULL, true);
  json_put_string(json, "file", at.file);
  json_put_unsigned(json, "line", at.line);
  json_put_string(json, "kind", mutant_kind_name(u->kind));
  json_put_string(json, "text", u->text);
  json_put_string(json, "reason", u->reason);
  json_close_object(json);
}

void campaign_write_json(void *campaign, FILE *out) {
  const struct campaign *c = campaign;
  const struct scores all = scores_of(c);
  struct json json;
  json_begin_with_head(&json, out, c->o->operand[0]);
  json_put_string(&json, "verdict", outcome_verdict_name(c->verdict));
  json_put_real(&json, "seconds", clock_now() - c->began);
  json_open_array(&json, "test_lines", true);
  for (uint32_t i = 0; i < c->suite.n; i++)
    if (c->suite.at[i].line != NULL && !c->suite.at[i].is_for_deadlocks)
      json_put_string(&json, NULL, c->suite.at[i].words);
  json_close_array(&json);
  json_open_array(&json, "properties", false);
  for (uint32_t i = 0; i < all.n; i++) {
    json_open_object(&json, NULL, true);
    json_put_string(&json, "name", all.at[i].property);
    json_put_unsigned(&json, "noticed", all.at[i].noticed);
    json_close_object(&json);
  }
  json_close_array(&json);
  json_open_array(&json, "mutants", false);
  for (uint32_t i = 0; i < c->n; i++)
    write_mutant(c, &c->mutant[i], &json);
  json_close_array(&json);
  json_open_array(&json, "unchecked", false);
  for (uint32_t i = 0; i < c->unchecked.n; i++)
    write_unchecked(&c->unchecked.at[i], &json);
  json_close_array(&json);
  json_open_array(&json, "failed_test_lines", true);
  for (uint32_t i = 0; i < c->failed.n; i++)
    json_put_string(&json, NULL, c->failed.at[i].line);
  json_close_array(&json);
  json_close_object(&json);
  json_end(&json);
}
