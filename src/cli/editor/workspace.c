/* workspace.c - the open documents, and how a model is read from them. See workspace.h. */
#include "cli/editor/workspace.h"

#include "cli/check/batch.h"
#include "cli/editor/places.h"
#include "driver/output/target.h"

#include "base/clock.h"
#include "base/phase.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* For reading a model once. */
enum { READ_SECONDS = 5, READ_BYTES = 1 << 30 };

/* ---- messages ---- */

void workspace_notify(struct workspace *w, const char *method, json_t *params) {
  rpc_send(&w->rpc,
           json_pack("{ss ss so*}", "jsonrpc", "2.0", "method", method, "params", params));
}

json_int_t workspace_request(struct workspace *w, const char *method, json_t *params) {
  rpc_send(&w->rpc, json_pack("{ss sI ss so*}", "jsonrpc", "2.0", "id", ++w->n_requests,
                              "method", method, "params", params));
  return w->n_requests;
}

void workspace_reply(struct workspace *w, const json_t *id, json_t *result) {
  rpc_send(&w->rpc, json_pack("{ss sO? so?}", "jsonrpc", "2.0", "id", id, "result", result));
}

void workspace_refuse(struct workspace *w, const json_t *id, int code, const char *why) {
  rpc_send(&w->rpc, json_pack("{ss sO? s{si so}}", "jsonrpc", "2.0", "id", id, "error", "code",
                              code, "message", rpc_text("%s", why)));
}

/* ---- documents ---- */

struct document *workspace_find(const struct workspace *w, const char *uri) {
  struct document *d = w->documents;
  while (d != NULL && (uri == NULL || strcmp(json_string_value(d->uri), uri) != 0))
    d = d->next;
  return d;
}

bool workspace_includes(const struct document *d, const struct document *part) {
  return d != part && json_object_get(d->includes, json_string_value(part->uri)) != NULL;
}

static bool is_included(const struct workspace *w, const struct document *part) {
  const struct document *d = w->documents;
  while (d != NULL && !workspace_includes(d, part))
    d = d->next;
  return d != NULL;
}

struct document *workspace_root(const struct workspace *w, struct document *part) {
  for (struct document *d = w->documents; d != NULL; d = d->next)
    if (workspace_includes(d, part) && !is_included(w, d))
      return d;
  return part;
}

json_t *workspace_uri(const struct workspace *w, const char *path) {
  for (const struct document *d = w->documents; d != NULL; d = d->next)
    if (strcmp(d->path, path) == 0)
      return json_incref(d->uri);
  return places_uri(path);
}

void workspace_touch(struct workspace *w) {
  for (struct document *d = w->documents; d != NULL; d = d->next) {
    d->is_stale = true;
    d->is_sought = false;
  }
}

static void set_text(struct workspace *w, struct document *changed, json_t *text,
                     json_t *version) {
  json_decref(changed->text);
  json_decref(changed->version);
  changed->text = json_incref(text);
  changed->version = json_incref(version);
  for (struct document *d = w->documents; d != NULL; d = d->next)
    d->is_stale |= d == changed || workspace_includes(d, changed);
}

static void free_document(struct document *d) {
  json_t *const value[] = {d->uri,         d->text,     d->version,   d->includes,
                           d->diagnostics, d->findings, d->violations};
  for (size_t i = 0; i < COUNT_OF(value); i++)
    json_decref(value[i]);
  free(d->path);
  free(d);
}

void workspace_remove(struct workspace *w, struct document *d) {
  struct document **link = &w->documents;
  while (*link != d)
    link = &(*link)->next;
  *link = d->next;
  free_document(d);
}

void workspace_close(struct workspace *w, const json_t *params) {
  struct document *d = workspace_find(w, rpc_string(params, "textDocument.uri", NULL));
  if (d != NULL)
    workspace_remove(w, d);
  workspace_touch(w);
}

/* Any text but DVE is taken for Promela, so that no model in C is ever compiled. */
static const struct language *language_of(const char *path, const char *id) {
  const struct language *dve = language_of_file("model.dve");
  return language_of_file(path) == dve || strcmp(id, "dve") == 0
             ? dve
             : language_of_file("model.pml");
}

struct document *workspace_add(struct workspace *w, const json_t *item) {
  const char *uri = rpc_string(item, "uri", NULL);
  if (uri == NULL || !json_is_string(rpc_get(item, "text")))
    return NULL;
  struct document *d = malloc(sizeof *d);
  char *path = places_path(uri);
  if (d == NULL || path == NULL) {
    free(d);
    free(path);
    return NULL;
  }
  for (struct document *old = w->documents, *next; old != NULL; old = next) {
    next = old->next;
    if (strcmp(old->path, path) == 0)
      workspace_remove(w, old);
  }
  *d = (struct document){.next = w->documents,
                         .path = path,
                         .uri = json_string(uri),
                         .text = json_incref(rpc_get(item, "text")),
                         .version = json_incref(rpc_get(item, "version")),
                         .language = language_of(path, rpc_string(item, "languageId", "")),
                         .includes = json_object(),
                         .diagnostics = json_object(),
                         .findings = json_object(),
                         .violations = json_array()};
  w->documents = d;
  return d;
}

void workspace_open(struct workspace *w, const json_t *params) {
  workspace_add(w, rpc_get(params, "textDocument"));
  workspace_touch(w);
}

/* The server asks for whole texts, so only the last change counts. */
void workspace_change(struct workspace *w, const json_t *params) {
  struct document *d = workspace_find(w, rpc_string(params, "textDocument.uri", NULL));
  const json_t *changes = rpc_get(params, "contentChanges");
  json_t *text = rpc_get(json_array_get(changes, json_array_size(changes) - 1), "text");
  if (d != NULL && json_is_string(text))
    set_text(w, d, text, rpc_get(params, "textDocument.version"));
}

/* Whatever is not a string becomes one, so that it is refused rather than ignored. */
static void add_arguments(json_t *arguments, const char *prefix, const json_t *list) {
  if (list != NULL && !json_is_array(list) && !json_is_null(list))
    json_array_append_new(arguments, json_string("--not-a-list"));
  for (size_t i = 0; i < json_array_size(list); i++) {
    const char *text = json_string_value(json_array_get(list, i));
    json_array_append_new(arguments, text != NULL ? rpc_text("%s%s", prefix, text)
                                                  : json_string("--not-a-string"));
  }
}

void workspace_configure(struct workspace *w, const json_t *settings) {
  json_t *arguments = json_array();
  add_arguments(arguments, "-D", rpc_get(settings, "defines"));
  add_arguments(arguments, "", rpc_get(settings, "arguments"));
  workspace_touch(w);
  json_decref(w->arguments);
  w->arguments = arguments;
}

void workspace_free(struct workspace *w) {
  for (struct document *d; (d = w->documents) != NULL; free_document(d))
    w->documents = d->next;
  json_decref(w->arguments);
  json_decref(w->published);
  json_decref(w->client);
  rpc_close(&w->rpc);
}

/* ---- reading a model ---- */

/* The texts are cleaned as files are, so that a trail also fits the saved model. */
static void give_texts(const struct workspace *w, const struct document *model,
                       struct arena *arena, struct workspace_command *c) {
  uint32_t n = 0;
  for (const struct document *d = w->documents; d != NULL; d = d->next)
    n++;
  c->options.file = c->file = ARENA_ARRAY(arena, n + 1, struct given_file);
  c->options.model = &c->model;
  for (const struct document *d = w->documents; d != NULL; d = d->next) {
    const char *why = NULL, *text = json_string_value(d->text);
    const uint32_t length = (uint32_t)json_string_length(d->text);
    const struct source *s = source_make_clean(arena, d->path, text, length, &why);
    struct given_file *f = &c->file[c->options.n_files++];
    *f = (struct given_file){d->path, s != NULL ? s->text : arena_text(arena, text, length),
                             s != NULL ? s->length : length};
    if (d == model)
      c->model = (struct given_model){d->language, f->text, f->length, NULL};
  }
}

bool workspace_command(const struct workspace *w, const struct document *d, struct arena *arena,
                       const char *const more[2], struct workspace_command *c) {
  const size_t n_given = json_array_size(w->arguments), most = n_given + 8;
  char **argv = ARENA_ARRAY(arena, most, char *);
  int argc = 0;
  argv[argc++] = arena_printf(arena, "cairn");
  argv[argc++] = arena_printf(arena, "check");
  argv[argc++] = arena_printf(arena, "model");
  for (size_t i = 0; i < n_given; i++)
    argv[argc++] =
        arena_printf(arena, "%s", json_string_value(json_array_get(w->arguments, i)));
  for (size_t i = 0; more != NULL && i < 2 && more[i] != NULL; i++)
    argv[argc++] = arena_printf(arena, "%s", more[i]);
  struct options *o = &c->options;
  if (!target_parse_options(o, argc, argv, ARENA_ARRAY(arena, most, struct option_given)))
    return false;
  o->operand[0] = d->path;
  o->messages = stderr;
  if (o->wants_help || o->value[OPTION_MPI].given || batch_is_requested(o))
    return options_fail(o, "the editor checks one model, in one size and without MPI");
  give_texts(w, d, arena, c);
  return true;
}

void workspace_only_read(struct workspace_command *c) {
  c->options.value[OPTION_DISK_FOLDER].given = false;
  c->options.value[OPTION_MEMORY] = (struct option_value){.number = READ_BYTES};
}

static atomic_bool is_late;

static void on_alarm(int) {
  atomic_store(&is_late, true);
}

bool workspace_is_late(void) {
  return atomic_load(&is_late);
}

static bool guarded(void (*work)(void *, struct arena *), void *context, struct arena *arena) {
  jmp_buf at;
  if (setjmp(at) != 0)
    return false;
  arena_guard(arena, &at);
  work(context, arena);
  return true;
}

bool workspace_limited(void (*work)(void *, struct arena *), void *context) {
  struct budget *budget = budget_open(READ_BYTES);
  struct arena *arena = budget == NULL ? NULL : arena_open(budget, BUDGET_MODEL);
  sigaction(SIGALRM, &(struct sigaction){.sa_handler = on_alarm}, NULL);
  atomic_store(&is_late, false);
  clock_stop_by(&is_late);
  alarm(READ_SECONDS);
  const bool ok = arena != NULL && guarded(work, context, arena);
  alarm(0);
  clock_stop_by(NULL);
  phase_end();
  if (arena != NULL)
    arena_close(arena);
  if (budget != NULL)
    budget_close(budget);
  return ok;
}
