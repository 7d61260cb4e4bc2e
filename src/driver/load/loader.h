/* loader.h - from a file name to a model that can run: what all commands share. */
#ifndef CAIRN_DRIVER_LOAD_LOADER_H
#define CAIRN_DRIVER_LOAD_LOADER_H

#include "driver/load/loaded.h"

/* Steps on the way, in this order. Each returns false after a failure, which it
 * has printed; loaded_close() is due in any case. */
bool loaded_start(struct loaded *, const struct options *);
/* How the model is to be read; loaded_start() has done it once. */
void loaded_read_how(struct loaded *, const struct options *);
bool loaded_parse(struct loaded *, const char *const *invariant, uint32_t n);
bool loaded_compile(struct loaded *, const struct options *, bool report_truncation);
/* Compiles the model again, as it is to be reduced by now; the ts so far is no more. */
bool loaded_again(struct loaded *, const struct options *, bool report_truncation);
void loaded_close(struct loaded *);

/* Parses a compiled model again, silently and from the same texts, so that it can be compiled
 * in another way. The copy has an arena inside the original's, and shares its budget: close it
 * with loaded_close_copy(), also after a failure. */
bool loaded_copy(struct loaded *copy, const struct loaded *original, bool ignores_deadline);
/* The same for a net, with counters of so many bits. Its tables stay in the original's arena.
 */
bool loaded_widen(struct loaded *copy, const struct loaded *original, uint32_t bits);
void loaded_close_copy(struct loaded *);

/* Whether the model is compiled from a checked one; else its language made it run. */
static inline bool loaded_is_compiled(const struct loaded *l) {
  return (l->language->traits & LANGUAGE_CHECKED) != 0;
}

/* Of a language that makes its models run itself: reads the model again, with other
 * invariants. False, without a message, if they are not of this model, or memory ran out. */
bool loaded_open_again(struct loaded *, const char *const *invariant, uint32_t n);

/* The net, after loaded_parse(); NULL if the model is none. */
const struct net_model *loaded_net(const struct loaded *);
/* Why it cannot go backward, where it cannot. */
const char *loaded_why_forward(const struct loaded *);

/* The hash of the model, after loaded_parse(). */
uint64_t loaded_hash(const struct loaded *);

/* The invariants on the command line, in the arena. */
const char *const *loaded_invariants(struct loaded *, const struct options *, uint32_t *n);

/* Says "error: …" and remembers it as the failure; false. */
bool loaded_fail(struct loaded *, int status, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#define LOADED_SPENT "the memory budget was reached before the model could run"
/* The failure of a step that ran out of memory; false. */
bool loaded_spent(struct loaded *);

/* Prints messages about the model on standard error, as --diagnostics has it. */
void loaded_say(const struct loaded *, const struct diag *);

/* Whether text on this stream is to be coloured. */
bool loaded_color(const struct options *, FILE *);

#endif
