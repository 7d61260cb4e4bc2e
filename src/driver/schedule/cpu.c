/* cpu.c - see cpu.h. */
#include "driver/schedule/cpu.h"

#include "base/clock.h"
#include "base/switches.h"

#include <assert.h>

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

void cpu_open(struct cpu *cpu) {
  *cpu = (struct cpu){.began = clock_thread_cpu(), .current = JOB_OTHER};
  cpu->changed = cpu->began;
  cpu->threads.measures_path = switches()->measures_path;
}

static void update_account(struct cpu *cpu) {
  const double now = clock_thread_cpu();
  cpu->account[cpu->current] += now - cpu->changed;
  cpu->changed = now;
}

/* Reading the clock is a system call, so it is read only if the account changes. */
unsigned cpu_charge(struct cpu *cpu, unsigned account) {
  assert(account <= JOB_OTHER);
  const unsigned previous = cpu->current;
  if (account != previous)
    update_account(cpu);
  cpu->current = account;
  return previous;
}

double cpu_path(const struct cpu *cpu) {
  return clock_thread_cpu() - cpu->began + cpu->waited + cpu->threads.waited;
}

void cpu_await(struct cpu *cpu, double ready) {
  if (ready > cpu_path(cpu))
    cpu_overtake(cpu, ready);
}

void cpu_overtake(struct cpu *cpu, double ready) {
  cpu->waited += ready - cpu_path(cpu);
}

void cpu_report(struct cpu *cpu, uint32_t cores, struct outcome_cpu *out) {
  update_account(cpu);
  *out = (struct outcome_cpu){.cores = cores,
                              .path = cpu->threads.measures_path ? cpu_path(cpu) : 0};
  for (unsigned i = 0; i <= JOB_OTHER; i++) {
    const double seconds = cpu->account[i] + (i == JOB_LEADERS ? cpu->threads.seconds : 0);
    if (seconds > 0)
      out->activity[out->n++] = (struct outcome_activity){names[i], seconds};
  }
}
