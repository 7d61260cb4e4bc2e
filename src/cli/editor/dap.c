/* dap.c - `cairn dap`: an adapter for the Debug Adapter Protocol, which steps through a
 * counterexample or a random run.
 *
 * The request `launch` runs `cairn trail` or `cairn sim`, and the later requests are served
 * from within that command, while the model is loaded. The run is known in advance, so the
 * debuggee never runs for long, and it stays at its end for the user to step back.
 */
#include "cli/command.h"
#include "cli/editor/places.h"
#include "cli/editor/rpc.h"
#include "cli/editor/view.h"
#include "driver/output/target.h"

#include "base/exit_status.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { MAX_PRINTED = 100 }; /* steps in the console, for one request */

struct adapter {
  struct rpc rpc;
  json_int_t n_sent;
  struct debug_view view;  /* its recording is NULL before the launch */
  json_t *breakpoints;     /* arrays of lines from 1, by path */
  const json_t *launch;    /* the request, until it is answered */
  json_t *pending;         /* a launch request that is yet to be run */
  struct capture messages; /* those of the command */
  bool stops_on_entry, has_ended;
};

/* ---- messages ---- */

static void send_event(struct adapter *a, const char *event, json_t *body) {
  rpc_send(&a->rpc, json_pack("{sI ss ss so*}", "seq", ++a->n_sent, "type", "event", "event",
                              event, "body", body));
}

static void print(struct adapter *a, json_t *text) {
  send_event(a, "output", json_pack("{ss so}", "category", "stdout", "output", text));
}

/* With `why`, the request has failed. */
static void respond(struct adapter *a, const json_t *request, json_t *body, json_t *why) {
  if (why != NULL) /* braces in a format name its variables */
    body = json_pack("{s{si ss s{sO} sb}}", "error", "id", 1, "format",
                     strchr(json_string_value(why), '{') != NULL ? "{why}"
                                                                 : json_string_value(why),
                     "variables", "why", why, "showUser",
                     strcmp(rpc_string(request, "command", ""), "launch") == 0);
  rpc_send(&a->rpc,
           json_pack("{sI ss sI sb ss so* so*}", "seq", ++a->n_sent, "type", "response",
                     "request_seq", rpc_integer(request, "seq", 0), "success", why == NULL,
                     "command", rpc_string(request, "command", ""), "message", why, "body",
                     body));
}

static json_t *take_messages(struct adapter *a) {
  return rpc_take_text(&a->messages);
}

/* ---- breakpoints ---- */

static bool is_line(struct ts_position at, const char *path, json_int_t line) {
  return at.file != NULL && at.line == line && source_same_file(at.file, path);
}

/* Marks the actions that begin a statement or a call at a line of a file. False if there is
 * none. */
static bool mark_line(const struct adapter *a, const char *path, json_int_t line,
                      bool *is_marked) {
  const struct ts_shape *shape = a->view.recording->shape;
  bool any = false;
  for (uint32_t i = 0; i < shape->n_actions; i++)
    for (uint32_t k = 0; k < shape->action[i].n_movers; k++) {
      const struct ts_mover *m = &shape->action[i].mover[k];
      const struct ts_call *call = m->call;
      bool is_here = m->role != TS_IMPLICIT && is_line(m->position, path, line);
      for (uint32_t n = 0; n < m->n_entered && call != NULL; n++, call = call->outer)
        is_here |= is_line(call->position, path, line);
      if (is_here)
        any = is_marked[i] = true;
    }
  return any;
}

static bool *new_marks(const struct adapter *a) {
  return ARENA_ARRAY(a->view.arena, a->view.recording->shape->n_actions + 1u, bool);
}

static json_t *set_breakpoints(struct adapter *a, const json_t *arguments) {
  const char *path = rpc_string(arguments, "source.path", "");
  char *decoded = a->view.has_uris ? places_path(path) : NULL;
  path = decoded != NULL ? decoded : path;
  const json_t *wanted = rpc_get(arguments, "breakpoints");
  json_t *lines = json_array(), *set = json_array();
  bool *is_marked = new_marks(a);
  for (size_t i = 0; i < json_array_size(wanted); i++) {
    const json_int_t given = rpc_integer(json_array_get(wanted, i), "line", 0) & INT32_MAX;
    const bool exists = mark_line(a, path, given + 1 - a->view.first_line, is_marked);
    json_array_append_new(lines, json_integer(given + 1 - a->view.first_line));
    json_array_append_new(set,
                          json_pack("{sb sI ss*}", "verified", exists, "line", given, "message",
                                    exists ? NULL : "no statement begins on this line"));
  }
  json_object_set_new_nocheck(a->breakpoints, path, lines);
  free(decoded);
  return json_pack("{so}", "breakpoints", set);
}

/* By action: whether it has a breakpoint. NULL if none has. */
static const bool *marked_actions(const struct adapter *a) {
  bool *is_marked = new_marks(a), any = false;
  const char *path;
  json_t *lines;
  json_object_foreach(a->breakpoints, path, lines) {
    for (size_t i = 0; i < json_array_size(lines); i++)
      any |= mark_line(a, path, json_integer_value(json_array_get(lines, i)), is_marked);
  }
  return any ? is_marked : NULL;
}

/* True if the step from this position executes a marked action. A select counts once. */
static bool is_at_breakpoint(struct recording *r, const bool *is_marked, uint32_t position) {
  const struct details *d =
      is_marked != NULL && position < r->n_steps ? recording_details(r, position + 1) : NULL;
  for (uint32_t i = 0; d != NULL && i < d->n_steps; i++)
    if (d->action[i] < r->shape->n_actions && is_marked[d->action[i]])
      return !recording_is_within_select(r, position);
  return false;
}

/* ---- moving ---- */

static void print_steps(struct adapter *a, uint32_t from, uint32_t to) {
  struct recording *r = a->view.recording;
  if (to < from)
    print(a, rpc_text("back to step %u\n", to));
  uint32_t first = to;
  for (uint32_t n = 0; first > from && n < MAX_PRINTED; first--)
    n += recording_is_folded(r, first) ? 0 : 1;
  if (first > from)
    print(a, rpc_text("(%u steps are not shown)\n", first - from));
  for (; first < to; first++)
    if (!recording_is_folded(r, first + 1))
      print(a, recording_step_text(r, first + 1));
  if (to == r->cycle_start)
    print(a, rpc_text("the cycle begins here\n"));
}

static void stop_at(struct adapter *a, uint32_t position, const char *reason) {
  struct recording *r = a->view.recording;
  const bool is_end = position == r->n_steps;
  const bool has_failed =
      r->edge[position].kind != TS_FINE ||
      (is_end && (r->run->error->kind != SEARCH_NO_ERROR || r->run->has_error));
  json_t *text = is_end                       ? recording_ending(r)
                 : position == r->cycle_start ? json_string("the cycle begins here")
                 : has_failed                 ? json_string("the last step has failed")
                                              : NULL;
  print_steps(a, a->view.position, position);
  if (is_end && (position != a->view.position || position == 0)) {
    json_t *cause = recording_cause(r, a->view.arena);
    print(a, rpc_text("%s%s\n", cause == NULL ? "" : json_string_value(cause),
                      json_string_value(text)));
    json_decref(cause);
  }
  view_move(&a->view, position);
  send_event(a, "stopped",
             json_pack("{ss sO* so* sI sb}", "reason", has_failed ? "exception" : reason,
                       "description", has_failed ? NULL : text, "text", text, "threadId",
                       view_focus(&a->view), "allThreadsStopped", 1));
}

/* Goes on to a breakpoint, a failed step, the start of the cycle or an end of the run; with a
 * thread, also to its next step outside its current call. `direction` is 1 or -1. */
static void run_on(struct adapter *a, uint32_t from, int direction, json_int_t thread) {
  struct recording *r = a->view.recording;
  const bool *is_marked = marked_actions(a);
  const uint32_t end = direction > 0 ? r->n_steps : 0;
  const struct ts_call *call = view_call(&a->view, thread);
  uint32_t at = from;
  while (at != end && at != r->cycle_start && r->edge[at].kind == TS_FINE &&
         !is_at_breakpoint(r, is_marked, at) &&
         !(thread > 0 && view_moves(&a->view, thread, at + 1, call) &&
           !recording_is_within_select(r, at)))
    at += (uint32_t)direction;
  stop_at(a, at,
          is_at_breakpoint(r, is_marked, at) ? "breakpoint"
          : at == 0                          ? "entry"
                                             : "step");
}

/* After the last step of a lasso comes the start of its cycle. False for other commands. */
static bool move(struct adapter *a, const json_t *request, const char *command) {
  struct recording *r = a->view.recording;
  const uint32_t at = a->view.position, before = a->view.previous;
  const uint32_t after = at == r->n_steps && r->cycle_start != TS_NONE
                             ? r->cycle_start
                             : recording_neighbour(r, at, 1);
  const bool is_step = strcmp(command, "next") == 0 || strcmp(command, "stepIn") == 0;
  const bool is_back = strcmp(command, "stepBack") == 0,
             is_out = strcmp(command, "stepOut") == 0;
  const bool is_reverse = strcmp(command, "reverseContinue") == 0;
  if (!is_step && !is_back && !is_out && !is_reverse && strcmp(command, "continue") != 0)
    return false;
  respond(a, request, json_pack("{sb}", "allThreadsContinued", 1), NULL);
  if (is_step || is_back)
    stop_at(a, is_step ? after : before, "step");
  else
    run_on(a, is_reverse ? before : after, is_reverse ? -1 : 1,
           is_out ? rpc_integer(request, "arguments.threadId", 0) : 0);
  return true;
}

/* ---- requests ---- */

static void evaluate(struct adapter *a, const json_t *request) {
  json_t *text;
  if (view_evaluate(&a->view, rpc_integer(request, "arguments.frameId", 0),
                    rpc_string(request, "arguments.expression", ""), &text))
    respond(a, request, json_pack("{so si}", "result", text, "variablesReference", 0), NULL);
  else
    respond(a, request, NULL, text != NULL ? text : json_string("out of memory"));
}

/* The body of the response to a request that only looks; NULL for others. */
static json_t *look(struct adapter *a, const char *command, const json_t *arguments) {
  struct debug_view *v = &a->view;
  if (strcmp(command, "threads") == 0)
    return view_threads(v);
  if (strcmp(command, "stackTrace") == 0)
    return view_stack(v, rpc_integer(arguments, "threadId", 0),
                      rpc_integer(arguments, "startFrame", 0),
                      rpc_integer(arguments, "levels", 0));
  if (strcmp(command, "scopes") == 0)
    return view_scopes(v, rpc_integer(arguments, "frameId", 0));
  if (strcmp(command, "variables") == 0)
    return view_variables(v, rpc_integer(arguments, "variablesReference", 0));
  if (strcmp(command, "setBreakpoints") == 0)
    return set_breakpoints(a, arguments);
  const bool is_idle =
      strcmp(command, "pause") == 0 || strcmp(command, "setExceptionBreakpoints") == 0;
  return is_idle ? json_object() : NULL;
}

static void serve_run(struct adapter *a, const json_t *request, const char *command) {
  json_t *body = look(a, command, rpc_get(request, "arguments"));
  if (body != NULL) {
    respond(a, request, body, NULL);
  } else if (strcmp(command, "evaluate") == 0) {
    evaluate(a, request);
  } else if (strcmp(command, "configurationDone") == 0) {
    respond(a, request, NULL, NULL);
    if (a->stops_on_entry)
      stop_at(a, 0, "entry");
    else
      run_on(a, 0, 1, 0);
  } else if (!move(a, request, command)) {
    respond(a, request, NULL, rpc_text("this adapter has no request '%.60s'", command));
  }
}

static void initialize(struct adapter *a, const json_t *request) {
  a->view.first_line = !json_is_false(rpc_get(request, "arguments.linesStartAt1"));
  a->view.first_column = !json_is_false(rpc_get(request, "arguments.columnsStartAt1"));
  a->view.has_uris = strcmp(rpc_string(request, "arguments.pathFormat", ""), "uri") == 0;
  respond(a, request,
          json_pack("{sb sb sb}", "supportsConfigurationDoneRequest", 1, "supportsStepBack", 1,
                    "supportsEvaluateForHovers", 1),
          NULL);
}

static void take_request(struct adapter *a, json_t *request) {
  const char *command = rpc_string(request, "command", "");
  if (strcmp(command, "initialize") == 0) {
    initialize(a, request);
  } else if (strcmp(command, "disconnect") == 0) {
    respond(a, request, NULL, NULL);
    a->has_ended = true;
  } else if (a->view.recording != NULL) {
    serve_run(a, request, command);
  } else if (strcmp(command, "launch") == 0) {
    a->pending = json_incref(request);
  } else {
    respond(a, request, NULL, json_string("no run has been launched"));
  }
}

/* Returns at the end of the session, or for a launch. */
static void serve(struct adapter *a) {
  json_t *request = NULL;
  while (!a->has_ended && a->pending == NULL) {
    const enum rpc_result result = rpc_take(&a->rpc, &request);
    if (result == RPC_INCOMPLETE)
      a->has_ended = !rpc_fill(&a->rpc);
    else if (result == RPC_PROBLEM)
      respond(a, NULL, NULL, rpc_text("%s", a->rpc.problem));
    else
      take_request(a, request);
    if (result == RPC_MESSAGE)
      json_decref(request);
  }
}

/* ---- launching ---- */

static bool debug(const struct display *run) {
  struct adapter *a = run->context;
  struct recording recording;
  const bool ok = recording_open(&recording, run);
  if (ok) {
    a->view.recording = &recording;
    view_move(&a->view, 0);
    respond(a, a->launch, NULL, NULL);
    a->launch = NULL;
    if (ftell(a->messages.out) > 0)
      print(a, take_messages(a));
    send_event(a, "initialized", NULL);
    serve(a);
    a->view.recording = NULL;
  }
  recording_close(&recording);
  return ok;
}

/* The words of the command: a trail is replayed unless `simulate` is set. */
static json_t *command_of(const json_t *arguments) {
  const bool simulates = json_is_true(rpc_get(arguments, "simulate"));
  json_t *words = json_pack("[ss]", "cairn", simulates ? "sim" : "trail");
  json_array_extend(words, rpc_get(arguments, "arguments"));
  json_array_append_new(words, json_string("--"));
  json_array_append(words, rpc_get(arguments, "model"));
  if (!simulates && *rpc_string(arguments, "trail", "") != '\0')
    json_array_append(words, rpc_get(arguments, "trail"));
  return words;
}

static void run_command(struct adapter *a, const json_t *words) {
  const size_t n = json_array_size(words);
  char **argv = calloc(n + 1, sizeof *argv);
  struct option_given *given = calloc(n + 1, sizeof *given);
  struct options o;
  bool are_strings = argv != NULL && given != NULL;
  for (size_t i = 0; are_strings && i < n; i++)
    are_strings =
        (argv[i] = (char *)(uintptr_t)json_string_value(json_array_get(words, i))) != NULL;
  if (!are_strings) {
    fputs("error: the model, the trail and the arguments must be strings\n", a->messages.out);
  } else if (!target_parse_options(&o, (int)n, argv, given)) {
    fprintf(a->messages.out, "error: %s\n", o.problem);
  } else if (!o.wants_help) {
    o.messages = a->messages.out;
    (o.command == COMMAND_SIM ? command_sim_with : command_trail_with)(&o, debug, a);
  }
  free(argv);
  free(given);
}

static void launch(struct adapter *a) {
  json_t *request = a->pending, *arguments = rpc_get(request, "arguments");
  json_t *words = command_of(arguments);
  const char *folder = rpc_string(arguments, "cwd", ".");
  a->pending = NULL;
  a->launch = request;
  a->stops_on_entry = json_is_true(rpc_get(arguments, "stopOnEntry"));
  if (chdir(folder) != 0)
    fprintf(a->messages.out, "error: there is no folder %s, which `cwd` names\n", folder);
  else
    run_command(a, words);
  if (a->launch != NULL)
    respond(a, request, NULL, take_messages(a));
  json_decref(words);
  json_decref(request);
}

int command_dap(const struct options *) {
  struct adapter a = {.view = {.first_line = 1, .first_column = 1}};
  if (!rpc_open_standard(&a.rpc) || !capture_open(&a.messages))
    return EXIT_INCONCLUSIVE;
  a.breakpoints = json_object();
  for (serve(&a); a.pending != NULL; serve(&a))
    launch(&a);
  capture_free(&a.messages);
  json_decref(a.breakpoints);
  view_close(&a.view);
  rpc_close(&a.rpc);
  return 0;
}
