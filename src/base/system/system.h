/* system.h - the calls that differ between operating systems.
 *
 * Code outside this folder uses only what Linux and macOS have in common (tools/floors.py).
 * meson.build chooses the files that implement this header, big.h, object.h, sort.h and
 * base/machine.h.
 */
#ifndef CAIRN_BASE_SYSTEM_H
#define CAIRN_BASE_SYSTEM_H

#include <limits.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/types.h>

/* On macOS, abort() blocks all signals, and only a jump that restores the mask takes the thread
 * off its alternate stack. Access to protected memory raises SIGBUS there. */
#ifdef __APPLE__
enum { SYSTEM_MAXRSS_UNIT = 1, SYSTEM_JUMP_SAVES_MASK = 1, SYSTEM_BUS_IS_SEGV = 1 };
#define SYSTEM_CLOCK CLOCK_UPTIME_RAW /* stands still while the machine sleeps */
#else
enum { SYSTEM_MAXRSS_UNIT = 1024, SYSTEM_JUMP_SAVES_MASK = 0, SYSTEM_BUS_IS_SEGV = 0 };
#define SYSTEM_CLOCK CLOCK_MONOTONIC
#endif

/* In WebAssembly there are no threads, processes or compilers. The hint goes with an error
 * about something that needs them. */
#ifdef __EMSCRIPTEN__
enum { SYSTEM_IS_BROWSER = 1 };
#else
enum { SYSTEM_IS_BROWSER = 0 };
#endif
#define SYSTEM_BROWSER_HINT "install Cairn on your computer, and run it there"

/* ---- memory ---- */

/* Zeroed pages, or NULL. `huge` asks for huge pages. */
void *system_map(size_t bytes, bool huge);
/* Frees those after the first `kept` bytes, which may be 0. */
void system_unmap(void *at, size_t bytes, size_t kept);
/* Enlarges them; only wasm.c may hold the contents twice. A failure (NULL) changes nothing. */
void *system_grow(void *old, size_t old_bytes, size_t bytes, bool huge);

/* ---- files ---- */

/* The folder in which the descriptors of this process are named by their numbers. */
extern const char system_descriptors[];

/* As fsync(), and also flushes the drive's cache. */
int system_sync(int file);
/* Waits less than a second until read() would not block. False if it still would. */
bool system_await_input(int file, int ms);

/* These fail, with -1 or false, where the system has no such thing. */
int system_memory_file(void);
bool system_seal(int memory_file); /* forbids any further change */
bool system_punch_hole(int file, uint64_t offset, uint64_t bytes);
bool system_is_in_memory(const char *folder); /* its files take main memory */
bool system_path_of(int file, char path[PATH_MAX]);

/* ---- processes ---- */

/* The real path of the running program. Plain POSIX has to derive it from argv[0], which main()
 * passes to system_set_name(). */
bool system_own_path(char path[PATH_MAX]);
void system_set_name(const char *name);
/* The start of the name under which another process was started. False if it is not known. */
bool system_process_name(pid_t, char name[16]);

/* As pipe(), but programs that are started do not inherit the ends. */
int system_pipe(int ends[2]);

/* For base/process.c. The child of system_spawn() may share our memory. It runs `start`, which
 * must end in system_execute() or _exit(), and the parent waits for that. */
pid_t system_fork(void);
pid_t system_spawn(void (*start)(void *), void *context);
void system_execute(char *const *argument, char *const *environment);

/* ---- timers ---- */

struct system_timer { /* all zero at first */
  void *handle;
  bool is_running;
  atomic_bool has_fired;
};

/* Signals the calling thread every `ms` of real or CPU time, if the system can. */
void system_timer_start(struct system_timer *, int number, long ms, bool counts_cpu);
/* Any thread may end a running timer. */
void system_timer_end(struct system_timer *);
/* For a handler: whether the signal came from this thread's timer, which may be NULL. */
bool system_timer_sent(struct system_timer *, const siginfo_t *);

/* ---- the C library ---- */

/* Keeps malloc() from holding memory that the budget does not count. For main(). */
void system_tune_heap(void);
/* Returns freed memory to the system. */
void system_trim_heap(void);
/* As at_quick_exit(), where there is one. */
void system_at_quick_exit(void (*handler)(void));

struct system_filter {
  ssize_t (*write)(void *filter, const char *text, size_t n); /* returns 0 on failure */
};

/* Replaces stdout or stderr by a line-buffered stream to the filter, if the library can. */
void system_filter_stream(FILE *standard, struct system_filter *);
/* True if the stream is known to hold output that is not yet written. */
bool system_is_pending(FILE *);

#endif
