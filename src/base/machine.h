/* machine.h - finds how much memory and how many CPUs this process may use.
 *
 * What the system says is in base/system/. Linux's part parses small kernel files, so tests can
 * supply a fake tree of them: `root` is prefixed to /proc and /sys, and is "" except in tests.
 * machine.c adds what Slurm has granted, which not every site enforces by control groups.
 */
#ifndef CAIRN_BASE_MACHINE_H
#define CAIRN_BASE_MACHINE_H

#include <stdint.h>

/* The memory that this process may yet take: the least of machine_system_memory(),
 * machine_process_memory() and its part of Slurm's grant. UINT64_MAX if nothing is known. */
uint64_t machine_free_memory(const char *root);
/* The same for all processes of a job on this host together, so without the limits of each. */
uint64_t machine_job_memory(void);

/* How many threads can run at once: machine_system_cpus(), or this process's part of Slurm's
 * grant if that is less. At least 1. */
uint32_t machine_cpus(const char *root);
/* The same with the grant to all processes of a job on this host. */
uint32_t machine_job_cpus(void);

/* ---- in base/system/ ---- */

/* The machine's available memory, or what an enclosing control group (version 1 or 2) leaves if
 * that is less. UINT64_MAX if nothing is known. */
uint64_t machine_system_memory(const char *root);
/* What RLIMIT_AS and RLIMIT_DATA leave; UINT64_MAX if neither is set. */
uint64_t machine_process_memory(void);

/* The CPUs that the process may use, or the CPU quota of a control group above it, rounded up,
 * if that is less. At least 1. */
uint32_t machine_system_cpus(const char *root);

/* The CPUs to which a thread is bound, as bits. All are 0 if the system does not tell. */
struct machine_binding {
  uint8_t bits[128];
};
struct machine_binding machine_binding(void);
/* Binds this thread, and those that it starts. The system may refuse. */
void machine_bind(const struct machine_binding *);

/* The total memory of the machine, including swap; UINT64_MAX if unknown. */
uint64_t machine_total_memory(const char *root);

/* Memory of the process in bytes: data, stack, and the code of program and libraries. */
uint64_t machine_own_memory(void);
/* The part of it that is the same in every run: the program's own code and variables. */
uint64_t machine_program_bytes(void);

/* Peak resident set of the process, in bytes. */
uint64_t machine_peak_resident(void);

#endif
