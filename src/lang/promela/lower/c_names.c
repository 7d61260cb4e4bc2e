/* c_names.c - an index of the identifiers in embedded C, and of how it declares them.
 *
 * A hidden global of Promela becomes a variable at file scope, which must not clash with a name
 * of the text or of a system header. So it matters whether the text declares that name at file
 * scope, and whether it uses it outside the scope of its own local declarations.
 *
 * The text is not preprocessed and its types are unknown, so declarations are recognised by
 * their form. The result only tells native/fragments.c which hidden globals to try without if
 * the text does not compile. Which variables a fragment accesses does not depend on it
 * (c_uses.c).
 */
#include "lang/promela/lower/embedded.h"

#include "base/ascii.h"
#include "base/hash_table.h"

#include <string.h>
#include <xxhash.h>

struct embedded_names {
  struct hash_table index;
  struct {
    struct embedded_name **at;
    uint32_t n, capacity;
  } all;
  uint32_t time; /* counts the scopes that have begun */
};

struct embedded_name *embedded_name_of(struct promela_lower *l, const struct embedded_word *w) {
  if (l->c_names == NULL) {
    l->c_names = ARENA_NEW(l->arena, struct embedded_names);
    for (uint32_t i = 0; i < l->model->globals.n; i++)
      embedded_name(l, l->model->globals.at[i]->name)->global = l->model->globals.at[i];
  }
  struct embedded_names *names = l->c_names;
  const uint64_t hash = XXH3_64bits(w->at, w->length);
  for (struct hash_probe p = hash_table_probe(&names->index, hash); hash_table_next(&p);)
    if (embedded_is_word(w, names->all.at[p.number]->text))
      return names->all.at[p.number];
  struct embedded_name *name = ARENA_NEW(l->arena, struct embedded_name);
  name->text = arena_text(l->arena, w->at, w->length);
  *ARENA_PUSH(l->arena, &names->all) = name;
  hash_table_add(l->arena, &names->index, hash, names->all.n - 1);
  return name;
}

struct embedded_name *embedded_name(struct promela_lower *l, const char *text) {
  return embedded_name_of(l, &(struct embedded_word){.at = text, .length = strlen(text)});
}

void embedded_list_view(struct promela_lower *l, struct ir_view *view) {
  struct embedded_name *root = embedded_name(l, view->root);
  view->number = l->ir.embedded->views.n;
  *ARENA_PUSH(l->arena, &l->ir.embedded->views) = view;
  *ARENA_PUSH(l->arena, &root->views) = view;
}

/* ---- scopes ---- */

enum {
  MAX_DEPTH = 32, /* deeper braces count as parentheses */
  ARROW = 1       /* the token -> */
};

/* The part of a statement that is being read. */
enum part { START, DECLARATOR, INITIALISER, EXPRESSION };

/* The file, a block, or the members of a struct; and the current statement in it. */
struct level {
  uint32_t block, statement; /* the times at which they began */
  uint32_t open;             /* parentheses, brackets, and braces of initialisers */
  enum part part;
  bool is_extern, is_static, is_enum;
};

struct reader {
  struct promela_lower *l;
  bool has_statements;       /* else `a * b` is no declaration, even at the start */
  uint32_t depth, outermost; /* 0: the file */
  struct embedded_word last; /* the previous token, if it is a word; else of length 0 */
  char sign[2];              /* the last two tokens, latest first; 0 for a word */
  struct level level[MAX_DEPTH];
};

static void begin_statement(struct reader *r) {
  struct level *v = &r->level[r->depth];
  *v = (struct level){.block = v->block,
                      .statement = ++r->l->c_names->time,
                      .part = r->has_statements || r->depth == 0 ? START : EXPRESSION};
}

static void begin_block(struct reader *r) {
  r->level[r->depth].block = ++r->l->c_names->time;
  begin_statement(r);
}

static bool is_local(const struct reader *r, const struct embedded_name *name) {
  const struct level *v = &r->level[name->local.depth];
  return name->local.time > 0 && name->local.depth <= r->depth &&
         name->local.time >= (name->local.is_parameter ? v->statement : v->block);
}

/* The constants of an enum belong to the enclosing scope, so its braces begin none. */
static void read_sign(struct reader *r, char c) {
  struct level *v = &r->level[r->depth];
  if (c == '{' && v->open == 0 && v->part != INITIALISER && r->depth + 1 < MAX_DEPTH) {
    if (!v->is_enum)
      r->depth++;
    if (!v->is_enum)
      begin_block(r);
  } else if (c == '(' || c == '[' || c == '{') {
    v->open++;
  } else if (v->open > 0) {
    if (c == ')' || c == ']' || c == '}')
      v->open--;
  } else if (c == '}' || c == ';') {
    if (c == '}' && !v->is_enum && r->depth > r->outermost)
      r->depth--;
    begin_statement(r);
  } else if (c == '=' && v->part == DECLARATOR) {
    v->part = INITIALISER;
  } else if (c == ',' && v->part == INITIALISER) {
    v->part = DECLARATOR;
  }
  if (r->level[r->depth].part == START && strchr("{};", c) == NULL)
    r->level[r->depth].part = r->depth == 0 ? DECLARATOR : EXPRESSION;
  r->sign[1] = r->sign[0];
  r->sign[0] = c;
  r->last.length = 0;
}

/* ---- words ---- */

static bool may_be_type(const struct embedded_word *w) {
  return w->length > 0 && !embedded_is_among(w, "return else do goto case sizeof");
}

/* Whether a name follows the word, perhaps after stars. */
static bool precedes_name(const struct embedded_word *w) {
  return ascii_is_name_part(w->next[strspn(w->next, "* \t\r\n")]);
}

/* Records a declaration, which is of a parameter if it is in parentheses, but for `(*f)`. */
static void declare(struct reader *r, struct embedded_name *name, bool is_parameter) {
  struct level *v = &r->level[r->depth];
  name->is_declared = true;
  if (v->is_extern && !is_parameter) {
    name->is_extern = true;
  } else if (r->depth == 0 && !is_parameter) {
    name->is_static |= v->is_static;
    name->is_external |= !v->is_static;
    name->is_own = true;
  } else if (!is_local(r, name)) {
    name->local.depth = r->depth;
    name->local.time = r->l->c_names->time;
    name->local.is_parameter = is_parameter;
  }
}

static void read_word(struct reader *r, const struct embedded_word *w) {
  struct level *v = &r->level[r->depth];
  struct embedded_name *name = embedded_name_of(r->l, w);
  const char before = r->sign[0];
  const bool is_enum = v->open == 0 && embedded_is_word(w, "enum");
  if (v->part == START)
    v->part = r->depth == 0 || is_enum || (may_be_type(w) && precedes_name(w)) ? DECLARATOR
                                                                               : EXPRESSION;
  v->is_static |= embedded_is_word(w, "static");
  v->is_extern |= embedded_is_word(w, "extern");
  v->is_enum = is_enum || (v->is_enum && !(v->part == DECLARATOR && *w->next == '('));
  name->is_member |= before == '.' || before == '>' || before == ARROW;
  if (before == '.' || before == ARROW || embedded_is_among(&r->last, "struct union enum goto"))
    return; /* another name space */
  const bool is_pointer = v->part == DECLARATOR && before == '*';
  if (v->part == DECLARATOR &&
      (v->open == 0 || (is_pointer && v->open == 1 && r->sign[1] == '(')))
    declare(r, name, false);
  else if (may_be_type(&r->last) || (is_pointer && r->depth == 0))
    declare(r, name, true);
  else if (!is_local(r, name) && *w->next == '(')
    name->is_own = true; /* a function */
  else if (!is_local(r, name))
    name->is_free = true;
}

enum place { IN_FILE, IN_FUNCTION, IN_MACRO };
static void read_text(struct promela_lower *, const char *at, const char *end, enum place);

/* Reads the directive after a # and returns its end. The body of a macro counts as code in a
 * function, where it is usually expanded. */
static const char *read_directive(struct promela_lower *l, const char *at) {
  const char *end = at;
  while (*(end = embedded_skip(end)) != '\0' && *end != '\n')
    end++;
  struct embedded_word w = {.at = at};
  if (!embedded_next_word(&w) || !embedded_is_word(&w, "define") || !embedded_next_word(&w) ||
      w.at >= end)
    return end;
  const char *body = w.at + (w.at[w.length] == '(' ? strcspn(w.at, ")") : w.length);
  embedded_name_of(l, &w)->is_own = true;
  do
    embedded_name_of(l, &w)->is_replaced = true;
  while (embedded_next_word(&w) && w.at < body);
  if (body < end)
    read_text(l, body + (*body == ')' ? 1 : 0), end, IN_MACRO);
  return end;
}

static void read_text(struct promela_lower *l, const char *at, const char *end,
                      enum place place) {
  struct reader r = {.l = l, .has_statements = memchr(at, ';', (size_t)(end - at)) != NULL};
  begin_block(&r);
  r.depth = r.outermost = place != IN_FILE;
  begin_block(&r);
  while ((at = embedded_skip(at)) < end) {
    struct embedded_word w = {.at = at};
    if (*at == '\n') {
      at++;
    } else if (*at == '#' && place != IN_MACRO) {
      at = read_directive(l, at);
    } else if (!ascii_is_name_part(*at)) {
      const bool is_arrow = strncmp(at, "->", 2) == 0;
      read_sign(&r, is_arrow ? ARROW : *at);
      at += 1 + (is_arrow || strncmp(at, "--", 2) == 0 ? 1 : 0);
    } else if (embedded_next_word(&w)) {
      read_word(&r, &w);
      r.last = w;
      r.sign[1] = r.sign[0];
      r.sign[0] = '\0';
      at += w.length;
    }
  }
}

void embedded_note_names(struct promela_lower *l, const char *text, bool is_global) {
  (void)embedded_name(l, "now"); /* creates the index */
  read_text(l, text, text + strlen(text), is_global ? IN_FILE : IN_FUNCTION);
}
