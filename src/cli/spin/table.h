/* table.h - every flag of spin and of pan, and every macro of pan's compilation. */
#ifndef CAIRN_CLI_SPIN_TABLE_H
#define CAIRN_CLI_SPIN_TABLE_H

#include "cli/spin/spin.h"

enum spin_form {
  FORM_ALONE,
  FORM_LETTER,       /* whatever follows is ignored: -plgrc is -p */
  FORM_NUMBER,       /* attached number: -w24 */
  FORM_MAYBE_NUMBER, /* -t or -t2 */
  FORM_LOOSE_NUMBER, /* as atoi() reads it: -m100k is -m100, and -c is -c0 */
  FORM_PAIR,         /* -swarm, -swarm4 or -swarm4,2 */
  FORM_TEXT,         /* attached text: -DN=3 */
  FORM_NEXT,         /* the next word: -N claim */
  FORM_MACRO,        /* -DNAME, with any value */
  FORM_MACRO_TEXT,   /* as FORM_MACRO, and the value is kept */
  FORM_MACRO_NUMBER  /* -DNAME=NUMBER */
};

struct spin_flag {
  const char *names; /* separated by spaces */
  enum spin_form form;
  enum spin_setting setting;
  const char
      *value; /* prefix of the stored value; for SPIN_REFUSED and SPIN_WARNED, the reason */
};

/* Each ends with a row without names. The first row that matches a word applies. */
extern const struct spin_flag spin_own_flags[], spin_pan_flags[], spin_preprocessor_flags[];

/* Steps through the names of a row. Returns the length of the one at *at, or 0 after the last;
 * the caller adds that length to *at. */
size_t spin_next_name(const char **at);

#endif
