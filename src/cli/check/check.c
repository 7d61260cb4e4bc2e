/* check.c - `cairn check`: runs one verification and reports it.
 *
 * Every path through this file reports the outcome as text, as JSON if requested, and as the
 * exit status.
 */
#include "cli/check/batch.h"
#include "cli/check/mpi_launch.h"
#include "cli/command.h"
#include "driver/driver.h"
#include "driver/output/target.h"
#include "options/errors.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "report/format/outfile.h"

#include <unistd.h>

/* The driver only records the rejection. */
void command_check_refused(const struct options *o) {
  const char *path = o->value[OPTION_JSON].text;
  struct outfile out;
  const struct target target = {OPTION_JSON, path, &outfile_json, false};
  if (path == NULL || *path == '\0' || target_refused_by_command(&target, o) ||
      !outfile_open(&out, path))
    return;
  struct driver *d = driver_run(&(struct driver_request){.options = o});
  if (d == NULL) {
    outfile_abandon(&out);
    return;
  }
  driver_print_json(d, out.file);
  driver_close(d);
  if (out.file != stdout)
    outfile_commit(&out);
}

/* Prints and writes the reports, closes the driver, and returns the exit status. */
static int report(const struct options *o, struct driver *d) {
  if (d == NULL)
    return fail_with(EXIT_INCONCLUSIVE, "out of memory");
  if (!options_to_stdout(o, OPTION_JSON))
    driver_print(d, stdout);
  int status = outcome_status(driver_result(d)->outcome);
  if (!driver_write_reports(d) && status == 0)
    status = EXIT_INCONCLUSIVE;
  fflush(stdout);
  driver_print_resume(d);
  driver_close(d);
  return status;
}

/* Checks one model, or hands several models or a directory to batch_check(). */
int command_check(const struct options *o) {
  if (o->value[OPTION_FIND_FENCES].given)
    return batch_has_several(o)
               ? fail_with(EXIT_INVALID, "--find-fences applies to one model at one size")
               : command_find_fences(o);
  if (batch_is_requested(o))
    return batch_check(o);
  const struct driver_request request = {
      .options = o,
      .client.terminal = isatty(STDERR_FILENO) ? stderr : NULL,
      .writes_trail = true,
      .answers = options_to_stdout(o, OPTION_JSON) ? NULL : stdout};
  clock_watch_signals();
  return report(o, driver_run(&request));
}

int command_test(const struct options *o) {
  return batch_check(o);
}

/* The other ranks are dismissed before the report. */
int command_check_launched(const struct mpi_launch *l) {
  const struct options *o = &l->options;
  struct driver *d = o->problem[0] == '\0' ? driver_run(&l->request) : NULL;
  mpi_launch_dismiss(l);
  if (o->problem[0] == '\0')
    return report(o, d);
  fprintf(stderr, "error: %s\n", o->problem);
  if (o->command == COMMAND_CHECK)
    command_check_refused(o);
  return EXIT_INVALID;
}
