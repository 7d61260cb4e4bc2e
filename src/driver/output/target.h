/* target.h - decides whether an output file may be written without destroying a user's file.
 *
 * A mistyped option must not destroy a model, so every command asks here before it writes:
 *  - An input is never written, under any name: a model, or a file that a model includes.
 *  - Nor is a write-protected file.
 *  - Any other existing file is replaced only if it is empty, or has the mark that Cairn
 *    gives to output of this kind, or --force is given.
 *  - --force counts only where the inputs are known.
 *
 * The functions differ in how the command knows its inputs.
 */
#ifndef CAIRN_DRIVER_OUTPUT_TARGET_H
#define CAIRN_DRIVER_OUTPUT_TARGET_H

#include "driver/load/loaded.h"
#include "options/options.h"

#include "base/arena.h"
#include "report/format/outfile.h"

struct target {
  enum option option; /* the option that names it; OPTIONS: none */
  const char *path;
  const struct outfile_kind *kind; /* NULL: it may replace any file */
  bool force;
};

enum { TARGET_MESSAGE_SIZE = 600 };

/* ---- before anything is read ---- */

/* options_parse() for a command line that comes from a user. It also fails if an output names
 * an operand or another output. */
bool target_parse_options(struct options *, int argc, char **argv, struct option_given *buffer);

/* ---- commands that read their model themselves ---- */

/* True, with a message in `why` (TARGET_MESSAGE_SIZE bytes), if the file must not be written.
 * The inputs are the files that were read into the arena, which may be NULL. */
bool target_refused(const struct target *, struct arena *, char *why);

/* As target_refused(), with the inputs of this model. If it is parsed and `force` is set, these
 * include the headers that only the C compiler reads. */
bool target_refused_by_model(const struct target *, const struct loaded *, char *why);

/* Likewise for all outputs of a check; those without a path are skipped. They must also differ
 * from each other and, except for a checkpoint, from the file of --resume. */
bool target_any_refused(const struct target *, uint32_t n, const struct loaded *, char *why);

/* Whether the file must not be written after the command line has been rejected. Only the
 * model's name is known then, if that, so `force` is ignored. */
bool target_refused_by_command(const struct target *, const struct options *);

/* ---- commands that leave their models to other processes ---- */

/* These functions parse the models silently, if the target may be one of their includes. A
 * message is allocated in the arena. */

/* The checks of `cairn test`, or of `cairn check` with several models or sizes. */
struct target_batch {
  const char *const *model;
  uint32_t n_models;
  const struct target_check {
    const struct options *options; /* with a `problem`, the check reads nothing */
    const char *title;
  } *check;
  uint32_t n_checks;
};

/* Why the report of a batch must not be written, or NULL. */
const char *target_refusal_by_batch(const struct target *, const struct target_batch *,
                                    struct arena *);

/* The part of that which concerns includes, for a file that one of the checks writes. That
 * check applies the other rules. */
const char *target_refusal_by_includes(const struct target *, const struct target_batch *,
                                       struct arena *);

/* True if a check includes a file that another might take for its default trail. A check knows
 * only its own includes, so none may then be given --force. */
bool target_batch_includes_trail(const struct target_batch *);

/* The rows of `cairn bench`. */
struct target_suite {
  const struct target_row {
    const char *model;
    char **argv; /* the options of its check, ended by NULL; or NULL */
  } *row;
  uint32_t n_rows;
};

/* Why an output of a suite must not be written, or NULL. The suite's own files have been read
 * into the arena. Includes are examined only if `may_be_included`. */
const char *target_refusal_by_suite(const struct target *, const struct target_suite *,
                                    bool may_be_included, struct arena *);

#endif
