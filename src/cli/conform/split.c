/* split.c - checks the lines of each key of --split as a log of their own. See conform.h.
 *
 * Most transactions of a program print the same few sequences of lines. So verdicts are cached
 * by the key's *signature*: all that a search sees of its lines. The first key with the worst
 * verdict is explained, and becomes the result of the whole log.
 */
#include "cli/conform/conform.h"

#include "report/format/number.h"

#include <assert.h>

enum {
  CACHE_BYTES = 16 << 20,
  BUDGET_PART = 16, /* the cache also takes no more than this part of the memory limit */
  SIGNATURE_BYTES = 64 << 10 /* keys with a longer one are not cached */
};

struct key_verdict {
  enum conform_verdict verdict;
  uint32_t n_explained;
};

struct splitting {
  struct log_check *whole;
  uint32_t key; /* the key being checked */
  struct text signature;
  struct line_set signatures;
  struct {
    struct key_verdict *at; /* by signature */
    uint32_t n, capacity;
  } cached;
  uint32_t line; /* the line that the key's verdict names, or 0 */
};

/* ---- the lines of one key ---- */

static void copy_line(struct splitting *s, struct log_check *c, const struct key_line *from) {
  const struct log_file *source = &s->whole->file[from->file];
  struct log_file *file = &c->file[from->file];
  if (file->spool == NULL)
    file->spool = spool_open(&c->runs->loaded, c->arena, file->name);
  struct log_line line = spool_get(source->spool, from->index);
  if (!log_bind_line(c, file, &line))
    arena_fail(c->arena);
  log_add_line(c, file, line, source->lacks_newline && from->index == source->n - 1);
  if (s->signature.length <= SIGNATURE_BYTES)
    text_printf(&s->signature, "%u%s%s\r", from->file, file->lacks_newline ? "-" : " ",
                line.text);
}

/* Gives the check the key's lines, and sets the signature. */
static void gather(struct splitting *s, struct log_check *c) {
  const struct keys *keys = s->whole->keys;
  c->n = 0;
  c->file = ARENA_ARRAY(c->arena, c->n_files, struct log_file);
  c->bindings = bindings_open(c->arena, &c->format->bound);
  s->signature.length = 0;
  for (uint32_t i = 0; i < c->n_files; i++)
    c->file[i].name = s->whole->file[i].name;
  for (uint32_t i = keys->chains.at[s->key].first; i != TS_NONE; i = keys->lines.at[i].next)
    copy_line(s, c, &keys->lines.at[i]);
  assert(c->n > 0);
  for (uint32_t i = 0; i < c->n_files; i++)
    if (c->file[i].spool != NULL)
      spool_finish(c->file[i].spool);
  for (uint32_t i = 0; i < bindings_count(c->bindings); i++)
    text_printf(&s->signature, "%u,", bindings_expression(c->bindings, i));
  text_puts(&s->signature, c->only_needs_bound ? "bound" : "");
  if (s->signature.failed)
    arena_fail(c->arena);
}

/* ---- its verdict ---- */

static void cache(struct splitting *s, const struct conformance *r) {
  struct arena *arena = s->whole->arena;
  if (s->signature.length > SIGNATURE_BYTES || s->signatures.bytes > CACHE_BYTES ||
      s->signatures.bytes > budget_limit(arena_budget(arena)) / BUDGET_PART)
    return;
  /* Memory may have run out in the last call, between the next two steps. */
  s->cached.n = s->signatures.n;
  *ARENA_PUSH(arena, &s->cached) = (struct key_verdict){r->verdict, r->n_explained};
  line_set_add(&s->signatures, arena, s->signature.at);
}

static void check_key(struct log_check *c, void *splitting) {
  struct splitting *s = splitting;
  struct conformance *r = c->result;
  gather(s, c);
  const uint32_t known = line_set_find(&s->signatures, s->signature.at);
  if (known == TS_NONE) {
    log_decide(c);
    cache(s, r);
  } else {
    r->verdict = s->cached.at[known].verdict;
    r->n_explained = s->cached.at[known].n_explained;
    assert(r->verdict < c->least_shown);
  }
  const uint32_t named = r->n_explained < r->n_lines ? r->n_explained : r->n_lines - 1;
  if (c->n_files == 1)
    s->line = spool_get(c->file->spool, (int32_t)named).number;
}

/* ---- all keys ---- */

/* Makes a key's result that of the log, which keeps its counts. */
static void show(struct conformance *all, struct conformance key) {
  key.n_lines = all->n_lines;
  key.n_skipped = all->n_skipped;
  key.n_explained = all->n_explained;
  key.keys = all->keys;
  *all = key;
}

/* Returns its verdict. */
static enum conform_verdict add_key(struct splitting *s, enum conform_verdict least_shown) {
  struct conformance *all = s->whole->result;
  struct arena *arena = s->whole->runs->loaded.arena;
  struct conformance r = {.log = all->log,
                          .is_merged = all->is_merged,
                          .key = s->whole->keys->names.at[s->key],
                          .verdict = CONFORM_INCONCLUSIVE};
  struct log_check c = *s->whole;
  c.result = &r;
  c.least_shown = least_shown;
  s->line = 0;
  log_guarded(&c, check_key, s);
  s->whole->has_noted_shortened = c.has_noted_shortened;
  all->n_explained += r.n_explained;
  if (r.verdict != CONFORM_YES) {
    r.key = lines_printable(arena, r.key);
    *ARENA_PUSH(arena, &all->keys.failed) = (struct failed_key){r.key, r.verdict, s->line};
    if (r.verdict >= least_shown)
      show(all, r);
  } else if (r.trail != NULL) {
    all->trail = r.trail;
  }
  all->keys.n_checked++;
  return r.verdict;
}

static void close_splitting(void *splitting) {
  text_free(&((struct splitting *)splitting)->signature);
}

/* The log stays inconclusive until a key fails or all are checked. */
void split_check(struct log_check *c) {
  struct runs *r = c->runs;
  struct conformance *all = c->result;
  struct splitting *s = ARENA_NEW(c->arena, struct splitting);
  enum conform_verdict least_shown = CONFORM_YES;
  s->whole = c;
  text_init(&s->signature, r->loaded.budget, BUDGET_OTHER);
  arena_at_close(c->arena, close_splitting, s);
  all->keys.n = c->keys->names.n;
  for (; s->key < all->keys.n && r->loaded.status == 0; s->key++) {
    if (runs_must_stop(r))
      arena_fail(c->arena);
    const enum conform_verdict verdict = add_key(s, least_shown);
    if (verdict >= least_shown)
      least_shown = verdict + 1;
  }
  if (all->keys.failed.n > 0 || all->keys.n_checked < all->keys.n)
    return;
  all->message = arena_printf(r->loaded.arena,
                              "%s key%s with %s line%s; for each, a run prints its lines%s",
                              number_grouped(all->keys.n).at, number_plural(all->keys.n),
                              number_grouped(all->n_lines).at, number_plural(all->n_lines),
                              c->must_end ? " and ends" : "");
  all->verdict = CONFORM_YES;
}
