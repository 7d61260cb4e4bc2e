/* display.h - displays a counterexample from a trail file, in the form that the options
 * request. */
#ifndef CAIRN_CLI_TRAIL_DISPLAY_H
#define CAIRN_CLI_TRAIL_DISPLAY_H

#include "driver/load/loader.h"

#include "report/outcome.h"
#include "report/trail/remarks.h"

/* A run that was replayed successfully on the model. */
struct display {
  struct loaded *loaded;
  const struct ts *ts; /* the model, or its product */
  const struct search_error *error;
  const char *trail; /* the file's path */
  enum search_fairness fairness;
  void *context;       /* as passed to command_trail_with() */
  const char *ending;  /* how a simulation has ended, in words; else NULL */
  bool has_error;      /* the simulation has met one */
  const char *purpose; /* what the trail is for, or NULL */
  struct remarks remarks;
  struct run_table *table; /* of a simulation with --table; else NULL */
};

/* Of a simulation, it only writes the page. False after a failure, which has been printed. */
bool display_print(const struct display *);

#endif
