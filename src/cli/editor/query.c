/* query.c - indexes a model for one request. See query.h. */
#include "cli/editor/query.h"

#include "cli/editor/places.h"

#include "base/phase.h"

#include <string.h>

enum { MAX_REPAIRS = 4 };

struct run {
  struct query query;
  query_fn *answer;
  struct workspace_command command;
  struct loaded loaded;
};

/* Blanks the line of an error that hides the rest of an open text. False if there is none. */
static bool repair(struct run *r) {
  const struct span at = r->query.symbols.broken;
  for (uint32_t i = 0; at.source != NULL && i < r->command.options.n_files; i++) {
    const struct given_file *f = &r->command.file[i];
    if (f->text != at.source->text)
      continue;
    char *line =
        (char *)(uintptr_t)f->text + at.source->line[source_line(at.source, at.begin) - 1];
    memset(line, ' ', strcspn(line, "\r\n"));
    return true;
  }
  return false;
}

/* The arena of the loaded model finds the open texts in the one around it. */
static void index_model(struct run *r) {
  struct query *q = &r->query;
  const struct given_model *m = &r->command.model;
  const struct source *source = source_make(q->arena, q->root->path, m->text, m->length);
  for (uint32_t i = 0;
       m->language->index != NULL && (i == 0 || (i <= MAX_REPAIRS && repair(r))); i++)
    m->language->index(q->arena, source, &r->loaded.how, &q->symbols);
}

static void work(void *run, struct arena *arena) {
  struct run *r = run;
  struct query *q = &r->query;
  if (!workspace_command(q->workspace, q->root, arena, NULL, &r->command))
    return;
  workspace_only_read(&r->command);
  const struct given_file *f = r->command.file;
  while (f->name != q->document->path)
    f++;
  const struct source *now =
      source_make(arena, f->name, arena_text(arena, f->text, f->length), f->length);
  const uint32_t offset = places_offset(now, rpc_get(q->params, "position"));
  q->cursor = (struct span){now, offset, offset};
  jmp_buf at;
  if (loaded_start(&r->loaded, &r->command.options)) {
    if (setjmp(at) == 0) {
      arena_guard(q->arena = r->loaded.arena, &at);
      phase_begin(0);
      index_model(r);
      q->result = json_array();
      r->answer(q);
    }
  }
  loaded_close(&r->loaded);
}

json_t *query_run(struct workspace *w, struct document *d, const json_t *params,
                  query_fn *answer) {
  struct run r = {
      .query = {.workspace = w, .document = d, .root = workspace_root(w, d), .params = params},
      .answer = answer};
  workspace_limited(work, &r);
  return r.query.result;
}

uint32_t query_uses_at(const struct query *q, uint32_t offset,
                       const struct symbol_use **first) {
  const struct span place = {q->cursor.source, offset, offset};
  const struct symbol_use *use = q->symbols.uses.at;
  uint32_t i = 0, n = 0;
  while (i < q->symbols.uses.n && !span_contains(use[i].span, place))
    i++;
  while (i + n < q->symbols.uses.n && span_contains(use[i].span, use[i + n].span))
    n++;
  *first = n > 0 ? &use[i] : NULL;
  return n;
}
