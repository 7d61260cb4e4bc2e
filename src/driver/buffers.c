/* buffers.c - the order of the passes under weak memory, and their options. See buffers.h. */
#include "driver/buffers.h"

#include "base/source.h"
#include "ts/weak.h"

#include <stdlib.h>
#include <string.h>

/* ---- the passes ---- */

/* Most proofs need a bound of at most 4, and a pass that stops has no more states with a larger
 * bound than it needs. Most errors need 1 or 2. A model whose buffers can grow forever ends the
 * later passes soon, whereas one that commits grows exponentially with its bound. */
static const struct buffers_pass with_buffers[] = {
    {4, true}, {2, false}, {4, false}, {8, true}, {16, true}, {32, true}, {0, false}};
/* Under release/acquire, each step and each state grows with the bound. */
static const struct buffers_pass with_views[] = {{2, true}, {1, false}, {2, false},
                                                 {4, true}, {8, true},  {0, false}};

static bool is_allowed(const struct options *o, struct buffers_pass pass) {
  const struct option_value *full = &o->value[OPTION_FULL_BUFFER];
  return !full->given || (full->number == OPTIONS_STOP) == (pass.stops != 0);
}

/* The first pass that the options allow after the given one, or after none. */
static struct buffers_pass following(const struct options *o, struct buffers_pass previous) {
  const uint32_t given = (uint32_t)o->value[OPTION_BUFFER].number;
  const struct buffers_pass fixed[] = {{given, true}, {given, false}, {0, false}};
  const struct buffers_pass *pass =
      o->value[OPTION_MEMORY_MODEL].number == TS_RA ? with_views : with_buffers;
  if (o->value[OPTION_BUFFER].given)
    pass = fixed;
  if (previous.bound != 0) {
    while (pass->bound != 0 && (pass->bound != previous.bound || pass->stops != previous.stops))
      pass++;
    if (pass->bound != 0)
      pass++;
  }
  while (pass->bound != 0 && !is_allowed(o, *pass))
    pass++;
  return *pass;
}

/* A checkpoint holds the options of its pass. */
struct buffers_pass buffers_first(const struct options *o) {
  const struct option_value *v = o->value;
  if (!options_have_weak_memory(o) || v[OPTION_RESUME].given || o->problem[0] != '\0' ||
      (v[OPTION_BUFFER].given && v[OPTION_FULL_BUFFER].given))
    return (struct buffers_pass){0, false};
  return following(o, (struct buffers_pass){0, false});
}

struct buffers_pass buffers_next(const struct options *o, struct buffers_pass pass,
                                 bool has_violation) {
  const struct buffers_pass committing = {pass.bound, false}, none = {0, false};
  if (!has_violation)
    return following(o, pass);
  return pass.stops && is_allowed(o, committing) ? committing : none;
}

/* ---- their options ---- */

struct buffers_options {
  struct options options;
  char bound[32];
  struct given_file *file; /* with their names and texts, all from malloc() */
  uint32_t n_files;
  struct option_given given[];
};

enum { ADDED_OPTIONS = 2 };

struct options *buffers_options_get(struct buffers_options *b) {
  return &b->options;
}

void buffers_options_close(struct buffers_options *b) {
  if (b == NULL)
    return;
  for (uint32_t i = 0; i < b->n_files; i++) {
    free((void *)(uintptr_t)b->file[i].name);
    free((void *)(uintptr_t)b->file[i].text);
  }
  free(b->file);
  free(b);
}

/* All passes check the same text, even if that came from a pipe or is being edited. */
static bool copy_inputs(struct buffers_options *b, struct arena *inputs) {
  uint32_t n = 0;
  for (const struct source *s = *arena_sources(inputs); s != NULL; s = s->earlier)
    n++;
  b->file = calloc(n + (size_t)1, sizeof *b->file);
  if (b->file == NULL)
    return false;
  for (const struct source *s = *arena_sources(inputs); s != NULL; s = s->earlier) {
    char *text = calloc(s->length + (size_t)1, 1);
    struct given_file *file = &b->file[b->n_files++];
    *file = (struct given_file){strdup(s->name), text, s->length};
    if (text == NULL || file->name == NULL)
      return false;
    memcpy(text, s->text, s->length);
  }
  b->options.file = b->file;
  b->options.n_files = b->n_files;
  return true;
}

static void make_plain(struct options *o) {
  static const enum option omitted[] = {
      OPTION_MEMORY_MODEL, OPTION_TRAIL,      OPTION_CHECKPOINT, OPTION_MPI,
      OPTION_EXPECT,       OPTION_KEEP_GOING, OPTION_MAX_ERRORS, OPTION_ALL_TRAILS,
      OPTION_FAIL_FAST,    OPTION_JSON,       OPTION_JUNIT,      OPTION_RESUME};
  for (uint32_t i = 0; i < sizeof omitted / sizeof *omitted; i++)
    options_remove(o, omitted[i]);
  options_add(o, "--fail-fast");
  o->value[OPTION_WARN].number |= OPTIONS_WARN_NO_VACUITY;
}

struct buffers_options *buffers_options_open(const struct options *o, struct buffers_pass pass,
                                             struct arena *inputs) {
  struct buffers_options *b =
      calloc(1, sizeof *b + (o->n_given + (size_t)ADDED_OPTIONS) * sizeof *b->given);
  if (b == NULL)
    return NULL;
  b->options = *o;
  b->options.given = b->given;
  for (uint32_t i = 0; i < o->n_given; i++)
    b->given[i] = o->given[i];
  if (inputs != NULL && !copy_inputs(b, inputs)) {
    buffers_options_close(b);
    return NULL;
  }
  if (pass.bound == 0) {
    make_plain(&b->options);
    return b;
  }
  options_remove(&b->options, OPTION_BUFFER);
  options_remove(&b->options, OPTION_FULL_BUFFER);
  snprintf(b->bound, sizeof b->bound, "--buffer=%u", pass.bound);
  options_add(&b->options, b->bound);
  options_add(&b->options, pass.stops ? "--full-buffer=stop" : "--full-buffer=commit");
  return b;
}
