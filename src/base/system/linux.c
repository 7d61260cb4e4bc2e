/* linux.c - system.h on Linux.
 *
 * Large regions are moved by their page tables (mremap) instead of by copying. The kernel moves
 * a huge page whole only if the old and the new address are both multiples of its size; hence
 * the aligned reservation as the target.
 *
 * A program is started by vfork(). A search may hold most of the machine's memory by then, and
 * copying its page tables would stall it for long, or fail. posix_spawn() cannot set limits.
 */
#include "base/system/system.h"

#include "base/budget.h"

#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

/* ---- memory ---- */

/* Address space of `bytes` at a multiple of BUDGET_HUGE. */
static char *reserve_aligned(size_t bytes, int protection) {
  char *at = mmap(NULL, bytes + BUDGET_HUGE, protection,
                  MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (at == MAP_FAILED)
    return NULL;
  const size_t before = (size_t)(-(uintptr_t)at & (BUDGET_HUGE - 1));
  if (before > 0)
    munmap(at, before);
  munmap(at + before + bytes, BUDGET_HUGE - before);
  return at + before;
}

void *system_map(size_t size, bool huge) {
  char *at;
  if (huge && size >= BUDGET_HUGE) {
    at = reserve_aligned(size, PROT_READ | PROT_WRITE);
    if (at != NULL)
      madvise(at, size, MADV_HUGEPAGE); /* only an optimisation, so failure is ignored */
  } else {
    at = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE,
              -1, 0);
    at = at == MAP_FAILED ? NULL : at;
  }
  return at;
}

void system_unmap(void *at, size_t bytes, size_t kept) {
  munmap((char *)at + kept, bytes - kept);
}

#ifdef __SANITIZE_THREAD__
/* ThreadSanitizer does not see mremap, and would blame a region for the accesses of whichever
 * thread had its addresses before. */
void *system_grow(void *old, size_t old_size, size_t size, bool) {
  char *at = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (at == MAP_FAILED)
    return NULL;
  memcpy(at, old, old_size);
  munmap(old, old_size);
  return at;
}
#else
static bool is_aligned(const void *at) {
  return ((uintptr_t)at & (BUDGET_HUGE - 1)) == 0;
}

/* Moves a region to an aligned address and grows it. On failure returns NULL and leaves it
 * unchanged. The kernel is called directly, because UCX, which MPI libraries use, replaces
 * mremap() by a function that drops the fifth argument. */
static char *move_aligned(char *old, size_t old_size, size_t size) {
  char *target = reserve_aligned(size, PROT_NONE);
  if (target == NULL)
    return NULL;
  if (syscall(SYS_mremap, old, old_size, size, MREMAP_MAYMOVE | MREMAP_FIXED, target) != -1)
    return target;
  munmap(target, size);
  return NULL;
}

void *system_grow(void *old, size_t old_size, size_t size, bool huge) {
  if (!huge || size < BUDGET_HUGE) {
    char *at = mremap(old, old_size, size, MREMAP_MAYMOVE);
    return at == MAP_FAILED ? NULL : at;
  }
  char *at = MAP_FAILED;
  if (is_aligned(old))
    at = mremap(old, old_size, size, 0);
  if (at == MAP_FAILED)
    at = move_aligned(old, old_size, size);
  if (at != NULL)
    madvise(at, size, MADV_HUGEPAGE);
  return at;
}
#endif

/* ---- files ---- */

const char system_descriptors[] = "/proc/self/fd";

int system_sync(int file) {
  return fsync(file);
}

bool system_await_input(int file, int ms) {
  return poll(&(struct pollfd){.fd = file, .events = POLLIN}, 1, ms) > 0;
}

int system_memory_file(void) {
  return memfd_create("cairn-model", MFD_CLOEXEC | MFD_ALLOW_SEALING);
}

bool system_seal(int file) {
  return fcntl(file, F_ADD_SEALS, F_SEAL_SEAL | F_SEAL_SHRINK | F_SEAL_GROW | F_SEAL_WRITE) ==
         0;
}

bool system_punch_hole(int file, uint64_t offset, uint64_t bytes) {
  return fallocate(file, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, (off_t)offset,
                   (off_t)bytes) == 0;
}

bool system_is_in_memory(const char *folder) {
  const uint32_t tmpfs = 0x01021994, ramfs = 0x858458F6; /* see statfs(2) */
  struct statfs system;
  return statfs(folder, &system) == 0 &&
         ((uint32_t)system.f_type == tmpfs || (uint32_t)system.f_type == ramfs);
}

static bool read_link(const char *link, char path[PATH_MAX]) {
  const ssize_t n = readlink(link, path, PATH_MAX - 1);
  path[MAX_OF(n, 0)] = '\0';
  return n > 0;
}

bool system_path_of(int file, char path[PATH_MAX]) {
  char link[32];
  snprintf(link, sizeof link, "%s/%d", system_descriptors, file);
  return read_link(link, path);
}

/* ---- processes ---- */

void system_set_name(const char *) {
}

bool system_own_path(char path[PATH_MAX]) {
  return read_link("/proc/self/exe", path);
}

bool system_process_name(pid_t process, char name[16]) {
  char path[40];
  snprintf(path, sizeof path, "/proc/%ld/comm", (long)process);
  FILE *file = fopen(path, "re");
  const bool is_known = file != NULL && fgets(name, 16, file) != NULL;
  if (file != NULL)
    fclose(file);
  return is_known;
}

int system_pipe(int ends[2]) {
  return pipe2(ends, O_CLOEXEC);
}

static void follow(pid_t parent) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != parent)
    _exit(EXIT_FAILURE);
}

pid_t system_fork(void) {
  const pid_t parent = getpid(), child = fork();
  if (child == 0)
    follow(parent);
  return child;
}

pid_t system_spawn(void (*start)(void *), void *context) {
  const pid_t parent = getpid();
  const pid_t child = vfork(); // NOLINT(clang-analyzer-security.insecureAPI.vfork)
  if (child != 0)
    return child;
  follow(parent); // NOLINT(clang-analyzer-unix.Vfork)
  start(context);
  _exit(EXIT_FAILURE);
}

void system_execute(char *const *argument, char *const *environment) {
  execvpe(argument[0], argument, environment != NULL ? environment : environ);
}

/* ---- timers ---- */

#ifndef sigev_notify_thread_id
#define sigev_notify_thread_id _sigev_un._tid
#endif

void system_timer_start(struct system_timer *t, int number, long ms, bool counts_cpu) {
  struct sigevent event = {.sigev_notify = SIGEV_THREAD_ID, .sigev_signo = number};
  const clockid_t clock = counts_cpu ? CLOCK_THREAD_CPUTIME_ID : CLOCK_MONOTONIC;
  const struct timespec every = {ms / 1000, ms % 1000 * 1000000L};
  event.sigev_notify_thread_id = (pid_t)syscall(SYS_gettid);
  t->is_running = timer_create(clock, &event, &t->handle) == 0;
  if (t->is_running)
    timer_settime(t->handle, 0, &(struct itimerspec){every, every}, NULL);
}

void system_timer_end(struct system_timer *t) {
  timer_delete(t->handle);
  t->is_running = false;
}

bool system_timer_sent(struct system_timer *, const siginfo_t *info) {
  return info->si_code == SI_TIMER;
}
