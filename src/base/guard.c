/* guard.c - calls user code that may crash or never return. See guard.h.
 *
 * Signal handlers can reach only static variables, so each thread keeps its innermost guard in
 * one. The handlers are process-wide and installed once. A crash outside any guard is forwarded
 * to the previous handler.
 *
 * The signal mask is saved only where the system needs it, since that takes a system call. So
 * the handlers leave their own signal unblocked. They run on an alternate stack, because the
 * crash may be a stack overflow.
 *
 * Each thread has a timer that interrupts only that thread. Its signal is one that is ignored
 * by default, because it may still be pending after the handlers are removed.
 */
#include "base/guard.h"

#include "base/bits.h"
#include "base/clock.h"
#include "base/exit_status.h"
#include "base/system/system.h"

#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define GUARD_STACK ((size_t)64 << 10)
enum { GUARD_POLL = SIGURG, POLL_MS = 500 };
/* Guarded code counts no work, so the work clock is charged with the CPU time of long calls. */
enum { WORK_POLL_MS = 100 };

struct guard {
  sigjmp_buf at;
  struct guard *outer;
  volatile enum guard_crash crash;
};

struct guard_thread {
  struct guard_thread *next, *previous;
  void *stack; /* for handlers; NULL if the thread already had one */
  struct system_timer timer;
};

/* A compiler's trap raises SIGILL on x86-64 and SIGTRAP on Arm. */
static const struct {
  int number;
  enum guard_crash crash;
} caught[] = {{SIGSEGV, GUARD_SEGV}, {SIGBUS, SYSTEM_BUS_IS_SEGV ? GUARD_SEGV : GUARD_BUS},
              {SIGFPE, GUARD_FPE},   {SIGILL, GUARD_ILL},
              {SIGTRAP, GUARD_ILL},  {SIGABRT, GUARD_ABORT}};
enum { CAUGHT = COUNT_OF(caught) };

const char *const guard_message[GUARD_CRASHES] = {
    [GUARD_SEGV] = "the model's C code reads or writes where it has no memory, or is out of "
                   "stack (SIGSEGV)",
    [GUARD_BUS] = "the model's C code reads or writes beyond the end of a file (SIGBUS)",
    [GUARD_FPE] = "the model's C code divides by zero, or out of range (SIGFPE)",
    [GUARD_ILL] = "the model's C code runs into an invalid instruction (SIGILL)",
    [GUARD_ABORT] = "the model's C code calls exit or abort, or one of its asserts fails "
                    "(SIGABRT)"};

/* Handlers use this, so its TLS model must not allocate on first access. */
static thread_local struct {
  struct guard *innermost;
  struct guard *lasting;            /* the innermost guard at the last poll */
  unsigned entered, entered_before; /* calls begun: now, and at the last poll */
  struct guard_stop stop;
  double overdue_at; /* 0: not set */
  struct guard_thread *thread;
  unsigned round;
  bool is_loading;
} mine __attribute__((tls_model("initial-exec")));

/* The variables below are changed only under the lock. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static atomic_uint opened;
/* Counts the rounds. A round lasts from an outermost guard_open() to its guard_close(), and
 * timers last for one round. */
static atomic_uint round_now;
static struct guard_thread *threads;
static struct sigaction former[CAUGHT], former_poll;
static pthread_key_t thread_key;
static bool has_key;

static pthread_once_t is_watched = PTHREAD_ONCE_INIT;
static bool is_forked; /* the process is a child of user code */

/* ---- handlers ---- */

static void leave_with(enum guard_crash crash) {
  struct guard *guard = mine.innermost;
  guard->crash = crash;
  siglongjmp(guard->at, 1);
}

/* Calls the previous handler of the signal. False if there was none. */
static bool forward_signal(const struct sigaction *to, int number, siginfo_t *info,
                           void *context) {
  if (to->sa_handler == SIG_DFL || to->sa_handler == SIG_IGN)
    return false;
  if (to->sa_flags & SA_SIGINFO)
    to->sa_sigaction(number, info, context);
  else
    to->sa_handler(number);
  return true;
}

static void on_crash(int number, siginfo_t *info, void *context) {
  for (uint32_t i = 0; i < CAUGHT; i++) {
    if (caught[i].number != number)
      continue;
    if (mine.innermost != NULL)
      leave_with(caught[i].crash);
    if (!forward_signal(&former[i], number, info, context)) {
      signal(number, SIG_DFL);
      raise(number);
    }
  }
}

void guard_fail_division(void) {
  raise(SIGFPE);
}

int32_t guard_tick(void *) {
  clock_spend(CLOCK_TICK_NANOSECONDS);
  return guard_must_stop();
}

int32_t guard_tick_overdue(void *unused) {
  if (!guard_tick(unused))
    mine.overdue_at = 0;
  else if (mine.overdue_at == 0)
    mine.overdue_at = clock_now() + 1;
  return guard_is_overdue();
}

bool guard_is_overdue(void) {
  return mine.overdue_at > 0 && clock_now() >= mine.overdue_at;
}

/* On the work clock, only a replay that is late takes time. */
bool guard_ends_replay(uint32_t i) {
  enum { ALWAYS_REPLAYED = 10000, POLLED_EVENTS = 256 };
  return i >= ALWAYS_REPLAYED && i % POLLED_EVENTS == 0 && !mine.stop.spares_replays &&
         (mine.overdue_at > 0 || guard_must_stop()) && guard_tick_overdue(NULL);
}

bool guard_must_stop(void) {
  return mine.stop.must_stop == NULL ? clock_stop_requested()
                                     : mine.stop.must_stop(mine.stop.context);
}

/* A call that has been running since the last poll may never end, so it is ended if a stop is
 * requested. */
static void on_poll(int number, siginfo_t *info, void *context) {
  if (!system_timer_sent(mine.thread != NULL ? &mine.thread->timer : NULL, info)) {
    forward_signal(&former_poll, number, info, context);
    return;
  }
  struct guard *guard = mine.innermost;
  const bool lasts =
      guard != NULL && guard == mine.lasting && mine.entered == mine.entered_before;
  mine.lasting = guard;
  mine.entered_before = mine.entered;
  if (lasts)
    clock_spend(WORK_POLL_MS * UINT64_C(1000000));
  if (lasts && guard_must_stop())
    leave_with(GUARD_STOPPED);
}

/* ---- the end of the process ---- */

bool guard_is_inside(void) {
  return mine.innermost != NULL || mine.is_loading;
}

void guard_end_without_verdict(void) {
  fputs("error: the model's C code ends the process, so there is no verdict\n", stderr);
  fflush(NULL);
  _exit(EXIT_INCONCLUSIVE);
}

void guard_end_process(void) {
  if (mine.innermost != NULL)
    leave_with(GUARD_ABORT);
  if (!is_forked && (mine.is_loading || opened > 0))
    guard_end_without_verdict();
}

/* The C library is ending the process or the thread by a way that nothing has intercepted. It
 * is too late to end only the call. */
static void on_end(void) {
  if (guard_is_inside())
    guard_end_without_verdict();
}

static void on_fork(void) {
  is_forked |= guard_is_inside();
  mine.innermost = NULL;
  mine.is_loading = false;
}

static void watch_process(void) {
  atexit(on_end);
  system_at_quick_exit(on_end);
  pthread_atfork(NULL, NULL, on_fork);
}

void guard_set_loading(bool is_loading) {
  pthread_once(&is_watched, watch_process);
  mine.is_loading = is_loading;
}

/* ---- threads ---- */

static void start_timer(struct guard_thread *t) {
  const bool counts_cpu = clock_counts_work();
  if (!t->timer.is_running)
    system_timer_start(&t->timer, GUARD_POLL, counts_cpu ? WORK_POLL_MS : POLL_MS, counts_cpu);
}

static void end_timer(struct guard_thread *t) {
  if (t->timer.is_running)
    system_timer_end(&t->timer);
}

static void make_stack(struct guard_thread *t) {
  stack_t stack;
  if (sigaltstack(NULL, &stack) != 0 || !(stack.ss_flags & SS_DISABLE))
    return;
  t->stack = malloc(GUARD_STACK);
  stack = (stack_t){.ss_sp = t->stack, .ss_size = GUARD_STACK};
  if (t->stack != NULL)
    sigaltstack(&stack, NULL);
}

static void drop_stack(struct guard_thread *t) {
  stack_t stack;
  if (t->stack == NULL || sigaltstack(NULL, &stack) != 0)
    return;
  if (stack.ss_sp == t->stack)
    sigaltstack(&(stack_t){.ss_flags = SS_DISABLE, .ss_size = GUARD_STACK}, NULL);
  free(t->stack);
}

/* Must be called by the thread that owns `t`. */
static void drop_thread(struct guard_thread *t) {
  end_timer(t);
  if (t->previous != NULL)
    t->previous->next = t->next;
  else
    threads = t->next;
  if (t->next != NULL)
    t->next->previous = t->previous;
  mine.thread = NULL;
  drop_stack(t);
  free(t);
  mine.round = 0;
}

/* On macOS, `mine` may be freed by now, and a handler must not allocate it again. */
static void on_thread_end(void *thread) {
  sigset_t polls;
  sigemptyset(&polls);
  sigaddset(&polls, GUARD_POLL);
  pthread_sigmask(SIG_BLOCK, &polls, NULL);
  on_end();
  pthread_mutex_lock(&lock);
  drop_thread(thread);
  pthread_mutex_unlock(&lock);
}

static struct guard_thread *add_thread(void) {
  struct guard_thread *t = calloc(1, sizeof *t);
  if (t == NULL)
    return NULL;
  make_stack(t);
  t->next = threads;
  if (threads != NULL)
    threads->previous = t;
  threads = t;
  if (has_key)
    pthread_setspecific(thread_key, t);
  return t;
}

/* Runs before a thread's first call in a round. If memory runs out, calls are still guarded,
 * except against stack overflow and non-termination. */
static __attribute__((noinline)) void begin_round(void) {
  pthread_mutex_lock(&lock);
  if (mine.thread == NULL)
    mine.thread = add_thread();
  if (mine.thread != NULL && opened > 0)
    start_timer(mine.thread);
  mine.round = round_now;
  pthread_mutex_unlock(&lock);
}

/* ---- opening and closing ---- */

typedef void handler(int, siginfo_t *, void *);

static void install_handler(int number, handler *by, int flags, struct sigaction *before) {
  struct sigaction action = {.sa_sigaction = by,
                             .sa_flags = SA_SIGINFO | SA_NODEFER | SA_ONSTACK | flags};
  sigemptyset(&action.sa_mask);
  sigaction(number, NULL, before);
  sigaction(number, &action, NULL);
}

/* Restores the previous handler, unless other code has replaced ours in the meantime. */
static void restore_handler(int number, handler *by, const struct sigaction *before) {
  struct sigaction now;
  if (sigaction(number, NULL, &now) == 0 && (now.sa_flags & SA_SIGINFO) &&
      now.sa_sigaction == by)
    sigaction(number, before, NULL);
}

static void open_first(void) {
  pthread_once(&is_watched, watch_process);
  has_key = has_key || pthread_key_create(&thread_key, on_thread_end) == 0;
  atomic_fetch_add(&round_now, 1);
  for (uint32_t i = 0; i < CAUGHT; i++)
    install_handler(caught[i].number, on_crash, 0, &former[i]);
  install_handler(GUARD_POLL, on_poll, SA_RESTART, &former_poll);
}

static void close_last(void) {
  for (struct guard_thread *t = threads; t != NULL; t = t->next)
    end_timer(t);
  for (uint32_t i = 0; i < CAUGHT; i++)
    restore_handler(caught[i].number, on_crash, &former[i]);
  restore_handler(GUARD_POLL, on_poll, &former_poll);
  if (mine.thread == NULL)
    return;
  if (has_key)
    pthread_setspecific(thread_key, NULL);
  drop_thread(mine.thread);
}

void guard_open(void) {
  pthread_mutex_lock(&lock);
  opened++;
  if (opened == 1)
    open_first();
  pthread_mutex_unlock(&lock);
}

void guard_close(void) {
  pthread_mutex_lock(&lock);
  if (opened > 0 && --opened == 0)
    close_last();
  pthread_mutex_unlock(&lock);
}

/* ---- calls ---- */

struct guard_stop guard_stop_by(struct guard_stop stop) {
  const struct guard_stop before = mine.stop;
  mine.stop = stop;
  mine.overdue_at = 0;
  return before;
}

/* The jump has given all threads the mask of this one, which may block the requests to stop. */
static void unblock_stops(void) {
  static const int number[] = {SIGINT, SIGTERM, SIGHUP, SIGXCPU};
  sigset_t stops;
  sigemptyset(&stops);
  for (size_t i = 0; i < COUNT_OF(number); i++)
    sigaddset(&stops, number[i]);
  sigprocmask(SIG_UNBLOCK, &stops, NULL);
}

enum guard_crash guard_call(void (*call)(void *), void *argument) {
  struct guard guard; /* no initialiser, to avoid clearing 200 bytes of saved registers */
  guard.outer = mine.innermost;
  guard.crash = GUARD_OK;
  if (mine.round != atomic_load_explicit(&round_now, memory_order_relaxed))
    begin_round();
  mine.entered++;
  if (sigsetjmp(guard.at, SYSTEM_JUMP_SAVES_MASK) == 0) {
    mine.innermost = &guard;
    call(argument);
  } else if (SYSTEM_JUMP_SAVES_MASK) {
    unblock_stops();
  }
  mine.innermost = guard.outer;
  return guard.crash;
}
