/* machine.h - finds how much memory and how many CPUs this process may use.
 *
 * The implementations are in base/system/. Linux's parses small kernel files, so tests can
 * supply a fake tree of them.
 */
#ifndef CAIRN_BASE_MACHINE_H
#define CAIRN_BASE_MACHINE_H

#include <stdint.h>

/* The minimum of the machine's available memory, what each enclosing control group (version 1
 * or 2) leaves, and what RLIMIT_AS and RLIMIT_DATA leave. `root` is prefixed to /proc and /sys,
 * and is "" except in tests. UINT64_MAX if nothing is known. */
uint64_t machine_free_memory(const char *root);

/* How many threads can run at once: the CPUs that the process may use, or the CPU quota of a
 * control group above it, rounded up, if that is less. At least 1. */
uint32_t machine_cpus(const char *root);

/* The total memory of the machine, including swap; UINT64_MAX if unknown. */
uint64_t machine_total_memory(const char *root);

/* Memory of the process in bytes: data, stack, and the code of program and libraries. */
uint64_t machine_own_memory(void);
/* The part of it that is the same in every run: the program's own code and variables. */
uint64_t machine_program_bytes(void);

/* Peak resident set of the process, in bytes. */
uint64_t machine_peak_resident(void);

#endif
