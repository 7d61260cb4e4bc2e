/* rerun.h - the name of the trail file, and the commands that replay or resume a search. */
#ifndef CAIRN_DRIVER_OUTPUT_RERUN_H
#define CAIRN_DRIVER_OUTPUT_RERUN_H

#include "driver/checkpoint/checkpoint.h"

#include "report/trail/trailfile.h"

/* How a trail records the one value of --property that changes the model. */
#define RERUN_NO_OVERFLOW "property=no-overflow"

/* Prepared before the search, because there may be no memory afterwards. */
struct rerun {
  const struct loaded *loaded;
  const char *trail_path, *trail_command;
  const char *suffix;              /* what the property adds to the trail's file name */
  const char *const *trail_option; /* "NAME=VALUE": the options that change the model */
  uint32_t n_trail_options;
  const char *from_write, *from_resume; /* commands that resume from each checkpoint, or NULL */
  const char *check_command;            /* repeats the whole check; options may follow */
  bool model_is_piped;
  bool is_name_default; /* as in struct driver_mode */
};

/* "dir/bakery.3.dve" gives "bakery.3.trail", with the suffix before the extension. */
const char *rerun_default_name(const struct loaded *, const char *suffix);
/* The name of a numbered trail: "bakery.3INFIX.run-7.trail". */
void rerun_numbered(const struct rerun *, const char *infix, long number, char *path,
                    size_t size);

void rerun_prepare(struct rerun *, const struct loaded *, const struct checkpoint *);
/* Puts a suffix before the extension of the trail's file name. False as for rerun_name(). */
bool rerun_suffix(struct rerun *, const char *suffix);
/* For a violation after the first, adds the property's name (NULL: safety) to the trail's file
 * name, or its number if the name is unsuitable. False if --trail names a device or a pipe,
 * which takes only the first trail. */
bool rerun_name(struct rerun *, const char *property, uint32_t number);
/* True if the file holds another counterexample, and the user has not named it. */
bool rerun_is_taken(const struct rerun *, const char *path, const struct trailfile *);
/* Picks another file name if the present one is taken. False, with errno set, if it cannot. */
bool rerun_choose(struct rerun *, const struct trailfile *);
/* If the file of --trail holds another counterexample, gives that a numbered name. False, with
 * errno set, if it cannot. */
bool rerun_keep_other(const struct rerun *, const struct trailfile *);
void rerun_print_trail(const struct rerun *, FILE *);
/* After an interrupt or the time limit, prints the command that resumes from the checkpoint.
 * After the memory limit, says what that holds. */
void rerun_print_resume(const struct rerun *, const struct checkpoint *, enum search_limit);

#endif
