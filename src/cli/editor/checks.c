/* checks.c - the lenses, and the child process that checks a model. See checks.h.
 *
 * The child sends messages with its progress, and at last its report.
 */
#include "cli/editor/checks.h"

#include "cli/editor/diagnostics.h"
#include "cli/editor/places.h"
#include "cli/editor/query.h"
#include "cli/editor/workspace.h"

#include "base/clock.h"
#include "base/process.h"
#include "base/system/system.h"
#include "driver/driver.h"
#include "report/result/profile.h"
#include "report/trail/why.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

static const double PROGRESS_SECONDS = 0.5;

/* ---- findings: the results of a check, at their lines ---- */

struct driver;

enum { TAG_UNNECESSARY = 1 };

/* ---- findings: the report ---- */

static void set_message(json_t *object, struct capture *c) {
  json_object_set_new(object, "message", rpc_take_text(c));
}

/* The lines that a terminal shows below the verdict. */
static void print_cause(const struct outcome *outcome, FILE *out) {
  struct steps steps;
  if (outcome->why == NULL || outcome->replayed == NULL)
    return;
  if (steps_open(&steps, outcome->replayed, out, outcome->budget)) {
    steps.number_width = 0;
    why_print_cause(outcome->why, &steps);
  }
  steps_close(&steps, outcome->budget);
}

/* Completes the row of a property with what the table on a terminal says about it. */
static void describe_claim(const struct outcome *outcome, const struct outcome_claim *claim,
                           json_t *row, struct capture *c) {
  if (claim->is_undecided)
    fputs("its search ended at this error: ", c->out);
  fputs(claim->sentence, c->out);
  fputs(outcome_claim_remark(outcome, claim), c->out);
  if (!claim->is_shown && claim->stops)
    fputs("; the run stops", c->out);
  else if (!claim->is_shown && claim->excluded_by != SEARCH_UNFAIR &&
           claim->fairness != SEARCH_STATED)
    fprintf(c->out, "; %s fairness to all processes excludes this run",
            cycle_fairness_name(claim->excluded_by));
  set_message(row, c);
  json_object_set_new(row, "undecided", json_boolean(claim->is_undecided));
}

/* The object of `cairn check --json`, without the counterexample and with all numbers as reals.
 * It and the rows of the profile also have a "message", and the error a "file", a "line" and a
 * "cause". The properties say whether they are "undecided". */
static json_t *findings_report(struct driver *driver) {
  const struct outcome *outcome = driver_result(driver)->outcome;
  const struct ts_position *at = outcome_error_position(outcome);
  struct capture c;
  if (!capture_open(&c))
    return NULL;
  driver_print_json(driver, c.out);
  fflush(c.out);
  json_t *report = json_loadb(c.text, c.size, JSON_DECODE_INT_AS_REAL | JSON_ALLOW_NUL, NULL);
  json_t *rows = rpc_get(report, "profile.rows");
  rewind(c.out);
  json_object_del(report, "counterexample");
  outcome_print_message(outcome, c.out);
  set_message(report, &c);
  print_cause(outcome, c.out);
  json_object_set_new(rpc_get(report, "error"), "cause", rpc_take_text(&c));
  for (uint32_t i = 0; i < outcome->n_claims; i++)
    describe_claim(outcome, &outcome->claim[i], json_array_get(rpc_get(report, "claims"), i),
                   &c);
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
  capture_free(&c);
  return report;
}

/* ---- findings: diagnostics ---- */

/* A sentence without the model's folder, which the editor shows anyway. */
static json_t *shortened(const json_t *report, const char *word, const char *sentence) {
  const char *model = rpc_string(report, "model", "");
  const size_t n = (size_t)(source_base_name(model) - model);
  json_t *text = rpc_text("%s: ", word);
  for (const char *at = sentence; at != NULL;) {
    const char *folder = n > 1 ? memmem(at, strlen(at), model, n) : NULL;
    const size_t length = folder == NULL ? strlen(at) : (size_t)(folder - at);
    json_t *longer = rpc_text("%s%.*s", json_string_value(text), (int)length, at);
    json_decref(text);
    text = longer;
    at = folder == NULL ? NULL : folder + n;
  }
  return text;
}

/* One sentence with the verdict. The caller owns it. */
static json_t *findings_summary(const json_t *report, bool is_current) {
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

static bool is_failure(const json_t *row) {
  const char *verdict = rpc_string(row, "verdict", "");
  return strcmp(verdict, "violated") == 0 || strcmp(verdict, "rejected") == 0;
}

/* The report's error belongs to the property with the same trail. */
static bool leads(const json_t *report, const json_t *row) {
  return is_failure(row) && json_equal(rpc_get(row, "trail"), rpc_get(report, "trail"));
}

/* The verdict of a row, with the cause on further lines if it leads. */
static json_t *message_of(const struct query *q, const json_t *row) {
  const json_t *report = q->params;
  const char *verdict =
      json_is_true(rpc_get(row, "undecided")) ? "undecided" : rpc_string(row, "verdict", "");
  const char *what =
      rpc_string(row, "name", NULL) == NULL ? "safety" : rpc_string(row, "what", "");
  const char *word = row == report || is_failure(row)
                         ? verdict
                         : arena_printf(q->arena, "%s %s", what, verdict);
  const char *cause = leads(report, row) ? rpc_string(report, "error.cause", "") : "";
  const char *message = rpc_string(row, "message", "");
  if (*cause != '\0')
    message = arena_printf(q->arena, "%s\n%.*s", message, (int)strlen(cause) - 1, cause);
  return shortened(report, word, message);
}

/* `row` is a property, or the whole report. */
static void add_verdict(struct query *q, const json_t *row) {
  const json_t *error = rpc_get(q->params, "error");
  json_t *trail = rpc_get(row, "trail"),
         *claim = place_of_claim(q, rpc_string(row, "name", NULL));
  const bool is_bad = is_failure(row);
  const bool is_verified = strcmp(rpc_string(row, "verdict", ""), "verified") == 0;
  const bool has_line = leads(q->params, row) && number_at(error, "line") > 0;
  json_t *location = add(q, has_line ? error : claim,
                         is_bad        ? EDITOR_ERROR
                         : is_verified ? EDITOR_INFORMATION
                                       : EDITOR_WARNING,
                         message_of(q, row));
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

/* The violation that leads the report comes first. */
static void add_all(struct query *q) {
  const json_t *claims = rpc_get(q->params, "claims");
  bool is_shown = false; /* the report's own verdict */
  for (size_t i = 0; i < json_array_size(claims); i++) {
    const json_t *row = json_array_get(claims, i);
    if (leads(q->params, row))
      add_verdict(q, row);
    is_shown |= is_failure(q->params)
                    ? leads(q->params, row)
                    : json_equal(rpc_get(row, "verdict"), rpc_get(q->params, "verdict"));
  }
  if (!is_shown)
    add_verdict(q, q->params);
  for (size_t i = 0; i < json_array_size(claims); i++)
    if (!leads(q->params, json_array_get(claims, i)))
      add_verdict(q, json_array_get(claims, i));
  add_each(q, "vacuity.findings", EDITOR_WARNING, "vacuous", "message");
  add_each(q, "unreached", EDITOR_HINT, "unreached", "text");
  add_each(q, "never_possible", EDITOR_HINT, "never possible", "text");
  add_each(q, "profile.rows", EDITOR_INFORMATION, "profile", "message");
}

/* Replaces the document's findings and violations. */
static void findings_take(struct workspace *w, struct document *d, const json_t *report) {
  json_object_clear(d->findings);
  json_array_clear(d->violations);
  json_decref(query_run(w, d, report, add_all));
}

/* ---- lenses ---- */

static void add_lens(struct query *q, json_t *range, json_t *title, const char *command,
                     json_t *arguments) {
  json_array_append_new(q->result,
                        json_pack("{so s{so ss so}}", "range", range, "command", "title", title,
                                  "command", command, "arguments", arguments));
}

/* Only a client that says so has these commands. */
static void add_trail_lenses(struct query *q, const json_t *violation) {
  static const char *const lens[][2] = {{"Debug counterexample", "cairn.debug"},
                                        {"Show as a page", "cairn.page"}};
  if (!json_is_true(rpc_get(q->workspace->client, "initializationOptions.showsTrails")) ||
      !json_equal(rpc_get(violation, "uri"), q->document->uri))
    return;
  for (size_t i = 0; i < COUNT_OF(lens); i++)
    add_lens(q, json_incref(rpc_get(violation, "range")), json_string(lens[i][0]), lens[i][1],
             json_pack("[OO]", q->root->uri, rpc_get(violation, "trail")));
}

void checks_lenses(struct query *q) {
  add_lens(q, places_line(q->cursor.source, 1, 1),
           rpc_text("Check %s", source_base_name(q->root->path)), CHECKS_COMMAND,
           json_pack("[O]", q->root->uri));
  for (uint32_t i = 0; i < q->symbols.declared.n; i++) {
    const struct symbol *s = q->symbols.declared.at[i];
    if (s->kind == SYMBOL_CLAIM && span_same_file(s->span, q->cursor))
      add_lens(q, places_range(s->span), rpc_text("Check %s", s->name), CHECKS_COMMAND,
               json_pack("[Oo]", q->root->uri, rpc_text("%s", s->name)));
  }
  for (size_t i = 0; i < json_array_size(q->root->violations); i++)
    add_trail_lenses(q, json_array_get(q->root->violations, i));
}

/* ---- in the child ---- */

struct reporter {
  struct rpc rpc;
  double last;
};

static bool send_progress(void *reporter, const struct search_stats *stats) {
  struct reporter *r = reporter;
  if (clock_now() >= r->last + PROGRESS_SECONDS) {
    r->last = clock_now();
    rpc_send(&r->rpc,
             json_pack("{so}", "progress", rpc_text("%s states", outcome_states(stats).at)));
  }
  return true;
}

/* The trail goes beside the model, unless the settings name a file. */
static const char *trail_argument(struct arena *arena, const struct document *d) {
  const char *dot = strrchr(source_base_name(d->path), '.');
  const int stem = dot == NULL ? (int)strlen(d->path) : (int)(dot - d->path);
  return arena_printf(arena, "--trail=%.*s.trail", stem, d->path);
}

static json_t *verify(const struct workspace *w, const struct document *d, const char *claim,
                      struct reporter *reporter) {
  struct budget *budget = budget_open(0);
  struct arena *arena = budget == NULL ? NULL : arena_open(budget, BUDGET_MODEL);
  struct workspace_command c;
  const char *more[2] = {NULL, NULL};
  if (arena == NULL)
    return NULL;
  const bool has_trail = workspace_command(w, d, arena, NULL, &c) &&
                         !c.options.value[OPTION_TRAIL].given && *d->path == '/';
  more[0] = has_trail ? trail_argument(arena, d) : NULL;
  more[has_trail ? 1 : 0] = claim == NULL ? NULL : arena_printf(arena, "--claim=%s", claim);
  workspace_command(w, d, arena, more, &c);
  c.options.messages = stderr;
  struct driver *driver = driver_run(
      &(struct driver_request){.mode.is_trail_name_default = has_trail,
                               .options = &c.options,
                               .client = {.progress = send_progress, .context = reporter}});
  json_t *report = driver == NULL ? NULL : findings_report(driver);
  driver_close(driver);
  return report;
}

[[noreturn]] static void be_child(struct workspace *w, const struct document *d,
                                  const char *claim, int to) {
  struct reporter reporter = {.rpc = {.in = -1, .out = to}, .last = clock_now()};
  close(w->rpc.in);
  close(w->rpc.out);
  clock_watch_signals();
  rpc_send(&reporter.rpc, verify(w, d, claim, &reporter));
  _exit(0);
}

/* ---- in the server ---- */

static void report_progress(struct checks *c, json_t *value) {
  if (c->token != NULL && c->creation == 0)
    workspace_notify(c->workspace, "$/progress",
                     json_pack("{sO sO}", "token", c->token, "value", value));
  json_decref(value);
}

static void begin_progress(struct checks *c) {
  report_progress(
      c, json_pack("{ss ss sb}", "kind", "begin", "title", "Checking", "cancellable", 1));
}

static void ask_for_progress(struct checks *c, const json_t *params) {
  struct workspace *w = c->workspace;
  c->token = json_incref(rpc_get(params, "workDoneToken"));
  if (c->token == NULL &&
      json_is_true(rpc_get(w->client, "capabilities.window.workDoneProgress"))) {
    c->token = rpc_text("check-%lld", (long long)w->n_requests);
    c->creation = workspace_request(w, "window/workDoneProgress/create",
                                    json_pack("{sO}", "token", c->token));
  }
  begin_progress(c);
}

void checks_take_response(struct checks *c, const json_t *response) {
  if (c->creation == 0 || rpc_integer(response, "id", 0) != c->creation ||
      rpc_get(response, "error") != NULL)
    return;
  c->creation = 0;
  begin_progress(c);
}

/* Included files may have changed on disk without notice. */
static void read_again(struct workspace *w) {
  workspace_touch(w);
  editor_publish(w);
}

void checks_start(struct checks *c, json_t *id, const json_t *params) {
  struct workspace *w = c->workspace;
  const json_t *arguments = rpc_get(params, "arguments");
  struct document *d = workspace_find(w, json_string_value(json_array_get(arguments, 0)));
  int ends[2];
  if (strcmp(rpc_string(params, "command", ""), CHECKS_COMMAND) != 0 || d == NULL) {
    workspace_refuse(w, id, WORKSPACE_INVALID_PARAMS,
                     "the only command is " CHECKS_COMMAND ", with the URI of an open model");
    return;
  }
  if (c->child != 0 || system_pipe(ends) != 0) {
    workspace_refuse(w, id, WORKSPACE_FAILED,
                     c->child != 0 ? "a check is running: wait for it, or cancel it"
                                   : strerror(errno));
    return;
  }
  read_again(w);
  d = workspace_root(w, d);
  const pid_t child = process_fork();
  if (child == 0)
    be_child(w, d, json_string_value(json_array_get(arguments, 1)), ends[1]);
  close(ends[1]);
  if (child < 0) {
    close(ends[0]);
    workspace_refuse(w, id, WORKSPACE_FAILED, "no process could be started for the check");
    return;
  }
  *c = (struct checks){.workspace = w,
                       .child = child,
                       .from = {.in = ends[0], .out = -1},
                       .id = json_incref(id),
                       .uri = json_incref(d->uri),
                       .hash = d->hash};
  ask_for_progress(c, params);
}

/* The first signal lets the search end with a report, and the second ends it at once. */
void checks_cancel(struct checks *c, const json_t *params) {
  if (c->child == 0 || !(json_equal(rpc_get(params, "id"), c->id) ||
                         json_equal(rpc_get(params, "token"), c->token)))
    return;
  c->is_cancelled |= rpc_get(params, "id") != NULL;
  kill(c->child, SIGTERM);
}

static void show_report(struct checks *c) {
  struct workspace *w = c->workspace;
  struct document *d = workspace_find(w, json_string_value(c->uri));
  read_again(w);
  const bool is_current = d != NULL && d->hash == c->hash;
  if (is_current)
    findings_take(w, d, c->report);
  editor_publish(w);
  json_t *summary = findings_summary(c->report, is_current);
  workspace_notify(w, "window/showMessage",
                   json_pack("{si sO}", "type", 3, "message", summary));
  if (json_is_true(rpc_get(w->client, "capabilities.workspace.codeLens.refreshSupport")))
    workspace_request(w, "workspace/codeLens/refresh", NULL);
  json_decref(summary);
}

static void finish(struct checks *c) {
  struct workspace *w = c->workspace;
  process_wait(c->child, NULL);
  report_progress(c, json_pack("{ss}", "kind", "end"));
  if (c->report != NULL)
    show_report(c);
  if (c->is_cancelled)
    workspace_refuse(w, c->id, WORKSPACE_CANCELLED, "the check was cancelled");
  else if (c->report == NULL)
    workspace_refuse(w, c->id, WORKSPACE_FAILED, "the check ended without a verdict");
  else
    workspace_reply(w, c->id,
                    json_pack("{sO sO sO?}", "verdict", rpc_get(c->report, "verdict"), "model",
                              c->uri, "trail", rpc_get(c->report, "trail")));
  rpc_close(&c->from);
  json_t *const value[] = {c->id, c->uri, c->token, c->report};
  for (size_t i = 0; i < COUNT_OF(value); i++)
    json_decref(value[i]);
  *c = (struct checks){.workspace = w};
}

void checks_receive(struct checks *c) {
  json_t *message;
  if (!rpc_fill(&c->from)) {
    finish(c);
    return;
  }
  while (rpc_take(&c->from, &message) == RPC_MESSAGE) {
    if (rpc_get(message, "verdict") != NULL)
      c->report = json_incref(message);
    else
      report_progress(c, json_pack("{ss sO sb}", "kind", "report", "message",
                                   rpc_get(message, "progress"), "cancellable", 1));
    json_decref(message);
  }
}

void checks_close(struct checks *c) {
  if (c->child == 0)
    return;
  kill(c->child, SIGKILL);
  c->is_cancelled = true;
  finish(c);
}
