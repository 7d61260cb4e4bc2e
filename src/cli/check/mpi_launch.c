/* mpi_launch.c - starts and ends a rank. See mpi_launch.h.
 *
 * Only rank 0 exits with Cairn's status, and the others with 0. A launcher kills all ranks as
 * soon as one fails, which could cut off the report.
 */
#include "cli/check/mpi_launch.h"

#include "cli/check/batch.h"
#include "driver/cluster/cluster.h"

#include "base/clock.h"
#include "base/machine.h"
#include "report/format/number.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

/* On Ctrl-C, mpirun kills the ranks within a second, but it forwards SIGUSR1. The signal may
 * arrive again while the checkpoint is being written. */
static void interrupt(int number) {
  (void)number;
  clock_request_stop();
}

/* Divides the host's free memory among its ranks, or warns if --memory exceeds a rank's
 * share. */
static void share_memory(struct options *o, const struct ranks *ranks) {
  struct option_value *memory = &o->value[OPTION_MEMORY];
  const uint64_t available = machine_free_memory(""), share = available / ranks->on_host;
  if (available == UINT64_MAX || ranks->on_host == 1)
    return;
  if (!memory->given)
    memory->number = budget_default_limit(share, machine_own_memory());
  else if (memory->number > share && memory->number <= available)
    fprintf(o->messages,
            "warning: --memory is %s for each of the %u ranks on this host, but only %s are "
            "free\n",
            number_bytes(memory->number).at, ranks->on_host, number_bytes(available).at);
}

/* The terminal for the progress line, or NULL. A launcher puts a pipe between a rank and the
 * user's terminal, so this may have to open /dev/tty. With TOSTOP set, writing there would
 * suspend a background process. */
static FILE *find_terminal(const struct ranks *ranks) {
  struct termios mode;
  if (isatty(STDERR_FILENO))
    return stderr;
  FILE *terminal = ranks == NULL || ranks->n == 1 ? NULL : fopen("/dev/tty", "r+e");
  if (terminal == NULL || (tcgetattr(fileno(terminal), &mode) == 0 && !(mode.c_lflag & TOSTOP)))
    return terminal;
  fclose(terminal);
  return NULL;
}

/* The number of processes that a launcher started, or 0 if none is detected. Sets *me to this
 * process's rank. */
static long count_launched(long *me) {
  static const char *const names[][2] = {{"OMPI_COMM_WORLD_SIZE", "OMPI_COMM_WORLD_RANK"},
                                         {"PMI_SIZE", "PMI_RANK"}};
  for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
    const char *size = getenv(names[i][0]), *rank = getenv(names[i][1]);
    if (size != NULL && rank != NULL) {
      *me = strtol(rank, NULL, 10);
      return strtol(size, NULL, 10);
    }
  }
  return 0;
}

void mpi_launch_warn(const struct options *o) {
  long me = 0;
  const long n = count_launched(&me);
  if (n > 1 && me == 0)
    fprintf(
        o->messages,
        "warning: each of %ld MPI processes makes the whole search: add --mpi to divide it\n",
        n);
}

void mpi_launch_begin(struct mpi_launch *l, const struct options *given) {
  struct options *o = &l->options;
  *o = *given;
  struct ranks *ranks = ranks_open(l->no_ranks, sizeof l->no_ranks);
  l->request = (struct driver_request){
      .options = o, .writes_trail = true, .ranks = ranks, .no_ranks = l->no_ranks};
  if (o->problem[0] == '\0' && (batch_is_requested(o) || strcmp(o->operand[0], "-") == 0))
    options_fail(o, "--mpi checks one model, from a file that every rank can read");
  long me = 0;
  if (o->problem[0] == '\0' && ranks != NULL && count_launched(&me) > (long)ranks->n)
    options_fail(o, "the processes cannot reach each other: start them with the mpirun of the "
                    "MPI library that Cairn was built with");
  clock_watch_signals();
  struct sigaction action = {.sa_handler = interrupt, .sa_flags = SA_RESTART};
  sigemptyset(&action.sa_mask);
  sigaction(SIGUSR1, &action, NULL);
  const bool is_follower = ranks != NULL && ranks->me > 0;
  FILE *dev_null = is_follower ? fopen("/dev/null", "we") : NULL;
  o->messages = dev_null != NULL ? dev_null : o->messages;
  if (ranks != NULL)
    share_memory(o, ranks);
  if (!is_follower) {
    l->request.client.terminal = find_terminal(ranks);
    return;
  }
  struct driver *d = driver_run(&l->request);
  if (d == NULL)
    _exit(3);
  driver_close(d);
  launched_exit(l, 0);
}

void mpi_launch_dismiss(const struct mpi_launch *l) {
  if (l->request.ranks != NULL)
    cluster_send(l->request.ranks, CLUSTER_DISMISS);
}

/* MPI libraries do not free their memory, so no leak checker may run at the exit. */
void launched_exit(const struct mpi_launch *l, int status) {
  fflush(NULL);
  if (l->request.ranks != NULL)
    l->request.ranks->close(l->request.ranks);
  _exit(status);
}
