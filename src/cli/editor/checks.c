/* checks.c - the lenses, and the child process that checks a model. See checks.h.
 *
 * The child sends messages with its progress, and at last its report.
 */
#include "cli/editor/checks.h"

#include "cli/editor/diagnostics.h"
#include "cli/editor/findings.h"
#include "cli/editor/places.h"
#include "driver/driver.h"

#include "base/clock.h"
#include "base/process.h"
#include "base/system/system.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const double PROGRESS_SECONDS = 0.5;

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
  for (size_t i = 0; i < sizeof lens / sizeof *lens; i++)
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
  more[has_trail] = claim == NULL ? NULL : arena_printf(arena, "--claim=%s", claim);
  workspace_command(w, d, arena, more, &c);
  c.options.messages = stderr;
  struct driver *driver = driver_run(&(struct driver_request){
      .options = &c.options, .client = {.progress = send_progress, .context = reporter}});
  json_t *report = driver == NULL ? NULL : findings_report(driver);
  driver_close(driver);
  return report;
}

static _Noreturn void be_child(struct workspace *w, const struct document *d, const char *claim,
                               int to) {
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
    workspace_reply(w, c->id, json_pack("{sO}", "verdict", rpc_get(c->report, "verdict")));
  rpc_close(&c->from);
  json_t *const value[] = {c->id, c->uri, c->token, c->report};
  for (size_t i = 0; i < sizeof value / sizeof(json_t *); i++)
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
