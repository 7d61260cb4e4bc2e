/* tickets.c - two threads sell seats. tickets.pml is the model; see docs/tasks/logs.md.
 *
 *     cc -pthread tickets.c -o tickets      with -DRACE, a seat can be sold twice
 *     ./tickets                             runs freely, and logs with timestamps
 *     ./tickets SCHEDULE                    the clerks take turns as in this file's lines
 */
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { CLERKS = 2, SEATS = 2, ANY_CLERK = -1 };

/* The lock guards all variables and the log, so lines appear in the order of their events. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int left = SEATS;

/* ---- critical sections, which a test can schedule ---- */

static pthread_cond_t turn_changed = PTHREAD_COND_INITIALIZER;
static FILE *schedule;
static int turn = ANY_CLERK;
static bool has_closed[CLERKS];

/* Reads only the clerk's number from a line. Skips clerks that have closed, so that a program
 * that departs from its schedule still ends. */
static int next_turn(void) {
  char line[80];
  while (schedule != NULL && !feof(schedule) && fgets(line, sizeof line, schedule) != NULL) {
    const long clerk = strncmp(line, "clerk ", 6) == 0 ? strtol(line + 6, NULL, 10) : -1;
    if (clerk >= 0 && clerk < CLERKS && !has_closed[clerk])
      return (int)clerk;
  }
  return ANY_CLERK;
}

static void enter(int clerk) {
  pthread_mutex_lock(&lock);
  while (turn != ANY_CLERK && turn != clerk)
    pthread_cond_wait(&turn_changed, &lock);
}

static void log_and_leave(int clerk, const char *event) {
  struct timespec now;
  if (schedule == NULL && clock_gettime(CLOCK_REALTIME, &now) == 0)
    printf("%lld.%09ld ", (long long)now.tv_sec, now.tv_nsec);
  printf("clerk %d %s\n", clerk, event);
  turn = next_turn();
  pthread_cond_broadcast(&turn_changed);
  pthread_mutex_unlock(&lock);
}

/* ---- the ticket office ---- */

/* Returns the next free seat, or 0. */
static int offer(int clerk) {
  enter(clerk);
  const int seat = left;
  has_closed[clerk] = seat == 0;
  log_and_leave(clerk, seat > 0 ? "offers a seat" : "closes");
  return seat;
}

static void sell(int clerk, int seat) {
  char event[32] = "refunds";
  enter(clerk);
#ifndef RACE
  if (seat > left) /* another clerk has sold it since the offer */
    seat = left;
#endif
  if (seat > 0) {
    left = seat - 1;
    snprintf(event, sizeof event, "sells seat %d", seat);
  }
  log_and_leave(clerk, event);
}

/* The customer pays between the offer and the sale, while the lock is free. */
static void *serve(void *number) {
  const int clerk = *(int *)number;
  for (int seat = offer(clerk); seat > 0; seat = offer(clerk))
    sell(clerk, seat);
  return NULL;
}

int main(int argc, char **argv) {
  pthread_t thread[CLERKS];
  static int number[CLERKS];
  if (argc > 1 && (schedule = fopen(argv[1], "r")) == NULL) {
    perror(argv[1]);
    return 2;
  }
  turn = next_turn();
  for (int i = 0; i < CLERKS; i++) {
    number[i] = i;
    const int error = pthread_create(&thread[i], NULL, serve, &number[i]);
    if (error != 0) {
      fprintf(stderr, "cannot start a thread: %s\n", strerror(error));
      return 2;
    }
  }
  for (int i = 0; i < CLERKS; i++)
    pthread_join(thread[i], NULL);
  if (schedule != NULL)
    fclose(schedule);
  return 0;
}
