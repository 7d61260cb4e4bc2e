/* loader.h - turns a file name into a runnable model. All commands share these steps. */
#ifndef CAIRN_DRIVER_LOAD_LOADER_H
#define CAIRN_DRIVER_LOAD_LOADER_H

#include "driver/load/loaded.h"

struct net_query;

/* Call loaded_start(), loaded_parse() and loaded_compile() in this order. Each prints its
 * failure and returns false. loaded_close() must be called in any case. */
bool loaded_start(struct loaded *, const struct options *);
/* Replaces the settings by those of other options, as from a checkpoint or a trail. */
void loaded_read_options(struct loaded *, const struct options *);
bool loaded_parse(struct loaded *, const char *const *invariant, uint32_t n);
bool loaded_compile(struct loaded *, bool report_truncation);
/* Recompiles the model with its current settings. The previous `ts` becomes invalid. */
bool loaded_recompile(struct loaded *, bool report_truncation);
void loaded_close(struct loaded *);

/* Parses a compiled model again, silently and from the same texts, so that it can be compiled
 * in another way. The copy has an arena inside the original's, and shares its budget: close it
 * with loaded_close_copy(), also after a failure. */
bool loaded_copy(struct loaded *copy, const struct loaded *original, bool ignores_deadline);
/* Like loaded_copy(), for a net with counters of `bits` bits, or for its slice for a query (or
 * NULL). Its tables stay in the original's arena. */
bool loaded_widen(struct loaded *copy, const struct loaded *original, uint32_t bits,
                  const struct net_query *slice);
void loaded_close_copy(struct loaded *);

/* Reopens a model that is not compiled, with other invariants. False if memory ran out or,
 * without a message, if they are invalid for this model. */
bool loaded_reopen(struct loaded *, const char *const *invariant, uint32_t n);

/* The net, after loaded_parse(); NULL for other models. */
const struct net_model *loaded_net(const struct loaded *);
/* For a model whose predecessors cannot be computed: the reason. */
const char *loaded_why_no_predecessors(const struct loaded *);

/* The hash of the model, after loaded_parse(). */
uint64_t loaded_hash(const struct loaded *);

/* The invariants on the command line, in the arena. */
const char *const *loaded_invariants(struct loaded *, uint32_t *n);

/* Prints "error: …" unless `is_silent`, records it as the failure, and returns false. */
bool loaded_fail(struct loaded *, int status, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#define LOADED_NO_MEMORY "the memory budget was reached before the model could run"
/* Fails the current step after it ran out of memory or time. Returns false. */
bool loaded_exhausted(struct loaded *);

/* Prints diagnostics about the model in the format that --diagnostics selects. */
void loaded_print_diag(const struct loaded *, const struct diag *);

#endif
