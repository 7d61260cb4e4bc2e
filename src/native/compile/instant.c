/* instant.c - compiles C to machine code in memory with libtcc, if need be in a thread that the
 * caller can abandon.
 *
 * Generated code uses no standard library and no headers, so only Cairn itself has to be
 * installed. Any diagnostic about generated code, even a warning, is an internal error.
 *
 * The code is placed in memory from the budget. Generated code is write-protected after
 * relocation, which enforces that a compiled model keeps no state. libtcc ends the process if
 * the kernel refuses to make memory executable, so that is tested first on a scratch page.
 */
#include "native/compile/instant.h"

#include "native/compile/arm.h"

#include "base/guard.h"
#include "base/phase.h"
#include "base/thread.h"

#include <stdlib.h>

#ifdef CAIRN_WITHOUT_TCC

bool instant_exists(void) {
  return false;
}

bool instant_build(const struct unit *, struct budget *budget, struct instant_code *out,
                   struct reason *why) {
  instant_free(out, budget);
  text_puts(&why->text, "this build of Cairn has no built-in compiler");
  return false;
}

void instant_retire(void) {
}

void instant_free(struct instant_code *code, struct budget *) {
  *code = (struct instant_code){0};
}
#else

#include <libtcc.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

/* ---- uninterruptible calls ---- */

/* Runs an uninterruptible call in a thread, so that the caller can abandon it.
 *
 * The thread sets `begun` after the long call and waits for `released`, which the caller sets
 * as its last access to the job. So the thread is always the one to free it.
 */

#define APART_STACK THREAD_STACK_MAIN /* the thread's stack size, for the caller to budget */

/* `begin` and `end` may outlive the caller, so `context` must own all that they use. */
struct apart_calls {
  void (*begin)(void *context); /* the long call */
  void (*use)(void *context);   /* in the caller's thread, unless the call was abandoned */
  void (*end)(void *context);   /* in the thread of `begin`, always */
};

#define POLL_SECONDS        0.02

struct apart_job {
  struct apart_calls calls;
  void *context;
  struct thread_latch begun, released;
};

static void close_job(struct apart_job *job) {
  thread_latch_free(&job->begun);
  thread_latch_free(&job->released);
  free(job);
}

static void *work(void *argument) {
  struct apart_job *job = argument;
  job->calls.begin(job->context);
  thread_latch_set(&job->begun);
  while (!thread_latch_wait(&job->released, 1))
    continue;
  job->calls.end(job->context);
  close_job(job);
  return NULL;
}

/* NULL if the thread cannot be started. */
static struct apart_job *start(const struct apart_calls *calls, void *context,
                               pthread_t *thread) {
  struct apart_job *job = malloc(sizeof *job);
  if (job == NULL)
    return NULL;
  *job = (struct apart_job){*calls, context, THREAD_LATCH, THREAD_LATCH};
  if (thread_start(thread, APART_STACK, THREAD_NO_SIGNALS, work, job))
    return job;
  close_job(job);
  return NULL;
}

/* Makes the three calls in this order. False if the phase was cut short (base/phase.h); `begin`
 * then continues in the background. If no thread can be started, the calls run to completion in
 * the caller's thread. */
static bool apart_run(const struct apart_calls *calls, void *context) {
  pthread_t thread;
  struct apart_job *job = start(calls, context, &thread);
  if (job == NULL) {
    calls->begin(context);
    calls->use(context);
    calls->end(context);
    return true;
  }
  bool done = false;
  while (!done && !phase_must_end())
    done = thread_latch_wait(&job->begun, POLL_SECONDS);
  if (done)
    calls->use(context);
  thread_latch_set(&job->released);
  if (done)
    pthread_join(thread, NULL);
  else
    pthread_detach(thread);
  return done;
}

/* ---- compiling ---- */

/* libtcc keeps its state in global variables. */
static pthread_mutex_t instant_mutex = PTHREAD_MUTEX_INITIALIZER;
static atomic_bool is_retired;

/* The memory that libtcc needs while compiling. The measured use is half a MiB, plus four bytes
 * per byte of text. */
#define INSTANT_BASE_BYTES  ((size_t)512 << 10)
#define INSTANT_TEXT_FACTOR 6

/* Longer generated texts are compiled in a thread that can be abandoned. */
#define INSTANT_LONG_TEXT   ((size_t)4 << 20)

/* One compilation. Only link_job() follows the pointers to the caller's data. */
struct job {
  struct unit unit;
  TCCState *tcc;
  bool is_compiled;
  char messages[2000]; /* the compiler's diagnostics */
  struct budget *budget;
  struct instant_code *out;
  struct reason *why;
  bool *done;
  char text[]; /* a copy, if the job may outlive the caller */
};

/* Collects diagnostics. For user code, only the first error is kept and warnings are
 * ignored. */
static void note_message(void *context, const char *message) {
  struct job *job = context;
  const size_t n = strlen(job->messages);
  if (!job->unit.is_user_code)
    snprintf(job->messages + n, sizeof job->messages - n, "%s%s",
             n > 0 ? "; " : "internal error: generated code: ", message);
  else if (n == 0 && strstr(message, "warning: ") == NULL)
    snprintf(job->messages, sizeof job->messages, "%.300s", message);
}

/* libtcc needs memory that is both writable and executable. */
static bool executable_memory_allowed(void) {
  size_t page = (size_t)sysconf(_SC_PAGESIZE);
  void *at = mmap(NULL, page, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (at == MAP_FAILED)
    return false;
  bool allowed = mprotect(at, page, PROT_READ | PROT_WRITE | PROT_EXEC) == 0;
  munmap(at, page);
  return allowed;
}

/* Tests whether this much memory can be mapped, because libtcc reports a lack of address space
 * like an error in the text. It maps up to one and a half times as much as it touches. */
static bool can_map(size_t bytes) {
  void *at = mmap(NULL, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  return at != MAP_FAILED && munmap(at, bytes) == 0;
}

static bool compile_text(TCCState *tcc, const struct unit *unit) {
  if (!ARM_IS_HOST || !unit->is_user_code)
    return tcc_compile_string(tcc, unit->text) == 0;
  char *text = strdup(unit->text);
  if (text == NULL)
    return false;
  arm_sign_constants(text);
  const bool done =
      tcc_add_symbol(tcc, "cairn_divided", (const void *)guard_fail_division) == 0 &&
      tcc_compile_string(tcc, ARM_BEFORE) == 0 && tcc_compile_string(tcc, text) == 0 &&
      tcc_compile_string(tcc, ARM_AFTER) == 0;
  free(text);
  return done;
}

static bool check_divisions(TCCState *tcc, const struct unit *unit, struct reason *why) {
  if (!ARM_IS_HOST || !unit->is_user_code ||
      arm_check_divisions(tcc_get_symbol(tcc, "cairn_code"), tcc_get_symbol(tcc, "cairn_stubs"),
                          tcc_get_symbol(tcc, "cairn_fail")))
    return true;
  text_puts(&why->text, "libtcc cannot check its divisions: use --compiler cc");
  return false;
}

/* Compiles the text. Generated code gets only memcpy(), memmove() and memset() from outside. */
static bool compile(TCCState *tcc, struct job *job) {
  const struct unit *unit = &job->unit;
  tcc_set_error_func(tcc, job, note_message);
  tcc_set_options(tcc, unit->is_user_code ? "-w -fsigned-char" : "-nostdlib -nostdinc -Wall");
  tcc_set_output_type(tcc, TCC_OUTPUT_MEMORY);
  for (uint32_t i = 0; i < 2 && unit->folder[i] != NULL; i++)
    tcc_add_include_path(tcc, unit->folder[i]);
  for (uint32_t i = 0; i < unit->n_arguments; i++)
    if (strncmp(unit->argument[i], "-I", 2) == 0)
      tcc_add_include_path(tcc, unit->argument[i] + 2);
  if (tcc_add_symbol(tcc, "memcpy", (const void *)memcpy) < 0 ||
      tcc_add_symbol(tcc, "memmove", (const void *)memmove) < 0 ||
      tcc_add_symbol(tcc, "memset", (const void *)memset) < 0)
    return false;
  return compile_text(tcc, unit) && job->messages[0] == '\0';
}

/* Relocates the code into memory from the budget, and write-protects generated code. */
static bool relocate(TCCState *tcc, const struct unit *unit, struct budget *budget,
                     struct instant_code *out, struct reason *why) {
  int bytes = tcc_relocate(tcc, NULL);
  if (bytes <= 0)
    return false;
  out->bytes = (size_t)bytes;
  out->memory = budget_map(budget, BUDGET_CODE, out->bytes, false);
  if (out->memory == NULL) {
    reason_limit(why, "the memory budget has no room for the compiled model");
    return false;
  }
  if (tcc_relocate(tcc, out->memory) != 0)
    return false;
  return unit->is_user_code || mprotect(out->memory, out->bytes, PROT_READ | PROT_EXEC) == 0;
}

/* Locks the mutex; end_job() unlocks it. After an error, libtcc keeps the labels of the
 * unfinished function in a global list, and the next compilation would follow it into freed
 * memory. */
static void compile_job(void *context) {
  struct job *job = context;
  pthread_mutex_lock(&instant_mutex);
  job->tcc = instant_exists() ? tcc_new() : NULL;
  job->is_compiled = job->tcc != NULL && compile(job->tcc, job);
  if (job->tcc != NULL && !job->is_compiled && strstr(job->unit.text, "goto") != NULL)
    instant_retire();
}

static void link_job(void *context) {
  struct job *job = context;
  *job->done = job->is_compiled &&
               relocate(job->tcc, &job->unit, job->budget, job->out, job->why) &&
               check_divisions(job->tcc, &job->unit, job->why);
  if (*job->done) {
    job->out->symbol = tcc_get_symbol(job->tcc, job->unit.symbol);
    *job->done = job->out->symbol != NULL;
    if (!*job->done && job->unit.is_user_code)
      text_printf(&job->why->text, "it does not define %s", job->unit.symbol);
  }
  if (job->messages[0] != '\0' && job->why->text.length == 0) {
    text_puts(&job->why->text, job->messages);
    job->why->is_defect = !job->unit.is_user_code;
  }
}

static void end_job(void *context) {
  struct job *job = context;
  if (job->tcc != NULL)
    tcc_delete(job->tcc);
  pthread_mutex_unlock(&instant_mutex);
}

static void end_copy(void *job) {
  end_job(job);
  free(job);
}

/* Runs a copy of the job, which may outlive this call. */
static void run_in_thread(const struct job *job, size_t bytes) {
  static const struct apart_calls calls = {compile_job, link_job, end_copy};
  struct job *copy = malloc(sizeof *copy + bytes);
  if (copy == NULL) {
    reason_limit(job->why, "the system gives no more memory to compile the model");
    return;
  }
  *copy = *job;
  copy->unit.text = memcpy(copy->text, job->unit.text, bytes);
  if (!apart_run(&calls, copy))
    reason_limit(job->why, "the compilation was stopped");
}

static bool build(const struct unit *unit, struct budget *budget, struct instant_code *out,
                  struct reason *why) {
  const size_t bytes = strlen(unit->text) + 1;
  bool done = false;
  struct job job = {.unit = *unit, .budget = budget, .out = out, .why = why, .done = &done};
  if (!unit->is_user_code && bytes > INSTANT_LONG_TEXT &&
      budget_claim(budget, BUDGET_CODE, APART_STACK)) {
    run_in_thread(&job, bytes);
    budget_return(budget, BUDGET_CODE, APART_STACK);
  } else {
    compile_job(&job);
    link_job(&job);
    end_job(&job);
  }
  if (done && !unit_accepts_version(unit, out->symbol)) {
    text_printf(&why->text, "its %s is of another version: compile it with this cairn/model.h",
                unit->symbol);
    done = false;
  }
  return done;
}

bool instant_build(const struct unit *unit, struct budget *budget, struct instant_code *out,
                   struct reason *why) {
  *out = (struct instant_code){0};
  if (!instant_exists()) {
    text_puts(&why->text, "the built-in compiler has failed before");
    return false;
  }
  if (!executable_memory_allowed()) {
    text_puts(&why->text,
              "this system forbids executable memory, which the built-in compiler needs "
              "(a security policy such as SELinux's execmem); the compiler 'cc' may work");
    return false;
  }
  size_t needed = INSTANT_BASE_BYTES + INSTANT_TEXT_FACTOR * strlen(unit->text);
  if (!budget_claim(budget, BUDGET_CODE, needed)) {
    reason_limit(why, "the memory budget has no room to compile the model");
    return false;
  }
  bool has_memory = can_map(2 * (needed + INSTANT_BASE_BYTES));
  bool done = has_memory && build(unit, budget, out, why);
  if (!has_memory)
    reason_limit(why, "the system gives no more memory to compile the model");
  budget_return(budget, BUDGET_CODE, needed);
  if (!done) {
    instant_free(out, budget);
    why->is_defect |= !unit->is_user_code && why->text.length == 0;
    if (why->text.length == 0)
      text_puts(&why->text, unit->is_user_code
                                ? "it cannot be compiled"
                                : "internal error: the generated code could not be compiled");
  }
  return done;
}

void instant_free(struct instant_code *code, struct budget *budget) {
  if (code->memory != NULL) {
    /* Restore the protection that the region had when it was mapped. */
    mprotect(code->memory, code->bytes, PROT_READ | PROT_WRITE);
    budget_unmap(budget, BUDGET_CODE, code->memory, code->bytes);
  }
  *code = (struct instant_code){0};
}

bool instant_exists(void) {
  return !atomic_load(&is_retired);
}

void instant_retire(void) {
  atomic_store(&is_retired, true);
}
#endif
