/* native.h - compiles a model in the IR to machine code that implements ts/ts.h.
 *
 * native_open() prints one C text per model, compiles it in memory with libtcc, and returns a
 * ts. This takes milliseconds and needs no installed compiler. Under `auto`, a thread waits
 * until that code has been in use for a while, and then runs the system compiler on the same
 * text, with bounded time and memory. The faster code replaces the old code while the search
 * runs. It is cached under a hash of the text, the flags and the compiler. Where libtcc cannot
 * run, the interpreter (native/interpret) takes its place.
 */
#ifndef CAIRN_NATIVE_NATIVE_H
#define CAIRN_NATIVE_NATIVE_H

#include "base/budget.h"
#include "base/text.h"
#include "ir/ir.h"
#include "ts/ts.h"

enum native_compiler { NATIVE_AUTO, NATIVE_TCC, NATIVE_CC, NATIVE_NONE };

/* If this is passed as `which` to initial() of a model with instances, the result is not the
 * length but the model error raised by the initial values, or TS_NONE. */
#define NATIVE_INITIAL_FAULT TS_NONE

struct native_options {
  enum native_compiler compiler;
  bool is_brief; /* no long search will use it, and any way to run it is better than none */
  bool is_self_checked;        /* by ts/check/self_check.h */
  double cc_delay;             /* under auto: the least seconds of use before cc starts */
  const atomic_bool *holds_cc; /* nor does it while this is true; or NULL */
  bool report_truncation;      /* generated code records its cuts (struct ts_cut) */
  bool needs_all_cuts;         /* no reduction may hide one */
  const char *cache;           /* directory; NULL: the XDG default; "": no cache */
  uint32_t process_slots;      /* 0: the layout chooses the number */
  uint32_t reserve_slots;      /* instead, if the model cannot be loaded again to get more */
  struct undo *undo;           /* predecessor rules to compile, or NULL; set by native_open() */
  struct numbering *numbering; /* receives the text's, or NULL; set by native_open() */
  uint32_t failed_start; /* 1 + the fault in the initial values, or 0; set by native_open() */
  bool fold_all;         /* for tests: use emit/common/shared_cases.c even in small processes */
};

struct native_stats {
  double emit, tcc, cc; /* seconds per phase; 0 if it did not run */
  bool cc_from_cache;
  bool is_interpreted; /* until that is swapped */
  bool swapped;        /* cc's code is in use */
  const char *remark;  /* one line for the user ("no system compiler found; …"), or NULL */
};

struct native;

struct native_failure {
  const char *why; /* a sentence, allocated in the model's arena */
  bool is_limit;   /* out of memory, disk or time, or interrupted: not an error */
};

/* Compiles a model, which must outlive the result. Its arena is used only during this call.
 * Returns NULL and fills *failure if the model is too large, a limit was hit, or
 * the chosen compiler fails; under NATIVE_AUTO, if all do. */
struct native *native_open(struct ir_model *, const struct native_options *, struct budget *,
                           struct native_failure *failure);
/* Cancels background compilation, once no long search will use the model any more. */
void native_retire(struct native *);
/* Declares that libtcc's code would now be used for about this long. If that pays for the
 * system compiler, it starts at once in the background, even after native_retire(). */
void native_expect_use(struct native *, double seconds);
/* Frees the code, and stops a compilation that is under way. */
void native_close(struct native *);

struct ts *native_ts(struct native *);
/* If predecessors were requested but cannot be computed, returns the reason. */
const char *native_no_predecessors(const struct native *);
/* The number of process slots to request after a search ran out of them. */
uint32_t native_more_slots(const struct ir_model *);
void native_stats(const struct native *, struct native_stats *);

/* The first step of native_open(), for callers that lay out the model themselves. Compiles the
 * embedded C, which determines how many bytes it adds to the state. On failure, returns false
 * and fills *failure. */
bool native_prepare(struct ir_model *, const struct native_options *, struct budget *,
                    struct native_failure *);

/* True if the code of this model, which is laid out, has a place where paths through an atomic
 * sequence can be joined. */
bool native_may_join(const struct ir_model *);

/* Only appends the C text, for `cairn info --code` and tests, and records in the shape the
 * faults, prints and truncations that it refers to. It appends nothing for NATIVE_NONE.
 * Options that do not affect the text are ignored. False if memory or time ran out; with a
 * numbering, only if that is incomplete. */
bool native_emit(const struct ir_model *, const struct ir_actions *, struct ts_shape *,
                 const struct native_options *, struct text *out);

#endif
