/* options.h - what the user can choose about the pass for weak memory (weak.h). */
#ifndef CAIRN_IR_WEAK_OPTIONS_H
#define CAIRN_IR_WEAK_OPTIONS_H

#include "ts/weak.h"

#include <string.h>

struct weak_words {
  const char *const *at;
  uint32_t n;
};

static inline bool weak_words_have(struct weak_words words, const char *word) {
  for (uint32_t i = 0; i < words.n; i++)
    if (strcmp(words.at[i], word) == 0)
      return true;
  return false;
}

/* A *mark* says what --fence, --no-fence and --locked mean for one statement. Unlike names,
 * marks can be carried into a mutant. */
struct weak_mark {
  uint32_t token;
  uint32_t line; /* the line of the statement, or of the outermost call around it */
  unsigned bits; /* private to places.c; 0 if no option concerns it */
};

struct weak_marks { /* the marks of all reachable statements but jumps, by token */
  struct weak_mark *at;
  uint32_t n, capacity;
};

struct weak_options {
  enum ts_memory_model model;
  uint32_t bound;                /* as in struct ts_weak; at least 1 */
  enum ts_full_buffer when_full; /* to stop is to raise a fault with `is_overflow` */
  enum ts_reading reading;
  bool observes_prints; /* so they load what they read, like any statement of the program */
  struct weak_words role[TS_PRIVATE]; /* the variables that are given each other role */
  struct weak_words fence, no_fence;  /* names of places, or "all" */
  struct weak_words locked;           /* lines, inlines, "init" or "all" */
  struct weak_words barrier;          /* inlines and macros */
  struct weak_marks *noted;           /* receives the model's marks; or NULL */
  /* NULL except in a mutant, where marks replace the names of statements, and a barrier need
   * not be called. It has " LINE BITS" for each statement, or is empty. The statements of each
   * line are matched in their order. If every LINE is 0, those of the whole model are. */
  const char *inherited;
};

#endif
