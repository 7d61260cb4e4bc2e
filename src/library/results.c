/* results.c - the results of a verification run through libcairn (include/cairn/cairn.h), as
 * text and as numbers.
 *
 * Each text is built on demand, from the same outcome that the command line prints. Statistics
 * are looked up in the JSON report.
 */
#include "library/library.h"

#include "base/capture.h"

#include <jansson.h>
#include <string.h>

const char *cairn_error(struct cairn *c) {
  return c->error;
}

const char *cairn_messages(struct cairn *c) {
  if (c->messages.out != NULL)
    fflush(c->messages.out);
  const char *text = c->messages.text;
  return text == NULL ? "" : text;
}

static void write_sentence(struct cairn *c, FILE *out) {
  outcome_print_verdict(driver_result(c->driver)->outcome, out, false);
}

static void write_report(struct cairn *c, FILE *out) {
  driver_print(c->driver, out);
}

static void write_json(struct cairn *c, FILE *out) {
  driver_print_json(c->driver, out);
}

static void write_run_json(struct cairn *c, FILE *out) {
  outcome_write_run_json(driver_result(c->driver)->outcome, out);
}

/* Returns a text, building it on first use. NULL if there was no run or memory ran out. */
static const char *text_of(struct cairn *c, enum library_text kind,
                           void (*write)(struct cairn *, FILE *)) {
  if (c->output[kind] != NULL || c->driver == NULL)
    return c->output[kind];
  struct capture text;
  if (capture_open(&text)) {
    library_enter(c);
    write(c, text.out);
    library_leave(c);
  }
  c->output[kind] = capture_close(&text);
  if (c->output[kind] == NULL)
    library_fail(c, "out of memory");
  return c->output[kind];
}

const char *cairn_sentence(struct cairn *c) {
  const char *text = text_of(c, LIBRARY_SENTENCE, write_sentence);
  char *end = text == NULL ? NULL : strchr(text, '\n');
  if (end != NULL)
    *end = '\0';
  return text == NULL ? "" : text;
}

const char *cairn_report(struct cairn *c) {
  return text_of(c, LIBRARY_REPORT, write_report);
}

const char *cairn_json(struct cairn *c) {
  return text_of(c, LIBRARY_JSON, write_json);
}

const char *cairn_run_json(struct cairn *c) {
  return cairn_has_run(c) ? text_of(c, LIBRARY_RUN_JSON, write_run_json) : NULL;
}

/* ---- statistics ---- */

/* The number at a path of keys like "states.stored". False if there is none. */
static bool read_figure(const char *text, const char *name, double *value) {
  json_t *report = json_loads(text, JSON_DECODE_INT_AS_REAL | JSON_ALLOW_NUL, NULL),
         *at = report;
  for (size_t n = 0; n == 0 || name[n - 1] != '\0'; n += strcspn(name + n, ".") + 1)
    at = json_object_getn(at, name + n, strcspn(name + n, "."));
  const bool is_found = json_is_number(at);
  if (is_found)
    *value = json_number_value(at);
  json_decref(report);
  return is_found;
}

int cairn_figure(struct cairn *c, const char *name, double *value) {
  const char *json = cairn_json(c);
  if (json == NULL)
    return library_fail(c, "there is no run of which there could be figures");
  library_enter(c);
  const bool is_found = read_figure(json, name, value);
  library_leave(c);
  if (!is_found)
    return library_fail(c, "the run has no figure '%.60s': docs/reference/json.md lists them",
                        name);
  return 0;
}
