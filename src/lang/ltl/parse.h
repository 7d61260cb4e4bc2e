/* parse.h - the LTL parser that all input languages share.
 *
 * Precedence from lowest to highest, as in Spin's inline formulas:
 *
 *   -> <->  implies equivalent                       left-associative
 *   ||  \/                                           left-associative
 *   &&  /\                                           left-associative
 *   U V W   until stronguntil release weakuntil      left-associative
 *   ! [] <> X  always eventually next
 *   an expression of the language, such as x + 1 == y
 *
 * So [] p U q is ([] p) U q, and [] x == 1 is [] (x == 1).
 */
#ifndef CAIRN_LANG_LTL_PARSE_H
#define CAIRN_LANG_LTL_PARSE_H

#include "lang/ltl/syntax.h"

/* The callback through which the embedding language parses atoms. */
struct ltl_reader {
  /* Parses the expression in the span and sets *number. Numbers count up from 0, and equal
   * expressions get the same one. Returns false after reporting an error. */
  bool (*atom)(void *context, struct diag *, struct span, uint32_t *number);
  void *context;
  bool is_flat; /* "and" beside "or" is an error, since the language groups them otherwise */
  /* True if the model has this name; with `is_called`, as a macro with arguments. The operator
   * of that name is then an error where the name could be meant. May be NULL. */
  bool (*declares)(void *context, const char *name, bool is_called);
  /* False if this name is a constant. `X(n) >= name` is otherwise an error. May be NULL. */
  bool (*varies)(void *context, const char *name);
  /* True if "->" after this name selects a member, and is no implication. May be NULL. */
  bool (*selects)(void *context, const char *name, size_t length);
  bool refuses_slips; /* `[] p -> q` is an error, and not a warning */
  bool is_unlimited;  /* there may be more than LTL_ATOMS, which ltl_formula does not list */
};

/* Each mode includes the rules of the one before. */
enum ltl_mode {
  LTL_USUAL,
  /* An operand in braces is one atom, whose text is what they enclose. */
  LTL_BRACES,
  /* As Spin reads the formula of -f and -F. && || -> and <-> have equal precedence, with a
     warning where that matters. An operand in parentheses is one atom if it contains && || or !
     and is a Promela expression. A reader gets the expressions unchecked. The operators that
     Spin lacks there, such as W, are names unless they stand between operands. */
  LTL_AS_SPIN
};

/* Parses the whole source as one formula. Without a reader, any expression is accepted and
 * atoms are equal if their texts are. Returns NULL after reporting one error. */
struct ltl_formula *ltl_parse(struct arena *, struct diag *, const struct source *,
                              const struct ltl_reader *);
/* ltl_parse() is this with LTL_USUAL. */
struct ltl_formula *ltl_parse_as(enum ltl_mode, struct arena *, struct diag *,
                                 const struct source *, const struct ltl_reader *);

#endif
