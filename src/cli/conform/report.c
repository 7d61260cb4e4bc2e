/* report.c - the verdict about one log, as text and as JSON. See conform.h. */
#include "cli/conform/conform.h"
#include "options/errors.h"

#include "report/format/number.h"
#include "report/format/style.h"
#include "report/trail/steps_label.h"

#include <string.h>

enum { LISTED_MATCHES = 20 }; /* of a binding, in the text */
enum { LISTED_KEYS = 20 };

const char *conformance_word(enum conform_verdict verdict) {
  static const char *const word[] = {"conforms", "inconclusive", "violated", "mismatch",
                                     "rejected"};
  return word[verdict];
}

/* The one line that the verdict names, or NULL. */
static const struct next_line *named_line(const struct conformance *c) {
  return c->n_next == 1 ? c->next : NULL;
}

/* True if the options or a colour code have changed more than the blanks around a line. */
static bool is_changed(const struct next_line *line) {
  const char *text = line->text + strspn(line->text, " ");
  const size_t n = strlen(line->compared);
  return strncmp(text, line->compared, n) != 0 || text[n + strspn(text + n, " ")] != '\0';
}

static void print_next_line(const struct conformance *c, const struct next_line *line) {
  fputs("  ", stdout);
  if (c->is_merged) {
    fail_print_clean(stdout, line->log);
    if (line->is_explained) {
      puts(" has no further line");
      return;
    }
    printf(":%u: ", line->number);
  }
  puts(line->text);
  if (is_changed(line))
    printf("    compared as: %s\n", line->compared);
  if (line->may_be_cut)
    puts("    it has no newline and may be cut off: the model can print a line that begins so");
}

static void print_binding(const struct conformance *c) {
  if (c->n_bound > 0)
    puts(c->n_next > 0 ? "\nunder the binding" : "under the binding");
  for (uint32_t i = 0; i < c->n_bound && i < LISTED_MATCHES; i++)
    printf("  %s = %s\n", c->bound[i].text, c->bound[i].number);
  if (c->n_bound > LISTED_MATCHES)
    printf("  and %s more, which --json lists\n",
           number_grouped(c->n_bound - LISTED_MATCHES).at);
}

static void print_alternatives(const struct conformance *c) {
  if (c->n_alternatives == 0)
    puts("\nthe model can print no further line there");
  else
    printf("\nthe model could print %s\n", c->n_explained < c->n_lines ? "instead" : "next");
  for (const struct alternative *a = c->alternative; a < c->alternative + c->n_alternatives;
       a++) {
    printf("  %s%s  (", a->text, a->is_whole ? "" : " …");
    if (a->position.file != NULL)
      printf("%s:%u", a->position.file, a->position.line);
    else
      fputs("as its last line", stdout);
    printf("%s%s)\n", a->difference == NULL ? "" : "; ",
           a->difference == NULL ? "" : a->difference);
  }
  if (c->has_more)
    puts("  and more");
  if (c->n_explained == 0 && c->n_alternatives > 0 && c->n_obstacles == 0 &&
      c->alternative->difference == NULL)
    puts("hint: --ignore REGEX removes parts such as timestamps, and --only REGEX selects "
         "lines");
}

static void print_obstacles(const struct conformance *c) {
  for (const struct obstacle *o = c->obstacle; o < c->obstacle + c->n_obstacles; o++) {
    if (o->print.file == NULL && o == c->obstacle)
      puts("\nit can come to a deadlock, in which");
    else if (o == c->obstacle || o->print.line != o[-1].print.line)
      printf("\nthe printf at %s:%u fits, but%s\n", o->print.file, o->print.line,
             o->process == NULL ? " no process gets to it there" : "");
    if (o->process != NULL)
      printf("  %s cannot execute %s:%u  %s\n", o->process, o->blocked.position.file,
             o->blocked.position.line, o->blocked.statement);
    if (o->process != NULL && *o->blocked.sentence != '\0')
      printf("    %s\n", o->blocked.sentence);
  }
  if (c->n_obstacles > 0 && !c->is_explained)
    puts("  (judging by only some of the states at that line)");
}

static void print_details(const struct runs *r, const struct conformance *c) {
  if (c->is_merged && c->n_next > 0)
    puts("\nafter the furthest run, the next lines are");
  for (uint32_t i = 0; i < c->n_next; i++)
    print_next_line(c, &c->next[i]);
  print_binding(c);
  if (c->verdict == CONFORM_MISMATCH) {
    print_alternatives(c);
    print_obstacles(c);
    if (c->error != NULL)
      printf("\na run stops there, in %s\n", c->error);
  }
  if (c->trail != NULL) {
    fputs(c->n_next > 0 ? "\nthe run up to there was " : "the run was ", stdout);
    rerun_print_trail(&r->rerun, stdout);
  } else if (c->verdict >= CONFORM_VIOLATED && !r->o->value[OPTION_TRAIL].given) {
    puts("\nno trail was written; it may need more --memory or --time");
  }
}

static void print_count(uint32_t n, const char *word) {
  if (n > 0)
    printf(", %s %s", number_grouped(n).at, word);
}

void conformance_print_counts(const char *noun, uint32_t n,
                              const uint32_t count[CONFORM_VERDICTS]) {
  printf("%s %s%s: %s passed", number_grouped(n).at, noun, number_plural(n),
         number_grouped(count[CONFORM_YES]).at);
  print_count(count[CONFORM_VIOLATED] + count[CONFORM_MISMATCH], "failed");
  print_count(count[CONFORM_INCONCLUSIVE], "inconclusive");
  print_count(count[CONFORM_REJECTED], "rejected");
}

static void print_keys(const struct conformance *c) {
  const uint32_t n = c->keys.failed.n;
  uint32_t count[CONFORM_VERDICTS] = {[CONFORM_YES] = c->keys.n_checked - n};
  for (uint32_t i = 0; i < n; i++)
    count[c->keys.failed.at[i].verdict]++;
  putchar('\n');
  for (uint32_t i = 0; i < n && i < LISTED_KEYS && n > 1; i++) {
    const struct failed_key *key = &c->keys.failed.at[i];
    printf("key %s: %s", key->name, conformance_word(key->verdict));
    if (key->line > 0)
      printf(" in line %u", key->line);
    putchar('\n');
  }
  if (n > LISTED_KEYS)
    printf("and %s more, which --json lists\n", number_grouped(n - LISTED_KEYS).at);
  conformance_print_counts("key", c->keys.n, count);
  print_count(c->keys.n - c->keys.n_checked, "not checked");
  putchar('\n');
}

void conformance_print(const struct runs *r, const struct conformance *c) {
  static const char *const style[] = {STYLE_GOOD, STYLE_WARN, STYLE_BAD, STYLE_BAD, STYLE_BAD};
  const bool color = config_color(r->o, stdout);
  printf("%s%s%s: ", style_on(color, style[c->verdict]), conformance_word(c->verdict),
         style_off(color));
  fail_print_clean(stdout, c->log);
  if (c->n_next == 1)
    printf(":%u", c->next->number);
  if (c->key != NULL)
    printf(": key %s", c->key);
  printf(": %s", c->message);
  if (c->verdict == CONFORM_YES && c->n_skipped > 0)
    printf("; %s more did not count", number_grouped(c->n_skipped).at);
  putchar('\n');
  if (r->o->value[OPTION_QUIET].given)
    return;
  print_details(r, c);
  if (c->keys.n > 0 && c->verdict != CONFORM_YES)
    print_keys(c);
}

/* Writes the keys of a line, which may be NULL. */
static void write_line(const struct next_line *line, struct json *json) {
  if (line != NULL)
    json_put_unsigned(json, "line", line->number);
  else
    json_put_null(json, "line");
  json_put_string(json, "text", line == NULL ? NULL : line->text);
  json_put_string(json, "compared", line == NULL ? NULL : line->compared);
  json_put_bool(json, "cut_off", line != NULL && line->may_be_cut);
}

static void write_cut(const struct conformance *c, struct json *json) {
  write_line(named_line(c), json);
  json_open_array(json, "next", false);
  for (uint32_t i = 0; i < c->n_next; i++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "log", c->next[i].log);
    write_line(c->next[i].is_explained ? NULL : &c->next[i], json);
    json_close_object(json);
  }
  json_close_array(json);
  json_open_array(json, "binding", false);
  for (uint32_t i = 0; i < c->n_bound; i++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "match", c->bound[i].text);
    json_put_string(json, "number", c->bound[i].number);
    json_close_object(json);
  }
  json_close_array(json);
}

static void write_keys(const struct conformance *c, struct json *json) {
  json_put_string(json, "key", c->key);
  json_put_unsigned(json, "keys", c->keys.n);
  json_put_unsigned(json, "keys_checked", c->keys.n_checked);
  json_open_array(json, "failed_keys", false);
  for (uint32_t i = 0; i < c->keys.failed.n; i++) {
    const struct failed_key *key = &c->keys.failed.at[i];
    json_open_object(json, NULL, true);
    json_put_string(json, "key", key->name);
    json_put_string(json, "verdict", conformance_word(key->verdict));
    if (key->line > 0)
      json_put_unsigned(json, "line", key->line);
    else
      json_put_null(json, "line");
    json_close_object(json);
  }
  json_close_array(json);
}

void conformance_write(const struct conformance *c, struct json *json) {
  json_open_object(json, NULL, false);
  json_put_string(json, "log", c->log);
  json_put_string(json, "verdict", conformance_word(c->verdict));
  json_put_string(json, "message", c->message);
  json_put_unsigned(json, "lines", c->n_lines);
  json_put_unsigned(json, "skipped", c->n_skipped);
  json_put_unsigned(json, "explained", c->n_explained);
  if (c->keys.n > 0)
    write_keys(c, json);
  write_cut(c, json);
  json_put_string(json, "error", c->error);
  json_open_array(json, "instead", false);
  for (const struct alternative *a = c->alternative; a < c->alternative + c->n_alternatives;
       a++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "text", a->text);
    json_put_bool(json, "whole", a->is_whole);
    json_put_string(json, "difference", a->difference);
    steps_write_position(json, &a->position);
    json_close_object(json);
  }
  json_close_array(json);
  json_open_array(json, "blocked", false);
  for (const struct obstacle *o = c->obstacle; o < c->obstacle + c->n_obstacles; o++) {
    json_open_object(json, NULL, true);
    json_open_object(json, "print", true);
    steps_write_position(json, &o->print);
    json_close_object(json);
    json_put_string(json, "process", o->process);
    json_put_string(json, "statement", o->blocked.statement);
    json_put_string(json, "reason", o->blocked.sentence);
    steps_write_position(json, &o->blocked.position);
    json_close_object(json);
  }
  json_close_array(json);
  json_put_string(json, "trail", c->trail);
  json_put_unsigned(json, "visited", c->visited);
  json_close_object(json);
}
