/* query.h - a request about a place in a document, with the symbols of its model. */
#ifndef CAIRN_CLI_EDITOR_QUERY_H
#define CAIRN_CLI_EDITOR_QUERY_H

#include "cli/editor/workspace.h"

#include "lang/symbols.h"

struct query {
  struct workspace *workspace;
  struct document *document, *root;
  const json_t *params;
  struct arena *arena;    /* has the sources that were read, but for the root's */
  struct symbols symbols; /* empty if the language has no index */
  struct span cursor;     /* empty, in the document's present text */
  json_t *result;         /* an empty array at first; NULL stands for null */
};

typedef void query_fn(struct query *);

/* Indexes the document's model, and returns the result of `answer`; NULL beyond the limits. */
json_t *query_run(struct workspace *, struct document *, const json_t *params,
                  query_fn *answer);

/* The uses of the name that touches this offset of the document: adjacent ones from *first on.
 * Returns their number. */
uint32_t query_uses_at(const struct query *, uint32_t offset, const struct symbol_use **first);

#endif
