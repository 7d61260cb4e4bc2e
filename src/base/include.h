/* include.h - finds the #include lines in a text of C or Promela.
 *
 * Comments, continued lines and the digraph %: are read as the C preprocessor reads them.
 * Conditions and macros are not evaluated. A directive need not begin its line, because
 * embedded C writes it as \#include, possibly after a brace.
 */
#ifndef CAIRN_BASE_INCLUDE_H
#define CAIRN_BASE_INCLUDE_H

#include "base/arena.h"

enum include_kind { INCLUDE_PLAIN, INCLUDE_NEXT, INCLUDE_IMPORT };

/* One directive. To iterate, set `end` to the text and all else to zero. */
struct include {
  const char *begin, *end; /* from the # to the end of the file's name */
  const char *hidden_end;  /* the end of the latest comment or literal */
  enum include_kind kind;
  bool is_hidden;  /* it stands in a comment or a literal */
  bool is_bare;    /* it is `include`, blanks and a name, with no comment or continued line */
  char opening;    /* '"' or '<'; 0 if a macro gives the name */
  char name[4096]; /* empty in that case */
};

/* Advances to the next directive, hidden or not. False at the end of the text. */
bool include_next(struct include *);
/* Reads the directive whose # precedes `at`. False if it includes no file. */
bool include_read(struct include *, const char *at);

/* The path of the file `name` in the folder of the file `other`. */
const char *include_beside(struct arena *, const char *other, const char *name);

#endif
