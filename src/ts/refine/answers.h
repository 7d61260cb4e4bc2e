/* answers.h - remembers what a monitor (ts/abi.h) has answered, for several threads.
 *
 * Any number of threads may look answers up without a lock, while one adds another. An entry
 * never changes, and is published by one store of its address. A table that has been replaced
 * stays in the arena, so a reader of that at worst misses a new answer.
 */
#ifndef CAIRN_TS_REFINE_ANSWERS_H
#define CAIRN_TS_REFINE_ANSWERS_H

#include "base/arena.h"

#include <stdatomic.h>

/* The arguments of ts_monitor.read. */
struct answers_question {
  int32_t state[2];
  uint32_t statement, unknown, n;
  const int32_t *argument;
};

struct answers_answer {
  int32_t state[2];
  bool is_accepted;
};

struct answers { /* all zero: empty */
  _Atomic(struct answers_table *) table;
  uint32_t n;
};

/* NULL if the question has no answer yet. */
const struct answers_answer *answers_find(const struct answers *,
                                          const struct answers_question *);
/* Adds the answer to a new question. If memory runs out, it jumps to the arena's guard. */
void answers_add(struct answers *, struct arena *, const struct answers_question *,
                 struct answers_answer);

#endif
