/* imports.c - classifies what embedded C takes from outside. See imports.h.
 *
 * untracked.c restores the variables of the code, and of the libraries that were loaded with
 * it. Every other function or variable counts as external state, unless it is known to have
 * none. The names come from the symbol tables, so no macro or linked file can hide one. Where
 * those cannot be read, all words of the text that the dynamic loader knows stand in for them.
 */
#include "native/imports.h"

#include "base/system/object.h"
#include "ir/embedded.h"

#include <dlfcn.h>
#include <stdio.h>
#include <string.h>
#include <xxhash.h>

extern char **environ;

/* Names in these lists are enclosed in spaces. */

/* No call of these changes the result of a later one. That includes the clocks, and output,
 * which the code cannot read back without opening a file. */
static const char stateless[] =
    " abort abs assert assert_fail atof atoi atol atoll bcmp bcopy bsearch bzero clock "
    "clock_gettime ctype_b_loc ctype_tolower_loc ctype_toupper_loc cxa_finalize difftime div "
    "dprintf exit Exit fflush ffs fprintf fputc fputs free fwrite "
    "getpid gettimeofday htonl htons index isalnum isalpha isascii isblank iscntrl isdigit "
    "isgraph islower isprint ispunct isspace isupper isxdigit labs ldiv llabs lldiv memccpy "
    "memchr memcmp memcpy memmem memmove mempcpy memrchr memset nanosleep ntohl ntohs perror "
    "printf putc putchar puts qsort quick_exit rand_r rindex sleep snprintf sprintf sscanf "
    "stack_chk_fail stack_chk_guard stderr stdout stpcpy stpncpy strcasecmp strcat strchr "
    "strcmp strcpy strcspn strerror strlen strncasecmp strncat strncmp strncpy strnlen strpbrk "
    "strrchr strsep strspn strstr strtod strtof strtok_r strtol strtold strtoll strtoul "
    "strtoull time times tolower toupper usleep vfprintf vprintf vsnprintf vsprintf vsscanf "
    "write setbuf setvbuf err errx error verr verrx warn warnx ";
/* Likewise, also with the suffix f or l. */
static const char mathematical[] =
    " acos acosh asin asinh atan atan2 atanh cbrt ceil copysign cos cosh erf erfc exp exp10 "
    "exp2 expm1 fabs fdim finite floor fma fmax fmin fmod fpclassify frexp gamma hypot ilogb "
    "isinf isnan j0 j1 jn ldexp lgamma llrint llround log log10 log1p log2 logb lrint lround "
    "modf nan nearbyint nextafter pow remainder rint round scalbn signbit sin sincos sinh sqrt "
    "tan tanh tgamma trunc y0 y1 yn ";
/* users.inc builds its generators from these, whose state is the caller's. */
static const char reentrant[] = " drand48_r erand48 initstate_r jrand48 lrand48_r mrand48_r "
                                "nrand48 random_r srand48_r ";
/* users.inc replaces these in the model's own text, but not in linked code. */
static const char replaced_allocators[] = " calloc malloc realloc ";
static const char other_allocators[] =
    " aligned_alloc asprintf memalign posix_memalign strdup strndup vasprintf ";
/* These keep the caller's data where it cannot be compared. */
static const char keepers[] = " hsearch mmap pthread_setspecific sbrk shmat tss_set ";
/* A second load meets the files as a second process would. */
static const char for_files[] =
    " access clearerr close creat fclose feof ferror fgetc fgets fileno fopen fread fscanf "
    "fseek fstat ftell getc getdelim getline lseek mkdir open remove rename rewind "
    "stat ungetc unlink ";
static const char for_input[] =
    " dlsym dup dup2 fdopen getchar gets getwchar read readv recv scanf stdin stdinp syscall "
    "vscanf wscanf ";
/* cli/spin/linked.c gives this prefix to the names from pan, of which each load has a copy. */
static const char of_pan[] = "__wrap_";

/* Some load in this process has used state that may outlast it. */
static atomic_bool is_process_used;
/* The open loads that call getenv, and a hash of the environment that the first has found. */
static atomic_uint n_environments, first_environment;

struct findings {
  const struct ir_model *model;
  const char *external;  /* the first name with external state, or NULL */
  const char *allocator; /* one whose blocks are not restored, or NULL */
  const char *keeper;    /* one of `keepers`, or NULL */
  bool outlasts_load, reads_input, uses_errno, uses_environment;
};

struct name {
  char at[64]; /* a longer name is in no list, even when it is cut */
};

static void strip_suffix(struct name *name, const char *suffix) {
  const size_t length = strlen(name->at), n = strlen(suffix);
  if (length > n && strcmp(name->at + length - n, suffix) == 0)
    name->at[length - n] = '\0';
}

/* The name as a program writes it: scanf for __isoc99_scanf, and read for __read_chk. */
static struct name plain_name(const char *symbol) {
  struct name name;
  symbol += strspn(symbol, "_");
  if (strncmp(symbol, "isoc", strlen("isoc")) == 0 && strchr(symbol, '_') != NULL)
    symbol = strchr(symbol, '_') + 1;
  snprintf(name.at, sizeof name.at, "%s", symbol);
  strip_suffix(&name, "_chk");
  strip_suffix(&name, "_unlocked");
  strip_suffix(&name, "64");
  return name;
}

static bool is_in(const char *list, struct name name) {
  char word[sizeof name.at + 2];
  snprintf(word, sizeof word, " %s ", name.at);
  return strstr(list, word) != NULL;
}

static bool is_mathematical(struct name name) {
  struct name of_float = name, of_long = name;
  strip_suffix(&of_float, "f");
  strip_suffix(&of_long, "l");
  return is_in(mathematical, name) || is_in(mathematical, of_float) ||
         is_in(mathematical, of_long);
}

static void note_external(struct findings *f, const char *name) {
  if (f->external == NULL)
    f->external = arena_printf(f->model->arena, "%s", name);
}

static void note_import(void *findings, const char *symbol) {
  struct findings *f = findings;
  const struct name name = plain_name(symbol);
  if (strncmp(symbol, of_pan, strlen(of_pan)) == 0) {
    note_external(f, symbol + strlen(of_pan));
  } else if (is_in(" errno errno_location ", name)) {
    f->uses_errno = true;
  } else if (is_in(" getenv ", name)) {
    f->uses_environment = true;
  } else if (is_in(replaced_allocators, name) || is_in(other_allocators, name)) {
    if (f->model->embedded->needs_cc || is_in(other_allocators, name))
      f->allocator = arena_printf(f->model->arena, "%s", name.at);
  } else if (!is_in(stateless, name) && !is_in(reentrant, name) && !is_mathematical(name)) {
    note_external(f, name.at);
    if (is_in(keepers, name))
      f->keeper = arena_printf(f->model->arena, "%s", name.at);
    f->reads_input |= is_in(for_input, name);
    f->outlasts_load |= !is_in(for_files, name);
  }
}

static void note_words(struct findings *f) {
  const struct ir_embedded *c = f->model->embedded;
  for (uint32_t i = 0; i < c->words.n; i++)
    if (dlsym(RTLD_DEFAULT, c->words.at[i]) != NULL ||
        is_in(for_input, plain_name(c->words.at[i])))
      note_import(f, c->words.at[i]);
  if (c->has_other_words || c->needs_cc) {
    note_external(f, "code that Cairn cannot examine");
    f->outlasts_load = f->reads_input = true;
  }
}

static void close_environment(void *environment) {
  const struct environment *e = environment;
  for (uint32_t i = 0; i < e->n; i++)
    if (memcmp(e->at[i].text, e->at[i].saved, e->at[i].bytes) != 0)
      memcpy(e->at[i].text, e->at[i].saved, e->at[i].bytes);
  atomic_fetch_sub(&n_environments, 1);
}

/* NULL if another load that is still open may have changed it. */
static struct environment *open_environment(struct arena *arena) {
  struct environment *e = ARENA_NEW(arena, struct environment);
  uint32_t hash = 0;
  for (char **text = environ; text != NULL && *text != NULL; text++) {
    const size_t n = strlen(*text);
    const char *saved = arena_text(arena, *text, n);
    *ARENA_PUSH(arena, e) = (struct environment_string){*text, saved, n + 1};
    hash = XXH32(saved, n, hash);
  }
  if (atomic_load(&n_environments) == 0)
    atomic_store(&first_environment, hash);
  if (atomic_load(&first_environment) != hash)
    return NULL;
  atomic_fetch_add(&n_environments, 1);
  arena_at_close(arena, close_environment, e);
  return e;
}

/* A block that is allocated in a search is lost when the pointers to it are restored. One from
 * before the first snapshot would keep its contents. */
struct imports imports_examine(const struct ir_model *model, const struct users_code *code) {
  const struct ir_embedded *c = model->embedded;
  struct findings f = {.model = model, .reads_input = c->names_input_file};
  struct object_traits traits = {0};
  if (code->cc.handle == NULL || !object_imports(code->cc.handle, note_import, &f, &traits))
    note_words(&f);
  const bool hides_heap = f.allocator != NULL && (c->calls_at_start || traits.has_constructors);
  if (hides_heap)
    note_external(&f, f.allocator);
  if (traits.has_thread_locals)
    note_external(&f, "thread-local variables");
  f.outlasts_load |= f.reads_input;
  const bool was_used =
      (f.outlasts_load || traits.has_libraries) && atomic_exchange(&is_process_used, true);
  struct imports imports = {.has_libraries = traits.has_libraries};
  imports.has_foreign_heap = f.allocator != NULL;
  imports.own_errno = f.uses_errno ? ARENA_NEW(model->arena, int) : NULL;
  imports.environment = f.uses_environment ? open_environment(model->arena) : NULL;
  const bool is_dirty = f.uses_environment && imports.environment == NULL;
  if (is_dirty)
    note_external(&f, "getenv");
  if (f.external != NULL) {
    imports.external = ARENA_NEW(model->arena, struct ts_external);
    *imports.external = (struct ts_external){
        .name = f.external,
        .reads_input = f.reads_input,
        .hides_heap = hides_heap,
        .keeper = f.keeper,
        .doubt_of_load =
            is_dirty || (was_used && f.outlasts_load) ? TS_DOUBT_EARLIER_RUN : TS_DOUBT_NONE};
  }
  return imports;
}
