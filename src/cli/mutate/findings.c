/* findings.c - the report of `cairn mutate`, as text, diagnostics and JSON. See campaign.h. */
#include "cli/mutate/campaign.h"

#include "options/errors.h"

#include "base/clock.h"
#include "report/format/json.h"
#include "report/format/style.h"

#include <string.h>

enum { QUOTE_WIDTH = 60, LINE_WIDTH = 400 }; /* bytes of a statement, and of a line */

static const struct {
  const char *name, *words, *explanation;
} results[MUTANT_RESULTS] = {
    {"unnoticed", "unnoticed", "every property still holds"},
    {"noticed", "noticed", "each counts for the first property that was found to fail"},
    {"undecided", "undecided",
     "their checks were cut short or not begun; raise the limits, or check one alone with "
     "--mutant N"},
    {"restricts", "only taking behaviour away",
     "processes wait longer or forever, which no safety property notices; add a liveness "
     "property, or --reachable"},
    {"bookkeeping", "in bookkeeping",
     "only properties read this data; if it is the model's result, they are too weak"},
    {"no-effect", "without effect",
     "the value is not used, the step never runs or never changes anything, or the sequence "
     "has only one "
     "shared access"},
    {"accepted", "accepted", "by a comment in the model"},
    {"invalid", "invalid", "the changed text is no model, or the options do not apply to it"}};

static const char *meaning_of(const struct mutant *m) {
  static const char *const meaning[MUTATION_KINDS] = {
      "a property about its effect is missing, or the statement is not needed",
      "a property about what it prevents is missing, or the guard is not needed",
      "a property about the bound is missing, or the exact bound does not matter",
      "a property about the interleavings is missing, or the steps need not be atomic",
      "a property about the order is missing, or either order works"};
  return m->impact == MUTATION_UNREAD ? "no guard or property depends on this value: check it "
                                        "in a property, or delete it"
                                      : meaning[m->change->kind];
}

/* The span on one line, without comments and the backslashes that continue a macro. */
static const char *quote(struct arena *arena, struct span span, uint32_t width) {
  const uint32_t n = span.end - span.begin;
  char *text = arena_text(arena, span.source->text + span.begin, n);
  for (uint32_t i = 0; i < n; i++)
    if (text[i] == '\\' && (i + 1 == n || text[i + 1] == '\n'))
      text[i] = ' ';
  return source_squeeze(arena, (struct span){source_make(arena, "", text, n), 0, n}, width);
}

/* A comparison operator with its operands, as far as they are on its line. */
static struct span with_operands(struct span s) {
  const char *text = s.source->text, *const stops = "&|;:,{}=<>\n";
  for (int depth = 0; s.begin > 0 && (depth > 0 || strchr(stops, text[s.begin - 1]) == NULL);
       s.begin--)
    if ((depth += (text[s.begin - 1] == ')') - (text[s.begin - 1] == '(')) < 0)
      break;
  for (int depth = 0; text[s.end] != '\0' && (depth > 0 || strchr(stops, text[s.end]) == NULL);
       s.end++)
    if ((depth += (text[s.end] == '(') - (text[s.end] == ')')) < 0 ||
        strncmp(text + s.end, "->", 2) == 0)
      break;
  return s;
}

/* Such as "remove 'x++' in the macro INC". */
static const char *description_of(const struct campaign *c, const struct mutation *m) {
  struct arena *arena = c->loaded.arena;
  const char *subject = quote(arena, m->subject, QUOTE_WIDTH), *within = "";
  for (uint32_t i = 0; i < c->symbols.declared.n; i++) {
    const struct symbol *s = c->symbols.declared.at[i];
    if ((s->kind == SYMBOL_MACRO || s->kind == SYMBOL_INLINE) &&
        span_contains(s->extent, m->subject))
      within = arena_printf(arena, " in the %s %s",
                            s->kind == SYMBOL_MACRO ? "macro" : "inline", s->name);
  }
  switch (m->kind) {
  case MUTATION_REMOVE:
    return arena_printf(arena, "remove '%s'%s", subject, within);
  case MUTATION_WEAKEN:
    return arena_printf(arena, "weaken '%s' to true%s", subject, within);
  case MUTATION_BOUNDARY:
    return arena_printf(arena, "move the boundary of '%s' to '%s'%s",
                        quote(arena, with_operands(m->subject), QUOTE_WIDTH), m->text, within);
  case MUTATION_SPLIT:
    return arena_printf(arena,
                        c->loaded.model->has_instances ? "split the %s sequence%s"
                                                       : "split at the committed state '%s'%s",
                        subject, within);
  default:
    return arena_printf(arena, "swap '%s' and '%s'%s", subject,
                        quote(arena, m->other, QUOTE_WIDTH), within);
  }
}

/* ---- properties ---- */

struct scores {
  struct score {
    const char *property;
    uint32_t noticed;
  } * at;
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
  for (const char *at = c->model.text[CHILD_PROPERTIES]; at != NULL && *at != '\0';
       at = strchr(at, '\n') + 1)
    score_of(arena, &all, arena_text(arena, at, strcspn(at, "\n")));
  for (uint32_t i = 0; i < c->n; i++)
    if (c->mutant[i].property != NULL)
      score_of(arena, &all, c->mutant[i].property)->noticed++;
  return all;
}

/* ---- text ---- */

static void print_lines(const struct campaign *c, char sign, const char *text) {
  const bool color = loaded_color(c->o, stdout);
  const struct source *s = source_make(c->loaded.arena, "", text, (uint32_t)strlen(text));
  for (uint32_t i = 0; i < s->n_lines; i++) {
    const struct span line = mutant_lines((struct span){s, s->line[i], s->line[i]});
    const char *code = quote(c->loaded.arena, line, LINE_WIDTH);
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
                                        description_of(c, m->change), m->number));
  putchar('\n');
  if (m->result == MUTANT_UNDECIDED && m->reason != NULL)
    printf("    %s\n", m->reason);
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
  const bool color = loaded_color(c->o, stdout), is_single = c->o->value[OPTION_MUTANT].given;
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
  for (const struct mutant *m = c->mutant; m < c->mutant + c->n && !has_scores; m++)
    if (m->result == r)
      print_mutant(c, m, is_single || r == MUTANT_UNNOTICED);
  putchar('\n');
  if (is_single && c->mutant->report != NULL)
    printf("%s\n", c->mutant->report);
}

void campaign_print(struct campaign *c) {
  for (enum mutant_result r = 0; r < MUTANT_RESULTS && !c->o->value[OPTION_QUIET].given; r++)
    print_group(c, r);
  printf("%u change%s", c->n, number_plural(c->n));
  for (enum mutant_result r = 0; r < MUTANT_RESULTS; r++)
    if (r <= MUTANT_NOTICED || campaign_count(c, r) > 0)
      printf("%s %u %s", r == 0 ? ":" : ",", campaign_count(c, r), results[r].words);
  putchar('\n');
}

/* ---- for programs ---- */

/* Each has a list of its own, since a list keeps only its first few messages. */
void campaign_print_diagnostics(struct campaign *c) {
  for (const struct mutant *m = c->mutant; m < c->mutant + c->n; m++) {
    struct diag *diag = diag_open(c->loaded.arena);
    if (m->result == MUTANT_NOTICED || m->result > MUTANT_RESTRICTS)
      continue;
    diag_add(diag, m->result == MUTANT_UNNOTICED ? DIAG_WARNING : DIAG_REMARK,
             m->change->subject, "%s: %s (mutant %u)", results[m->result].words,
             description_of(c, m->change), m->number);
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
  json_put_string(json, "result", results[m->result].name);
  json_put_string(json, "property", m->property);
  json_put_bool(json, "replayed", m->is_replayed);
  json_put_string(json, "description", description_of(c, change));
  json_put_unsigned(json, "first_line", ir_position(lines).line);
  json_put_string(json, "before", mutation_text(arena, lines));
  json_put_string(json, "after", mutant_edit(arena, lines, change->span, change->text));
  json_close_object(json);
  arena_close(arena);
}

void campaign_write_json(void *campaign, FILE *out) {
  const struct campaign *c = campaign;
  const struct scores all = scores_of(c);
  struct json json;
  json_begin(&json, out);
  json_open_object(&json, NULL, false);
  json_put_unsigned(&json, "format", 1);
  json_put_string(&json, "cairn", CAIRN_VERSION);
  json_put_string(&json, "model", c->o->operand[0]);
  json_put_string(&json, "verdict", outcome_verdict_name(c->model.head.verdict));
  json_put_real(&json, "seconds", clock_now() - c->began);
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
  json_close_object(&json);
  json_end(&json);
}
