/* main.c - the entry point: sets up the process, runs the command and decides the exit
 * status. */
#include "cli/check/mpi_launch.h"
#include "cli/command.h"
#include "cli/common/supervisor.h"
#include "cli/help/combinations.h"
#include "cli/help/help.h"
#include "cli/mutate/campaign.h"
#include "driver/output/target.h"
#include "options/spin_words.h"

#include "base/exit_status.h"
#include "base/pipes.h"
#include "base/system/system.h"
#include "base/terminal.h"
#include "lang/lang.h"
#include "report/format/outfile.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* True if standard output is text for people, not a format for programs. */
static bool is_for_people(const struct options *o) {
  static const enum option files[] = {OPTION_JSON, OPTION_SVG, OPTION_HTML};
  const bool picture = o->command == COMMAND_GRAPH || o->command == COMMAND_EXPAND ||
                       (o->command == COMMAND_AUTOMATON && o->value[OPTION_FORMAT].given);
  for (uint32_t i = 0; i < COUNT_OF(files); i++)
    if (options_to_stdout(o, files[i]))
      return false;
  return o->wants_help ||
         !(picture || o->value[OPTION_CODE].given || o->command == COMMAND_NONE ||
           (o->command == COMMAND_BENCH && o->value[OPTION_TABLE].given));
}

/* Wraps long lines on the standard streams that go to a terminal. */
static void fit_terminal(const struct options *o) {
  static struct terminal_fold fold[2]; /* must last until the final flush of the streams */
  const uint32_t out = terminal_columns(stdout), err = terminal_columns(stderr);
  const bool wraps = err > 0 && !o->value[OPTION_DIAGNOSTICS].given;
  if (out > 0 && is_for_people(o))
    terminal_fold(&fold[0], stdout, out);
  if (terminal_is(stderr))
    terminal_fold(&fold[1], stderr, wraps ? err : UINT32_MAX);
}

static int run_command(const struct options *o) {
  switch (o->command) {
#define COMMAND(id, name, ...)                                                                 \
  case COMMAND_##id:                                                                           \
    return command_##name(o);
#define OPTION(...)
#include "options/options.def"
#undef COMMAND
#undef OPTION
  case COMMAND_NONE:
  case COMMANDS:
    break;
  }
  if (o->value[OPTION_VERSION].given)
    puts("cairn " CAIRN_VERSION);
  else if (o->value[OPTION_MAN].given)
    (isatty(STDOUT_FILENO) ? options_man_plain : options_man)(stdout, CAIRN_VERSION);
  else if (o->value[OPTION_COMPLETION].given)
    options_completion((enum options_shell)o->value[OPTION_COMPLETION].number, stdout);
  else if (o->value[OPTION_COMBINATIONS].given)
    return combinations_print(stdout);
  return 0;
}

/* Flushes standard output and returns the exit status. A closed pipe (as with `head`) is not a
 * failure, but a full disk is. A nonzero status is kept: a violation stands even if it cannot
 * be printed. */
static int finish(int status) {
  const int error = outfile_flush(stdout);
  if (error == 0)
    return status;
  struct pollfd output = {.fd = STDOUT_FILENO, .events = POLLOUT};
  if (error == EPIPE || (poll(&output, 1, 0) == 1 && (output.revents & POLLERR) != 0))
    return status;
  fprintf(stderr, "error: standard output cannot be written: %s\n", strerror(error));
  return status != 0 ? status : EXIT_INCONCLUSIVE;
}

[[noreturn]] static void run_with_mpi(const struct options *o) {
  struct mpi_launch launched;
  mpi_launch_begin(&launched, o, &mutant_hooks);
  if (!launched.spreads_checks)
    launched_exit(&launched, finish(command_check_launched(&launched)));
  const int status = finish(run_command(&launched.options));
  mpi_launch_dismiss(&launched);
  launched_exit(&launched, status);
}

/* If the caller closed a standard descriptor, the next file opened would get its number, and
 * messages could end up in a trail. So it is opened on /dev/null, in the mode that makes its
 * use fail. */
static void reserve_standard_fds(void) {
  for (int fd = 0; fd <= 2; fd++)
    if (fcntl(fd, F_GETFD) < 0 && open("/dev/null", fd == 0 ? O_WRONLY : O_RDONLY) < 0)
      return;
}

/* Rewrites "cairn help" to "cairn --help", and "cairn help check" to "cairn check --help". True
 * if it did, which selects the long help. */
static bool rewrite_help(int argc, char **argv) {
  static char help[] = "--help";
  if (argc < 2 || argc > 3 || strcmp(argv[1], "help") != 0)
    return false;
  if (argc == 3)
    argv[1] = argv[2];
  argv[argc - 1] = help;
  return true;
}

/* `cairn spin` decides for itself. */
static bool may_run_c(const struct options *o) {
  if (o->command == COMMAND_SPIN || o->command == COMMAND_AUTOMATON ||
      o->command == COMMAND_BENCH)
    return false;
  const bool has_several = o->command == COMMAND_CHECK || o->command == COMMAND_TEST;
  for (uint32_t i = 0; i < o->n_operands && (i == 0 || has_several); i++) {
    const struct language *language = language_of_file(options_operand(o, i));
    if (language != NULL && (language->traits & LANGUAGE_IS_PROGRAM))
      return true;
  }
  return o->value[OPTION_ALLOW_C].given;
}

int main(int argc, char **argv) {
  struct options options;
  reserve_standard_fds();
  system_tune_heap();
  system_set_name(argc > 0 ? argv[0] : "");
  signal(SIGPIPE, SIG_IGN);
  signal(SIGXFSZ, SIG_IGN); /* exceeding the file size limit makes the write fail instead */
  if (argc == 3 && !spin_words_is_link(argc, argv) && strcmp(argv[1], "help") == 0 &&
      options_help_topic(argv[2], stdout))
    return finish(EXIT_OK);
  struct option_given *buffer = calloc((size_t)argc + 1, sizeof *buffer);
  if (buffer == NULL) {
    fputs("error: out of memory\n", stderr);
    return EXIT_INCONCLUSIVE;
  }
  int status;
  const bool all = !spin_words_is_link(argc, argv) && rewrite_help(argc, argv);
  const bool ok = spin_words_take(&options, argc, argv) ||
                  target_parse_options(&options, argc, argv, buffer);
  fit_terminal(&options);
  options.messages = stderr;
  const bool may_use_mpi = options_entry(OPTION_MPI)->commands >> options.command & 1;
  const bool uses_mpi = may_use_mpi && options.value[OPTION_MPI].given && !options.wants_help;
  if (ok && !uses_mpi && may_run_c(&options))
    supervisor_begin();
  if (!SYSTEM_IS_BROWSER && options.command != COMMAND_LSP && options.command != COMMAND_DAP)
    pipes_keep_copies();
  if (uses_mpi) {
    run_with_mpi(&options);
  } else if (!ok) {
    fprintf(stderr, "error: %s\n", options.problem);
    if (argc < 2)
      options_help(COMMAND_NONE, false, stderr);
    if (options.command == COMMAND_CHECK)
      command_check_refused(&options);
    status = finish(EXIT_INVALID);
  } else if (options.wants_help) {
    if (options.help_about != OPTIONS)
      options_help_names(options.help_about, stdout);
    else
      options_help(options.command, all, stdout);
    status = finish(EXIT_OK);
  } else {
    if (may_use_mpi)
      mpi_launch_warn(&options);
    status = finish(run_command(&options));
  }
  free(buffer);
  supervisor_announce(status);
  return status;
}
