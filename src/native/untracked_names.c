/* untracked_names.c - see untracked_names.h. */
#include "native/untracked_names.h"

#include "base/system/object.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

struct naming {
  struct c_change change;
  struct c_names names;
  struct c_range seen[C_NAMES_MOST]; /* the variables that were looked up */
  uint32_t n_seen;
};

static void list_words(struct naming *n, const char *words, const char *quote) {
  const size_t used = strlen(n->names.text);
  snprintf(n->names.text + used, sizeof n->names.text - used, "%s%s%s%s", used > 0 ? ", " : "",
           quote, words, quote);
}

/* Compilers add a number or the function's name to that of a static local, after or before a
 * dot. users.inc has variables that stand for the heap and for the generators. */
static void list_symbol(struct naming *n, char *symbol) {
  char *dot = strrchr(symbol, '.');
  for (; dot != NULL && isdigit((unsigned char)dot[1]); dot = strrchr(symbol, '.'))
    *dot = '\0';
  if (strcmp(symbol, "cairn_blocks") == 0)
    n->change.has_new_blocks = true;
  else if (strcmp(symbol, "cairn_generator") == 0)
    list_words(n, "the state of rand()", "");
  else
    list_words(n, dot != NULL ? dot + 1 : symbol, "'");
}

/* Lists the variable at this changed byte, and returns its end. Without a name, the rest of the
 * chunk counts as one variable. */
static uintptr_t list_variable(struct naming *n, const struct c_chunk *c, uintptr_t at) {
  const struct users_code *code = n->change.code;
  char symbol[C_NAME_BYTES];
  uintptr_t begin = 0;
  for (uint32_t i = 0; i < n->n_seen; i++)
    if (n->seen[i].begin <= at && at < n->seen[i].end)
      return n->seen[i].end;
  const struct object_file model = {.symbol = code->cc.symbol, .fd = code->cc.fd};
  const size_t bytes = model.symbol == NULL ? 0
                                            : object_variable_at(model, (const void *)at,
                                                                 &begin, symbol, sizeof symbol);
  if (bytes > 0)
    list_symbol(n, symbol);
  n->seen[n->n_seen] = bytes > 0 ? (struct c_range){begin, begin + bytes}
                                 : (struct c_range){at, (uintptr_t)c->at + c->bytes};
  return n->seen[n->n_seen++].end;
}

static void list_chunk(struct naming *n, const struct c_chunk *c) {
  const uintptr_t begin = (uintptr_t)c->at;
  if (c->at == n->change.own_errno) {
    list_words(n, "errno, which each step can set back to 0", "");
    return;
  }
  for (size_t i = 0; i < c->bytes && n->n_seen < C_NAMES_MOST;)
    i = c->at[i] == c->initial[i] ? i + 1 : list_variable(n, c, begin + i) - begin;
}

struct c_names untracked_names_of(struct c_change change) {
  struct naming n = {.change = change};
  for (uint32_t i = 0; i < change.chunks->n; i++) {
    const struct c_chunk *c = &change.chunks->at[i];
    if (memcmp(c->at, c->initial, c->bytes) != 0)
      list_chunk(&n, c);
  }
  if (n.change.has_new_blocks)
    list_words(&n, "the heap", "");
  if (change.is_thread_local)
    list_words(&n, "a thread-local variable", "");
  return n.names;
}
