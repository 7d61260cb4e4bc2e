/* cc.h - finds and runs the system compiler. */
#ifndef CAIRN_NATIVE_COMPILE_CC_H
#define CAIRN_NATIVE_COMPILE_CC_H

#include "native/compile/reason.h"
#include "native/compile/unit.h"

#include "base/budget.h"
#include "base/text.h"

struct cc_limits {
  uint32_t cpu_seconds;
  double seconds;
  uint64_t memory_bytes;
};

/* The resource limits for compiling a text of this length. */
struct cc_limits cc_limits_for(size_t text_bytes);

/* The time that compiling such a text is expected to take. */
double cc_seconds_for(size_t text_bytes);

struct cc; /* a compiler that was found */

/* Finds the compiler in $CC (wrappers, the compiler and its options, separated by spaces), or
 * else `cc` on the PATH. If there is none, returns NULL and appends a sentence to *why. */
struct cc *cc_find(struct budget *, struct reason *why);
void cc_close(struct cc *);

/* True if $CC has words after the compiler. */
bool cc_has_options(const struct cc *);

/* Everything besides the source that determines the output: the compiler's path, size and
 * modification time, its options, and the machine type. */
const struct text *cc_identity(const struct cc *);

/* Compiles a unit to a shared object, whose bytes are appended to *object. The compiler's
 * memory limit is claimed from the budget while it runs. stop(context, wait) must wait up to
 * `wait` seconds and return true to give up. On failure, returns false and appends a sentence
 * to *why. No file or process is ever left behind. */
bool cc_compile(const struct cc *, const struct unit *, const struct cc_limits *,
                bool (*stop)(void *context, double wait), void *context, struct text *object,
                struct reason *why);

#endif
