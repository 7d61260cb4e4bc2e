/* lexer.h - the tokens of a formula. Embedded expressions are tokenised only far enough to find
 * their end. */
#ifndef CAIRN_LANG_LTL_LEXER_H
#define CAIRN_LANG_LTL_LEXER_H

#include "lang/ltl/syntax.h"

enum ltl_token_kind {
  LTL_T_END,
  LTL_T_BINARY,   /* op */
  LTL_T_UNARY,    /* op: [] <> X */
  LTL_T_NOT,      /* ! */
  LTL_T_OPEN,     /* ( */
  LTL_T_CLOSE,    /* ) */
  LTL_T_LBRACKET, /* [ { */
  LTL_T_RBRACKET, /* ] } */
  LTL_T_WORD,     /* names and numbers */
  LTL_T_QUOTED,   /* 'a' "a" */
  LTL_T_JOIN,     /* . : @, which join the parts of a name */
  LTL_T_OTHER     /* any other operator or character */
};

struct ltl_token {
  enum ltl_token_kind kind;
  enum ltl_op op;
  uint32_t begin, end; /* offsets in the source text */
};

/* The token at `from`, after white space and comments. */
struct ltl_token ltl_token_at(const struct source *, uint32_t from);

/* True if the token's text equals `text`. */
bool ltl_token_is(const struct source *, struct ltl_token, const char *text);

#endif
