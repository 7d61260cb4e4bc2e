/* marks.h - tells an observer what an edge does with weak memory. Private to this folder. */
#ifndef CAIRN_IR_EXPLAIN_MARKS_H
#define CAIRN_IR_EXPLAIN_MARKS_H

#include "ir/explain/evaluate.h"

/* Reports the edge's marks that belong before this effect, or with TS_NONE to its guard. `step`
 * is as in struct ts_mark. */
void marks_report(const struct evaluation *, const struct ir_edge *, uint32_t effect,
                  uint32_t step, const struct ts_observer *);

#endif
