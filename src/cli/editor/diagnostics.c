/* diagnostics.c - parses documents as `cairn check` does, and publishes the messages. See
 * diagnostics.h. Nothing is compiled. */
#include "cli/editor/diagnostics.h"

#include "cli/editor/includers.h"
#include "cli/editor/places.h"

#include "base/exit_status.h"

#include <string.h>
#include <xxhash.h>

struct reading {
  const struct workspace *workspace;
  struct document *document;
  struct loaded loaded;
  json_t *last; /* the diagnostic to which notes and hints belong */
  uint64_t hash;
};

static json_t *array_at(json_t *object, const char *key) {
  if (json_object_get(object, key) == NULL)
    json_object_set_new(object, key, json_array());
  return json_object_get(object, key);
}

json_t *editor_add_diagnostic(json_t *table, json_t *uri, json_t *range,
                              enum editor_severity severity, json_t *message) {
  json_t *diagnostic = json_pack("{so si ss so}", "range", range, "severity", severity,
                                 "source", "cairn", "message", message);
  const int failed = json_array_append_new(array_at(table, json_string_value(uri)), diagnostic);
  json_decref(uri);
  return failed ? NULL : diagnostic;
}

/* A message without a place in a file goes to the first line of the model. */
static json_t *add_general(const struct reading *r, enum editor_severity severity,
                           const char *text) {
  return editor_add_diagnostic(r->document->diagnostics, json_incref(r->document->uri),
                               places_line(r->loaded.source, 1, 1), severity,
                               rpc_text("%s", text));
}

static bool is_in_file(const struct reading *r, const struct diag_item *item) {
  return item->file != NULL && (item->span.source == r->loaded.source ||
                                source_of_name(r->loaded.arena, item->file) != NULL);
}

static void attach(const struct reading *r, const struct diag_item *item) {
  if (strcmp(item->severity, "hint") == 0 || !is_in_file(r, item))
    json_object_set_new(
        r->last, "message",
        rpc_text("%s\n%s: %s", rpc_string(r->last, "message", ""), item->severity, item->text));
  else
    json_array_append_new(
        array_at(r->last, "relatedInformation"),
        json_pack("{s{so so} so}", "location", "uri", workspace_uri(r->workspace, item->file),
                  "range", places_range(item->span), "message", rpc_text("%s", item->text)));
}

static void add_item(void *reading, const struct diag_item *item) {
  struct reading *r = reading;
  const enum editor_severity severity = strcmp(item->severity, "error") == 0 ? EDITOR_ERROR
                                        : strcmp(item->severity, "warning") == 0
                                            ? EDITOR_WARNING
                                            : EDITOR_INFORMATION;
  if (item->is_attached)
    attach(r, item);
  else if (is_in_file(r, item))
    r->last =
        editor_add_diagnostic(r->document->diagnostics, workspace_uri(r->workspace, item->file),
                              places_range(item->span), severity, rpc_text("%s", item->text));
  else
    r->last = add_general(r, severity, item->text);
}

/* After an error, the files that were included beyond it still count. */
static void note_includes(const struct reading *r, bool are_all) {
  if (are_all)
    json_object_clear(r->document->includes);
  for (const struct source *s = *arena_sources(r->loaded.arena); s != NULL; s = s->earlier) {
    json_t *uri = workspace_uri(r->workspace, s->name);
    json_object_set_new(r->document->includes, json_string_value(uri), json_true());
    json_decref(uri);
  }
}

static uint64_t hash_texts(const struct reading *r) {
  const struct source *model = r->loaded.source;
  const json_t *arguments = r->workspace->arguments;
  uint64_t hash = model == NULL ? 0 : XXH3_64bits(model->text, model->length);
  for (const struct source *s = *arena_sources(r->loaded.arena); s != NULL; s = s->earlier)
    hash = XXH3_64bits_withSeed(s->text, s->length, hash);
  for (size_t i = 0; i < json_array_size(arguments); i++) {
    const json_t *word = json_array_get(arguments, i);
    hash = XXH3_64bits_withSeed(json_string_value(word), json_string_length(word), hash);
  }
  return hash;
}

static void add_limit(const struct reading *r) {
  add_general(r, EDITOR_WARNING,
              workspace_is_late() ? "the model takes too long to read while typing; check it"
                                  : "the model is too large to read while typing; check it");
}

static void parse(void *reading, struct arena *arena) {
  struct reading *r = reading;
  struct loaded *l = &r->loaded;
  struct workspace_command command;
  uint32_t n = 0;
  if (!workspace_command(r->workspace, r->document, arena, NULL, &command)) {
    add_general(r, EDITOR_ERROR,
                arena_printf(arena, "in the settings: %s", command.options.problem));
    return;
  }
  workspace_only_read(&command);
  FILE *nowhere = fopen("/dev/null", "we");
  command.options.messages = nowhere != NULL ? nowhere : stderr;
  if (loaded_start(l, &command.options)) {
    const char *const *invariant = loaded_invariants(l, &n);
    r->document->fails = !loaded_parse(l, invariant, n);
    note_includes(r, !r->document->fails);
    diag_each(l->diag, add_item, r);
    r->hash = hash_texts(r);
  }
  if (l->status == EXIT_INCONCLUSIVE)
    add_limit(r);
  else if (l->status != 0 && (l->diag == NULL || diag_errors(l->diag) == 0))
    add_general(r, EDITOR_ERROR, l->why);
  loaded_close(l);
  *l = (struct loaded){0};
  if (nowhere != NULL)
    fclose(nowhere);
}

/* The findings of a check last as long as what it has read. */
static void refresh(const struct workspace *w, struct document *d) {
  struct reading r = {.workspace = w, .document = d};
  json_object_clear(d->diagnostics);
  if (!workspace_limited(parse, &r))
    add_limit(&r);
  if (r.hash != d->hash) {
    json_object_clear(d->findings);
    json_array_clear(d->violations);
  }
  d->hash = r.hash;
}

/* ---- publishing ---- */

static void gather(json_t *all, json_t *table) {
  const char *uri;
  json_t *list;
  json_object_foreach(table, uri, list) {
    json_array_extend(array_at(all, uri), list);
  }
}

static void send_list(struct workspace *w, const char *uri, json_t *list) {
  const struct document *d = workspace_find(w, uri);
  json_t *version = d != NULL && json_is_integer(d->version) ? d->version : NULL;
  workspace_notify(
      w, "textDocument/publishDiagnostics",
      json_pack("{ss sO* so}", "uri", uri, "version", version, "diagnostics", list));
}

void editor_publish(struct workspace *w) {
  json_t *all = json_object(), *list;
  const char *uri;
  includers_update(w, refresh);
  for (struct document *d = w->documents; d != NULL; d = d->next) {
    array_at(all, json_string_value(d->uri));
    if (workspace_root(w, d) == d && d->fails && d->is_skipped)
      editor_add_diagnostic(all, json_incref(d->uri), places_line(NULL, 1, 1),
                            EDITOR_INFORMATION,
                            json_string("errors are not shown: the #include of this file is "
                                        "not reached with these defines"));
    else if (workspace_root(w, d) == d)
      gather(all, d->diagnostics);
    gather(all, d->findings);
  }
  json_object_foreach(w->published, uri, list) {
    if (json_object_get(all, uri) == NULL)
      send_list(w, uri, json_array());
  }
  json_object_foreach(all, uri, list) {
    const struct document *d = workspace_find(w, uri);
    if ((d != NULL && d->is_stale) || !json_equal(list, json_object_get(w->published, uri)))
      send_list(w, uri, json_incref(list));
  }
  for (struct document *d = w->documents; d != NULL; d = d->next)
    d->is_stale = false;
  json_decref(w->published);
  w->published = all;
}
