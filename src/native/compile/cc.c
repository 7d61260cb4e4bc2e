/* cc.c - finds and runs the system compiler, without a shell.
 *
 * The compiler runs at the priority of the search, which its code will speed up, and with
 * limits on time, memory and file size. Its memory is claimed from the budget while it runs,
 * and its files are in a private directory that is removed afterwards. Errors are not expected
 * in generated code, which libtcc accepts, so only one line of the compiler's output is kept
 * for the message.
 *
 * Compared with -O1, -O2 speeds up the search a little, but takes much more time and memory on
 * the large switches of generated code. Long texts therefore get -O1. Strict aliasing is off
 * because generated code accesses a row both as slots and as words. Only user code is linked
 * with the standard library; generated code gets its few functions from the program that loads
 * it.
 */
#include "native/compile/cc.h"

#include "base/clock.h"
#include "base/file.h"
#include "base/process.h"
#include "base/system/object.h"

#include <fcntl.h>
#include <signal.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/utsname.h>
#include <unistd.h>

#define CC_MAX_WORDS    32
#define CC_PATH         4096
#define CC_OBJECT_BYTES ((size_t)256 << 20)
#define CC_DISK_BYTES   ((size_t)256 << 10)
/* Address space for the compiler's own code and libraries, most of which it never touches. For
 * an empty text, clang needs 200 MiB and gcc 50 MiB. */
#define CC_IMAGE_BYTES  ((uint64_t)192 << 20)

static const char *const cc_flags[] = {
    "-std=gnu11",      "-shared", "-fPIC", "-fwrapv", "-fno-strict-aliasing",
    "-fno-math-errno", "-pipe",   "-w",    "-x",      "c"};
#define CC_FLAGS      COUNT_OF(cc_flags)
#define CC_SHORT_TEXT ((size_t)128 << 10) /* bytes; longer ones are optimised less */

/* User code computes the same on every processor. The sanitizer's checks of divisions call
 * users.inc. -Wp hides them from the compiler's driver, which would link a library for them.
 * The habits of old C, which libtcc accepts, are errors in recent compilers despite -w. */
static const char *const cc_user_flags[] = {"-fsigned-char",
                                            "-Wno-implicit-function-declaration",
                                            "-Wno-implicit-int",
                                            "-Wno-int-conversion",
                                            "-Wno-incompatible-pointer-types",
                                            "-Wno-return-mismatch",
                                            "-ffp-contract=off",
                                            "-Wp,-fsanitize=integer-divide-by-zero",
                                            "-Wp,-fsanitize=signed-integer-overflow",
                                            "-Wp,-fsanitize-recover=integer-divide-by-zero",
                                            "-Wp,-fsanitize-recover=signed-integer-overflow"};
#define CC_USER_FLAGS COUNT_OF(cc_user_flags)

struct cc {
  struct budget *budget;
  struct text identity;
  char *word[CC_MAX_WORDS];    /* wrappers, the compiler, then the user's options */
  uint32_t n_words, n_command; /* all words; the words up to and including the compiler */
  char words[4096];            /* storage for word[1] onwards; word[0] is `path` */
  char path[CC_PATH];
};

/* Measured on generated code: gcc -O1 takes 3 to 10 us and 200 bytes of memory per byte of
 * text, and clang somewhat more. Both start at 30 to 60 MB. The limits leave a margin for slow
 * machines and other compilers. */
struct cc_limits cc_limits_for(size_t text_bytes) {
  uint64_t kilobytes = text_bytes / 1024 + 1;
  uint64_t cpu = 30 + kilobytes / 16;
  uint32_t seconds = (uint32_t)MIN_OF(cpu, 600);
  return (struct cc_limits){.cpu_seconds = seconds,
                            .seconds = 10.0 * seconds,
                            .memory_bytes = ((uint64_t)128 << 20) + kilobytes * (512 << 10)};
}

double cc_seconds_for(size_t text_bytes) {
  return 4e-6 * (double)text_bytes;
}

/* ---- running a program with limits ---- */

struct run_request {
  char *const *argument;    /* NULL-terminated; argument[0] is the program's path */
  char *const *environment; /* NULL-terminated */
  int output;               /* descriptor for its stdout and stderr */
  uint32_t cpu_seconds;     /* per process */
  uint64_t memory_bytes;    /* address space per process */
  uint64_t file_bytes;      /* maximum file size */
  double seconds;           /* wall-clock limit for the whole run */
  bool (*stop)(void *context, double wait); /* waits up to `wait` seconds; true: give up */
  void *context;
};

enum run_result { RUN_DONE, RUN_FAILED, RUN_NOT_STARTED, RUN_TOO_LONG, RUN_STOPPED };

#define RUN_SLICE 0.01 /* seconds between two polls of the child */

/* Polls until the child ends, its time is up or the caller cancels. */
static enum run_result wait_for(const struct run_request *request, pid_t child) {
  double end = clock_real() + request->seconds;
  while (!process_has_ended(child)) {
    if (clock_real() >= end)
      return RUN_TOO_LONG;
    if (request->stop(request->context, RUN_SLICE))
      return RUN_STOPPED;
  }
  return RUN_DONE;
}

/* Runs the program in its own process group, and waits for it. None of
 * its processes is left when this returns. */
static enum run_result run_program(const struct run_request *request) {
  const struct process_program program = {.argument = request->argument,
                                          .environment = request->environment,
                                          .stream = {-1, request->output, request->output},
                                          .has_group = true,
                                          .cpu_seconds = request->cpu_seconds,
                                          .memory_bytes = request->memory_bytes,
                                          .file_bytes = request->file_bytes};
  const pid_t child = process_start(&program);
  if (child < 0)
    return RUN_NOT_STARTED;
  enum run_result result = wait_for(request, child);
  kill(-child, SIGKILL);
  return process_wait(child, NULL) != 0 && result == RUN_DONE ? RUN_FAILED : result;
}

/* ---- finding ---- */

static bool is_program(const char *path, struct stat *status) {
  return stat(path, status) == 0 && S_ISREG(status->st_mode) && access(path, X_OK) == 0;
}

static bool search_path(char found[static CC_PATH], const char *name, struct stat *status) {
  if (strchr(name, '/') != NULL) {
    if (strlen(name) >= CC_PATH || !is_program(name, status))
      return false;
    strcpy(found, name);
    return true;
  }
  const char *path = getenv("PATH");
  while (path != NULL && *path != '\0') {
    size_t length = strcspn(path, ":");
    /* An empty entry would mean the current folder: never run a program from there. */
    if (path[0] == '/' && length + strlen(name) + 2 <= CC_PATH) {
      memcpy(found, path, length);
      found[length] = '/';
      strcpy(found + length + 1, name);
      if (is_program(found, status))
        return true;
    }
    path += length;
    if (*path == ':')
      path++;
  }
  return false;
}

static bool split_words(struct cc *cc, const char *command) {
  if (strlen(command) >= sizeof cc->words)
    return false;
  strcpy(cc->words, command);
  char *rest = NULL;
  for (char *word = strtok_r(cc->words, " \t\n", &rest); word != NULL;
       word = strtok_r(NULL, " \t\n", &rest)) {
    if (cc->n_words == CC_MAX_WORDS)
      return false;
    cc->word[cc->n_words++] = word;
  }
  return cc->n_words > 0;
}

static void identify_program(struct cc *cc, const char *path, const struct stat *status) {
  text_printf(&cc->identity, "%s %lld %lld.%09ld ", path, (long long)status->st_size,
              (long long)status->st_mtim.tv_sec, status->st_mtim.tv_nsec);
}

/* In "nice -n 5 ccache gcc -m64" our flags must follow "gcc". The compiler is the last word
 * that names a program, or that is no option and does not follow one. */
static void find_compiler(struct cc *cc) {
  cc->n_command = 1;
  for (uint32_t i = 1; i < cc->n_words; i++) {
    char path[CC_PATH];
    struct stat status;
    if (cc->word[i][0] == '-')
      continue;
    const bool found = search_path(path, cc->word[i], &status);
    if (found)
      identify_program(cc, path, &status);
    if (found || cc->word[i - 1][0] != '-')
      cc->n_command = i + 1;
  }
}

static void identify(struct cc *cc, const struct stat *status) {
  struct utsname machine;
  struct text *identity = &cc->identity;
  identify_program(cc, cc->path, status);
  text_puts(identity, uname(&machine) == 0 ? machine.machine : "");
  for (uint32_t i = 1; i < cc->n_words; i++)
    text_printf(identity, " %s", cc->word[i]);
  for (uint32_t i = 0; i < CC_FLAGS; i++)
    text_printf(identity, " %s", cc_flags[i]);
  text_printf(identity, " -O2 to %zu", CC_SHORT_TEXT);
}

struct cc *cc_find(struct budget *budget, struct reason *why) {
  struct cc *cc = budget_alloc(budget, BUDGET_CODE, sizeof *cc);
  if (cc == NULL) {
    reason_limit(why, "the memory budget is exhausted");
    return NULL;
  }
  cc->budget = budget;
  text_init(&cc->identity, budget, BUDGET_CODE);
  const char *command = getenv("CC");
  bool chosen = command != NULL && command[strspn(command, " \t\n")] != '\0';
  struct stat status;
  if (split_words(cc, chosen ? command : "cc") && search_path(cc->path, cc->word[0], &status)) {
    cc->word[0] = cc->path;
    find_compiler(cc);
    identify(cc, &status);
    if (!cc->identity.failed)
      return cc;
    reason_limit(why, "the memory budget is exhausted");
  } else if (chosen) {
    text_printf(&why->text, "the compiler named by $CC (%.200s) was not found", command);
  } else {
    text_puts(&why->text, "no system compiler (cc) was found");
  }
  cc_close(cc);
  return NULL;
}

void cc_close(struct cc *cc) {
  if (cc == NULL)
    return;
  text_free(&cc->identity);
  budget_free(cc->budget, BUDGET_CODE, cc, sizeof *cc);
}

bool cc_has_options(const struct cc *cc) {
  return cc->n_words > cc->n_command;
}

const struct text *cc_identity(const struct cc *cc) {
  return &cc->identity;
}

/* ---- compiling ---- */

extern char **environ;

#define CC_MAX_ENVIRONMENT 4096

struct cc_job {
  const struct cc *cc;
  const struct cc_limits *limits;
  bool (*stop)(void *, double);
  void *context;
  const char *folder;
  char source[4200], object[4200], messages[4200], temporary[4200];
  /* 14 leaves room for the other words of prepare() and a final NULL. */
  const char *argument[CC_MAX_WORDS + CC_FLAGS + CC_USER_FLAGS + UNIT_MAX_ARGUMENTS + 14];
  char *environment[CC_MAX_ENVIRONMENT + 3];
};

static bool starts_with(const char *text, const char *prefix) {
  return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* Builds the file names, the command line and the environment. The latter is the user's, except
 * that temporary files go to our directory and messages are not localised. */
static void prepare(struct cc_job *job, const char *folder, const struct unit *unit) {
  job->folder = folder;
  snprintf(job->source, sizeof job->source, "%s/model.c", folder);
  snprintf(job->object, sizeof job->object, "%s/model.so", folder);
  snprintf(job->messages, sizeof job->messages, "%s/messages", folder);
  snprintf(job->temporary, sizeof job->temporary, "TMPDIR=%s", folder);
  uint32_t n = 0;
  for (uint32_t i = 0; i < job->cc->n_command; i++)
    job->argument[n++] = job->cc->word[i];
  for (uint32_t i = 0; i < CC_FLAGS; i++)
    job->argument[n++] = cc_flags[i];
  job->argument[n++] = strlen(unit->text) <= CC_SHORT_TEXT ? "-O2" : "-O1";
  job->argument[n++] = object_link_flag(unit->is_user_code);
  for (uint32_t i = 0; i < CC_USER_FLAGS && unit->is_user_code; i++)
    job->argument[n++] = cc_user_flags[i];
  for (uint32_t i = 0; i < 2 && unit->folder[i] != NULL; i++) {
    job->argument[n++] = "-I";
    job->argument[n++] = unit->folder[i];
  }
  /* The user's options come later, so they override ours. */
  for (uint32_t i = job->cc->n_command; i < job->cc->n_words; i++)
    job->argument[n++] = job->cc->word[i];
  job->argument[n++] = "-o";
  job->argument[n++] = job->object;
  job->argument[n++] = job->source;
  /* Libraries and the like may follow, to which "-x c" must not apply. */
  if (unit->n_arguments > 0) {
    job->argument[n++] = "-x";
    job->argument[n++] = "none";
  }
  for (uint32_t i = 0; i < unit->n_arguments; i++)
    job->argument[n++] = unit->argument[i];
  n = 0;
  for (char **entry = environ; *entry != NULL && n < CC_MAX_ENVIRONMENT; entry++)
    if (!starts_with(*entry, "TMPDIR=") && !starts_with(*entry, "LC_ALL="))
      job->environment[n++] = *entry;
  job->environment[n++] = job->temporary;
  static char plain[] = "LC_ALL=C";
  job->environment[n++] = plain;
}

static bool write_source(const struct cc_job *job, const char *text) {
  int fd = open(job->source, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (fd < 0)
    return false;
  bool done = file_write(fd, text, strlen(text));
  return close(fd) == 0 && done;
}

static bool read_object(const struct cc_job *job, struct text *object) {
  int fd = open(job->object, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
  if (fd < 0)
    return false;
  bool done = file_read(fd, CC_OBJECT_BYTES, object) && object->length > 0;
  close(fd);
  return done;
}

/* Appends the first line of the compiler's output to *why, or for user code the first line with
 * an error. Control characters become '?'. */
static void quote_messages(int fd, bool is_user_code, struct text *why) {
  char printed[2000], *line = printed;
  ssize_t got = pread(fd, printed, sizeof printed - 1, 0);
  if (got <= 0)
    return;
  printed[got] = '\0';
  const char *error = is_user_code ? strstr(printed, "error: ") : NULL;
  for (char *end; error != NULL && (end = strchr(line, '\n')) != NULL && end < error;)
    line = end + 1;
  line[strcspn(line, "\n")] = '\0';
  for (char *at = line; *at != '\0'; at++)
    if ((unsigned char)*at < ' ' || *at == 127)
      *at = '?';
  text_printf(why, ": %.300s", line);
}

static bool run(const struct cc_job *job, bool is_user_code, struct reason *why) {
  int messages = open(job->messages, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (messages < 0) {
    reason_limit(why, "no temporary file can be made for the system compiler");
    return false;
  }
  struct run_request request = {.argument = (char *const *)(const void *)job->argument,
                                .environment = job->environment,
                                .output = messages,
                                .cpu_seconds = job->limits->cpu_seconds,
                                .memory_bytes = job->limits->memory_bytes + CC_IMAGE_BYTES,
                                .file_bytes = CC_OBJECT_BYTES,
                                .seconds = job->limits->seconds,
                                .stop = job->stop,
                                .context = job->context};
  enum run_result result = run_program(&request);
  static const char *const sentence[] = {[RUN_FAILED] = "the system compiler failed",
                                         [RUN_NOT_STARTED] =
                                             "the system compiler could not be started",
                                         [RUN_TOO_LONG] = "the system compiler took too long",
                                         [RUN_STOPPED] = "the compilation was stopped"};
  if (result != RUN_DONE)
    text_puts(&why->text, sentence[result]);
  why->is_limit |= result == RUN_TOO_LONG || result == RUN_STOPPED;
  if (result == RUN_FAILED)
    quote_messages(messages, is_user_code, &why->text);
  close(messages);
  return result == RUN_DONE;
}

/* A compiler that runs out of disk space just fails, so this is checked beforehand. gcc's files
 * were measured at four times the size of the text. */
static bool has_disk_space(const char *folder, size_t text_bytes) {
  struct statvfs disk;
  if (statvfs(folder, &disk) != 0)
    return true;
  return disk.f_bavail >= (8 * text_bytes + CC_DISK_BYTES) / disk.f_frsize;
}

static bool compile_in(struct cc_job *job, const char *folder, const struct unit *unit,
                       struct text *object, struct reason *why) {
  const char *text = unit->text;
  prepare(job, folder, unit);
  if (!has_disk_space(folder, strlen(text)) || !write_source(job, text)) {
    reason_limit(why, "no room on the disk for the system compiler's files");
    return false;
  }
  if (!run(job, unit->is_user_code, why))
    return false;
  if (read_object(job, object))
    return true;
  text_puts(&why->text, "the system compiler made no usable file");
  return false;
}

bool cc_compile(const struct cc *cc, const struct unit *unit, const struct cc_limits *limits,
                bool (*stop)(void *context, double wait), void *context, struct text *object,
                struct reason *why) {
  uint64_t claimed = limits->memory_bytes;
  if (!budget_claim(cc->budget, BUDGET_CODE, claimed)) {
    reason_limit(why, "the memory budget has no room for the system compiler");
    return false;
  }
  bool done = false;
  struct text folder;
  text_init(&folder, cc->budget, BUDGET_CODE);
  struct cc_job *job = budget_alloc(cc->budget, BUDGET_CODE, sizeof *job);
  if (job == NULL) {
    reason_limit(why, "the memory budget is exhausted");
  } else if (!file_make_folder(&folder)) {
    reason_limit(why, "no temporary folder can be made for the system compiler");
  } else {
    *job = (struct cc_job){.cc = cc, .limits = limits, .stop = stop, .context = context};
    done = compile_in(job, folder.at, unit, object, why);
    file_remove_folder(folder.at);
  }
  budget_free(cc->budget, BUDGET_CODE, job, sizeof *job);
  text_free(&folder);
  budget_return(cc->budget, BUDGET_CODE, claimed);
  return done;
}
