/* archive.c - see archive.h.
 *
 * Storing takes two passes, of which the first finds the nodes and counts the words. It has
 * tables of its own and does not recurse, since the marks of the diagrams may be in use, and
 * its thread may have a small stack.
 */
#include "search/symbolic/archive.h"

#include "base/array.h"

#include <string.h>

enum { FIRST_NUMBER = DD_FULL + 1 }; /* of a node */

void archive_require(struct archive *a, bool holds) {
  assert(holds || a->is_loading);
  if (!holds && a->is_loading)
    dd_leave(a->d, DD_CANCELLED);
}

void archive_bytes(struct archive *a, void *bytes, size_t n) {
  const uint64_t words = (n + sizeof *a->word - 1) / sizeof *a->word;
  if (a->word != NULL && n > 0) {
    archive_require(a, a->at + words <= a->end);
    if (a->is_loading)
      memcpy(bytes, a->word + a->at, n);
    else
      memcpy(a->word + a->at, bytes, n);
  }
  a->at += words;
}

uint32_t archive_number(struct archive *a, uint64_t number, uint64_t max) {
  assert(number <= UINT32_MAX);
  uint32_t word = (uint32_t)number;
  archive_bytes(a, &word, sizeof word);
  archive_require(a, word <= max);
  return word;
}

void archive_diagram(struct archive *a, enum dd_kind kind, uint32_t level, dd *node) {
  if (a->is_loading) {
    *node = a->table[kind][archive_number(a, 0, a->n[kind] - 1)];
    archive_require(a, dd_level(a->d, kind, *node) >= level);
    return;
  }
  uint32_t *entry = &a->table[kind][dd_index(kind, *node)];
  if (a->word == NULL && *node > DD_FULL)
    *entry = *node;
  archive_number(a, *node > DD_FULL ? *entry : *node, UINT32_MAX);
}

/* The child is the last word of an edge, and of an arc. */
static void pass_edges(struct archive *a, enum dd_kind kind, uint32_t head, uint32_t *edge) {
  const uint32_t words = a->d->heap[kind].edge_words;
  for (uint32_t i = 0; i < (head & DD_MAX); i++, edge += words) {
    archive_bytes(a, edge, (words - 1) * sizeof *edge);
    archive_diagram(a, kind, (head >> 16) + 1, &edge[words - 1]);
    archive_require(a, edge[words - 1] != DD_EMPTY);
  }
}

/* ---- storing ---- */

static void store_node(struct archive *a, enum dd_kind kind, dd node) {
  uint32_t *word = a->d->heap[kind].word + node;
  archive_bytes(a, word, DD_HEAD * sizeof *word);
  pass_edges(a, kind, word[0], word + DD_HEAD);
}

/* Parents come first, so that each finds its children. Returns the number of nodes. */
static uint32_t find_nodes(struct archive *a, enum dd_kind kind) {
  uint32_t n = 0;
  for (uint32_t i = a->n[kind]; i-- > 0;)
    if (a->table[kind][i] != 0) {
      store_node(a, kind, a->table[kind][i]);
      n++;
    }
  return archive_number(a, n, UINT32_MAX);
}

static void store_nodes(struct archive *a, enum dd_kind kind, uint32_t n) {
  archive_number(a, n, UINT32_MAX);
  for (uint32_t i = 0, number = FIRST_NUMBER; i < a->n[kind]; i++)
    if (a->table[kind][i] != 0) {
      store_node(a, kind, a->table[kind][i]);
      a->table[kind][i] = number++;
    }
}

static struct record_blob store_all(struct archive *a, uint64_t offset, struct budget *budget) {
  a->at = offset;
  a->pass(a->context, a);
  const uint32_t sets = find_nodes(a, DD_SET), relations = find_nodes(a, DD_RELATION);
  const struct record_blob blob = record_blob_make(budget, a->at * sizeof *a->word);
  if (blob.at == NULL)
    return blob;
  a->word = blob.at;
  a->end = a->at;
  a->at = offset;
  store_nodes(a, DD_SET, sets);
  store_nodes(a, DD_RELATION, relations);
  a->pass(a->context, a);
  assert(a->at == a->end);
  return blob;
}

struct record_blob archive_store(struct archive *a, uint64_t offset, struct budget *budget) {
  assert(!a->d->is_moving && a->word == NULL);
  for (enum dd_kind kind = 0; kind < DD_KINDS; kind++)
    a->n[kind] = dd_index(kind, a->d->heap[kind].used);
  const uint64_t bytes = ((uint64_t)a->n[DD_SET] + a->n[DD_RELATION]) * sizeof(uint32_t);
  uint32_t *tables = array_resize(budget, BUDGET_OTHER, NULL, 0, bytes);
  if (tables == NULL)
    return (struct record_blob){0};
  a->table[DD_SET] = tables;
  a->table[DD_RELATION] = tables + a->n[DD_SET];
  const struct record_blob blob = store_all(a, offset, budget);
  array_free(budget, BUDGET_OTHER, tables, bytes);
  return blob;
}

/* ---- loading ---- */

/* A set stays closed, but forgets another set that is its closure. */
static dd load_node(struct archive *a, enum dd_kind kind) {
  struct diagrams *d = a->d;
  uint32_t head[DD_HEAD] = {0};
  archive_bytes(a, head, sizeof head);
  const uint32_t level = head[0] >> 16, n = head[0] & DD_MAX, base = d->top;
  archive_require(a, n > 0);
  uint32_t *edges = dd_push(d, n * d->heap[kind].edge_words);
  pass_edges(a, kind, head[0], edges);
  const dd node = dd_node(d, kind, level, edges, n);
  d->top = base;
  if (kind == DD_SET && (head[1] ^ DD_TAG) <= level)
    dd_note_closed(d, node, head[1] ^ DD_TAG);
  return node;
}

struct loading {
  struct archive *archive;
  enum dd_kind kind;
  uint32_t end; /* bounds the numbers of nodes */
  uint64_t at;  /* the next node's word, at which a repeated step goes on */
};

static void load_nodes(void *loading) {
  struct loading *l = loading;
  struct archive *a = l->archive;
  for (a->at = l->at; a->n[l->kind] < l->end; l->at = a->at) {
    dd_spend(a->d, 0);
    const dd node = load_node(a, l->kind);
    a->table[l->kind][a->n[l->kind]++] = node;
  }
}

static void load_all(void *archive) {
  struct archive *a = archive;
  struct arena *arena = arena_open_nested(a->d->arena);
  for (enum dd_kind kind = 0; kind < DD_KINDS; kind++) {
    const uint32_t end = FIRST_NUMBER + archive_number(a, 0, a->end);
    a->table[kind] = ARENA_ARRAY(arena, end, dd);
    a->table[kind][DD_FULL] = DD_FULL;
    a->n[kind] = FIRST_NUMBER;
    dd_call(a->d, load_nodes, &(struct loading){a, kind, end, a->at});
  }
  a->pass(a->context, a);
  archive_require(a, a->at == a->end && dd_check(a->d) == NULL);
  arena_close(arena);
}

enum dd_status archive_load(struct archive *a, uint64_t offset,
                            const struct record_blob *blob) {
  a->is_loading = true;
  a->word = blob->at;
  a->at = offset;
  a->end = blob->bytes / sizeof *a->word;
  return dd_run(a->d, load_all, a);
}
