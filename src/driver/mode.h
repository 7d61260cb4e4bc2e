/* mode.h - settings that make the driver behave like Spin's verifier, pan, or serve `cairn
 * test` and `cairn mutate`. */
#ifndef CAIRN_DRIVER_MODE_H
#define CAIRN_DRIVER_MODE_H

#include "search/search.h"

#include <stdatomic.h>

/* Whether a check gets the standard input of its command. */
enum driver_input {
  DRIVER_INPUT_OWN,
  DRIVER_INPUT_SHARED, /* other checks have had it before */
  DRIVER_INPUT_MISSING /* it runs in another rank */
};

struct driver_mode { /* all zero: behave like `cairn check` */
  /* Claims are searched only for errors without a cycle. The outcome does not record this, so
   * the client must report it. */
  bool skips_cycles;
  bool omits_por;          /* the automatic plan keeps its other reductions */
  bool starts_with_por;    /* the plan's first search uses partial order reduction too */
  bool skips_shortening;   /* counterexamples stay as they were found */
  bool skips_plain_check;  /* a violation is not checked again without weak memory */
  bool needs_unreached;    /* as in struct loaded */
  bool ignores_assertions; /* as in struct search_options */
  /* The model is read without them too. An event reports only its first fault, so one that is
   * merely ignored would hide the violation of a trace. */
  bool omits_assertions;
  enum search_siblings siblings; /* the order of successors in a depth-first search */
  struct search_deep_limit deep; /* limits all searches but probes */
  /* Numbered trails are named STEM.SUFFIX, STEM1.SUFFIX and so on, and replace any file that is
   * not an input, unless `keeps_trails`. NULL: their names derive from that of the first trail.
   */
  const char *trail_stem, *trail_suffix;
  bool keeps_trails;
  bool is_trail_name_default; /* the client has given --trail, and not the user */
  /* If set, only unexpected violations leave a trail, with this before the extension of its
   * name. */
  const char *test_suffix;
  /* Callbacks, or NULL; only with a stem. A search that begins replaces the one before it. */
  void *context;
  void (*search_begins)(void *context);
  /* Called for each error that is counted, by several threads at once. */
  void (*error_found)(void *context, const struct ts_shape *, const struct search_error *,
                      uint64_t depth);
  void (*trail_written)(void *context, const char *path);
  enum driver_input input;
  uint32_t max_cores;             /* for automatic threads; 0: all */
  atomic_bool *is_short_of_cores; /* is set if the plan would use more than `max_cores` */
  bool *withheld_trail;           /* if not NULL, this is set instead of writing a trail */
};

#endif
