/* foreign.h - adapts a model written in C (include/cairn/model.h) to the next-state interface.
 *
 * An event is one of the model's actions, with the index of a successor of that action. One
 * extra action stands for a crash of the model's code or a breach of its contract; such an
 * event is a model error.
 */
#ifndef CAIRN_FOREIGN_FOREIGN_H
#define CAIRN_FOREIGN_FOREIGN_H

#include <cairn/model.h>

#include "base/diag.h"
#include "base/guard.h"
#include "foreign/expressions.h"
#include "foreign/program.h"
#include "ts/claim.h"
#include "ts/describe/explain.h"
#include "ts/ts.h"

struct foreign {
  struct ts_shape shape; /* first, because the print functions get only the shape */
  struct ts_printer words;
  struct ts_notes notes;
  struct ts_explain explain;
  struct ts ts;
  struct ts_code code; /* foreign_code, without the functions that the model lacks */
  const struct cairn_model *model;   /* a copy, extended to the current version of the struct */
  bool is_trusted;                   /* callbacks of a library client, which are not guarded */
  struct untracked *statics;         /* its variables; NULL if it is trusted */
  const struct foreign_exprs *exprs; /* the expressions of the command line */
  uint32_t crash_action;             /* the number of the extra action */
  /* the first fault for crashes; those of enum foreign_fault precede it */
  uint32_t crash_fault;
  const uint64_t *changed; /* [word of the state]: bitmap of the components that overlap it */
  bool *printing_hung;     /* a print function was aborted, so none is called again */
  /* [variable of the shape]: its index in the model; TS_NONE: undeclared bytes */
  const uint32_t *number;
};

/* Breaches of the model's contract. These faults are numbered after the model's own errors. */
enum foreign_fault {
  FOREIGN_NO_ACTION, /* the action number is out of range */
  FOREIGN_NO_ERROR,  /* the error number is out of range */
  FOREIGN_ORDER,     /* actions were not reported in ascending order */
  FOREIGN_FAULTS
};

struct foreign_request {
  const struct source *source; /* the text, or the bytes of a shared object */
  bool is_object;
  /* callbacks in this process, instead of a text; or NULL */
  const struct cairn_model *functions;
  enum native_compiler compiler;
  const char *const *define; /* "NAME" or "NAME=VALUE" */
  uint32_t n_defines;
  uint64_t hash; /* covers everything that affects the model's meaning */
};

/* Compiles or loads the model and validates its description. The result lives in the arena, and
 * can run after foreign_finish(). NULL after an error, which is in the diag. */
struct foreign *foreign_open(struct arena *, struct diag *, const struct foreign_request *);

/* The properties of the command line. `exprs` must have been compiled for this model. */
struct foreign_properties {
  const struct foreign_exprs *exprs;
  const char *const *text; /* by expression: invariants, then measures, then atoms */
  uint32_t n_invariants, n_measures, n_atoms;
  const struct claim *claim;
  uint32_t n_claims;
};
/* Adds the properties to the model and completes its ts. */
void foreign_finish(struct foreign *, struct arena *, const struct foreign_properties *);

static inline const struct foreign *foreign_of(const struct ts *ts) {
  return ts->self;
}

/* Calls into the model's code, guarded against crashes unless it is trusted. */
static inline enum guard_crash foreign_call(const struct foreign *f, void (*call)(void *),
                                            void *argument) {
  if (!f->is_trusted)
    return guard_call(call, argument);
  call(argument);
  return GUARD_OK;
}

/* The rest is internal to this folder. foreign_shape() validates the model's description and
 * builds the shape; it returns false after an error. */
bool foreign_shape(struct foreign *, struct arena *, struct diag *,
                   const struct foreign_request *);
extern const struct ts_code foreign_code;
void foreign_print_value(const struct ts_shape *, uint32_t slot, const uint8_t *state,
                         char *text, size_t size);
void foreign_print_event(const struct ts_shape *, struct ts_event, const uint8_t *state,
                         char *text, size_t size);
void foreign_print_state(const struct ts_shape *, const uint8_t *state, char *text,
                         size_t size);
/* Whether a label holds; false also where its function crashes. */
bool foreign_label(const struct foreign *, uint32_t label, const uint8_t *state);
void foreign_waiters(const struct ts_explain *, const uint8_t *state, struct arena *,
                     struct ts_waiters *);
/* Lists the values of the names in an invariant of the command line. May return NULL. */
const char *foreign_values(const struct ts_explain *, uint32_t property, const uint8_t *state,
                           struct arena *);

#endif
