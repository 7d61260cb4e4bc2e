/* symbols.h - what the names in a model's text stand for, for editors. */
#ifndef CAIRN_LANG_SYMBOLS_H
#define CAIRN_LANG_SYMBOLS_H

#include "base/source.h"

enum symbol_kind {
  SYMBOL_VARIABLE,
  SYMBOL_FIELD,
  SYMBOL_CONSTANT,
  SYMBOL_LABEL,
  SYMBOL_PARAMETER, /* of a macro, an inline or a `let`; or the name of a binder */
  SYMBOL_TYPE,
  SYMBOL_PROCESS,
  SYMBOL_INLINE,
  SYMBOL_LET,
  SYMBOL_MACRO,
  SYMBOL_CLAIM /* its name is the one for --claim */
};

struct symbol {
  enum symbol_kind kind;
  const char *name;
  struct span span;           /* its name, or the keyword if it has none */
  struct span extent;         /* the whole declaration; it includes `span` */
  const char *declaration;    /* on one line, in the model's language */
  const char *remark;         /* a further fact, such as its range; or NULL */
  const struct symbol *owner; /* the symbol within which it is visible; NULL: everywhere */
  const struct symbol *type;  /* the owner of its fields, or NULL */
  bool is_unnamed;
};

/* An occurrence of a name. In a macro or an inline it may stand for several symbols, and then
 * has adjacent entries. */
struct symbol_use {
  struct span span;
  const struct symbol *symbol;
};

/* A file that is included twice has two sources, so these are compared by name. */
struct symbols {
  struct {
    struct symbol **at;
    uint32_t n, capacity;
  } declared;
  struct {
    struct symbol_use *at;
    uint32_t n, capacity;
  } uses; /* with the declarations, file by file in the order of the text */
  struct {
    const char **at;
    uint32_t n, capacity;
  } keywords;
  /* An error that hides the rest of the text, such as a faulty directive; no source: none. */
  struct span broken;
  /* What a macro expands to, or its value if that is a constant; NULL if there is no more to
   * say than its declaration does. */
  const char *(*value)(const struct symbols *, const struct symbol *macro);
  void *context;
};

#endif
