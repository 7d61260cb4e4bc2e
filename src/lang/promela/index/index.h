/* index.h - finds the symbols of a Promela model and their uses (lang/symbols.h), even in a
 * text with errors.
 *
 * The preprocessed text is split into top-level units, which are parsed one by one, so that an
 * error stays within its unit (units.c). The parser's records give the declarations
 * (declare.c). What a name meant when the parser consumed it gives its uses. The names that the
 * parser never sees, such as those of macros or in excluded text, are resolved by their place
 * (uses.c).
 */
#ifndef CAIRN_LANG_PROMELA_INDEX_INDEX_H
#define CAIRN_LANG_PROMELA_INDEX_INDEX_H

#include "lang/promela/parse/parser.h"
#include "lang/symbols.h"

struct promela_macro;

/* A token that the parser has consumed. */
struct index_token {
  enum promela_token_kind kind;
  const struct promela_name *name;         /* NULL unless it is one */
  const struct promela_variable *variable; /* the variable to which `name` was bound, or NULL */
  struct span span, spelled;               /* as in promela_position */
};

struct symbol_index {
  struct arena *arena;
  struct symbols *out;
  struct promela_parser *parser;
  struct hash_table by_name; /* finds entries of out->declared */
  struct {
    struct index_token *at;
    uint32_t n, capacity;
  } consumed;
  struct hash_table in_macros; /* the names among those that were spelled elsewhere, by span */
  struct {
    struct symbol **at;
    uint32_t n, capacity;
  } units;
};

/* ---- units.c ---- */

/* Parses parser->text, and declares its units. */
void index_parse(struct symbol_index *);

/* ---- declare.c ---- */

uint64_t index_hash_span(struct span);
/* The next symbol of that name in a probe of `by_name`, or NULL. */
struct hash_probe index_probe(const struct symbol_index *, const char *name);
struct symbol *index_next(const struct symbol_index *, struct hash_probe *, const char *name);
/* Adds a symbol, unless one of its name is declared at its span, as in an inline that is called
 * twice. Returns either. */
struct symbol *index_declare(struct symbol_index *, struct symbol);
void index_declare_parameters(struct symbol_index *, const struct promela_tokens *,
                              const struct symbol *owner);
/* The callback of promela_pp_options. */
void index_declare_macro(void *index, const struct promela_macro *);
/* Declares the variables, fields, constants, labels, lets and binders of the parsed model. */
void index_declare_members(struct symbol_index *);
/* The symbol of a variable or field, or NULL if it has none. */
const struct symbol *index_variable(const struct symbol_index *,
                                    const struct promela_variable *);

/* ---- uses.c ---- */

void index_find_uses(struct symbol_index *, const struct source *model);

#endif
