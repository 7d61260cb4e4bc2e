/* hoa_token.h - the tokens of the Hanoi omega-automata format. */
#ifndef CAIRN_LANG_LTL_HOA_TOKEN_H
#define CAIRN_LANG_LTL_HOA_TOKEN_H

#include "base/diag.h"

enum hoa_token_kind {
  HOA_T_END,     /* the end of the text */
  HOA_T_HEADER,  /* NAME: (begin..end excludes the colon) */
  HOA_T_NAME,    /* an identifier, including t and f */
  HOA_T_ALIAS,   /* @name */
  HOA_T_NUMBER,  /* value */
  HOA_T_STRING,  /* begin..end includes the quotes */
  HOA_T_SECTION, /* --BODY-- --END-- --ABORT-- */
  HOA_T_PUNCT,   /* one of ! & | ( ) [ ] { } */
  HOA_T_INVALID  /* not a valid token */
};

struct hoa_token {
  enum hoa_token_kind kind;
  uint32_t begin, end;
  uint32_t value; /* a number's value; saturates at UINT32_MAX */
};

/* The token at `from`, after white space and comments. */
struct hoa_token hoa_token_at(const struct source *, uint32_t from);

/* True if the token's text equals `text`. */
bool hoa_token_is(const struct source *, struct hoa_token, const char *text);

/* A token stream, shared by the parsers of automata, labels and acceptance conditions. */
struct hoa_text {
  struct diag *diag;
  const struct source *source;
  struct hoa_token token; /* the lookahead */
};

/* Consumes the lookahead token and returns it. */
struct hoa_token hoa_text_take(struct hoa_text *);

bool hoa_text_at_punct(const struct hoa_text *, char punct);
bool hoa_text_take_punct(struct hoa_text *, char punct);
bool hoa_text_at(const struct hoa_text *, const char *spelling);

/* Report an error at the given token or at the lookahead. They always return false. */
bool hoa_text_error_at(const struct hoa_text *, struct hoa_token, const char *what);
bool hoa_text_error(const struct hoa_text *, const char *what);

#endif
