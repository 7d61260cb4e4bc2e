/* bindings.c - finds the matches of --bind, and binds them. See bindings.h.
 *
 * A binding is the root of a binary trie, which maps each match to its number and each number
 * to its match. The shape of a trie depends only on its keys, and equal nodes are stored once.
 * So a binding does not depend on the order of its parts, and extending one adds a logarithmic
 * number of nodes.
 */
#include "cli/conform/bindings.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

struct node {
  uint32_t value; /* 1 + an index, or 0 */
  uint32_t child[2];
};

struct bindings {
  struct arena *arena;
  const struct patterns *expressions;
  struct line_set matches, numbers; /* each after the index of its expression and a blank */
  struct {
    struct node *at; /* the first is the empty trie */
    uint32_t n, capacity;
  } nodes;
  struct hash_table table; /* finds all nodes but the first */
  struct text pattern, text, name;
};

static void close_bindings(void *bindings) {
  struct bindings *b = bindings;
  text_free(&b->pattern);
  text_free(&b->text);
  text_free(&b->name);
}

struct bindings *bindings_open(struct arena *arena, const struct patterns *expressions) {
  struct bindings *b = ARENA_NEW(arena, struct bindings);
  b->arena = arena;
  b->expressions = expressions;
  text_init(&b->pattern, arena_budget(arena), BUDGET_OTHER);
  text_init(&b->text, arena_budget(arena), BUDGET_OTHER);
  text_init(&b->name, arena_budget(arena), BUDGET_OTHER);
  arena_at_close(arena, close_bindings, b);
  *ARENA_PUSH(arena, &b->nodes) = (struct node){0};
  return b;
}

static const char *finished(const struct bindings *b, struct text *text) {
  text_add(text, "", 1);
  if (text->failed)
    arena_fail(b->arena);
  return text->at;
}

/* The index of a match or a number in its set. */
static uint32_t intern(struct bindings *b, struct line_set *set, uint32_t expression,
                       const char *text, size_t length) {
  b->name.length = 0;
  text_printf(&b->name, "%u ", expression);
  text_add(&b->name, text, length);
  return line_set_add(set, b->arena, finished(b, &b->name));
}

uint32_t bindings_count(const struct bindings *b) {
  return b->matches.n;
}

const char *bindings_text(const struct bindings *b, uint32_t match) {
  return strchr(b->matches.at[match], ' ') + 1;
}

uint32_t bindings_expression(const struct bindings *b, uint32_t match) {
  return (uint32_t)strtoul(b->matches.at[match], NULL, 10);
}

/* ---- tries ---- */

/* The bits of a key below its highest one are the path to its node. */
static uint64_t key_of_match(uint32_t match) {
  return 2 * (uint64_t)match + 2;
}

static uint64_t key_of_number(uint32_t number) {
  return 2 * (uint64_t)number + 3;
}

static uint32_t get(const struct bindings *b, uint32_t trie, uint64_t key) {
  for (; key > 1; key /= 2)
    trie = b->nodes.at[trie].child[key % 2];
  return b->nodes.at[trie].value;
}

static uint32_t put(struct bindings *b, uint32_t trie, uint64_t key, uint32_t value) {
  struct node node = b->nodes.at[trie];
  if (key > 1)
    node.child[key % 2] = put(b, node.child[key % 2], key / 2, value);
  else
    node.value = value;
  const uint64_t hash = XXH3_64bits(&node, sizeof node);
  for (struct hash_probe p = hash_table_probe(&b->table, hash); hash_table_next(&p);)
    if (memcmp(&b->nodes.at[p.number], &node, sizeof node) == 0)
      return p.number;
  *ARENA_PUSH(b->arena, &b->nodes) = node;
  hash_table_add(b->arena, &b->table, hash, b->nodes.n - 1);
  return b->nodes.n - 1;
}

const char *bindings_number(const struct bindings *b, uint32_t binding, uint32_t match) {
  const uint32_t value = get(b, binding, key_of_match(match));
  return value == 0 ? NULL : strchr(b->numbers.at[value - 1], ' ') + 1;
}

static bool assign(struct bindings *b, uint32_t *binding, uint32_t match, const char *digits,
                   size_t length) {
  const char *bound = bindings_number(b, *binding, match);
  if (bound != NULL)
    return strlen(bound) == length && memcmp(bound, digits, length) == 0;
  const uint32_t number = intern(b, &b->numbers, bindings_expression(b, match), digits, length);
  if (get(b, *binding, key_of_number(number)) != 0)
    return false;
  *binding = put(b, *binding, key_of_match(match), number + 1);
  *binding = put(b, *binding, key_of_number(number), match + 1);
  return true;
}

/* ---- patterns ---- */

/* The leftmost match from an offset on, and of those the longest. Returns its expression, or
 * TS_NONE.
 */
static uint32_t find_match(const struct bindings *b, const char *line, size_t from,
                           struct regex_span *best) {
  uint32_t found = TS_NONE;
  for (uint32_t i = 0; i < b->expressions->n; i++) {
    struct regex_span m;
    if (!pattern_find(b->expressions->at[i], line, from, &m))
      continue;
    if (found == TS_NONE || m.begin < best->begin ||
        (m.begin == best->begin && m.end > best->end)) {
      *best = m;
      found = i;
    }
  }
  return found;
}

bool bindings_mark(struct bindings *b, const char *line, const char **text) {
  uint32_t match = TS_NONE;
  size_t from = 0;
  b->pattern.length = 0;
  for (;;) {
    struct regex_span m = {0};
    const uint32_t expression = find_match(b, line, from, &m);
    if (match != TS_NONE &&
        (isdigit((unsigned char)line[from]) || (expression != TS_NONE && m.begin == from))) {
      *text = bindings_text(b, match);
      return false;
    }
    if (expression == TS_NONE)
      break;
    match = intern(b, &b->matches, expression, line + m.begin, m.end - m.begin);
    text_add(&b->pattern, line + from, m.begin - from);
    text_printf(&b->pattern, "\n%u\n", match);
    from = m.end;
  }
  text_puts(&b->pattern, line + from);
  *text = finished(b, &b->pattern);
  return true;
}

/* Reads the match at the start of a pattern, and moves past it. */
static uint32_t take_match(const char **pattern) {
  char *end;
  const uint32_t match = (uint32_t)strtoul(*pattern + 1, &end, 10);
  *pattern = end + 1;
  return match;
}

/* Without a binding, any number fits any match. */
static bool compare(struct bindings *b, uint32_t *binding, const char *pattern,
                    const char *text, bool is_whole) {
  for (;;) {
    for (; *text != '\0' && *pattern == *text; pattern++)
      text++;
    if (*text == '\0')
      return *pattern == '\0' || !is_whole;
    if (*pattern != '\n')
      return false;
    const uint32_t match = take_match(&pattern);
    const size_t sign = *text == '-' ? 1 : 0;
    const size_t length = sign + strspn(text + sign, "0123456789");
    if (length == sign)
      return text[length] == '\0' && !is_whole;
    if (binding != NULL && !assign(b, binding, match, text, length))
      return false;
    text += length;
  }
}

/* The first pass keeps lines that differ anyway from adding nodes. */
bool bindings_match(struct bindings *b, uint32_t *binding, const char *pattern,
                    const char *text, bool is_whole) {
  return compare(b, NULL, pattern, text, is_whole) &&
         (!is_whole || b->matches.n == 0 || compare(b, binding, pattern, text, true));
}

const char *bindings_expand(struct bindings *b, uint32_t binding, const char *pattern,
                            const char *other) {
  b->text.length = 0;
  for (;;) {
    const size_t n = strcspn(pattern, "\n");
    text_add(&b->text, pattern, n);
    pattern += n;
    if (*pattern == '\0')
      return finished(b, &b->text);
    const uint32_t match = take_match(&pattern);
    const char *number = bindings_number(b, binding, match);
    if (number != NULL)
      text_puts(&b->text, number);
    else
      text_puts(&b->text, other != NULL ? other : bindings_text(b, match));
  }
}
