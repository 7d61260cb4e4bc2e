/* mpi_launch.c - starts and ends a rank. See mpi_launch.h.
 *
 * Only rank 0 exits with Cairn's status, and the others with 0. A launcher kills all ranks as
 * soon as one fails, which could cut off the report.
 */
#include "cli/check/mpi_launch.h"

#include "cli/check/batch.h"
#include "cli/check/remote.h"
#include "cli/check/serve.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "base/machine.h"
#include "base/system/system.h"
#include "driver/cluster/cluster.h"
#include "driver/output/outputs.h"
#include "report/format/number.h"
#include "transport/heartbeat.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <termios.h>
#include <time.h>
#include <unistd.h>

enum { ABORT_SECONDS = 5 }; /* after which a rank stops waiting for MPI to end the job */
static const struct timespec FORWARDING_TIME = {.tv_nsec = 300000000}; /* of a rank's output */

/* ---- what the ranks find out about their hosts ---- */

enum {
  WORK_PER_SECOND = 10000000, /* a search's events and expansions */
  HOST_LATENCY = 100,         /* the work that a round between the ranks of one host costs */
  LATENCY_SAMPLES = 4
};

/* Divides the host's free memory among its ranks, or warns if --memory exceeds a rank's share.
 * The limits of a process are not divided. Unless they are lower, rank 0 gets the budget of the
 * whole host, and counts the others against it. */
static void share_memory(struct cluster *c, struct options *o) {
  struct option_value *memory = &o->value[OPTION_MEMORY];
  const uint32_t on_host = ranks_on_host(c->ranks, c->ranks->me);
  const uint64_t of_host = machine_job_memory(), of_process = machine_process_memory();
  const uint64_t share = of_host / on_host, own = machine_own_memory();
  if (memory->given && memory->number > share && memory->number <= of_host)
    fprintf(o->messages,
            "warning: --memory is %s for each of the %u ranks on this host, but only %s are "
            "free\n",
            number_bytes(memory->number).at, on_host, number_bytes(of_host).at);
  if (!memory->given && of_host != UINT64_MAX) {
    /* Slurm's grant includes the ranks themselves. */
    const uint64_t left = share > own ? share - own : 0;
    c->memory = budget_default_limit(MIN_OF(left, of_process), own);
    c->has_host = c->ranks->me == 0 && on_host > 1 && of_host <= of_process;
    memory->number = c->has_host ? c->memory * on_host : c->memory;
  } else {
    c->memory = memory->number;
  }
}

/* A launcher often binds each rank to one CPU, but the threads of rank 0 use those of lenders.
 */
static void share_cpus(struct ranks *ranks) {
  struct machine_binding binding = {{0}};
  if (ranks->member[ranks->me].host == 0)
    binding = machine_binding();
  ranks->merge(ranks, &binding, sizeof binding);
  if (ranks->me == 0)
    machine_bind(&binding);
}

/* A network file system keeps the inode and its time, but not the device. */
static bool sees_folder(struct ranks *ranks) {
  struct stat info;
  const bool is_known = stat(".", &info) == 0;
  const uint64_t own[] = {is_known, is_known ? info.st_ino : 0,
                          is_known ? (uint64_t)info.st_mtim.tv_sec : 0,
                          is_known ? (uint64_t)info.st_mtim.tv_nsec : 0};
  uint64_t first[COUNT_OF(own)];
  memcpy(first, own, sizeof own);
  ranks_broadcast(ranks, 0, first, sizeof first);
  return is_known && memcmp(first, own, sizeof own) == 0;
}

/* A round takes an exchange and a merge. On one host a constant keeps the plan repeatable. */
static uint64_t measure_latency(struct ranks *ranks) {
  if (ranks_on_host(ranks, 0) == ranks->n)
    return HOST_LATENCY;
  double least = 0;
  for (uint32_t i = 0; i < LATENCY_SAMPLES; i++) {
    const double began = clock_real();
    uint8_t nothing = 0;
    ranks->merge(ranks, &nothing, sizeof nothing);
    ranks->merge(ranks, &nothing, sizeof nothing);
    const double seconds = clock_real() - began;
    least = i == 0 || seconds < least ? seconds : least;
  }
  uint64_t latency = HOST_LATENCY + (uint64_t)(least * WORK_PER_SECOND);
  ranks_broadcast(ranks, 0, &latency, sizeof latency);
  return latency;
}

/* Collective. Also sets the default of --memory, and lets rank 0 run on the CPUs of all ranks
 * of its host. */
static struct cluster mpi_host_survey(struct ranks *ranks, struct options *o) {
  struct cluster c = {.ranks = ranks};
  share_memory(&c, o);
  share_cpus(ranks);
  c.sees_folder = sees_folder(ranks);
  c.latency = measure_latency(ranks);
  return c;
}

/* The number of processes that a launcher has started, or 0 if none is detected. Sets *me to
 * this process's place among them. Open MPI, MPICH and Slurm. The first two start their
 * helpers as a step of Slurm, whose variables the ranks inherit. A batch script has no
 * SLURM_STEP_NUM_TASKS. */
static long mpi_host_count_launched(long *me) {
  static const char *const names[][2] = {{"OMPI_COMM_WORLD_SIZE", "OMPI_COMM_WORLD_RANK"},
                                         {"PMI_SIZE", "PMI_RANK"},
                                         {"SLURM_STEP_NUM_TASKS", "SLURM_PROCID"}};
  for (size_t i = 0; i < COUNT_OF(names); i++) {
    const char *size = getenv(names[i][0]), *rank = getenv(names[i][1]);
    if (size != NULL && rank != NULL) {
      *me = strtol(rank, NULL, 10);
      return strtol(size, NULL, 10);
    }
  }
  return 0;
}

/* ---- ending ---- */

static void await_output(void) {
  fflush(NULL);
  nanosleep(&FORWARDING_TIME, NULL);
}

[[noreturn]] static void abort_job(struct ranks *ranks, int status) {
  alarm(ABORT_SECONDS);
  await_output();
  ranks->abort(ranks, status);
  _exit(status);
}

/* The launchers of Open MPI and MPICH wait for ever for a host that they cannot reach, even
 * after MPI_Abort(). Slurm has a timeout of its own. */
static void kill_launcher(void) {
  static const char *const launchers[] = {"mpirun",  "mpiexec", "orterun",        "orted",
                                          "prterun", "prted",   "hydra_pmi_proxy"};
  const pid_t parent = getppid();
  char name[16];
  alarm(ABORT_SECONDS);
  await_output();
  for (size_t i = 0; i < COUNT_OF(launchers); i++)
    if (system_process_name(parent, name) &&
        strncmp(name, launchers[i], strlen(launchers[i])) == 0) {
      kill(parent, SIGKILL);
      _exit(EXIT_INCONCLUSIVE);
    }
}

/* The search may be stuck anywhere, so the reports have nothing but the reason. One rank speaks
 * for each host, since the launcher may not hear rank 0. */
static void on_silence(void *launch, uint32_t rank, uint32_t seconds) {
  const struct mpi_launch *l = launch;
  struct ranks *ranks = l->cluster.ranks;
  char why[200];
  snprintf(why, sizeof why, "rank %u (host %s) has been silent for %u s", rank,
           ranks->member[rank].host_name, seconds);
  if (ranks->me == 0 || ranks->member[ranks->me].host == ranks->me || ranks->me == 1)
    fprintf(stderr, "error: %s, so the job ends: check that host and its network\n", why);
  if (ranks->me == 0 && !l->spreads_checks)
    outputs_write_lost(&l->options, why);
  if (ranks->member[rank].host != ranks->member[ranks->me].host)
    kill_launcher();
  abort_job(ranks, 3);
}

void mpi_launch_dismiss(const struct mpi_launch *l) {
  struct ranks *ranks = l->cluster.ranks;
  if (ranks == NULL)
    return;
  for (uint32_t rank = 1; rank < ranks->n && l->spreads_checks; rank++)
    remote_send(ranks, rank, REMOTE_DISMISS);
  if (!l->spreads_checks)
    cluster_send(ranks, CLUSTER_DISMISS);
  heartbeat_stop(l->heartbeat);
}

/* MPI libraries do not free their memory, so no leak checker may run at the exit. Hydra, the
 * launcher of MPICH, ignores the ranks' statuses once it has forwarded a signal. */
void launched_exit(const struct mpi_launch *l, int status) {
  struct ranks *ranks = l->cluster.ranks;
  const bool is_under_hydra = getenv("MPI_LOCALNRANKS") != NULL;
  if (ranks != NULL && status != 0 && is_under_hydra && clock_stop_requested())
    abort_job(ranks, status);
  fflush(NULL);
  if (ranks != NULL)
    ranks->close(ranks);
  _exit(status);
}

/* ---- starting ---- */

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

void mpi_launch_warn(const struct options *o) {
  long me = 0;
  const long n = mpi_host_count_launched(&me);
  if (n > 1 && me == 0)
    fprintf(
        o->messages,
        "warning: each of %ld MPI processes makes the whole search: add --mpi to divide it\n",
        n);
}

/* Open MPI then ends the process with status 1, unless it was built for Slurm's older PMI. */
static void warn_of_bare_srun(const struct options *o) {
  long me = 0;
  if (mpi_host_count_launched(&me) > 0 && me == 0 && getenv("OMPI_COMM_WORLD_SIZE") == NULL &&
      getenv("PMI_SIZE") == NULL && getenv("PMIX_RANK") == NULL)
    fputs(
        "warning: srun has started this without support for MPI; if that fails, add --mpi=pmix "
        "to srun for Open MPI, or --mpi=pmi2 for MPICH\n",
        o->messages);
}

/* Each of the processes that should have been ranks finds this, and the first one says it. */
static void check_connection(struct ranks *ranks, struct options *o) {
  long me = 0;
  const long launched = mpi_host_count_launched(&me);
  if (launched <= (long)ranks->n)
    return;
  if (me > 0 && ranks->n == 1) {
    ranks->close(ranks);
    _exit(0);
  }
  o->problem[0] = '\0';
  options_fail(
      o,
      "the %ld processes cannot reach each other: start them with the mpirun of the MPI "
      "library that Cairn's module was built with, or with an --mpi of srun that suits it",
      launched);
}

static bool has_several_checks(const struct options *o) {
  return o->command != COMMAND_CHECK || batch_is_requested(o);
}

/* Collective: all do what the command of rank 0 asks for. Checks are spread only among equal
 * builds; the ranks of one check compare more, later. */
static bool agree_to_spread(struct ranks *ranks, struct options *o) {
  uint8_t spreads = o->problem[0] == '\0' && has_several_checks(o);
  ranks_broadcast(ranks, 0, &spreads, sizeof spreads);
  if (!spreads) {
    if (o->problem[0] == '\0' && has_several_checks(o))
      options_fail(o, "its command differs from that of rank 0");
    return false;
  }
  const struct cluster_identity own = {.build = cluster_build()};
  struct cluster_identity first = own;
  struct cluster_failure failure = {0};
  ranks_broadcast(ranks, 0, &first, sizeof first);
  if (cluster_difference(&own, &first) != NULL)
    cluster_fail(&failure, EXIT_INVALID, cluster_difference(&own, &first));
  if (cluster_agree(ranks, &failure))
    return true;
  return options_fail(o, "%s", failure.why);
}

/* The checks are ordinary ones, and so are the commands that repeat them. */
static void replace_option(struct mpi_launch *l) {
  struct options *o = &l->options;
  uint32_t n = 0;
  for (uint32_t i = 0; i < o->n_given; i++)
    if (o->given[i].option != OPTION_MPI)
      o->given[n++] = o->given[i];
  o->n_given = n;
  o->value[OPTION_MPI].given = false;
  o->cluster = &l->cluster;
}

/* --time applies to each check of a batch, so that has no deadline. */
static void join_job(struct mpi_launch *l, struct ranks *ranks) {
  struct options *o = &l->options;
  const double seconds = o->value[OPTION_TIME].seconds;
  check_connection(ranks, o);
  l->cluster = mpi_host_survey(ranks, o);
  l->request.cluster = &l->cluster;
  l->spreads_checks = agree_to_spread(ranks, o);
  if (l->spreads_checks)
    replace_option(l);
  const bool has_deadline = seconds > 0 && (!l->spreads_checks || o->command == COMMAND_MUTATE);
  l->heartbeat = heartbeat_start(
      ranks, (struct heartbeat_options){.deadline = has_deadline ? clock_real() + seconds : 0,
                                        .on_silence = on_silence,
                                        .context = l});
}

[[noreturn]] static void serve(struct mpi_launch *l, const struct child_hooks *hooks) {
  struct ranks *ranks = l->cluster.ranks;
  struct driver *d = l->spreads_checks ? NULL : driver_run(&l->request);
  if (l->spreads_checks ? !serve_checks(&l->cluster, hooks) : d == NULL) {
    fprintf(stderr, "error: rank %u (host %s) has run out of memory or of processes\n",
            ranks->me, ranks->member[ranks->me].host_name);
    abort_job(ranks, 3);
  }
  driver_close(d);
  heartbeat_stop(l->heartbeat);
  launched_exit(l, 0);
}

void mpi_launch_begin(struct mpi_launch *l, const struct options *given,
                      const struct child_hooks *hooks) {
  struct options *o = &l->options;
  *l = (struct mpi_launch){.options = *given};
  l->request =
      (struct driver_request){.options = o, .writes_trail = true, .no_ranks = l->no_ranks};
  setenv("NO_COLOR", "1", 1); /* Open MPI makes any standard output a terminal */
  if (o->problem[0] == '\0' && !has_several_checks(o) && strcmp(o->operand[0], "-") == 0)
    options_fail(o, "--mpi needs a file that every rank can read, not standard input");
  warn_of_bare_srun(o);
  struct ranks *ranks = ranks_open(l->no_ranks, sizeof l->no_ranks);
  clock_watch_signals();
  const bool is_follower = ranks != NULL && ranks->me > 0;
  FILE *dev_null = is_follower ? fopen("/dev/null", "we") : NULL;
  o->messages = dev_null != NULL ? dev_null : o->messages;
  if (ranks != NULL)
    join_job(l, ranks);
  else if (o->problem[0] == '\0' && has_several_checks(o))
    options_fail(o, "%s", l->no_ranks);
  if (is_follower)
    serve(l, hooks);
  l->request.client.terminal = find_terminal(ranks);
}
