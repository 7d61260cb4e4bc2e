/* lsp.c - `cairn lsp`: a server for the Language Server Protocol, version 3.17.
 *
 * It handles one message after the other. Documents are parsed when no further message is
 * waiting, so fast typing does not queue up work.
 */
#include "cli/command.h"
#include "cli/editor/checks.h"
#include "cli/editor/diagnostics.h"
#include "cli/editor/navigation.h"

#include "base/exit_status.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>

struct server {
  struct workspace workspace;
  struct checks checks;
  bool is_shut_down, has_ended, has_changes;
};

/* ---- requests ---- */

static const struct {
  const char *method;
  query_fn *answer;
} queries[] = {{"textDocument/definition", navigation_definition},
               {"textDocument/references", navigation_references},
               {"textDocument/hover", navigation_hover},
               {"textDocument/documentSymbol", navigation_outline},
               {"textDocument/completion", navigation_completion},
               {"textDocument/codeLens", checks_lenses}};

static void initialize(struct workspace *w, const json_t *id, json_t *params) {
  enum { SYNC_FULL = 1 };
  w->client = params != NULL ? json_incref(params) : json_object();
  workspace_configure(w, rpc_get(params, "initializationOptions"));
  json_t *capabilities =
      json_pack("{s{sb si sb} sb sb sb sb s{s[sss]} s{} s{s[s] sb}}", "textDocumentSync",
                "openClose", 1, "change", SYNC_FULL, "save", 1, "definitionProvider", 1,
                "referencesProvider", 1, "hoverProvider", 1, "documentSymbolProvider", 1,
                "completionProvider", "triggerCharacters", ".", "@", ":", "codeLensProvider",
                "executeCommandProvider", "commands", CHECKS_COMMAND, "workDoneProgress", 1);
  workspace_reply(w, id,
                  json_pack("{so s{ss ss}}", "capabilities", capabilities, "serverInfo", "name",
                            "cairn", "version", CAIRN_VERSION));
}

/* Requests need to know which documents include which. */
static void publish(struct server *s) {
  if (s->has_changes)
    editor_publish(&s->workspace);
  s->has_changes = false;
}

static void answer_query(struct server *s, const char *method, const json_t *id,
                         const json_t *params) {
  struct workspace *w = &s->workspace;
  struct document *d = workspace_find(w, rpc_string(params, "textDocument.uri", NULL));
  for (size_t i = 0; i < COUNT_OF(queries); i++) {
    if (strcmp(method, queries[i].method) != 0)
      continue;
    if (d == NULL)
      workspace_refuse(w, id, WORKSPACE_INVALID_PARAMS, "the document is not open");
    else
      workspace_reply(w, id, query_run(w, d, params, queries[i].answer));
    return;
  }
  workspace_refuse(w, id, WORKSPACE_UNKNOWN_METHOD, "this server has no such method");
}

static void answer(struct server *s, const char *method, json_t *id, json_t *params) {
  struct workspace *w = &s->workspace;
  const bool initializes = strcmp(method, "initialize") == 0;
  publish(s);
  if (s->is_shut_down || (initializes && w->client != NULL)) {
    workspace_refuse(w, id, WORKSPACE_INVALID_REQUEST,
                     s->is_shut_down ? "the server is shut down" : "the server is initialized");
  } else if (initializes) {
    initialize(w, id, params);
  } else if (w->client == NULL) {
    workspace_refuse(w, id, WORKSPACE_NOT_INITIALIZED, "the first request must be initialize");
  } else if (strcmp(method, "shutdown") == 0) {
    checks_close(&s->checks);
    s->is_shut_down = true;
    workspace_reply(w, id, NULL);
  } else if (strcmp(method, "workspace/executeCommand") == 0) {
    checks_start(&s->checks, id, params);
  } else {
    answer_query(s, method, id, params);
  }
}

/* ---- notifications ---- */

static void take_notification(struct server *s, const char *method, const json_t *params) {
  struct workspace *w = &s->workspace;
  s->has_ended = strcmp(method, "exit") == 0;
  if (w->client == NULL || s->is_shut_down)
    return;
  s->has_changes = true;
  if (strcmp(method, "textDocument/didOpen") == 0)
    workspace_open(w, params);
  else if (strcmp(method, "textDocument/didChange") == 0)
    workspace_change(w, params);
  else if (strcmp(method, "textDocument/didClose") == 0)
    workspace_close(w, params);
  else if (strcmp(method, "textDocument/didSave") == 0 ||
           strcmp(method, "workspace/didChangeWatchedFiles") == 0)
    workspace_touch(w);
  else if (strcmp(method, "$/cancelRequest") == 0 ||
           strcmp(method, "window/workDoneProgress/cancel") == 0)
    checks_cancel(&s->checks, params);
  else if (strcmp(method, "workspace/didChangeConfiguration") == 0 &&
           json_is_object(rpc_get(params, "settings.cairn")))
    workspace_configure(w, rpc_get(params, "settings.cairn"));
}

/* ---- the loop ---- */

static void take_message(struct server *s, const json_t *message) {
  const char *method = rpc_string(message, "method", NULL);
  json_t *id = rpc_get(message, "id"), *params = rpc_get(message, "params");
  const bool has_id = json_is_integer(id) || json_is_string(id);
  if (method != NULL && id == NULL)
    take_notification(s, method, params);
  else if (method != NULL && has_id)
    answer(s, method, id, params);
  else if (rpc_get(message, "result") != NULL || rpc_get(message, "error") != NULL)
    checks_take_response(&s->checks, message);
  else
    workspace_refuse(&s->workspace, has_id ? id : NULL, WORKSPACE_INVALID_REQUEST,
                     "the message is no request, response or notification");
}

static void receive(struct server *s) {
  struct rpc *rpc = &s->workspace.rpc;
  json_t *message = NULL;
  s->has_ended = !rpc_fill(rpc);
  for (enum rpc_result r; !s->has_ended && (r = rpc_take(rpc, &message)) != RPC_INCOMPLETE;) {
    if (r == RPC_PROBLEM) {
      workspace_refuse(&s->workspace, NULL, WORKSPACE_NOT_JSON, rpc->problem);
      continue;
    }
    take_message(s, message);
    json_decref(message);
  }
}

static bool exists(pid_t process) {
  return process > 0 && (kill(process, 0) == 0 || errno != ESRCH);
}

/* A client that cannot be seen at the start, as from a container, is not watched. */
int command_lsp(const struct options *o) {
  struct server s = {.checks.workspace = &s.workspace};
  const pid_t client = (pid_t)o->value[OPTION_CLIENT].number;
  const int patience = exists(client) ? 1000 : -1; /* milliseconds */
  if (!rpc_open_standard(&s.workspace.rpc))
    return EXIT_INCONCLUSIVE;
  while (!s.has_ended && (patience < 0 || exists(client))) {
    struct pollfd input[2] = {
        {.fd = s.workspace.rpc.in, .events = POLLIN},
        {.fd = s.checks.child != 0 ? s.checks.from.in : -1, .events = POLLIN}};
    if (poll(input, 2, s.has_changes ? 0 : patience) == 0)
      publish(&s);
    if (input[1].revents != 0)
      checks_receive(&s.checks);
    if (input[0].revents != 0)
      receive(&s);
  }
  checks_close(&s.checks);
  workspace_free(&s.workspace);
  return s.is_shut_down ? EXIT_OK : EXIT_VIOLATED;
}
