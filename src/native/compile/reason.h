/* reason.h - why a compilation failed, and whether the cause was a limit.
 *
 * A limit (memory, disk, time or a request to stop) is inconclusive, and another run may
 * succeed. Any other failure is an error in the model, the installation or Cairn.
 */
#ifndef CAIRN_NATIVE_COMPILE_REASON_H
#define CAIRN_NATIVE_COMPILE_REASON_H

#include "base/text.h"

struct reason {
  struct text text;
  bool is_limit;  /* at least one of the causes was a limit */
  bool is_defect; /* one of them was a mistake in the generated code */
};

static inline void reason_init(struct reason *reason, struct budget *budget) {
  text_init(&reason->text, budget, BUDGET_CODE);
  reason->is_limit = reason->is_defect = false;
}

static inline void reason_free(struct reason *reason) {
  text_free(&reason->text);
}

/* Appends a sentence about a limit. */
static inline void reason_limit(struct reason *reason, const char *sentence) {
  text_puts(&reason->text, sentence);
  reason->is_limit = true;
}

#endif
