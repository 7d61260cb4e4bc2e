/* expressions.h - builds terms from the user's expressions, resolving names of places and
 * transitions. */
#ifndef CAIRN_LANG_PNML_EXPRESSIONS_H
#define CAIRN_LANG_PNML_EXPRESSIONS_H

#include "lang/pnml/names.h"
#include "net/marking.h"

#include "base/diag.h"

/* The names that an expression may use. */
struct net_scope {
  struct arena *arena;
  const struct net *net; /* trimmed */
  struct diag *diag;
  const struct source *source; /* the text of the expression being parsed */
  struct names place, dropped, place_group, transition, transition_group;
};

/* Indexes the names and ids of a net. */
void net_scope_open(struct net_scope *, const struct net *, struct diag *);

/* A term for the tokens of a place: a declared one, by id or name, or a single colour. Ids take
 * precedence over names. NULL if there is no such place. */
const struct net_term *net_scope_tokens(struct net_scope *, const char *name);
/* Likewise, a term for whether a transition is enabled for some binding, or for the named
 * one. */
const struct net_term *net_scope_fireable(struct net_scope *, const char *name);

/* True if several places (or transitions) have this name, and none has it as its id. */
bool net_scope_is_ambiguous(const struct net_scope *, bool is_place, const char *name);

const struct net_term *net_scope_constant(struct net_scope *, int64_t value);
const struct net_term *net_scope_binary(struct net_scope *, enum net_term_kind,
                                        const struct net_term *left,
                                        const struct net_term *right);

/* Parses an expression over the net; expressions_read.c has the grammar. NULL after an error,
 * which is in the diag. */
const struct net_term *net_scope_parse(struct net_scope *, const struct source *);

#endif
