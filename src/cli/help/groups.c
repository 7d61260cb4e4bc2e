/* groups.c - the groups of the options of `cairn check`. See groups.h. */
#include "cli/help/groups.h"

#include "base/bits.h"

#include <string.h>

/* The first group has the options that are not RARE, and the one without names those that no
 * other group names. */
static const struct {
  const char *title, *names;
} groups[] = {
    {"Common options", ""},
    {"Properties", " refines claim-file no-deadlock no-assertions unfair keep-going fail-fast "
                   "expect max-errors "
                   "fail-vacuous vary-all values only ignore "},
    {"Output",
     " details trail all-trails junit stats profile warn diagnostics force color help "},
    {"Limits and long runs",
     " threads mpi disk disk-folder checkpoint resume max-states max-depth max-visits "},
    {"Promela", " include no-xr-xs send-full end-queues allow-c link spin "},
    {"Weak memory",
     " memory-model find-fences fence no-fence ghost strong delayed locked barrier "
     "reading buffer full-buffer "},
    {"Petri nets", " queries shortcuts token-bits underlying-net "},
    {"Search methods", NULL},
    {"Testing Cairn itself", " plan-after move-after check no-audit self-check "}};
enum { GROUPS = COUNT_OF(groups) };

const char *groups_title(uint32_t group) {
  return group < GROUPS ? groups[group].title : NULL;
}

bool groups_is_borrowed(enum option option) {
  return option == OPTION_ONLY_LINES || option == OPTION_IGNORE;
}

uint32_t groups_find(enum option option) {
  const struct option_entry *e = options_entry(option);
  uint32_t rest = 0;
  char word[64];
  if (!(e->commands & OPTIONS_RARE) && !groups_is_borrowed(option))
    return 0;
  snprintf(word, sizeof word, " %s ", e->name);
  for (uint32_t g = 0; g < GROUPS; g++)
    if (groups[g].names == NULL)
      rest = g;
    else if (strstr(groups[g].names, word) != NULL)
      return g;
  return rest;
}
