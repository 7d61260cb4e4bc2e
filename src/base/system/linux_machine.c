/* linux_machine.c - memory and CPUs on Linux. See base/machine.h.
 *
 * A control group's usage includes file pages that the kernel drops under memory pressure. They
 * are subtracted, active or not, as for MemAvailable. Groups are nested and each
 * level may have a limit, so every level up to the root is read. A missing file means no limit,
 * since a container often sees only some of them. In version 1, memory.stat also has the
 * lowest limit of the levels that it does not see.
 */
#include "base/bits.h"
#include "base/machine.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <link.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

struct group_files { /* the files that describe a resource in one version of control groups */
  const char *mount, *limit, *usage;
  const char *cache[2];  /* keys of memory.stat */
  const char *inherited; /* the key there for the lowest limit of all levels, or NULL */
  const char *throttle;  /* a second limit, above which the group is slowed down; or NULL */
  const char *period;    /* a CPU quota's period; NULL: it follows in the quota's file */
};

struct resource {
  const char *controller;
  struct group_files v1, v2;
  /* What one group allows, or UINT64_MAX if it sets no limit. */
  uint64_t (*level)(const char *folder, const struct group_files *);
};

/* a - b, or 0. */
static uint64_t left(uint64_t a, uint64_t b) {
  return a > b ? a - b : 0;
}

/* The number after `key` in a file of lines "key number"; with key "" the
 * number the file begins with. False if there is none. */
static bool read_number(const char *path, const char *key, uint64_t *number) {
  FILE *file = fopen(path, "re");
  if (file == NULL)
    return false;
  char line[256];
  const size_t skip = strlen(key);
  bool found = false;
  while (!found && fgets(line, sizeof line, file) != NULL)
    if (strncmp(line, key, skip) == 0)
      found = sscanf(line + skip, " %" SCNu64, number) == 1;
  fclose(file);
  return found;
}

static bool group_number(const char *folder, const char *name, const char *key,
                         uint64_t *number) {
  char path[PATH_MAX];
  const int n = snprintf(path, sizeof path, "%s/%s", folder, name);
  return n > 0 && (size_t)n < sizeof path && read_number(path, key, number);
}

static uint64_t group_level_free(const char *folder, const struct group_files *files) {
  uint64_t limit = UINT64_MAX, throttle = UINT64_MAX, inherited = UINT64_MAX;
  uint64_t usage = 0, cache[2] = {0};
  group_number(folder, files->limit, "", &limit);
  if (files->throttle != NULL)
    group_number(folder, files->throttle, "", &throttle);
  if (files->inherited != NULL)
    group_number(folder, "memory.stat", files->inherited, &inherited);
  limit = MIN_OF(limit, MIN_OF(throttle, inherited));
  if (limit == UINT64_MAX)
    return UINT64_MAX;
  group_number(folder, files->usage, "", &usage);
  for (int i = 0; i < 2; i++)
    group_number(folder, "memory.stat", files->cache[i], &cache[i]);
  return left(limit, left(usage, cache[0] + cache[1]));
}

/* The CPU quota of one group, rounded up: a quota of 1.5 CPUs keeps two threads busy. No limit
 * is written "max" or "-1". In version 2 the file holds "quota period", so the quota's digits
 * serve as the key for reading the period. */
static uint64_t group_level_cpus(const char *folder, const struct group_files *files) {
  uint64_t quota = 0, period = 0;
  char before[32];
  if (!group_number(folder, files->limit, "", &quota) || quota == 0 || quota > INT64_MAX)
    return UINT64_MAX;
  snprintf(before, sizeof before, "%" PRIu64, quota);
  if (files->period != NULL)
    group_number(folder, files->period, "", &period);
  else
    group_number(folder, files->limit, before, &period);
  return period == 0 ? UINT64_MAX : (quota - 1) / period + 1;
}

static const struct resource group_memory = {
    "memory",
    {.mount = "/sys/fs/cgroup/memory",
     .limit = "memory.limit_in_bytes",
     .usage = "memory.usage_in_bytes",
     .cache = {"total_inactive_file", "total_active_file"},
     .inherited = "hierarchical_memory_limit"},
    {.mount = "/sys/fs/cgroup",
     .limit = "memory.max",
     .usage = "memory.current",
     .cache = {"inactive_file", "active_file"},
     .throttle = "memory.high"},
    group_level_free};
static const struct resource group_cpus = {
    "cpu",
    {.mount = "/sys/fs/cgroup/cpu", .limit = "cpu.cfs_quota_us", .period = "cpu.cfs_period_us"},
    {.mount = "/sys/fs/cgroup", .limit = "cpu.max"},
    group_level_cpus};

/* The minimum over a group and its ancestors. */
static uint64_t group_allows(const char *root, const struct resource *resource,
                             const struct group_files *files, const char *group) {
  char folder[PATH_MAX];
  const int n = snprintf(folder, sizeof folder, "%s%s%s", root, files->mount, group);
  if (n < 0 || (size_t)n >= sizeof folder)
    return UINT64_MAX;
  const size_t top = strlen(root) + strlen(files->mount);
  uint64_t allowed = UINT64_MAX;
  for (;;) {
    allowed = MIN_OF(allowed, resource->level(folder, files));
    if (strlen(folder) <= top)
      return allowed;
    *strrchr(folder, '/') = '\0';
  }
}

/* Does the comma-separated list name the controller? */
static bool controls(const char *list, const char *controller) {
  for (;; list++) {
    const size_t n = strcspn(list, ",");
    if (n == strlen(controller) && memcmp(list, controller, n) == 0)
      return true;
    list += n;
    if (*list == '\0')
      return false;
  }
}

/* Lines of /proc/self/cgroup are "number:controllers:/group", version 2 has no
 * controllers. */
static uint64_t groups_allow(const char *root, const struct resource *resource) {
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/proc/self/cgroup", root);
  FILE *file = fopen(path, "re");
  if (file == NULL)
    return UINT64_MAX;
  uint64_t allowed = UINT64_MAX;
  char line[PATH_MAX];
  while (fgets(line, sizeof line, file) != NULL) {
    line[strcspn(line, "\n")] = '\0';
    char *controllers = strchr(line, ':');
    char *group = controllers == NULL ? NULL : strchr(controllers + 1, ':');
    if (group == NULL || group[1] != '/')
      continue;
    *group++ = '\0';
    controllers++;
    if (*controllers == '\0')
      allowed = MIN_OF(allowed, group_allows(root, resource, &resource->v2, group));
    else if (controls(controllers, resource->controller))
      allowed = MIN_OF(allowed, group_allows(root, resource, &resource->v1, group));
  }
  fclose(file);
  return allowed;
}

/* An allowance for the stack, which rarely takes more. */
#define STACK_BYTES ((uint64_t)128 << 10)

struct pages { /* /proc/self/statm, in bytes */
  uint64_t total, resident, shared, data;
};

static bool read_pages(struct pages *pages) {
  FILE *file = fopen("/proc/self/statm", "re");
  if (file == NULL)
    return false;
  const bool good = fscanf(file, "%" SCNu64 " %" SCNu64 " %" SCNu64 " %*u %*u %" SCNu64,
                           &pages->total, &pages->resident, &pages->shared, &pages->data) == 4;
  fclose(file);
  const uint64_t page = (uint64_t)sysconf(_SC_PAGESIZE);
  pages->total *= page;
  pages->resident *= page;
  pages->shared *= page;
  pages->data *= page;
  return good;
}

uint64_t machine_process_memory(void) {
  struct pages pages = {0};
  read_pages(&pages);
  uint64_t free_bytes = UINT64_MAX;
  struct rlimit limit;
  if (getrlimit(RLIMIT_AS, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY)
    free_bytes = left(limit.rlim_cur, pages.total);
  if (getrlimit(RLIMIT_DATA, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY)
    free_bytes = MIN_OF(free_bytes, left(limit.rlim_cur, pages.data));
  return free_bytes;
}

uint64_t machine_system_memory(const char *root) {
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/proc/meminfo", root);
  uint64_t kibibytes = 0;
  uint64_t free_bytes = UINT64_MAX;
  if (read_number(path, "MemAvailable:", &kibibytes))
    free_bytes = kibibytes * 1024;
  return MIN_OF(free_bytes, groups_allow(root, &group_memory));
}

uint64_t machine_total_memory(const char *root) {
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/proc/meminfo", root);
  uint64_t memory = 0, swap = 0;
  if (!read_number(path, "MemTotal:", &memory))
    return UINT64_MAX;
  read_number(path, "SwapTotal:", &swap);
  return (memory + swap) * 1024;
}

/* Adds the size of libzstd's code. Most of that is for other levels of compression, and no
 * search that fits in memory runs any. */
static int add_compressor(struct dl_phdr_info *library, size_t, void *bytes) {
  for (size_t i = 0; i < library->dlpi_phnum && strstr(library->dlpi_name, "/libzstd.") != NULL;
       i++)
    if (library->dlpi_phdr[i].p_type == PT_LOAD && (library->dlpi_phdr[i].p_flags & PF_X))
      *(uint64_t *)bytes += library->dlpi_phdr[i].p_memsz;
  return 0;
}

/* Code, constants and variables are paged in on demand and then stay, so the pages not yet used
 * count too. */
uint64_t machine_own_memory(void) {
  struct pages pages = {0};
  if (!read_pages(&pages))
    return 0;
  uint64_t libraries = 0;
  read_number("/proc/self/status", "VmLib:", &libraries);
  uint64_t uncounted = 0;
  dl_iterate_phdr(add_compressor, &uncounted);
  const uint64_t mapped = left(libraries * 1024, uncounted) + machine_program_bytes();
  return left(pages.resident, pages.shared) + MAX_OF(mapped, pages.shared) + STACK_BYTES;
}

uint64_t machine_peak_resident(void) {
  uint64_t kibibytes = 0;
  if (read_number("/proc/self/status", "VmHWM:", &kibibytes))
    return kibibytes * 1024;
  struct rusage usage;
  return getrusage(RUSAGE_SELF, &usage) == 0 ? (uint64_t)usage.ru_maxrss * 1024 : 0;
}

/* The number of CPUs that the process may use. Retries with larger sets, because the kernel
 * refuses one smaller than its own. */
static uint32_t affinity(void) {
  for (size_t capacity = CPU_SETSIZE; capacity <= (size_t)1 << 20; capacity *= 2) {
    cpu_set_t *set = CPU_ALLOC(capacity);
    if (set == NULL)
      break;
    const size_t bytes = CPU_ALLOC_SIZE(capacity);
    const int n = sched_getaffinity(0, bytes, set) == 0 ? CPU_COUNT_S(bytes, set) : 0;
    const bool is_small = n == 0 && errno == EINVAL;
    CPU_FREE(set);
    if (!is_small)
      return n > 0 ? (uint32_t)n : 1;
  }
  return 1;
}

uint32_t machine_system_cpus(const char *root) {
  return (uint32_t)MIN_OF(affinity(), groups_allow(root, &group_cpus));
}

static_assert(sizeof(struct machine_binding) == sizeof(cpu_set_t),
              "one is copied to the other");

struct machine_binding machine_binding(void) {
  struct machine_binding binding = {{0}};
  cpu_set_t set;
  if (sched_getaffinity(0, sizeof set, &set) == 0)
    memcpy(&binding, &set, sizeof set);
  return binding;
}

void machine_bind(const struct machine_binding *binding) {
  cpu_set_t set;
  memcpy(&set, binding, sizeof set);
  (void)sched_setaffinity(0, sizeof set, &set);
}
