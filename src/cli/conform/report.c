/* report.c - the verdict about one log, as text and as JSON. See conform.h. */
#include "cli/conform/conform.h"
#include "options/errors.h"

#include "report/format/number.h"
#include "report/format/style.h"
#include "report/trail/steps_label.h"

static const char *const word[] = {"conforms", "inconclusive", "violated", "mismatch",
                                   "rejected"};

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
    if (o->process != NULL && *o->blocked.reason != '\0')
      printf("    it needs %s\n", o->blocked.reason);
  }
  if (c->n_obstacles > 0 && !c->is_explained)
    puts("  (judging by only some of the states at that line)");
}

void conformance_print(const struct runs *r, const struct conformance *c) {
  static const char *const style[] = {STYLE_GOOD, STYLE_WARN, STYLE_BAD, STYLE_BAD, STYLE_BAD};
  const bool color = loaded_color(r->o, stdout);
  printf("%s%s%s: ", style_on(color, style[c->verdict]), word[c->verdict], style_off(color));
  fail_print_clean(stdout, c->log);
  if (c->line > 0)
    printf(":%u", c->line);
  printf(": %s", c->message);
  if (c->verdict == CONFORM_YES && c->n_skipped > 0)
    printf("; %s more did not count", number_grouped(c->n_skipped).at);
  putchar('\n');
  if (r->o->value[OPTION_QUIET].given)
    return;
  if (c->line > 0)
    printf("  %s\n", c->text);
  if (c->verdict == CONFORM_MISMATCH) {
    print_alternatives(c);
    print_obstacles(c);
    if (c->error != NULL)
      printf("\na run stops there, in %s\n", c->error);
  }
  if (c->trail != NULL) {
    fputs(c->line > 0 ? "\nthe run up to there was " : "the run was ", stdout);
    rerun_print_trail(&r->rerun, stdout);
  } else if (c->verdict >= CONFORM_VIOLATED && !r->o->value[OPTION_TRAIL].given) {
    puts("\nno trail was written; it may need more --memory or --time");
  }
}

void conformance_write(const struct conformance *c, struct json *json) {
  json_open_object(json, NULL, false);
  json_put_string(json, "log", c->log);
  json_put_string(json, "verdict", word[c->verdict]);
  json_put_string(json, "message", c->message);
  json_put_unsigned(json, "lines", c->n_lines);
  json_put_unsigned(json, "skipped", c->n_skipped);
  json_put_unsigned(json, "explained", c->n_explained);
  if (c->line > 0)
    json_put_unsigned(json, "line", c->line);
  else
    json_put_null(json, "line");
  json_put_string(json, "text", c->text);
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
    json_put_string(json, "reason", o->blocked.reason);
    steps_write_position(json, &o->blocked.position);
    json_close_object(json);
  }
  json_close_array(json);
  json_put_string(json, "trail", c->trail);
  json_put_unsigned(json, "visited", c->visited);
  json_close_object(json);
}
