/* users.c - compiles and loads embedded C and models written in C. See users.h.
 *
 * User code may have variables of its own, so unlike generated code it cannot be replaced by a
 * better compilation during a search. It is therefore compiled only once, by the system
 * compiler if there is one.
 */
#include "native/compile/users.h"

#include "native/compile/cc.h"

#include "base/clock.h"
#include "base/guard.h"
#include "base/phase.h"
#include "base/system/object.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

const char users_prologue[] = {
#embed "users.inc" suffix(, 0)
};

/* Control characters become '?': even escaped, a newline would split the compiler's messages.
 */
void users_put_line(struct text *text, const char *path, uint32_t line) {
  text_printf(text, "#line %u \"", line);
  for (const unsigned char *c = (const unsigned char *)path; *c != '\0'; c++)
    text_printf(text, *c == '"' || *c == '\\' ? "\\%c" : "%c", *c < ' ' ? '?' : *c);
  text_puts(text, "\"\n");
}

const char *users_folder(struct arena *arena, const char *path) {
  const char *slash = strrchr(path, '/');
  return slash == NULL   ? "."
         : slash == path ? "/"
                         : arena_text(arena, path, (size_t)(slash - path));
}

/* ---- compiling ---- */

static bool stop(void *, double seconds) {
  double until = clock_real() + seconds;
  const struct timespec nap = {.tv_nsec = 2000000};
  while (clock_real() < until && !clock_stop_requested())
    nanosleep(&nap, NULL);
  if (clock_stop_requested())
    phase_cut();
  return clock_stop_requested() || phase_must_end();
}

static bool by_cc(struct users_code *code, const struct cc *cc, const struct unit *unit,
                  struct budget *budget, struct reason *why) {
  struct cc_limits limits = cc_limits_for(strlen(unit->text));
  struct text object;
  text_init(&object, budget, BUDGET_CODE);
  bool done = cc_compile(cc, unit, &limits, stop, NULL, &object, why) &&
              load_object(&object, unit, budget, &code->cc, why);
  text_free(&object);
  return done;
}

struct by_libtcc {
  struct users_code *code;
  const struct unit *unit;
  struct budget *budget;
  struct reason *why;
  bool done;
};

static void call_libtcc(void *context) {
  struct by_libtcc *b = context;
  b->done = instant_build(b->unit, b->budget, &b->code->tcc, b->why);
  if (b->done)
    object_substitute_in(b->code->tcc.memory, b->code->tcc.bytes);
}

/* The call is guarded because some invalid C, such as comparing structures, crashes libtcc. */
static bool by_libtcc(struct users_code *code, const struct unit *unit, struct budget *budget,
                      struct reason *why) {
  struct by_libtcc b = {code, unit, budget, why, false};
  guard_open();
  const enum guard_crash crash = guard_call(call_libtcc, &b);
  guard_close();
  if (crash == GUARD_OK)
    return b.done;
  instant_retire();
  if (crash == GUARD_STOPPED) {
    phase_cut();
    reason_limit(why, "the compilation was stopped");
    return false;
  }
  if (why->text.length == 0)
    text_puts(&why->text,
              "libtcc crashes where it reads the text, so there is a mistake in it: "
              "--compiler cc says which");
  return false;
}

/* Whether libtcc may stand in after this failure. It would not get the user's options, which
 * can change what the text means. */
static bool may_replace(const struct cc *cc, const struct unit *unit,
                        const struct reason *why) {
  const bool is_rejected = why->text.length > 0 && strstr(why->text.at, " error: ") != NULL;
  return !is_rejected && !cc_has_options(cc) && unit->n_arguments == 0 && !stop(NULL, 0);
}

/* If both fail, the system compiler gives the reason, since libtcc knows less C. */
bool users_build(struct users_code *code, const struct unit *unit,
                 enum native_compiler compiler, struct budget *budget, struct reason *why) {
  if (compiler == NATIVE_NONE) {
    text_puts(&why->text, "C code needs a compiler: leave out --compiler none");
    return false;
  }
  const bool may_use_tcc = compiler != NATIVE_CC && instant_exists();
  struct reason ignored;
  reason_init(&ignored, budget);
  struct cc *cc = compiler == NATIVE_TCC && may_use_tcc
                      ? NULL
                      : cc_find(budget, may_use_tcc ? &ignored : why);
  bool done = cc != NULL && by_cc(code, cc, unit, budget, why);
  if (!done && may_use_tcc && (cc == NULL || may_replace(cc, unit, why)))
    done = by_libtcc(code, unit, budget, cc == NULL ? why : &ignored);
  cc_close(cc);
  reason_free(&ignored);
  return done;
}

void users_free(struct users_code *code, struct budget *budget) {
  instant_free(&code->tcc, budget);
  load_free(&code->cc, budget);
}

const void *users_symbol(const struct users_code *code) {
  return code->cc.symbol != NULL ? code->cc.symbol : code->tcc.symbol;
}

/* ---- error messages ---- */

/* Reads the number before *at, skipping colons and spaces, and moves *at to its start. Returns
 * 0 if there is none. */
static uint32_t number_before(const char *text, const char **at) {
  const char *c = *at;
  while (c > text && (c[-1] == ':' || c[-1] == ' '))
    c--;
  const char *end = c;
  while (c > text && isdigit((unsigned char)c[-1]))
    c--;
  *at = c;
  return c == end ? 0 : (uint32_t)strtoul(c, NULL, 10);
}

/* A message about <stdio.h> means that the headers of the C library are not installed. */
const char *users_sentence(struct arena *arena, const struct reason *why, uint32_t *line) {
  const char *text = why->text.at != NULL ? why->text.at : "the memory budget is exhausted";
  const char *error = strstr(text, "error: ");
  *line = 0;
  if (strstr(text, "'stddef.h' not found") != NULL || strstr(text, "libtcc1.a") != NULL)
    return arena_printf(arena, "%s (without a system compiler, install the package tcc)", text);
  if (strstr(text, "stdio.h") != NULL)
    return arena_printf(arena,
                        "%s (C code needs a compiler and the headers of the C library; on "
                        "Debian, install gcc and libc6-dev)",
                        text);
  if (error == NULL)
    return arena_text(arena, text, strlen(text));
  /* The format is "NAME:LINE:COLUMN: error: …". libtcc omits the column. */
  const char *at = error;
  const uint32_t last = number_before(text, &at), first = number_before(text, &at);
  *line = first > 0 ? first : last;
  error += strlen("error: ");
  return arena_text(arena, error, strlen(error));
}
