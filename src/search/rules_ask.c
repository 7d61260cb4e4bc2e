/* rules_ask.c - finds the rules of the table that a search breaks.
 *
 * The table in rules.c lists the combinations of options and methods that are refused, each as
 * a condition and a message.
 *
 * It ends with a row without a name. A case is what the conditions test: the options of a
 * search, and facts about the request and the model. The user is thus told before a search
 * starts that, for example, its store cannot work with its reduction.
 */
#include "search/rules.h"

/* Bit i of the result is set if rule i is broken. */
rules_set rules_all_broken(const struct rules_case *c) {
  rules_set broken = 0;
  for (uint32_t i = 0; rules[i].name != NULL; i++)
    broken |= (rules_set)rules[i].broken(c) << i;
  return broken;
}

/* The first rule that is broken, or NULL. */
const struct rule *rules_broken(const struct rules_case *c) {
  for (const struct rule *rule = rules; rule->name != NULL; rule++)
    if (rule->broken(c))
      return rule;
  return NULL;
}

/* The same for a caller that has only the search options. */
const struct rule *search_refusal(const struct search_options *options) {
  return rules_broken(&(struct rules_case){.search = options});
}
