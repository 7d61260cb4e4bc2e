/* election.c - three processes elect a leader with a file lock. election.pml is the model; see
 * docs/tasks/logs.md.
 *
 *     cc election.c -o election      with -DINHERIT, every node becomes the leader
 *     ./election                     node N logs JSON records to node-N.log
 */
#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { NODES = 3 };

static void require(bool holds, const char *what) {
  if (!holds) {
    perror(what);
    exit(2);
  }
}

/* `leader` is 0 if the event has none. */
static void log_event(FILE *log, const char *event, pid_t leader) {
  fprintf(log, "{\"time\": %lld, \"ctx\": {\"pid\": %ld}, \"event\": \"%s\"",
          (long long)time(NULL), (long)getpid(), event);
  if (leader != 0)
    fprintf(log, ", \"leader\": %ld", (long)leader);
  fputs("}\n", log);
}

static int open_lock(void) {
  const int lock = open("election.lock", O_RDWR | O_CREAT, 0666);
  require(lock >= 0, "election.lock");
  return lock;
}

/* The pipe ends once all processes have closed it. */
static void wait_for_all(const int barrier[2]) {
  char unused;
  close(barrier[1]);
  require(read(barrier[0], &unused, 1) == 0, "barrier");
}

/* The node that gets the lock is the leader, and writes its id into the file. */
static void run_node(int number, int lock, const int barrier[2]) {
  char name[32];
  snprintf(name, sizeof name, "node-%d.log", number);
  FILE *log = fopen(name, "w");
  require(log != NULL, name);
  log_event(log, "starts", 0);
  pid_t leader = getpid();
  const bool leads = flock(lock, LOCK_EX | LOCK_NB) == 0;
  if (leads) {
    require(pwrite(lock, &leader, sizeof leader, 0) == (ssize_t)sizeof leader, "election.lock");
    log_event(log, "leads", 0);
  }
  wait_for_all(barrier);
  if (!leads) {
    require(pread(lock, &leader, sizeof leader, 0) == (ssize_t)sizeof leader, "election.lock");
    log_event(log, "follows", leader);
  }
  require(fclose(log) == 0, name);
}

int main(void) {
  int barrier[2], status = 0;
  require(pipe(barrier) == 0, "pipe");
#ifdef INHERIT
  const int lock = open_lock(); /* a lock belongs to the open file, which the nodes now share */
#endif
  for (int number = 1; number <= NODES; number++) {
    const pid_t child = fork();
    require(child >= 0, "fork");
    if (child == 0) {
#ifndef INHERIT
      const int lock = open_lock();
#endif
      run_node(number, lock, barrier);
      return 0;
    }
  }
  close(barrier[1]);
  for (int own; wait(&own) > 0;)
    status |= own;
  return status == 0 ? 0 : 2;
}
