/* embedded.h - embedded C: what c_words.c, embedded.c and members.c share. Read lower.h first.
 */
#ifndef CAIRN_LANG_PROMELA_LOWER_EMBEDDED_H
#define CAIRN_LANG_PROMELA_LOWER_EMBEDDED_H

#include "ir/embedded.h"
#include "lang/promela/lower/lower.h"

/* A cursor over the identifiers of C text. Start with only `at` set, to the text. */
struct embedded_word {
  const char *at;
  size_t length;
  const char *next;     /* what follows it, after white space */
  char before;          /* the last punctuation character since the previous identifier */
  bool after_ampersand; /* a single & precedes it, apart from opening parentheses */
};
bool embedded_next_word(struct embedded_word *); /* false at the end of the text */
bool embedded_is_word(const struct embedded_word *, const char *name);
/* Whether the model's C text has this identifier, where it may name a member, or else a
 * variable. */
bool embedded_mentions(const struct promela_lower *, const char *name, bool as_member);
/* Whether that text seems to declare or call something of this name. */
bool embedded_declares(const struct promela_lower *, const char *name);
/* Whether the word may stand for another: it is a macro of C, a parameter of one, or pasted. */
bool embedded_is_replaced(const struct promela_lower *, const struct embedded_word *);
/* Whether C reserves this name, which Promela does not. */
bool embedded_is_keyword(const char *name);

/* The NAME in PNAME, by which C text refers to a proctype's locals. */
const char *embedded_frame_name(const struct lower_frame *);

/* Sets `always_copied` for the views that C text outside processes mentions. */
void embedded_mark_global_uses(struct promela_lower *);

#endif
