/* method_names.h - the values of options that name methods, taken from the lists of
 * implementations.
 *
 * Help, the manual, completion, messages and docs/reference/combinations.md all get their
 * orders, stores, reductions and forgetting methods from here. So a method appears everywhere
 * once it is in the list of its interface.
 */
#ifndef CAIRN_OPTIONS_METHOD_NAMES_H
#define CAIRN_OPTIONS_METHOD_NAMES_H

#include "options/options.h"

struct method_value {
  const char *name;    /* "bbfs" */
  char form[48];       /* its syntax: "bbfs:W", "compact[:N]" */
  char word[32];       /* for completion: "bbfs:" if an argument must follow */
  const char *summary; /* half a sentence */
  char argument[96];   /* describes the argument, or "" */
  char sample[48];     /* a working example, including any other options it needs */
};

/* Gets the i-th value of an option. False past the last, or if the option names no methods. */
bool method_value(enum option, uint32_t i, struct method_value *);

/* Writes the names as "bfs, dfs, …", cut to `size`. */
void method_names_list(enum option, char *text, size_t size);

#endif
