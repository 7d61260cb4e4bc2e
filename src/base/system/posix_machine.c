/* posix_machine.c - memory and CPUs in plain POSIX. See system.h and base/machine.h.
 *
 * POSIX cannot tell how much memory is in use, so that is estimated, except on macOS.
 */
#include "base/machine.h"

#include "base/bits.h"
#include "base/system/system.h"

#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>
#ifdef __APPLE__
#include <mach/mach.h>
#endif

/* ---- memory ---- */

void *system_map(size_t bytes, bool) {
  void *at = mmap(NULL, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  return at == MAP_FAILED ? NULL : at;
}

void system_unmap(void *at, size_t bytes, size_t kept) {
  munmap((char *)at + kept, bytes - kept);
}

/* New pages take no memory until they are written, and old ones are freed once copied. */
void *system_grow(void *old, size_t old_bytes, size_t bytes, bool huge) {
  enum { STEP = 1 << 20 };
  char *at = system_map(bytes, huge);
  for (size_t done = 0; at != NULL && done < old_bytes; done += STEP) {
    const size_t n = MIN_OF(old_bytes - done, STEP);
    memcpy(at + done, (char *)old + done, n);
    munmap((char *)old + done, n);
  }
  return at;
}

/* ---- the machine ---- */

/* The memory assumed for the libraries and the stack, and the address space. */
enum { OTHER_BYTES = 3 << 20, OTHER_ADDRESSES = 16 << 20 };

uint64_t machine_total_memory(const char *) {
  const long pages = sysconf(_SC_PHYS_PAGES);
  return pages > 0 ? (uint64_t)pages * (uint64_t)sysconf(_SC_PAGESIZE) : UINT64_MAX;
}

static uint64_t available(void) {
#ifdef __APPLE__
  /* Speculative pages count both as free and as pages of files. */
  vm_statistics64_data_t vm;
  mach_msg_type_number_t n = HOST_VM_INFO64_COUNT;
  if (host_statistics64(mach_host_self(), HOST_VM_INFO64, (host_info64_t)&vm, &n) == 0)
    return vm_kernel_page_size * ((uint64_t)vm.free_count + vm.external_page_count +
                                  vm.purgeable_count - vm.speculative_count);
#endif
  const uint64_t total = machine_total_memory("");
  return total == UINT64_MAX ? total : total / 2;
}

uint64_t machine_system_memory(const char *) {
  return available();
}

uint64_t machine_process_memory(void) {
  const uint64_t used = machine_program_bytes() + OTHER_ADDRESSES;
  uint64_t bytes = UINT64_MAX;
  struct rlimit limit;
  for (int i = 0; i < 2; i++)
    if (getrlimit(i == 0 ? RLIMIT_AS : RLIMIT_DATA, &limit) == 0 &&
        limit.rlim_cur != RLIM_INFINITY) {
      const uint64_t left = limit.rlim_cur > used ? limit.rlim_cur - used : 0;
      bytes = MIN_OF(left, bytes);
    }
  return bytes;
}

uint64_t machine_own_memory(void) {
#ifdef __APPLE__
  task_vm_info_data_t task;
  mach_msg_type_number_t n = TASK_VM_INFO_COUNT;
  if (task_info(mach_task_self(), TASK_VM_INFO, (task_info_t)&task, &n) == 0)
    return machine_program_bytes() + task.phys_footprint;
#endif
  return machine_program_bytes() + OTHER_BYTES;
}

uint64_t machine_peak_resident(void) {
  struct rusage used;
  return getrusage(RUSAGE_SELF, &used) == 0 ? (uint64_t)used.ru_maxrss * SYSTEM_MAXRSS_UNIT : 0;
}

uint32_t machine_system_cpus(const char *) {
  const long n = sysconf(_SC_NPROCESSORS_ONLN);
  return n > 0 ? (uint32_t)n : 1;
}

struct machine_binding machine_binding(void) {
  return (struct machine_binding){{0}};
}

void machine_bind(const struct machine_binding *) {
}
