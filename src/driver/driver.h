/* driver.h - one verification: a request goes in, a result for each property comes out.
 *
 * The command line and the library are both clients of this interface, so they cannot differ.
 * The driver writes messages to options->messages, and leaves signals, standard streams and the
 * exit status to its client. */
#ifndef CAIRN_DRIVER_DRIVER_H
#define CAIRN_DRIVER_DRIVER_H

#include "driver/mode.h"
#include "options/options.h"

#include "report/outcome.h"
#include "report/result/progress.h"

struct cluster;
struct driver_pass;

struct driver_request {
  const struct options *options; /* must outlive the driver; a `problem` rejects the request */
  struct progress_client client;
  bool writes_trail; /* even without --trail */
  /* The stream that driver_print() will get, or NULL. The answers to queries about a large net
   * are printed there as they are found. */
  FILE *answers;
  struct driver_mode mode;
  /* For --mpi. In ranks other than 0, driver_run() serves until rank 0 sends CLUSTER_DISMISS
   * (cluster.h), and has no result. */
  const struct cluster *cluster;
  const char *no_ranks;           /* why `cluster` is NULL despite --mpi */
  const struct driver_pass *pass; /* clients leave it NULL */
};

struct driver_result {
  const struct outcome_claim *property; /* safety, then the claims; none if no search ran */
  uint32_t n_properties;
  const struct outcome *outcome; /* the overall verdict, and the search that decides it */
  /* A violation whose trail was written: `outcome`, unless a test expects that. Or NULL. */
  const struct outcome *with_trail;
  const char *trail_command; /* replays the trail of `with_trail`; or NULL */
  bool is_unique;            /* ts_memory_is_unique() */
  /* Under weak memory: the verdict is inconclusive only for the bound on the buffers. */
  bool passes_within_bound;
};

struct driver;

/* Loads the model, chooses the methods, searches and judges. Every failure is a result, except
 * that NULL is returned if the driver itself cannot be allocated. */
struct driver *driver_run(const struct driver_request *);
/* An arena whose sources are all files that the check has read, also through C code. NULL if
 * memory ran out. */
struct arena *driver_inputs(struct driver *);
/* Valid until driver_close(). */
const struct driver_result *driver_result(const struct driver *);
/* Prints the verdict, the counterexample and the statistics, unless the request was
 * rejected. */
void driver_print(struct driver *, FILE *);
/* Only the cause of a violation, for a row of a table. */
void driver_print_cause(struct driver *, FILE *);
void driver_print_json(struct driver *, FILE *);
/* Writes the counterexample, if there is one, as the next numbered trail. */
void driver_write_trail(struct driver *);
/* Writes the JSON and JUnit files that the options ask for. False after a message. */
bool driver_write_reports(struct driver *);
/* After an interrupt or the time limit, prints the command that resumes from the checkpoint. */
void driver_print_resume(const struct driver *);
/* NULL is allowed. */
void driver_close(struct driver *);

#endif
