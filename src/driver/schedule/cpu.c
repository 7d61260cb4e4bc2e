/* cpu.c - see cpu.h. */
#include "driver/schedule/cpu.h"

#include "base/clock.h"

#include <assert.h>
#include <stdlib.h>

static const char *const names[JOB_OTHER + 1] = {
#define ACCOUNT(constant, name) [JOB_##constant] = (name),
#include "driver/job/accounts.def"
#undef ACCOUNT
    [JOB_LEADERS] = "main", [JOB_OTHER] = "other"};

static_assert((int)JOB_OTHER < (int)OUTCOME_ACTIVITIES,
              "the outcome has a place for each account");

const char *cpu_name(unsigned account) {
  assert(account <= JOB_OTHER);
  return names[account];
}

void cpu_open(struct job *job) {
  job->cpu = (struct job_cpu){.began = clock_thread_cpu(), .current = JOB_OTHER};
  job->cpu.changed = job->cpu.began;
  job->threads.measures_path = getenv("CAIRN_PATH") != NULL;
}

static void update_account(struct job_cpu *cpu) {
  const double now = clock_thread_cpu();
  cpu->account[cpu->current] += now - cpu->changed;
  cpu->changed = now;
}

/* Reading the clock is a system call, so it is read only if the account changes. */
unsigned cpu_charge(struct job *job, unsigned account) {
  assert(account <= JOB_OTHER);
  const unsigned previous = job->cpu.current;
  if (account != previous)
    update_account(&job->cpu);
  job->cpu.current = account;
  return previous;
}

double cpu_path(const struct job *job) {
  return clock_thread_cpu() - job->cpu.began + job->cpu.waited + job->threads.waited;
}

void cpu_await(struct job *job, double ready) {
  if (ready > cpu_path(job))
    cpu_overtake(job, ready);
}

void cpu_overtake(struct job *job, double ready) {
  job->cpu.waited += ready - cpu_path(job);
}

void cpu_report(struct job *job, struct outcome_cpu *out) {
  update_account(&job->cpu);
  *out = (struct outcome_cpu){.cores = job->plan->threads.n,
                              .path = job->threads.measures_path ? cpu_path(job) : 0};
  for (unsigned i = 0; i <= JOB_OTHER; i++) {
    const double seconds = job->cpu.account[i] + (i == JOB_LEADERS ? job->threads.seconds : 0);
    if (seconds > 0)
      out->activity[out->n++] = (struct outcome_activity){names[i], seconds};
  }
}
