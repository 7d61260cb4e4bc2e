/* navigation.c - definitions, references, hover, outline and completion. See navigation.h. */
#include "cli/editor/navigation.h"

#include "cli/editor/places.h"

#include "base/ascii.h"
#include "base/system/sort.h"

#include <ctype.h>
#include <string.h>

/* The protocol's SymbolKind and CompletionItemKind, each with a substitute from the kinds 1 to
 * 18, which are all that a client without a valueSet knows. */
struct protocol_kind {
  int best, substitute;
};
static const struct {
  struct protocol_kind outline, completion;
} numbers[] = {[SYMBOL_VARIABLE] = {{13, 13}, {6, 6}},   [SYMBOL_FIELD] = {{8, 8}, {5, 5}},
               [SYMBOL_CONSTANT] = {{22, 14}, {20, 12}}, [SYMBOL_LABEL] = {{20, 14}, {18, 18}},
               [SYMBOL_PARAMETER] = {{13, 13}, {6, 6}},  [SYMBOL_TYPE] = {{23, 5}, {22, 7}},
               [SYMBOL_PROCESS] = {{5, 5}, {7, 7}},      [SYMBOL_INLINE] = {{12, 12}, {3, 3}},
               [SYMBOL_LET] = {{12, 12}, {3, 3}},        [SYMBOL_MACRO] = {{14, 14}, {21, 12}},
               [SYMBOL_CLAIM] = {{7, 7}, {10, 10}}};
enum { COMPLETION_KEYWORD = 14 };

static bool lacks(const struct query *q, const char *capability) {
  return rpc_get(rpc_get(q->workspace->client, "capabilities.textDocument"), capability) ==
         NULL;
}

static int kind_for_client(const struct query *q, struct protocol_kind kind,
                           const char *value_set) {
  return lacks(q, value_set) ? kind.substitute : kind.best;
}

/* A macro of the settings has no file. */
static void add_location(struct query *q, struct span span) {
  const char *path = span.source->name;
  if (strcmp(path, q->root->path) == 0 || source_of_name(q->arena, path) != NULL)
    json_array_append_new(q->result,
                          json_pack("{so so}", "uri", workspace_uri(q->workspace, path),
                                    "range", places_range(span)));
}

void navigation_definition(struct query *q) {
  const struct symbol_use *use;
  const uint32_t n = query_uses_at(q, q->cursor.begin, &use);
  for (uint32_t i = 0; i < n; i++)
    add_location(q, use[i].symbol->span);
}

void navigation_references(struct query *q) {
  const bool all = json_is_true(rpc_get(q->params, "context.includeDeclaration"));
  const struct symbol_use *own, *last = NULL;
  const uint32_t n = query_uses_at(q, q->cursor.begin, &own);
  for (uint32_t i = 0; i < q->symbols.uses.n; i++) {
    const struct symbol_use *use = &q->symbols.uses.at[i];
    bool is_wanted = false;
    for (uint32_t k = 0; k < n; k++)
      is_wanted |= own[k].symbol == use->symbol;
    if (!is_wanted || (!all && span_contains(use->symbol->span, use->span)) ||
        (last != NULL && span_contains(last->span, use->span)))
      continue;
    add_location(q, use->span);
    last = use;
  }
}

/* ---- hover ---- */

/* The text is one line, which cannot close a code block. */
static const char *describe(const struct query *q, const struct symbol *s, bool is_markdown) {
  const char *value = s->kind == SYMBOL_MACRO ? q->symbols.value(&q->symbols, s) : NULL;
  const char *remark = value != NULL ? arena_printf(q->arena, "= %s", value) : s->remark;
  const char *text = remark == NULL
                         ? s->declaration
                         : arena_printf(q->arena, "%s  // %s", s->declaration, remark);
  return is_markdown ? arena_printf(q->arena, "```promela\n%s\n```", text) : text;
}

static bool takes_markdown(const struct query *q) {
  const json_t *formats =
      rpc_get(q->workspace->client, "capabilities.textDocument.hover.contentFormat");
  const char *first = json_string_value(json_array_get(formats, 0));
  return first != NULL && strcmp(first, "markdown") == 0;
}

void navigation_hover(struct query *q) {
  enum { MOST = 8 };
  const struct symbol_use *use;
  const uint32_t n = query_uses_at(q, q->cursor.begin, &use);
  const char *text = "";
  for (uint32_t i = 0; i < n && i < MOST; i++)
    text = arena_printf(q->arena, "%s%s%s", text, i > 0 ? "\n" : "",
                        describe(q, use[i].symbol, takes_markdown(q)));
  json_decref(q->result);
  q->result = n == 0 ? NULL
                     : json_pack("{s{ss so} so}", "contents", "kind",
                                 takes_markdown(q) ? "markdown" : "plaintext", "value",
                                 rpc_text("%s", text), "range", places_range(use->span));
}

/* ---- outline ---- */

/* A local that a macro declares is listed at the top level, since it lies outside its owner. */
static const struct symbol *parent_of(const struct symbol *s) {
  return s->owner != NULL && span_contains(s->owner->extent, s->extent) ? s->owner : NULL;
}

static json_t *outline_entry(const struct query *q, const struct symbol *s, bool is_nested) {
  const int kind =
      kind_for_client(q, numbers[s->kind].outline, "documentSymbol.symbolKind.valueSet");
  if (is_nested)
    return json_pack("{so so si so so s[]}", "name", rpc_text("%s", s->name), "detail",
                     rpc_text("%s", s->declaration), "kind", kind, "range",
                     places_range(s->extent), "selectionRange", places_range(s->span),
                     "children");
  return json_pack("{so si s{sO so} ss*}", "name", rpc_text("%s", s->name), "kind", kind,
                   "location", "uri", q->document->uri, "range", places_range(s->extent),
                   "containerName", s->owner == NULL ? NULL : s->owner->name);
}

static int by_position(const void *a, const void *b) {
  const struct symbol *x = *(struct symbol *const *)a, *y = *(struct symbol *const *)b;
  return (x->extent.begin > y->extent.begin) - (x->extent.begin < y->extent.begin);
}

/* In the order of the text, members follow their owner. */
void navigation_outline(struct query *q) {
  const bool is_nested = json_is_true(
      rpc_get(q->workspace->client,
              "capabilities.textDocument.documentSymbol.hierarchicalDocumentSymbolSupport"));
  const struct symbol *open = NULL;
  json_t *children = NULL;
  if (q->symbols.declared.n > 0)
    sort_items(q->symbols.declared.at, q->symbols.declared.n, sizeof(struct symbol *),
               by_position);
  for (uint32_t i = 0; i < q->symbols.declared.n; i++) {
    const struct symbol *s = q->symbols.declared.at[i];
    if (s->kind == SYMBOL_PARAMETER || !span_same_file(s->span, q->cursor))
      continue;
    json_t *entry = outline_entry(q, s, is_nested);
    const bool is_child = is_nested && open != NULL && parent_of(s) == open;
    if (json_array_append_new(is_child ? children : q->result, entry) == 0 &&
        s->kind >= SYMBOL_TYPE && s->kind != SYMBOL_MACRO) {
      open = s;
      children = json_object_get(entry, "children");
    }
  }
}

/* ---- completion ---- */

/* The symbol of the name that ends before this offset, an index aside; or NULL. */
static const struct symbol *receiver_before(const struct query *q, uint32_t at) {
  const char *text = q->cursor.source->text;
  const struct symbol_use *use;
  for (uint32_t depth = 0; at > 0 && (depth > 0 || text[at - 1] == ']'); at--) {
    if (text[at - 1] == ']')
      depth++;
    if (text[at - 1] == '[')
      depth--;
  }
  return at > 0 && ascii_is_name_part(text[at - 1]) && query_uses_at(q, at, &use) > 0
             ? use->symbol
             : NULL;
}

/* What may be written at the cursor. */
struct context {
  char selector;              /* the '.', '@' or ':' before the word, or 0 */
  const struct symbol *owner; /* what the selector selects from; NULL: unknown */
  bool wants_label;
};

static struct context context_of(const struct query *q) {
  const char *text = q->cursor.source->text;
  struct context c = {0};
  uint32_t at = q->cursor.begin;
  while (at > 0 && ascii_is_name_part(text[at - 1]))
    at--;
  if (at > 0 && strchr(".@:", text[at - 1]) != NULL) {
    const struct symbol *receiver = receiver_before(q, at - 1);
    const bool is_field = text[at - 1] == '.' && (at < 2 || text[at - 2] != '.');
    const bool is_remote = receiver != NULL && receiver->kind == SYMBOL_PROCESS;
    if (is_field || is_remote)
      c = (struct context){text[at - 1],
                           is_field && receiver != NULL ? receiver->type : receiver,
                           text[at - 1] == '@'};
  }
  while (at > 0 && isblank((unsigned char)text[at - 1]))
    at--;
  c.wants_label |= at >= 4 && memcmp(text + at - 4, "goto", 4) == 0;
  return c;
}

static bool is_offered(const struct query *q, struct context c, const struct symbol *s) {
  if (s->is_unnamed || s->kind == SYMBOL_CLAIM || (s->kind == SYMBOL_LABEL) != c.wants_label ||
      (s->kind == SYMBOL_FIELD) != (c.selector == '.'))
    return false;
  if (c.selector != 0)
    return c.owner == NULL || s->owner == c.owner;
  return s->owner == NULL || span_contains(s->owner->extent, q->cursor);
}

void navigation_completion(struct query *q) {
  const struct context c = context_of(q);
  if (c.selector == 0 && rpc_get(q->params, "context.triggerCharacter") != NULL)
    return;
  for (uint32_t i = 0; i < q->symbols.declared.n; i++) {
    const struct symbol *s = q->symbols.declared.at[i];
    const int kind = kind_for_client(q, numbers[s->kind].completion,
                                     "completion.completionItemKind.valueSet");
    if (is_offered(q, c, s))
      json_array_append_new(q->result,
                            json_pack("{so si so}", "label", rpc_text("%s", s->name), "kind",
                                      kind, "detail", rpc_text("%s", s->declaration)));
  }
  for (uint32_t i = 0; i < q->symbols.keywords.n && c.selector == 0 && !c.wants_label; i++)
    json_array_append_new(q->result, json_pack("{ss si}", "label", q->symbols.keywords.at[i],
                                               "kind", COMPLETION_KEYWORD));
}
