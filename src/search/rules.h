/* rules.h - which methods and options of a search can be combined.
 *
 * One table serves the whole program: the command line, `cairn bench`,
 * docs/reference/combinations.md and the tests take their refusals and messages from it. A rule
 * tests options and the traits of methods, never names, so a new method is judged by what it
 * declares.
 */
#ifndef CAIRN_SEARCH_RULES_H
#define CAIRN_SEARCH_RULES_H

#include "search/rules_case.h"

struct rule {
  const char *name;
  bool (*broken)(const struct rules_case *);
  const char *why;     /* what is wrong */
  const char *instead; /* the nearest sound alternative; both have placeholders */
  /* Options of `cairn check` that break this rule and no earlier one, and the nearest options
   * that break none. The tests run both. NULL if the command line cannot break the rule. */
  const char *example, *remedy;
  /* The rule only says that an option has no effect. If a command runs several searches, it is
   * enough that the option has an effect in one of them. */
  bool is_idle;
};

/* All rules, in the order in which they are checked. The last entry has no name. */
extern const struct rule rules[];

/* A bit for each rule. */
__extension__ typedef unsigned __int128 rules_set;
enum { RULES_MAX = 128 };

rules_set rules_all_broken(const struct rules_case *);

/* Returns the first rule that is broken, or NULL. */
const struct rule *rules_broken(const struct rules_case *);

/* As rules_broken(), given only the options of a search. */
const struct rule *search_refusal(const struct search_options *);

/* Writes the message "why: instead" for a case that breaks the rule, truncated to `size`. */
void rules_print(const struct rule *, const struct rules_case *, char *text, size_t size);

#endif
