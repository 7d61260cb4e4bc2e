/* findings.c - verdicts, vacuity, unreached statements and the profile as diagnostics. See
 * findings.h. */
#include "cli/editor/findings.h"

#include "cli/editor/diagnostics.h"
#include "cli/editor/places.h"
#include "cli/editor/query.h"
#include "driver/driver.h"

#include "report/result/profile.h"

#include <stdlib.h>
#include <string.h>

enum { TAG_UNNECESSARY = 1 };

/* ---- the report ---- */

struct capture {
  FILE *out;
  char *text;
  size_t size;
};

static void set_message(json_t *object, struct capture *c) {
  json_object_set_new(object, "message", rpc_take_text(c->out, &c->text));
}

json_t *findings_report(struct driver *driver) {
  const struct outcome *outcome = driver_result(driver)->outcome;
  const struct ts_position *at = outcome_error_position(outcome);
  struct capture c = {0};
  if ((c.out = open_memstream(&c.text, &c.size)) == NULL)
    return NULL;
  driver_print_json(driver, c.out);
  fflush(c.out);
  json_t *report = json_loadb(c.text, c.size, JSON_DECODE_INT_AS_REAL | JSON_ALLOW_NUL, NULL);
  json_t *rows = rpc_get(report, "profile.rows");
  rewind(c.out);
  json_object_del(report, "counterexample");
  outcome_print_sentence(outcome, c.out);
  fputs(outcome_remark(outcome), c.out);
  set_message(report, &c);
  for (size_t i = 0; i < json_array_size(rows); i++) {
    json_t *row = json_array_get(rows, i);
    fprintf(c.out, "%s has ", rpc_string(row, "name", ""));
    profile_print_values(outcome, &outcome->profile.table.row[i], c.out);
    set_message(row, &c);
  }
  if (at != NULL)
    json_object_update_new(
        rpc_get(report, "error"),
        json_pack("{so sf}", "file", rpc_text("%s", at->file), "line", (double)at->line));
  fclose(c.out);
  free(c.text);
  return report;
}

/* ---- diagnostics ---- */

/* A sentence without the model's folder, which the editor shows anyway. */
static json_t *shortened(const json_t *report, const char *word, const char *sentence) {
  const char *model = rpc_string(report, "model", "");
  const size_t n = (size_t)(source_base_name(model) - model);
  const char *at = n > 1 ? memmem(sentence, strlen(sentence), model, n) : NULL;
  return at == NULL ? rpc_text("%s: %s", word, sentence)
                    : rpc_text("%s: %.*s%s", word, (int)(at - sentence), sentence, at + n);
}

json_t *findings_summary(const json_t *report, bool is_current) {
  json_t *sentence =
      shortened(report, rpc_string(report, "verdict", ""), rpc_string(report, "message", ""));
  json_t *summary = rpc_text("%s %s%s", source_base_name(rpc_string(report, "model", "")),
                             json_string_value(sentence),
                             is_current ? "" : "; but the model has changed since");
  json_decref(sentence);
  return summary;
}

static uint32_t number_at(const json_t *object, const char *key) {
  return (uint32_t)json_number_value(rpc_get(object, key));
}

/* Adds a finding at the "file", "line" and "column" of `place`, or else at the first line. */
static json_t *add(struct query *q, const json_t *place, enum editor_severity severity,
                   json_t *message) {
  const char *path = rpc_string(place, "file", q->root->path);
  const struct source *source = source_of_name(q->arena, path);
  const bool is_known = source != NULL || strcmp(path, q->root->path) == 0;
  json_t *uri = source != NULL ? workspace_uri(q->workspace, path) : json_incref(q->root->uri);
  json_t *range =
      places_line(source != NULL ? source : q->cursor.source,
                  is_known ? number_at(place, "line") : 1, number_at(place, "column"));
  json_t *location = json_pack("{sO sO}", "uri", uri, "range", range);
  json_t *finding = editor_add_diagnostic(q->root->findings, uri, range, severity, message);
  json_object_set_new(finding, "source", json_string("cairn check"));
  if (severity == EDITOR_HINT)
    json_object_set_new(finding, "tags", json_pack("[i]", TAG_UNNECESSARY));
  json_array_append_new(q->result, location);
  return location;
}

/* The place of a claim's declaration, or NULL. The caller owns it. */
static json_t *place_of_claim(const struct query *q, const char *name) {
  for (uint32_t i = 0; name != NULL && i < q->symbols.declared.n; i++) {
    const struct symbol *s = q->symbols.declared.at[i];
    if (s->kind == SYMBOL_CLAIM && strcmp(s->name, name) == 0)
      return json_pack("{so si}", "file", rpc_text("%s", s->span.source->name), "line",
                       (int)source_line(s->span.source, s->span.begin));
  }
  return NULL;
}

/* `row` is a property, or the whole report. The report's error has a position,
 * and belongs to the property with the same trail. */
static void add_verdict(struct query *q, const json_t *row) {
  const json_t *report = q->params, *error = rpc_get(report, "error");
  const char *verdict = rpc_string(row, "verdict", "");
  json_t *trail = rpc_get(row, "trail"),
         *claim = place_of_claim(q, rpc_string(row, "name", NULL));
  const bool is_bad = strcmp(verdict, "violated") == 0 || strcmp(verdict, "rejected") == 0;
  const bool has_line =
      is_bad && json_equal(trail, rpc_get(report, "trail")) && number_at(error, "line") > 0;
  const char *what =
      rpc_string(row, "name", NULL) == NULL ? "safety" : rpc_string(row, "what", "");
  const char *word =
      row == report || is_bad ? verdict : arena_printf(q->arena, "%s %s", what, verdict);
  json_t *location = add(q, has_line ? error : claim,
                         is_bad                             ? EDITOR_ERROR
                         : strcmp(verdict, "verified") == 0 ? EDITOR_INFORMATION
                                                            : EDITOR_WARNING,
                         shortened(report, word, rpc_string(row, "message", "")));
  if (is_bad && json_is_string(trail) && json_object_set(location, "trail", trail) == 0)
    json_array_append(q->root->violations, location);
  json_decref(claim);
}

static void add_each(struct query *q, const char *list, enum editor_severity severity,
                     const char *word, const char *key) {
  const json_t *rows = rpc_get(q->params, list);
  for (size_t i = 0; i < json_array_size(rows); i++) {
    const json_t *row = json_array_get(rows, i);
    if (number_at(row, "line") > 0 || severity == EDITOR_WARNING)
      add(q, row, severity, shortened(q->params, word, rpc_string(row, key, "")));
  }
}

static void add_all(struct query *q) {
  const json_t *claims = rpc_get(q->params, "claims");
  bool is_shown = false; /* the report's own verdict */
  for (size_t i = 0; i < json_array_size(claims); i++) {
    const json_t *row = json_array_get(claims, i);
    is_shown |= json_equal(rpc_get(row, "verdict"), rpc_get(q->params, "verdict"));
    add_verdict(q, row);
  }
  if (!is_shown)
    add_verdict(q, q->params);
  add_each(q, "vacuity.findings", EDITOR_WARNING, "vacuous", "message");
  add_each(q, "unreached", EDITOR_HINT, "unreached", "text");
  add_each(q, "never_possible", EDITOR_HINT, "never possible", "text");
  add_each(q, "profile.rows", EDITOR_INFORMATION, "profile", "message");
}

void findings_take(struct workspace *w, struct document *d, const json_t *report) {
  json_object_clear(d->findings);
  json_array_clear(d->violations);
  json_decref(query_run(w, d, report, add_all));
}
