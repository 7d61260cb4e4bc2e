/* library.h - the handle of libcairn (include/cairn/cairn.h). Private to this folder.
 *
 * library.c sets the model and options and runs the check, results.c returns its results, and
 * steps.c its counterexample.
 */
#ifndef CAIRN_LIBRARY_LIBRARY_H
#define CAIRN_LIBRARY_LIBRARY_H

#include "base/capture.h"

#include <cairn/cairn.h>

#include "driver/driver.h"

#include <locale.h>
#include <stdatomic.h>

/* The texts that the library returns, each built on demand. */
enum library_text {
  LIBRARY_SENTENCE,
  LIBRARY_REPORT,
  LIBRARY_JSON,
  LIBRARY_RUN_JSON,
  LIBRARY_TEXTS
};

struct library_steps; /* the counterexample, replayed when a step is first requested */

struct cairn {
  struct {
    char **at; /* options such as "--store=tree"; owned by the handle */
    uint32_t n;
  } args;
  char *model, *text; /* owned: the model's name, and its text or NULL */
  struct given_model given;
  int (*progress)(void *context, const struct cairn_progress *);
  void *context;
  atomic_bool stop;
  locale_t c_locale, caller_locale; /* the "C" locale, for numbers; the caller's locale */
  char error[700];

  /* Of the last run. */
  struct options options;
  struct option_given *option_buffer;
  char **argv;
  struct capture messages;
  struct driver *driver;       /* may be NULL */
  char *output[LIBRARY_TEXTS]; /* NULL: not built yet */
  struct library_steps *steps;
};

/* Sets the text of cairn_error(), and returns -1. */
int library_fail(struct cairn *, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Switch this thread to the "C" locale and back, around all code that formats or parses
 * numbers. */
void library_enter(struct cairn *);
void library_leave(struct cairn *);

/* Frees the replayed counterexample. */
void library_free_steps(struct cairn *);

#endif
