/* buffers.c - the order of the passes under weak memory, and their options. See buffers.h. */
#include "driver/load/buffers.h"

#include "base/bits.h"
#include "base/capture.h"
#include "base/source.h"
#include "ts/weak.h"

#include <stdlib.h>
#include <string.h>

/* ---- the passes ---- */

struct step {
  uint32_t bound; /* 0 ends a list */
  enum ts_full_buffer when_full;
};

/* Most proofs need a bound of at most 4, and a pass that stops has no more states with a larger
 * bound than it needs. Most errors need 1 or 2. A model whose buffers can grow forever ends the
 * later passes soon, whereas one that commits grows exponentially with its bound. */
static const struct step with_buffers[] = {{4, TS_FULL_STOPS},
                                           {2, TS_FULL_COMMITS},
                                           {4, TS_FULL_COMMITS},
                                           {8, TS_FULL_STOPS},
                                           {16, TS_FULL_STOPS},
                                           {32, TS_FULL_STOPS},
                                           {0}};
/* Under release/acquire, each step and each state grows with the bound. */
static const struct step with_views[] = {
    {2, TS_FULL_STOPS},   {1, TS_FULL_COMMITS}, {1, TS_FULL_MERGES},
    {2, TS_FULL_COMMITS}, {2, TS_FULL_MERGES},  {4, TS_FULL_STOPS},
    {4, TS_FULL_MERGES},  {8, TS_FULL_STOPS},   {0}};

static bool is_allowed(const struct options *o, enum ts_full_buffer when_full) {
  const struct option_value *full = &o->value[OPTION_FULL_BUFFER];
  if (full->given)
    return full->number == when_full;
  return when_full != TS_FULL_MERGES || options_may_merge_values(o);
}

/* The first pass that the options allow after the given one, or after none. */
static struct buffers_pass following(const struct options *o, struct buffers_pass pass) {
  const uint32_t given = (uint32_t)o->value[OPTION_BUFFER].number;
  const struct step fixed[] = {
      {given, TS_FULL_STOPS}, {given, TS_FULL_COMMITS}, {given, TS_FULL_MERGES}, {0}};
  const struct step *step =
      o->value[OPTION_MEMORY_MODEL].number == TS_RA ? with_views : with_buffers;
  if (o->value[OPTION_BUFFER].given)
    step = fixed;
  if (pass.bound != 0) {
    while (step->bound != 0 && (step->bound != pass.bound || step->when_full != pass.when_full))
      step++;
    if (step->bound != 0)
      step++;
  }
  while (step->bound != 0 && !is_allowed(o, step->when_full))
    step++;
  pass.bound = step->bound;
  pass.when_full = step->when_full;
  return pass;
}

unsigned buffers_chosen(const struct options *o, struct buffers_pass pass) {
  const struct option_value *v = o->value;
  return (v[OPTION_BUFFER].given ? 0u : BUFFERS_CHOSE_BOUND) |
         (v[OPTION_FULL_BUFFER].given ? 0u : BUFFERS_CHOSE_WHEN_FULL) |
         (pass.reading > v[OPTION_READING].number ? BUFFERS_CHOSE_READING : 0u);
}

bool buffers_is_chosen(enum option option, unsigned chosen) {
  return (option == OPTION_BUFFER && (chosen & BUFFERS_CHOSE_BOUND)) ||
         (option == OPTION_FULL_BUFFER && (chosen & BUFFERS_CHOSE_WHEN_FULL)) ||
         (option == OPTION_READING && (chosen & BUFFERS_CHOSE_READING));
}

struct buffers_pass buffers_pass_of(const struct options *o) {
  return (struct buffers_pass){.bound = (uint32_t)o->value[OPTION_BUFFER].number,
                               .when_full = (uint32_t)o->value[OPTION_FULL_BUFFER].number,
                               .reading = (uint32_t)o->value[OPTION_READING].number};
}

struct buffers_pass buffers_first(const struct options *o) {
  return following(o, (struct buffers_pass){.reading = buffers_pass_of(o).reading});
}

struct buffers_pass buffers_next(const struct options *o, struct buffers_pass pass,
                                 bool has_violation) {
  if (!has_violation)
    return following(o, pass);
  if (pass.when_full != TS_FULL_STOPS || !is_allowed(o, TS_FULL_COMMITS))
    return (struct buffers_pass){0};
  pass.when_full = TS_FULL_COMMITS;
  return pass;
}

/* ---- their options ---- */

struct buffers_options {
  struct options options;
  char bound[32];
  struct given_file *file; /* the array, the names and the texts are from malloc() */
  uint32_t n_files;
  struct capture discarded;
  struct option_given given[];
};

enum { ADDED_OPTIONS = 3 };

struct options *buffers_options_get(struct buffers_options *b) {
  return &b->options;
}

FILE *buffers_options_discard(struct buffers_options *b) {
  return b->discarded.out;
}

void buffers_options_close(struct buffers_options *b) {
  if (b == NULL)
    return;
  for (uint32_t i = 0; i < b->n_files; i++) {
    free((void *)(uintptr_t)b->file[i].name);
    free((void *)(uintptr_t)b->file[i].text);
  }
  free(b->file);
  capture_free(&b->discarded);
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

static void make_plain(struct options *o, FILE *messages) {
  static const enum option omitted[] = {
      OPTION_MEMORY_MODEL, OPTION_TRAIL,      OPTION_CHECKPOINT, OPTION_MPI,
      OPTION_EXPECT,       OPTION_KEEP_GOING, OPTION_MAX_ERRORS, OPTION_ALL_TRAILS,
      OPTION_FAIL_FAST,    OPTION_JSON,       OPTION_JUNIT,      OPTION_RESUME};
  for (uint32_t i = 0; i < COUNT_OF(omitted); i++)
    options_remove(o, omitted[i]);
  options_add(o, "--fail-fast");
  o->messages = messages;
  o->value[OPTION_WARN].number |= OPTIONS_WARN_NO_VACUITY;
}

static struct buffers_options *copy_options(const struct options *o) {
  struct buffers_options *b =
      calloc(1, sizeof *b + (o->n_given + (size_t)ADDED_OPTIONS) * sizeof *b->given);
  if (b == NULL)
    return NULL;
  b->options = *o;
  b->options.given = b->given;
  for (uint32_t i = 0; i < o->n_given; i++)
    b->given[i] = o->given[i];
  return b;
}

static void remove_chosen(struct options *o, unsigned chosen) {
  if (chosen & BUFFERS_CHOSE_BOUND)
    options_remove(o, OPTION_BUFFER);
  if (chosen & BUFFERS_CHOSE_WHEN_FULL)
    options_remove(o, OPTION_FULL_BUFFER);
  if (chosen & BUFFERS_CHOSE_READING)
    options_remove(o, OPTION_READING);
}

static void make_pass(struct buffers_options *b, struct buffers_pass pass) {
  static const char *const when_full[] = {[TS_FULL_COMMITS] = "--full-buffer=commit",
                                          [TS_FULL_STOPS] = "--full-buffer=stop",
                                          [TS_FULL_MERGES] = "--full-buffer=merge"};
  struct options *o = &b->options;
  const unsigned chosen = buffers_chosen(o, pass);
  remove_chosen(o, chosen | BUFFERS_CHOSE_BOUND | BUFFERS_CHOSE_WHEN_FULL);
  snprintf(b->bound, sizeof b->bound, "--buffer=%u", pass.bound);
  options_add(o, b->bound);
  options_add(o, when_full[pass.when_full]);
  if (chosen & BUFFERS_CHOSE_READING) {
    options_add(o, pass.reading == TS_READ_PLAIN ? "--reading=plain" : "--reading=weak");
    options_remove(o, OPTION_FAIL_VACUOUS);
    o->value[OPTION_WARN].number |= OPTIONS_WARN_NO_VACUITY;
  }
  if (pass.omits_trails) {
    options_remove(o, OPTION_TRAIL);
    options_remove(o, OPTION_ALL_TRAILS);
  }
  if (pass.omits_checkpoints)
    options_remove(o, OPTION_CHECKPOINT);
}

struct buffers_options *buffers_options_open(const struct options *o, struct buffers_pass pass,
                                             struct arena *inputs) {
  struct buffers_options *b = copy_options(o);
  if (b == NULL || (inputs != NULL && !copy_inputs(b, inputs)) ||
      !capture_open(&b->discarded)) {
    buffers_options_close(b);
    return NULL;
  }
  if (pass.bound == 0)
    make_plain(&b->options, b->discarded.out);
  else
    make_pass(b, pass);
  return b;
}

struct buffers_options *buffers_options_restore(const struct options *o, unsigned chosen) {
  struct buffers_options *b = copy_options(o);
  if (b == NULL)
    return NULL;
  options_remove(&b->options, OPTION_RESUME);
  remove_chosen(&b->options, chosen);
  return b;
}
