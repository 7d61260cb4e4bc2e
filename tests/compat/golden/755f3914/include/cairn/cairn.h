/* cairn/cairn.h - the library interface, which checks a model from within another program.
 *
 *     struct cairn *c = cairn_open();
 *     cairn_model_file(c, "mutex.pml");
 *     cairn_set(c, "store", "tree");
 *     switch (cairn_run(c)) {
 *     case CAIRN_VIOLATED:
 *       for (uint32_t i = 1; i <= cairn_steps(c); i++)
 *         puts(cairn_step_text(c, i));
 *       break;
 *     default:
 *       puts(cairn_sentence(c));
 *     }
 *     cairn_close(c);
 *
 * Link with `pkg-config --cflags --libs cairn`. docs/reference/c.md has a whole program.
 *
 * General rules:
 *   - cairn_run() makes the same check as `cairn check`, with the same options and statistics.
 *   - The library does not print or exit, and writes only files that an option names. It
 *     installs signal handlers only while a C file, a shared object or a model with embedded C
 *     is open, to report crashes as model errors (docs/reference/c.md).
 *   - Functions that can fail return 0 on success and -1 on failure; cairn_error() then gives
 *     the reason. A check that runs out of memory is inconclusive.
 *   - Different threads may use different handles at the same time. A handle may be used by
 *     only one thread at a time, but any thread may call cairn_stop().
 *   - Returned strings belong to the handle. They are valid until the next call that returns
 *     the same kind of string, and at most until the next cairn_run() or cairn_close(). They
 *     are UTF-8 if the model is.
 *   - Some memory statistics cover the whole process; docs/reference/json.md says which.
 */
#ifndef CAIRN_CAIRN_H
#define CAIRN_CAIRN_H

#include <stddef.h>
#include <stdint.h>

#ifdef __GNUC__
#define CAIRN_EXPORT __attribute__((visibility("default")))
#else
#define CAIRN_EXPORT
#endif

#ifdef __cplusplus
extern "C" {
#endif

/* The version of this interface. Adding a function keeps the number. Removing or changing one
 * raises it, and changes the name of the shared library. */
#define CAIRN_ABI 1

CAIRN_EXPORT int cairn_abi(void);             /* CAIRN_ABI of the library that is linked */
CAIRN_EXPORT const char *cairn_version(void); /* of the program: "3.0.0" */

/* ---- the model and the options ----------------------------------------------------------- */

struct cairn;
struct cairn_model; /* see cairn/model.h */

/* Returns a new handle, or NULL if memory runs out. */
CAIRN_EXPORT struct cairn *cairn_open(void);
/* Frees the handle and everything that belongs to it. Accepts NULL. */
CAIRN_EXPORT void cairn_close(struct cairn *);

/* Sets the model, replacing any earlier one. The language is inferred from the file's extension
 * or content. The file is read when the check begins. */
CAIRN_EXPORT int cairn_model_file(struct cairn *, const char *path);

/* Sets the model to a copy of the text. The language is "dve", "promela", "pnml" or "c".
 * Messages use `name` as the file name. */
CAIRN_EXPORT int cairn_model_text(struct cairn *, const char *name, const char *language,
                                  const char *text, size_t length);

/* Sets the model to callbacks (cairn/model.h). The structure must outlive the handle. They are
 * called by the thread that calls cairn_run(), and by the search's own threads only if the
 * model declares CAIRN_THREAD_SAFE. They are not guarded, so a crash in one ends the process.
 * This is how the front end of another tool can drive Cairn. */
CAIRN_EXPORT int cairn_model_functions(struct cairn *, const char *name,
                                       const struct cairn_model *);

/* Sets an option of `cairn check`, named without its dashes: cairn_set(c, "store", "tree").
 * Pass NULL as the value of a flag. A repeatable option may be set several times. Returns -1
 * and changes nothing if the option is unknown, the value is invalid, or it conflicts with an
 * earlier option. Use cairn_json() instead of setting "json" to "-". */
CAIRN_EXPORT int cairn_set(struct cairn *, const char *option, const char *value);

/* ---- running the check ------------------------------------------------------------------- */

/* The values are the exit statuses of `cairn check`. */
enum cairn_verdict {
  CAIRN_VERIFIED = 0,
  CAIRN_VIOLATED = 1,
  CAIRN_REJECTED = 2,    /* the model or the options are invalid; there was no search */
  CAIRN_INCONCLUSIVE = 3 /* no verdict, as after a limit or cairn_stop() */
};

/* Statistics of a running search. Members may be added at the end. */
struct cairn_progress {
  uint64_t states; /* stored */
  uint64_t open;   /* stored states whose successors have not all been explored */
  uint64_t events; /* steps explored */
  double seconds;  /* since the search began */
};

/* Sets a callback, or removes it if NULL. The thread in cairn_run() calls it about ten times
 * per second during a search. It returns 0 to continue, or another value to stop the search. */
CAIRN_EXPORT void cairn_on_progress(struct cairn *,
                                    int (*)(void *context, const struct cairn_progress *),
                                    void *context);

/* Checks the model, and returns when the check has ended. It may be called again, also after
 * setting more options; that discards the previous results. */
CAIRN_EXPORT enum cairn_verdict cairn_run(struct cairn *);

/* Asks the current check to stop, which makes it inconclusive. If none is running, the request
 * applies to the next check only. Safe to call from any thread or a signal handler. */
CAIRN_EXPORT void cairn_stop(struct cairn *);

/* ---- results ----------------------------------------------------------------------------- */

/* One sentence that says why the last function failed, or why the check was rejected or is
 * inconclusive. Otherwise "". */
CAIRN_EXPORT const char *cairn_error(struct cairn *);

/* The errors, warnings and notes of the check, as `cairn check` writes them to standard error,
 * or "" if there are none. */
CAIRN_EXPORT const char *cairn_messages(struct cairn *);

/* The verdict as one line: "verified: no error in 20 states (exact)". */
CAIRN_EXPORT const char *cairn_sentence(struct cairn *);

/* The report that `cairn check` prints, and its JSON object (docs/reference/json.md), which
 * exists for every verdict. NULL if memory runs out. */
CAIRN_EXPORT const char *cairn_report(struct cairn *);
CAIRN_EXPORT const char *cairn_json(struct cairn *);

/* Gets a number from the JSON object by its path, such as "states.stored". Returns -1 if there
 * is no such number or it is null. Counts are exact up to 2^53. */
CAIRN_EXPORT int cairn_figure(struct cairn *, const char *name, double *value);

/* ---- the counterexample ----------------------------------------------------------------- */

/* The number of steps from an initial state to the error. It is 0 if there is no counterexample
 * or the initial state has the error. In an infinite run, the last cairn_cycle_steps() steps
 * repeat forever. */
CAIRN_EXPORT uint32_t cairn_steps(struct cairn *);
CAIRN_EXPORT uint32_t cairn_cycle_steps(struct cairn *);
/* Whether there is a counterexample, even one of no steps. */
CAIRN_EXPORT int cairn_has_run(struct cairn *);

/* The process and statement of a step, from 1 to cairn_steps(), as one line: "P[0]: x = 1".
 * NULL if there is no such step. */
CAIRN_EXPORT const char *cairn_step_text(struct cairn *, uint32_t step);
/* Returns the file of that statement and sets its line; NULL and 0 if it has no position. */
CAIRN_EXPORT const char *cairn_step_place(struct cairn *, uint32_t step, uint32_t *line);

/* Calls the function for each variable, channel and control location that exists after a step.
 * Step 0 gives the initial state. A failing step without a successor state gives the values
 * before it. Returns -1 if there is no such step. */
CAIRN_EXPORT int cairn_values(struct cairn *, uint32_t step,
                              void (*)(void *context, const char *name, const char *value),
                              void *context);
/* One of those values by name, or NULL if it does not exist after that step. */
CAIRN_EXPORT const char *cairn_value(struct cairn *, uint32_t step, const char *name);

/* The state after a step, as the print_state function of a model in C writes it. NULL for other
 * models, or if there is no such step. */
CAIRN_EXPORT const char *cairn_state_text(struct cairn *, uint32_t step);

/* The whole counterexample in the format of `cairn trail --json`. NULL if there is none, or if
 * memory runs out. */
CAIRN_EXPORT const char *cairn_run_json(struct cairn *);

#ifdef __cplusplus
}
#endif

#endif
