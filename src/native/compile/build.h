/* build.h - chooses between libtcc, the system compiler and the interpreter. */
#ifndef CAIRN_NATIVE_COMPILE_BUILD_H
#define CAIRN_NATIVE_COMPILE_BUILD_H

#include "native/compile/reason.h"
#include "native/native.h"

struct build;

struct build_parts {
  const struct ts_code *interpreter; /* is copied */
  const char *obstacle;              /* as in struct step_model */
  const struct ts_code *backward;    /* predecessor functions to add to the code, or NULL */
  /* NULL, or it writes a start's own values into the row before initial() adds the rest. */
  void (*choose)(const struct ts *, uint32_t which, uint8_t *row);
};

/* Compiles `source` as the options say and sets ts->code. Under `auto`, a thread may set it
 * again later. Always takes ownership of the source's bytes. On failure, returns NULL and
 * appends a sentence to *why. */
struct build *build_open(struct ts *, struct text *source, const struct native_options *,
                         const struct build_parts *, struct budget *, struct reason *why);
/* Cancels a pending or running background compilation, and waits for its thread. The current
 * code stays in use. */
void build_cancel(struct build *);
/* See native_expect_use(). */
void build_expect_use(struct build *, double seconds);
/* Cancels any background compilation, and unmaps the code. */
void build_close(struct build *);

/* Fills in all statistics except `emit`. */
void build_stats(const struct build *, struct native_stats *);

#endif
