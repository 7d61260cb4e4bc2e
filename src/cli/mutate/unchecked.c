/* unchecked.c - finds code that a baseline guards, and that no check has any more. See entry.h.
 *
 * An entry without a mutant is about code that was edited or deleted, which is fine, or about
 * code that is now left out: by an #if, or because its inline is not called or its file not
 * included. No parser sees such code, so it is looked for in the text, among the *idle* lines:
 * those in which no check lists a mutation. Code whose line has changed, or is idle only in
 * part, is found by its tokens (idle_code.h), and then the context only tells copies apart.
 */
#include "cli/mutate/idle_code.h"

#include "base/include.h"

#include <string.h>
#include <sys/stat.h>
#include <xxhash.h>

struct code_line {
  struct span span;
  const char *code; /* "" unless the line is idle */
  uint32_t context;
  bool prints, is_in_sequence;
};

struct model_file {
  const struct source *source;
  const struct idle_code *tokens;
  struct code_line *at; /* all its lines */
  uint32_t n, capacity;
};

struct finder {
  const struct campaign *c;
  struct arena *arena;
  struct {
    struct model_file *at;
    uint32_t n, capacity;
  } files;
  struct pair_map claimed; /* (line, hash of a change) */
  bool in_own_scope;       /* code elsewhere may be a copy that the baseline does not list */
};

/* ---- idle lines ---- */

enum { HAS_MUTATION = 1, IN_SEQUENCE = 2 };

static void mark_lines(const struct source *s, uint8_t *marks, struct span span, uint8_t mark) {
  if (!span_contains((struct span){s, 0, s->length}, span))
    return;
  for (uint32_t i = source_line(s, span.begin); i <= source_line(s, span.end); i++)
    marks[i - 1] |= mark;
}

/* Incidental operators are also listed in inlines that are never called. */
static uint8_t *marks_of(const struct finder *f, const struct source *s) {
  uint8_t *marks = ARENA_ARRAY(f->arena, s->n_lines + 1, uint8_t);
  for (uint32_t i = 0; i < f->c->suite.n; i++) {
    const struct mutations *list = &f->c->suite.at[i].parsed->mutations;
    for (uint32_t k = 0; k < list->n; k++) {
      const struct mutation *m = &list->at[k];
      if (!m->is_incidental || m->is_property || m->is_macro_call)
        mark_lines(s, marks, m->subject, HAS_MUTATION);
      if (m->kind == MUTATION_SPLIT)
        mark_lines(s, marks, m->other, IN_SEQUENCE);
    }
  }
  return marks;
}

static void list_lines(const struct finder *f, struct model_file *file) {
  const struct source *s = file->source;
  const char *text = comments_blank(f->arena, s);
  const uint8_t *marks = marks_of(f, s);
  for (uint32_t i = 0; i < s->n_lines; i++) {
    const struct span span = mutant_lines((struct span){s, s->line[i], s->line[i]});
    struct arena *scratch = arena_open_nested(f->arena);
    const char *line = arena_text(scratch, text + span.begin, span.end - span.begin);
    const char *code = marks[i] & HAS_MUTATION ? "" : entry_code(f->c, scratch, line);
    const bool is_blank = line[strspn(line, " \t\r\n")] == '\0';
    *ARENA_PUSH(f->arena, file) = (struct code_line){
        span, arena_printf(f->arena, "%s", code), is_blank ? 0 : entry_context(scratch, s, i),
        strstr(line, "print") != NULL, (marks[i] & IN_SEQUENCE) != 0};
    arena_close(scratch);
  }
}

/* ---- files ---- */

static bool has_path(const struct finder *f, const char *path) {
  for (uint32_t i = 0; i < f->files.n; i++)
    if (source_same_file(f->files.at[i].source->name, path))
      return true;
  return false;
}

static bool is_named(const struct model_file *file, const char *name) {
  return strcmp(source_base_name(file->source->name), name) == 0;
}

static bool has_name(const struct finder *f, const char *name) {
  for (uint32_t i = 0; i < f->files.n; i++)
    if (is_named(&f->files.at[i], name))
      return true;
  return false;
}

static void add_source(struct finder *f, const struct source *s) {
  if (s == NULL || has_path(f, s->name))
    return;
  struct model_file file = {.source = s, .tokens = idle_code_open(f->c, s)};
  list_lines(f, &file);
  *ARENA_PUSH(f->arena, &f->files) = file;
}

/* False if there is no such regular file. */
static bool add_path(struct finder *f, const char *path) {
  struct stat status;
  const char *why = NULL;
  if (stat(path, &status) != 0 || !S_ISREG(status.st_mode))
    return false;
  if (!has_path(f, path))
    add_source(f, source_read(f->arena, path, &why));
  return true;
}

/* Looks in the folder of the file `beside`, and then in those of --include. */
static void add_name(struct finder *f, const char *name, const char *beside) {
  bool is_found = add_path(f, include_beside(f->arena, beside, name));
  for (const struct parsed_model *p = f->c->parsed; p != NULL; p = p->earlier) {
    uint32_t cursor = 0;
    for (const char *path;
         !is_found && (path = options_next(&p->options, OPTION_INCLUDE, &cursor)) != NULL;)
      is_found = add_path(f, arena_printf(f->arena, "%s/%s", path, name));
  }
}

/* Adds what an #include names, even in a comment or under a false condition. */
static void add_includes(struct finder *f, const struct source *s) {
  for (struct include d = {.end = s->text}; include_next(&d);)
    add_name(f, d.name, s->name);
}

static struct finder open_finder(const struct campaign *c) {
  struct finder f = {.c = c, .arena = c->loaded.arena};
  for (uint32_t i = 0; i < c->suite.n; i++)
    for (const struct source *s = *arena_sources(c->suite.at[i].parsed->loaded.arena);
         s != NULL; s = s->earlier)
      add_source(&f, s);
  return f;
}

/* ---- entries ---- */

/* The operator of a drop, the second statement of a swap and the end of any change may be on
 * other lines. */
static bool has_code(const struct finder *f, const struct code_line *line,
                     const struct baseline_entry *e) {
  const char *text = e->text + (e->kind == MUTATION_DROP ? strcspn(e->text, " ") : 0);
  const char *code = entry_code(f->c, f->arena, arena_text(f->arena, text, strcspn(text, ";")));
  for (const char *at = line->code; *at != '\0'; at++)
    if (strncmp(at, code, strlen(code)) == 0 || strncmp(at, code, strlen(at)) == 0)
      return true;
  return false;
}

/* A sequence that is now part of a larger one is split with that. A print may have been added
 * to the line. */
static bool fits(const struct code_line *line, const struct baseline_entry *e,
                 uint32_t context) {
  const uint32_t differs = line->context ^ e->context;
  return ((differs & context) == 0 || (line->prints && (differs & ENTRY_BESIDE) == 0)) &&
         !(e->kind == MUTATION_SPLIT && line->is_in_sequence);
}

/* False if a like entry has claimed the line. */
static bool claim_line(struct finder *f, const struct code_line *line,
                       const struct baseline_entry *e) {
  const uint64_t change = XXH3_64bits_withSeed(e->code, strlen(e->code), e->kind);
  if (pair_map_find(&f->claimed, (uintptr_t)line, change) != PAIR_MAP_NONE)
    return false;
  pair_map_add(f->arena, &f->claimed, (uintptr_t)line, change, 0);
  return true;
}

/* Claims a line that has the entry's code unchecked, and these bits of its context; or returns
 * NULL. Any file will do if its own is gone. */
static const struct code_line *claim(struct finder *f, const struct baseline_entry *e,
                                     uint32_t context) {
  const bool has_own = has_name(f, e->file);
  for (uint32_t i = 0; i < f->files.n; i++) {
    const struct model_file *file = &f->files.at[i];
    if (has_own && !is_named(file, e->file))
      continue;
    for (uint32_t k = 0; k < file->n && context != 0; k++)
      if (fits(&file->at[k], e, context) && has_code(f, &file->at[k], e) &&
          claim_line(f, &file->at[k], e))
        return &file->at[k];
    for (uint32_t cursor = 0, k;
         (k = idle_code_next(file->tokens, e, f->in_own_scope, &cursor)) > 0;)
      if (fits(&file->at[k - 1], e, context) && claim_line(f, &file->at[k - 1], e))
        return &file->at[k - 1];
  }
  return NULL;
}

static void list_twins(struct finder *f, struct baseline *all, uint32_t context) {
  for (uint32_t i = 0; i < all->n; i++)
    for (const struct code_line *line; all->at[i].result == MUTANT_NOTICED &&
                                       (line = claim(f, &all->at[i], context)) != NULL;) {
      struct baseline_entry twin = all->at[i];
      twin.result = MUTANT_SKIPPED;
      twin.context = line->context;
      *ARENA_PUSH(f->arena, all) = twin;
    }
}

void unchecked_list_twins(const struct campaign *c, struct baseline *all) {
  struct finder f = open_finder(c);
  list_twins(&f, all, 0);
  list_twins(&f, all, ENTRY_OWN_LINE);
}

/* A copy may have stayed behind under the old name. */
static bool is_renamed(const struct baseline *all, const char *file) {
  for (uint32_t i = 0; i < all->n; i++)
    if (all->at[i].has_moved && strcmp(all->at[i].file, file) == 0)
      return true;
  return false;
}

/* True if new, noticed code stands between the entry's neighbours, and the line is elsewhere.
 * Then that is a copy, which a baseline of release 1.0.0 does not list. */
static bool was_rewritten(const struct campaign *c, const struct baseline_entry *e,
                          const struct code_line *line) {
  for (uint32_t i = 0; i < c->n && ((line->context ^ e->context) & ENTRY_BESIDE) != 0; i++) {
    const struct mutant *m = &c->mutant[i];
    if (m->result != MUTANT_NOTICED || m->was_noticed)
      continue;
    const struct baseline_entry own = entry_of(c, m);
    if (own.kind == e->kind && strcmp(own.scope, e->scope) == 0 &&
        ((own.context ^ e->context) & ENTRY_BESIDE) == 0)
      return true;
  }
  return false;
}

static void claim_all(struct finder *f, struct campaign *c, enum mutant_result result,
                      uint32_t context) {
  f->in_own_scope = result == MUTANT_NOTICED && !c->baseline.lists_copies;
  for (struct baseline_entry *e = c->baseline.at; e < c->baseline.at + c->baseline.n; e++) {
    const struct code_line *line =
        e->is_paired || e->result != result ? NULL : claim(f, e, context);
    e->is_paired |= line != NULL;
    if (line != NULL && result == MUTANT_NOTICED &&
        (context != 0 || c->baseline.lists_copies || !was_rewritten(c, e, line)))
      *ARENA_PUSH(f->arena, &c->unchecked) = (struct unchecked_change){
          line->span, e->kind, e->text, "no check includes this code"};
  }
}

/* The skipped entries claim the lines that were idle all along. */
void unchecked_find(struct campaign *c) {
  struct finder f = open_finder(c);
  for (uint32_t i = 0; i < f.files.n; i++)
    add_includes(&f, f.files.at[i].source);
  for (const struct baseline_entry *e = c->baseline.at; e < c->baseline.at + c->baseline.n; e++)
    if (!e->is_paired && !has_name(&f, e->file) && !is_renamed(&c->baseline, e->file))
      add_name(&f, source_base_name(e->file), c->loaded.path);
  claim_all(&f, c, MUTANT_SKIPPED, ENTRY_OWN_LINE | ENTRY_BESIDE);
  claim_all(&f, c, MUTANT_NOTICED, ENTRY_OWN_LINE | ENTRY_BESIDE);
  claim_all(&f, c, MUTANT_SKIPPED, ENTRY_OWN_LINE);
  claim_all(&f, c, MUTANT_NOTICED, ENTRY_OWN_LINE);
  claim_all(&f, c, MUTANT_SKIPPED, 0);
  claim_all(&f, c, MUTANT_NOTICED, 0);
}
