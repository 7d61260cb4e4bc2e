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
};

/* Parses the whole source as one formula. Without a reader, any expression is accepted and
 * atoms are equal if their texts are. Returns NULL after reporting one error. */
struct ltl_formula *ltl_parse(struct arena *, struct diag *, const struct source *,
                              const struct ltl_reader *);

/* Warns that `[] p -> q` is parsed as `([] p) -> q`, since `[] (p -> q)` is usually meant. A
 * parser calls it if a whole formula has that form; `left` is the span of `[] p`. */
void ltl_warn_implication(struct diag *, struct span implication, struct span left);

#endif
