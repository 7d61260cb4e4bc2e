/* no_patterns.c - stands for patterns.c in the browser, which has no PCRE2. No pattern is ever
 * compiled, so none is matched. */
#include "driver/lines/patterns.h"

#include "base/exit_status.h"

#include <stdlib.h>

bool patterns_compile(struct loaded *l, enum option option, struct patterns *all) {
  *all = (struct patterns){0};
  return !l->o->value[option].given ||
         loaded_fail(l, EXIT_INVALID,
                     "--%s needs the installed program: here, remove the lines from the model",
                     options_entry(option)->name);
}

bool pattern_matches(struct pattern *, const char *) {
  abort();
}

bool pattern_is_exclusion(const struct pattern *) {
  abort();
}

void pattern_remove(struct pattern *, char *) {
  abort();
}
