/* observer.h - the monitors that turn prints and shown values into observations. Private to
 * this folder.
 *
 * The model and the specification are read in the same way. The model's observer then moves a
 * set, and the specification's appends to a word (ts/refine/subsets.h). Either keeps that
 * number first in the monitor's state, and the unfinished line second.
 */
#ifndef CAIRN_DRIVER_REFINE_OBSERVER_H
#define CAIRN_DRIVER_REFINE_OBSERVER_H

#include "driver/lines/lines.h"

#include "lang/promela/shown_names.h"
#include "report/trail/observations.h"
#include "ts/refine/answers.h"
#include "ts/refine/subsets.h"

#include <pthread.h>

/* The text of an observation of values has this before each. No line contains it. */
#define OBSERVER_SEPARATOR '\n'

/* What the prints of a statement have done. */
enum { OBSERVER_ENDED_LINE = 1, OBSERVER_COUNTED = 2 };

/* The model or the specification. */
struct observed_file {
  struct loaded *loaded; /* without reductions */
  const struct shown_element *element;
  uint8_t *prints; /* by statement */
};

/* The specification, whole or reduced. */
struct specification {
  struct loaded loaded;
  struct subsets subsets;
  const char *limit; /* the first that has cut a move short, or NULL */
};

struct observer {
  struct loaded_observer hooks; /* must be first */
  struct refinement *refinement;
  struct observed_file *file;
  struct specification *specification;
  struct ts_monitor monitor;
  struct answers answers;
  bool is_open;
  struct loaded for_lines; /* the file, with the refinement's arena */
  struct lines lines;
  /* If set, it receives each observation with the set that is to make it, and the result. */
  struct observer_moves {
    struct subsets_move *at;
    uint32_t n, capacity;
  } *log;
};

enum { SPECIFICATIONS = 2 }; /* indexed by enum loaded_observed, less 1 */

struct refinement {
  struct observations_source source; /* must be first */
  struct shown_names shown;
  struct ir_names hidden;
  bool observes_lines, has_open_lines;
  const struct options *options; /* with the patterns */
  const char *rejection;         /* the message of that fault */
  struct observed_file model, specified;
  struct specification specification[SPECIFICATIONS];
  struct observer of_model[SPECIFICATIONS], of_specification[SPECIFICATIONS];
  /* The lock is recursive. It guards the arena, and all above that changes in a search. */
  pthread_mutex_t lock;
  struct budget *share;
  uint64_t reserve; /* bytes that it has claimed, since a search leaves none */
  struct arena *arena;
  struct line_set observations;
  bool has_observed; /* the model has made an observation other than its initial values */
};

/* Calls `work` under the lock. False if it has jumped to the guard of the refinement's arena.
 */
bool observer_guard(struct refinement *, void (*work)(void *context), void *context);

void observer_init(struct observer *, struct refinement *, struct observed_file *,
                   struct specification *);

/* Reads a print, the end of a step or the values, without the cache. Call it under the guard.
 */
struct answers_answer observer_answer(struct observer *, const struct answers_question *);

/* explain.c: observations_source.find. */
bool explain_rejection(const struct observations_source *, const struct ts *,
                       const struct search_trail *, struct observations *);

#endif
